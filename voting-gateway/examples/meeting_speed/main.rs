//! Measures how long a hall waits in a meeting: for the question on every phone, and for the result on the projector.
//!
//! Run `cargo build --release --bin voting`, then `cargo run --release -p voting-gateway --example meeting_speed [MEMBERS]…`.
//!
//! The network is a separate `voting dev` process with its ledgers on disk. Every member keeps a connection open, all from one
//! address. [`hall`] says what the figures and their baselines are.
//!
//! Without arguments, it then measures what a [partner] adds. With the argument `partner`, it measures only that.
//! The argument `disk` measures what a meeting writes to [disk], and `small` holds a whole meeting on a [small] server.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

mod broadcast;
mod delay;
mod disk;
mod hall;
mod kind;
mod partner;
mod probe;
mod served;
mod small;

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, stream};
use serde_json::Value;
use voting_client::audit::Extent;
use voting_client::meeting::MeetingChanges;
use voting_client::office::{Meeting, MeetingVote, VoteDraft};
use voting_client::sign_in::SignIn;
use voting_client::{Client, MeetingDraft, Office, Question, Voter};
use voting_core::ElectionId;

/// Members who check in or cast at the same time. Neither is measured.
const AT_ONCE: usize = 128;
/// The time that phones get to connect before the chair opens a vote.
const SETTLING_TIME: Duration = Duration::from_secs(2);

/// The phones share the server's cores, and would spend a quarter of their time in the system's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[tokio::main]
async fn main() {
    match std::env::args().skip(1).collect::<Vec<_>>().as_slice() {
        [] => {
            hall::measure(vec![300, 3_000]).await;
            println!();
            partner::measure().await;
        }
        [part] if part == "disk" => disk::measure().await,
        [part] if part == "small" => small::measure().await,
        [part] if part == broadcast::ARGUMENT => broadcast::serve().await,
        [part] if part == "partner" => partner::measure().await,
        sizes => hall::measure(sizes.iter().map(|size| size.parse().expect("MEMBERS is a number")).collect()).await,
    }
}

/// Opens a meeting, and checks all its members in.
async fn assemble(office: &Office, hall: &Client, draft: MeetingDraft, size: usize) -> (Meeting, Vec<Voter>) {
    let meeting = office.convene(draft).await.unwrap();
    meeting.roll().enrol((0..size).map(|member| format!("m{member}@example.org"))).await.unwrap();
    meeting.open().await.unwrap();
    let members = check_in(hall, &meeting).await;
    (meeting, members)
}

async fn check_in(hall: &Client, meeting: &Meeting) -> Vec<Voter> {
    let arrivals = stream::iter(meeting.roll().invitations().await.unwrap()).map(|invitation| async {
        let member = hall.with_link(invitation).await.unwrap();
        member.check_in().await.unwrap();
        member
    });
    arrivals.buffer_unordered(AT_ONCE).collect().await
}

async fn signed_in(url: &str, email: &str, password: &str) -> Client {
    let client = Client::new(url).unwrap();
    assert!(matches!(client.sign_in(email, password).await.unwrap(), SignIn::Done(_)));
    client
}

async fn bundle_bytes(meeting: &Meeting) -> u64 {
    let mut download = meeting.roll().client().export(meeting.id(), Extent::NewestBlock).await.unwrap();
    while download.chunk().await.unwrap().is_some() {}
    download.received()
}

fn motion(is_secret: bool) -> VoteDraft {
    let draft = VoteDraft::new(Question::motion("Buy a boat"));
    if is_secret { draft } else { draft.by_name() }
}

async fn time_closing(projector: &Client, meeting: ElectionId, vote: &MeetingVote) -> Duration {
    let (mut shown, id) = (projector.meeting(meeting).await.unwrap(), vote.id().to_string());
    let closed = Instant::now();
    let watching = async {
        while shown.votes.iter().any(|vote| vote.id == id && vote.phase != "published") {
            shown = projector.meeting_after(&shown, MeetingChanges::Votes).await.unwrap();
        }
        projector.reported_result(vote.id()).await.unwrap();
        closed.elapsed()
    };
    tokio::join!(async { vote.close().await.unwrap() }, watching).1
}

fn median(times: impl Iterator<Item = Duration>) -> Duration {
    let mut times: Vec<_> = times.collect();
    times.sort_unstable();
    times[times.len() / 2]
}

/// A network in a process of its own, which ends when this is dropped.
struct Network {
    process: Child,
    url: String,
    _folder: tempfile::TempDir,
}

impl Network {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new(served::program());
        command.args(["dev", "--port", "0", "--output", "json", "--data"]).arg(folder.path().join("network"));
        let mut process = command.env("VOTING_STATE_DIR", folder.path().join("state")).stdout(Stdio::piped()).spawn().unwrap();
        // It prints its address once it is ready.
        let (mut said, mut lines) = (String::new(), BufReader::new(process.stdout.take().unwrap()).lines());
        let started = loop {
            said += &lines.next().expect("the network ended").unwrap();
            if let Ok(started) = serde_json::from_str::<Value>(&said) {
                break started;
            }
        };
        Self { process, url: started["url"].as_str().unwrap().to_owned(), _folder: folder }
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        let _ = self.process.kill(); // it may have ended already
        let _ = self.process.wait();
    }
}
