//! The minutes of an election, read back from their PDF. `meetings.rs` has those of a meeting, and the crate `voting-minutes` their layout.

use std::process::Command;

use reqwest::Method;
use serde_json::json;
use voting_core::ballot::Selection;
use voting_core::ranking::Ranking;

use crate::own_rules::{Synod, marks, open_ballots, options};
use crate::own_rules_mixed::{Session, post};
use crate::support::{Gateway, asking, key_of};

/// Downloads a PDF, and returns its text with single spaces.
pub(crate) async fn pdf_text(gateway: &Gateway, path: &str, token: Option<&str>) -> String {
    let response = gateway.send(Method::GET, path, token, None).await;
    assert_eq!((response.status().as_u16(), response.headers()["content-type"].to_str().unwrap()), (200, "application/pdf"));
    text_of_pdf(&response.bytes().await.unwrap())
}

pub(crate) fn text_of_pdf(pdf: &[u8]) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, pdf).unwrap();
    let output =
        Command::new("pdftotext").arg("-layout").arg(file.path()).arg("-").output().expect("pdftotext, from poppler-utils");
    String::from_utf8_lossy(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
pub(crate) fn assert_in_order(text: &str, phrases: &[&str]) {
    let mut rest = text;
    for phrase in phrases {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("“{phrase}” is missing, or too early:\n{text}")).1;
    }
}

#[track_caller]
pub(crate) fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in: {text}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_counted_election_has_minutes_with_its_certified_figures() {
    let (gateway, admin) = Gateway::with_admin().await;
    let options = json!([{"name": "Ada"}, {"name": "Ελένη"}, {"name": "Дмитрий"}]);
    let contests = json!([
        {"title": "Chair", "method": "plurality", "majority": "two-thirds", "quorum_percent": 50, "options": options},
        {"title": "Treasurer", "method": "schulze", "options": options},
        {"title": "Statutes", "motion": true},
    ]);
    let id = gateway.open(&admin, asking(contests)).await;
    let (path, mut token) = (format!("/elections/{id}/minutes.pdf"), String::new());
    for (number, name) in (1..).zip(["alice", "bob"]) {
        token = gateway.login(name).await;
        gateway.certify(&id, &token, &key_of(number)).await;
        let selections = vec![Selection::Marks(vec![1]), Selection::Ranking(Ranking::strict([2, 0, 1])), Selection::Marks(vec![1])];
        assert_eq!(gateway.vote(&id, &key_of(number), 1, selections).await.0, 201);
    }
    assert_eq!(gateway.get(&path, None).await.1["code"], "results_hidden");
    assert_eq!(gateway.get(&path, Some(&token)).await.1["code"], "wrong_phase", "a running count is nothing to sign");

    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.1["phase"], "published");
    // Bob has two votes.
    let report = gateway.get(&format!("/elections/{id}/results"), None).await.1["report"].as_str().unwrap().to_owned();
    let text = pdf_text(&gateway, &path, None).await;
    let result = gateway.get(&format!("/elections/{id}/results"), None).await.1;
    assert_eq!((&result["contests"][2]["decision"], &result["accounts"][2]["verdict"]), (&json!("elected"), &json!("rejected")));
    assert_has(&text, &["Minutes: Board", "Open ballot.", "At least two thirds", "Elected: Ελένη", "Ελένη 3 100.0% Elected"]);
    assert_has(&text, &["Majority needed: 2", "Quorum: met", "1. Дмитрий 3 2 – 3 3 Elected", "The motion is rejected.", "For 0"]);
    assert_has(&text, &[&format!("Result fingerprint {report}"), &format!("/app/elections/{id}/board")]);
    assert_has(&text, &["All the authorities run on one server"]);

    let german = pdf_text(&gateway, &format!("{path}?language=de-AT&time_zone=Asia/Tokyo"), None).await;
    assert_has(&german, &["Niederschrift: Board", "100,0 %", "(JST)"]);
    let (status, problem) = gateway.get(&format!("{path}?language=tlh"), None).await;
    assert!(status / 100 == 4 && problem["detail"].as_str().unwrap().contains("de, en"), "{problem}");
    assert_eq!(gateway.get(&format!("{path}?time_zone=Vienna"), None).await.0, status);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_tie_between_lists_is_in_the_result_and_the_minutes() {
    let (gateway, admin) = Gateway::with_admin().await;
    let contests = json!([{"title": "Council", "method": "dhondt", "seats": 2, "options": [{"name": "Red"}, {"name": "Blue"}]}]);
    let id = gateway.open(&admin, asking(contests)).await;
    // Bob has two votes, so Blue's second average equals Red's first.
    for (list, name) in (0..).zip(["alice", "bob"]) {
        gateway.vote_as(&id, name, &key_of(list + 1), vec![Selection::Marks(vec![list as u16])]).await;
    }
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.1["phase"], "published");
    let contest = &gateway.get(&format!("/elections/{id}/results"), None).await.1["contests"][0];
    let tie = json!({"round": 1, "purpose": "election", "options": [0, 1], "picked": [1], "by": "more-votes"});
    assert_eq!((&contest["ties"], &contest["decided_by_lot"]), (&json!([tie]), &json!([])));
    let text = pdf_text(&gateway, &format!("/elections/{id}/minutes.pdf"), None).await;
    assert_has(&text, &["Red and Blue were tied for the last seat", "decided in favour of Blue."]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_from_a_cancelled_vote_is_minuted_under_the_corrected_name() {
    let synod = Synod::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "options": options(&["Adda", "Bob", "Cyd"])});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[chair], &[1, 2]).await;
    let in_meeting = format!("{}/votes/{}", session.path, session.votes[0]);
    let path = format!("/elections/{}", session.votes[0]);
    post(&synod, &format!("{in_meeting}/open"), json!({})).await;
    post(&synod, &format!("{path}/corrections"), json!({"place": "option", "question": 0, "option": 0, "corrected": "Ada"})).await;
    synod.withdraw_first(&path).await;
    post(&synod, &format!("{in_meeting}/cancel"), json!({"reason": "The network failed"})).await;
    let minutes = minutes_of(&synod, &session).await;
    assert!(minutes.contains("Withdrawn: Ada (corrected from Adda)"), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_amendment_is_minuted_against_the_corrected_wording() {
    let synod = Synod::start().await;
    let fee = json!({"title": "Fee", "motion": true, "text": "The fee is nien."});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[fee], &[1, 2]).await;
    let motion = &session.votes[0];
    let correction = json!({"place": "question-text", "question": 0, "corrected": "The fee is nine."});
    post(&synod, &format!("/elections/{motion}/corrections"), correction).await;
    post(&synod, &format!("{}/amendments", session.path), json!({"motion": motion, "wording": "The fee is ten."})).await;
    let minutes = minutes_of(&synod, &session).await;
    assert!(minutes.contains("Original wording The fee is nine."), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_motion_is_minuted_in_its_corrected_wording_however_it_is_decided() {
    let synod = Synod::start().await;
    let titles = ["Fee", "Rent", "Fine"];
    let motions = titles.map(|title| json!({"title": title, "motion": true, "text": format!("{title} is nien euros.")}));
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &motions, &[1, 2]).await;
    for (title, vote) in titles.iter().zip(&session.votes) {
        let correction = json!({"place": "question-text", "question": 0, "corrected": format!("{title} is nine euros.")});
        post(&synod, &format!("/elections/{vote}/corrections"), correction).await;
    }
    // By ballot, by hands, and by hands after a cancelled ballot.
    session.hold(&synod, &session.votes[0], &[0, 0]).await;
    let decisions = format!("{}/decisions", session.path);
    post(&synod, &decisions, json!({"subject": session.votes[1], "by": "hands", "outcome": "carried"})).await;
    let fine = format!("{}/votes/{}", session.path, session.votes[2]);
    post(&synod, &format!("{fine}/open"), json!({})).await;
    post(&synod, &format!("{fine}/cancel"), json!({"reason": "The network failed"})).await;
    post(&synod, &decisions, json!({"subject": session.votes[2], "by": "hands", "outcome": "carried"})).await;

    let minutes = minutes_of(&synod, &session).await;
    for title in titles {
        // The remark on the correction quotes both. The item has only the right one.
        assert_eq!(minutes.matches(&format!("{title} is nien euros.")).count(), 1, "{minutes}");
        assert_eq!(minutes.matches(&format!("{title} is nine euros.")).count(), 2, "{minutes}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_is_minuted_with_its_corrected_description_and_wording() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([{"title": "Fee", "motion": true, "text": "The fee is nien."}]));
    new["description"] = json!("Held in Mai.");
    let election = synod.open(new).await;
    let path = format!("/elections/{}", election.id());
    let corrections = format!("{path}/corrections");
    post(&synod, &corrections, json!({"place": "description", "corrected": "Held in May."})).await;
    post(&synod, &corrections, json!({"place": "question-text", "question": 0, "corrected": "The fee is nine."})).await;
    synod.vote(&election, [vec![marks(&[0])]]).await;
    synod.close(&election).await;
    let minutes = pdf_text(&synod.gateway, &format!("{path}/minutes.pdf"), Some(&synod.admin)).await;
    // The remarks on the corrections quote each wording once.
    for (words, times) in [("Held in Mai.", 1), ("Held in May.", 2), ("The fee is nien.", 1), ("The fee is nine.", 2)] {
        assert_eq!(minutes.matches(words).count(), times, "{words}: {minutes}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn somebody_who_has_withdrawn_has_no_pairwise_figures() {
    let synod = Synod::start().await;
    let contests = json!([{"title": "Chair", "method": "ranked-pairs", "options": options(&["Ada", "Bob", "Cyd"])}]);
    let election = synod.open(open_ballots(&contests)).await;
    let path = format!("/elections/{}", election.id());
    synod.vote(&election, [vec![Selection::Ranking(Ranking::strict([1, 0, 2]))]]).await;
    synod.withdraw_first(&path).await;
    synod.close(&election).await;
    let minutes = pdf_text(&synod.gateway, &format!("{path}/minutes.pdf"), Some(&synod.admin)).await;
    assert!(minutes.contains("– 1 –") && minutes.contains("– – –"), "{minutes}");
    synod.gateway.stop().await;
}

async fn minutes_of(synod: &Synod, session: &Session) -> String {
    let path = format!("{}/minutes.pdf", session.path.replace("meetings", "elections"));
    pdf_text(&synod.gateway, &path, Some(&synod.admin)).await
}
