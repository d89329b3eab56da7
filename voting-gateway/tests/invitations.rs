//! What an invitation says about time, and how a voter gets it again.

use std::sync::Arc;

use serde_json::{Value, json};
use tokio::sync::mpsc;
use voting_gateway::mail::{Letter, Post};

use crate::support::site::Mailbox;
use crate::support::{Gateway, PATIENCE, expect_status, roomy};

async fn start() -> (Gateway, String, mpsc::UnboundedReceiver<Letter>) {
    let (sender, mails) = mpsc::unbounded_channel();
    let post = Post::new(Some("https://vote.example.org".to_owned()), Some(Arc::new(Mailbox(sender))), 60_000);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let admin = gateway.login("admin").await;
    (gateway, admin, mails)
}

fn without_dates(new: &mut Value) {
    new.as_object_mut().unwrap().retain(|field, _| !["start_date", "end_date", "timing"].contains(&field.as_str()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_that_is_run_by_hand_needs_no_dates() {
    let (gateway, admin, _mails) = start().await;
    let id = gateway.open(&admin, without_dates).await;
    let (_, election) = gateway.get(&format!("/elections/{id}"), None).await;
    assert_eq!(
        (&election["start_date"], &election["end_date"]),
        (&json!("1970-01-01T00:00:00Z"), &json!("9999-12-31T23:59:59.999Z"))
    );
    assert_eq!(gateway.get("/elections", None).await.1[0]["timing"], "officer");

    // Scripts that were written when every election had an end still prolong it.
    let (status, same) =
        gateway.post(&format!("/elections/{id}/prolong"), Some(&admin), json!({"end_date": "2040-01-01T00:00:00Z"})).await;
    assert_eq!((status, &same["end_date"]), (200, &election["end_date"]));

    let fixed = json!({"title": "Board", "candidates": ["Ada"], "secrecy": "open", "start_date": "2040-01-01T00:00:00Z"});
    for (path, body, reason) in [
        ("/elections".to_owned(), fixed, "needs both a start and an end"),
        (format!("/elections/{id}/mailings"), json!({"kind": "reminder", "hours_before_end": 24}), "no end date"),
    ] {
        let (status, problem) = gateway.post(&path, Some(&admin), body).await;
        assert!((400..500).contains(&status) && problem["detail"].as_str().unwrap().contains(reason), "{problem}");
    }
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mails_name_only_dates_that_bind() {
    let (gateway, admin, _mails) = start().await;
    let in_2040 = |timing: &'static str| {
        move |new: &mut Value| {
            (new["start_date"], new["end_date"]) = (json!("2040-01-02T08:00:00Z"), json!("2040-01-09T08:00:00Z"));
            new["timing"] = json!(timing);
        }
    };
    let text = async |id: &str, draft: Value| {
        let mail = expect_status(200, gateway.post(&format!("/elections/{id}/mailings/preview"), Some(&admin), draft).await);
        mail["text"].as_str().unwrap().to_owned()
    };
    let fixed = gateway.announce(&admin, in_2040("fixed")).await;
    let (waiting, open) = (gateway.announce(&admin, without_dates).await, gateway.open(&admin, in_2040("officer")).await);
    for (id, sentence) in [
        (&fixed, "You can vote from Monday, 2 January 2040, 08:00 (UTC) until Monday, 9 January 2040, 08:00 (UTC)."),
        (&waiting, "You can vote as soon as the organiser opens voting."),
        (&open, "Voting is open now, until the organiser closes it."),
    ] {
        for kind in ["invitation", "reminder", "correction"] {
            let english = text(id, json!({"kind": kind})).await;
            assert!(english.contains(sentence), "{english}");
            assert_eq!(text(id, json!({"kind": kind, "language": "de"})).await.contains("(UTC)"), *id == fixed);
        }
    }
    let own = json!({"kind": "invitation", "words": [{"language": "en", "subject": "Vote", "text": "Until {closes}: {link}"}]});
    assert!(text(&open, own).await.starts_with("Until the close of voting: "));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_is_sent_again_to_the_address_on_the_roll_and_nobody_learns_who_is_on_it() {
    let (gateway, admin, mut mails) = start().await;
    let id = gateway.draft(&admin, |_| {}).await;
    let list = "Member number,Name,Email\n1,Ann Lee,lee@example.org\n2,Ben Lee,lee@example.org\n3,Cem,cem@example.org\n";
    expect_status(200, gateway.post_csv(&format!("/elections/{id}/voters"), &admin, list).await);
    let resend = async |email: &str| gateway.post(&format!("/elections/{id}/links/resend"), None, json!({"email": email})).await;
    let step = async |path: &str, body: Value| gateway.post(&format!("/elections/{id}/{path}"), Some(&admin), body).await.0;
    let mut next = async || tokio::time::timeout(PATIENCE, mails.recv()).await.unwrap().unwrap();
    assert_eq!(resend("lee@example.org").await.1["code"], "unknown_election");
    gateway.publish_and_open(&admin, &id).await;
    assert_eq!(resend("lee@example.org").await.1["code"], "links_not_mailed");

    assert_eq!(step("mailings", json!({"kind": "invitation"})).await, 201);
    let first = [next().await, next().await, next().await];
    assert_eq!(resend("stranger@example.org").await, (204, Value::Null));
    assert_eq!(resend("Lee@example.org").await, (204, Value::Null));
    let again = [next().await, next().await];
    assert_ne!(again[0].name, again[1].name);
    for mail in again {
        let before = first.iter().find(|before| before.name == mail.name).unwrap();
        assert_eq!((mail.address.as_str(), &mail.text, &mail.reply_to), ("lee@example.org", &before.text, &before.reply_to));
        assert_ne!(mail.id, before.id, "a mailbox would drop it");
        let code = mail.text.lines().find(|line| line.len() == 23 && line.matches('-').count() == 3).unwrap();
        assert_eq!(gateway.post("/auth/link", None, json!({"code": code})).await.1["user"]["name"], mail.name);
    }

    for email in ["stranger@example.org", "lee@example.org"] {
        assert_eq!((resend(email).await.0, resend(email).await.0), (204, 204));
        assert_eq!(resend(email).await.1["code"], "too_many_requests", "whether on the roll or not");
    }
    assert_eq!(step("close", json!({})).await, 200);
    assert_eq!(resend("cem@example.org").await.1["code"], "wrong_phase");
}
