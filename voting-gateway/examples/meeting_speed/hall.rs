//! Measures the time from *Open* to the question on every phone, and from *Close* to the result on the projector.
//!
//! A question is *received* when the last phone has the last byte that it needs, and *verified* when the last has also parsed and
//! verified it. Real phones do that side by side, each on its own processor. These share the server's cores, so they start only when
//! all have received it, and the second figure is mostly the sum of their work. Both include the block that opens the vote.
//!
//! Each kind of [`Phone`] has a meeting of its own. A page verifies only when it casts, so its second figure is for parsing alone.
//!
//! The baseline of both is a [broadcast](crate::broadcast) of as many bytes, right after each vote. That of the projector is the time
//! to finality of one ballot in the same vote.

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, stream};
use tokio::task::JoinSet;
use voting_client::office::Meeting;
use voting_client::voter::Plan;
use voting_client::{Choice, Client, MeetingDraft, Voter};

use crate::broadcast::Broadcaster;
use crate::probe::{Phone, Probe};
use crate::{AT_ONCE, Network, assemble, bundle_bytes, median, motion, signed_in, time_closing};

/// Votes of each kind. The median is printed.
const RUNS: usize = 5;

/// The figures of one vote.
struct Run {
    /// One phone's response on the wire, on average.
    bytes: usize,
    received: Duration,
    verified: Duration,
    broadcast: Duration,
    to_projector: Duration,
    one_ballot: Duration,
}

pub(crate) async fn measure(sizes: Vec<usize>) {
    println!("From Open to every phone (aim: received within 2 × the broadcast), and from Close to the projector");
    print!("members  phone    vote     bytes  broadcast         received  verified on these cores  ");
    println!("one ballot        projector  opening adds");
    for size in sizes {
        measure_hall(size, "page", Phone::Page).await;
        measure_hall(size, "program", Phone::Program).await;
    }
}

async fn measure_hall(size: usize, name: &str, phone: Phone) {
    let (network, broadcaster) = (Network::start(), Broadcaster::start());
    let chair = signed_in(&network.url, "admin@example.com", "adminpass").await;
    let probe = Probe::new(&network.url, phone);
    let (meeting, members) = assemble(&chair.office(), &probe.client(), MeetingDraft::new("Measured"), size).await;
    for (kind, is_secret) in [("by name", false), ("secret", true)] {
        let added = cost_of_opening(&meeting, is_secret).await;
        let mut runs = Vec::new();
        for _ in 0..RUNS {
            runs.push(hold_vote(&meeting, &members, is_secret, &probe, &broadcaster).await);
        }
        let millis = |figure: fn(&Run) -> Duration| median(runs.iter().map(figure)).as_secs_f64() * 1e3;
        let beside = |time: f64, baseline: f64| format!("{time:.0} ms, {:.1} ×", time / baseline);
        let (bytes, broadcast, ballot) = (runs[RUNS / 2].bytes, millis(|run| run.broadcast), millis(|run| run.one_ballot));
        let received = beside(millis(|run| run.received), broadcast);
        let verified = beside(millis(|run| run.verified), broadcast);
        let projector = beside(millis(|run| run.to_projector), ballot);
        print!("{size:>7}  {name:<7}  {kind:<7}  {bytes:>5}  {broadcast:>6.0} ms  {received:>15}  {verified:>23}  ");
        println!("{ballot:>7.1} ms  {projector:>15}  {added:>6} bytes");
    }
}

/// Returns how much the meeting's bundle grows when a vote is opened.
async fn cost_of_opening(meeting: &Meeting, is_secret: bool) -> u64 {
    let before = bundle_bytes(meeting).await;
    let vote = meeting.ask(motion(is_secret)).await.unwrap();
    let after = bundle_bytes(meeting).await;
    vote.cancel("It was only measured.").await.unwrap();
    after - before
}

async fn hold_vote(meeting: &Meeting, members: &[Voter], is_secret: bool, probe: &Arc<Probe>, broadcaster: &Broadcaster) -> Run {
    let verifies = probe.phone == Phone::Program;
    let phone = |member: Voter| async move {
        let voter = member.next_question().await.unwrap().unwrap();
        if verifies {
            voter.question().await.unwrap();
        }
        voter
    };
    let phones: JoinSet<_> = members.iter().cloned().map(phone).collect();
    probe.until_waiting(members.len()).await;
    let (requests, opened) = (probe.requests(), Instant::now());
    let receiving = async { (probe.until_received(members.len()).await, opened.elapsed()) };
    let (vote, (bytes, received)) = tokio::join!(async { meeting.ask(motion(is_secret)).await.unwrap() }, receiving);
    probe.release(members.len());
    let voters = phones.join_all().await;
    let verified = opened.elapsed();
    assert_eq!(probe.requests(), requests, "a phone needed more than the response that it was waiting for");

    let one_ballot = time_one_ballot(&voters[0]).await;
    let cast = |voter: &Voter| {
        let voter = voter.clone();
        async move { drop(voter.cast([Choice::one("Against")]).await.unwrap()) }
    };
    stream::iter(&voters[1..]).for_each_concurrent(AT_ONCE, cast).await;
    let projector = Client::new(vote.election().client().address()).unwrap();
    let to_projector = time_closing(&projector, meeting.id(), &vote).await;
    let broadcast = broadcaster.time(members.len(), bytes).await;
    Run { bytes, received, verified, broadcast, to_projector, one_ballot }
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
