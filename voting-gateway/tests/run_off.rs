//! What a run-off keeps of an election besides its ballot: the team, the roll and the rules.

use serde_json::{Value, json};
use voting_core::Timestamp;
use voting_gateway::Role;

use crate::organisers::someone;
use crate::support::{Gateway, asking, key_of, marks};

/// Holds an election in which Alice and Bob, by head, disagree. Returns its path.
pub(crate) async fn undecided(gateway: &Gateway, organiser: &str, rules: Value) -> String {
    let options = json!([{"name": "Ada"}, {"name": "Grace"}, {"name": "Alan"}]);
    let contests = json!([{"title": "Chair", "method": "plurality", "majority": "simple", "by_head": true, "options": options}]);
    let change = |new: &mut Value| {
        asking(contests)(new);
        new.as_object_mut().unwrap().extend(rules.as_object().unwrap().clone());
    };
    let id = gateway.open(organiser, change).await;
    for (option, name) in [(0, "alice"), (1, "bob")] {
        gateway.vote_as(&id, name, &key_of(u64::from(option)), marks(&[option])).await;
    }
    format!("/elections/{id}")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_waits_for_publication_and_two_presses_make_one_draft_for_the_same_team() {
    let gateway = Gateway::start().await;
    let (olga, hugo) = (someone(&gateway, "olga", Role::Organiser).await, someone(&gateway, "hugo", Role::Organiser).await);
    let path = undecided(&gateway, &olga, json!({"revote": "last-counts"})).await;
    let helpers = Some(json!({"helpers": ["hugo@example.com"]}));
    assert_eq!(gateway.ask(reqwest::Method::PUT, &format!("{path}/helpers"), Some(&olga), helpers).await.0, 200);
    let (route, top_two) = (format!("{path}/run-off"), json!({"contest": 0, "keep": "top-two"}));

    assert_eq!(gateway.post(&format!("{path}/close"), Some(&olga), json!({"publish": false})).await.1["phase"], "tallied");
    assert_eq!(gateway.get(&route, Some(&olga)).await.1, json!({"contests": []}));
    assert_eq!(gateway.post(&route, Some(&olga), top_two.clone()).await.1["code"], "wrong_phase");
    assert_eq!(gateway.post(&format!("{path}/publish-result"), Some(&olga), json!({})).await.0, 200);
    let offer = gateway.get(&route, Some(&olga)).await.1["contests"][0].clone();
    assert_eq!((&offer["seats"], &offer["choices"][2]), (&json!(1), &json!({"keep": "top-two", "options": ["Ada", "Grace"]})));
    assert_eq!(gateway.post(&route, Some(&olga), json!({"contest": 1, "keep": "all"})).await.1["code"], "no_run_off");

    let (one, other) =
        tokio::join!(gateway.post(&route, Some(&olga), top_two.clone()), gateway.post(&route, Some(&hugo), top_two.clone()));
    assert_eq!((one.0, other.0, &one.1["id"]), (200, 200, &other.1["id"]), "{one:?} {other:?}");
    let draft = one.1;
    assert_eq!((&draft["roll_size"], &draft["roll_weight"], &draft["revote"]), (&json!(2), &json!(3), &json!("last-counts")));
    assert_eq!(draft["end_date"].as_str().unwrap().parse::<Timestamp>().unwrap(), voting_gateway::api::NO_END);

    // A repeated request must not undo what the organiser has changed.
    let remove = format!("/elections/{}/roll/remove", draft["id"].as_str().unwrap());
    assert_eq!(gateway.post(&remove, Some(&hugo), json!({"labels": ["bob@example.com"]})).await.1["total"], 1);
    assert_eq!(gateway.post(&route, Some(&olga), top_two).await.1["roll_size"], 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_rounds_result_and_minutes_lead_with_the_winner_of_the_run_off() {
    let (gateway, admin) = Gateway::with_admin().await;
    let first = undecided(&gateway, &admin, json!({})).await;
    gateway.post(&format!("{first}/close"), Some(&admin), json!({})).await;
    let draft = gateway.post(&format!("{first}/run-off"), Some(&admin), json!({"contest": 0, "keep": "top-two"})).await.1;
    let id = draft["id"].as_str().unwrap();
    gateway.office(&admin).election(id.parse().unwrap()).open().await.unwrap();
    gateway.vote_as(id, "alice", &key_of(0), marks(&[1])).await;
    gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await;

    let result = gateway.get(&format!("{first}/results"), None).await.1;
    assert_eq!(result["outcomes"][0]["summary"]["en"], "Elected: Grace.", "{result}");
    assert_eq!(result["outcomes"][0]["summary"]["de"], "Gewählt: Grace.");
    let minutes = crate::minutes::pdf_text(&gateway, &format!("{first}/minutes.pdf"), None).await;
    assert!(minutes.contains("Outcome of “Chair” Elected: Grace."), "{minutes}");
    gateway.stop().await;
}
