//! One simulated node: its engine, disk, clocks and application state.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use voting_core::block::{Block, Parent};
use voting_core::crypto::SigningKey;
use voting_core::entry::VerifiedEntry;
use voting_core::ids::{AuthorityIndex, BlockHash, Height, View};
use voting_core::mempool::Mempool;
use voting_core::time::Timestamp;

use super::app::AppState;
use super::disk::{Batch, Disk};
use super::elections::Register;
use super::entries::{LeadRequest, entries_of};
use super::epochs::{FIRST_EPOCH, SimEpochs};
use super::faults::ActiveFaults;
use super::queue::Event;
use super::time::{Clocks, true_time};
use crate::{Engine, EngineConfig, Message, Routing, TimerId};

/// A block may be this much ahead of an authority's clock.
pub(super) const AHEAD_MS: u64 = 500;
/// A block may be this much behind an authority's clock: the longest timeout.
const BEHIND_MS: u64 = 30_000;

/// How long an observer keeps an entry that no block takes, as in [`Mempool`].
const OBSERVER_KEEPS_MS: u64 = 1_000;

/// The number of messages buffered near the end of an epoch, in case they belong to the next.
const EARLY_MAX: usize = 256;

/// A node, running or not.
#[derive(Debug)]
pub(super) struct Node {
    pub(super) machine: usize,
    /// Its authority index in the current epoch.
    pub(super) seat: AuthorityIndex,
    /// Its key in the current epoch.
    pub(super) key: SigningKey,
    pub(super) engine: Option<Engine>,
    /// The number of starts. Events scheduled before a restart are dropped.
    pub(super) incarnation: u32,
    pub(super) disk: Disk,
    /// The data that is really durable, if the disk drops flushes.
    pub(super) flushed: Option<Disk>,
    pub(super) finalized: AppState,
    candidates: BTreeMap<BlockHash, AppState>,
    pub(super) mempool: BTreeSet<u64>,
    /// Entries of elections.
    pub(super) pool: Mempool,
    /// The time of the next scheduled expiry check of `pool`.
    pub(super) next_expiry_check: Option<u64>,
    /// Since when there has been work without anything becoming final.
    pub(super) waiting_since: Option<u64>,
    pub(super) timers: BTreeMap<TimerId, u64>,
    /// A pending build request: the view, the parent, and whether the block must be empty.
    pub(super) wanted: Option<(View, Parent, bool)>,
    /// When the engine asked for that block.
    pub(super) wanted_at: u64,
    pub(super) had_work: bool,
    clocks: Clocks,
    pub(super) faults: ActiveFaults,
    /// A write under way.
    pub(super) writing: Option<Batch>,
    /// Messages that arrived near the end of the epoch.
    early: VecDeque<(usize, Arc<Message>)>,
    /// Events that arrived while the node was writing or paused.
    pub(super) held: Vec<Event>,
    /// Whether the node is a liar, and so exempt from the invariants.
    pub(super) lies: bool,
    /// Whether [`super::Mutation::AncestorsForgotten`] applies.
    pub(super) forgets_ancestors: bool,
    /// The view it was last seen in.
    pub(super) view: View,
}

impl Node {
    pub(super) fn new(epochs: &Arc<SimEpochs>, register: &Arc<Register>, machine: usize, clocks: Clocks, lies: bool) -> Self {
        let (seat, key) = epochs.seat(FIRST_EPOCH, machine);
        Self {
            machine,
            seat,
            key,
            engine: None,
            incarnation: 0,
            disk: Disk::default(),
            flushed: None,
            finalized: AppState::genesis(Arc::clone(epochs), Arc::clone(register)),
            candidates: BTreeMap::new(),
            mempool: BTreeSet::new(),
            pool: Mempool::default(),
            next_expiry_check: None,
            waiting_since: None,
            timers: BTreeMap::new(),
            wanted: None,
            wanted_at: 0,
            had_work: false,
            clocks,
            faults: ActiveFaults::default(),
            writing: None,
            early: VecDeque::new(),
            held: Vec::new(),
            lies,
            forgets_ancestors: false,
            view: View(0),
        }
    }

    /// Rebuilds the application state from the disk.
    pub(super) fn replay(&mut self, epochs: &Arc<SimEpochs>, register: &Arc<Register>) -> Result<(), String> {
        self.incarnation += 1;
        self.forget();
        self.finalized = AppState::genesis(Arc::clone(epochs), Arc::clone(register));
        for block in &self.disk.blocks {
            self.finalized = self.finalized.apply(&block.block).ok_or("the ledger does not replay")?.entered();
        }
        Ok(())
    }

    /// Recovers an engine for the epoch of the next block.
    pub(super) fn start_engine(&mut self, config: EngineConfig, routing: Option<Routing>) -> Result<(), String> {
        (self.seat, self.key) = (config.me, config.key.clone());
        let engine = Engine::recover(config, self.disk.head(), &self.disk.journal).map_err(|error| error.to_string())?;
        self.engine = Some(match routing {
            Some(routing) => engine.with_routing(routing),
            None => engine,
        });
        Ok(())
    }

    /// Drops the pending work of the finished epoch. Returns the messages that may belong to the next.
    pub(super) fn enter_next_epoch(&mut self) -> VecDeque<(usize, Arc<Message>)> {
        self.finalized = self.finalized.clone().entered();
        self.candidates.clear();
        self.timers.clear();
        self.wanted = None;
        self.had_work = false;
        let finalized = &self.finalized;
        self.mempool.retain(|entry| finalized.wants(*entry));
        std::mem::take(&mut self.early)
    }

    /// Buffers a message if it may belong to the next epoch.
    pub(super) fn keep_early(&mut self, from: usize, message: &Arc<Message>) {
        if self.engine.as_ref().is_some_and(Engine::is_ending) {
            if self.early.len() >= EARLY_MAX {
                self.early.pop_front();
            }
            self.early.push_back((from, Arc::clone(message)));
        }
    }

    /// Drops all volatile state. The mempool survives, which stands in for clients that resend their entries.
    pub(super) fn stop(&mut self) {
        self.engine = None;
        self.faults.paused_until = 0;
        if let Some(flushed) = &self.flushed {
            self.disk = flushed.clone();
        }
        self.forget();
    }

    fn forget(&mut self) {
        self.candidates.clear();
        self.timers.clear();
        self.wanted = None;
        self.had_work = false;
        self.writing = None;
        self.early.clear();
        self.held.clear();
        self.next_expiry_check = None;
        self.waiting_since = None;
        self.view = View(0);
    }

    /// Monotonic time.
    pub(super) fn local_time(&self, now_ms: u64) -> Duration {
        Duration::from_millis(now_ms * self.clocks.rate / 1_000)
    }

    /// Returns the synchronised time, which ignores steps of the machine's clock.
    pub(super) fn agreed_time(&self, now_ms: u64) -> Timestamp {
        self.time_off_by(0, now_ms)
    }

    /// Converts a timer's duration to true milliseconds.
    pub(super) fn true_ms(&self, after: Duration) -> u64 {
        (after.as_millis() as u64 * 1_000 / self.clocks.rate).max(1)
    }

    /// Returns the wall time, including any active clock fault.
    pub(super) fn clock(&self, now_ms: u64) -> Timestamp {
        let off = if self.faults.clock_off_until > now_ms { self.faults.clock_off_ms } else { 0 };
        self.time_off_by(off, now_ms)
    }

    fn time_off_by(&self, off_ms: i64, now_ms: u64) -> Timestamp {
        Timestamp::from_millis(true_time(now_ms).saturating_add_signed(self.clocks.offset_ms + off_ms)).unwrap_or(Timestamp::MAX)
    }

    /// Whether its clock lets it vote for a block of this time.
    pub(super) fn finds_timely(&self, time: Timestamp, now_ms: u64) -> bool {
        let (time, clock) = (time.as_millis(), self.clock(now_ms).as_millis());
        time <= clock + AHEAD_MS && clock <= time + BEHIND_MS
    }

    /// Whether the node can handle events.
    pub(super) fn is_awake(&self, now_ms: u64) -> bool {
        self.writing.is_none() && self.faults.paused_until <= now_ms
    }

    /// The state that a child of this block builds on.
    pub(super) fn state(&self, hash: &BlockHash) -> Option<&AppState> {
        if self.finalized.hash == *hash { Some(&self.finalized) } else { self.candidates.get(hash) }
    }

    /// All states that a block could build on.
    pub(super) fn states(&self) -> impl Iterator<Item = &AppState> {
        std::iter::once(&self.finalized).chain(self.candidates.values())
    }

    pub(super) fn keep(&mut self, mut state: AppState) {
        if self.forgets_ancestors {
            state.included = Arc::clone(&self.finalized.included);
        }
        self.candidates.insert(state.hash, state);
    }

    /// Validates a block, and stores the state after it.
    pub(super) fn validate(&mut self, block: &Block) -> bool {
        if self.state(&block.hash()).is_some() {
            return true;
        }
        let after = self.state(&block.header.parent.hash).and_then(|state| state.apply(block));
        let valid = after.is_some();
        after.into_iter().for_each(|state| self.keep(state));
        valid
    }

    /// Commits a block. Returns false if it is invalid.
    pub(super) fn finalize(&mut self, block: &Block, now_ms: u64) -> bool {
        if !self.validate(block) {
            return false;
        }
        if let Some(state) = self.candidates.remove(&block.hash()) {
            let before = std::mem::replace(&mut self.finalized, state);
            if self.forgets_ancestors {
                let mut included = before.included.as_ref().clone();
                included.extend(entries_of(block).unwrap_or_default());
                self.finalized.included = Arc::new(included);
            }
        }
        let height = self.finalized.height;
        self.candidates.retain(|_, state| state.height > height);
        let finalized = &self.finalized;
        self.mempool.retain(|entry| finalized.wants(*entry));
        let entries: Vec<Arc<VerifiedEntry>> = finalized.elections.entries_of(block);
        let (tip, now) = (finalized.elections.tip(finalized.hash), self.local_time(now_ms));
        drop(self.pool.finalized(&entries, &tip, now)); // no simulated client waits for refusals
        self.waiting_since = None;
        true
    }

    /// Whether the node is outside the authorities of its epoch.
    pub(super) fn is_observer(&self, epochs: &SimEpochs) -> bool {
        !epochs.at(self.finalized.epoch).members.iter().any(|member| member.machine == self.machine)
    }

    /// Drops the wishes to lead that no block takes, as an observer's real mempool does. A wish is the one numbered entry that an
    /// observer can be left alone with: nodes that were a term behind when it came did not keep it.
    pub(super) fn give_up_wishes(&mut self, now_ms: u64) {
        if self.waiting_since.is_some_and(|since| now_ms >= since + OBSERVER_KEEPS_MS) {
            self.mempool.retain(|entry| LeadRequest::of_entry(*entry).is_none());
        }
    }

    /// Whether a leader could make a block that is not empty.
    pub(super) fn has_work(&self) -> bool {
        self.pool.has_work() || self.mempool.iter().any(|entry| self.finalized.accepts(*entry))
    }

    pub(super) fn height(&self) -> Height {
        self.finalized.height
    }
}
