//! A ballot's status says whether it counts, and the result says how many were replaced from another device.

use serde_json::{Value, json};
use voting_client::Choice;

use crate::minutes::pdf_text;
use crate::own_rules::{Synod, marks, open_ballots, options};
use crate::own_rules_mixed::{Session, get, post};
use crate::support::key_of;

/// Returns the fate of each ballot of an election, in the order of the ledger.
async fn fates(synod: &Synod, id: &str) -> Value {
    let mut fates = Vec::new();
    for event in get(synod, &format!("/elections/{id}/events")).await["events"].as_array().unwrap() {
        if let Some(hash) = event["ballot_hash"].as_str() {
            fates.push(get(synod, &format!("/ballots/{hash}")).await["fate"].take());
        }
    }
    json!(fates)
}

fn chair() -> Value {
    json!({"title": "Chair", "method": "plurality", "majority": "simple", "options": options(&["Ada", "Bob", "Cyd"])})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_is_replaced_from_elsewhere_only_if_another_key_signed_the_one_that_counts() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([chair()]));
    new["revote"] = json!("last-counts");
    let election = synod.open(new).await;
    let id = election.id().to_string();
    for member in [1, 2] {
        let phone = synod.voter(&election, member).await;
        phone.cast([Choice::one("Ada")]).await.unwrap();
        phone.cast([Choice::one("Cyd")]).await.unwrap();
    }
    synod.voter(&election, 1).await.cast([Choice::one("Bob")]).await.unwrap();
    // A new key replaces no ballot until it has voted.
    synod.certify(&election, 2).await;
    assert_eq!(fates(&synod, &id).await, json!(["replaced-elsewhere", "replaced-elsewhere", "replaced", "counts", "counts"]));

    synod.close(&election).await;
    assert_eq!(get(&synod, &format!("/elections/{id}/results")).await["replaced_elsewhere"], 1);
    let minutes = pdf_text(&synod.gateway, &format!("/elections/{id}/minutes.pdf"), Some(&synod.admin)).await;
    assert!(minutes.contains("replaced from another device: 1."), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_paper_mark_takes_one_ballot_out_and_a_cancellation_takes_all() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([chair()]));
    new["paper"] = json!("paper-wins");
    let election = synod.open(new).await;
    let id = election.id().to_string();
    for member in [1, 2] {
        synod.certify(&election, member).await;
        assert_eq!(synod.gateway.vote(&id, &key_of(member), 1, vec![marks(&[0])]).await.0, 201);
    }
    post(&synod, &format!("/elections/{id}/paper/mark"), json!({"labels": ["2"]})).await;
    assert_eq!(fates(&synod, &id).await, json!(["counts", "replaced-by-paper"]));
    post(&synod, &format!("/elections/{id}/cancel"), json!({"reason": "The list was wrong"})).await;
    assert_eq!(fates(&synod, &id).await, json!(["cancelled", "cancelled"]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeat_sets_ballots_aside_until_it_is_cancelled_and_a_run_off_does_not() {
    let synod = Synod::start().await;
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[chair()], &[1, 2, 3, 4]).await;
    let first = &session.votes[0];
    session.hold(&synod, first, &[0, 0, 1, 1]).await;
    let all = |fate: &str| json!([fate, fate, fate, fate]);
    let repeat = format!("{}/votes/{first}/repeat", session.path);

    let again = post(&synod, &repeat, json!({"keep": "all"})).await["id"].take();
    assert_eq!(fates(&synod, first).await, all("set-aside"));
    post(&synod, &format!("/elections/{}/cancel", again.as_str().unwrap()), json!({"reason": "A mistake"})).await;
    assert_eq!(fates(&synod, first).await, all("counts"));
    let run_off = post(&synod, &repeat, json!({"keep": "top-two"})).await["id"].take();
    let run_off = run_off.as_str().unwrap();
    session.hold(&synod, run_off, &[0, 0, 0, 1]).await;
    assert_eq!([fates(&synod, first).await, fates(&synod, run_off).await], [all("counts"), all("counts")]);
    synod.gateway.stop().await;
}
