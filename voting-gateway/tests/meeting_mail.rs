//! What a meeting's members are mailed: its notice, a new time or place, and its results.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::Client;
use voting_client::api::{MailKind, MeetingNews};
use voting_client::office::Meeting;

use crate::files::{pdf, store_file};
use crate::minutes::pdf_text;
use crate::support::mailing::{PUBLIC_URL, until};
use crate::support::site::text;
use crate::support::{Gateway, assert_refused, key_of, marks};

/// The members. Each has the key with their index.
const MEMBERS: [&str; 2] = ["alice", "bob"];

/// A meeting whose mails stay in the outbox.
struct Club {
    gateway: Gateway,
    admin: String,
    id: String,
}

impl Club {
    async fn draft(mut new: Value) -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        let admin = gateway.login("admin").await;
        (new["title"], new["secrecy"]) = ("Annual meeting".into(), "open".into());
        let id = text(&gateway.post("/meetings", Some(&admin), new).await.1["id"]);
        let club = Self { gateway, admin, id };
        let voters = MEMBERS.map(|name| json!({"email": format!("{name}@example.com"), "name": name}));
        club.ask(Method::POST, "/elections/ID/voters", json!({"voters": voters})).await;
        club
    }

    /// Opens a meeting with a casting vote, at which all members are present.
    async fn in_session() -> Self {
        let club = Self::draft(json!({"rules": {"casting_vote": true}})).await;
        club.post("announce", json!({})).await;
        for (number, name) in (0..).zip(MEMBERS) {
            club.gateway.certify(&club.id, &club.gateway.login(name).await, &key_of(number)).await;
        }
        club.post("open", json!({})).await;
        for name in MEMBERS {
            club.post("check-in", json!({"label": format!("{name}@example.com")})).await;
        }
        club
    }

    async fn ask(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, &path.replace("ID", &self.id), &self.admin, body).await
    }

    async fn post(&self, route: &str, body: Value) -> Value {
        self.ask(Method::POST, &format!("/meetings/ID/{route}"), body).await
    }

    fn client(&self) -> Client {
        self.gateway.client().with_token(&self.admin)
    }

    fn meeting(&self) -> Meeting {
        self.client().office().meeting(self.id.parse().unwrap())
    }

    /// Waits until all mailings are done, and returns Alice's only mail with this subject and these words.
    async fn mail(&self, subject: &str, words: &str) -> Value {
        let roll = self.meeting().roll();
        let are_done = async || roll.mailings().await.unwrap().mailings.iter().all(|mailing| mailing.state == "done").then_some(());
        until("the mailings end", are_done).await;
        let (outbox, mut found) = (self.ask(Method::GET, "/outbox", Value::Null).await, Vec::new());
        for item in outbox["mails"].as_array().unwrap() {
            if item["to"] == "alice@example.com" && item["subject"] == subject {
                found.push(self.ask(Method::GET, &format!("/outbox/{}", text(&item["id"])), Value::Null).await);
            }
        }
        found.retain(|mail| text(&mail["text"]).contains(words));
        assert_eq!(found.len(), 1, "{subject}, {words}: {outbox}");
        found.remove(0)
    }

    async fn motion(&self, title: &str, when: &str) -> String {
        text(&self.post("votes", json!({"contests": [{"title": title, "motion": true}], "when": when})).await["id"])
    }

    /// The first members vote for these options.
    async fn cast(&self, vote: &str, options: &[u16]) {
        for (member, option) in (0..).zip(options) {
            let (status, answer) = self.gateway.vote(vote, &key_of(member), 1, marks(&[*option])).await;
            assert!(status < 300, "{answer}");
        }
    }

    /// Calls a vote, and counts these ballots in it. Returns its id.
    async fn hold(&self, vote: &str, options: &[u16]) -> String {
        let vote = text(&self.post(&format!("votes/{vote}/open"), json!({})).await["id"]);
        self.cast(&vote, options).await;
        self.post(&format!("votes/{vote}/close"), json!({})).await;
        vote
    }
}

#[track_caller]
fn assert_in_order(text: &str, phrases: &[&str]) {
    let mut rest = text;
    for phrase in phrases {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("“{phrase}” is missing, or too early:\n{text}")).1;
    }
}

fn link_in(mail: &Value) -> String {
    text(&mail["text"]).lines().find(|line| line.starts_with(&format!("{PUBLIC_URL}/vote/"))).unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_get_the_notice_and_hear_once_of_each_new_time() {
    let mut new = json!({"starts_at": "2099-05-04T17:00:00Z", "place": "Town hall", "proxies": {"most_held": 1}});
    new["quorum"] = json!({"members": 2});
    let club = Club::draft(new).await;
    club.ask(Method::PUT, "/organisation", json!({"name": "Otters", "email": "office@example.org"})).await;
    let hash = store_file(&club.gateway, &club.admin, "pdf", &pdf(100)).await;
    club.post("topics", json!({"title": "Report", "attachments": [{"name": "Accounts", "sha256": hash, "bytes": 100}]})).await;
    club.post("votes", json!({"contests": [{"title": "Boat", "motion": true, "text": "Buy a boat."}], "when": "later"})).await;
    club.post("announce", json!({})).await;
    let change = async |change: Value| club.ask(Method::PUT, "/meetings/ID/notice", change).await;
    change(json!({"place": "Boat house"})).await;
    assert!(club.meeting().roll().mailings().await.unwrap().mailings.is_empty(), "nobody has been invited");

    let own = json!({"kind": "invitation", "words": [{"language": "en", "subject": "Do come", "text": "{link}"}]});
    let preview = text(&club.ask(Method::POST, "/elections/ID/mailings/preview", own.clone()).await["text"]);
    club.ask(Method::POST, "/elections/ID/mailings", own).await;
    let invitation = club.mail("Do come", "").await;
    let (when, paper) = ("begins on Monday, 4 May 2099, 17:00 (UTC).\nPlace: Boat house", format!("{PUBLIC_URL}/files/{hash}"));
    for written in [text(&invitation["text"]), preview] {
        assert_in_order(&written, &[when, "1. Report\nPaper: Accounts", &paper, "2. Boat\nBuy a boat.", "as your proxy"]);
    }
    assert_in_order(&text(&invitation["text"]), &["Rules", "The quorum is at least 2 of the members."]);
    assert_eq!(invitation["reply_to"], "office@example.org");
    let entry = text(&invitation["calendar"]["text"]);
    assert_in_order(&entry, &[&format!("UID:{}", club.id), "SEQUENCE:1\r", "DTSTART:20990504T170000Z", "LOCATION:Boat house"]);
    assert!(!entry.contains("http"), "{entry}");
    let served = club.client().meeting_calendar(club.id.parse().unwrap()).await.unwrap();
    let undated = |entry: &str| entry.lines().filter(|line| !line.starts_with("DTSTAMP")).collect::<String>();
    assert_eq!(undated(&served), undated(&entry));

    for _ in 0..2 {
        change(json!({"starts_at": "2099-05-05T18:00:00Z"})).await;
    }
    let moved = club.mail("Annual meeting: new time", "begins on Tuesday, 5 May 2099, 18:00").await;
    assert_in_order(&text(&moved["text"]), &["The time of “Annual meeting” has changed.", "The place was also changed earlier."]);
    assert_in_order(&text(&moved["calendar"]["text"]), &["SEQUENCE:2\r", "DTSTART:20990505T180000Z"]);

    club.post("open", json!({})).await;
    club.post("adjourn", json!({"to": "2099-05-12T18:00:00Z"})).await;
    let adjourned = club.mail("Annual meeting: the meeting is adjourned", "continues on Tuesday, 12 May 2099").await;
    assert_in_order(
        &text(&adjourned["text"]),
        &["Place: Boat house", "Your link stays valid", "items that have not been amended", "check in again"],
    );
    assert_in_order(&text(&adjourned["calendar"]["text"]), &["SEQUENCE:3\r", "DTSTART:20990512T180000Z"]);
    assert_eq!([link_in(&moved), link_in(&adjourned)], [link_in(&invitation), link_in(&invitation)]);

    let mailings = club.meeting().roll().mailings().await.unwrap().mailings;
    let listed: Vec<_> = mailings.iter().map(|mailing| (mailing.kind, mailing.news, mailing.counts.sent)).collect();
    let correction = |news| (MailKind::Correction, Some(news), 2);
    assert_eq!(listed, [correction(MeetingNews::Adjourned), correction(MeetingNews::Moved), (MailKind::Invitation, None, 2)]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_papers_of_a_members_only_meeting_are_behind_the_link() {
    let club = Club::draft(json!({})).await;
    club.ask(Method::PUT, "/elections/ID/visibility", json!({"members_only": true})).await;
    let paper = async |bytes: usize| json!([{"name": "Accounts", "sha256": store_file(&club.gateway, &club.admin, "pdf", &pdf(bytes)).await, "bytes": bytes}]);
    let papers = [paper(100).await, paper(101).await];
    club.post("topics", json!({"title": "Report", "attachments": papers[0]})).await;
    club.post("votes", json!({"contests": [{"title": "Boat", "motion": true, "attachments": papers[1]}], "when": "later"})).await;
    let missing = json!({"title": "Plans", "attachments": [{"name": "Plan", "sha256": "ab".repeat(32), "bytes": 7}]});
    let (_, refused) = club.gateway.post(&format!("/meetings/{}/topics", club.id), Some(&club.admin), missing).await;
    assert_eq!(refused["field"], "attachments[0]", "{refused}");
    club.post("announce", json!({})).await;

    club.meeting().mail_notice().await.unwrap();
    let mail = club.mail("Annual meeting: your link for the meeting", "Open your link to read the papers").await;
    assert!(!text(&mail["text"]).contains("/files/") && mail["calendar"].is_null(), "{mail}");
    assert_refused(club.client().meeting_calendar(club.id.parse().unwrap()).await, "no_meeting_time", "");

    let link = link_in(&mail);
    let (_, session) = club.gateway.post("/auth/link", None, json!({"code": link.split_once('#').unwrap().1})).await;
    let member = text(&session["access_token"]);
    for paper in &papers {
        let path = format!("/files/{}", text(&paper[0]["sha256"]));
        for (token, status) in [(Some(member.as_str()), 200), (None, 404)] {
            assert_eq!(club.gateway.send(Method::GET, &path, token, None).await.status(), status);
        }
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_has_every_decision_in_the_order_in_which_it_was_taken() {
    let club = Club::draft(json!({"rules": {"casting_vote": true}})).await;
    club.post("announce", json!({})).await;
    let (boat, fees) = (club.motion("Boat", "ahead").await, club.motion("Fees", "later").await);
    let flag = json!({"contests": [{"title": "Flag", "motion": true, "text": "It is blue."}], "when": "later"});
    let flag = text(&club.post("votes", flag).await["id"]);
    for (number, name) in (0..).zip(MEMBERS) {
        club.gateway.certify(&club.id, &club.gateway.login(name).await, &key_of(number)).await;
    }
    club.cast(&boat, &[1]).await;
    club.post("open", json!({})).await;
    for name in MEMBERS {
        club.post("check-in", json!({"label": format!("{name}@example.com")})).await;
    }
    let mistake = club.post("decisions", json!({"title": "Mistake", "by": "unopposed"})).await;
    club.post(&format!("decisions/{}/retract", mistake["number"]), json!({"reason": "A slip"})).await;
    let hands = json!({"in_favour": 2, "against": 0});
    club.post("decisions", json!({"subject": flag, "by": "hands", "outcome": "carried", "hands": hands})).await;
    let tied = club.hold(&fees, &[0, 1]).await;
    club.post("decisions", json!({"subject": tied, "by": "casting-vote", "outcome": "carried"})).await;
    let amendment = club.post("amendments", json!({"motion": boat, "wording": "Buy two boats."})).await;
    club.post("decisions", json!({"subject": amendment["id"], "by": "unopposed"})).await;
    let outdated = club.gateway.ballot(&boat, &key_of(1), 1, marks(&[0])).await;
    assert_eq!(club.gateway.cast(&boat, &outdated).await.1["code"], "out_of_order");
    club.hold(&boat, &[0, 0]).await;
    club.post("close", json!({})).await;

    club.meeting().mail_results().await.unwrap();
    let mail = club.mail("Annual meeting: the result", "").await;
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
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_tie_that_is_repeated_is_called_rejected_nowhere() {
    let club = Club::in_session().await;
    let first = club.hold(&club.motion("Fees", "later").await, &[0, 1]).await;
    let minutes = async |id: &str| pdf_text(&club.gateway, &format!("/elections/{id}/minutes.pdf"), None).await;
    let waiting = minutes(&club.id).await;
    assert!(waiting.contains("the chair has the casting vote") && !waiting.contains("rejected"), "{waiting}");

    let second = text(&club.post(&format!("votes/{first}/repeat"), json!({"keep": "all"})).await["id"]);
    club.cast(&second, &[0, 0]).await;
    club.post(&format!("votes/{second}/close"), json!({})).await;
    let closed = club.post("close", json!({})).await;
    let result = club.ask(Method::GET, &format!("/elections/{first}/results"), Value::Null).await;
    let outcome = &result["outcomes"][0];
    assert_eq!((&outcome["verdict"], &outcome["rounds"][0]["status"]), (&json!("carried"), &json!("superseded")));
    assert_eq!(outcome, &closed["agenda"][0]["outcomes"][0]);
    assert_eq!(result["accounts"][0]["verdict"], "rejected", "the certified count stays as it is");

    club.meeting().mail_results().await.unwrap();
    let mail = text(&club.mail("Annual meeting: the result", "").await["text"]);
    for written in [mail, minutes(&club.id).await, minutes(&first).await] {
        assert_in_order(&written, &["Outcome of “Fees”", "The motion is carried.", "This round no longer counts"]);
        assert!(!written.contains("rejected"), "{written}");
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_notice_of_an_adjourned_meeting_says_what_is_dealt_with_and_has_the_amended_wording() {
    let club = Club::in_session().await;
    let boat = json!({"contests": [{"title": "Boat", "motion": true, "text": "Spend £500."}], "when": "later"});
    let boat = text(&club.post("votes", boat).await["id"]);
    club.motion("Fees", "later").await;
    let amendment = club.post("amendments", json!({"motion": boat, "wording": "Spend £800."})).await;
    club.post("decisions", json!({"subject": amendment["id"], "by": "unopposed"})).await;
    club.hold(&boat, &[0, 0]).await;
    club.post("adjourn", json!({"to": "2099-05-12T18:00:00Z"})).await;

    let notice = club.meeting().notice().await.unwrap();
    assert_eq!(notice.items[0].questions[0].text, "Spend £800.");
    assert!(notice.items[1].progress.is_empty());
    let preview = club.ask(Method::POST, "/elections/ID/mailings/preview", json!({"kind": "invitation"})).await;
    let progress = "1. Boat\nAlready dealt with. The meeting has amended this motion. The motion is carried.\nSpend £800.";
    assert_in_order(&text(&preview["text"]), &[progress, "2. Fees"]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_title_heads_the_result_mail_and_the_minutes() {
    let club = Club::in_session().await;
    let vote = club.motion("Feees", "later").await;
    for mut correction in [json!({"place": "title"}), json!({"place": "question", "question": 0})] {
        correction["corrected"] = "Fees".into();
        club.ask(Method::POST, &format!("/elections/{vote}/corrections"), correction).await;
    }
    club.ask(Method::POST, "/elections/ID/corrections", json!({"place": "title", "corrected": "Annual Meeting"})).await;
    club.hold(&vote, &[0, 0]).await;
    club.post("close", json!({})).await;
    club.meeting().mail_results().await.unwrap();
    club.mail("Annual Meeting: the result", "\nFees\nThe motion is carried.").await;
    let minutes = pdf_text(&club.gateway, &format!("/elections/{}/minutes.pdf", club.id), None).await;
    assert_in_order(&minutes, &["Annual Meeting", "1. Fees"]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_without_any_ballot_mails_its_decisions() {
    let club = Club::draft(json!({})).await;
    club.post("open", json!({})).await;
    club.post("check-in", json!({"label": "alice@example.com"})).await;
    club.post("decisions", json!({"title": "Thanks", "wording": "We thank the cook.", "by": "unopposed"})).await;
    assert!(club.meeting().mail_results().await.unwrap_err().to_string().contains("close the meeting"));
    club.post("close", json!({})).await;
    club.meeting().mail_results().await.unwrap();
    let mail = club.mail("Annual meeting: the result", "").await;
    assert_in_order(&text(&mail["text"]), &["Thanks\nWording: We thank the cook.\nCarried without objection.", "/minutes"]);
    club.gateway.stop().await;
}
