//! What a meeting's minutes record besides its votes: attendance, agenda, decisions, adjournments and the secretary's text.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::minutes::MinutesOptions;
use voting_core::ElectionId;
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass};
use voting_gateway::backup::{self, Metadata, Options};

use crate::minutes::{assert_has, pdf_text};
use crate::support::sitting::resume_soon;
use crate::support::{Gateway, key_of, marks};

/// The members. Each has the key with their index.
const MEMBERS: [&str; 3] = ["alice", "bob", "carol"];

/// A meeting that needs all three of its members for a quorum.
struct Society {
    gateway: Gateway,
    admin: String,
    id: String,
}

impl Society {
    async fn draft(mut new: Value) -> Self {
        let (gateway, admin) = Gateway::with_admin().await;
        (new["title"], new["quorum"]) = (json!("Annual meeting"), json!({"members": 3}));
        let (_, meeting) = gateway.post("/meetings", Some(&admin), new).await;
        let society = Self { gateway, admin, id: id_of(&meeting) };
        let voters = MEMBERS.map(|name| json!({"email": format!("{name}@example.com")}));
        society.ask(Method::POST, &format!("/elections/{}/voters", society.id), json!({"voters": voters})).await;
        society
    }

    async fn ask(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, path, &self.admin, body).await
    }

    async fn post(&self, route: &str, body: Value) -> Value {
        self.ask(Method::POST, &format!("/meetings/{}/{route}", self.id), body).await
    }

    async fn announce(&self) {
        self.post("announce", json!({})).await;
        for (number, name) in (0..).zip(MEMBERS) {
            self.gateway.certify(&self.id, &self.gateway.login(name).await, &key_of(number)).await;
        }
    }

    /// Begins a sitting, to which Alice and Bob come.
    async fn open(&self) {
        self.post("open", json!({})).await;
        for label in ["alice@example.com", "bob@example.com"] {
            self.post("check-in", json!({"label": label})).await;
        }
    }

    async fn cast(&self, vote: &str, member: u64, option: u16) {
        assert_eq!(self.gateway.vote(vote, &key_of(member), 1, marks(&[option])).await.0, 201);
    }

    async fn minutes(&self, token: Option<&str>) -> String {
        pdf_text(&self.gateway, &format!("/elections/{}/minutes.pdf", self.id), token).await
    }
}

fn id_of(model: &Value) -> String {
    model["id"].as_str().unwrap_or_else(|| panic!("{model}")).to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn minutes_follow_a_meeting_through_an_adjournment_an_amendment_and_a_casting_vote() {
    let rules = json!({"casting_vote": true, "second_call_quorum": {"members": 2}});
    let society = Society::draft(json!({"place": "Town Hall", "rules": rules})).await;
    let motion = |title: &str, text: &str| json!({"contests": [{"title": title, "motion": true, "text": text}], "secret": false, "when": "later"});
    let dues = id_of(&society.post("votes", motion("Dues", "The fee rises by ten pounds.")).await);
    let report = id_of(&society.post("topics", json!({"title": "Annual report"})).await);
    society.post("votes", motion("Picnic", "We hold one in June.")).await;
    society.announce().await;
    society.post(&format!("votes/{dues}/open"), json!({"ahead": true})).await;
    society.cast(&dues, 2, 0).await;

    society.open().await;
    society.post("adjourn", json!({"to": "2099-03-21T18:00:00Z", "place": "Library"})).await;
    assert_has(&society.minutes(None).await, &["has not had a quorum so far", "Still on the agenda Dues Annual report Picnic"]);
    let chair = society.gateway.client().with_token(society.admin.as_str());
    resume_soon(&chair.office().meeting(society.id.parse().unwrap()), &voting_cluster::clock::SystemClock::new()).await;
    society.open().await;
    let mistake = society.post("decisions", json!({"subject": report, "by": "hands", "outcome": "rejected"})).await;
    society.post(&format!("decisions/{}/retract", mistake["number"]), json!({"reason": "Wrong button"})).await;
    society.post("decisions", json!({"subject": report, "by": "unopposed"})).await;
    let amendment = id_of(&society.post("amendments", json!({"motion": dues, "wording": "The fee rises by five pounds."})).await);
    society.post("decisions", json!({"subject": amendment, "by": "hands", "outcome": "carried"})).await;
    let amended = id_of(&society.post(&format!("votes/{dues}/open"), json!({})).await);
    society.cast(&amended, 0, 0).await;
    society.cast(&amended, 1, 1).await;
    society.post(&format!("votes/{amended}/close"), json!({})).await;
    society.post("decisions", json!({"subject": amended, "by": "casting-vote", "outcome": "carried"})).await;
    society.post("close", json!({})).await;
    let written = json!({"items": [{"item": amendment, "mover": "Una Pell"}]});
    society.ask(Method::PUT, &format!("/meetings/{}/minutes-text", society.id), written).await;

    let text = society.minutes(Some(&society.admin)).await;
    let in_order = [
        "Place Town Hall",
        "Highest attendance Present: 2",
        "Present: 2 · Quorum: not met (members: 2, needed: 3)",
        "There was no quorum, and the meeting was adjourned.",
        "New place Library",
        "Members needed: 2 Resumed",
        "Annual report",
        "Reason: Wrong button",
        "Carried without objection.",
        "Declared by the chair.",
        "The fee rises by ten pounds.",
        "Replace “ten” with “five”.",
        "Moved by: Una Pell",
        "Decision on amendment 1",
        "Carried on a show of hands.",
        "Final wording",
        "Early ballots set aside: 1.",
        "Vote 1",
        "Carried on the chair’s casting vote.",
        "Items not dealt with Picnic",
    ];
    let mut rest = text.as_str();
    for part in in_order {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no `{part}` at its place in: {text}")).1;
    }
    for wrong in ["and Library", "From the floor", "The motion is rejected.", "never had a quorum", "Not put to the vote"] {
        assert!(!text.contains(wrong), "`{wrong}` in: {text}");
    }
    let alone = pdf_text(&society.gateway, &format!("/elections/{amended}/minutes.pdf"), None).await;
    assert!(alone.contains("Carried on the chair’s casting vote.") && !alone.contains("The motion is rejected."), "{alone}");

    let path = format!("/meetings/{}", society.id);
    let before = society.gateway.get(&path, Some(&society.admin)).await.1;
    society.ask(Method::POST, &format!("/elections/{}/erasure", society.id), json!({})).await;
    let after = society.gateway.get(&path, Some(&society.admin)).await.1;
    assert_eq!(after["agenda"], before["agenda"], "an erasure leaves the agenda and its decisions");
    assert!(after["agenda"].to_string().contains("Wrong button"), "{after}");
    society.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_without_a_quorum_gets_its_highest_attendance_and_a_text_that_is_kept_until_its_erasure() {
    let society = Society::draft(json!({})).await;
    society.announce().await;
    society.open().await;
    society.post("check-out", json!({"label": "bob@example.com"})).await;
    assert_eq!(society.post("close", json!({})).await["phase"], "published");
    assert_has(&society.minutes(None).await, &["never had a quorum", "Highest attendance Present: 2", "members: 2, needed: 3"]);

    // Two people edit at once.
    let client = society.gateway.client().with_token(society.admin.clone());
    let id: ElectionId = society.id.parse().unwrap();
    let (mut first, mut second) = (client.minutes_text(id).await.unwrap(), client.minutes_text(id).await.unwrap());
    (first.chair, second.closing) = ("Jo Baker".into(), "Nobody came.".into());
    let mut saved = client.set_minutes_text(id, &first).await.unwrap();
    assert_eq!(client.set_minutes_text(id, &first).await.unwrap(), saved, "a repetition is no conflict");
    assert!(client.set_minutes_text(id, &second).await.unwrap_err().has_code("changed_meanwhile"));
    let log = society.gateway.get("/audit?limit=1000", Some(&society.admin)).await.1["lines"].to_string();
    assert!(log.contains(&format!("PUT /meetings/{id}/minutes-text")) && !log.contains("Baker"), "{log}");

    assert_has(&society.minutes(Some(&society.admin)).await, &["Chair: Jo Baker"]);
    assert!(!society.minutes(None).await.contains("Baker"));
    saved.shared = true;
    let saved = client.set_minutes_text(id, &saved).await.unwrap();
    assert_has(&society.minutes(None).await, &["Chair: Jo Baker"]);
    let mut options = MinutesOptions::default();
    for with_names in [false, true] {
        options.with_names = with_names;
        assert!(client.editable_minutes(id, &options).await.unwrap().starts_with(b"PK"));
    }

    let (backend, folder) = (society.gateway.state.backend(), tempfile::tempdir().unwrap());
    let (store, file, genesis) = (backend.store.as_ref(), folder.path().join("backup"), backend.genesis.digest());
    let records = async || store.list("minutes", KeyClass::Account, "", None, 10).await.unwrap();
    let metadata = Metadata { network: backend.genesis.network.clone(), genesis, created_at: backend.clock.now(), height: None };
    backup::create(store, &metadata, [], &file, false).await.unwrap();
    store.delete(records().await.remove(0).0, Condition::Any).await.unwrap();
    backup::restore(store, &file, genesis, Options { overwrite: false, dry_run: false }).await.unwrap();
    assert_eq!(client.minutes_text(id).await.unwrap(), saved);

    society.ask(Method::POST, &format!("/elections/{id}/erasure"), json!({})).await;
    assert!(records().await.is_empty());
    assert!(client.set_minutes_text(id, &first).await.unwrap_err().has_code("erased"));
    society.gateway.stop().await;
}
