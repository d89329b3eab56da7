//! An authority that lacks final blocks must not refuse the entries that those blocks make valid. Time is simulated.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use voting_cluster::EntryStatus;
use voting_cluster::membership::{DOWN_AFTER, Health};
use voting_cluster::queue::MemoryQueue;
use voting_core::entry::{Act, Entry};
use voting_core::epoch::{LeaderPolicy, QuorumRule};
use voting_core::ids::{ElectionId, Height};
use voting_core::mempool::MAX_HOLD_TIME;
use voting_core::seams::{BallotQueue as _, Clock, Envelope, ManualClock, MessageKind, NodeName, Transport as _};
use voting_core::testing::TestChain;

use super::{Cluster, Disk, PATIENCE};
use crate::support::clock::TokioClock;
use crate::support::entries::numbered_act;
use crate::support::filter::Filter;
use crate::support::wiring::authority;

const BEHIND: usize = 3;

struct HeartbeatsOnly;

impl Filter for HeartbeatsOnly {
    fn passes(&self, arrived: &Envelope) -> bool {
        arrived.kind == MessageKind::Heartbeat
    }
}

async fn start() -> Cluster {
    let cluster = Cluster::start_at(Arc::new(TokioClock(Instant::now())), LeaderPolicy::Fixed, QuorumRule::Byzantine, 1).await;
    cluster.assert_agreement(0, BEHIND).await;
    cluster
}

/// Restarts the authority without consensus messages, and returns a queue that it alone reads.
async fn restart_apart(cluster: &mut Cluster, queue_clock: Arc<dyn Clock>) -> Arc<MemoryQueue> {
    let own = Arc::new(MemoryQueue::new(10, queue_clock));
    let common = std::mem::replace(&mut cluster.wiring.queue, own);
    cluster.restart_filtered(BEHIND, Arc::new(HeartbeatsOnly)).await;
    let mut members = cluster.node(BEHIND).members();
    members.wait_for(|members| members.iter().all(|member| member.health == Health::Alive)).await.unwrap();
    std::mem::replace(&mut cluster.wiring.queue, common)
}

async fn ballots_of_a_new_election(cluster: &mut Cluster) -> Vec<Entry> {
    cluster.election.id = ElectionId([9; 16]);
    cluster.open(2).await;
    cluster.votes(0..2)
}

/// Returns an act whose number is taken.
fn overtaken_act(cluster: &Cluster) -> Entry {
    numbered_act(&cluster.identity, cluster.election.id, 2, Act::SetRoll { size: 99 })
}

/// Asserts that the authority neither judges the entry nor keeps it. Returns the queue's numbers of waiting and taken entries.
async fn left_undecided(cluster: &Cluster, queue: &MemoryQueue, entry: &Entry, height: Height) -> (usize, usize) {
    let node = cluster.node(BEHIND);
    let waiter = node.replica().watch(entry.to_bytes().hash());
    queue.submit_at(entry.to_bytes(), height).await.unwrap();
    assert_eq!(waiter.wait(2 * DOWN_AFTER).await, EntryStatus::Pending);
    assert_eq!(node.members().borrow()[BEHIND].heartbeat.as_ref().unwrap().load.taken, 0);
    let depth = queue.depth().await.unwrap();
    (depth.waiting, depth.taken)
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_is_cut_off_leaves_the_entries_to_the_others() {
    cut_off_with(|_| Height(0)).await;
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_is_cut_off_leaves_an_early_entry_although_it_has_the_senders_height() {
    cut_off_with(|own| own).await;
}

/// Cuts the authority off, and gives it ballots that need later blocks. `named` turns its own height into theirs.
async fn cut_off_with(named: fn(Height) -> Height) {
    let mut cluster = start().await;
    let height = named(cluster.node(BEHIND).replica().state().height());
    let clock = Arc::clone(&cluster.wiring.clock);
    let queue = restart_apart(&mut cluster, clock).await;
    cluster.wiring.links.isolate(&authority(BEHIND));
    let ballots = ballots_of_a_new_election(&mut cluster).await;
    assert_eq!(left_undecided(&cluster, &queue, &ballots[0], height).await, (0, 1), "it takes one before it misses its peers");
    assert_eq!(left_undecided(&cluster, &queue, &ballots[1], height).await, (1, 1), "and none afterwards");

    // Nobody sends the ballots again. Another authority finds them in that queue.
    let waiters: Vec<_> = ballots.iter().map(|ballot| cluster.node(0).replica().watch(ballot.to_bytes().hash())).collect();
    cluster.stop(1).await;
    cluster.wiring.queue = queue;
    cluster.start_node(1).await;
    for waiter in waiters {
        let outcome = waiter.wait(PATIENCE).await;
        assert!(matches!(outcome, EntryStatus::Final(_)), "{outcome:?}");
    }
    assert_eq!(cluster.voted(0), 2);
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_hears_of_newer_blocks_leaves_the_entries_to_the_others() {
    let mut cluster = start().await;
    // While its clock stands still, the queue hands an entry out only once.
    let queue = restart_apart(&mut cluster, Arc::new(ManualClock::new(TestChain::FOUNDED))).await;
    let ballots = ballots_of_a_new_election(&mut cluster).await;
    assert_eq!(left_undecided(&cluster, &queue, &ballots[0], Height(0)).await, (0, 1));
    let own = cluster.node(BEHIND).replica().state().height();
    assert_eq!(left_undecided(&cluster, &queue, &ballots[1], own).await, (0, 2));
    assert_eq!(cluster.voted(0), 2);
}

#[tokio::test(start_paused = true)]
async fn an_authority_gives_no_verdict_below_the_senders_height_and_does_not_wait_for_ever() {
    let mut cluster = start().await;
    let queue = restart_apart(&mut cluster, Arc::new(ManualClock::new(TestChain::FOUNDED))).await;
    // No heartbeat suggests that it lags. One entry is parked, and the other held.
    for (entry, taken) in [(overtaken_act(&cluster), 1), (cluster.votes(2..3).remove(0), 2)] {
        assert_eq!(left_undecided(&cluster, &queue, &entry, Height(u64::MAX)).await, (0, taken));
    }
}

#[tokio::test(start_paused = true)]
async fn an_authority_shares_nothing_that_it_refuses_but_its_peers_hear_of_it() {
    let cluster = start().await;
    let (entry, peer) = (overtaken_act(&cluster).to_bytes(), cluster.wiring.links.join(NodeName::from("peer")));
    let waiters: Vec<_> = (0..4).map(|index| cluster.node(index).replica().watch(entry.hash())).collect();
    cluster.wiring.queue.submit_at(entry, cluster.node(0).replica().state().height()).await.unwrap();
    for waiter in waiters {
        let outcome = waiter.wait(PATIENCE).await;
        assert!(matches!(&outcome, EntryStatus::Refused { code, .. } if code == "act_sequence"), "{outcome:?}");
    }
    let mut kinds = Vec::new();
    while !kinds.contains(&MessageKind::Status) {
        kinds.push(peer.receive().await.unwrap().kind);
    }
    assert!(!kinds.contains(&MessageKind::Entries), "{kinds:?}");
}

#[tokio::test(start_paused = true)]
async fn an_entry_stays_refused_if_its_acknowledgement_is_lost() {
    let cluster = start().await;
    let (ballot, height) = (cluster.votes(0..1).remove(0).to_bytes(), cluster.node(0).replica().state().height());
    // The test takes the entry before any authority runs, and refuses it as if it had been invalid then.
    cluster.wiring.queue.submit_at(ballot.clone(), height).await.unwrap();
    assert_eq!(cluster.wiring.queue.take("test", 1, Duration::ZERO).await.unwrap().len(), 1);
    for index in 0..4 {
        cluster.node(index).replica().note_refused_at(ballot.hash(), height, "not_present", "absent".to_owned());
    }
    tokio::time::sleep(Duration::from_secs(8)).await; // the queue hands it out again after three seconds
    assert_eq!((cluster.voted(0), cluster.wiring.queue.depth().await.unwrap().taken), (0, 0));
}

#[tokio::test(start_paused = true)]
async fn a_refusal_that_nobody_announced_is_not_repeated() {
    let mut cluster = start().await;
    cluster.election.id = ElectionId([9; 16]);
    let (ballot, height) = (cluster.votes(0..1).remove(0).to_bytes(), cluster.node(0).replica().state().height());
    // The test plays an authority that takes an early ballot, shares it, and dies.
    cluster.wiring.queue.submit_at(ballot.clone(), height).await.unwrap();
    assert_eq!(cluster.wiring.queue.take("test", 1, Duration::ZERO).await.unwrap().len(), 1);
    let waiters: Vec<_> = (0..4).map(|index| cluster.node(index).replica().watch(ballot.hash())).collect();
    let (peer, shared) = (cluster.wiring.links.join(NodeName::from("peer")), borsh::to_vec(&vec![ballot.clone()]).unwrap());
    peer.broadcast(MessageKind::Entries, shared.into()).await.unwrap();
    for waiter in waiters {
        let outcome = waiter.wait(PATIENCE).await;
        assert!(matches!(outcome, EntryStatus::Refused { .. }), "{outcome:?}");
    }

    let waiter = cluster.node(0).replica().watch(ballot.hash());
    cluster.open(1).await;
    let outcome = waiter.wait(PATIENCE).await;
    assert!(matches!(outcome, EntryStatus::Final(_)), "{outcome:?}");
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_catches_up_judges_by_the_last_block() {
    let mut cluster = start().await;
    cluster.ledgers[BEHIND].disk.send_replace(Disk::Hangs);
    let ballot = ballots_of_a_new_election(&mut cluster).await.remove(0);
    let stranger = cluster.votes(2..3).remove(0);
    let watch = |entry: &Entry| cluster.node(BEHIND).replica().watch(entry.to_bytes().hash());
    let (meanwhile, valid, invalid) = (watch(&ballot), watch(&ballot), watch(&stranger));
    let (ahead, mut outcomes) = (cluster.node(0).replica(), Vec::new());
    for entry in [ballot, stranger] {
        let waiter = ahead.watch(entry.to_bytes().hash());
        cluster.wiring.queue.submit_at(entry.to_bytes(), ahead.state().height()).await.unwrap();
        outcomes.push(waiter.wait(PATIENCE).await);
    }
    assert!(matches!(outcomes[..], [EntryStatus::Final(_), EntryStatus::Refused { .. }]), "{outcomes:?}");
    assert_eq!(meanwhile.wait(MAX_HOLD_TIME).await, EntryStatus::Pending);

    cluster.ledgers[BEHIND].disk.send_replace(Disk::Works);
    assert_eq!(outcomes, [valid.wait(PATIENCE).await, invalid.wait(PATIENCE).await]);
}
