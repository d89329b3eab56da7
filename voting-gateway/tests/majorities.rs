//! Majorities, quorums, ties and shares in requests and responses.

use serde_json::{Value, json};

use crate::support::{Gateway, asking, expect_status, key_of, marks};

const YES: &[u16] = &[0];
const NO: &[u16] = &[1];

/// The weights of the three voters.
const WEIGHTS: [u64; 3] = [70, 20, 10];

/// Creates an election with these rules, casts the votes and closes it.
async fn decided(gateway: &Gateway, admin: &str, rules: Value, votes: &[(usize, &[u16])]) -> (String, Value) {
    let mut contest = json!({"title": "Shall we move?", "method": "plurality", "options": [{"name": "Yes"}, {"name": "No"}]});
    contest.as_object_mut().unwrap().extend(rules.as_object().unwrap().clone());
    let id = gateway.draft(admin, asking(json!([contest]))).await;
    let path = format!("/elections/{id}");
    let seat =
        |(at, weight): (usize, &u64)| json!({"label": format!("share-{at}"), "key": key_of(at as u64).public(), "weight": weight});
    let credentials = json!({"credentials": WEIGHTS.iter().enumerate().map(seat).collect::<Vec<_>>()});
    expect_status(200, gateway.post(&format!("{path}/credentials"), Some(admin), credentials).await);
    for step in ["publish", "open"] {
        let (status, answer) = gateway.post(&format!("{path}/{step}"), Some(admin), json!({})).await;
        assert_eq!((status, &answer["roll_weight"]), (200, &json!(100)), "{answer}");
    }
    for (voter, said) in votes {
        let selections = if said.is_empty() { vec![voting_core::ballot::Selection::Blank] } else { marks(said) };
        assert_eq!(gateway.vote(&id, &key_of(*voter as u64), 1, selections).await.0, 201);
    }
    assert_eq!(gateway.post(&format!("{path}/close"), Some(admin), json!({})).await.0, 200);
    let result = expect_status(200, gateway.get(&format!("{path}/results"), None).await);
    (id, result["contests"][0].clone())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn majorities_and_quorums_go_by_weight_and_a_tied_motion_fails() {
    let (gateway, admin) = Gateway::with_admin().await;
    let absolute = json!({"majority": "absolute"});
    let (id, result) = decided(&gateway, &admin, absolute.clone(), &[(0, YES), (1, YES), (2, YES)]).await;
    assert_eq!((&result["decision"], &result["share_of"]), (&json!("elected"), &json!(100)), "{result}");
    assert_eq!((&result["roll"], &result["verdict"]["needed"]), (&json!({"voters": 3, "weight": 100}), &json!(51)), "{result}");
    let (_, election) = gateway.get(&format!("/elections/{id}"), None).await;
    let thresholds = json!({"majority": "absolute", "quorum_percent": 0, "quorum_of": "voters", "ties": "fail"});
    assert_eq!(election["contests"][0]["thresholds"], thresholds, "a question's ties fail unless it says otherwise");

    // The share uses the majority rule's base: here, the weight of the whole roll.
    let (_, result) = decided(&gateway, &admin, absolute, &[(1, YES), (2, NO)]).await;
    assert_eq!((&result["decision"], &result["options"][0]["share"]), (&json!("no_majority"), &json!("20.0")), "{result}");
    // For a simple majority, the base is the weight of the non-blank ballots.
    let (_, result) = decided(&gateway, &admin, json!({"majority": "simple"}), &[(0, &[]), (1, YES), (2, NO)]).await;
    assert_eq!((&result["decision"], &result["share_of"]), (&json!("elected"), &json!(30)), "{result}");
    assert_eq!(result["options"][0]["share"], "66.7", "half up, as everywhere");

    for (of, decision, cast) in [("voters", "no_quorum", 1), ("weight", "elected", 70)] {
        let quorum = json!({"quorum_percent": 50, "quorum_of": of});
        let (_, result) = decided(&gateway, &admin, quorum, &[(0, YES)]).await;
        assert_eq!((&result["decision"], &result["verdict"]["cast"]), (&json!(decision), &json!(cast)), "{of}: {result}");
    }

    let none: &[(usize, &[u16])] = &[];
    let (_, result) = decided(&gateway, &admin, json!({}), none).await;
    assert_eq!((&result["decision"], result.get("share_of")), (&json!("no_votes"), None), "{result}");
    let tied = json!({"method": "approval", "max": 2});
    for (ties, decision) in [(None, "tied"), (Some("fail"), "tied"), (Some("lot"), "elected")] {
        let mut rules = tied.clone();
        if let Some(ties) = ties {
            rules["ties"] = json!(ties);
        }
        let (_, result) = decided(&gateway, &admin, rules, &[(0, &[0, 1])]).await;
        assert_eq!(result["decision"], decision, "{ties:?}: {result}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn options_stand_as_listed_unless_an_order_drawn_is_asked_for() {
    let (gateway, admin) = Gateway::with_admin().await;
    for (asked, told) in [(None, "listed"), (Some("listed"), "listed"), (Some("drawn"), "drawn")] {
        let mut contest =
            json!({"title": "Who?", "method": "plurality", "majority": "simple", "options": [{"name": "Ada"}, {"name": "Bob"}]});
        if let Some(order) = asked {
            contest["order"] = json!(order);
        }
        let id = gateway.draft(&admin, asking(json!([contest]))).await;
        let (_, election) = gateway.get(&format!("/elections/{id}"), Some(&admin)).await;
        let contest = &election["contests"][0];
        assert_eq!((&contest["order"], &contest["thresholds"]["majority"]), (&json!(told), &json!("simple")), "{election}");
        let names: Vec<_> = contest["options"].as_array().unwrap().iter().map(|option| &option["name"]).collect();
        assert_eq!(names, ["Ada", "Bob"]);
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voters_are_told_what_their_vote_weighs() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |_| {}).await;
    for (who, weight) in [("alice", json!(1)), ("bob", json!(2)), ("carol", Value::Null)] {
        let token = gateway.login(who).await;
        let (_, election) = gateway.get(&format!("/elections/{id}"), Some(&token)).await;
        assert_eq!((&election["my_weight"], &election["roll_weight"]), (&weight, &json!(3)), "{who}: {election}");
    }
    gateway.stop().await;
}
