//! Posts that leave the ballot when nominations close have an outcome too, and count for *one office*.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::office::Election;

use crate::derived::{called, nominate_with};
use crate::minutes::pdf_text;
use crate::own_rules::{Synod, marks, open_ballots, options};
use crate::own_rules_mixed::{get, post};

fn call(too_few: &str) -> Value {
    json!({"deadline": "2098-01-01T00:00:00Z", "rules": {"too_few": too_few}})
}

/// Sends a request that must be refused, and returns the reason.
async fn refusal(synod: &Synod, method: Method, path: &str, body: Value) -> String {
    let (_, answer) = synod.gateway.ask(method, path, Some(&synod.admin), Some(body)).await;
    answer["detail"].as_str().unwrap_or_else(|| panic!("it is accepted: {answer}")).to_owned()
}

/// Lets members 1, 2 and so on stand for these posts, and closes nominations under the rule `too_few`.
async fn nominated(synod: &Synod, contests: &Value, too_few: &str, posts: &[u16]) -> Election {
    let draft = post(synod, "/elections", open_ballots(contests)).await;
    let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    nominate_with(synod, &election, call(too_few), posts).await;
    election
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_mail_and_minutes_have_the_post_that_nobody_stood_for() {
    let synod = Synod::start().await;
    let id = post(&synod, "/meetings", json!({"title": "Synod"})).await["id"].as_str().unwrap().to_owned();
    for contest in [called("Chair", 1), called("Auditor", 1)] {
        post(&synod, &format!("/meetings/{id}/votes"), json!({"contests": [contest], "when": "later"})).await;
    }
    nominate_with(&synod, &synod.office.meeting(id.parse().unwrap()).roll(), call("elect"), &[1]).await;
    for step in ["open", "close"] {
        post(&synod, &format!("/meetings/{id}/{step}"), json!({})).await;
    }
    let mail = post(&synod, &format!("/elections/{id}/mailings/preview"), json!({"kind": "result"})).await["text"].take();
    assert!(mail.as_str().unwrap().contains("There are no candidates for “Auditor”, so it stays vacant."), "{mail}");
    let minutes = pdf_text(&synod.gateway, &format!("/elections/{id}/minutes.pdf"), Some(&synod.admin)).await;
    assert!(minutes.contains("Not put to the vote Chair Auditor"), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn result_mail_and_minutes_lead_with_the_posts_that_had_no_vote() {
    let synod = Synod::start().await;
    let contests = json!([called("Chair", 1), called("Law", 1), {"title": "Boat", "motion": true}]);
    let election = nominated(&synod, &contests, "elect", &[1]).await;
    let path = format!("/elections/{}", election.id());
    election.open().await.unwrap();
    let elected = "Elected unopposed for “Chair”, without a vote: Member 11.";
    let vacant = "There are no candidates for “Law”, so it stays vacant.";
    post(&synod, &format!("{path}/corrections"), json!({"place": "description", "corrected": format!("{elected}\n\n{vacant}")}))
        .await;
    synod.vote(&election, [vec![marks(&[0])]]).await;
    synod.close(&election).await;

    let posts = get(&synod, &format!("{path}/results")).await["posts_without_vote"].take();
    let told: Vec<_> =
        posts.as_array().unwrap().iter().map(|it| json!([it["title"], it["verdict"], it["summary"]["en"]])).collect();
    assert_eq!(told, [json!(["Chair", "elected", elected]), json!(["Law", "nobody", vacant])]);
    let mail = post(&synod, &format!("{path}/mailings/preview"), json!({"kind": "result"})).await["text"].take();
    let minutes = pdf_text(&synod.gateway, &format!("{path}/minutes.pdf"), Some(&synod.admin)).await;
    for record in [mail.as_str().unwrap(), minutes.as_str()] {
        let (lead, _) = record.split_once("The motion is carried").unwrap();
        assert!(lead.contains("Outcome of “Chair”") && lead.contains(elected) && lead.contains(vacant), "{record}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_seats_that_nobody_stood_for_stay_open_in_the_outcome() {
    let synod = Synod::start().await;
    let election = nominated(&synod, &json!([called("Auditors", 3)]), "vote", &[1, 1]).await;
    let path = format!("/elections/{}", election.id());
    let reworded = json!([{"title": "Auditors", "method": "approval", "seats": 2, "options": options(&["Member 1", "Member 2"])}]);
    let reason = refusal(&synod, Method::PUT, &path, open_ballots(&reworded)).await;
    assert!(reason.contains("all its 3 seats"), "{reason}");
    election.open().await.unwrap();
    synod.vote(&election, [vec![marks(&[0, 1])]]).await;
    synod.close(&election).await;
    let outcome = get(&synod, &format!("/elections/{}/results", election.id())).await["outcomes"][0].take();
    assert_eq!((&outcome["seats"], &outcome["open_seats"]), (&json!(3), &json!(1)));
    let mail = post(&synod, &format!("{path}/mailings/preview"), json!({"kind": "result"})).await["text"].take();
    let minutes = pdf_text(&synod.gateway, &format!("{path}/minutes.pdf"), Some(&synod.admin)).await;
    for record in [mail.as_str().unwrap(), minutes.as_str()] {
        assert!(record.contains("1 seat is not filled."), "{record}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn somebody_who_is_elected_unopposed_cannot_stand_under_one_office() {
    let synod = Synod::start().await;
    let mut treasurer = json!({"title": "Treasurer", "method": "plurality", "options": options(&["Member 1", "Bob"])});
    let election = nominated(&synod, &json!([called("Chair", 1), treasurer]), "elect", &[1]).await;
    let path = format!("/elections/{}", election.id());
    treasurer["rules"] = json!({"one_office": true});
    let mut edited = open_ballots(&json!([treasurer]));
    edited["description"] = get(&synod, &path).await["description"].take();
    synod.ok(Method::PUT, &path, edited).await;
    let refusal = election.open().await.unwrap_err().to_string();
    assert!(refusal.contains("Member 1 was elected unopposed for `Chair`"), "{refusal}");

    let election = nominated(&synod, &json!([treasurer, called("Chair", 1)]), "elect", &[1]).await;
    assert_eq!(
        get(&synod, &format!("/elections/{}", election.id())).await["contests"][1]["title"],
        "Chair",
        "it stays on the ballot"
    );
    election.open().await.unwrap();
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_edit_or_correction_takes_a_post_out_of_the_result() {
    let synod = Synod::start().await;
    let boat = json!({"title": "Boat", "motion": true});
    let election = nominated(&synod, &json!([called("Chair", 1), called("Law", 1), boat]), "elect", &[1]).await;
    let path = format!("/elections/{}", election.id());
    let elected = "Welcome.\n\nElected unopposed for “Chair”, without a vote: Member 1.";
    let mut edited = open_ballots(&json!([boat]));
    edited["description"] = json!(elected);
    let reason = refusal(&synod, Method::PUT, &path, edited.clone()).await;
    assert!(reason.ends_with("There are no candidates for “Law”, so it stays vacant."), "{reason}");
    edited["contests"] = json!([boat, {"title": "Law", "method": "plurality", "options": options(&["Ada", "Bob"])}]);
    synod.ok(Method::PUT, &path, edited).await;

    election.open().await.unwrap();
    let refused = [
        ("Member 1 is our new chair.".to_owned(), "the outcome of `Chair`"),
        ("There are no candidates for “Chair”, so it stays vacant.".to_owned(), "which posts are filled"),
        (format!("{elected}\n\nElected unopposed for “Clerk”, without a vote: Cyd."), "which posts are filled"),
    ];
    for (corrected, expected) in refused {
        let correction = json!({"place": "description", "corrected": corrected});
        let reason = refusal(&synod, Method::POST, &format!("{path}/corrections"), correction).await;
        assert!(reason.contains(expected), "{reason}");
    }

    // Other options cost a replacement the hash of the nominations, but not their outcome.
    let replacement = post(&synod, &format!("{path}/replacement"), json!({"reason": "A question too many"})).await;
    let path = format!("/elections/{}", replacement["id"].as_str().unwrap());
    let mut edited = open_ballots(&json!([boat]));
    edited["description"] = json!(elected);
    synod.ok(Method::PUT, &path, edited).await;
    let reason = refusal(&synod, Method::PUT, &path, open_ballots(&json!([boat]))).await;
    assert!(reason.contains("the outcome of `Chair`"), "{reason}");
    synod.gateway.stop().await;
}
