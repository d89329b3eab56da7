//! Next year's meeting from this one: before and after an erasure, and after a crash.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{CopyNoteKind, MeetingCopy, RollSource};
use voting_client::Office;
use voting_client::office::{MemberImport, NextMeeting};
use voting_core::seams::{Condition, KeyClass, StoreKey};
use voting_gateway::Role;
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::files::{pdf, store_file};
use crate::organisers::someone;
use crate::support::Gateway;

const MEMBERS: &str = "Member no;Name;Section\n1;Ann;Youth\n2;Ben;Youth\n3;Cyd;Seniors\n";

/// A club with a member list, and its administrator.
struct Club {
    gateway: Gateway,
    admin: String,
    office: Office,
}

impl Club {
    async fn start() -> Self {
        let (gateway, admin) = Gateway::with_admin().await;
        let office = gateway.office(&admin);
        let club = Self { gateway, admin, office };
        club.import(MEMBERS).await;
        club
    }

    async fn import(&self, list: &str) {
        self.office.members().import(&MemberImport::new(list.to_owned()).group_by(["Section"])).await.unwrap();
    }

    async fn ask(&self, method: Method, path: String, body: Value) -> (u16, Value) {
        self.gateway.ask(method, &path, Some(&self.admin), Some(body).filter(|body| !body.is_null())).await
    }

    async fn ok(&self, method: Method, path: String, body: Value) -> Value {
        self.gateway.ok(method, &path, &self.admin, body).await
    }

    async fn get(&self, path: String) -> Value {
        self.ok(Method::GET, path, Value::Null).await
    }

    /// Posts something, and returns the id in the answer.
    async fn create(&self, path: String, body: Value) -> String {
        self.ok(Method::POST, path, body).await["id"].as_str().unwrap().to_owned()
    }

    /// Creates a draft for all members.
    async fn draft(&self, new: Value) -> String {
        let id = self.create("/meetings".to_owned(), new).await;
        self.office.election(id.parse().unwrap()).fill_roll(&RollSource::members([])).await.unwrap();
        id
    }

    async fn prepare(&self, meeting: &str, contest: Value) -> String {
        self.create(format!("/meetings/{meeting}/votes"), json!({"contests": [contest], "when": "later"})).await
    }

    async fn copy(&self, meeting: &str) -> NextMeeting {
        let mut new = MeetingCopy::default();
        new.title = "Next year".to_owned();
        new.starts_at = Some("2040-05-01T18:00:00Z".to_owned());
        self.office.meeting(meeting.parse().unwrap()).copy(&new).await.unwrap()
    }

    async fn agenda(&self, meeting: &str) -> Vec<String> {
        let shown = self.get(format!("/meetings/{meeting}")).await;
        shown["agenda"].as_array().unwrap().iter().map(|item| item["title"].as_str().unwrap().to_owned()).collect()
    }
}

fn motion(title: &str, audience: Value) -> Value {
    json!({"title": title, "motion": true, "audience": audience})
}

fn notes(next: &NextMeeting) -> Vec<(CopyNoteKind, Option<&str>, Option<&str>)> {
    next.notes
        .iter()
        .filter(|note| note.kind != CopyNoteKind::Other)
        .map(|note| (note.kind, note.title.as_deref(), note.name.as_deref()))
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_copy_has_what_was_announced_and_survives_an_erasure_without_widening_a_vote() {
    let club = Club::start().await;
    someone(&club.gateway, "hanna", Role::Organiser).await;
    let new = json!({
        "title": "This year", "description": "All are welcom", "place": "Boathouse", "quorum": {"members": 1},
        "proxies": {"most_held": 2}, "rules": {"casting_vote": true}, "audiences": [{"name": "Board", "except": ["1"]}],
    });
    let id = club.draft(new).await;
    let (meeting, election) = (format!("/meetings/{id}"), format!("/elections/{id}"));
    club.ok(Method::PUT, format!("{election}/helpers"), json!({"helpers": ["hanna@example.com"]})).await;
    club.ok(Method::PUT, format!("{election}/visibility"), json!({"members_only": true})).await;
    club.ok(Method::PUT, format!("{election}/mail-language"), json!({"language": "de"})).await;
    let options = json!([{"name": "Ada"}, {"name": "Bob"}, {"name": "Cyd"}]);
    club.prepare(&id, json!({"title": "Chair", "method": "plurality", "options": options, "withdrawn": [1]})).await;
    let youth = club.prepare(&id, motion("Youth fund", json!({"groups": [{"column": "Section", "value": "Youth"}]}))).await;
    club.prepare(&id, motion("Discharge", json!({"name": "Not the treasurer", "except": ["3"]}))).await;
    let typo = club.prepare(&id, motion("Borad", Value::Null)).await;
    club.ok(Method::DELETE, format!("/elections/{typo}"), Value::Null).await;
    let report = club.create(format!("{meeting}/topics"), json!({"title": "Report"})).await;
    club.ok(Method::PUT, format!("{meeting}/agenda"), json!({"items": [report]})).await;

    club.ok(Method::POST, format!("{meeting}/open"), json!({})).await;
    club.ok(Method::POST, format!("{election}/corrections"), json!({"place": "description", "corrected": "All are welcome"})).await;
    club.ok(Method::PUT, format!("{meeting}/agenda"), json!({"items": [youth]})).await;
    club.create(format!("{meeting}/topics"), json!({"title": "From the floor"})).await;
    club.prepare(&id, motion("Buy a boat", Value::Null)).await;
    club.ok(Method::POST, format!("{meeting}/close"), json!({})).await;
    club.import(&format!("{MEMBERS}4;Dan;Youth\n")).await;

    let before = club.copy(&id).await;
    let expected = [
        (CopyNoteKind::MembersDiffer, None, None),
        (CopyNoteKind::CheckGroup, None, Some("Board")),
        (CopyNoteKind::CheckGroup, Some("Discharge"), Some("Not the treasurer")),
    ];
    assert_eq!((before.members, notes(&before)), (3, expected.to_vec()));
    assert!(before.notes.iter().any(|note| note.message.starts_with("“Chair” still has the earlier meeting's candidates (Ada")));

    club.ok(Method::POST, format!("{election}/erasure"), json!({})).await;
    let after = club.copy(&id).await;
    let expected = [
        (CopyNoteKind::NoMembers, None, None),
        (CopyNoteKind::ChooseGroup, Some("Discharge"), Some("Not the treasurer")),
        (CopyNoteKind::GroupLeftOut, None, Some("Board")),
    ];
    assert_eq!((after.members, notes(&after)), (0, expected.to_vec()));

    let earlier = club.get(meeting).await;
    let earlier_state = club.gateway.election(&id);
    for next in [&before, &after] {
        let copy = next.meeting.id().to_string();
        let state = club.gateway.election(next.meeting.id());
        let shown = club.get(format!("/meetings/{copy}")).await;
        assert_eq!((&shown["title"], &shown["phase"]), (&json!("Next year"), &json!("draft")));
        assert!(shown["starts_at"].as_str().unwrap().starts_with("2040-05-01T18:00"), "{shown}");
        assert_eq!(shown["description"], "All are welcome", "the typo was corrected");
        for kept in ["place", "quorum_rule", "proxies", "rules", "can_be_secret"] {
            assert!(!shown[kept].is_null() && shown[kept] == earlier[kept], "{kept}: {shown}");
        }
        assert_ne!(state.definition().secrecy, earlier_state.definition().secrecy, "it has a new key");
        assert_eq!(club.agenda(&copy).await, ["Report", "Chair", "Youth fund", "Discharge"]);
        assert_eq!(club.gateway.election(state.votes()[0]).definition().option_name(0, 1), Some("Cyd"), "Bob had withdrawn");
        assert_eq!(club.get(format!("/elections/{copy}/helpers")).await["helpers"][0]["email"], "hanna@example.com");
        assert_eq!(club.get(format!("/elections/{copy}/visibility")).await["members_only"], true);
        assert_eq!(club.get(format!("/elections/{copy}/mail-language")).await["language"], "de");
    }

    after.meeting.roll().fill_roll(&RollSource::members([])).await.unwrap();
    assert!(after.meeting.announce_full().await.unwrap_err().has_code("unknown_group"));
    let discharge = format!("/meetings/{}/votes/{}", after.meeting.id(), after.notes[1].item.as_deref().unwrap());
    let edit = |audience| json!({"contests": [motion("Discharge", audience)]});
    assert_eq!(club.ask(Method::PUT, discharge.clone(), edit(Value::Null)).await.1["code"], "unknown_group");
    let chosen = json!({"audiences": [{"name": "Not the treasurer", "except": ["2", "4"]}]});
    club.ok(Method::PUT, format!("/meetings/{}/audiences", after.meeting.id()), chosen).await;
    club.ok(Method::PUT, discharge, edit(json!({"name": "Not the treasurer"}))).await;
    after.meeting.announce_full().await.unwrap();
    let sizes: Vec<_> = after.meeting.audiences().await.unwrap().into_iter().map(|group| (group.name, group.voters)).collect();
    assert_eq!(sizes, [("Section: Youth".to_owned(), 3), ("Not the treasurer".to_owned(), 2)]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repetition_finishes_the_copy_that_a_crash_interrupted_and_undoes_no_edit() {
    let club = Club::start().await;
    let id = club.draft(json!({"title": "This year", "trustees": {"trustees": [{"name": "Tess"}, {"name": "Theo"}]}})).await;
    let mut papers = Vec::new();
    for (name, bytes) in [("Accounts", 100), ("Budget", 200)] {
        let sha256 = store_file(&club.gateway, &club.admin, "pdf", &pdf(bytes)).await;
        papers.push(json!({"name": name, "sha256": sha256, "bytes": bytes}));
    }
    club.create(format!("/meetings/{id}/topics"), json!({"title": "Report"})).await;
    club.prepare(&id, json!({"title": "Dues", "motion": true, "attachments": papers})).await;
    let (store, lost) = (Arc::clone(&club.gateway.state.backend().store), papers[1]["sha256"].as_str().unwrap());
    let record = StoreKey::new(format!("files:{}", &lost[..1]), KeyClass::Account, format!("file:{lost}")).unwrap();
    store.delete(record, Condition::Any).await.unwrap();

    // This gateway dies after the topic, when it claims the vote's document.
    let faulty = FaultyStore::new(store);
    let dying = club.gateway.another(|backend| backend.store = faulty.clone()).await;
    faulty.plan(Fault::Cut, "files:", 0);
    let request = club.gateway.http.post(format!("http://{}/meetings/{id}/copy", dying.address)).bearer_auth(&club.admin);
    let response = request.header("idempotency-key", "next").json(&json!({"title": "Next year"})).send().await.unwrap();
    assert_eq!(response.status().as_u16(), 503);
    dying.stop().await;

    let (earlier, mut new) = (club.office.meeting(id.parse().unwrap()), MeetingCopy::default());
    new.title = "Next year".to_owned();
    let next = earlier.copy_with_key(&new, "next").await.unwrap();
    let expected = [
        (CopyNoteKind::FileMissing, Some("Dues"), Some("Budget")),
        (CopyNoteKind::TrusteeAwaited, None, Some("Tess")),
        (CopyNoteKind::TrusteeAwaited, None, Some("Theo")),
    ];
    assert_eq!((next.members, notes(&next)), (3, expected.to_vec()));
    let copy = next.meeting.id().to_string();
    let dues = club.gateway.election(next.meeting.id()).votes()[0];
    assert_eq!(club.agenda(&copy).await, ["Report", "Dues"]);
    assert_eq!(club.get(format!("/elections/{dues}")).await["contests"][0]["attachments"], json!([papers[0]]));
    assert_eq!(club.get("/meetings".to_owned()).await["meetings"].as_array().unwrap().len(), 2);

    club.ok(Method::DELETE, format!("/elections/{dues}"), Value::Null).await;
    assert_eq!(earlier.copy_with_key(&new, "next").await.unwrap().meeting.id(), next.meeting.id());
    assert_eq!(club.agenda(&copy).await, ["Report"]);
    club.gateway.stop().await;
}
