//! Holds a whole meeting on the smallest server: `voting serve` on one core, with a cap on its memory.
//!
//! Every member waits on a connection from check-in until the meeting closes, and casts as soon as a question arrives. The cap
//! needs systemd and version 2 of control groups. Without them the server runs uncapped, and its peak is compared with the cap.

use std::fmt::Write as _;
use std::process::Command;
use std::time::Instant;

use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::sleep;
use voting_client::minutes::MinutesOptions;
use voting_client::office::VoterList;
use voting_client::{Client, MeetingDraft, VoteDraft, Voter};

use crate::kind::Kind;
use crate::served::{ADMINISTRATOR, PASSWORD, Served, process_figure};
use crate::{SETTLING_TIME, check_in, signed_in, time_closing};

const MEMBERS: usize = 3_000;
const MEMORY_CAP_BYTES: u64 = 512_000_000;
/// The votes of the meeting, and whether each is secret.
const AGENDA: [(&str, Kind, bool); 3] =
    [("vote by name", Kind::Motion, false), ("secret motion", Kind::Motion, true), ("secret ranking", Kind::Ranking, true)];

/// Where phones report each verified receipt, or why they have none.
type Receipts = mpsc::Sender<voting_client::Result<()>>;

pub(crate) async fn measure() {
    let core = process_figure("self", "status", "Cpus_allowed_list").to_string();
    let on_one_core = vec!["taskset".to_owned(), "--cpu-list".to_owned(), core];
    let server = Served::start(&[memory_cap().unwrap_or_default(), on_one_core].concat(), "").await;
    let is_capped = memory_max(&server).is_some_and(|bytes| bytes <= MEMORY_CAP_BYTES);
    println!("a meeting of {MEMBERS} members at `voting serve` on one core; the phones may use every core");
    println!("{:<40}  {:>8}  {:>18}", "stage", "time", "peak memory so far");
    hold_meeting(&server).await;

    let (peak, cap) = (peak_bytes(&server) as f64 / 1e6, MEMORY_CAP_BYTES as f64 / 1e6);
    let verdict = if peak <= cap { "within" } else { "OVER" };
    println!("peak memory: {peak:.0} MB, {:.2} times the cap of {cap:.0} MB, so {verdict} it", peak / cap);
    if is_capped {
        println!("The kernel enforced the cap.");
    } else {
        println!("The cap was not enforced: `systemd-run --scope` cannot set one here. The peak is the server's VmHWM.");
    }
}

async fn hold_meeting(server: &Served) {
    let chair = signed_in(&server.url, ADMINISTRATOR, PASSWORD).await;
    let hall = Client::new(&server.url).unwrap();
    let meeting = chair.office().convene(MeetingDraft::new("Measured")).await.unwrap();
    stage(server, "import the roll", meeting.roll().enrol_from_file_full(roll())).await.unwrap();
    stage(server, "open the meeting", meeting.open()).await.unwrap();
    let members = stage(server, "check in", check_in(&hall, &meeting)).await;
    assert_eq!(members.len(), MEMBERS);

    let (sender, mut receipts) = mpsc::channel(MEMBERS);
    let phones: JoinSet<_> =
        members.into_iter().enumerate().map(|(number, member)| phone(number, member, sender.clone())).collect();
    drop(sender);
    for (name, kind, is_secret) in AGENDA {
        sleep(SETTLING_TIME).await;
        let voting = async {
            let draft = VoteDraft::new(kind.question());
            let vote = meeting.ask(if is_secret { draft } else { draft.by_name() }).await.unwrap();
            for _ in 0..MEMBERS {
                receipts.recv().await.expect("every phone has ended").expect("a member could not vote");
            }
            vote
        };
        let vote = stage(server, &format!("{name}: open to last receipt"), voting).await;
        stage(server, &format!("{name}: close to result"), time_closing(&chair, meeting.id(), &vote)).await;
    }
    stage(server, "close the meeting", meeting.close()).await.unwrap();
    phones.join_all().await;
    assert!(receipts.recv().await.is_none(), "a phone has missed the end of the meeting");

    let minutes = stage(server, "download the minutes", chair.minutes(meeting.id(), &MinutesOptions::default())).await.unwrap();
    assert!(minutes.starts_with(b"%PDF"));
    let verified = stage(server, "download and verify the bundle", chair.audit(meeting.id())).await.unwrap();
    let counted = verified.votes().iter().filter(|vote| vote.report().is_some() && vote.voted() == MEMBERS as u64);
    assert_eq!(counted.count(), AGENDA.len(), "the bundle lacks a ballot or a result");
}

/// Does `work`, and prints its row at once, so that a server that dies leaves the earlier rows.
async fn stage<T>(server: &Served, name: &str, work: impl Future<Output = T>) -> T {
    let started = Instant::now();
    let outcome = work.await;
    println!("{name:<40}  {:>6.2} s  {:>15.0} MB", started.elapsed().as_secs_f64(), peak_bytes(server) as f64 / 1e6);
    outcome
}

fn roll() -> VoterList {
    let mut file = "name,email\n".to_owned();
    for member in 0..MEMBERS {
        writeln!(file, "Member {member},m{member}@example.org").unwrap();
    }
    VoterList::csv(file)
}

/// Votes on the whole agenda, and then waits for the end of the meeting.
async fn phone(number: usize, member: Voter, receipts: Receipts) {
    for (_, kind, _) in AGENDA {
        let outcome = match member.next_question().await {
            Ok(Some(voter)) => voter.cast([kind.choice(number)]).await.map(drop),
            Ok(None) => return,
            Err(error) => Err(error),
        };
        if receipts.send(outcome).await.is_err() {
            return;
        }
    }
    if let Err(error) = member.next_question().await {
        let _ = receipts.send(Err(error)).await; // the chair may have given up
    }
}

/// Returns a command that runs another under the cap, if systemd permits that here.
fn memory_cap() -> Option<Vec<String>> {
    let cap = format!("--property=MemoryMax={MEMORY_CAP_BYTES}");
    ["--system", "--user"].into_iter().find_map(|manager| {
        let words = ["systemd-run", manager, "--scope", "--quiet", "--no-ask-password", &cap, "--property=MemorySwapMax=0"];
        let tried = Command::new(words[0]).args(&words[1..]).arg("true").output().ok()?;
        tried.status.success().then(|| words.map(str::to_owned).to_vec())
    })
}

/// Returns the cap that the kernel has for the server. systemd also accepts one that it cannot enforce.
fn memory_max(server: &Served) -> Option<u64> {
    let groups = std::fs::read_to_string(format!("/proc/{}/cgroup", server.process_id())).ok()?;
    let group = groups.lines().find_map(|line| line.strip_prefix("0::"))?;
    std::fs::read_to_string(format!("/sys/fs/cgroup{group}/memory.max")).ok()?.trim().parse().ok()
}

fn peak_bytes(server: &Served) -> u64 {
    process_figure(server.process_id(), "status", "VmHWM") * 1024
}
