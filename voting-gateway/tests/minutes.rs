//! The minutes of an election, read back from their PDF. `meetings.rs` has those of a meeting, and the crate `voting-minutes` their layout.

use std::process::Command;

use reqwest::Method;
use serde_json::json;
use voting_core::ballot::Selection;
use voting_core::ranking::Ranking;

use crate::support::{Gateway, key_of};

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
pub(crate) fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in: {text}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_counted_election_has_minutes_with_its_certified_figures() {
    let gateway = Gateway::start().await;
    let admin = gateway.login("admin").await;
    let options = json!([{"name": "Ada"}, {"name": "Ελένη"}, {"name": "Дмитрий"}]);
    let contests = json!([
        {"title": "Chair", "method": "plurality", "majority": "two-thirds", "quorum_percent": 50, "options": options},
        {"title": "Treasurer", "method": "schulze", "options": options},
        {"title": "Statutes", "motion": true},
    ]);
    let id = gateway
        .open(&admin, |new| {
            new.as_object_mut().unwrap().remove("candidates");
            new["contests"] = contests;
        })
        .await;
    let (path, mut token) = (format!("/elections/{id}/minutes.pdf"), String::new());
    for (number, name) in (1..).zip(["alice", "bob"]) {
        token = gateway.login(name).await;
        gateway.certify(&id, &token, &key_of(number)).await;
        let selections = vec![Selection::Marks(vec![1]), Selection::Ranking(Ranking::strict([2, 0, 1])), Selection::Marks(vec![1])];
        assert_eq!(gateway.cast(&id, &gateway.ballot(&id, &key_of(number), 1, selections).await).await.0, 201);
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
    let gateway = Gateway::start().await;
    let admin = gateway.login("admin").await;
    let contests = json!([{"title": "Council", "method": "dhondt", "seats": 2, "options": [{"name": "Red"}, {"name": "Blue"}]}]);
    let id = gateway
        .open(&admin, |new| {
            new.as_object_mut().unwrap().remove("candidates");
            new["contests"] = contests;
        })
        .await;
    // Bob has two votes, so Blue's second average equals Red's first.
    for (list, name) in (0..).zip(["alice", "bob"]) {
        let key = key_of(list + 1);
        gateway.certify(&id, &gateway.login(name).await, &key).await;
        assert_eq!(gateway.cast(&id, &gateway.ballot(&id, &key, 1, vec![Selection::Marks(vec![list as u16])]).await).await.0, 201);
    }
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.1["phase"], "published");
    let contest = &gateway.get(&format!("/elections/{id}/results"), None).await.1["contests"][0];
    let tie = json!({"round": 1, "purpose": "election", "options": [0, 1], "picked": [1], "by": "more-votes"});
    assert_eq!((&contest["ties"], &contest["decided_by_lot"]), (&json!([tie]), &json!([])));
    let text = pdf_text(&gateway, &format!("/elections/{id}/minutes.pdf"), None).await;
    assert_has(&text, &["Red and Blue were tied for the last seat", "decided in favour of Blue."]);
}
