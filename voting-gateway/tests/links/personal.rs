//! A link belongs to a person: it does not pass on with a number or come back, and its key stops with it.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{CardVoter, LinkRemedy, MemberDetails, NewRepresentative, RollSource, VoterFacts};
use voting_client::office::{Election, MemberImport};
use voting_client::{Choice, Office, Question};
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass};
use voting_gateway::proofs::proof;

use crate::support::mailing::until;
use crate::support::site::text;
use crate::support::{Gateway, key_of, marks};

const OWNERS: &str = "Member no;Name;Email;Postal address\n1;Ann Lee;ann@example.org;Flat 1\n2;Ben Ott;ben@example.org;Flat 2\n\
                      3;Cy Fox;cy@example.org;Flat 3\n";
const BUYER: &str = "Member no;Name;Email;Postal address\n3;Di Ng;di@example.org;Flat 3\n";
const SELLER: &str = "Member no;Name;Email;Postal address\n3;Cy Fox;cy@example.org;Flat 3\n";

struct House {
    gateway: Gateway,
    admin: String,
    office: Office,
}

impl House {
    async fn start() -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        let admin = gateway.login("admin").await;
        let office = gateway.office(&admin);
        Self { gateway, admin, office }
    }

    /// Returns a draft with the three owners on its roll, after these steps.
    async fn election(&self, rules: Value, steps: &[&str]) -> Election {
        let id =
            self.gateway.draft(&self.admin, |new| new.as_object_mut().unwrap().extend(rules.as_object().unwrap().clone())).await;
        let election = self.office.election(id.parse().unwrap());
        election.enrol_from_file(OWNERS).await.unwrap();
        for step in steps {
            self.post(&election, step, json!({})).await;
        }
        election
    }

    async fn post(&self, election: &Election, route: &str, body: Value) -> Value {
        self.gateway.ok(Method::POST, &format!("/elections/{}/{route}", election.id()), &self.admin, body).await
    }

    async fn get(&self, election: &Election, route: &str) -> Value {
        self.gateway.get(&format!("/elections/{}/{route}", election.id()), Some(&self.admin)).await.1
    }

    async fn remove(&self, election: &Election, label: &str) {
        self.post(election, "roll/remove", json!({"labels": [label]})).await;
    }

    async fn replacement(&self, election: &Election) -> Election {
        let draft = self.post(election, "replacement", json!({"reason": "A flat was sold.", "stop": true})).await;
        self.office.election(text(&draft["id"]).parse().unwrap())
    }

    /// Returns a session's token, or the code of the refusal.
    async fn enter(&self, election: &Election, code: &str) -> Result<String, String> {
        let body = json!({"code": code, "election_id": election.id().to_string()});
        let (status, answer) = self.gateway.post("/auth/link", None, body).await;
        if status == 200 { Ok(text(&answer["access_token"])) } else { Err(text(&answer["code"])) }
    }

    /// Has a key certified with a voter's present link.
    async fn certify(&self, election: &Election, label: &str, key: u64) {
        let token = self.enter(election, &code(election, label).await).await.unwrap();
        self.gateway.certify(&election.id().to_string(), &token, &key_of(key)).await;
    }

    /// Casts a ballot without a session. Returns the code of the refusal, if there is one.
    async fn cast(&self, election: &Election, key: u64, sequence: u32) -> Option<String> {
        let id = election.id().to_string();
        let (status, answer) = self.gateway.vote(&id, &key_of(key), sequence, marks(&[0])).await;
        (status != 201).then(|| text(&answer["code"]))
    }

    /// Waits for a mail to this address whose subject has these words, and returns its text on one line.
    async fn mail(&self, to: &str, subject: &str) -> String {
        self.gateway.mail_to(&self.admin, to, subject).await.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    async fn invite(&self, election: &Election) {
        let number = self.post(election, "mailings", json!({"kind": "invitation"})).await["number"].clone();
        self.sent(election, &format!("mailings/{number}")).await;
    }

    async fn sent(&self, election: &Election, route: &str) {
        until("the mailing ends", async || (self.get(election, route).await["mailing"]["state"] == "done").then_some(())).await;
    }
}

async fn code(election: &Election, label: &str) -> String {
    election.invitations().await.unwrap().into_iter().find(|to| to.label == label).unwrap().code
}

async fn card(election: &Election, label: &str) -> CardVoter {
    election.card(label).await.unwrap().elections.remove(0).voter.unwrap()
}

async fn correct(election: &Election, label: &str, name: Option<&str>, email: Option<&str>) {
    let facts = VoterFacts { name: name.map(Into::into), email: email.map(Into::into), ..VoterFacts::default() };
    election.correct_voter(label, &facts).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_link_passes_on_or_comes_back_in_a_draft() {
    let house = House::start().await;
    let draft = house.election(json!({}), &[]).await;
    let mut earlier = vec![code(&draft, "3").await];
    earlier.push(draft.replace_link("3").await.unwrap().code);
    house.remove(&draft, "3").await;
    draft.enrol_from_file(SELLER).await.unwrap();
    earlier.push(code(&draft, "3").await);
    house.remove(&draft, "3").await;
    house.office.members().import(&MemberImport::new(SELLER)).await.unwrap();
    draft.fill_roll(&RollSource::members(Vec::new())).await.unwrap();
    earlier.push(code(&draft, "3").await);
    draft.enrol_from_file(BUYER).await.unwrap();
    let anns = code(&draft, "1").await;
    let other = "Member no;Name;Email\n1;Eve Poe;eve@example.org\n";
    assert!(draft.review_list_full(other).await.unwrap().reading.findings.iter().any(|finding| finding.code == "links_renewed"));
    draft.enrol_from_file("Member no;Name;Email\n1;Ann Lee;lee@example.org\n").await.unwrap();

    house.post(&draft, "publish", json!({})).await;
    for code in &earlier {
        assert!(house.enter(&draft, code).await.is_err());
    }
    assert!(house.enter(&draft, &code(&draft, "3").await).await.is_ok());
    assert!(house.enter(&draft, &anns).await.is_ok(), "another address alone keeps the link");
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_admits_an_old_link_only_to_the_entry_that_was_carried_over() {
    let house = House::start().await;
    let first = house.election(json!({}), &["publish", "open"]).await;
    house.invite(&first).await;
    let [anns, bens, sellers] = [code(&first, "1").await, code(&first, "2").await, code(&first, "3").await];
    let second = house.replacement(&first).await;
    house.remove(&second, "3").await;
    second.enrol_from_file(BUYER).await.unwrap();
    house.remove(&second, "2").await;
    second.enrol_from_file("Member no;Name;Email\n2;Ben Ott;junior@example.org\n").await.unwrap();
    correct(&second, "1", None, Some("lee@example.org")).await;
    let mailed = house.get(&second, "addresses").await["mailed_elsewhere"].clone();
    assert_eq!((&mailed["count"], &mailed["first"][0]["facts"][0]["old"]), (&json!(1), &json!("ann@example.org")));

    house.post(&second, "publish", json!({})).await;
    assert!(house.enter(&second, &anns).await.is_ok());
    for code in [&bens, &sellers] {
        assert_eq!(house.enter(&second, code).await.unwrap_err(), "unknown_access_code");
    }
    assert!(house.enter(&second, &code(&second, "3").await).await.is_ok());
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_points_out_a_letter_that_went_to_another_name() {
    let house = House::start().await;
    let owner = |name: &str| format!("Member no;Name;Postal address\n4;{name};Flat 4\n");
    let renamed = async |draft: &Election| house.get(draft, "addresses").await["renamed"].clone();
    let first = house.election(json!({}), &[]).await;
    first.enrol_from_file(owner("Al Poe")).await.unwrap();
    first.enrol_from_file(owner("Bo Lim")).await.unwrap();
    assert_eq!(renamed(&first).await["count"], 0, "nobody has the link yet");
    first.mark_letters(true).await.unwrap();
    first.enrol_from_file(owner("Flo Orr")).await.unwrap();
    assert_eq!(renamed(&first).await["count"], 1);
    let sellers = first.replace_link("4").await.unwrap().code;
    assert_eq!(renamed(&first).await["count"], 0);

    for step in ["publish", "open"] {
        house.post(&first, step, json!({})).await;
    }
    let second = house.replacement(&first).await;
    second.enrol_from_file(owner("Jo Ray")).await.unwrap();
    assert_eq!(renamed(&second).await, json!({"count": 1, "first": [{"label": "4", "name": "Jo Ray", "facts": []}]}));
    second.replace_link("4").await.unwrap();
    assert_eq!(renamed(&second).await["count"], 0);
    house.post(&second, "publish", json!({})).await;
    assert_eq!(house.enter(&second, &sellers).await.unwrap_err(), "access_code_replaced");
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_that_is_replaced_again_after_the_store_went_back_is_another() {
    let house = House::start().await;
    let election = house.election(json!({}), &["publish", "open"]).await;
    let store = Arc::clone(&house.gateway.state.backend().store);
    let mut before = Vec::new();
    for bucket in "0123456789abcdef".chars() {
        let tag = format!("roll:{}:{bucket}", election.id());
        before.extend(store.list(&tag, KeyClass::Account, "voter:", None, 10).await.unwrap());
    }
    let lost = election.replace_link("1").await.unwrap().code;
    let short = election.short_link("1", None).await.unwrap().link.split_once('#').unwrap().1.to_owned();
    let session = house.enter(&election, &short).await.unwrap();
    correct(&election, "1", None, Some("")).await;
    election.mark_letters(true).await.unwrap();
    assert!(card(&election, "1").await.is_letter_out);

    for (key, found) in before {
        store.put(key, found.value.to_vec(), Condition::Any, None).await.unwrap();
    }
    assert_ne!(election.replace_link("1").await.unwrap().code, lost);
    for code in [&lost, &short, &session] {
        assert!(house.enter(&election, code).await.is_err());
    }
    assert!(!card(&election, "1").await.is_letter_out, "that letter has the lost link");
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_ledger_refuses_the_key_of_a_replaced_link_and_its_owner_votes_again() {
    let house = House::start().await;
    let election = house.election(json!({"revote": "last-counts"}), &["publish", "open"]).await;
    house.certify(&election, "1", 1).await;
    assert_eq!(house.cast(&election, 1, 1).await, None);
    election.replace_link("1").await.unwrap();
    let again = house.gateway.unsigned(&election.id().to_string(), &key_of(1), 2, marks(&[1]));
    assert_eq!(house.gateway.network.replica().state().check_ballot(&again).unwrap_err().code(), "key_replaced");

    let used = card(&election, "1").await.link_use.unwrap();
    assert_eq!((used.has_voted, used.remedy), (true, Some(LinkRemedy::VoteAgain)));
    election.mail_link("1").await.unwrap();
    let mail = house.mail("ann@example.org", "your link has changed").await;
    assert!(mail.contains("already been recorded in your name") && mail.contains("will replace the earlier one"), "{mail}");
    house.certify(&election, "1", 2).await;
    assert_eq!(house.cast(&election, 2, 2).await, None);

    house.certify(&election, "3", 3).await;
    let sellers = code(&election, "3").await;
    correct(&election, "3", Some("Di Ng"), None).await;
    correct(&election, "3", None, Some("di@example.org")).await;
    assert_eq!(house.enter(&election, &sellers).await.unwrap_err(), "access_code_replaced");
    assert_eq!(house.cast(&election, 3, 1).await.as_deref(), Some("key_replaced"));
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_gateway_refuses_a_key_that_the_ledger_keeps_until_it_comes_with_the_new_link() {
    use base64::Engine as _;
    let house = House::start().await;
    let other = house.gateway.another(|_| {}).await;
    let election = house.election(json!({"paper": "online-wins"}), &["publish"]).await;
    let id = election.id().to_string();
    for (label, key) in [("1", 1), ("2", 2)] {
        house.certify(&election, label, key).await;
    }
    house.post(&election, "open", json!({})).await;
    let cast_at_other = async |key| {
        let ballot = house.gateway.ballot(&id, &key_of(key), 1, marks(&[0])).await.to_canonical();
        let body = json!({"ballot": base64::engine::general_purpose::STANDARD.encode(ballot)});
        house.gateway.ask_at(other.address, Method::PUT, &format!("/votes/{id}"), None, Some(body)).await
    };
    assert_eq!(cast_at_other(2).await.0, 201, "it has read that no key is revoked");
    let old_session = house.enter(&election, &code(&election, "1").await).await.unwrap();
    let new = election.replace_link("1").await.unwrap().code;
    assert_eq!(cast_at_other(1).await.1["code"], "key_replaced");
    let by_key = proof(election.id(), &key_of(1));
    assert_eq!(house.enter(&election, &by_key).await.unwrap_err(), "unknown_voter_key");
    let used = card(&election, "1").await.link_use.unwrap();
    assert_eq!((used.has_voted, used.is_tied_to_device, used.remedy), (false, true, Some(LinkRemedy::Paper)));

    let route = format!("/elections/{id}/key");
    let key = json!({"key": key_of(1).public().to_string()});
    assert_eq!(house.gateway.post(&route, Some(&old_session), key.clone()).await.0, 401);
    assert_eq!(house.cast(&election, 1, 1).await.as_deref(), Some("key_replaced"));
    assert_eq!(house.gateway.post(&route, Some(&house.enter(&election, &new).await.unwrap()), key).await.0, 200);
    assert!(house.enter(&election, &by_key).await.is_ok());
    assert_eq!(cast_at_other(1).await.0, 201);
    other.stop().await;
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_who_has_voted_goes_on_with_the_new_link_on_the_same_device() {
    let house = House::start().await;
    let election = house.election(json!({"proxies": {"most_held": 2}}), &["publish", "open"]).await;
    election.record_proxy_full("2", Some("1")).await.unwrap();
    let device = house.gateway.client();
    let link = election.hand_out_link("1").await.unwrap().link;
    device.clone().with_link(&link).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    let link = election.replace_link("1").await.unwrap().link;
    assert!(card(&election, "1").await.link_use.unwrap().is_tied_to_device);
    let store = &house.gateway.state.backend().store;
    let tag = format!("keys:{}", election.id());
    let revoked = async || store.list(&tag, KeyClass::Account, "revoked:", None, 10).await.unwrap().len();
    assert_eq!(revoked().await, 1);
    device.with_link(&link).await.unwrap().by_proxy(1).cast([Choice::one("Ada")]).await.unwrap();
    assert_eq!(revoked().await, 0);
    assert!(card(&election, "1").await.link_use.unwrap().has_voted_as_proxy);

    election.replace_link("2").await.unwrap();
    let used = card(&election, "2").await.link_use.unwrap();
    assert_eq!((used.has_voted, used.has_given_proxy), (false, true));
    election.mail_link("2").await.unwrap();
    assert!(house.mail("ben@example.org", "Board").await.contains("A proxy has been given in your name"));
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_key_of_a_replaced_link_cannot_end_a_proxy() {
    let house = House::start().await;
    let election = house.election(json!({"proxies": {"most_held": 2}}), &["publish", "open"]).await;
    house.certify(&election, "1", 1).await;
    election.record_proxy_full("2", Some("1")).await.unwrap();
    let by_key = proof(election.id(), &key_of(1));
    let me = format!("/elections/{}/me", election.id());
    assert_eq!(house.gateway.get(&me, Some(&by_key)).await.1["holds"][0]["number"], 1);

    election.replace_link("1").await.unwrap();
    assert_eq!(house.gateway.post(&format!("{me}/proxies/1/decline"), Some(&by_key), json!({})).await.0, 401);
    assert_eq!(house.gateway.get(&me, Some(&by_key)).await.0, 401);
    assert!(card(&election, "2").await.link_use.unwrap().has_given_proxy);
    assert!(card(&election, "1").await.link_use.unwrap().holds_proxies);
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_proxy_passes_on_with_a_number() {
    let house = House::start().await;
    let election = house.election(json!({"proxies": {"most_held": 2}}), &["publish", "open"]).await;
    election.record_proxy_full("2", Some("1")).await.unwrap();
    for (label, name, refusal) in [("1", "Ann Lee", "Ann Lee holds proxies"), ("2", "Ben Ott", "Ben Ott has given a proxy")] {
        for email in [Some("di@example.org".to_owned()), None] {
            let facts = VoterFacts { name: Some("Di Ng".to_owned()), email, ..VoterFacts::default() };
            let error = election.correct_voter(label, &facts).await.unwrap_err().to_string();
            assert!(error.contains(refusal), "{error}");
            assert_eq!(card(&election, label).await.name, name);
        }
    }
    correct(&election, "1", Some("Ann Ng (Lee)"), Some("ng@example.org")).await;
    correct(&election, "3", Some("Eve Poe"), Some("eve@example.org")).await;

    election.record_proxy_full("2", None).await.unwrap();
    correct(&election, "1", Some("Di Fox"), Some("di@example.org")).await;
    correct(&election, "2", Some("Flo Roe"), Some("flo@example.org")).await;
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_proxy_is_carried_over_to_the_next_holder_of_a_number() {
    let house = House::start().await;
    let buyer = VoterFacts { name: Some("Di Ng".to_owned()), email: Some("di@example.org".to_owned()), ..VoterFacts::default() };
    for (sold, is_carried_over) in [("1", false), ("2", false), ("3", true)] {
        let first = house.election(json!({"proxies": {"most_held": 2}}), &["publish", "open"]).await;
        first.record_proxy_full("2", Some("1")).await.unwrap();
        let second = house.replacement(&first).await;
        assert_eq!(first.correct_voter(sold, &buyer).await.is_ok(), is_carried_over, "{sold}");
        second.correct_voter(sold, &buyer).await.unwrap();
        house.post(&second, "publish", json!({})).await;
        let has_proxy = card(&second, "2").await.link_use.is_some_and(|used| used.has_given_proxy);
        assert_eq!(has_proxy, is_carried_over, "{sold}");
    }
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_shows_nothing_of_the_last_holder_of_a_number() {
    let house = House::start().await;
    let members = house.office.members();
    let export = async |member: &str| {
        let export = members.export_full(member).await.unwrap();
        (export.rolls.len(), export.left_out.len())
    };
    let untouched = house.election(json!({}), &["publish"]).await;
    let address_first = house.election(json!({}), &["publish"]).await;
    correct(&address_first, "3", None, Some("di@example.org")).await;
    let name_first = house.election(json!({}), &["publish"]).await;
    correct(&name_first, "3", Some("Di Ng"), None).await;
    name_first.replace_link("3").await.unwrap();
    members.import(&MemberImport::new(format!("{SELLER}1;Ann Lee;ann@example.org;Flat 1\n"))).await.unwrap();
    assert_eq!(export("3").await, (1, 2));
    members.import(&MemberImport::new(format!("{BUYER}1;Ann Lee;ann@example.org;Flat 1\n"))).await.unwrap();
    assert_eq!(export("3").await, (0, 3));

    members.erase_full("3").await.unwrap();
    assert_eq!(export("di@example.org").await, (0, 1));
    assert_eq!(export("cy@example.org").await, (1, 1));
    assert!(members.export_full("cy@example.org").await.unwrap().to_check.is_empty());
    assert_eq!(members.export_full("3").await.unwrap().to_check, [name_first.id().to_string()]);

    correct(&untouched, "3", Some("Di Ng"), Some("di@example.org")).await;
    let newest = house.election(json!({}), &[]).await;
    correct(&newest, "3", Some("Di Ng"), Some("di@example.org")).await;
    assert_eq!(export("3").await, (2, 2));
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_representatives_key_stops_with_their_link() {
    let house = House::start().await;
    let new = json!({"title": "Spring", "secrecy": "open", "proxies": {"most_held": 2}, "rules": {"outside_holders": true}});
    let id = text(&house.gateway.post("/meetings", Some(&house.admin), new).await.1["id"]);
    let meeting = house.office.meeting(id.parse().unwrap());
    let roll = meeting.roll();
    roll.enrol_from_file(OWNERS).await.unwrap();
    meeting.announce_full().await.unwrap();
    let lex = meeting.add_representative(&NewRepresentative::new("Lex Law", Some("lex@example.org"))).await.unwrap().label;
    let is_current = |key| {
        let state = house.gateway.network.replica().state();
        let proceedings = state.election(meeting.id()).unwrap().proceedings().clone();
        proceedings.representatives().any(|one| proceedings.representative(&one) == Some(key_of(key).public()))
    };
    for key in [1, 2] {
        let token = house.enter(&roll, &roll.hand_out_link(&lex).await.unwrap().code).await.unwrap();
        house.gateway.certify(&id, &token, &key_of(key)).await;
        assert!(is_current(key));
        if key == 1 {
            meeting.replace_representative_link(&lex).await.unwrap();
        } else {
            meeting.correct_representative(&lex, &NewRepresentative::new("Lex Law", Some("law@example.org"))).await.unwrap();
        }
        assert!(!is_current(key));
    }

    meeting.open_full().await.unwrap();
    meeting.check_in_full("1").await.unwrap();
    let vote = meeting.ask(Question::motion("Sell the shed")).await.unwrap().election().id();
    let link = roll.hand_out_link("1").await.unwrap().link;
    let ann = house.gateway.client().with_link(&link).await.unwrap();
    ann.in_vote(vote).cast([Choice::one("For")]).await.unwrap();
    assert_eq!(card(&roll, "1").await.link_use.unwrap().remedy, Some(LinkRemedy::RepeatVote));
    house.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wrong_address_is_pointed_out_until_the_link_is_replaced_and_its_owner_is_told_of_the_vote() {
    let house = House::start().await;
    let members = house.office.members();
    members.import(&MemberImport::new(OWNERS)).await.unwrap();
    let election = house.election(json!({}), &[]).await;
    assert_eq!(house.get(&election, "addresses").await["outdated"]["count"], 0);
    members.put("3", &MemberDetails::named("Cy Fox").with_email("fox@example.org")).await.unwrap();
    let facts = json!([{"fact": "email", "old": "cy@example.org", "new": "fox@example.org"}]);
    let outdated = json!({"count": 1, "first": [{"label": "3", "name": "Cy Fox", "facts": facts}]});
    assert_eq!(house.get(&election, "addresses").await["outdated"], outdated);

    for step in ["publish", "open"] {
        house.post(&election, step, json!({})).await;
    }
    house.invite(&election).await;
    house.certify(&election, "3", 1).await;
    assert_eq!(house.cast(&election, 1, 1).await, None);
    correct(&election, "3", None, Some("fox@example.org")).await;
    let check = house.get(&election, "addresses").await;
    assert_eq!((&check["outdated"]["count"], &check["mailed_elsewhere"]), (&json!(0), &outdated));
    correct(&election, "1", None, Some("lee@example.org")).await;
    house.post(&election, "mailings/1/again", json!({})).await;
    house.mail("lee@example.org", "Board").await;
    house.sent(&election, "mailings/1").await;
    assert_eq!(card(&election, "1").await.link_also_at.as_deref(), Some("ann@example.org"), "inviting her again changes nothing");
    election.replace_link("1").await.unwrap();
    let cy = card(&election, "3").await;
    assert_eq!(cy.link_also_at.as_deref(), Some("cy@example.org"));
    assert_eq!(cy.link_use.unwrap().remedy, Some(LinkRemedy::ReplaceElection));

    election.replace_link("3").await.unwrap();
    assert_eq!(house.get(&election, "addresses").await["mailed_elsewhere"]["count"], 0);
    house.invite(&election).await;
    let mail = house.mail("fox@example.org", "your link has changed").await;
    assert!(mail.contains("already been recorded in your name") && mail.contains("tell the organisers"), "{mail}");
    house.gateway.stop().await;
}
