//! What a meeting's minutes record besides its votes: attendance, agenda, decisions, adjournments and the secretary's text.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::minutes::MinutesOptions;
use voting_core::ElectionId;
use voting_core::seams::{Condition, KeyClass};

use crate::meetings::hall::{Hall, MEMBERS, id_of};
use crate::minutes::{assert_has, assert_in_order, pdf_text};
use crate::support::Gateway;
use crate::support::backup::Backup;
use crate::support::sitting::resume_soon;

/// The members who come.
const PRESENT: [&str; 2] = ["alice", "bob"];

/// Sets up a meeting that needs all three of its members for a quorum.
async fn draft(mut new: Value) -> Hall {
    let (gateway, admin) = Gateway::with_admin().await;
    new["quorum"] = json!({"members": 3});
    Hall::draft(gateway, admin, &MEMBERS, new).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn minutes_follow_a_meeting_through_an_adjournment_an_amendment_and_a_casting_vote() {
    let rules = json!({"casting_vote": true, "second_call_quorum": {"members": 2}});
    let hall = draft(json!({"place": "Town Hall", "rules": rules})).await;
    let motion = |title: &str, text: &str| json!({"contests": [{"title": title, "motion": true, "text": text}], "secret": false, "when": "later"});
    let dues = hall.ask(motion("Dues", "The fee rises by ten pounds.")).await;
    let report = id_of(&hall.post("topics", json!({"title": "Annual report"})).await);
    hall.post("votes", motion("Picnic", "We hold one in June.")).await;
    hall.step("announce").await;
    hall.certify_all().await;
    hall.post(&format!("votes/{dues}/open"), json!({"ahead": true})).await;
    hall.cast(&dues, 2, 0).await;

    hall.open_with(&PRESENT).await;
    hall.post("adjourn", json!({"to": "2099-03-21T18:00:00Z", "place": "Library"})).await;
    assert_has(&hall.minutes(None).await, &["has not had a quorum so far", "Still on the agenda Dues Annual report Picnic"]);
    resume_soon(&hall.meeting(), &voting_cluster::clock::SystemClock::new()).await;
    hall.open_with(&PRESENT).await;
    let mistake = hall.post("decisions", json!({"subject": report, "by": "hands", "outcome": "rejected"})).await;
    hall.post(&format!("decisions/{}/retract", mistake["number"]), json!({"reason": "Wrong button"})).await;
    hall.post("decisions", json!({"subject": report, "by": "unopposed"})).await;
    let amendment = id_of(&hall.post("amendments", json!({"motion": dues, "wording": "The fee rises by five pounds."})).await);
    hall.post("decisions", json!({"subject": amendment, "by": "hands", "outcome": "carried"})).await;
    let amended = hall.hold(&dues, &[0, 1]).await;
    hall.post("decisions", json!({"subject": amended, "by": "casting-vote", "outcome": "carried"})).await;
    hall.step("close").await;
    let written = json!({"items": [{"item": amendment, "mover": "Una Pell"}]});
    hall.request(Method::PUT, "/meetings/ID/minutes-text", written).await;

    let text = hall.minutes(Some(&hall.chair)).await;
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
    assert_in_order(&text, &in_order);
    for wrong in ["and Library", "From the floor", "The motion is rejected.", "never had a quorum", "Not put to the vote"] {
        assert!(!text.contains(wrong), "`{wrong}` in: {text}");
    }
    let alone = pdf_text(&hall.gateway, &format!("/elections/{amended}/minutes.pdf"), None).await;
    assert!(alone.contains("Carried on the chair’s casting vote.") && !alone.contains("The motion is rejected."), "{alone}");

    let path = format!("/meetings/{}", hall.id);
    let before = hall.gateway.get(&path, Some(&hall.chair)).await.1;
    hall.request(Method::POST, "/elections/ID/erasure", json!({})).await;
    let after = hall.gateway.get(&path, Some(&hall.chair)).await.1;
    assert_eq!(after["agenda"], before["agenda"], "an erasure leaves the agenda and its decisions");
    assert!(after["agenda"].to_string().contains("Wrong button"), "{after}");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_without_a_quorum_gets_its_highest_attendance_and_a_text_that_is_kept_until_its_erasure() {
    let hall = draft(json!({})).await;
    hall.step("announce").await;
    hall.certify_all().await;
    hall.open_with(&PRESENT).await;
    hall.post("check-out", json!({"label": "bob@example.com"})).await;
    assert_eq!(hall.step("close").await["phase"], "published");
    assert_has(&hall.minutes(None).await, &["never had a quorum", "Highest attendance Present: 2", "members: 2, needed: 3"]);

    // Two people edit at once.
    let client = hall.client();
    let id: ElectionId = hall.id.parse().unwrap();
    let (mut first, mut second) = (client.minutes_text(id).await.unwrap(), client.minutes_text(id).await.unwrap());
    (first.chair, second.closing) = ("Jo Baker".into(), "Nobody came.".into());
    let mut saved = client.set_minutes_text(id, &first).await.unwrap();
    assert_eq!(client.set_minutes_text(id, &first).await.unwrap(), saved, "a repetition is no conflict");
    assert!(client.set_minutes_text(id, &second).await.unwrap_err().has_code("changed_meanwhile"));
    let log = hall.gateway.get("/audit?limit=1000", Some(&hall.chair)).await.1["lines"].to_string();
    assert!(log.contains(&format!("PUT /meetings/{id}/minutes-text")) && !log.contains("Baker"), "{log}");

    assert_has(&hall.minutes(Some(&hall.chair)).await, &["Chair: Jo Baker"]);
    assert!(!hall.minutes(None).await.contains("Baker"));
    saved.shared = true;
    let saved = client.set_minutes_text(id, &saved).await.unwrap();
    assert_has(&hall.minutes(None).await, &["Chair: Jo Baker"]);
    let mut options = MinutesOptions::default();
    for with_names in [false, true] {
        options.with_names = with_names;
        assert!(client.editable_minutes(id, &options).await.unwrap().starts_with(b"PK"));
    }

    let backend = hall.gateway.state.backend();
    let store = backend.store.as_ref();
    let records = async || store.list("minutes", KeyClass::Account, "", None, 10).await.unwrap();
    let backup = Backup::of(backend).await;
    store.delete(records().await.remove(0).0, Condition::Any).await.unwrap();
    backup.restore(store).await;
    assert_eq!(client.minutes_text(id).await.unwrap(), saved);

    hall.request(Method::POST, &format!("/elections/{id}/erasure"), json!({})).await;
    assert!(records().await.is_empty());
    assert!(client.set_minutes_text(id, &first).await.unwrap_err().has_code("erased"));
    hall.gateway.stop().await;
}
