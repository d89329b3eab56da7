//! An unworkable election is refused before anyone votes.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::entry::Act;
use voting_core::seams::ManualClock;

use crate::support::{Gateway, expect_problem, key_of};

fn sealed(min_ballots: u64) -> impl FnOnce(&mut Value) {
    move |new| {
        new.as_object_mut().unwrap().remove("secrecy");
        let trustees = [json!({"name": "Trustee", "key": key_of(900).public()})];
        new["sealing"] = json!({"threshold": 1, "min_ballots": min_ballots, "trustees": trustees});
    }
}

fn voters(weights: &[u64]) -> Value {
    let voter = |(at, weight): (usize, &u64)| json!({"email": format!("member{at}@example.com"), "weight": weight});
    json!({"voters": weights.iter().enumerate().map(voter).collect::<Vec<_>>()})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sealed_election_has_no_more_weight_than_can_be_decrypted() {
    let (gateway, admin) = Gateway::with_admin().await;
    let too_heavy = |(status, problem): (u16, Value)| {
        assert_eq!((status, &problem["code"]), (422, &json!("sealed_weight")), "{problem}");
        let detail = problem["detail"].as_str().unwrap();
        assert!(detail.contains("120000010") && detail.contains("100000000"), "the limit is named: {detail}");
    };
    let heavy = voters(&[60_000_000, 60_000_000, 10]);
    // The import is refused as a whole.
    let id = gateway.draft(&admin, sealed(1)).await;
    let path = format!("/elections/{id}");
    too_heavy(gateway.post(&format!("{path}/voters"), Some(&admin), heavy.clone()).await);
    assert_eq!(gateway.get(&format!("{path}/voters"), Some(&admin)).await.1["total"], 0);
    let fits = voters(&[60_000_000, 40_000_000]);
    assert_eq!(gateway.post(&format!("{path}/voters"), Some(&admin), fits).await.0, 200, "the limit itself can be decrypted");
    // If the election was not yet sealed during the import, its publication is refused.
    let id = gateway.draft(&admin, |_| {}).await;
    let path = format!("/elections/{id}");
    assert_eq!(gateway.post(&format!("{path}/voters"), Some(&admin), heavy).await.0, 200);
    let mut changed = crate::support::new_election();
    sealed(1)(&mut changed);
    assert_eq!(gateway.ask(Method::PUT, &path, Some(&admin), Some(changed)).await.0, 200);
    too_heavy(gateway.post(&format!("{path}/publish"), Some(&admin), json!({})).await);
    // Correcting the weights updates the roll's total weight.
    let corrected = gateway.post(&format!("{path}/voters"), Some(&admin), voters(&[60, 60])).await;
    assert_eq!((corrected.0, &corrected.1["corrected"]), (200, &json!(2)), "{}", corrected.1);
    let (status, published) = gateway.post(&format!("{path}/publish"), Some(&admin), json!({})).await;
    assert_eq!((status, &published["phase"], &published["roll_weight"]), (200, &json!("ready"), &json!(130)), "{published}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_nobody_could_reach_is_not_published() {
    let (gateway, admin) = Gateway::with_admin().await;
    let publish = async |id: &str| gateway.publish_checked(gateway.address, id, &admin).await;
    let id = gateway.draft(&admin, sealed(4)).await;
    assert_eq!(publish(&id).await.1["code"], "empty_roll");
    assert_eq!(gateway.post(&format!("/elections/{id}/voters"), Some(&admin), voters(&[1, 1, 1])).await.0, 200);
    let problem = expect_problem(422, "roll_below_min_ballots", publish(&id).await);
    assert!(problem["detail"].as_str().unwrap().contains("fewer than 4 ballots"), "{problem}");
    // Scores do not express approval, so they cannot give a majority of the roll.
    let options = json!([{"name": "A"}, {"name": "B"}]);
    let mut scores = crate::support::new_election();
    scores.as_object_mut().unwrap().remove("candidates");
    scores["contests"] = json!([{"title": "Rate", "method": "score", "majority": "absolute", "options": options}]);
    let problem = expect_problem(422, "invalid_definition", gateway.post("/elections", Some(&admin), scores).await);
    assert!(problem["detail"].as_str().unwrap().contains("an absolute majority cannot be reached"), "{problem}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_whose_end_has_passed_is_neither_published_nor_opened() {
    let (gateway, admin) = Gateway::with_admin().await;
    let fixed = |new: &mut Value| {
        let times = (json!("fixed"), json!("2090-01-01T08:00:00Z"), json!("2090-01-02T08:00:00Z"));
        (new["timing"], new["start_date"], new["end_date"]) = times;
    };
    let (draft, announced) = (gateway.draft(&admin, fixed).await, gateway.announce(&admin, fixed).await);
    assert_eq!(gateway.post(&format!("/elections/{draft}/voters"), Some(&admin), voters(&[1])).await.0, 200);
    let late = gateway.another(|backend| backend.clock = Arc::new(ManualClock::new("2090-01-02T08:00:00Z".parse().unwrap()))).await;
    let admin_there = {
        let login = json!({"email": "admin@example.com", "password": "adminpass"});
        let (_, session) = gateway.ask_at(late.address, Method::POST, "/auth/login", None, Some(login)).await;
        session["access_token"].as_str().unwrap_or_default().to_owned()
    };
    assert_eq!(gateway.publish_checked(late.address, &draft, &admin_there).await.1["code"], "too_late");
    for (id, step) in [(&draft, "publish"), (&announced, "open")] {
        let path = format!("/elections/{id}/{step}");
        let (status, problem) = gateway.ask_at(late.address, Method::POST, &path, Some(&admin_there), Some(json!({}))).await;
        assert_eq!((status, &problem["code"]), (409, &json!("too_late")), "{step}: {problem}");
        assert!(problem["detail"].as_str().unwrap().contains("2090-01-02T08:00:00"), "{problem}");
    }
    late.stop().await;
    gateway.stop().await;
}

/// Older gateways declare only the roll's size, not its weight.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_roll_from_before_an_upgrade_is_weighed() {
    let (gateway, admin) = Gateway::with_admin().await;
    for with_more in [false, true] {
        let id = gateway.draft(&admin, |_| {}).await;
        let path = format!("/elections/{id}");
        assert_eq!(gateway.post(&format!("{path}/voters"), Some(&admin), voters(&[5, 6])).await.0, 200);
        gateway.act(id.parse().unwrap(), Act::SetRoll { size: 2 }).await;
        assert_eq!(gateway.get(&path, Some(&admin)).await.1.get("roll_weight"), None);
        if with_more {
            let (status, added) = gateway.post(&format!("{path}/voters"), Some(&admin), voters(&[5, 7, 1])).await;
            assert_eq!((status, &added["total"]), (200, &json!(3)), "{added}");
            assert_eq!(gateway.get(&path, Some(&admin)).await.1["roll_weight"], 13);
        }
        let (status, published) = gateway.post(&format!("{path}/publish"), Some(&admin), json!({})).await;
        let weight = if with_more { 13 } else { 11 };
        assert_eq!((status, &published["roll_weight"]), (200, &json!(weight)), "{published}");
    }
    gateway.stop().await;
}
