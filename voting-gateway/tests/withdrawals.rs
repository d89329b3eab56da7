//! Withdrawing an option after publication, with two-person approval.

use std::sync::Arc;

use serde_json::{Value, json};
use voting_api::proofs::proof;
use voting_client::{Choice, Draft, Question};
use voting_core::election::Phase;
use voting_gateway::Role;
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::organisers::{audit_log, someone};
use crate::support::mailing::until;
use crate::support::{Gateway, expect_problem, expect_status, key_of, marks, roomy};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_has_died_is_left_out_once_a_second_person_agrees() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let admin = gateway.login("admin").await;
    let id = gateway
        .open(&olga, |new| {
            new["candidates"] = json!(["Ada", "Bob", "Cyd"]);
            new["results"] = "public".into();
        })
        .await;
    let path = format!("/elections/{id}");
    gateway.certify(&id, &gateway.login("bob").await, &key_of(2)).await;
    gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;

    let ask = async |who: &str, option: u16, reason: &str| {
        gateway.post(&format!("{path}/withdrawals"), Some(who), json!({"contest": 0, "option": option, "reason": reason})).await
    };
    assert_eq!(ask(&olga, 0, " ").await.1["code"], "invalid_reason");
    assert_eq!(ask(&olga, 3, "Has died").await.1["code"], "unknown_option");
    let (status, request) = ask(&olga, 0, "Ada has died: ü & <b>").await;
    assert_eq!((status, &request["state"], &request["may_agree"]), (200, &json!("asked"), &json!(false)), "{request}");
    assert_eq!((&request["name"], &request["number"]), (&json!("Ada"), &json!(1)));
    let agree = format!("{path}/withdrawals/1/agree");
    assert_eq!(gateway.post(&agree, Some(&olga), json!({})).await.1["code"], "second_person_needed");
    assert_eq!(gateway.get(&path, None).await.1["withdrawals"], json!([]), "nobody has agreed");

    assert_eq!(gateway.get(&format!("{path}/withdrawals"), Some(&admin)).await.1["requests"][0]["may_agree"], true);
    let (status, done) = gateway.post(&agree, Some(&admin), json!({})).await;
    assert_eq!((status, &done["state"], &done["answered_by"]), (200, &json!("left-out"), &json!("admin@example.com")), "{done}");
    assert_eq!(gateway.post(&agree, Some(&admin), json!({})).await.1["state"], "left-out", "once more changes nothing");
    assert_eq!(ask(&admin, 0, "Has died").await.1["code"], "option_withdrawn");

    let (_, seen) = gateway.get(&path, None).await;
    let told = &seen["withdrawals"][0];
    assert_eq!(
        (&told["contest"], &told["option"], &told["name"], &told["reason"]),
        (&json!(0), &json!(0), &json!("Ada"), &json!("Ada has died: ü & <b>"))
    );
    assert_eq!(seen["contests"][0]["withdrawn"], json!([]), "what ballots are bound to is computed from these");
    let refused = gateway.vote(&id, &key_of(2), 1, marks(&[0])).await;
    assert_eq!((refused.0, &refused.1["code"]), (422, &json!("option_withdrawn")), "the voter can still choose somebody else");
    assert_eq!(gateway.vote(&id, &key_of(2), 1, marks(&[1])).await.0, 201);
    let lines = |result: &Value| -> Vec<Value> {
        let options = result["contests"][0]["options"].as_array().unwrap();
        options.iter().map(|line| json!([line["name"], line["votes"], line["share"], line["elected"]])).collect()
    };
    let (_, running) = gateway.get(&format!("{path}/results"), None).await;
    assert_eq!(
        lines(&running),
        [json!(["Bob", 2, "100.0", false]), json!(["Cyd", 0, "0.0", false]), json!(["Ada", 1, null, false])]
    );

    // A colleague declines a request.
    ask(&olga, 1, "Has withdrawn").await;
    assert_eq!(gateway.post(&format!("{path}/withdrawals/2/decline"), Some(&admin), json!({})).await.1["state"], "declined");
    let log = audit_log(&gateway).await;
    for what in ["withdrawals", "withdrawals/1/agree", "withdrawals/2/decline"] {
        assert!(log.iter().any(|line| line["what"] == format!("POST {path}/{what}") && line["who"].is_string()), "{what}: {log:?}");
    }

    assert_eq!(gateway.post(&format!("{path}/close"), Some(&olga), json!({})).await.0, 200);
    let (_, result) = gateway.get(&format!("{path}/results"), None).await;
    assert_eq!(lines(&result)[0], json!(["Bob", 2, "100.0", true]), "{result}");
    assert_eq!((&result["withdrawals"], &result["contests"][0]["decision"]), (&seen["withdrawals"], &json!("elected")));
    assert_eq!(ask(&olga, 1, "Has died").await.1["code"], "wrong_phase", "it is counted");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_request_is_pending_until_it_is_declined_or_its_candidate_is_out() {
    let (gateway, admin) = Gateway::with_admin().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let id = gateway.open(&olga, |new| new["candidates"] = json!(["Ada", "Bob", "Cyd", "Dee"])).await;
    let path = format!("/elections/{id}/withdrawals");
    for option in [0, 0, 1, 2] {
        let (_, request) = gateway.post(&path, Some(&olga), json!({"option": option, "reason": "Has left"})).await;
        assert_eq!(request["pending"], true, "{request}");
    }
    for answer in ["1/agree", "3/decline"] {
        assert_eq!(gateway.post(&format!("{path}/{answer}"), Some(&admin), json!({})).await.0, 200);
    }
    let (_, all) = gateway.get(&path, Some(&olga)).await;
    let pending: Vec<_> = all["requests"].as_array().unwrap().iter().map(|request| request["pending"].clone()).collect();
    assert_eq!(pending, [false, false, false, true]);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_trustee_gets_no_all_clear_while_the_requests_cannot_be_read() {
    let mut store = None;
    let with_faults = |backend: &mut voting_gateway::Backend| {
        backend.store = store.insert(FaultyStore::new(Arc::clone(&backend.store))).clone();
    };
    let gateway = Gateway::with(roomy(), with_faults).await;
    let store = store.unwrap();
    let admin = gateway.login("admin").await;
    let draft = Draft::new("Board").question(Question::ranking("Chair", ["Ada", "Bob", "Cyd"]));
    let draft = draft.trustee("Tess", key_of(7).public()).server_as_trustee().threshold(2);
    let election = gateway.office(&admin).create(draft).await.unwrap();
    let id = election.id();
    election.enrol(["a@example.org", "b@example.org", "c@example.org", "d@example.org", "e@example.org"]).await.unwrap();
    let attending = tokio::spawn(gateway.client().trustee(id, key_of(7)).attend());
    election.open().await.unwrap();
    attending.abort();
    let (_, links) = gateway.get(&format!("/elections/{id}/links"), Some(&admin)).await;
    for link in links["links"].as_array().unwrap() {
        let link = gateway.url(&format!("/vote/{id}#{}", link["code"].as_str().unwrap()));
        gateway.client().with_link(link).await.unwrap().cast([Choice::ranked(["Ada", "Bob"])]).await.unwrap();
    }
    let request = json!({"option": 0, "reason": "Has left"});
    expect_status(200, gateway.post(&format!("/elections/{id}/withdrawals"), Some(&admin), request).await);
    gateway.step(&id.to_string(), "close", &admin).await;
    until("voting has closed", async || (gateway.election(id).phase() == Phase::Closed).then_some(())).await;
    let as_trustee = gateway.client().with_pass(proof(id, &key_of(7)));
    let trustee = gateway.client().trustee(id, key_of(7));
    let ceremony = trustee.ceremony().await.unwrap();

    store.plan(Fault::Unreadable, "roll:", 0);
    let request = gateway.http.get(gateway.url(&format!("/elections/{id}/secrecy")));
    assert_eq!(request.header("x-election-pass", proof(id, &key_of(7))).send().await.unwrap().status(), 503);
    assert!(!trustee.must_wait_for_mixers(&ceremony).await.unwrap(), "a program goes by the bundle instead");
    store.mend();
    assert_eq!(as_trustee.secrecy_full(id).await.unwrap().withdrawal_pending, Some(true));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn before_the_publication_the_questions_are_changed_instead() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.draft(&admin, |_| {}).await;
    let ask = json!({"option": 0, "reason": "Has died"});
    expect_problem(409, "wrong_phase", gateway.post(&format!("/elections/{id}/withdrawals"), Some(&admin), ask).await);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_answer_cannot_be_withdrawn() {
    let (gateway, admin) = Gateway::with_admin().await;
    let motion = json!({"title": "Buy a boat", "motion": true});
    let question = json!({"title": "Paint it?", "method": "plurality", "options": [{"name": "Yes"}, {"name": "No"}]});
    let id = gateway.open(&admin, |new| (new["candidates"], new["contests"]) = (Value::Null, json!([motion, question]))).await;
    for contest in [0, 1] {
        let request = json!({"contest": contest, "option": 1, "reason": "A mistake"});
        expect_problem(422, "not_a_candidate", gateway.post(&format!("/elections/{id}/withdrawals"), Some(&admin), request).await);
    }
    gateway.stop().await;
}
