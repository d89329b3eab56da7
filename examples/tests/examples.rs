//! Runs every example and checks its output.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use axum::http::Method;
use voting_client::api::{NewReplacement, NewToken, TokenScope, WebhookDeliveryState};
use voting_client::sign_in::SignIn;
use voting_client::webhook::Secret;
use voting_client::{Auth, Choice, Client, Draft, Link, Outcome, Question};
use voting_cluster::local::free_ports;
use voting_cluster::projection::read_models;
use voting_cluster::redis::RedisBackends;
use voting_cluster::testing::RedisServers;
use voting_core::Canonical as _;
use voting_core::ids::PartitionId;
use voting_core::seams::{Condition, Store as _};
use voting_core::testing::{TestChain, definition};
use voting_core::verify::{Options, verify};
use voting_gateway::Server;

const TUTORIAL: &str = include_str!("../../docs/start/rust-election.md");
const CLUB_PAGE: &str = include_str!("../../docs/start/membership-app.md");
/// Less than the minute after which the club looks without a webhook.
const PATIENCE: Duration = Duration::from_secs(30);

fn path_of(example: &str) -> PathBuf {
    let test = std::env::current_exe().expect("the test knows where it is");
    let profile =
        test.ancestors().find(|folder| folder.join("examples").is_dir()).expect("`make test-examples` builds the examples");
    profile.join("examples").join(example)
}

fn run(example: &str, args: &[&str]) -> String {
    run_with_input(example, args, Stdio::null())
}

fn run_with_input(example: &str, args: &[&str], input: Stdio) -> String {
    let output = Command::new(path_of(example)).args(args).stdin(input).output().expect("`make test-examples` builds the examples");
    let shown = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{example}: {shown}{}", String::from_utf8_lossy(&output.stderr));
    shown
}

#[test]
fn the_front_page_quotes_an_example() {
    let quoted = include_str!("../../README.md").split_once("```rust").unwrap().1.split_once("```").unwrap().0;
    let bare = |code: &str| code.split_whitespace().collect::<String>();
    assert!(quoted.contains(".vote(") && bare(include_str!("../examples/hold_election.rs")).contains(&bare(quoted)));
}

/// A block may leave out lines of its example, but not change or reorder them.
#[test]
fn the_page_on_embedding_quotes_the_examples() {
    let examples = [
        include_str!("../examples/hold_election.rs"),
        include_str!("../examples/hold_meeting.rs"),
        include_str!("../examples/vote_remote.rs"),
        include_str!("../examples/verify_bundle.rs"),
        include_str!("../examples/mount_gateway.rs"),
    ];
    let blocks: Vec<_> = include_str!("../../docs/embedding/rust.md").split("```rust\n").skip(1).collect();
    assert!(blocks.len() >= examples.len());
    for rest in blocks {
        let block = rest.split_once("```").unwrap().0;
        let is_quoted = examples.iter().any(|example| {
            let mut lines = example.lines();
            block.lines().all(|quoted| lines.any(|line| line.trim() == quoted.trim()))
        });
        assert!(is_quoted, "no example has these lines:\n{block}");
    }
}

#[test]
fn a_file_is_counted() {
    let shown = run("count_file", &[concat!(env!("CARGO_MANIFEST_DIR"), "/data/council.blt")]);
    assert_eq!(shown, "985 valid ballots elect Dana Turner, Ines Joiner, Femi Baker.\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_vote_on_a_remote_gateway_counts_once() {
    let server = Server::builder().listen((Ipv4Addr::LOCALHOST, 0)).start().await.unwrap();
    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots();
    let election = server.office().create(draft).await.unwrap();
    election.enrol(["ann@example.org"]).await.unwrap();
    election.open().await.unwrap();

    let folder = tempfile::tempdir().unwrap();
    let (link, wallet) = (folder.path().join("link"), folder.path().join("wallet"));
    std::fs::write(&link, &election.invitations().await.unwrap()[0].link).unwrap();
    let args = [&server.genesis().digest().to_string(), wallet.to_str().unwrap(), "Ada"];
    let vote = || run_with_input("vote_remote", &args, File::open(&link).unwrap().into());
    let shown = vote();
    assert!(shown.contains("is recorded in block") && vote() == shown, "{shown}");

    election.close().await.unwrap();
    assert_eq!(election.result().await.unwrap().contests[0].options[0].votes, 1);
    server.shutdown().await.unwrap();
}

#[test]
fn a_network_is_embedded() {
    let shown = run("embed_network", &[]);
    assert!(shown.contains("is recorded at height") && shown.contains("Coffee: 1") && shown.contains("Tea: 0"), "{shown}");
}

#[test]
fn a_bundle_is_verified_and_a_flipped_bit_found() {
    let shown = run("verify_bundle", &[]);
    let (whole, damaged) = shown.split_once("with one bit flipped:").expect("both runs are shown");
    assert!(!whole.contains("Failed") && damaged.contains("Failed"), "{shown}");
}

#[test]
fn a_store_of_ones_own_passes_the_suite() {
    assert!(run("own_store", &[]).contains("keeps every promise"));
}

#[tokio::test]
async fn turnout_is_read_from_redis() {
    let (mut chain, election, servers) = (TestChain::new(4), definition(1, &["Tea", "Coffee"]), RedisServers::single());
    chain.open_election(&election, 5).unwrap();
    let store = RedisBackends::connect(servers.config("club")).await.unwrap().store();
    for (key, value) in read_models(&chain.state, chain.head(), PartitionId(0)).unwrap() {
        store.put(key, value, Condition::Any, None).await.unwrap();
    }
    let shown = run("turnout", &[&servers.urls()[0], "club", &election.id.to_string()]);
    assert!(shown.contains("0 of 5 have voted"), "{shown}");
}

#[test]
fn a_sealed_election_is_held_in_one_process() {
    let shown = run("hold_election", &[]);
    assert_eq!(shown.matches("has voted").count(), 3, "{shown}");
    assert!(shown.ends_with("Ada: 2\nBob: 1\n"), "{shown}");
    let documented = TUTORIAL.split("```text\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap();
    let without_codes =
        |text: &str| text.lines().map(|line| line.split(" receipt ").next().unwrap().to_owned()).collect::<BTreeSet<_>>();
    assert_eq!(without_codes(documented), without_codes(&shown));
}

#[test]
fn a_meeting_is_held_and_its_bundle_holds() {
    let folder = tempfile::tempdir().unwrap();
    let bundle = folder.path().join("meeting.bundle");
    let shown = run("hold_meeting", &[bundle.to_str().unwrap()]);
    assert!(shown.starts_with("Raise the fee: carried\n"), "{shown}");
    let genesis = Some(shown.split_whitespace().last().unwrap().parse().unwrap());
    assert!(verify(File::open(bundle).unwrap(), &Options { genesis, ..Options::default() }).holds());
}

#[test]
fn the_gateway_is_mounted_in_another_application() {
    let shown = run("mount_gateway", &[]);
    assert!(shown.contains("is recorded through http://127.0.0.1:") && shown.ends_with("/voting\n"), "{shown}");
}

#[test]
fn an_election_runs_on_the_callers_store_transport_and_clock() {
    let shown = run("own_seams", &[]);
    assert!(shown.contains("recorded at 2040-05-01T18:0") && shown.contains("elected: Bob"), "{shown}");
    for counted in ["writes to the store: ", "messages between authorities: "] {
        let count: u64 = shown.lines().find_map(|line| line.strip_prefix(counted)).unwrap().parse().unwrap();
        assert!(count > 0, "{shown}");
    }
}

#[test]
fn the_manual_shows_the_example_as_it_is() {
    let example = include_str!("../examples/hold_election.rs");
    assert!(TUTORIAL.contains(&example[example.find("\nuse ").unwrap()..]));
}

#[test]
fn the_page_on_the_membership_application_has_all_of_its_voting_part() {
    let example = include_str!("../examples/membership_app.rs");
    let part = example.split_once("// Voting\n").unwrap().1.split_once("// The rest of the application\n").unwrap().0;
    let quoted: String = CLUB_PAGE.split("```rust\n").skip(1).map(|rest| rest.split_once("```").unwrap().0).collect();
    let lines = |code: &str| code.lines().filter(|line| !line.is_empty()).map(str::to_owned).collect::<Vec<_>>();
    assert_eq!(lines(&quoted), lines(part));
    assert!(CLUB_PAGE.contains(&format!("takes {} lines", lines(part).len())));
}

/// The running example `membership_app`. Dropping it kills it.
struct Club {
    process: Child,
    port: u16,
}

impl Club {
    fn start(server: &Server, token: &str, members: &Path, port: u16) -> Self {
        let mut command = Command::new(path_of("membership_app"));
        command.arg(members).arg(port.to_string()).stdout(Stdio::piped());
        command.env("VOTING_URL", server.public_url().expect("it listens")).env("VOTING_TOKEN", token);
        command.env("VOTING_GENESIS", server.genesis().digest().to_string());
        let mut club = Self { process: command.spawn().expect("`make test-examples` builds the examples"), port };
        let mut line = String::new();
        BufReader::new(club.process.stdout.as_mut().expect("it is piped")).read_line(&mut line).expect("it prints text");
        assert_eq!(line, format!("The club is at http://127.0.0.1:{port}\n"));
        club
    }

    /// Returns the whole response. Each of `headers` ends with a line break.
    fn request(&self, method_and_path: &str, headers: &str, body: &str) -> String {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).expect("the club listens");
        stream.set_read_timeout(Some(PATIENCE)).expect("the time is not zero");
        let request = format!("{method_and_path} HTTP/1.0\r\n{headers}content-length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).expect("the club reads");
        std::io::read_to_string(stream).expect("the club answers")
    }

    /// Signs in, and then fetches `path` with the cookie.
    fn visit_as(&self, number: &str, path: &str) -> String {
        let signed_in = self.request(&format!("GET /pretend-to-be/{number}"), "", "");
        let cookie = header(&signed_in, "set-cookie").split(';').next().unwrap_or_default();
        self.request(&format!("GET {path}"), &format!("cookie: {cookie}\r\n"), "")
    }

    async fn page_with(&self, text: &str) -> String {
        until(text, async || Some(self.visit_as("1", "/")).filter(|page| page.contains(text))).await
    }
}

impl Drop for Club {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

fn header<'a>(response: &'a str, name: &str) -> &'a str {
    let value = response.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "));
    value.unwrap_or_else(|| panic!("no {name} in {response}"))
}

async fn until<T>(what: &str, look: impl AsyncFn() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = look().await {
            return found;
        }
        assert!(start.elapsed() < PATIENCE, "waited in vain for: {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_membership_application_holds_an_election_across_a_restart() {
    let port = free_ports(1);
    let site = format!("http://127.0.0.1:{port}");
    let builder = Server::builder().demo().configure_network(|network| network.authorities = Some(1));
    let server = builder.listen((Ipv4Addr::LOCALHOST, 0)).private_webhooks(true).return_urls([&site]).start().await.unwrap();
    let client = || Client::new(server.public_url().unwrap()).unwrap().pin(server.genesis().digest());

    let admin = client();
    assert!(matches!(admin.sign_in("admin@example.com", "adminpass").await.unwrap(), SignIn::Done(_)));
    let documented: Vec<_> = CLUB_PAGE.split_once("--scope ").unwrap().1.split_once(')').unwrap().0.split(',').collect();
    let scopes = TokenScope::ALL.iter().copied().filter(|scope| documented.contains(&scope.as_str())).collect();
    let token = admin.create_token(&NewToken { name: "Club".to_owned(), scopes, days: 1 }).await.unwrap().token.unwrap();

    let vote = async |club: &Club, number: &str, name: &str| {
        let link = header(&club.visit_as(number, "/vote"), "location").to_owned();
        let code = BTreeMap::from([("code", link.split_once('#').unwrap().1)]);
        let back: BTreeMap<String, String> =
            client().request(Method::POST, "/auth/link/return").auth(Auth::None).json(&code).fetch().await.unwrap();
        assert_eq!(back["return_to"], format!("{site}/"));
        let outcome = client().with_link(&link).await.unwrap().vote([Choice::one(name)]).await.unwrap();
        assert!(matches!(outcome, Outcome::Recorded(_)));
        link.parse::<Link>().unwrap().election
    };

    let folder = tempfile::tempdir().unwrap();
    let members = folder.path().join("members");
    std::fs::write(&members, "1, Rowing, Ann <b>Lee</b>\n2, Rowing, Ben\n3, Sailing, Cem\n4, Sailing, Dee\n").unwrap();
    let club = Club::start(&server, &token, &members, port);
    let page = club.page_with("Vote for the board").await;
    assert!(page.contains("Hello, Ann &lt;b&gt;Lee&lt;/b&gt;.") && !page.contains("<b>"), "{page}");
    assert_eq!(header(&club.request("GET /vote", "", ""), "location"), "/");
    let first = vote(&club, "1", "Bob").await;
    let replacement = server.office().election(first).replace(&NewReplacement::new("A mistake")).await.unwrap();
    replacement.open().await.unwrap();
    let id = vote(&club, "1", "Ada").await;
    assert_eq!(id, replacement.id());

    // Dee leaves and Eve joins while the application is down.
    drop(club);
    std::fs::write(&members, "1, Rowing, Ann Lee\n2, Rowing, Ben\n3, Sailing, Cem\n5, Sailing, Eve\n").unwrap();
    let club = Club::start(&server, &token, &members, port);
    assert!(club.visit_as("5", "/vote").contains("not on this election's list"));
    assert_eq!([vote(&club, "2", "Bob").await, vote(&club, "3", "Ada").await], [id, id]);

    let now = voting_client::system::now();
    let body = format!(r#"{{"type":"election.result_published","timestamp":"{now}","data":{{"election":"{id}"}}}}"#);
    let seconds = now.as_millis() / 1_000;
    let signature = Secret::generate().unwrap().sign("msg_1", seconds, body.as_bytes());
    let forged = format!("webhook-id: msg_1\r\nwebhook-timestamp: {seconds}\r\nwebhook-signature: {signature}\r\n");
    assert!(club.request("POST /webhook", &forged, &body).contains("401 Unauthorized"));

    let (office, webhooks) = (server.office(), server.office().webhooks());
    let listed = webhooks.list().await.unwrap();
    assert_eq!(listed.len(), 1, "a restart adds no second webhook");
    let other = office.create(Draft::new("Other").question(Question::motion("Buy a boat")).open_ballots()).await.unwrap();
    other.enrol(["ann@example.org"]).await.unwrap();
    other.open().await.unwrap();
    other.cancel("A mistake").await.unwrap();
    let cancelled = until("the other election's cancellation is delivered", async || {
        let mut deliveries = webhooks.deliveries(&listed[0].id).await.unwrap().into_iter();
        deliveries.find(|one| one.payload.kind == "election.cancelled" && one.state == WebhookDeliveryState::Delivered)
    })
    .await;
    let repeated = webhooks.retry(&listed[0].id, cancelled.number).await.unwrap();
    assert_eq!(repeated.last_attempt.unwrap().status, Some(204));
    club.page_with("Vote for the board").await;

    // With so few voters, the result is held back.
    office.election(id).close().await.unwrap();
    assert!(!club.page_with("waiting for an organiser").await.contains("Ada"));
    office.election(id).publish_result().await.unwrap();
    club.page_with("We have verified this result.<br>Chair: Ada is elected. Votes: Ada 2, Bob 1.").await;

    drop(club);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_membership_application_does_not_start_with_another_servers_genesis() {
    let server = Server::builder().listen((Ipv4Addr::LOCALHOST, 0)).start().await.unwrap();
    let mut command = Command::new(path_of("membership_app"));
    command.args([concat!(env!("CARGO_MANIFEST_DIR"), "/club.txt"), "0"]);
    command.env("VOTING_URL", server.public_url().unwrap()).env("VOTING_TOKEN", "unused").env("VOTING_GENESIS", "ab".repeat(32));
    let said = String::from_utf8(command.output().unwrap().stderr).unwrap();
    assert!(said.contains("not the published one"), "{said}");
    server.shutdown().await.unwrap();
}
