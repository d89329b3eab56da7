//! Measures how long a hall waits in a meeting: for the question on every phone, and for the result on the projector.
//!
//! Run `cargo build --release --bin voting`, then `cargo run --release -p voting-gateway --example meeting_speed [MEMBERS]…`.
//!
//! The network is a separate `voting dev` process with its ledgers on disk. Every member keeps a connection open, all from one
//! address. The baseline is the time to finality of one ballot in the same vote.
//!
//! Without arguments, it then measures what a [partner] adds. With the argument `partner`, it measures only that.
//! The argument `disk` measures what a meeting writes to [disk], and `small` holds a whole meeting on a [small] server.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

mod delay;
mod disk;
mod kind;
mod partner;
mod served;
mod small;

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, stream};
use serde_json::Value;
use tokio::task::JoinSet;
use voting_client::audit::Extent;
use voting_client::meeting::MeetingChanges;
use voting_client::office::{Meeting, MeetingVote, VoteDraft};
use voting_client::sign_in::SignIn;
use voting_client::voter::Plan;
use voting_client::{Choice, Client, MeetingDraft, Office, Question, Voter};
use voting_core::ElectionId;

/// Votes of each kind. The median is printed.
const RUNS: usize = 3;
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
            measure_halls(vec![300, 3_000]).await;
            println!();
            partner::measure().await;
        }
        [part] if part == "disk" => disk::measure().await,
        [part] if part == "small" => small::measure().await,
        [part] if part == "partner" => partner::measure().await,
        sizes => measure_halls(sizes.iter().map(|size| size.parse().expect("MEMBERS is a number")).collect()).await,
    }
}

async fn measure_halls(sizes: Vec<usize>) {
    println!("members  vote     one ballot  open to every phone   close to projector  opening adds");
    for size in sizes {
        let network = Network::start();
        let (chair, hall) = (Client::new(&network.url).unwrap(), Client::new(&network.url).unwrap());
        assert!(matches!(chair.sign_in("admin@example.com", "adminpass").await.unwrap(), SignIn::Done(_)));
        let (meeting, members) = assemble(&chair.office(), &hall, MeetingDraft::new("Measured"), size).await;
        for (kind, is_secret) in [("by name", false), ("secret", true)] {
            let bytes = cost_of_opening(&meeting, is_secret).await;
            let mut runs = Vec::new();
            for _ in 0..RUNS {
                runs.push(hold_vote(&meeting, &members, is_secret).await);
            }
            let [open, close, ballot] = [0, 1, 2].map(|figure| median(runs.iter().map(|run| run[figure])).as_secs_f64() * 1e3);
            let [open, close] = [open, close].map(|time| format!("{time:.0} ms, {:.1} ×", time / ballot));
            println!("{size:>7}  {kind:<7}  {ballot:>7.1} ms  {open:>19}  {close:>19}  {bytes:>6} bytes");
        }
    }
}

/// Opens a meeting, and checks all its members in.
async fn assemble(office: &Office, hall: &Client, draft: MeetingDraft, size: usize) -> (Meeting, Vec<Voter>) {
    let meeting = office.convene(draft).await.unwrap();
    meeting.roll().enrol((0..size).map(|member| format!("m{member}@example.org"))).await.unwrap();
    meeting.open().await.unwrap();
    let arrivals = stream::iter(meeting.roll().invitations().await.unwrap()).map(|invitation| async {
        let member = hall.with_link(invitation).await.unwrap();
        member.check_in().await.unwrap();
        member
    });
    let members = arrivals.buffer_unordered(AT_ONCE).collect().await;
    (meeting, members)
}

fn motion(is_secret: bool) -> VoteDraft {
    let draft = VoteDraft::new(Question::motion("Buy a boat"));
    if is_secret { draft } else { draft.by_name() }
}

/// Returns how much the meeting's bundle grows when a vote is opened.
async fn cost_of_opening(meeting: &Meeting, is_secret: bool) -> u64 {
    let length = || async {
        let mut download = meeting.roll().client().export(meeting.id(), Extent::NewestBlock).await.unwrap();
        while download.chunk().await.unwrap().is_some() {}
        download.received()
    };
    let before = length().await;
    let vote = meeting.ask(motion(is_secret)).await.unwrap();
    let after = length().await;
    vote.cancel("It was only measured.").await.unwrap();
    after - before
}

/// Returns the times from opening to the last phone, from closing to the projector, and to the finality of one ballot.
async fn hold_vote(meeting: &Meeting, members: &[Voter], is_secret: bool) -> [Duration; 3] {
    let phone = |member: Voter| async move {
        let voter = member.next_question().await.unwrap().unwrap();
        voter.election().await.unwrap();
        voter
    };
    let phones: JoinSet<_> = members.iter().cloned().map(phone).collect();
    tokio::time::sleep(SETTLING_TIME).await;
    let opened = Instant::now();
    let (vote, voters) = tokio::join!(async { meeting.ask(motion(is_secret)).await.unwrap() }, phones.join_all());
    let to_phones = opened.elapsed();

    let to_finality = time_one_ballot(&voters[0]).await;
    let cast = |voter: &Voter| {
        let voter = voter.clone();
        async move { drop(voter.cast([Choice::one("Against")]).await.unwrap()) }
    };
    stream::iter(&voters[1..]).for_each_concurrent(AT_ONCE, cast).await;
    let projector = Client::new(vote.election().client().address()).unwrap();
    [to_phones, time_closing(&projector, meeting.id(), &vote).await, to_finality]
}

async fn time_one_ballot(voter: &Voter) -> Duration {
    let booth = voter.booth().await.unwrap();
    let selections = booth.selections(&[Choice::one("For")]).unwrap();
    let Plan::Sign(new) = booth.plan(Some(selections)).await.unwrap() else { panic!("the member has voted already") };
    let signed = new.mark().await.unwrap().sign().unwrap();
    let sent = Instant::now();
    signed.send().await.unwrap();
    sent.elapsed()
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
        let program = std::env::current_exe().unwrap().parent().and_then(Path::parent).unwrap().join("voting");
        assert!(program.is_file(), "{} is missing: `cargo build --release --bin voting` makes it", program.display());
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new(program);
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
