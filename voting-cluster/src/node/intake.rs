//! First stage: takes entries from the queue and from other authorities, verifies them, shares them and admits them to the
//! mempool.
//!
//! The node that took an entry acknowledges it once it is final or refused. If that node dies first, the queue redelivers the
//! entry.

use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use borsh::{BorshDeserialize, BorshSerialize};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::task::JoinSet;
use tracing::{debug, warn};
use voting_core::block::{EntryBytes, MAX_BLOCK_BYTES};
use voting_core::codec::Canonical;
use voting_core::entry::{Entry, EntryError, VerifiedEntry};
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::transport::MAX_MESSAGE_BYTES;
use voting_core::seams::{BallotQueue, Delivery, MessageKind};
use voting_core::state::Refusal;

use super::Shared;
use crate::follow::{RefusedEntries, RefusedEntry};
use crate::mempool::Admission;

/// Entries taken at a time: some 10 ms of verification on one core.
const BATCH_ENTRIES: usize = 512;
/// Shared batches are joined up to this size: about a thousand open ballots, or a hundred sealed ones.
const JOINED_BYTES: usize = 160 * 1024;
/// How long to wait for the queue before checking for abandoned entries.
const TAKE_WAIT: Duration = Duration::from_millis(500);
/// An entry that stays unacknowledged this long is reclaimed. This is many times the time to finality.
const ABANDONED_AFTER: Duration = Duration::from_secs(3);
/// An authority whose work makes no progress for this long is probably partitioned. It stops taking entries, so that others get
/// them.
const CUT_OFF_AFTER: Duration = Duration::from_millis(1_500);
/// Intake pauses at this mempool size, so that back-pressure reaches clients through the queue.
const MEMPOOL_HIGH_WATER: usize = crate::mempool::MAX_ENTRIES / 2;
/// The delay while intake is paused or the queue is unavailable.
const RETRY_DELAY: Duration = Duration::from_millis(50);

/// The target size of one acknowledgement call when there is a backlog.
const ACK_BATCH_ENTRIES: usize = 4_096;
/// The maximum number of concurrent acknowledgement calls.
const MAX_ACKS_IN_FLIGHT: usize = 16;

/// With this many entries ready, a short delay of further ones costs nothing.
const BUSY_ENTRIES: usize = 64;
/// How long a busy node lets entries accumulate: larger batches are cheaper to send to other processes.
const BATCHING_DELAY: Duration = Duration::from_millis(15);

/// Verified entries on their way to the other authorities.
#[derive(Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct SharedEntries(pub(crate) Vec<EntryBytes>);

impl Canonical for SharedEntries {
    const TAG: &'static str = "voting/shared-entries/v1";
    const MAX_BYTES: usize = MAX_MESSAGE_BYTES;
}

/// Entries that a peer has shared, while they wait for verification.
pub(super) struct SharedBatch {
    entries: Vec<EntryBytes>,
    _room: OwnedSemaphorePermit,
}

impl SharedBatch {
    /// Keeps as many entries as an honest peer shares at a time, and holds `room` until they are taken.
    pub(super) fn new(mut entries: Vec<EntryBytes>, room: OwnedSemaphorePermit) -> Self {
        entries.truncate(BATCH_ENTRIES);
        entries.shrink_to_fit();
        Self { entries, _room: room }
    }
}

/// Entries that this node took from the queue and has not settled yet.
#[derive(Debug, Default)]
pub(super) struct TakenEntries(Mutex<HashSet<EntryHash>>);

impl TakenEntries {
    fn insert(&self, hashes: impl Iterator<Item = EntryHash>) {
        self.0.lock().extend(hashes);
    }

    pub(super) fn len(&self) -> usize {
        self.0.lock().len()
    }

    /// Removes the given entries, and returns those that this node took.
    pub(super) fn settle(&self, hashes: impl Iterator<Item = EntryHash>) -> Vec<EntryHash> {
        let mut taken = self.0.lock();
        hashes.filter(|hash| taken.remove(hash)).collect()
    }
}

/// Takes entries from the queue until the node stops.
pub(super) async fn run(shared: Arc<Shared>) {
    let mut reclaimed_at = shared.clock.monotonic();
    loop {
        // An observer leaves the queue to the authorities. So does one whose state may be too old to judge entries by.
        let can_judge = shared.seat().me.is_some() && !shared.is_catching_up.load(Ordering::Relaxed) && !shared.is_cut_off();
        if !can_judge || shared.mempool().len() >= MEMPOOL_HIGH_WATER || shared.stalled_for() >= CUT_OFF_AFTER {
            tokio::time::sleep(RETRY_DELAY).await;
            continue;
        }
        let now = shared.clock.monotonic();
        let reclaims = now.saturating_sub(reclaimed_at) >= ABANDONED_AFTER / 2;
        let taken = if reclaims {
            reclaimed_at = now;
            shared.queue.reclaim(&shared.name.0, BATCH_ENTRIES, ABANDONED_AFTER).await
        } else {
            shared.queue.take(&shared.name.0, BATCH_ENTRIES, TAKE_WAIT).await
        };
        match taken {
            Ok(deliveries) if deliveries.is_empty() => {}
            Ok(deliveries) => {
                admit_deliveries(&shared, deliveries).await;
                if !shared.shared_work.has_siblings() && shared.mempool().ready() >= BUSY_ENTRIES {
                    tokio::time::sleep(BATCHING_DELAY).await;
                }
            }
            Err(error) => {
                warn!(%error, "the queue cannot be read");
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    }
}

impl Shared {
    /// Verifies entries against the final state.
    async fn verify_all(&self, entries: Vec<EntryBytes>) -> Vec<Result<Arc<VerifiedEntry>, EntryError>> {
        let state = self.tree.lock().finalized().state.clone();
        self.shared_work.verifier.verify_all(entries, &state).await
    }
}

async fn admit_deliveries(shared: &Shared, deliveries: Vec<Delivery>) {
    shared.taken.insert(deliveries.iter().map(|delivery| delivery.hash));
    let hashes: Vec<_> = deliveries.iter().map(|delivery| delivery.hash).collect();
    let results = shared.verify_all(deliveries.into_iter().map(|delivery| delivery.entry).collect()).await;
    let mut verified = Vec::with_capacity(results.len());
    for (hash, result) in hashes.into_iter().zip(results) {
        match result {
            Ok(entry) => verified.push(entry),
            Err(error) => refuse_entry(shared, hash, &error).await,
        }
    }
    share(shared, &verified).await;
    admit(shared, verified).await;
}

/// Shares and admits an entry that this authority created. It bypasses the queue, so the caller must watch its outcome.
pub(super) async fn offer(shared: &Shared, entry: EntryBytes) {
    let verified: Vec<_> = shared.verify_all(vec![entry]).await.into_iter().flatten().collect();
    share(shared, &verified).await;
    admit(shared, verified).await;
}

/// Verifies and admits the entries that other authorities share. Their word that an entry is valid counts for nothing.
///
/// Waiting batches are verified together. So the busier the node is, the less a signature costs.
pub(super) async fn admit_shared(shared: &Shared, mut batches: mpsc::Receiver<SharedBatch>) {
    while let Some(first) = batches.recv().await {
        let (mut unknown, mut bytes, mut next) = (Vec::new(), 0, Some(first));
        while let Some(batch) = next {
            let mempool = shared.mempool();
            for entry in batch.entries.into_iter().filter(|entry| mempool.get(&entry.hash()).is_none()) {
                bytes += entry.as_slice().len();
                unknown.push(entry);
            }
            next = if bytes < JOINED_BYTES { batches.try_recv().ok() } else { None };
        }
        let verified = shared.verify_all(unknown).await.into_iter().flatten().collect();
        admit(shared, verified).await;
    }
}

async fn share(shared: &Shared, entries: &[Arc<VerifiedEntry>]) {
    let mut rest = entries;
    while !rest.is_empty() {
        let mut bytes = 0;
        let fits = rest
            .iter()
            .take_while(|entry| {
                bytes += entry.bytes().as_slice().len() + 4;
                bytes <= MAX_BLOCK_BYTES
            })
            .count()
            .max(1);
        let (now, later) = rest.split_at(fits);
        let message = SharedEntries(now.iter().map(|entry| entry.bytes().clone()).collect());
        let encoded = Bytes::from(message.to_canonical());
        if shared.shared_work.has_siblings() {
            shared.shared_work.entries.note(&encoded, message.0);
        }
        if let Err(error) = shared.transport.broadcast(MessageKind::Entries, encoded).await {
            debug!(%error, "entries were not shared; they will be seen in a proposal");
        }
        rest = later;
    }
}

async fn admit(shared: &Shared, entries: Vec<Arc<VerifiedEntry>>) {
    let now = shared.clock.monotonic();
    let (mut settled, mut voters) = (Vec::new(), 0);
    let (entries, early): (Vec<_>, Vec<_>) = entries.into_iter().partition(|entry| shared.may_admit(entry));
    let mut refused: Vec<_> = early.iter().map(|entry| (entry.hash(), Refusal::OtherChain)).collect();
    let height = {
        let tree = shared.tree.lock();
        let mut mempool = shared.mempool();
        for entry in entries {
            let (hash, is_voters) = (entry.hash(), matches!(entry.entry(), Entry::Cast(_) | Entry::Certify(_)));
            match mempool.admit(entry, tree.finalized(), now) {
                Admission::Ready if is_voters => voters += 1,
                Admission::Ready | Admission::Held | Admission::Known => {}
                // It stays in the queue, untouched, and is handed out again later.
                Admission::Full => drop(shared.taken.settle(std::iter::once(hash))),
                Admission::Final => settled.push(hash),
                Admission::Refused(refusal) => refused.push((hash, refusal)),
            }
        }
        tree.finalized().state.height()
    };
    (0..voters).for_each(|_| shared.pace.lock().note_arrival(now));
    shared.note_work();
    acknowledge(shared, settled.into_iter());
    refuse(shared, height, refused).await;
}

/// Reports entries that the ledger's rules refuse in the final state at `height`.
pub(super) async fn refuse(shared: &Shared, height: Height, refused: Vec<(EntryHash, Refusal)>) {
    let refused = refused.into_iter().map(|(hash, refusal)| (hash, refusal.code(), refusal.to_string())).collect();
    refuse_all(shared, height, refused).await;
}

/// Reports an entry that is invalid at every height.
async fn refuse_entry(shared: &Shared, hash: EntryHash, error: &EntryError) {
    refuse_all(shared, Height(0), vec![(hash, error.code(), error.to_string())]).await;
}

/// Notifies local waiters and followers, and acknowledges the entries. Only the authority that took an entry notifies followers,
/// so they receive each refusal once.
async fn refuse_all(shared: &Shared, height: Height, refused: Vec<(EntryHash, &'static str, String)>) {
    for (hash, code, reason) in &refused {
        shared.hooks.refused(*hash, code, reason);
        shared.replica.note_refused_at(*hash, height, *code, reason.clone());
    }
    let mine: HashSet<_> = shared.taken.settle(refused.iter().map(|(hash, ..)| *hash)).into_iter().collect();
    let refused = refused.into_iter().filter(|(hash, ..)| mine.contains(hash));
    let refusals: Vec<_> = refused.map(|(entry, code, reason)| RefusedEntry { entry, code: code.to_owned(), reason }).collect();
    if !refusals.is_empty() {
        let bytes = Bytes::from(RefusedEntries::judged_at(height, refusals).to_canonical());
        if let Err(error) = shared.transport.broadcast(MessageKind::Status, bytes).await {
            debug!(%error, "followers were not told of refused entries; they will see them pending");
        }
    }
    settle(shared, mine.into_iter().collect());
}

/// Acknowledges the entries that this node took from the queue.
pub(super) fn acknowledge(shared: &Shared, hashes: impl Iterator<Item = EntryHash>) {
    settle(shared, shared.taken.settle(hashes));
}

/// Queues the acknowledgement, so that an unavailable queue cannot delay the next block.
fn settle(shared: &Shared, mine: Vec<EntryHash>) {
    if !mine.is_empty() && shared.settled.try_send(mine).is_err() {
        debug!("entries were not acknowledged; they will be handed out again and found final");
    }
}

/// Sends acknowledgements in batches until the node stops. An unresponsive shard blocks the others only once
/// [`MAX_ACKS_IN_FLIGHT`] calls wait for it.
pub(super) async fn send_acknowledgements(queue: Arc<dyn BallotQueue>, mut settled: mpsc::Receiver<Vec<EntryHash>>) {
    let mut settling = JoinSet::new();
    while let Some(mut hashes) = settled.recv().await {
        while settling.try_join_next().is_some() {}
        if settling.len() >= MAX_ACKS_IN_FLIGHT {
            settling.join_next().await;
        }
        while hashes.len() < ACK_BATCH_ENTRIES
            && let Ok(more) = settled.try_recv()
        {
            hashes.extend(more);
        }
        let queue = Arc::clone(&queue);
        settling.spawn(async move {
            if let Err(error) = queue.acknowledge(&hashes).await {
                debug!(%error, "entries could not be acknowledged; they will be handed out again and found final");
            }
        });
    }
}
