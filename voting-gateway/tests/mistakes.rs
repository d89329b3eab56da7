//! Corrections of typos, elections that replace others, and links that no longer work.

use reqwest::Method;
use serde_json::{Value, json};

use crate::members_only::announce_hidden;
use crate::minutes::{assert_has, pdf_text};
use crate::support::mailing::until;
use crate::support::site::text;
use crate::support::{Gateway, asking, key_of, marks};

const ALICE: &str = "alice@example.com";
const BOB: &str = "bob@example.com";

/// A gateway whose mails stay in the outbox, and its administrator.
struct Desk {
    gateway: Gateway,
    admin: String,
}

impl Desk {
    async fn start() -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        Self { admin: gateway.login("admin").await, gateway }
    }

    /// Sends a request about an election, and returns the answer even if it is a refusal.
    async fn ask(&self, method: Method, id: &str, route: &str, body: Option<Value>) -> Value {
        self.gateway.ask(method, &format!("/elections/{id}{route}"), Some(&self.admin), body).await.1
    }

    async fn get(&self, id: &str, route: &str) -> Value {
        self.ask(Method::GET, id, route, None).await
    }

    async fn post(&self, id: &str, route: &str, body: Value) -> Value {
        self.gateway.ok(Method::POST, &format!("/elections/{id}{route}"), &self.admin, body).await
    }

    async fn refusal(&self, id: &str, route: &str, body: Value) -> Value {
        self.ask(Method::POST, id, route, Some(body)).await["code"].clone()
    }

    /// Sets up a replacement, and returns its id.
    async fn replace(&self, id: &str) -> String {
        text(&self.post(id, "/replacement", json!({"reason": "A candidate was missing."})).await["id"])
    }

    async fn code(&self, id: &str, label: &str) -> String {
        text(&self.post(id, "/links/hand-out", json!({"label": label})).await["code"])
    }

    /// Returns a session, or the refusal.
    async fn enter(&self, id: &str, code: &str) -> Value {
        self.gateway.post("/auth/link", None, json!({"code": code, "election_id": id})).await.1
    }

    async fn vote(&self, id: &str, token: &str, key: u64) {
        self.gateway.certify(id, token, &key_of(key)).await;
        assert_eq!(self.gateway.vote(id, &key_of(key), 1, marks(&[0])).await.0, 201);
    }

    /// Waits for Bob's mail with this subject, and returns its text.
    async fn mail(&self, subject: &str) -> String {
        let look = async || {
            let (_, outbox) = self.gateway.get("/outbox", Some(&self.admin)).await;
            let found = outbox["mails"].as_array()?.iter().find(|mail| mail["to"] == BOB && mail["subject"] == subject)?;
            Some(text(&found["id"]))
        };
        let path = format!("/outbox/{}", until(subject, look).await);
        text(&self.gateway.get(&path, Some(&self.admin)).await.1["text"])
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_correction_stands_beside_the_original_words_in_pages_mails_and_minutes() {
    let desk = Desk::start().await;
    let typo = json!({"place": "option", "question": 0, "option": 1, "corrected": "Grace Hopper", "note": "Her full name."});
    let draft = desk.gateway.draft(&desk.admin, |_| {}).await;
    assert_eq!(desk.refusal(&draft, "/corrections", typo.clone()).await, "wrong_phase");
    let id = desk.gateway.announce(&desk.admin, |new| new["title"] = "Borad".into()).await;
    assert_eq!(desk.refusal(&id, "/mailings/news", json!({"tells": "corrected"})).await, "wrong_phase");
    for wrong in [json!({"place": "option", "corrected": "Eve"}), json!({"place": "title", "corrected": "Borad"})] {
        assert_eq!(desk.refusal(&id, "/corrections", wrong).await, "invalid_correction");
    }
    desk.post(&id, "/corrections", json!({"place": "title", "corrected": " Board "})).await;
    let context = desk.post(&id, "/open", json!({})).await["context"].clone();
    desk.vote(&id, &desk.gateway.login("alice").await, 1).await;
    desk.post(&id, "/corrections", typo.clone()).await;
    desk.post(&id, "/corrections", typo).await;

    let (_, shown) = desk.gateway.get(&format!("/elections/{id}"), None).await;
    assert_eq!((&shown["title"], &shown["context"], &shown["voted"]), (&json!("Borad"), &context, &json!(1)));
    let listed = shown["corrections"].as_array().unwrap().iter().map(|made| json!([made["corrected"], made["during_voting"]]));
    assert_eq!(listed.collect::<Vec<_>>(), [json!(["Board", false]), json!(["Grace Hopper", true])]);

    let told = ["“Borad” should read “Board”.", "“Grace” should read “Grace Hopper”. Voting had already begun", "Her full name."];
    assert_eq!(desk.post(&id, "/mailings/news", json!({"tells": "corrected"})).await["tells"], "corrected");
    let news = desk.mail("Borad: a correction").await;
    assert_has(&news, &told);
    assert!(!news.contains("/vote/"), "nobody has chosen to mail links: {news}");
    let own_words = json!([{"language": "en", "subject": "Hurry", "text": "Vote now.\n\n{link}"}]);
    desk.post(&id, "/mailings", json!({"kind": "reminder", "words": own_words})).await;
    assert_has(&desk.mail("Hurry").await, &told);

    desk.post(&id, "/close", json!({})).await;
    assert_eq!(desk.refusal(&id, "/corrections", json!({"place": "title", "corrected": "Council"})).await, "wrong_phase");
    let minutes = pdf_text(&desk.gateway, &format!("/elections/{id}/minutes.pdf"), None).await;
    assert_has(&minutes, &told);
    assert_has(&minutes, &["Grace Hopper (corrected"]);
    let result = desk.post(&id, "/mailings/preview", json!({"kind": "result"})).await;
    assert_has(&text(&result["text"]), &["Grace Hopper (corrected from Grace): "]);
    assert_eq!(desk.refusal(&id, "/replacement", json!({"reason": "We lost."})).await, "wrong_phase");
    desk.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn announcing_a_replacement_cancels_the_election_and_asks_its_voters_to_vote_again() {
    let desk = Desk::start().await;
    let old = desk.gateway.open(&desk.admin, |new| new["proxies"] = json!({"most_held": 2})).await;
    let code = desk.code(&old, ALICE).await;
    desk.vote(&old, &text(&desk.enter(&old, &code).await["access_token"]), 1).await;
    desk.post(&old, "/proxies", json!({"member": BOB, "holder": ALICE})).await;
    desk.post(&old, "/corrections", json!({"place": "option", "question": 0, "option": 2, "corrected": "Allan"})).await;
    assert_eq!(desk.refusal(&old, "/replacement", json!({})).await, "invalid_reason");

    let given_up = desk.replace(&old).await;
    let unused = desk.code(&given_up, ALICE).await;
    desk.ask(Method::DELETE, &given_up, "", None).await;
    assert_eq!(desk.enter(&given_up, &unused).await["code"], "draft_deleted");
    assert_eq!(desk.enter(&given_up, &code).await["code"], "unknown_election");
    let new = desk.replace(&old).await;
    assert!(new != given_up && desk.replace(&old).await == new);
    let (draft, earlier) = (desk.get(&new, "").await, desk.get(&old, "").await);
    assert_eq!((&draft["contests"][0]["options"][2]["name"], &draft["roll_weight"]), (&json!("Allan"), &json!(3)));
    assert_eq!(draft["replaces"]["notes"], json!(["still-running", "proxies"]));
    assert_eq!((&earlier["phase"], &earlier["replacement_draft"]), (&json!("open"), &json!(new)));

    desk.post(&new, "/publish", json!({})).await;
    let (_, earlier) = desk.gateway.get(&format!("/elections/{old}"), None).await;
    assert_eq!((&earlier["cancel_reason"], &earlier["replaced_by"]), (&json!("A candidate was missing."), &json!(new)));
    assert_eq!(desk.refusal(&old, "/mailings/news", json!({"tells": "cancelled"})).await, "wrong_phase");
    assert_eq!(desk.refusal(&old, "/erasure", json!({})).await, "wrong_phase", "its links are still in use");
    let proxies = desk.get(&new, "/proxies").await;
    assert_eq!(proxies["members"][0]["label"], BOB, "{proxies}");
    desk.post(&new, "/open", json!({})).await;
    desk.post(&new, "/mailings", json!({"kind": "invitation"})).await;
    let told = ["Ballots cast in the earlier election do not count.", "Somebody may have seen", "A candidate was missing."];
    assert_has(&desk.mail("Board: please vote again").await, &told);

    let (_, typed) = desk.gateway.post("/auth/link", None, json!({"code": code})).await;
    assert_eq!(typed["user"]["election_id"], new.as_str(), "{typed}");
    desk.vote(&new, &text(&typed["access_token"]), 2).await;
    desk.vote(&new, &text(&desk.enter(&new, &desk.code(&new, BOB).await).await["access_token"]), 3).await;
    desk.post(&new, "/links/resend", json!({"email": BOB})).await;
    let again = desk.mail("Board: your link").await;
    assert_has(&again, &["Your vote has already been recorded, and it counts.", "/vote/"]);
    assert!(!again.contains("vote again") && !again.contains("not count"), "{again}");
    desk.post(&new, "/close", json!({})).await;
    desk.post(&old, "/erasure", json!({})).await;
    assert_has(&text(&desk.enter(&old, &code).await["detail"]), &["erased"]);
    assert_has(&pdf_text(&desk.gateway, &format!("/elections/{new}/minutes.pdf"), None).await, &told);
    desk.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_link_follows_its_voter_through_every_replacement_unless_it_was_revoked() {
    let desk = Desk::start().await;
    let first = desk.gateway.announce(&desk.admin, |_| {}).await;
    let (revoked, bobs) = (desk.code(&first, ALICE).await, desk.code(&first, BOB).await);
    let alices = text(&desk.post(&first, &format!("/voters/{ALICE}/link"), json!({})).await["code"]);
    desk.post(&first, "/cancel", json!({"reason": "Wrong year."})).await;
    desk.post(&first, "/mailings/news", json!({"tells": "cancelled"})).await;
    assert_has(&desk.mail("Board: cancelled").await, &["your ballot does not count", "Wrong year."]);

    let second = text(&desk.post(&first, "/replacement", json!({})).await["id"]);
    desk.post(&second, "/publish", json!({})).await;
    assert_eq!(desk.enter(&second, &bobs).await["user"]["email"], BOB);
    desk.post(&second, &format!("/voters/{BOB}/link"), json!({})).await;
    let third = desk.replace(&second).await;
    desk.post(&third, "/publish", json!({})).await;
    assert_eq!(desk.get(&first, "").await["replaced_by"], third.as_str());
    assert_eq!(desk.refusal(&first, "/replacement", json!({})).await, "wrong_phase");
    assert_eq!(desk.enter(&third, &alices).await["user"]["email"], ALICE);
    for code in [&revoked, &bobs] {
        assert_eq!(desk.enter(&third, code).await["code"], "access_code_replaced");
    }

    let fresh = json!({"reason": "The links were posted online.", "stop": true, "new_links": true});
    let fourth = text(&desk.post(&third, "/replacement", fresh).await["id"]);
    assert_eq!(desk.get(&third, "").await["phase"], "cancelled");
    desk.replace(&third).await;
    desk.post(&fourth, "/publish", json!({})).await;
    assert_eq!(desk.enter(&fourth, &alices).await["code"], "access_code_replaced");
    desk.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_that_cannot_be_announced_leaves_the_election_alone() {
    let desk = Desk::start().await;
    let old = desk.gateway.open(&desk.admin, |_| {}).await;
    let new = desk.replace(&old).await;
    desk.post(&new, "/roll/remove", json!({"labels": [ALICE, BOB]})).await;
    assert_eq!(desk.refusal(&new, "/publish", json!({})).await, "empty_roll");
    assert_eq!(desk.get(&old, "").await["phase"], "open");

    desk.replace(&old).await;
    desk.post(&old, "/close", json!({})).await;
    assert_eq!(desk.get(&new, "").await["replaces"]["notes"], json!(["counted"]));
    assert_eq!(desk.get(&new, "/announcement").await["refusal"]["code"], "wrong_phase");
    assert_eq!(desk.refusal(&new, "/publish", json!({})).await, "wrong_phase");
    desk.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_has_a_key_of_its_own_and_is_as_hidden_as_the_earlier_election() {
    let desk = Desk::start().await;
    let secret = |new: &mut Value| (new["secrecy"], new["results"]) = ("secret".into(), "after-close".into());
    let old = announce_hidden(&desk.gateway, &desk.admin, secret).await;
    let token = text(&desk.enter(&old, &desk.code(&old, ALICE).await).await["access_token"]);
    let new = desk.replace(&old).await;
    let (announced, earlier) = (desk.post(&new, "/publish", json!({})).await, desk.get(&old, "").await);
    assert_eq!((&announced["phase"], &earlier["phase"]), (&json!("scheduled"), &json!("cancelled")));
    assert_ne!(announced["sealing"]["trustees"][0]["key"], earlier["sealing"]["trustees"][0]["key"]);
    assert_eq!(desk.gateway.get(&format!("/elections/{new}"), None).await.0, 404);
    assert_eq!(desk.gateway.get(&format!("/elections/{old}"), Some(&token)).await.1["replaced_by"], new.as_str());

    let public = desk.replace(&new).await;
    desk.ask(Method::PUT, &public, "/visibility", Some(json!({"members_only": false}))).await;
    desk.post(&public, "/publish", json!({})).await;
    let (_, shown) = desk.gateway.get(&format!("/elections/{public}"), None).await;
    assert_eq!(shown["replaces"], json!({"was_open": false, "result_may_be_known": false, "notes": []}));
    desk.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_group_with_exceptions_goes_to_a_replacement_and_must_be_chosen_again_after_an_erasure() {
    let desk = Desk::start().await;
    let options = json!([{"name": "Ada"}, {"name": "Grace"}]);
    let contest = json!({"title": "Chair", "method": "plurality", "options": options, "audience": {"except": [BOB]}});
    let old = desk.gateway.announce(&desk.admin, asking(json!([contest]))).await;
    let new = text(&desk.post(&old, "/replacement", json!({"reason": "Too soon.", "stop": true})).await["id"]);
    let copied = desk.get(&new, "/audiences").await["contests"][0].clone();
    assert_eq!((&copied["except"], &copied["voters"]), (&json!([BOB]), &json!(1)));

    desk.ask(Method::DELETE, &new, "", None).await;
    desk.post(&old, "/erasure", json!({})).await;
    let left = desk.get(&old, "/audiences").await["contests"][0].clone();
    assert_eq!((&left["name"], &left["except"]), (&copied["name"], &json!([])));
    assert_has(&text(&left["problem"]), &["choose who is in the group"]);
    assert_eq!(desk.refusal(&old, "/replacement", json!({})).await, "erased");
    desk.gateway.stop().await;
}
