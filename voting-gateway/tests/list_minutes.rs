//! The minutes of a question with closed lists, whose people are no options.

use serde_json::json;
use voting_api::NewCorrection;
use voting_core::entry::Wording;
use voting_gateway::Role;

use crate::minutes::pdf_text;
use crate::organisers::someone;
use crate::own_rules::{Synod, marks, open_ballots, options};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn minutes_have_who_left_a_list_and_whose_name_was_corrected() {
    let synod = Synod::start().await;
    let listed = [("Al", "Red"), ("Bo", "Red"), ("Di", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let rules = json!({"method": "dhondt", "seats": 1, "lists": {}, "candidates": listed});
    let election =
        synod.open(open_ballots(&json!([{"title": "Council", "options": options(&["Red", "Blue"]), "rules": rules}]))).await;
    election.correct(&NewCorrection::new(Wording::Person { question: 0, person: 1 }, "Bob")).await.unwrap();
    let request = election.request_withdrawal(0, 2, "Has died").await.unwrap();
    let second = someone(&synod.gateway, "second", Role::Admin).await;
    let colleague = synod.gateway.office(second);
    colleague.election(election.id()).agree_to_withdrawal(request.number).await.unwrap();
    synod.vote(&election, [0, 0, 1].map(|list| vec![marks(&[list])])).await;
    synod.close(&election).await;

    let minutes = pdf_text(&synod.gateway, &format!("/elections/{}/minutes.pdf", election.id()), Some(&synod.admin)).await;
    let minutes = minutes.split_whitespace().collect::<Vec<_>>().join(" ");
    for words in ["Withdrawn Al, on ", "Reason: Has died", "Elected: Bob (corrected from Bo) – Red"] {
        assert!(minutes.contains(words), "no `{words}` in: {minutes}");
    }
    synod.gateway.stop().await;
}
