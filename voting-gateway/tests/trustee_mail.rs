//! Trustees get a mail for each turn, through a real mail server. The gateways' clock moves only when a test moves it.

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use mail_parser::MessageParser;
use reqwest::Method;
use serde_json::{Value, json};
use voting_cluster::clock::SystemClock;
use voting_cluster::store::MemoryStore;
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::election::SERVER_TRUSTEE;
use voting_core::entry::{Entry, TrusteeAct};
use voting_core::ids::PartitionId;
use voting_core::ranking::Ranking;
use voting_core::seams::{Clock, ManualClock, Store};
use voting_gateway::Role;
use voting_gateway::mail::{MailAccountSettings, Post, Security};
use voting_gateway::testing::smtp::{MailServer, ReceivedMail, Treatment};

use crate::organisers::someone;
use crate::sealed::draft;
use crate::support::backup::Backup;
use crate::support::mailing::{PUBLIC_URL, answer, post, until};
use crate::support::{Another, Gateway, key_of, roomy};

const GRACE: Duration = Duration::from_secs(120);
const DAY: Duration = Duration::from_secs(24 * 3_600);
const ANN: &str = "ann@example.org";
const BEN: &str = "ben@example.org";
const ORGANISER: &str = "admin@example.com";
const KEY: &str = "Please create your trustee key (Board)";
const STEP: &str = "It is your turn in the key ceremony (Board)";
const DECRYPT: &str = "Please unlock the result (Board)";

fn key(name: &str) -> SigningKey {
    key_of(900 + name.bytes().map(u64::from).sum::<u64>())
}

fn invited(names: &[&str]) -> Value {
    json!({"min_ballots": 1, "trustees": names.iter().map(|name| json!({"name": name})).collect::<Vec<_>>()})
}

fn with_keys(names: &[&str]) -> Value {
    let trustees: Vec<_> = names.iter().map(|name| json!({"name": name, "key": key(name).public()})).collect();
    json!({"min_ballots": 1, "trustees": trustees})
}

fn post_to(server: &MailServer) -> Post {
    post(server, &MailAccountSettings::default(), Duration::from_secs(300))
}

/// A mail as its reader sees it.
struct Read {
    raw: ReceivedMail,
    subject: String,
    text: String,
    html: String,
}

impl Read {
    fn of(raw: ReceivedMail) -> Self {
        let message = MessageParser::default().parse(raw.data.as_bytes()).unwrap();
        let (text, html) = (message.body_text(0).unwrap().into_owned(), message.body_html(0).unwrap().into_owned());
        let subject = message.subject().unwrap().to_owned();
        drop(message);
        Self { raw, subject, text, html }
    }

    /// Returns its only link.
    fn link(&self) -> &str {
        let links: Vec<_> = self.text.split_whitespace().filter(|word| word.contains("://")).collect();
        assert_eq!(links.len(), 1, "{}", self.text);
        links[0]
    }

    #[track_caller]
    fn says(&self, words: &str) {
        assert!(self.text.contains(words), "{}", self.text);
    }
}

struct Board {
    gateway: Gateway,
    server: MailServer,
    clock: Arc<ManualClock>,
    admin: String,
    /// The number of mails that the test has read.
    read: usize,
}

impl Board {
    async fn start() -> Self {
        Self::with(post_to).await
    }

    async fn with(post: fn(&MailServer) -> Post) -> Self {
        let rule = |to: &str, _| if to.starts_with("gone") { Treatment::Refuse } else { Treatment::Take };
        let server = MailServer::with(Security::None, rule);
        let clock = Arc::new(ManualClock::new(SystemClock::default().now()));
        let gateway = Gateway::with_post(roomy(), post(&server), |backend| backend.clock = clock.clone()).await;
        let admin = gateway.login("admin").await;
        Self { gateway, server, clock, admin, read: 0 }
    }

    async fn another(&self) -> Another {
        self.gateway.another_with_post(post_to(&self.server), |_| {}).await
    }

    async fn ask(&self, method: Method, id: &str, path: &str, body: Option<Value>) -> Value {
        self.gateway.ok(method, &format!("/elections/{id}{path}"), &self.admin, body.unwrap_or_default()).await
    }

    async fn act(&self, id: &str, path: &str) -> Value {
        self.ask(Method::POST, id, path, Some(json!({}))).await
    }

    async fn draft(&self, sealing: Value, is_short: bool) -> String {
        let id = draft(&self.gateway, &self.admin, sealing).await;
        self.ask(Method::PUT, &id, "/secrecy", Some(json!({"short_ceremony": is_short}))).await;
        id
    }

    async fn set(&self, id: &str, trustees: Value) -> Value {
        self.ask(Method::PUT, id, "/trustees/mail", Some(json!({"trustees": trustees}))).await
    }

    async fn set_both(&self, id: &str) -> Value {
        self.set(id, json!([{"name": "Ann", "email": ANN}, {"name": "Ben", "email": BEN}])).await
    }

    async fn trustees(&self, id: &str) -> Vec<Value> {
        self.ask(Method::GET, id, "/trustees/mail", None).await["trustees"].as_array().unwrap().clone()
    }

    async fn advance(&mut self, time: Duration) {
        self.clock.advance(time);
        self.admin = self.gateway.login("admin").await; // the session may have expired
    }

    /// Waits until the server has noticed whose turn it is.
    async fn noticed(&self, id: &str) {
        let is_noticed =
            |trustee: &Value| trustee["turn"].is_null() || trustee["email"].is_null() || trustee["next_at"].is_string();
        until("the turn is noticed", async || self.trustees(id).await.iter().all(is_noticed).then_some(())).await;
    }

    async fn let_grace_pass(&mut self, id: &str) {
        self.noticed(id).await;
        self.advance(GRACE).await;
    }

    /// Waits for the next mails, checks their recipients and subjects, and waits until the server has noted them.
    async fn expect(&mut self, id: &str, expected: &[(&str, &str)]) -> Vec<Read> {
        let unread = || self.server.taken().into_iter().filter(|mail| !mail.to.starts_with("marker")).skip(self.read);
        until("the mails arrive", async || (unread().count() >= expected.len()).then_some(())).await;
        let mut mails: Vec<_> = unread().map(Read::of).collect();
        mails.sort_by(|one, other| one.raw.to.cmp(&other.raw.to));
        assert_eq!(mails.iter().map(|mail| (mail.raw.to.as_str(), mail.subject.as_str())).collect::<Vec<_>>(), expected);
        self.read += mails.len();
        let now = self.clock.now().to_string();
        let is_noted = |trustee: &Value| trustee["mailed_at"] == now || expected.iter().all(|(to, _)| trustee["email"] != *to);
        until("the mails are noted", async || self.trustees(id).await.iter().all(is_noted).then_some(())).await;
        mails
    }

    /// Waits until everything that is due has been sent. Of three markers in a row, the second is queued by a look at all
    /// elections that began after this call, and the third after that look has ended.
    async fn settle(&mut self) {
        let id = draft(&self.gateway, &self.admin, invited(&["Marker"])).await;
        for number in 0..3 {
            self.clock.advance(Duration::from_millis(1));
            self.set(&id, json!([{"name": "Marker", "email": format!("marker{number}@example.org")}])).await;
            until("the marker is sent", async || self.trustees(&id).await[0].get("mailed_at").cloned()).await;
        }
        self.ask(Method::DELETE, &id, "", None).await;
    }

    async fn expect_nothing(&mut self, id: &str) {
        self.settle().await;
        self.expect(id, &[]).await;
    }

    async fn send_key(&self, id: &str, name: &str, link: &str) {
        let body = json!({"code": link.split_once('#').unwrap().1, "key": key(name).public()});
        self.ask(Method::PUT, id, "/trustees/key", Some(body)).await;
    }

    /// Does what a trustee can do now.
    async fn step(&self, id: &str, name: &str) {
        let key = key(name);
        let election = self.gateway.election(id);
        let chain = self.gateway.network.identity().genesis.chain_id(PartitionId::MAIN);
        for step in election.steps_of(&key, &mut HashRng::new(name.as_bytes()), &mut |_, _| {}).unwrap() {
            let entry = Entry::trustee(TrusteeAct { chain, election: election.id(), step, trustee: key.public() }, &key);
            self.ask(Method::POST, id, "/trustees", Some(json!({"entry": BASE64.encode(entry.to_canonical())}))).await;
        }
    }

    async fn finish_ceremony(&self, id: &str) {
        while !self.gateway.election(id).duties().is_empty() {
            self.step(id, "Ann").await;
            self.step(id, "Ben").await;
        }
    }

    /// Takes a ready election to its close, with one ballot.
    async fn vote(&self, id: &str, selection: Selection) {
        self.act(id, "/publish").await;
        self.act(id, "/open").await;
        let voter = key_of(1);
        self.gateway.certify(id, &self.gateway.login("alice").await, &voter).await;
        self.cast(id, &voter, selection).await;
        self.act(id, "/close").await;
    }

    async fn cast(&self, id: &str, voter: &SigningKey, selection: Selection) {
        let election = self.gateway.election(id);
        let sealed = election.sealer().unwrap().seal(voter.public(), 1, &[selection], &mut HashRng::new(b"ballot")).unwrap();
        assert_eq!(self.gateway.cast(id, &sealed.cast(voter)).await.0, 201);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_turn_gives_one_mail_from_the_invitation_to_the_result() {
    let mut board = Board::start().await;
    let ranked = |election: &mut Value| {
        let fields = election.as_object_mut().unwrap();
        fields.retain(|name, _| name != "secrecy" && name != "candidates");
        election["sealing"] = invited(&["Ann", "Ben"]);
        election["contests"] =
            json!([{"title": "Chair", "method": "instant-runoff", "options": [{"name": "Ada"}, {"name": "Bob"}]}]);
    };
    let id = &board.gateway.draft(&board.admin, ranked).await;
    board.ask(Method::POST, id, "/voters", Some(json!({"voters": [{"email": "alice@example.com"}]}))).await;
    board.ask(Method::PUT, id, "/secrecy", Some(json!({"short_ceremony": true}))).await;
    let page = format!("{PUBLIC_URL}/app/trustee/{id}");

    board.set_both(id).await;
    let invitations = board.expect(id, &[(ANN, KEY), (BEN, KEY)]).await;
    invitations[0].says("about five minutes");
    invitations[0].says("at most 2 more visits");
    assert!(invitations[0].raw.data.contains(&format!("Reply-To: {ORGANISER}")));
    board.set_both(id).await; // the same addresses again
    board.send_key(id, "Ann", invitations[0].link()).await;
    board.send_key(id, "Ben", invitations[1].link()).await;
    board.expect_nothing(id).await;
    board.advance(GRACE).await;
    let told = board.expect(id, &[(ORGANISER, "All trustees have their keys (Board)")]).await;
    assert_eq!(told[0].link(), format!("{PUBLIC_URL}/app/admin/{id}"));

    // Ann has her page open, and acts within the grace time.
    board.act(id, "/publish").await;
    board.noticed(id).await;
    board.step(id, "Ann").await;
    board.advance(GRACE).await;
    let deal = board.expect(id, &[(BEN, STEP)]).await;
    deal[0].says("one more visit before voting opens");
    assert_eq!(deal[0].link(), page, "the code is no longer needed");
    board.step(id, "Ben").await;
    board.let_grace_pass(id).await;
    board.expect(id, &[(ANN, STEP), (BEN, STEP)]).await[0].says("your last visit before voting opens");
    board.finish_ceremony(id).await;
    board.expect_nothing(id).await;
    board.advance(GRACE).await;
    board.expect(id, &[(ORGANISER, "The election is ready to announce (Board)")]).await;

    board.vote(id, Selection::Ranking(Ranking::strict([1, 0]))).await;
    board.let_grace_pass(id).await;
    let mix = "Please shuffle the ballots (Board)";
    board.expect(id, &[(ANN, mix), (BEN, mix)]).await;
    for name in ["Ann", "Ben", "Ben"] {
        board.step(id, name).await;
    }
    board.let_grace_pass(id).await;
    board.expect(id, &[(ANN, DECRYPT)]).await;
    board.step(id, "Ann").await;
    board.advance(DAY).await;
    board.expect_nothing(id).await;

    let bundle = board.gateway.send(Method::GET, &format!("/elections/{id}/bundle"), Some(&board.admin), None).await;
    let (bundle, shown) = (bundle.bytes().await.unwrap(), board.ask(Method::GET, id, "", None).await);
    assert!(!format!("{}{shown}", String::from_utf8_lossy(&bundle)).contains("@example.org"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reminders_come_daily_and_stop() {
    let mut board = Board::start().await;
    let id = &board.draft(invited(&["Ann", "Ben", SERVER_TRUSTEE]), false).await;
    let cancelled = &board.draft(invited(&["Cyd"]), false).await;
    assert_eq!(board.set_both(id).await["trustees"].as_array().unwrap().len(), 2, "the server is not listed");
    let invitations = board.expect(id, &[(ANN, KEY), (BEN, KEY)]).await;
    invitations[0].says("at most 5 more visits");
    board.set(cancelled, json!([{"name": "Cyd", "email": "cyd@example.org"}])).await;
    board.expect(cancelled, &[("cyd@example.org", KEY)]).await;
    board.ask(Method::POST, cancelled, "/cancel", Some(json!({"reason": "Not this year"}))).await;

    let reminder = format!("Reminder: {KEY}");
    board.advance(DAY - GRACE).await;
    board.expect_nothing(id).await;
    board.advance(GRACE).await;
    board.expect(id, &[(ANN, &reminder), (BEN, &reminder)]).await;
    board.send_key(id, "Ben", invitations[1].link()).await;
    for _ in 0..2 {
        board.advance(DAY).await;
        board.expect(id, &[(ANN, &reminder)]).await;
    }
    assert_eq!(board.trustees(id).await[0].get("next_at"), None);
    board.advance(DAY).await;
    board.expect_nothing(id).await;
    board.set(id, json!([{"name": "Ann", "again": true}])).await;
    board.expect(id, &[(ANN, KEY)]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_a_second_gateway_nor_a_restart_repeats_a_mail() {
    let mut board = Board::with(|_| Post::default()).await;
    let id = &board.draft(with_keys(&["Ann", "Ben"]), false).await;
    board.act(id, "/publish").await;
    let shown = board.set_both(id).await;
    assert_eq!((&shown["can_send"], &shown["trustees"][0]["link"]), (&json!(false), &json!(format!("/app/trustee/{id}"))));

    let (one, other) = (board.another().await, board.another().await);
    board.settle().await;
    board.let_grace_pass(id).await;
    board.expect(id, &[(ANN, STEP), (BEN, STEP)]).await[0].says("at most 4 more visits");
    one.stop().await;
    other.stop().await;
    let restarted = board.another().await;
    board.advance(GRACE).await;
    board.expect_nothing(id).await;
    board.advance(DAY).await;
    let reminder = format!("Reminder: {STEP}");
    board.expect(id, &[(ANN, &reminder), (BEN, &reminder)]).await;
    restarted.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_organisers_type_stays_text_and_bad_input_changes_nothing() {
    let mut board = Board::start().await;
    let name = "<b>Zoë</b> & {link}";
    let id = &board.draft(invited(&[name, SERVER_TRUSTEE]), false).await;
    let path = format!("/elections/{id}/trustees/mail");
    for (wrong, told) in [
        (json!({"name": name, "email": "ann@example.org\r\nBcc: ben@example.org"}), "not an email address"),
        (json!({"name": name, "email": "ann@example..org"}), "not an email address"),
        (json!({"name": "Ann\r\nBcc: ben@example.org", "email": ANN}), "they are <b>Zoë"),
        (json!({"name": name, "language": "xx"}), "`language` must be one of"),
        (json!({"name": SERVER_TRUSTEE, "email": ANN}), "they are <b>Zoë"),
    ] {
        let body = json!({"trustees": [{"name": name, "email": BEN}, wrong]});
        let (status, refused) = board.gateway.ask(Method::PUT, &path, Some(&board.admin), Some(body)).await;
        let detail = refused["detail"].as_str().unwrap();
        assert!(status == 422 && detail.contains(told) && !detail.contains('\n'), "{refused}");
    }
    assert_eq!(board.trustees(id).await[0].get("email"), None);

    board.set(id, json!([{"name": name, "email": " Ann@Example.org ", "language": "de"}])).await;
    let mails = board.expect(id, &[(ANN, "Bitte erstellen Sie Ihren Treuhänder-Schlüssel (Board)")]).await;
    mails[0].says(&format!("Guten Tag {name},"));
    mails[0].says("noch ein Besuch");
    assert!(mails[0].html.contains("&lt;b&gt;Zoë&lt;/b&gt; &amp; {link}") && mails[0].link().contains('#'), "{}", mails[0].html);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_bad_address_is_shown_and_gets_no_reminder_until_it_is_corrected() {
    let mut board = Board::start().await;
    let id = &board.draft(invited(&["Ann", "Ben"]), false).await;
    board.set(id, json!([{"name": "Ann", "email": "gone@example.org"}, {"name": "Ben", "email": BEN}])).await;
    let mails = board.expect(id, &[(BEN, KEY)]).await;
    until("the refusal is noted", async || board.trustees(id).await[0].get("failure").cloned()).await;
    let bounce = json!({"message": BASE64.encode(answer("standard-report", &mails[0].raw))});
    assert_eq!(board.gateway.post("/bounces", Some(&board.admin), bounce).await.0, 200);
    for trustee in board.trustees(id).await {
        assert!(trustee["failure"].is_string() && trustee["next_at"].is_null(), "{trustee}");
    }

    board.advance(DAY).await;
    board.expect_nothing(id).await;
    let corrected = board.set(id, json!([{"name": "Ann", "email": ANN}])).await;
    assert_eq!(corrected["trustees"][0].get("failure"), None);
    board.expect(id, &[(ANN, KEY)]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_that_shares_a_key_inherits_the_addresses() {
    let mut board = Board::start().await;
    let first = &board.draft(with_keys(&["Ann", "Ben"]), true).await;
    board.set_both(first).await;
    board.settle().await;
    board.advance(GRACE).await;
    board.expect_nothing(first).await; // the organiser entered the keys, and needs no mail about them
    board.act(first, "/publish").await;
    board.finish_ceremony(first).await;
    board.act(first, "/publish").await;

    let olga = someone(&board.gateway, "olga", Role::Organiser).await;
    let id = &draft(&board.gateway, &olga, invited(&["Cyd"])).await;
    board.ask(Method::PUT, id, "/secrecy", Some(json!({"key_of": first}))).await;
    assert_eq!(board.trustees(id).await[0]["email"], ANN);
    let (_, hers) = board.gateway.get(&format!("/elections/{id}/trustees/mail"), Some(&olga)).await;
    assert!(hers["trustees"][0]["inherited"] == true && !hers.to_string().contains("@example.org"), "{hers}");

    board.set(id, json!([{"name": "Ben", "email": ""}])).await;
    board.act(id, "/publish").await;
    board.vote(id, Selection::Marks(vec![0])).await;
    board.let_grace_pass(id).await;
    board.expect(id, &[(ANN, DECRYPT)]).await;
    board.expect_nothing(id).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mail_about_a_vote_leads_to_the_page_of_its_meeting() {
    let mut board = Board::start().await;
    let chair = async |board: &Board, path: &str, body: Value| {
        let answer = board.gateway.ok(Method::POST, &format!("/meetings{path}"), &board.admin, body).await;
        answer["id"].as_str().unwrap_or_default().to_owned()
    };
    let meeting = &chair(&board, "", json!({"title": "Assembly", "trustees": with_keys(&["Ann", "Ben"])})).await;
    board.ask(Method::POST, meeting, "/voters", Some(json!({"voters": [{"email": "alice@example.com"}]}))).await;
    board.set(meeting, json!([{"name": "Ann", "email": ANN}, {"name": "Ben", "email": BEN, "language": "de"}])).await;
    chair(&board, &format!("/{meeting}/announce"), json!({})).await;
    board.finish_ceremony(meeting).await;
    board.settle().await;
    board.advance(GRACE).await;
    board.expect(meeting, &[(ORGANISER, "The meeting is ready to announce (Assembly)")]).await;

    chair(&board, &format!("/{meeting}/open"), json!({})).await;
    let voter = key_of(1);
    board.gateway.certify(meeting, &board.gateway.login("alice").await, &voter).await;
    chair(&board, &format!("/{meeting}/check-in"), json!({"label": "alice@example.com"})).await;
    let vote = &chair(&board, &format!("/{meeting}/votes"), json!({"contests": [{"title": "Board", "motion": true}]})).await;
    board.cast(vote, &voter, Selection::Marks(vec![0])).await;
    chair(&board, &format!("/{meeting}/votes/{vote}/close"), json!({})).await;
    board.let_grace_pass(vote).await;
    let mails = board.expect(vote, &[(ANN, DECRYPT), (BEN, "Bitte entschlüsseln Sie das Ergebnis (Board)")]).await;
    assert_eq!(mails[0].link(), format!("{PUBLIC_URL}/app/trustee/{meeting}"));
    mails[0].says("keep the page open until the meeting ends");
    mails[1].says("bis zum Ende der Versammlung geöffnet");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_brings_back_the_addresses_and_what_was_mailed() {
    let mut board = Board::start().await;
    let id = &board.draft(invited(&["Ann", "Ben"]), false).await;
    board.set_both(id).await;
    board.expect(id, &[(ANN, KEY), (BEN, KEY)]).await;

    let store: Arc<dyn Store> = Arc::new(MemoryStore::new(board.clock.clone()));
    Backup::of(board.gateway.state.backend()).await.restore(store.as_ref()).await;

    let restored = board.gateway.another_with_post(post_to(&board.server), |backend| backend.store = store).await;
    let login = json!({"email": ORGANISER, "password": "adminpass"});
    let (_, session) = board.gateway.ask_at(restored.address, Method::POST, "/auth/login", None, Some(login)).await;
    let path = format!("/elections/{id}/trustees/mail");
    let (_, shown) = board.gateway.ask_at(restored.address, Method::GET, &path, session["access_token"].as_str(), None).await;
    assert_eq!(shown["trustees"], json!(board.trustees(id).await));
    restored.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erasure_asks_those_trustees_to_delete_their_keys_whom_no_other_election_needs() {
    let board = Board::start().await;
    let id = &board.draft(with_keys(&["Ann", "Ben"]), true).await;
    board.draft(with_keys(&["Ben", "Cyd"]), true).await;
    board.set_both(id).await;
    board.act(id, "/publish").await;
    board.finish_ceremony(id).await;
    board.act(id, "/publish").await;
    let key_use = async || board.gateway.get(&format!("/elections/{id}/trustees/key-use"), None).await.1;
    assert_eq!(key_use().await, json!({"shared_keys": [key("Ben").public()]}));

    crate::own_secrets::erase(&board.gateway, &board.admin, id).await;
    assert!(key_use().await["erased_at"].is_string());
    let requests = || board.server.taken().into_iter().map(Read::of).filter(|mail| mail.subject.starts_with("Please delete"));
    let mail = until("the mail arrives", async || requests().next()).await;
    assert_eq!(mail.raw.to, ANN);
    mail.says("delete your key file");
    let store = &board.gateway.state.backend().store;
    let queued = async || store.list("alerts", voting_core::seams::KeyClass::Account, "single:", None, 9).await.unwrap();
    until("the queue is empty", async || queued().await.is_empty().then_some(())).await;
    assert_eq!(requests().count(), 1, "Ben is not asked");
}
