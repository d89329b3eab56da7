//! Measures what `voting serve` writes to disk for a small meeting, beside the size of that meeting's bundle.
//!
//! Ballots are cast one by one, so that each has a block to itself and pays that block's whole cost. The figure is Linux's
//! `write_bytes`: the pages that the process has caused to be written, without the file system's journal.

use std::io::Write as _;
use std::time::Duration;

use tokio::time::sleep;
use voting_client::office::Meeting;
use voting_client::{Client, MeetingDraft, Voter};

use crate::kind::Kind;
use crate::served::{ADMINISTRATOR, PASSWORD, Served, process_figure};
use crate::{SETTLING_TIME, assemble, bundle_bytes, motion, signed_in, time_closing};

const MEMBERS: usize = 12;
const VOTES: usize = 5;
const IDLE_TIME: Duration = Duration::from_secs(10);
/// Longer than the ledgers keep a write in their logs alone.
const EMPTYING_TIME: Duration = Duration::from_secs(65);
/// The most that is meant to be written, as a multiple of the bundle.
const AIM: u32 = 100;

pub(crate) async fn measure() {
    require_counted_writes();
    let server = Served::start(&[], "").await;
    let chair = signed_in(&server.url, ADMINISTRATOR, PASSWORD).await;
    let hall = Client::new(&server.url).unwrap();
    let (meeting, members) = assemble(&chair.office(), &hall, MeetingDraft::new("Measured"), MEMBERS).await;
    sleep(SETTLING_TIME).await;
    let idle = written_during(&server, sleep(IDLE_TIME)).await;
    let voting = written_during(&server, hold_votes(&chair, &meeting, &members)).await;
    let afterwards = written_during(&server, sleep(EMPTYING_TIME)).await;
    let bundle = bundle_bytes(&meeting).await;

    let (ballots, seconds) = (MEMBERS * VOTES, IDLE_TIME.as_secs());
    println!("written to disk: {ballots} secret ballots, cast one by one in {VOTES} votes at `voting serve`");
    println!("{voting:>11} bytes from the first opening to the last result");
    println!("{afterwards:>11} bytes afterwards, when the databases take in the logs");
    println!("{bundle:>11} bytes in the meeting's bundle");
    println!("{:>11.0} times the bundle (aim: at most {AIM})", (voting + afterwards) as f64 / bundle as f64);
    println!("{idle:>11} bytes in {seconds} idle seconds before the first vote");
}

/// Ends the program unless writes to the temporary folder are counted. Otherwise the server would seem to write nothing.
fn require_counted_writes() {
    let mut file = tempfile::tempfile().unwrap();
    let before = process_figure("self", "io", "write_bytes");
    file.write_all(b"probe").unwrap();
    file.sync_all().unwrap();
    assert!(
        process_figure("self", "io", "write_bytes") > before,
        "writes to {} are not counted, probably because it is on tmpfs: set TMPDIR to a folder on a disk",
        std::env::temp_dir().display()
    );
}

async fn written_during(server: &Served, work: impl Future<Output = ()>) -> u64 {
    let written = || process_figure(server.process_id(), "io", "write_bytes");
    let before = written();
    work.await;
    written() - before
}

async fn hold_votes(chair: &Client, meeting: &Meeting, members: &[Voter]) {
    for _ in 0..VOTES {
        let vote = meeting.ask(motion(true)).await.unwrap();
        for (number, member) in members.iter().enumerate() {
            let voter = member.next_question().await.unwrap().unwrap();
            drop(voter.cast([Kind::Motion.choice(number)]).await.unwrap());
        }
        time_closing(chair, meeting.id(), &vote).await;
    }
}
