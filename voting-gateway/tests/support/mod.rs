//! A gateway on an in-memory network, with an HTTP client for it.

mod accounts;
pub(crate) mod backup;
pub(crate) mod described;
pub(crate) mod dovecot;
pub(crate) mod hand_clock;
pub(crate) mod held;
pub(crate) mod intercepted;
pub(crate) mod lagging;
pub(crate) mod live;
pub(crate) mod mail_provider;
pub(crate) mod mailing;
pub(crate) mod passkey;
pub(crate) mod provider;
mod queued;
pub(crate) mod receiver;
pub(crate) mod site;
pub(crate) mod sitting;
pub(crate) mod straggler;
mod voters;

use std::net::SocketAddr;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::{Method, Response, StatusCode};
use reqwest_middleware::{ClientBuilder, ClientWithMiddleware, RequestBuilder};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use voting_client::{Client, Office};
use voting_cluster::{Embedded, EmbeddedConfig};
use voting_core::ballot::{Ballot, Selection, SignedBallot};
use voting_core::codec::Canonical as _;
use voting_core::crypto::SigningKey;
use voting_core::ids::PartitionId;
use voting_core::seams::ManualClock;
use voting_core::state::ElectionState;
pub(crate) use voting_core::testing::key as key_of;
use voting_gateway::mail::Post;
use voting_gateway::{Backend, Config, GatewayState, Limits, Role, Server};

use self::described::Description;
use self::mailing::{PUBLIC_URL, until};
use self::site::text;

/// Address, password, role.
pub(crate) const PEOPLE: [(&str, &str, Role); 4] = [
    ("admin@example.com", "adminpass", Role::Admin),
    ("alice@example.com", "alicepass", Role::Voter),
    ("bob@example.com", "bobpass", Role::Voter),
    ("carol@example.com", "carolpass", Role::Voter),
];

/// A wait that reaches this timeout indicates a stall.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

pub(crate) struct Gateway {
    pub(crate) address: SocketAddr,
    pub(crate) network: Embedded,
    pub(crate) state: GatewayState,
    /// Checks every response against the OpenAPI description.
    pub(crate) http: ClientWithMiddleware,
    running: Server,
}

/// Serves a gateway on a free port.
async fn listen(state: GatewayState) -> (SocketAddr, Server) {
    let server = Server::run(state, Some(TcpListener::bind("127.0.0.1:0").await.unwrap()));
    (server.address().unwrap(), server)
}

/// One more gateway of a network, with the same store.
pub(crate) struct Another {
    pub(crate) address: SocketAddr,
    running: Server,
}

impl Another {
    pub(crate) async fn stop(self) {
        self.running.shutdown().await.unwrap();
    }
}

/// Returns a configuration with limits that tests do not reach.
pub(crate) fn roomy() -> Config {
    let limits = Limits { logins_per_account: 1_000, logins_per_address: 10_000, ballots_per_voter: 10_000, ..Limits::default() };
    Config { limits, secure_cookies: false, ..Config::default() }
}

impl Gateway {
    pub(crate) async fn start() -> Self {
        Self::with(roomy(), |_| {}).await
    }

    /// Starts a gateway, and returns it with the administrator's access token.
    pub(crate) async fn with_admin() -> (Self, String) {
        let gateway = Self::start().await;
        let admin = gateway.login("admin").await;
        (gateway, admin)
    }

    /// Like [`Self::with_admin`], with four authorities.
    pub(crate) async fn four_with_admin() -> (Self, String) {
        let gateway = Self::with_four_authorities(roomy(), |_| {}).await;
        let admin = gateway.login("admin").await;
        (gateway, admin)
    }

    /// Starts a gateway whose clock stands at this time until the test advances it. The authorities keep their own clock.
    pub(crate) async fn at_time(time: &str) -> (Self, Arc<ManualClock>) {
        let clock = Arc::new(ManualClock::new(time.parse().unwrap()));
        let gateway = Self::with(roomy(), |backend| backend.clock = Arc::clone(&clock) as _).await;
        (gateway, clock)
    }

    pub(crate) async fn with(config: Config, change: impl FnOnce(&mut Backend)) -> Self {
        Self::with_post(config, Post::default(), change).await
    }

    /// Starts a gateway that sends mail.
    pub(crate) async fn with_post(config: Config, post: Post, change: impl FnOnce(&mut Backend)) -> Self {
        Self::with_post_on(config, change, |_| post).await
    }

    /// Starts a gateway that keeps its mail in the outbox.
    pub(crate) async fn with_outbox(change: impl FnOnce(&mut Backend)) -> Self {
        let post = |backend: &Backend| Post::to_outbox(PUBLIC_URL.into(), Arc::clone(&backend.store), Arc::clone(&backend.clock));
        Self::with_post_on(roomy(), change, post).await
    }

    /// Starts a gateway whose mail configuration depends on its backend.
    pub(crate) async fn with_post_on(
        config: Config,
        change: impl FnOnce(&mut Backend),
        post: impl FnOnce(&Backend) -> Post,
    ) -> Self {
        Self::with_state(|mut backend| {
            change(&mut backend);
            let post = post(&backend);
            GatewayState::with_post(backend, config, post)
        })
        .await
    }

    /// Starts the gateway that `state` builds on a new network of one authority.
    pub(crate) async fn with_state(state: impl FnOnce(Backend) -> GatewayState) -> Self {
        Self::on_network(EmbeddedConfig { authorities: Some(1), ..EmbeddedConfig::default() }, state).await
    }

    /// Like [`Self::with`], for tests in which it matters that several authorities must agree.
    pub(crate) async fn with_four_authorities(config: Config, change: impl FnOnce(&mut Backend)) -> Self {
        Self::on_network(EmbeddedConfig::default(), |mut backend| {
            change(&mut backend);
            GatewayState::new(backend, config)
        })
        .await
    }

    /// Like [`Self::with_state`], on a network with this configuration.
    pub(crate) async fn on_network(network: EmbeddedConfig, state: impl FnOnce(Backend) -> GatewayState) -> Self {
        let gateway = Self::without_accounts(network, state).await;
        accounts::store_people(gateway.state.backend().store.as_ref()).await;
        gateway
    }

    /// Like [`Self::on_network`], but it creates no accounts.
    pub(crate) async fn without_accounts(network: EmbeddedConfig, state: impl FnOnce(Backend) -> GatewayState) -> Self {
        Self::beside(Embedded::start(network).await.unwrap(), state).await
    }

    /// Like [`Self::without_accounts`], on a network that already runs.
    pub(crate) async fn beside(network: Embedded, state: impl FnOnce(Backend) -> GatewayState) -> Self {
        let backend = Backend { clock: Arc::clone(network.clock()), ..Backend::of(&network) };
        let state = state(backend);
        let (address, running) = listen(state.clone()).await;
        let url = format!("http://{address}").parse().unwrap();
        let http = voting_client::transport::with_tls(reqwest::Client::builder(), &url).timeout(PATIENCE).build().unwrap();
        let http = ClientBuilder::new(http).with(Description).build();
        Self { address, network, state, http, running }
    }

    /// One more gateway of this network.
    pub(crate) async fn another(&self, change: impl FnOnce(&mut Backend)) -> Another {
        self.another_with_post(Post::default(), change).await
    }

    /// Starts another gateway that sends mail.
    pub(crate) async fn another_with_post(&self, post: Post, change: impl FnOnce(&mut Backend)) -> Another {
        let mut backend = self.state.backend().clone();
        change(&mut backend);
        let (address, running) = listen(GatewayState::with_post(backend, roomy(), post)).await;
        Another { address, running }
    }

    pub(crate) async fn stop(self) {
        drop(self.http);
        self.running.shutdown().await.unwrap();
        self.network.shutdown().await.unwrap();
    }

    pub(crate) fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.address)
    }

    /// Returns a client that is not signed in.
    pub(crate) fn client(&self) -> Client {
        Client::new(self.url("")).unwrap()
    }

    pub(crate) fn office(&self, token: impl Into<String>) -> Office {
        self.client().with_token(token).office()
    }

    /// Returns the main chain's state of an election.
    pub(crate) fn election(&self, id: impl ToString) -> Arc<ElectionState> {
        Arc::clone(self.network.replica().state().election(id.to_string().parse().unwrap()).unwrap())
    }

    pub(crate) async fn send(&self, method: Method, path: &str, token: Option<&str>, body: Option<Value>) -> Response {
        self.send_to(self.address, method, path, token, body).await
    }

    async fn send_to(&self, to: SocketAddr, method: Method, path: &str, token: Option<&str>, body: Option<Value>) -> Response {
        let mut request = self.http.request(method, format!("http://{to}{path}"));
        if let Some(token) = token {
            request = request.bearer_auth(token);
        }
        if let Some(body) = body {
            request = request.json(&body);
        }
        request.send().await.unwrap()
    }

    /// Sends a request, and returns the status and the JSON body.
    pub(crate) async fn ask(&self, method: Method, path: &str, token: Option<&str>, body: Option<Value>) -> (u16, Value) {
        self.ask_at(self.address, method, path, token, body).await
    }

    /// Sends a request to a specific gateway.
    pub(crate) async fn ask_at(
        &self,
        at: SocketAddr,
        method: Method,
        path: &str,
        token: Option<&str>,
        body: Option<Value>,
    ) -> (u16, Value) {
        answer_of(self.send_to(at, method, path, token, body).await).await
    }

    pub(crate) async fn get(&self, path: &str, token: Option<&str>) -> (u16, Value) {
        self.ask(Method::GET, path, token, None).await
    }

    pub(crate) async fn post(&self, path: &str, token: Option<&str>, body: Value) -> (u16, Value) {
        self.ask(Method::POST, path, token, Some(body)).await
    }

    /// Takes one of an election's steps that need no details, such as `open` or `close`.
    pub(crate) async fn step(&self, id: &str, step: &str, token: &str) -> (u16, Value) {
        self.post(&format!("/elections/{id}/{step}"), Some(token), json!({})).await
    }

    pub(crate) async fn post_csv(&self, path: &str, token: &str, csv: impl Into<reqwest::Body>) -> (u16, Value) {
        answer_to(self.http.post(self.url(path)).bearer_auth(token).header("content-type", "text/csv").body(csv)).await
    }

    /// Sends a request that must succeed, and returns the answer. A null body is none.
    pub(crate) async fn ok(&self, method: Method, path: &str, token: &str, body: Value) -> Value {
        let (status, answer) = self.ask(method, path, Some(token), Some(body).filter(|body| !body.is_null())).await;
        assert!(status < 300, "{path}: {status} {answer}");
        answer
    }

    /// Waits for a mail in the outbox whose subject has these words, and returns its text.
    pub(crate) async fn mail_to(&self, admin: &str, to: &str, subject: &str) -> String {
        let look = async || {
            let outbox = self.ok(Method::GET, "/outbox", admin, Value::Null).await;
            let is_wanted = |mail: &&Value| mail["to"] == to && text(&mail["subject"]).contains(subject);
            outbox["mails"].as_array().unwrap().iter().find(is_wanted).map(|mail| text(&mail["id"]))
        };
        let path = format!("/outbox/{}", until(subject, look).await);
        text(&self.ok(Method::GET, &path, admin, Value::Null).await["text"])
    }

    /// Announces a draft, and asserts that its check has foretold the answer.
    pub(crate) async fn publish_checked(&self, to: SocketAddr, id: &str, token: &str) -> (u16, Value) {
        let (status, check) = self.ask_at(to, Method::GET, &format!("/elections/{id}/announcement"), Some(token), None).await;
        assert_eq!(status, 200, "{check}");
        let path = format!("/elections/{id}/publish");
        let (status, answer) = self.ask_at(to, Method::POST, &path, Some(token), Some(json!({}))).await;
        if status == 200 {
            assert!(check["refusal"].is_null(), "{check}");
        } else {
            for key in ["code", "detail", "field"] {
                assert_eq!(check["refusal"][key], answer[key], "{check}");
            }
        }
        (status, answer)
    }

    pub(crate) async fn login(&self, name: &str) -> String {
        let (email, password, _) = PEOPLE.iter().find(|(email, ..)| email.starts_with(name)).unwrap();
        let session = expect_status(200, self.post("/auth/login", None, json!({"email": email, "password": password})).await);
        session["access_token"].as_str().unwrap().to_owned()
    }

    /// An election with alice and bob on its roll, opened by hand. Returns its id.
    pub(crate) async fn open(&self, admin: &str, change: impl FnOnce(&mut Value)) -> String {
        let id = self.announce(admin, change).await;
        assert_eq!(expect_status(200, self.step(&id, "open", admin).await)["phase"], "open");
        id
    }

    /// Puts voters with keys of their own on a draft's roll, and opens the election.
    pub(crate) async fn open_with_credentials(&self, admin: &str, id: &str, credentials: &[Value]) {
        // A request's size is limited.
        for some in credentials.chunks(800) {
            expect_status(200, self.post(&format!("/elections/{id}/credentials"), Some(admin), json!({"credentials": some})).await);
        }
        self.publish_and_open(admin, id).await;
    }

    /// Opens an election whose voters have the keys with these numbers. Returns its id.
    pub(crate) async fn open_with_keys(&self, admin: &str, numbers: Range<u64>) -> String {
        let id = self.draft(admin, |_| {}).await;
        let credentials: Vec<_> = numbers.map(|n| json!({"label": format!("seat-{n}"), "key": key_of(n).public()})).collect();
        self.open_with_credentials(admin, &id, &credentials).await;
        id
    }

    pub(crate) async fn publish_and_open(&self, admin: &str, id: &str) {
        for step in ["publish", "open"] {
            expect_status(200, self.step(id, step, admin).await);
        }
    }

    pub(crate) async fn announce(&self, admin: &str, change: impl FnOnce(&mut Value)) -> String {
        let id = self.draft(admin, change).await;
        let voters = json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com", "weight": 2}]});
        let (status, added) = self.post(&format!("/elections/{id}/voters"), Some(admin), voters).await;
        assert_eq!((status, &added["total"]), (200, &json!(2)), "{added}");
        assert_eq!(expect_status(200, self.step(&id, "publish", admin).await)["phase"], "scheduled");
        id
    }

    pub(crate) async fn draft(&self, admin: &str, change: impl FnOnce(&mut Value)) -> String {
        let mut new = new_election();
        change(&mut new);
        let (status, election) = self.post("/elections", Some(admin), new).await;
        assert_eq!((status, election["phase"].as_str()), (201, Some("draft")), "{election}");
        election["id"].as_str().unwrap().to_owned()
    }

    pub(crate) async fn certify(&self, id: &str, token: &str, key: &SigningKey) {
        expect_status(201, self.post(&format!("/elections/{id}/key"), Some(token), json!({"key": key.public().to_string()})).await);
    }

    /// A ballot for an election as the server describes it.
    pub(crate) async fn ballot(&self, id: &str, key: &SigningKey, sequence: u32, selections: Vec<Selection>) -> SignedBallot {
        self.unsigned(id, key, sequence, selections).sign(key)
    }

    pub(crate) fn unsigned(&self, id: &str, key: &SigningKey, sequence: u32, selections: Vec<Selection>) -> Ballot {
        let id = id.parse().unwrap();
        let state = self.network.chain(PartitionId::of_election(id)).unwrap().replica.state();
        let election = state.election(id).unwrap();
        Ballot { election: election.id(), context: election.context(), voter: key.public(), sequence, selections }
    }

    /// Signs a ballot and casts it.
    pub(crate) async fn vote(&self, id: &str, key: &SigningKey, sequence: u32, selections: Vec<Selection>) -> (u16, Value) {
        self.cast(id, &self.ballot(id, key, sequence, selections).await).await
    }

    /// Signs in as one of [`PEOPLE`], has a key certified, and casts a first ballot with it.
    pub(crate) async fn vote_as(&self, id: &str, name: &str, key: &SigningKey, selections: Vec<Selection>) -> Value {
        self.certify(id, &self.login(name).await, key).await;
        expect_status(201, self.vote(id, key, 1, selections).await)
    }

    pub(crate) async fn cast(&self, id: &str, ballot: &SignedBallot) -> (u16, Value) {
        self.cast_bytes(id, &ballot.to_canonical()).await
    }

    pub(crate) async fn cast_bytes(&self, id: &str, bytes: &[u8]) -> (u16, Value) {
        self.ask(Method::PUT, &format!("/votes/{id}"), None, Some(json!({"ballot": STANDARD.encode(bytes)}))).await
    }

    /// Returns the numbers of voters who voted, of ballots and of certified voters. A refused request must not change them.
    pub(crate) fn counts(&self, id: &str) -> (u64, u64, u64) {
        let election = self.election(id);
        (election.voted(), election.ballots(), election.certified())
    }

    /// Returns the weight that each option of the first question has.
    pub(crate) fn tally(&self, id: impl ToString) -> Vec<u64> {
        self.election(id).tally().unwrap().0[0].options.clone()
    }

    /// Sends raw bytes, and reads until the server closes the connection.
    pub(crate) async fn raw(&self, bytes: &[u8]) -> String {
        let mut stream = TcpStream::connect(self.address).await.unwrap();
        let _ = stream.write_all(bytes).await; // the server may refuse before it has read everything
        read_all(&mut stream).await
    }
}

/// Like [`Gateway::ask`], for a request with headers or a body of its own.
pub(crate) async fn answer_to(request: RequestBuilder) -> (u16, Value) {
    answer_of(request.send().await.unwrap()).await
}

async fn answer_of(response: Response) -> (u16, Value) {
    let status = response.status().as_u16();
    if status >= 400 {
        return (status, problem_of(response).await);
    }
    let text = response.text().await.unwrap();
    (status, serde_json::from_str(&text).unwrap_or(Value::Null))
}

/// Asserts the status and the code of a refusal, and returns the problem.
#[track_caller]
pub(crate) fn expect_problem(expected: u16, code: &str, (status, problem): (u16, Value)) -> Value {
    assert_eq!((status, problem["code"].as_str()), (expected, Some(code)), "{problem}");
    problem
}

/// Asserts the status of an answer, and returns its body.
#[track_caller]
pub(crate) fn expect_status(expected: u16, (status, body): (u16, Value)) -> Value {
    assert_eq!(status, expected, "{body}");
    body
}

#[track_caller]
pub(crate) fn assert_refused<T>(outcome: voting_client::Result<T>, code: &str, words: &str) {
    let Err(error) = outcome else { panic!("it succeeds, but should fail with {code}") };
    assert!(error.has_code(code) && error.to_string().contains(words), "{error:?}");
}

/// Returns the error of announcing a draft, and asserts that its check has foretold it.
pub(crate) async fn foretold_refusal(election: &voting_client::office::Election) -> voting_client::Error {
    let refusal = election.check_announcement().await.unwrap().refusal.unwrap();
    let error = election.publish().await.unwrap_err();
    assert!(error.has_code(&refusal.code), "{error}, but the check said {refusal:?}");
    error
}

pub(crate) async fn read_all(stream: &mut TcpStream) -> String {
    let mut answer = Vec::new();
    let mut buffer = [0; 4096];
    tokio::time::timeout(PATIENCE, async {
        while let Ok(1..) = stream.read(&mut buffer).await.inspect(|read| answer.extend_from_slice(&buffer[..*read])) {}
    })
    .await
    .expect("the server ends the connection");
    String::from_utf8_lossy(&answer).into_owned()
}

/// Parses a problem response, and checks the parts common to all problems.
pub(crate) async fn problem_of(response: Response) -> Value {
    let (status, headers) = (response.status(), response.headers().clone());
    let header = |name: &str| headers.get(name).map(|value| value.to_str().unwrap().to_owned()).unwrap_or_default();
    let text = response.text().await.unwrap();
    assert_eq!(header("content-type"), "application/problem+json", "{status}: {text}");
    let problem: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(problem["type"], "about:blank");
    assert_eq!(problem["status"], status.as_u16());
    for field in ["code", "title", "detail", "request_id"] {
        assert!(!problem[field].as_str().unwrap_or_default().is_empty(), "{field}: {text}");
    }
    assert_eq!(problem["request_id"].as_str().unwrap(), header("x-request-id"));
    assert_eq!(header("x-content-type-options"), "nosniff");
    assert!(header("content-security-policy").contains("default-src 'self'"));
    for internal in ["panicked", ".rs:", "/home/", "/root/", "src/", "voting_core::", "serde_json"] {
        assert!(!text.contains(internal), "{internal} in {text}");
    }
    if matches!(status, StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE) {
        assert!(header("retry-after").parse::<u64>().unwrap() >= 1);
    }
    if status == StatusCode::UNAUTHORIZED {
        assert_eq!(header("www-authenticate"), "Bearer");
    }
    problem
}

pub(crate) fn new_election() -> Value {
    json!({
        "title": "Board", "start_date": "2026-01-01T00:00:00Z", "end_date": "2099-01-01T00:00:00Z",
        "candidates": ["Ada", "Grace", "Alan"], "timing": "officer", "secrecy": "open", "results": "voters"
    })
}

/// Gives a new election these questions in place of its candidates.
pub(crate) fn asking(contests: Value) -> impl FnOnce(&mut Value) {
    |new| {
        new.as_object_mut().unwrap().remove("candidates");
        new["contests"] = contests;
    }
}

pub(crate) fn marks(places: &[u16]) -> Vec<Selection> {
    vec![Selection::Marks(places.to_vec())]
}
