//! Settles the entries that this node took from the queue: announces those that it refuses, and acknowledges them and the final ones.
//!
//! If the node dies first, or leaves an entry undecided, the queue hands that entry out again.

use std::collections::HashMap;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tracing::debug;
use voting_core::codec::Canonical;
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::{BallotQueue, DeliveryAt, MessageKind};
use voting_core::state::Refusal;

use super::Shared;
use crate::follow::{RefusedEntries, RefusedEntry};
use crate::replica::EntryStatus;

/// The target size of one acknowledgement call when there is a backlog.
const ACK_BATCH_ENTRIES: usize = 4_096;
/// The maximum number of concurrent acknowledgement calls.
const MAX_ACKS_IN_FLIGHT: usize = 16;

/// Entries that this node took from the queue and has not settled yet, with the heights that their senders named.
#[derive(Debug, Default)]
pub(super) struct TakenEntries(Mutex<HashMap<EntryHash, Option<Height>>>);

impl TakenEntries {
    pub(super) fn insert(&self, deliveries: &[DeliveryAt]) {
        self.0.lock().extend(deliveries.iter().map(|taken| (taken.delivery.hash, named_height(taken))));
    }

    pub(super) fn len(&self) -> usize {
        self.0.lock().len()
    }

    /// Returns the height that an entry's sender had seen, if this node took the entry with one.
    pub(super) fn height_of(&self, hash: &EntryHash) -> Option<Height> {
        self.0.lock().get(hash).copied().flatten()
    }

    /// Removes the given entries, and returns those that this node took.
    pub(super) fn remove(&self, hashes: impl Iterator<Item = EntryHash>) -> Vec<EntryHash> {
        let mut taken = self.0.lock();
        hashes.filter(|hash| taken.remove(hash).is_some()).collect()
    }
}

/// Returns the height that a delivery's sender had seen. Gateways and queues up to 0.1.2 name none.
pub(super) fn named_height(taken: &DeliveryAt) -> Option<Height> {
    (taken.height > Height(0)).then_some(taken.height)
}

/// Reports entries that the ledger's rules refuse in the final state at `height`.
pub(super) async fn refuse(shared: &Shared, height: Height, refused: Vec<(EntryHash, Refusal)>) {
    let refused = refused.into_iter().map(|(hash, refusal)| note(shared, hash, refusal.code(), refusal.to_string()));
    announce(shared, height, refused.collect()).await;
}

/// Reports an entry that is invalid at every height.
pub(super) async fn refuse_invalid(shared: &Shared, hash: EntryHash, code: &'static str, reason: String) {
    announce(shared, Height(0), vec![note(shared, hash, code, reason)]).await;
}

/// Repeats the refusal of an entry that is handed out again because its acknowledgement was lost, and returns whether there was one.
/// The entry may have become valid since, but its sender has been told that it is refused.
///
/// Only a refusal that was announced has a height in the replica. Of any other, the sender knows nothing.
pub(super) async fn repeat_refusal(shared: &Shared, taken: &DeliveryAt) -> bool {
    let (entry, replica) = (taken.delivery.hash, &shared.replica);
    let Some(seen) = named_height(taken).filter(|_| taken.delivery.attempt > 1) else { return false };
    let Some(height) = replica.refused_at(&entry).filter(|height| *height >= seen) else { return false };
    let EntryStatus::Refused { code, reason } = replica.status(&entry) else { return false };
    announce(shared, height, vec![RefusedEntry { entry, code: code.into_owned(), reason }]).await;
    true
}

/// Tells this node's hooks of a refusal.
fn note(shared: &Shared, entry: EntryHash, code: &'static str, reason: String) -> RefusedEntry {
    shared.hooks.refused(entry, code, &reason);
    RefusedEntry { entry, code: code.to_owned(), reason }
}

/// Tells this node's waiters of refused entries. The authority that took one also tells followers and peers, and acknowledges it.
///
/// An entry that came without a height may have been judged on too old a state. Its refusal goes out without a height too, and peers
/// ignore it: they have been sent the entry, and judge it themselves.
async fn announce(shared: &Shared, height: Height, refused: Vec<RefusedEntry>) {
    let (mut mine, mut named, mut unnamed) = (Vec::new(), Vec::new(), Vec::new());
    for refusal in refused {
        let RefusedEntry { entry, code, reason } = refusal.clone();
        let taken = shared.taken.0.lock().remove(&entry);
        if taken.flatten().is_some() {
            shared.replica.note_refused_at(entry, height, code, reason);
        } else {
            shared.replica.note_refused_here(entry, code, reason);
        }
        let Some(seen) = taken else { continue };
        mine.push(entry);
        if seen.is_some() { named.push(refusal) } else { unnamed.push(refusal) }
    }
    let named = (!named.is_empty()).then(|| RefusedEntries::judged_at(height, named));
    let unnamed = (!unnamed.is_empty()).then_some(RefusedEntries(unnamed));
    for message in named.into_iter().chain(unnamed) {
        let bytes = Bytes::from(message.to_canonical());
        if let Err(error) = shared.transport.broadcast(MessageKind::Status, bytes).await {
            debug!(%error, "followers were not told of refused entries; they will see them pending");
        }
    }
    settle(shared, mine);
}

/// Acknowledges the entries that this node took from the queue.
pub(super) fn acknowledge(shared: &Shared, hashes: impl Iterator<Item = EntryHash>) {
    settle(shared, shared.taken.remove(hashes));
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
