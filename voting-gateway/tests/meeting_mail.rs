//! What a meeting's members are mailed: its notice, a new time or place, and its results.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::api::{MailKind, MeetingNews};

use crate::files::{pdf, store_file};
use crate::meetings::hall::{Hall, id_of};
use crate::minutes::{assert_in_order, pdf_text};
use crate::own_rules::options;
use crate::support::mailing::{PUBLIC_URL, until};
use crate::support::site::text;
use crate::support::{Gateway, assert_refused, key_of, marks};

const MEMBERS: [&str; 2] = ["alice", "bob"];

/// Sets up a meeting whose mails stay in the outbox.
async fn draft(mut new: Value) -> Hall {
    let gateway = Gateway::with_outbox(|_| {}).await;
    let admin = gateway.login("admin").await;
    new["secrecy"] = "open".into();
    Hall::draft(gateway, admin, &MEMBERS, new).await
}

/// Opens a meeting with a casting vote, at which all members are present.
async fn in_session() -> Hall {
    let hall = draft(json!({"rules": {"casting_vote": true}})).await;
    hall.step("announce").await;
    hall.certify_all().await;
    hall.open_with(&MEMBERS).await;
    hall
}

/// Waits until all mailings are done, and returns Alice's only mail with this subject and these words.
async fn only_mail(hall: &Hall, subject: &str, words: &str) -> Value {
    let roll = hall.meeting().roll();
    let are_done = async || roll.mailings().await.unwrap().mailings.iter().all(|mailing| mailing.state == "done").then_some(());
    until("the mailings end", are_done).await;
    let outbox = hall.request(Method::GET, "/outbox", Value::Null).await;
    let mut found = Vec::new();
    for item in outbox["mails"].as_array().unwrap() {
        if item["to"] == "alice@example.com" && item["subject"] == subject {
            found.push(hall.request(Method::GET, &format!("/outbox/{}", id_of(item)), Value::Null).await);
        }
    }
    found.retain(|mail| text(&mail["text"]).contains(words));
    assert_eq!(found.len(), 1, "{subject}, {words}: {outbox}");
    found.remove(0)
}

fn motion(title: &str, when: &str) -> Value {
    json!({"contests": [{"title": title, "motion": true}], "when": when})
}

fn link_in(mail: &Value) -> String {
    text(&mail["text"]).lines().find(|line| line.starts_with(&format!("{PUBLIC_URL}/vote/"))).unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_get_the_notice_and_hear_once_of_each_new_time() {
    let mut new = json!({"starts_at": "2099-05-04T17:00:00Z", "place": "Town hall", "proxies": {"most_held": 1}});
    new["quorum"] = json!({"members": 2});
    let hall = draft(new).await;
    hall.request(Method::PUT, "/organisation", json!({"name": "Otters", "email": "office@example.org"})).await;
    let hash = store_file(&hall.gateway, &hall.chair, "pdf", &pdf(100)).await;
    hall.post("topics", json!({"title": "Report", "attachments": [{"name": "Accounts", "sha256": hash, "bytes": 100}]})).await;
    hall.post("votes", json!({"contests": [{"title": "Boat", "motion": true, "text": "Buy a boat."}], "when": "later"})).await;
    hall.step("announce").await;
    let change = async |change: Value| hall.request(Method::PUT, "/meetings/ID/notice", change).await;
    change(json!({"place": "Boat house"})).await;
    assert!(hall.meeting().roll().mailings().await.unwrap().mailings.is_empty(), "nobody has been invited");

    let own = json!({"kind": "invitation", "words": [{"language": "en", "subject": "Do come", "text": "{link}"}]});
    let preview = text(&hall.request(Method::POST, "/elections/ID/mailings/preview", own.clone()).await["text"]);
    hall.request(Method::POST, "/elections/ID/mailings", own).await;
    let invitation = only_mail(&hall, "Do come", "").await;
    let (when, paper) = ("begins on Monday, 4 May 2099, 17:00 (UTC).\nPlace: Boat house", format!("{PUBLIC_URL}/files/{hash}"));
    for written in [text(&invitation["text"]), preview] {
        assert_in_order(&written, &[when, "1. Report\nPaper: Accounts", &paper, "2. Boat\nBuy a boat.", "as your proxy"]);
    }
    assert_in_order(&text(&invitation["text"]), &["Rules", "The quorum is at least 2 of the members."]);
    assert_eq!(invitation["reply_to"], "office@example.org");
    let entry = text(&invitation["calendar"]["text"]);
    assert_in_order(&entry, &[&format!("UID:{}", hall.id), "SEQUENCE:1\r", "DTSTART:20990504T170000Z", "LOCATION:Boat house"]);
    assert!(!entry.contains("http"), "{entry}");
    let served = hall.client().meeting_calendar(hall.id.parse().unwrap()).await.unwrap();
    let undated = |entry: &str| entry.lines().filter(|line| !line.starts_with("DTSTAMP")).collect::<String>();
    assert_eq!(undated(&served), undated(&entry));

    for _ in 0..2 {
        change(json!({"starts_at": "2099-05-05T18:00:00Z"})).await;
    }
    let moved = only_mail(&hall, "Annual meeting: new time", "begins on Tuesday, 5 May 2099, 18:00").await;
    assert_in_order(&text(&moved["text"]), &["The time of “Annual meeting” has changed.", "The place was also changed earlier."]);
    assert_in_order(&text(&moved["calendar"]["text"]), &["SEQUENCE:2\r", "DTSTART:20990505T180000Z"]);

    hall.step("open").await;
    hall.post("adjourn", json!({"to": "2099-05-12T18:00:00Z"})).await;
    let adjourned = only_mail(&hall, "Annual meeting: the meeting is adjourned", "continues on Tuesday, 12 May 2099").await;
    assert_in_order(
        &text(&adjourned["text"]),
        &["Place: Boat house", "Your link stays valid", "items that have not been amended", "check in again"],
    );
    assert_in_order(&text(&adjourned["calendar"]["text"]), &["SEQUENCE:3\r", "DTSTART:20990512T180000Z"]);
    assert_eq!([link_in(&moved), link_in(&adjourned)], [link_in(&invitation), link_in(&invitation)]);

    let mailings = hall.meeting().roll().mailings().await.unwrap().mailings;
    let listed: Vec<_> = mailings.iter().map(|mailing| (mailing.kind, mailing.news, mailing.counts.sent)).collect();
    let correction = |news| (MailKind::Correction, Some(news), 2);
    assert_eq!(listed, [correction(MeetingNews::Adjourned), correction(MeetingNews::Moved), (MailKind::Invitation, None, 2)]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_papers_of_a_members_only_meeting_are_behind_the_link() {
    let hall = draft(json!({})).await;
    hall.request(Method::PUT, "/elections/ID/visibility", json!({"members_only": true})).await;
    let paper = async |bytes: usize| json!([{"name": "Accounts", "sha256": store_file(&hall.gateway, &hall.chair, "pdf", &pdf(bytes)).await, "bytes": bytes}]);
    let papers = [paper(100).await, paper(101).await];
    hall.post("topics", json!({"title": "Report", "attachments": papers[0]})).await;
    hall.post("votes", json!({"contests": [{"title": "Boat", "motion": true, "attachments": papers[1]}], "when": "later"})).await;
    let missing = json!({"title": "Plans", "attachments": [{"name": "Plan", "sha256": "ab".repeat(32), "bytes": 7}]});
    let (_, refused) = hall.gateway.post(&format!("/meetings/{}/topics", hall.id), Some(&hall.chair), missing).await;
    assert_eq!(refused["field"], "attachments[0]", "{refused}");
    hall.step("announce").await;

    hall.meeting().mail_notice().await.unwrap();
    let mail = only_mail(&hall, "Annual meeting: your link for the meeting", "Open your link to read the papers").await;
    assert!(!text(&mail["text"]).contains("/files/") && mail["calendar"].is_null(), "{mail}");
    assert_refused(hall.client().meeting_calendar(hall.id.parse().unwrap()).await, "no_meeting_time", "");

    let link = link_in(&mail);
    let (_, session) = hall.gateway.post("/auth/link", None, json!({"code": link.split_once('#').unwrap().1})).await;
    let member = text(&session["access_token"]);
    for paper in &papers {
        let path = format!("/files/{}", text(&paper[0]["sha256"]));
        for (token, status) in [(Some(member.as_str()), 200), (None, 404)] {
            assert_eq!(hall.gateway.send(Method::GET, &path, token, None).await.status(), status);
        }
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_has_the_rule_and_the_seats_of_a_show_of_hands() {
    let hall = in_session().await;
    let conditions = json!([{"measure": "votes", "needs": "at least 2/3", "of": "cast"}]);
    let statutes = json!({"title": "Statutes", "motion": true, "rules": {"conditions": conditions}});
    let statutes = hall.ask(json!({"contests": [statutes], "when": "later"})).await;
    let hands = json!({"in_favour": 2, "against": 0});
    hall.post("decisions", json!({"subject": statutes, "by": "hands", "outcome": "carried", "hands": hands})).await;
    let terms = json!({"named_seats": [{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}]});
    let board = json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Bob"]), "rules": terms});
    let board = hall.ask(json!({"contests": [board], "when": "later"})).await;
    hall.post("decisions", json!({"subject": board, "by": "hands", "elected": ["Bob", "Ada"]})).await;
    hall.step("close").await;

    hall.meeting().mail_results().await.unwrap();
    let mail = only_mail(&hall, "Annual meeting: the result", "").await;
    let phrases = ["2 for, 0 against.\nRule: The motion needs at least two thirds", "Bob (two years) and Ada (one year)"];
    assert_in_order(&text(&mail["text"]), &phrases);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_rules_have_a_corrected_name_on_the_page_in_the_mail_and_in_the_minutes() {
    const MARKED: &str = "woman (Cyd (corrected from Cid))";
    let hall = in_session().await;
    let candidates = json!([{"name": "Ada", "gender": "man"}, {"name": "Cid", "gender": "woman"}]);
    let rules = json!({"limits": [{"label": "gender", "at_most": 1}], "candidates": candidates});
    let board = json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Cid"]), "rules": rules});
    let board = hall.ask(json!({"contests": [board], "when": "ahead"})).await;
    let correction = json!({"place": "option", "question": 0, "option": 1, "corrected": "Cyd"});
    hall.request(Method::POST, &format!("/elections/{board}/corrections"), correction).await;
    for path in [format!("/elections/{board}/rules"), format!("/meetings/{}/notice", hall.id)] {
        let shown = hall.request(Method::GET, &path, Value::Null).await;
        assert!(shown.to_string().contains(MARKED), "{shown}");
    }
    hall.hold(&board, &[0, 1]).await;
    hall.step("close").await;

    hall.meeting().mail_results().await.unwrap();
    only_mail(&hall, "Annual meeting: the result", MARKED).await;
    let minutes = hall.minutes(None).await;
    assert!(minutes.contains(MARKED), "{minutes}");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_has_every_decision_in_the_order_in_which_it_was_taken() {
    let hall = draft(json!({"rules": {"casting_vote": true}})).await;
    hall.step("announce").await;
    let (boat, fees) = (hall.ask(motion("Boat", "ahead")).await, hall.ask(motion("Fees", "later")).await);
    let flag = json!({"contests": [{"title": "Flag", "motion": true, "text": "It is blue."}], "when": "later"});
    let flag = hall.ask(flag).await;
    hall.certify_all().await;
    hall.cast(&boat, 0, 1).await;
    hall.open_with(&MEMBERS).await;
    let mistake = hall.post("decisions", json!({"title": "Mistake", "by": "unopposed"})).await;
    hall.post(&format!("decisions/{}/retract", mistake["number"]), json!({"reason": "A slip"})).await;
    let hands = json!({"in_favour": 2, "against": 0});
    hall.post("decisions", json!({"subject": flag, "by": "hands", "outcome": "carried", "hands": hands})).await;
    let tied = hall.hold(&fees, &[0, 1]).await;
    hall.post("decisions", json!({"subject": tied, "by": "casting-vote", "outcome": "carried"})).await;
    let amendment = hall.post("amendments", json!({"motion": boat, "wording": "Buy two boats."})).await;
    hall.post("decisions", json!({"subject": amendment["id"], "by": "unopposed"})).await;
    let outdated = hall.gateway.ballot(&boat, &key_of(1), 1, marks(&[0])).await;
    assert_eq!(hall.gateway.cast(&boat, &outdated).await.1["code"], "out_of_order");
    hall.hold(&boat, &[0, 0]).await;
    hall.step("close").await;

    hall.meeting().mail_results().await.unwrap();
    let mail = only_mail(&hall, "Annual meeting: the result", "").await;
    let written = text(&mail["text"]);
    let phrases = [
        "Flag\nWording: It is blue.\nCarried on a show of hands: 2 for, 0 against.\nDeclared by the chair.",
        "Fees\nCarried on the chair’s casting vote.\nThe ballot was tied.\nDeclared by the chair. The ballots show only the tie.",
        "- For: 1",
        "Amendment 1 to “Boat”\nChanges: Replace “",
        "\nCarried without objection.",
        "Wording as amended: Buy two boats.\nThe motion is carried.",
        "Early votes that were set aside and not counted: 1.",
    ];
    assert_in_order(&written, &phrases);
    assert_eq!(written.matches("Ballots cast").count(), 2, "{written}");
    assert!(!written.contains("Mistake") && !written.contains("rejected") && mail["calendar"].is_null(), "{mail}");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_tie_that_is_repeated_is_called_rejected_nowhere() {
    let hall = in_session().await;
    let first = hall.hold(&hall.ask(motion("Fees", "later")).await, &[0, 1]).await;
    let minutes = async |id: &str| pdf_text(&hall.gateway, &format!("/elections/{id}/minutes.pdf"), None).await;
    let waiting = minutes(&hall.id).await;
    assert!(waiting.contains("the chair has the casting vote") && !waiting.contains("rejected"), "{waiting}");

    let second = text(&hall.post(&format!("votes/{first}/repeat"), json!({"keep": "all"})).await["id"]);
    hall.cast(&second, 0, 0).await;
    hall.cast(&second, 1, 0).await;
    hall.step(&format!("votes/{second}/close")).await;
    let closed = hall.step("close").await;
    let result = hall.request(Method::GET, &format!("/elections/{first}/results"), Value::Null).await;
    let outcome = &result["outcomes"][0];
    assert_eq!((&outcome["verdict"], &outcome["rounds"][0]["status"]), (&json!("carried"), &json!("superseded")));
    assert_eq!(outcome, &closed["agenda"][0]["outcomes"][0]);
    assert_eq!(result["accounts"][0]["verdict"], "rejected", "the certified count stays as it is");

    hall.meeting().mail_results().await.unwrap();
    let mail = text(&only_mail(&hall, "Annual meeting: the result", "").await["text"]);
    for written in [mail, minutes(&hall.id).await, minutes(&first).await] {
        assert_in_order(&written, &["Outcome of “Fees”", "The motion is carried.", "This round no longer counts"]);
        assert!(!written.contains("rejected"), "{written}");
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_notice_of_an_adjourned_meeting_says_what_is_dealt_with_and_has_the_amended_wording() {
    let hall = in_session().await;
    let boat = json!({"contests": [{"title": "Boat", "motion": true, "text": "Spend £500."}], "when": "later"});
    let boat = hall.ask(boat).await;
    hall.ask(motion("Fees", "later")).await;
    let amendment = hall.post("amendments", json!({"motion": boat, "wording": "Spend £800."})).await;
    hall.post("decisions", json!({"subject": amendment["id"], "by": "unopposed"})).await;
    hall.hold(&boat, &[0, 0]).await;
    hall.post("adjourn", json!({"to": "2099-05-12T18:00:00Z"})).await;

    let notice = hall.meeting().notice().await.unwrap();
    assert_eq!(notice.items[0].questions[0].text, "Spend £800.");
    assert!(notice.items[1].progress.is_empty());
    let preview = hall.request(Method::POST, "/elections/ID/mailings/preview", json!({"kind": "invitation"})).await;
    let progress = "1. Boat\nAlready dealt with. The meeting has amended this motion. The motion is carried.\nSpend £800.";
    assert_in_order(&text(&preview["text"]), &[progress, "2. Fees"]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_title_heads_the_result_mail_and_the_minutes() {
    let hall = in_session().await;
    let vote = hall.ask(motion("Feees", "later")).await;
    for mut correction in [json!({"place": "title"}), json!({"place": "question", "question": 0})] {
        correction["corrected"] = "Fees".into();
        hall.request(Method::POST, &format!("/elections/{vote}/corrections"), correction).await;
    }
    hall.request(Method::POST, "/elections/ID/corrections", json!({"place": "title", "corrected": "Annual Meeting"})).await;
    hall.hold(&vote, &[0, 0]).await;
    hall.step("close").await;
    hall.meeting().mail_results().await.unwrap();
    only_mail(&hall, "Annual Meeting: the result", "\nFees\nThe motion is carried.").await;
    assert_in_order(&hall.minutes(None).await, &["Annual Meeting", "1. Fees"]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_without_any_ballot_mails_its_decisions() {
    let hall = draft(json!({})).await;
    hall.open_with(&["alice"]).await;
    hall.post("decisions", json!({"title": "Thanks", "wording": "We thank the cook.", "by": "unopposed"})).await;
    assert!(hall.meeting().mail_results().await.unwrap_err().to_string().contains("close the meeting"));
    hall.step("close").await;
    hall.meeting().mail_results().await.unwrap();
    let mail = only_mail(&hall, "Annual meeting: the result", "").await;
    assert_in_order(&text(&mail["text"]), &["Thanks\nWording: We thank the cook.\nCarried without objection.", "/minutes"]);
    hall.gateway.stop().await;
}
