//! An authority that lacks final blocks must not refuse the ballots that those blocks make valid. Time is simulated.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use tokio::time::Instant;
use voting_cluster::EntryStatus;
use voting_cluster::membership::{DOWN_AFTER, Health};
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryTransport;
use voting_core::entry::Entry;
use voting_core::epoch::{LeaderPolicy, QuorumRule};
use voting_core::ids::ElectionId;
use voting_core::mempool::MAX_HOLD_TIME;
use voting_core::seams::{BallotQueue as _, Envelope, ManualClock, MessageKind, NodeName, Transport, TransportError};
use voting_core::testing::TestChain;

use super::{Cluster, Disk, PATIENCE};
use crate::support::clock::TokioClock;

const BEHIND: usize = 3;

/// A transport on which only heartbeats arrive.
struct HeartbeatsOnly(MemoryTransport);

#[async_trait]
impl Transport for HeartbeatsOnly {
    fn name(&self) -> &NodeName {
        self.0.name()
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.0.send(to, kind, bytes).await
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.0.broadcast(kind, bytes).await
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        timeout: Duration,
    ) -> Result<(), TransportError> {
        self.0.send_acknowledged(to, kind, bytes, timeout).await
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        loop {
            let envelope = self.0.receive().await?;
            if envelope.kind == MessageKind::Heartbeat {
                return Ok(envelope);
            }
        }
    }
}

async fn start() -> Cluster {
    let cluster = Cluster::start_at(Arc::new(TokioClock(Instant::now())), LeaderPolicy::Fixed, QuorumRule::Byzantine, 1).await;
    cluster.assert_agreement(0, BEHIND).await;
    cluster
}

/// Restarts the authority without consensus messages, and returns a queue that it alone reads. That queue hands an entry out only once.
async fn restart_apart(cluster: &mut Cluster) -> Arc<MemoryQueue> {
    cluster.stop(BEHIND).await;
    let own = Arc::new(MemoryQueue::new(10, Arc::new(ManualClock::new(TestChain::FOUNDED))));
    let common = std::mem::replace(&mut cluster.queue, own);
    let transport = HeartbeatsOnly(cluster.network.join(cluster.name(BEHIND)));
    cluster.start_node_on(BEHIND, Arc::clone(&cluster.clock), Arc::new(transport)).await;
    let mut members = cluster.node(BEHIND).members();
    members.wait_for(|members| members.iter().all(|member| member.health == Health::Alive)).await.unwrap();
    std::mem::replace(&mut cluster.queue, common)
}

async fn ballots_of_a_new_election(cluster: &mut Cluster) -> Vec<Entry> {
    cluster.election.id = ElectionId([9; 16]);
    cluster.open(2).await;
    cluster.votes(0..2)
}

/// Asserts that the authority neither judges the ballot nor keeps it. Returns the queue's numbers of waiting and taken entries.
async fn left_undecided(cluster: &Cluster, queue: &MemoryQueue, ballot: &Entry) -> (usize, usize) {
    let node = cluster.node(BEHIND);
    let waiter = node.replica().watch(ballot.to_bytes().hash());
    queue.submit(ballot.to_bytes()).await.unwrap();
    assert_eq!(waiter.wait(2 * DOWN_AFTER).await, EntryStatus::Pending);
    assert_eq!(node.members().borrow()[BEHIND].heartbeat.as_ref().unwrap().load.taken, 0);
    let depth = queue.depth().await.unwrap();
    (depth.waiting, depth.taken)
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_is_cut_off_leaves_the_entries_to_the_others() {
    let mut cluster = start().await;
    let queue = restart_apart(&mut cluster).await;
    cluster.network.isolate(&cluster.name(BEHIND));
    let ballots = ballots_of_a_new_election(&mut cluster).await;
    assert_eq!(left_undecided(&cluster, &queue, &ballots[0]).await, (0, 1), "it takes one before it misses its peers");
    assert_eq!(left_undecided(&cluster, &queue, &ballots[1]).await, (1, 1), "and none afterwards");
    cluster.must(0, &ballots).await;
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_hears_of_newer_blocks_leaves_the_entries_to_the_others() {
    let mut cluster = start().await;
    let queue = restart_apart(&mut cluster).await;
    let ballots = ballots_of_a_new_election(&mut cluster).await;
    assert_eq!(left_undecided(&cluster, &queue, &ballots[0]).await, (0, 1));
    assert_eq!(cluster.voted(0), 1);
}

#[tokio::test(start_paused = true)]
async fn an_authority_that_catches_up_judges_by_the_last_block() {
    let mut cluster = start().await;
    cluster.ledgers[BEHIND].disk.send_replace(Disk::Hangs);
    let ballot = ballots_of_a_new_election(&mut cluster).await.remove(0);
    let stranger = cluster.votes(2..3).remove(0);
    let watch = |entry: &Entry| cluster.node(BEHIND).replica().watch(entry.to_bytes().hash());
    let (meanwhile, valid, invalid) = (watch(&ballot), watch(&ballot), watch(&stranger));
    let outcomes = cluster.submit(0, &[ballot, stranger]).await;
    assert!(matches!(outcomes[..], [EntryStatus::Final(_), EntryStatus::Refused { .. }]), "{outcomes:?}");
    assert_eq!(meanwhile.wait(MAX_HOLD_TIME).await, EntryStatus::Pending);

    cluster.ledgers[BEHIND].disk.send_replace(Disk::Works);
    assert_eq!(outcomes, [valid.wait(PATIENCE).await, invalid.wait(PATIENCE).await]);
}
