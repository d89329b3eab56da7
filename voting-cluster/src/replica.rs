//! The final state of a chain, shared within a process, with entry statuses and a stream of blocks.
//!
//! A node or a follower feeds the replica final blocks in order. It answers queries from memory and from archives, and wakes
//! callers that wait for an entry. It makes no decisions.

use std::borrow::Cow;
use std::collections::{HashMap, VecDeque};
use std::num::NonZeroUsize;
use std::sync::{Arc, MutexGuard, PoisonError};
use std::time::Duration;

use lru::LruCache;
use parking_lot::Mutex;
use tokio::sync::{broadcast, oneshot, watch};
use voting_core::archive::Archive;
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical;
use voting_core::entry::{Entry, EntryBytes, VerifiedEntry};
use voting_core::epoch::Epoch;
use voting_core::ids::{BallotCode, BallotHash, BlockHash, ElectionId, EntryHash, Height};
use voting_core::mempool::Tip;
use voting_core::seams::{BallotQueue, LedgerHead, QueueError, SubmitOutcome};
use voting_core::state::{EntryEffect, LedgerState, Position};

use crate::boards::Boards;
use crate::verify::Verifier;

/// The number of blocks by which a subscriber may lag before it must read the ledger instead.
pub const SUBSCRIPTION_BLOCKS: usize = 1_024;
/// The number of entry statuses that are cached. The oldest is evicted first.
pub const REMEMBERED_ENTRIES: usize = 200_000;

/// A newly final block and its effects.
#[derive(Debug, Clone)]
pub struct Committed {
    /// The block and its certificate.
    pub block: Arc<FinalizedBlock>,
    /// Its entries, decoded.
    pub entries: Arc<[Arc<VerifiedEntry>]>,
    /// The effect of each entry.
    pub applied: Arc<[EntryEffect]>,
    /// The state after the block.
    pub state: LedgerState,
}

/// The number of recent blocks cached for building receipts.
const RECENT_BLOCKS: usize = 64;
/// The encoded size of their entries, which take up to four times as much in memory. The ledger has the blocks that do not fit.
const RECENT_BYTES: usize = 2 * 1024 * 1024;
/// So many of the newest blocks stay whatever their size, because their voters are still being answered.
const MIN_RECENT_BLOCKS: usize = 3;

/// The status of a submitted entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EntryStatus {
    /// Never seen, or evicted from the cache.
    Unknown,
    /// Submitted, but not yet final or refused.
    Pending,
    /// In a finalized block.
    Final(Position),
    /// Refused by an authority. One that lags may refuse what the others record, so a gateway waits for the
    /// [height of the refusal](Replica::refused_at) and judges the entry itself.
    Refused {
        /// Stable code, as [`voting_core::state::Refusal::code`] or [`voting_core::entry::EntryError::code`] give it.
        code: Cow<'static, str>,
        /// A human-readable explanation.
        reason: String,
    },
}

/// The finalized state of one chain, shared.
#[derive(Debug)]
pub struct Replica {
    snapshot: watch::Sender<Snapshot>,
    height: watch::Sender<Height>,
    epoch: watch::Sender<Arc<Epoch>>,
    blocks: broadcast::Sender<Arc<Committed>>,
    /// Each with the encoded size of its entries.
    recent: Mutex<VecDeque<(Arc<Committed>, usize)>>,
    /// A standard mutex, because its guard is part of the public API.
    boards: std::sync::Mutex<Boards>,
    entries: Mutex<EntryTracker>,
    verifier: Arc<Verifier>,
}

#[derive(Debug, Clone)]
struct Snapshot {
    state: LedgerState,
    head: Option<LedgerHead>,
}

/// Recent entry statuses, and the callers that wait for one.
#[derive(Debug)]
struct EntryTracker {
    statuses: LruCache<EntryHash, Record>,
    waiting: HashMap<EntryHash, Vec<oneshot::Sender<EntryStatus>>>,
}

/// What is known of one entry.
#[derive(Debug)]
struct Record {
    status: EntryStatus,
    /// The height at which a refusal was judged, if its authority has said so.
    refused_at: Option<Height>,
}

impl EntryTracker {
    fn new() -> Self {
        let capacity = const { NonZeroUsize::new(REMEMBERED_ENTRIES).unwrap() };
        Self { statuses: LruCache::sparse(capacity), waiting: HashMap::new() }
    }

    /// Sets an entry's status, unless it is final. An update does not postpone its eviction.
    fn remember(&mut self, hash: EntryHash, status: EntryStatus, refused_at: Option<Height>) {
        let record = Record { status, refused_at };
        match self.statuses.peek_mut(&hash) {
            // A quorum's block outweighs one authority's refusal, whichever arrives first.
            Some(Record { status: EntryStatus::Final(_), .. }) => {}
            Some(current) => *current = record,
            None => drop(self.statuses.put(hash, record)),
        }
    }

    /// Wakes an entry's waiters with its outcome, and remembers it.
    fn decide(&mut self, hash: EntryHash, status: EntryStatus, refused_at: Option<Height>) {
        self.wake(hash, &status);
        self.remember(hash, status, refused_at);
    }

    fn wake(&mut self, hash: EntryHash, status: &EntryStatus) {
        for waiter in self.waiting.remove(&hash).unwrap_or_default() {
            let _ = waiter.send(status.clone()); // the waiter may have given up
        }
    }
}

/// Waits for one entry's outcome. Create it before submitting the entry, so that the outcome cannot be missed.
#[derive(Debug)]
pub struct Waiter(oneshot::Receiver<EntryStatus>);

/// The result of [`Replica::submit`].
#[derive(Debug)]
pub enum Submitted {
    /// The entry is already final or refused.
    Decided(EntryStatus),
    /// The entry is in the queue.
    Waiting(Waiter),
}

impl Waiter {
    /// Returns the entry's outcome, or [`EntryStatus::Pending`] on timeout.
    pub async fn wait(self, timeout: Duration) -> EntryStatus {
        match tokio::time::timeout(timeout, self.0).await {
            Ok(Ok(status)) => status,
            _ => EntryStatus::Pending,
        }
    }
}

impl Replica {
    /// A replica that starts from a finalized state.
    #[must_use]
    pub fn new(state: LedgerState, head: Option<LedgerHead>, boards: Boards) -> Self {
        Self {
            verifier: Arc::new(Verifier::new(state.chain())),
            height: watch::Sender::new(state.height()),
            epoch: watch::Sender::new(Arc::clone(state.epoch())),
            snapshot: watch::Sender::new(Snapshot { state, head }),
            blocks: broadcast::Sender::new(SUBSCRIPTION_BLOCKS),
            recent: Mutex::default(),
            boards: std::sync::Mutex::new(boards),
            entries: Mutex::new(EntryTracker::new()),
        }
    }

    pub(crate) fn with_verifier(self, verifier: Arc<Verifier>) -> Self {
        Self { verifier, ..self }
    }

    /// The verifier for entries that are about to be submitted. The authorities in this process, if any, reuse its results.
    #[must_use]
    pub fn verifier(&self) -> &Verifier {
        &self.verifier
    }

    /// The latest finalized state; a cheap clone.
    #[must_use]
    pub fn state(&self) -> LedgerState {
        self.snapshot.borrow().state.clone()
    }

    /// The last finalized block.
    #[must_use]
    pub fn head(&self) -> Option<LedgerHead> {
        self.snapshot.borrow().head
    }

    /// The latest finalized state, with the hash of its block.
    #[must_use]
    pub fn tip(&self) -> Tip {
        let snapshot = self.snapshot.borrow();
        Tip { hash: snapshot.head.map_or(BlockHash::GENESIS, |head| head.hash), state: snapshot.state.clone() }
    }

    /// Waits until the replica has reached `height`.
    pub async fn reached(&self, height: voting_core::Height) {
        let mut snapshots = self.snapshot.subscribe();
        // The sender lives in `self`, so waiting cannot fail.
        let _ = snapshots.wait_for(|snapshot| snapshot.state.height() >= height).await;
    }

    /// Watches the final height. It changes last, after state, boards and statuses include the block.
    #[must_use]
    pub fn heights(&self) -> watch::Receiver<Height> {
        self.height.subscribe()
    }

    /// Watches the epoch of the next block.
    #[must_use]
    pub fn epoch(&self) -> watch::Receiver<Arc<Epoch>> {
        self.epoch.subscribe()
    }

    /// Subscribes to all future blocks, in order. A subscriber that lags too far gets an error, and must read the missed blocks
    /// from the ledger.
    #[must_use]
    pub fn subscribe(&self) -> broadcast::Receiver<Arc<Committed>> {
        self.blocks.subscribe()
    }

    /// Adds the next final block. Delivery is at least once, so blocks at or below the head are ignored.
    pub fn publish(&self, committed: Arc<Committed>) {
        let header = &committed.block.block.header;
        let head = LedgerHead::of(header);
        let is_new = self.snapshot.send_if_modified(|snapshot| {
            let is_new = head.height > snapshot.state.height();
            if is_new {
                *snapshot = Snapshot { state: committed.state.clone(), head: Some(head) };
            }
            is_new
        });
        if !is_new {
            return;
        }
        self.keep_recent(&committed);
        self.boards().extend(head.height, committed.entries.iter().map(AsRef::as_ref));
        let epoch = committed.state.epoch();
        self.epoch.send_if_modified(|known| {
            let is_new = known.number != epoch.number;
            if is_new {
                known.clone_from(epoch);
            }
            is_new
        });
        let mut entries = self.entries.lock();
        for (index, entry) in committed.entries.iter().enumerate() {
            let status = EntryStatus::Final(Position { height: head.height, index: index as u32 });
            entries.decide(entry.hash(), status, None);
        }
        drop(entries);
        let _ = self.blocks.send(committed); // there may be no subscribers
        self.height.send_replace(head.height);
    }

    fn keep_recent(&self, committed: &Arc<Committed>) {
        let size = committed.block.block.entries.iter().map(|entry| entry.as_slice().len()).sum();
        let mut recent = self.recent.lock();
        recent.push_back((Arc::clone(committed), size));
        let (mut bytes, mut too_old) = (recent.iter().map(|(_, size)| size).sum::<usize>(), Vec::new());
        while (recent.len() > RECENT_BLOCKS || (bytes > RECENT_BYTES && recent.len() > MIN_RECENT_BLOCKS))
            && let Some((oldest, size)) = recent.pop_front()
        {
            bytes -= size;
            too_old.push(oldest);
        }
        drop(recent);
        // By now, the copies that other authorities have shared have arrived too.
        too_old.iter().for_each(|old| self.verifier.forget(&old.entries));
    }

    /// Returns a recent block from memory.
    #[must_use]
    pub fn recent(&self, height: voting_core::Height) -> Option<Arc<Committed>> {
        let recent = self.recent.lock();
        recent.iter().rev().map(|(committed, _)| committed).find(|committed| committed.block.block.header.height == height).cloned()
    }

    /// Marks an entry as pending, unless it is already final.
    pub fn note_pending(&self, hash: EntryHash) {
        self.entries.lock().remember(hash, EntryStatus::Pending, None);
    }

    /// Marks an entry as refused, unless it is already final, and wakes its waiters.
    pub fn note_refused(&self, hash: EntryHash, code: impl Into<Cow<'static, str>>, reason: String) {
        self.entries.lock().decide(hash, EntryStatus::Refused { code: code.into(), reason }, None);
    }

    /// Like [`Replica::note_refused`], for an authority that has announced its refusal on the final state at `height`.
    pub fn note_refused_at(&self, hash: EntryHash, height: Height, code: impl Into<Cow<'static, str>>, reason: String) {
        self.entries.lock().decide(hash, EntryStatus::Refused { code: code.into(), reason }, Some(height));
    }

    /// Like [`Replica::note_refused`], for a refusal that this node does not announce to its peers. One that was announced is kept.
    pub(crate) fn note_refused_here(&self, hash: EntryHash, code: String, reason: String) {
        let status = EntryStatus::Refused { code: code.into(), reason };
        let mut entries = self.entries.lock();
        entries.wake(hash, &status);
        if entries.statuses.peek(&hash).is_none_or(|record| record.refused_at.is_none()) {
            entries.remember(hash, status, None);
        }
    }

    /// Returns the height with which an entry's refusal was announced, while its status is `Refused`. Authorities up to 0.1.2 name none.
    #[must_use]
    pub fn refused_at(&self, hash: &EntryHash) -> Option<Height> {
        self.entries.lock().statuses.peek(hash).and_then(|record| record.refused_at)
    }

    /// Returns an entry's cached status.
    #[must_use]
    pub fn status(&self, hash: &EntryHash) -> EntryStatus {
        self.entries.lock().statuses.peek(hash).map_or(EntryStatus::Unknown, |record| record.status.clone())
    }

    /// Starts waiting for an entry's outcome.
    #[must_use]
    pub fn watch(&self, hash: EntryHash) -> Waiter {
        let (sender, receiver) = oneshot::channel();
        let mut entries = self.entries.lock();
        if entries.waiting.len() >= REMEMBERED_ENTRIES {
            entries.waiting.retain(|_, waiters| waiters.iter().any(|waiter| !waiter.is_closed()));
        }
        let waiting = entries.waiting.entry(hash).or_default();
        waiting.retain(|waiter| !waiter.is_closed());
        waiting.push(sender);
        Waiter(receiver)
    }

    /// Puts an entry into this chain's queue, with this replica's height, unless its outcome is known. It is then pending.
    ///
    /// # Errors
    /// [`QueueError`] if the queue does not take it.
    pub async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<Submitted, QueueError> {
        let hash = entry.hash();
        let (waiter, known) = (self.watch(hash), self.status(&hash));
        if matches!(known, EntryStatus::Final(_)) {
            return Ok(Submitted::Decided(known));
        }
        // The cache is empty after a restart, and the authorities drop a recorded entry from the queue without a word.
        if let Some(position) = self.find_entry(&entry) {
            return Ok(Submitted::Decided(EntryStatus::Final(position)));
        }
        let height = self.snapshot.borrow().state.height();
        // A refused entry may have become valid. But while the queue still lists it, no authority judges it again.
        if queue.submit_at(entry, height).await? == SubmitOutcome::Present && matches!(known, EntryStatus::Refused { .. }) {
            return Ok(Submitted::Decided(known));
        }
        self.note_queued(hash);
        Ok(Submitted::Waiting(waiter))
    }

    /// Marks a watched entry as pending, unless its outcome has arrived sooner than the queue's answer.
    fn note_queued(&self, hash: EntryHash) {
        let mut entries = self.entries.lock();
        if entries.waiting.contains_key(&hash) {
            entries.remember(hash, EntryStatus::Pending, None);
        }
    }

    /// Finds an unverified entry in the final state. A new entry of an election costs no signature check.
    fn find_entry(&self, bytes: &EntryBytes) -> Option<Position> {
        let (state, entry) = (self.state(), Entry::from_canonical(bytes.as_slice()).ok()?);
        let Some(election) = entry.election() else {
            return state.position_of(&VerifiedEntry::verify_across_chains(bytes.clone(), state.chain()).ok()?);
        };
        let election = state.election(election)?;
        match entry {
            // A ballot's hash does not cover its signature.
            Entry::Cast(signed) => election.ballot_position(signed.hash()).filter(|_| signed.verify()),
            _ => election.entry_position(bytes.hash()),
        }
    }

    /// Finds a ballot's election and position.
    #[must_use]
    pub fn find_ballot(&self, ballot: BallotHash) -> Option<(ElectionId, Position)> {
        let snapshot = self.snapshot.borrow();
        snapshot.state.elections().find_map(|election| Some((election.id(), election.ballot_position(ballot)?)))
    }

    /// Finds a ballot's election, hash and position by its code.
    #[must_use]
    pub fn find_code(&self, code: BallotCode) -> Option<(ElectionId, BallotHash, Position)> {
        let snapshot = self.snapshot.borrow();
        snapshot.state.elections().find_map(|election| {
            let (hash, position) = election.ballot_of_code(code)?;
            Some((election.id(), hash, position))
        })
    }

    /// Locks the boards. Hold the guard briefly: it blocks [`Replica::publish`].
    pub fn boards(&self) -> MutexGuard<'_, Boards> {
        self.boards.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The archive of a finished election, once it has one.
    #[must_use]
    pub fn archive(&self, election: ElectionId) -> Option<Arc<Archive>> {
        self.boards().get(election)?.archive().cloned()
    }

    /// Switches an election to its archive and frees its records in memory.
    pub(crate) fn read_from(&self, archive: &Arc<Archive>) {
        // Older states hold their own copies of the election's records.
        let finished = *archive.heights().end();
        self.recent.lock().retain(|(committed, _)| committed.state.height() >= finished);
        self.boards().read_from(Arc::clone(archive));
        archive.take_over(&self.state());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use voting_core::testing::{TestChain, definition};
    use voting_core::{Height, testing};

    fn committed(chain: &TestChain, at: usize) -> Arc<Committed> {
        let block = chain.blocks[at].clone();
        let entries: Vec<_> = block
            .block
            .entries
            .iter()
            .map(|bytes| Arc::new(VerifiedEntry::verify(bytes.clone(), chain.chain()).unwrap()))
            .collect();
        Arc::new(Committed { block: Arc::new(block), entries: entries.into(), applied: Arc::new([]), state: chain.state.clone() })
    }

    #[tokio::test]
    async fn large_blocks_leave_the_memory_together_with_their_verdicts() {
        let mut chain = TestChain::new(4);
        let replica = Replica::new(chain.state.clone(), None, Boards::new(chain.chain()));
        let mut first = None;
        for number in 1..=MIN_RECENT_BLOCKS + 1 {
            let election = definition(number as u8, &["A", "B"]);
            let define = chain.act(election.id, voting_core::entry::Act::Define(election));
            let verdict = replica.verifier().verify_all(vec![define.to_bytes()], &chain.state).await.remove(0).unwrap();
            first.get_or_insert_with(|| Arc::downgrade(&verdict));
            chain.append(&[define]).unwrap();
            let mut large = Committed::clone(&committed(&chain, number - 1));
            Arc::make_mut(&mut large.block).block.entries.push(EntryBytes::new(vec![0; RECENT_BYTES]));
            replica.publish(Arc::new(large));
            let (has_block, has_verdict) = (replica.recent(Height(1)).is_some(), first.as_ref().unwrap().strong_count() > 0);
            assert_eq!([has_block, has_verdict], [number <= MIN_RECENT_BLOCKS; 2], "after block {number}");
        }
    }

    #[tokio::test]
    async fn waiters_learn_of_finality_and_refusal() {
        let mut chain = TestChain::new(4);
        let replica = Replica::new(chain.state.clone(), None, Boards::new(chain.chain()));
        let define = chain.act(definition(1, &["A", "B"]).id, voting_core::entry::Act::Define(definition(1, &["A", "B"])));
        let hash = define.to_bytes().hash();
        let waiter = replica.watch(hash);
        replica.note_pending(hash);
        assert_eq!(replica.status(&hash), EntryStatus::Pending);

        chain.append(&[define]).unwrap();
        let block = committed(&chain, 0);
        replica.publish(block.clone());
        replica.publish(block); // delivered at least once
        let position = Position { height: Height(1), index: 0 };
        assert_eq!(waiter.wait(Duration::ZERO).await, EntryStatus::Final(position));
        assert_eq!(replica.head(), chain.head());
        replica.reached(Height(1)).await;

        let other =
            Entry::Cast(testing::ballot(chain.chain(), &definition(1, &["A", "B"]), &testing::key(0), &[0])).to_bytes().hash();
        let waiter = replica.watch(other);
        replica.note_refused(other, "wrong_phase", "not open".to_owned());
        let refused = EntryStatus::Refused { code: "wrong_phase".into(), reason: "not open".to_owned() };
        assert_eq!(waiter.wait(Duration::ZERO).await, refused);
    }

    #[test]
    fn a_refusal_and_its_height_come_and_go_together() {
        let chain = TestChain::new(1);
        let (replica, hash) = (Replica::new(chain.state.clone(), None, Boards::new(chain.chain())), EntryHash([1; 32]));
        let _first = replica.watch(hash);
        replica.note_refused_at(hash, Height(7), "inquorate", "too few".to_owned());
        replica.note_queued(hash);
        assert_eq!(replica.refused_at(&hash), Some(Height(7)), "the refusal overtook the queue's answer");
        replica.note_refused_here(hash, "inquorate".to_owned(), "too few".to_owned());
        assert_eq!(replica.refused_at(&hash), Some(Height(7)), "this node has refused its own copy since");

        let _second = replica.watch(hash);
        replica.note_queued(hash);
        assert_eq!((replica.status(&hash), replica.refused_at(&hash)), (EntryStatus::Pending, None));
    }

    #[tokio::test]
    async fn what_is_remembered_is_bounded() {
        let replica = Replica::new(TestChain::new(1).state, None, Boards::new(TestChain::new(1).chain()));
        for n in 0..REMEMBERED_ENTRIES as u64 + 10 {
            let mut bytes = [0; 32];
            bytes[..8].copy_from_slice(&n.to_le_bytes());
            replica.note_pending(EntryHash(bytes));
        }
        assert_eq!(replica.entries.lock().statuses.len(), REMEMBERED_ENTRIES);
        assert_eq!(replica.status(&EntryHash([0; 32])), EntryStatus::Unknown);
    }
}
