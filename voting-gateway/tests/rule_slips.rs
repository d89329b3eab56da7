//! Slips under an organisation's own rules that would change a result without a word.

use reqwest::Method;
use serde_json::json;
use voting_client::{Draft, Question};
use voting_core::count::bylaws::Bylaws;

use crate::support::Gateway;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_spellings_of_a_name_cannot_be_announced_for_two_offices() {
    let (gateway, token) = Gateway::with_admin().await;
    let mut rules = Bylaws::default();
    rules.one_office = true;
    let draft = Draft::new("Board").open_ballots().question(Question::choose_one("Chair", ["Jörg Muller", "Bob"]));
    let draft = draft.question(Question::choose_one("Treasurer", ["Jörg Müller", "Cyd"]).rules(&rules));
    let election = gateway.office(&token).create(draft).await.unwrap();
    election.enrol(["ann@example.org", "ben@example.org"]).await.unwrap();
    let (_, read) = gateway.get(&format!("/elections/{}/rules", election.id()), Some(&token)).await;
    assert!(read["problem"].as_str().is_some_and(|problem| problem.contains("could win both offices")), "{read}");
    assert!(election.open().await.is_err_and(|error| error.has_code("invalid_definition")));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reading_has_cautions() {
    let (gateway, token) = Gateway::with_admin().await;
    let options = ["Ada", "Bob"].map(|name| json!({"name": name, "description": ""}));
    let contest = json!({"title": "Board", "method": "approval", "options": options});
    let (_, read) =
        gateway.post("/rules/reading", Some(&token), json!({"document": {"ballot": "yes-no"}, "contest": contest})).await;
    assert!(read["cautions"][0].is_string(), "{read}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn impossible_rules_are_not_saved() {
    let (gateway, token) = Gateway::with_admin().await;
    let document = json!({"seats": 5, "limits": [{"label": "gender", "value": "woman", "at_least": 6}]});
    let (_, refused) = gateway.ask(Method::PUT, "/rules/bad", Some(&token), Some(json!({"document": document}))).await;
    assert_eq!(refused["code"], "invalid_rules", "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn labels_that_no_rule_needs_are_named_and_not_stored() {
    let (gateway, token) = Gateway::with_admin().await;
    let options = ["Ada", "Bob", "Cyd"].map(|name| json!({"name": name, "description": ""}));
    let limits = json!([{"label": "gender", "value": "woman", "at_least": 1}]);
    let candidates = json!([{"name": "Ada", "gender": "woman", "born": "1961"}, {"name": "Bob", "gender": "man"}]);
    let rules = json!({"limits": limits, "candidates": candidates});
    let contest = json!({"title": "Board", "method": "approval", "seats": 2, "options": options, "rules": rules});
    // The table is "name,phone\nAda,555\nname,phone\n".
    let request = json!({"contest": contest, "labels": "bmFtZSxwaG9uZQpBZGEsNTU1Cm5hbWUscGhvbmUK"});
    let (_, read) = gateway.post("/rules/reading", Some(&token), request).await;
    assert_eq!(read["unused_columns"], json!(["phone"]), "{read}");
    assert!(read["table_notes"][0].as_str().unwrap().contains("rows that repeat the headings are not read"), "{read}");
    for (label, name) in [("born", "Ada"), ("gender=man", "Bob")] {
        let caution = format!("No rule needs the label “{label}”, so it is left out when you save. It was entered for {name}.");
        assert!(read["cautions"].as_array().unwrap().contains(&json!(caution)), "{read}");
    }

    let (_, created) = gateway.post("/elections", Some(&token), json!({"title": "Board", "contests": [contest]})).await;
    assert_eq!(created["dropped_labels"], json!(["born", "gender=man"]), "{created}");
    assert_eq!(created["contests"][0]["rules"]["candidates"], json!([{"name": "Ada", "gender": "woman"}]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_maximum_for_one_employer_stores_no_other() {
    let (gateway, token) = Gateway::with_admin().await;
    let options = ["Ada", "Bob"].map(|name| json!({"name": name, "description": ""}));
    let limits = json!([{"label": "employer", "value": "Acme", "at_most": 1}]);
    let employed = |by: &str| json!([{"name": "Ada", "employer": "Acme"}, {"name": "Bob", "employer": by}]);
    let rules = json!({"limits": limits, "candidates": employed("Unemployed")});
    let contest = json!({"title": "Board", "method": "approval", "options": options, "rules": rules});
    let (_, created) = gateway.post("/elections", Some(&token), json!({"title": "Board", "contests": [contest]})).await;
    assert_eq!(created["dropped_labels"], json!(["employer=Unemployed"]), "{created}");
    assert_eq!(created["contests"][0]["rules"]["candidates"], employed("≠ acme"));
}
