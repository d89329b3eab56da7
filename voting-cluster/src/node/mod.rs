//! The node runtime: one authority, from queue to durable ledger.
//!
//! ```text
//!  queue ─▶ intake ─▶ mempool ─▶ propose ─▶ driver(consensus engine) ─▶ finalize ─▶ publish ─▶ replica, hooks, queue
//!              │                    ▲              ▲        │
//!              └── shares entries ──┘    transport ┘        └─▶ transport
//! ```
//!
//! Each stage is a file with that name. The engine decides, and the driver executes: first every
//! journal record of a step in one durable write, then everything else.

mod answers;
mod campaign;
mod clock;
mod contact;
mod driver;
mod finalize;
mod heartbeat;
mod intake;
mod pace;
mod propose;
mod publish;
mod read_ahead;
mod receive;
mod recover;
mod relay;
mod seat;
mod settle;
mod shared_work;
mod short;
#[cfg(test)]
mod tests;
mod tree;

use std::collections::HashSet;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use parking_lot::{Mutex, MutexGuard};
use thiserror::Error;
use tokio::sync::{Notify, mpsc, watch};
use tokio::task::{JoinHandle, JoinSet};
use tracing::Instrument as _;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::ids::{AuthorityIndex, BlockHash, ChainId, EntryHash, Height, PartitionId, View};
use voting_core::seams::{BallotQueue, Clock, Envelope, Ledger, LedgerBatch, LedgerError, NodeName, Transport};
use voting_core::state::LedgerState;

pub(crate) use driver::names_of;
#[cfg(feature = "testing")]
pub(crate) use intake::SharedEntries;
pub use publish::NoHooks;
pub(crate) use recover::{RecoveredState, replay};
pub(crate) use shared_work::SharedWork;
#[cfg(feature = "testing")]
pub(crate) use short::ShortMessage;

use crate::chains::MainChain;
use crate::clock::{ClockConfig, SyncedClock};
use crate::follow::Server;
use crate::inquiry::Responder;
use crate::leadership::Leading;
use crate::membership::{LoadMeter, Member, Membership};
use crate::mempool::Mempool;
use crate::replica::{Committed, Replica};
use crate::spill::Spill;
use crate::task::join;
use seat::Seat;
use tree::Tree;

/// Callbacks for a node's events. They must return quickly, because they delay the next block.
pub trait NodeHooks: Send + Sync + 'static {
    /// A block is final and durable here. In order of height, at least once: after a restart, blocks
    /// from the height that [`NodeHooks::resume_after`] gives are delivered again.
    fn finalized(&self, _committed: &Arc<Committed>) {}

    /// Returns the height after which blocks are redelivered at start-up. `None` delivers only new blocks.
    fn resume_after(&self) -> Option<Height> {
        None
    }

    /// This authority has refused an entry, with a stable code and a readable reason. Its peers may never see that entry.
    fn refused(&self, _entry: EntryHash, _code: &'static str, _reason: &str) {}

    /// An authority contradicted itself; both signed votes are in the evidence.
    fn evidence(&self, _evidence: &voting_consensus::Evidence) {}
}

/// The configuration of a [`Node`].
pub struct NodeConfig {
    /// The genesis of the network.
    pub genesis: Arc<Genesis>,
    /// The chain this authority works on.
    pub partition: PartitionId,
    /// The node's secret keys: the current one and optionally its successor. If an epoch lists none of them, the node observes it
    /// without voting.
    pub keys: Vec<SigningKey>,
    /// Asserts that the keys have never voted. If `false`, an empty ledger counts as lost, and the node asks the others from
    /// which view it may vote.
    pub first_start: bool,
    /// Shortest time from one block to the next.
    pub block_interval: Duration,
    /// The maximum number of entries per block, up to [`voting_core::block::MAX_BLOCK_ENTRIES`].
    pub block_entries: usize,
    /// How its clock is synchronised with the other authorities'.
    pub clock: ClockConfig,
}

/// The default of [`NodeConfig::block_interval`]. Under load, it makes blocks large enough to amortise their fixed cost.
pub const DEFAULT_BLOCK_INTERVAL: Duration = Duration::from_millis(4);
/// The default of [`NodeConfig::block_entries`]. Such a block takes about 40 ms to verify on one core.
pub const DEFAULT_BLOCK_ENTRIES: usize = 1_024;

impl NodeConfig {
    /// Creates a configuration with default values.
    #[must_use]
    pub fn new(genesis: Arc<Genesis>, key: SigningKey) -> Self {
        Self {
            genesis,
            partition: PartitionId(0),
            keys: vec![key],
            first_start: false,
            block_interval: DEFAULT_BLOCK_INTERVAL,
            block_entries: DEFAULT_BLOCK_ENTRIES,
            clock: ClockConfig::default(),
        }
    }
}

impl std::fmt::Debug for NodeConfig {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let keys: Vec<_> = self.keys.iter().map(SigningKey::public).collect();
        f.debug_struct("NodeConfig").field("partition", &self.partition).field("keys", &keys).finish_non_exhaustive()
    }
}

/// The seams that one authority works with.
#[derive(Clone)]
pub struct NodeSeams {
    /// Its own durable log.
    pub ledger: Arc<dyn Ledger>,
    /// The source of entries.
    pub queue: Arc<dyn BallotQueue>,
    /// Its network endpoint. Node names must equal authority names.
    pub transport: Arc<dyn Transport>,
    /// The machine's clock.
    pub clock: Arc<dyn Clock>,
    /// Callbacks for its events.
    pub hooks: Arc<dyn NodeHooks>,
}

impl std::fmt::Debug for NodeSeams {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("NodeSeams").field("name", self.transport.name()).finish_non_exhaustive()
    }
}

/// Why a node did not start, or stopped by itself.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum NodeError {
    /// The configuration has no key.
    #[error("a node needs a key")]
    NoKey,
    /// The main chain has not added the chain.
    #[error("the main chain has not added a chain {0}")]
    UnknownChain(PartitionId),
    /// The ledger failed. Votes may be missing from the journal, so the authority stops.
    #[error(transparent)]
    Ledger(#[from] LedgerError),
    /// The operating system gave no randomness.
    #[error("the operating system gave no randomness: {0}")]
    Randomness(String),
    /// The journal does not fit the ledger.
    #[error("the consensus journal cannot be used: {0}")]
    Journal(String),
    /// A quorum finalized a block that this authority finds invalid.
    #[error("block {hash} at height {height} is final, but not valid by this authority's rules: {reason}")]
    Diverged {
        /// Its height.
        height: Height,
        /// Its hash.
        hash: BlockHash,
        /// The cause.
        reason: String,
    },
    /// A quorum certified a block that conflicts with a final one.
    #[error(
        "a quorum certified a block that conflicts with what is final here: more authorities lie than the quorum rule tolerates; the certificate is {0:?}"
    )]
    Conflict(Box<voting_core::certificate::Certificate>),
    /// The transport was closed.
    #[error("the transport is closed")]
    Transport,
}

/// A snapshot of a node's progress, for status pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodeStatus {
    /// Its index in the current epoch, or `None` for an observer.
    pub authority: Option<AuthorityIndex>,
    /// Number of that epoch.
    pub epoch: u32,
    /// The view it is in.
    pub view: View,
    /// The leader of that view.
    pub leader: AuthorityIndex,
    /// Height of its last finalized block.
    pub height: Height,
    /// Entries ready for a block.
    pub ready: usize,
    /// Notarized blocks above the finalized one.
    pub depth: usize,
    /// Whether it has lost its ledger, and does not yet know when it may vote again.
    pub learning: bool,
    /// Whether it abstains in this view, because it may have voted in it before losing its ledger.
    pub silenced: bool,
}

/// The state that all stages share.
struct Shared {
    config: NodeConfig,
    chain: ChainId,
    /// Set on an added chain.
    main: Option<MainChain>,
    name: NodeName,
    /// This node's role in the current epoch.
    seat: watch::Sender<Arc<Seat>>,
    ledger: Arc<dyn Ledger>,
    queue: Arc<dyn BallotQueue>,
    transport: Arc<dyn Transport>,
    /// The machine's clock.
    clock: Arc<dyn Clock>,
    /// The clock that the authorities agree on.
    synced: Arc<SyncedClock>,
    hooks: Arc<dyn NodeHooks>,
    replica: Arc<Replica>,
    members: watch::Receiver<Vec<Member>>,
    taken: settle::TakenEntries,
    /// Held entries that no other authority has been sent. Locked after `mempool`.
    unshared: Mutex<HashSet<EntryHash>>,
    shared_work: Arc<SharedWork>,
    /// Lock order: `short` or `tree`, then `mempool`.
    short: Mutex<short::ShortProposals>,
    tree: Mutex<Tree>,
    mempool: Mutex<Mempool>,
    /// The start of the current period with work but no new final block.
    waiting_since: Mutex<Option<Duration>>,
    /// Whether this authority has lost its ledger and still abstains, or lacks blocks that it knows to be final.
    is_catching_up: AtomicBool,
    /// How often final blocks have had the mempool judged again.
    #[cfg(test)]
    revalidations: std::sync::atomic::AtomicUsize,
    pace: Mutex<pace::Pace>,
    /// Wakes the proposer.
    work: Notify,
    /// Tells the driver whether some entry is ready.
    has_work: watch::Sender<bool>,
    load: LoadMeter,
    /// Entries to acknowledge in the queue.
    settled: mpsc::Sender<Vec<EntryHash>>,
}

/// Batches waiting to be acknowledged. The queue redelivers any overflow, which is then recognised as final.
const MAX_QUEUED_ACKS: usize = 4_096;
/// Requests of followers waiting for an answer; each is repeated anyway.
const MAX_QUEUED_FOLLOW_REQUESTS: usize = 1_024;
/// Heartbeats waiting to be handled. A dropped one is soon replaced.
const MAX_QUEUED_HEARTBEATS: usize = 1_024;
/// Clock messages waiting to be handled. A dropped request is repeated.
const MAX_QUEUED_CLOCK_MESSAGES: usize = 256;

/// Channels for the messages that the driver does not handle.
struct Routes {
    follow: mpsc::Sender<Envelope>,
    heartbeats: mpsc::Sender<Envelope>,
    clock: mpsc::Sender<clock::TimedEnvelope>,
}

impl Shared {
    /// This node's role in the current epoch.
    fn seat(&self) -> Arc<Seat> {
        Arc::clone(&self.seat.borrow())
    }

    /// Locks the mempool and updates its time.
    fn mempool(&self) -> MutexGuard<'_, Mempool> {
        let mut mempool = self.mempool.lock();
        mempool.set_time(self.synced.now());
        mempool
    }

    /// How long there has been work without anything becoming final.
    fn stalled_for(&self) -> Duration {
        let since = *self.waiting_since.lock();
        since.map_or(Duration::ZERO, |since| self.clock.monotonic().saturating_sub(since))
    }

    /// Restarts the stall timer after a block became final.
    fn note_progress(&self) {
        *self.waiting_since.lock() = None;
        self.note_work();
    }

    /// Tells driver and proposer that the mempool has changed.
    fn note_work(&self) {
        // The lock is held to the end, so that an older answer cannot overwrite a newer one.
        let mempool = self.mempool();
        let has_work = mempool.has_work();
        {
            let mut since = self.waiting_since.lock();
            *since = if has_work { since.or_else(|| Some(self.clock.monotonic())) } else { None };
        }
        self.has_work.send_if_modified(|known| std::mem::replace(known, has_work) != has_work);
        if has_work {
            self.work.notify_waiters();
        }
    }
}

/// A running authority.
#[derive(Debug)]
pub struct Node {
    shared: Weak<Shared>,
    shared_work: Arc<SharedWork>,
    replica: Arc<Replica>,
    clock: Arc<SyncedClock>,
    status: watch::Receiver<NodeStatus>,
    members: watch::Receiver<Vec<Member>>,
    stop: watch::Sender<bool>,
    task: JoinHandle<Result<(), NodeError>>,
}

impl Node {
    /// Recovers from the ledger and starts. Returns once the state is rebuilt.
    ///
    /// # Errors
    /// [`NodeError`] if there is no key or the ledger cannot be used.
    pub async fn start(config: NodeConfig, seams: NodeSeams) -> Result<Self, NodeError> {
        Self::start_sharing(config, seams, None, None).await
    }

    /// Like [`Node::start`], on a [chain](voting_core::chains) that `main` has added. The seams must serve this chain alone.
    ///
    /// # Errors
    /// [`NodeError::UnknownChain`], or as [`Node::start`].
    pub async fn start_added(config: NodeConfig, seams: NodeSeams, main: MainChain) -> Result<Self, NodeError> {
        Self::start_sharing(config, seams, Some(main), None).await
    }

    /// Starts a node on the main chain, or on one that `main` has added. `shared_work` is that of another node of the same chain.
    pub(crate) fn start_sharing(
        config: NodeConfig,
        seams: NodeSeams,
        main: Option<MainChain>,
        shared_work: Option<Arc<SharedWork>>,
    ) -> BoxFuture<'static, Result<Self, NodeError>> {
        Box::pin(async move {
            let origin = match &main {
                Some(main) => main.replica.state().origin_of(config.partition).ok_or(NodeError::UnknownChain(config.partition))?,
                None => LedgerState::genesis(&config.genesis, config.partition),
            };
            if config.keys.is_empty() {
                return Err(NodeError::NoKey);
            }
            let NodeSeams { ledger, queue, transport, clock, hooks } = seams;
            if config.first_start {
                begin_journal(ledger.as_ref()).await?;
            }
            let RecoveredState { tip, head, boards, archiver, spill } = recover::replay(&ledger, origin, hooks.as_ref()).await?;
            let shared_work = shared_work.map_or_else(|| Arc::new(SharedWork::new(tip.state.chain())), SharedWork::join);
            let replica = Arc::new(Replica::new(tip.state.clone(), head, boards).with_verifier(Arc::clone(&shared_work.verifier)));
            let seat = Arc::new(Seat::take(&tip.state, &config)?);
            let synced = Arc::new(SyncedClock::new(Arc::clone(&clock), config.clock, &seat.epoch, seat.me));
            let (settled, to_settle) = mpsc::channel(MAX_QUEUED_ACKS);
            let (membership, members) = Membership::new(tip.state.chain(), replica.epoch(), Arc::clone(&synced) as _);
            let shared = Arc::new(Shared {
                chain: tip.state.chain(),
                main: main.clone(),
                seat: watch::Sender::new(seat),
                name: transport.name().clone(),
                config,
                ledger,
                queue,
                transport,
                clock,
                synced: Arc::clone(&synced),
                hooks,
                replica: Arc::clone(&replica),
                members: members.clone(),
                taken: settle::TakenEntries::default(),
                unshared: Mutex::default(),
                shared_work: Arc::clone(&shared_work),
                short: Mutex::default(),
                tree: Mutex::new(Tree::new(tip)),
                mempool: Mutex::new(Mempool::without_counting()),
                waiting_since: Mutex::new(None),
                is_catching_up: AtomicBool::new(false),
                #[cfg(test)]
                revalidations: 0.into(),
                pace: Mutex::default(),
                work: Notify::new(),
                has_work: watch::Sender::new(false),
                load: LoadMeter::new(),
                settled,
            });
            let (stop, stopping) = watch::channel(false);
            let (follow, requests) = mpsc::channel(MAX_QUEUED_FOLLOW_REQUESTS);
            let (heartbeats, heartbeat_inbox) = mpsc::channel(MAX_QUEUED_HEARTBEATS);
            let (clock_messages, arrived) = mpsc::channel(MAX_QUEUED_CLOCK_MESSAGES);
            let routes = Routes { follow, heartbeats: heartbeats.clone(), clock: clock_messages };
            let (driver, status) = driver::Driver::recover(Arc::clone(&shared), head, routes).await?;
            let server = Server {
                ledger: Arc::clone(&shared.ledger),
                transport: Arc::clone(&shared.transport),
                replica: Arc::clone(&replica),
            };
            let (mut background, held) = (JoinSet::new(), Arc::downgrade(&shared));
            let (parking, parked) = mpsc::channel(intake::MAX_PARKED_BATCHES);
            background.spawn(intake::run(Arc::clone(&shared), parking).boxed());
            background.spawn(intake::admit_parked(Arc::clone(&shared), parked).boxed());
            background.spawn(intake::count_ahead(Arc::clone(&shared)).boxed());
            background.spawn(settle::send_acknowledgements(Arc::clone(&shared.queue), to_settle).boxed());
            background.spawn(clock::run(Arc::clone(&shared), members.clone(), arrived).boxed());
            if let Some(main) = main {
                background.spawn(relay::run(Arc::clone(&shared), main).boxed());
            }
            background.spawn(heartbeat::run(shared, status.clone(), heartbeats).boxed());
            background.spawn(membership.beside(Arc::clone(&shared_work.heartbeats)).run(heartbeat_inbox).boxed());
            background.spawn(server.run(requests).boxed());
            if let Some(archiver) = archiver {
                background.spawn(archiver.run(Arc::clone(&replica)).boxed());
            }
            let task = tokio::spawn(run(driver, spill, background, stopping).in_current_span());
            Ok(Self { shared: held, shared_work, replica, clock: synced, status, members, stop, task })
        })
    }

    pub(crate) fn shared_work(&self) -> Arc<SharedWork> {
        Arc::clone(&self.shared_work)
    }

    /// Watches the health of all authorities, including this one.
    #[must_use]
    pub fn members(&self) -> watch::Receiver<Vec<Member>> {
        self.members.clone()
    }

    /// This authority's final state.
    #[must_use]
    pub const fn replica(&self) -> &Arc<Replica> {
        &self.replica
    }

    /// The synchronised clock.
    #[must_use]
    pub const fn clock(&self) -> &Arc<SyncedClock> {
        &self.clock
    }

    /// Watches the node's progress.
    #[must_use]
    pub fn status(&self) -> watch::Receiver<NodeStatus> {
        self.status.clone()
    }

    /// Returns a handle that answers inquiries until the node stops.
    pub(crate) fn answers(&self) -> Responder {
        let shared = Weak::clone(&self.shared);
        Arc::new(move |question| answers::answer(shared.upgrade()?.as_ref(), question))
    }

    /// Returns a future that requests the consensus lead whenever this authority coordinates. It has an effect only under the
    /// elected leader policy.
    pub fn campaign(&self, leading: watch::Receiver<Leading>) -> impl Future<Output = ()> + Send + 'static {
        let (shared, status) = (self.shared.upgrade(), self.status());
        async move {
            if let Some(shared) = shared {
                campaign::run(shared, status, leading).await;
            }
        }
    }

    /// Whether it has stopped by itself.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.task.is_finished()
    }

    /// Stops the node after the current step is durable, and waits for it.
    ///
    /// # Errors
    /// The [`NodeError`] that stopped it earlier, if any.
    pub async fn shutdown(self) -> Result<(), NodeError> {
        let _ = self.stop.send(true); // it may have stopped by itself
        join(self.task).await
    }

    /// Waits until it stops by itself.
    ///
    /// # Errors
    /// The [`NodeError`] that stopped it.
    pub async fn stopped(self) -> Result<(), NodeError> {
        join(self.task).await
    }
}

/// Records in an empty ledger that its keys have never voted.
pub(crate) async fn begin_journal(ledger: &dyn Ledger) -> Result<(), LedgerError> {
    if ledger.head().await?.is_some() || !ledger.journal().await?.is_empty() {
        return Ok(());
    }
    ledger.write(LedgerBatch { journal: vec![voting_consensus::first_record()], ..LedgerBatch::default() }).await
}

/// Runs the driver until it fails or is stopped, then stops the background tasks.
async fn run(
    driver: driver::Driver,
    spill: Spill,
    mut background: JoinSet<()>,
    stopping: watch::Receiver<bool>,
) -> Result<(), NodeError> {
    let result = spill.guard(driver.run(stopping)).await;
    background.shutdown().await;
    result
}
