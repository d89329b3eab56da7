//! Measures importing a large membership list and mailing its voters.
//!
//! Run `cargo build --release --bin voting`, then
//! `cargo run --release -p voting-gateway --features testing --example office_speed [VOTERS] [MAILS]`.
//!
//! The server is a separate `voting serve` process with its ledgers on disk, and the mail server is local. Each figure has a
//! baseline: the CSV library, the store or the mail library alone in a loop. The memory figures need Linux.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

#[path = "meeting_speed/served.rs"]
mod served;

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use lettre::address::Envelope;
use lettre::message::MultiPart;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use reqwest::{Client, Method, RequestBuilder};
use serde_json::{Value, json};
use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_core::seams::store::MAX_BATCH_OPS;
use voting_core::seams::{Condition, KeyClass, Op, Store as _, StoreKey};
use voting_gateway::mail::Security;
use voting_gateway::testing::smtp::{MailServer, Treatment};

use served::{Served, process_figure};

const MEGABYTE: f64 = 1_048_576.0;
/// How often to poll a mailing.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

#[tokio::main]
async fn main() {
    let mut numbers = std::env::args().skip(1).map(|number| number.parse::<usize>().expect("VOTERS and MAILS are numbers"));
    let (voters, mails) = (numbers.next().unwrap_or(50_000), numbers.next().unwrap_or(10_000));
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
    let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if already installed

    let list = membership_list(voters);
    println!("{voters} voters in a CSV file of {:.1} MB\n", list.len() as f64 / 1e6);
    println!("{:<22} {:>9} {:>12} {:>24}", "list", "seconds", "memory", "");
    let (csv, store) = (read_by_library(&list, voters), write_directly(voters).await);
    let server = Server::start("").await;
    let id = server.election().await;
    for (name, path, peer, alone) in [("preview", "/preview", "the csv library", csv), ("import", "", "the store alone", store)] {
        let before = server.memory_from_here();
        let started = Instant::now();
        let request = server.request(Method::POST, &format!("/elections/{id}/voters{path}"));
        let answer = answered(request.header("content-type", "text/csv").body(list.clone())).await;
        let took = started.elapsed().as_secs_f64();
        assert_eq!(answer["added"], voters, "{answer}");
        let (grown, peak) = server.grown_since(before);
        println!("{name:<22} {took:>9.2} {grown:>+9.0} MB   {:>24}", format!("{peer}: {alone:.2} s"));
        println!("{:<22} {:>9} {peak:>+9.0} MB at the peak", "", "");
    }
    drop(server);

    let writes = write_one_by_one().await;
    println!(
        "\n{mails} invitations, each noted on disk before the next goes out; the store alone: {writes:.0} writes/s, one by one\n"
    );
    println!("{:<22} {:>9} {:>12} {:>24}", "mail server", "mails/s", "memory", "");
    for (name, security) in [("in clear", Security::None), ("after STARTTLS", Security::Starttls), ("with TLS", Security::Tls)] {
        let post = MailServer::with(security, |_, _| Treatment::Take);
        // With implicit TLS the library cannot disable Nagle's algorithm, so the baseline uses STARTTLS.
        let peer = if security == Security::Tls { &MailServer::start() } else { &post };
        let alone = send_by_library(peer, mails).await;
        let before_ours = post.taken().len();
        let server = Server::start(&settings(&post)).await;
        let id = server.election().await;
        let list = server.request(Method::POST, &format!("/elections/{id}/voters"));
        answered(list.header("content-type", "text/csv").body(membership_list(mails))).await;
        answered(server.request(Method::POST, &format!("/elections/{id}/publish")).json(&json!({}))).await;
        let (before, started) = (server.memory_from_here(), Instant::now());
        let mailings = format!("/elections/{id}/mailings");
        answered(server.request(Method::POST, &mailings).json(&json!({"kind": "invitation"}))).await;
        while answered(server.request(Method::GET, &format!("{mailings}/1?limit=1"))).await["mailing"]["state"] != "done" {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let speed = mails as f64 / started.elapsed().as_secs_f64();
        assert_eq!(post.taken().len() - before_ours, mails);
        let (grown, peak) = server.grown_since(before);
        println!("{name:<22} {speed:>9.0} {grown:>+9.0} MB   {:>24}", format!("lettre in a loop: {alone:.0}/s"));
        println!("{:<22} {:>9} {peak:>+9.0} MB at the peak", "", "");
    }
}

/// A list as spreadsheets export it.
fn membership_list(voters: usize) -> String {
    let mut list = "Member no.;First name;Last name;E-mail;City\r\n".to_owned();
    for number in 0..voters {
        let _ = write!(list, "{};Jörg {number};Müller;member-{number}@example.org;Example City\r\n", 100_000 + number);
    }
    list
}

fn read_by_library(list: &str, voters: usize) -> f64 {
    let started = Instant::now();
    let mut reader = csv::ReaderBuilder::new().delimiter(b';').from_reader(list.as_bytes());
    assert_eq!(reader.records().map(|record| record.unwrap().len()).sum::<usize>(), 5 * voters);
    started.elapsed().as_secs_f64()
}

/// Baseline: writes the same number and size of records directly to the store, in maximal batches.
async fn write_directly(voters: usize) -> f64 {
    let folder = tempfile::tempdir().unwrap();
    let store = RedbStore::open(folder.path().join("store"), Arc::new(SystemClock::new())).unwrap();
    let record = |number: usize| {
        let name = format!("Jörg {number} Müller");
        let record = json!({"label": (100_000 + number).to_string(), "name": name, "weight": 1, "key": null, "email": format!("member-{number}@example.org")});
        let key = StoreKey::new("roll", KeyClass::Account, format!("voter:{number:064x}")).unwrap();
        Op::Put { key, value: record.to_string().into_bytes(), condition: Condition::Absent, expires_in: None }
    };
    let started = Instant::now();
    for first in (0..voters).step_by(MAX_BATCH_OPS) {
        store.batch((first..voters.min(first + MAX_BATCH_OPS)).map(record).collect()).await.unwrap();
    }
    started.elapsed().as_secs_f64()
}

/// Baseline: sends similar mails over one connection. Returns mails per second.
async fn send_by_library(post: &MailServer, mails: usize) -> f64 {
    let settings = post.settings();
    let (server, port) = (settings.server.clone(), settings.port.unwrap());
    let tls = settings.ca_file.map(|path| {
        let certificate = Certificate::from_pem(&fs::read(path).unwrap()).unwrap();
        TlsParameters::builder(server.clone()).add_root_certificate(certificate).build().unwrap()
    });
    let hello = ClientId::Domain("example.org".to_owned());
    // Disable Nagle's algorithm, or every mail would wait 40 ms for a delayed ACK.
    let stream = tokio::net::TcpStream::connect((server.as_str(), port)).await.unwrap();
    stream.set_nodelay(true).unwrap();
    let mut connection = AsyncSmtpConnection::connect_with_transport(Box::new(stream), &hello).await.unwrap();
    if let Some(tls) = tls {
        connection.starttls(tls, &hello).await.unwrap();
    }
    let password = fs::read_to_string(settings.password_file.unwrap()).unwrap().trim_end().to_owned();
    connection.auth(DEFAULT_MECHANISMS, &Credentials::new(settings.user.unwrap(), password)).await.unwrap();
    let text = "Hello, please vote. This is your link, for you alone: https://vote.example.org/vote/0#0\n".repeat(8);
    let started = Instant::now();
    for number in 0..mails {
        let to = format!("member-{number}@example.org");
        let body = MultiPart::alternative_plain_html(text.clone(), format!("<p>{text}</p>"));
        let message = lettre::Message::builder().from("votes@example.org".parse().unwrap()).to(to.parse().unwrap());
        let message = message.subject("Board election").multipart(body).unwrap();
        let envelope = Envelope::new(Some("votes@example.org".parse().unwrap()), vec![to.parse().unwrap()]).unwrap();
        connection.send(&envelope, &message.formatted()).await.unwrap();
    }
    mails as f64 / started.elapsed().as_secs_f64()
}

/// Baseline: writes records sequentially. Returns records per second.
async fn write_one_by_one() -> f64 {
    const WRITES: usize = 500;
    let folder = tempfile::tempdir().unwrap();
    let store = RedbStore::open(folder.path().join("store"), Arc::new(SystemClock::new())).unwrap();
    let started = Instant::now();
    for number in 0..WRITES {
        let key = StoreKey::new("mail", KeyClass::Account, format!("voter:{number:064x}")).unwrap();
        store.put(key, vec![b'x'; 1_000], Condition::Absent, None).await.unwrap();
    }
    WRITES as f64 / started.elapsed().as_secs_f64()
}

fn settings(post: &MailServer) -> String {
    let settings = post.settings();
    let path = |name: &str, path: Option<PathBuf>| path.map_or_else(String::new, |path| format!("{name} = {path:?}\n"));
    format!(
        "[mail]\nserver = {:?}\nport = {}\nsecurity = \"{}\"\nuser = {:?}\nsender = {:?}\nper_minute = 4000000000\n{}{}",
        settings.server,
        settings.port.unwrap(),
        json!(settings.security).as_str().unwrap(),
        settings.user.unwrap(),
        settings.sender,
        path("password_file", settings.password_file),
        path("ca_file", settings.ca_file),
    )
}

/// The server of an organisation, and its first administrator.
struct Server {
    served: Served,
    http: Client,
}

impl Server {
    async fn start(settings: &str) -> Self {
        Self { served: Served::start(&[], settings).await, http: Client::new() }
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http.request(method, format!("{}{path}", self.served.url)).bearer_auth(&self.served.token)
    }

    /// Creates a draft with one question and manual timing.
    async fn election(&self) -> String {
        let new = json!({
            "title": "Board", "candidates": ["Ada", "Ben"], "timing": "officer", "secrecy": "open",
            "start_date": "2040-01-01T08:00:00Z", "end_date": "2040-01-08T08:00:00Z",
        });
        answered(self.request(Method::POST, "/elections").json(&new)).await["id"].as_str().unwrap().to_owned()
    }

    /// Returns a memory figure of the process from `/proc`, in bytes.
    fn status_bytes(&self, name: &str) -> f64 {
        process_figure(self.served.process_id(), "status", name) as f64 * 1_024.0
    }

    /// Returns the current memory use in bytes, and resets the peak.
    fn memory_from_here(&self) -> f64 {
        let _ = fs::write(format!("/proc/{}/clear_refs", self.served.process_id()), "5"); // not every kernel has it
        self.status_bytes("VmRSS")
    }

    /// Returns the current and the peak growth in megabytes.
    fn grown_since(&self, before: f64) -> (f64, f64) {
        ((self.status_bytes("VmRSS") - before) / MEGABYTE, (self.status_bytes("VmHWM") - before) / MEGABYTE)
    }
}

async fn answered(request: RequestBuilder) -> Value {
    let response = request.send().await.unwrap();
    let status = response.status();
    let text = response.text().await.unwrap();
    assert!(status.is_success(), "{status}: {text}");
    serde_json::from_str(&text).unwrap()
}
