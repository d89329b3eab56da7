//! A whole network in one process: several authorities, each with its own key and ledger, and an in-memory queue and transport.
//!
//! Engine, ledgers and certificates are the same as on separate machines. The authorities are not independent, though: one
//! operator holds all the keys.
//!
//! ```text
//!  DIR/identity.json      genesis and secret keys
//!  DIR/authority-0.redb   ledger of the first authority, and so on
//!  DIR/authority-0.chain-1.redb   its ledger of an added chain
//!  DIR/store.redb         accounts, sessions, rolls
//!  DIR/first-start        only until the first start; with it, the keys may start without a ledger
//!  DIR/begun-chains.json  the chains that have had ledgers
//!  DIR/damaged-1/         ledgers that were replaced
//! ```
//!
//! The folder and all of these are [private]. At the start, a damaged or missing ledger is rebuilt from the others, if a quorum of
//! them is intact. Otherwise the network does not start.

mod beginnings;
mod chain;
mod ledgers;
mod rejoin;
mod seams;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use tracing::warn;
use voting_core::chains::MAX_CHAINS;
use voting_core::codec::Canonical as _;
use voting_core::crypto::{KeyError, SigningKey};
use voting_core::entry::Entry;
use voting_core::epoch::change::ApprovedChange;
use voting_core::epoch::{Authority, Epoch, EpochError, Genesis, LeaderPolicy, Officer, QuorumRule, Timers};
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, Clock, Ledger, LedgerError, QueueError, Store, StoreError};

use self::beginnings::Beginnings;
pub use self::beginnings::FIRST_START;
use self::chain::{AddedChains, Common, LocalChain, no_hooks};
pub use self::seams::{EmbeddedSeams, QueueFactory, TransportFactory};
use crate::chains::{ChainRunner, MainChain};
use crate::clock::SystemClock;
use crate::durable::replace_json;
use crate::ledger::file_name;
use crate::node::{Node, NodeError, NodeHooks};
use crate::private;
use crate::redis::{Namespace, Redis, RedisBackends, RedisConfig, RedisError};
use crate::replica::{EntryStatus, Replica, Submitted};
use crate::store::{MemoryStore, RedbStore};
use crate::transport::MemoryNetwork;
use crate::view::{Chain, ChainDirectory, NetworkView};

/// The file with genesis and keys.
const IDENTITY_FILE: &str = "identity.json";
/// The file that says where the network was moved to.
pub(crate) const MOVED_MARKER: &str = "moved-to";

/// The capacity of the ballot queue: several seconds of work.
pub const QUEUE_CAPACITY: usize = 20_000;

/// How long the authorities in one process may take to agree on a new chain, to start it, or to take back one of them whose
/// ledger was rebuilt.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(30);

/// The smallest network that tolerates one Byzantine authority.
pub const DEFAULT_AUTHORITIES: usize = 4;

/// The configuration of an [`Embedded`] network.
#[derive(Debug, Clone)]
pub struct EmbeddedConfig {
    /// The folder for keys, ledgers and the store. `None` keeps everything in memory.
    pub data: Option<PathBuf>,
    /// The name of a new network. An existing one keeps its name.
    pub network: String,
    /// The number of authorities. `None` accepts an existing network's, or uses [`DEFAULT_AUTHORITIES`].
    pub authorities: Option<usize>,
    /// The quorum rule. `None` accepts an existing network's, or uses the Byzantine rule.
    pub quorum: Option<QuorumRule>,
    /// The leader policy of a new network.
    pub leader: LeaderPolicy,
    /// Puts the queue and the store on Redis. A prefix of the genesis digest is appended to the namespace.
    pub redis: Option<RedisConfig>,
}

impl Default for EmbeddedConfig {
    fn default() -> Self {
        Self {
            data: None,
            network: "embedded".to_owned(),
            authorities: None,
            quorum: None,
            leader: LeaderPolicy::RoundRobin { term: 1 },
            redis: None,
        }
    }
}

/// Why an embedded network did not start.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum EmbeddedError {
    /// The configuration is invalid.
    #[error(transparent)]
    Config(#[from] EpochError),
    /// A file or folder cannot be read or written.
    #[error("{path}: {source}")]
    File {
        /// The path.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// The identity file is damaged.
    #[error("{path} is damaged: {reason}")]
    Identity {
        /// The path.
        path: PathBuf,
        /// The cause.
        reason: String,
    },
    /// The data folder holds a network with different settings.
    #[error("{path} holds a network with {actual}, not {asked}; choose another data folder or leave the setting out")]
    Mismatch {
        /// The data folder.
        path: PathBuf,
        /// The stored value.
        actual: String,
        /// The requested value.
        asked: String,
    },
    /// The network was migrated to another folder.
    #[error("the network of {path} was moved to {to}, and cannot run in both places")]
    Moved {
        /// The data folder.
        path: PathBuf,
        /// The new folder.
        to: String,
    },
    /// A ledger cannot be opened.
    #[error("ledger of authority {name}: {source}")]
    Ledger {
        /// The authority's name.
        name: String,
        /// The cause.
        source: LedgerError,
    },
    /// Redis does not answer.
    #[error(transparent)]
    Redis(#[from] RedisError),
    /// The store cannot be opened.
    #[error("store: {0}")]
    Store(#[from] StoreError),
    /// An authority does not start.
    #[error("authority {name}: {source}")]
    Node {
        /// The authority's name.
        name: String,
        /// The cause.
        source: NodeError,
    },
    /// Chains cannot be added.
    #[error("the network cannot get {count} chains: {reason}")]
    Chains {
        /// The requested number.
        count: u16,
        /// The cause.
        reason: String,
    },
    /// The operating system gave no randomness.
    #[error("the operating system gave no randomness: {0}")]
    Randomness(String),
    /// The data folder has ledgers, but not their keys.
    #[error("{path} is missing, although its folder holds the ledgers of a network")]
    NoKeys {
        /// The identity file.
        path: PathBuf,
    },
    /// A chain has run before, but none of its blocks is left. Restore it, or give it up with the file [`FIRST_START`].
    #[error("{path} holds the keys of a network, but no usable ledger{}:{}", of_chain(*.partition), listed(.faults))]
    NoLedger {
        /// The data folder.
        path: PathBuf,
        /// The chain.
        partition: PartitionId,
        /// What is wrong with each ledger.
        faults: Vec<String>,
    },
    /// Some blocks of a chain are left, but fewer than a quorum of its ledgers, so the newest may be lost.
    #[error("too few ledgers{} in {path} are intact to rebuild the others safely:{}", of_chain(*.partition), listed(.faults))]
    TooFewLedgers {
        /// The data folder.
        path: PathBuf,
        /// The chain.
        partition: PartitionId,
        /// What is wrong with each of the others.
        faults: Vec<String>,
    },
}

impl EmbeddedError {
    fn file(path: &Path) -> impl FnOnce(io::Error) -> Self + use<> {
        let path = path.to_owned();
        move |source| Self::File { path, source }
    }
}

fn of_chain(partition: PartitionId) -> String {
    if partition == PartitionId::MAIN { String::new() } else { format!(" of chain {partition}") }
}

fn listed(faults: &[String]) -> String {
    faults.iter().map(|fault| format!("\n       - {fault}")).collect()
}

/// Every secret of an embedded network.
#[derive(Clone)]
pub struct Identity {
    /// The genesis of the network.
    pub genesis: Genesis,
    /// Keys of the authorities, in the order of the epoch.
    pub authorities: Vec<SigningKey>,
    /// Key that signs officers' acts.
    pub officer: SigningKey,
    /// Key that certifies voters.
    pub registrar: SigningKey,
    /// Encrypts each election's own secret. Older elections derive their pseudonyms from it directly.
    pub pseudonym_secret: [u8; 32],
}

impl std::fmt::Debug for Identity {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Identity").field("network", &self.genesis.network).finish_non_exhaustive()
    }
}

/// The format of `identity.json`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct IdentityFile {
    warning: String,
    genesis: Genesis,
    authorities: Vec<String>,
    officer: String,
    registrar: String,
    pseudonym_secret: String,
}

const WARNING: &str = "Secret keys of every authority. Whoever reads this file can forge results of this network.";

/// The same authorities in two places would contradict themselves.
pub(crate) fn refuse_if_moved(dir: &Path) -> Result<(), EmbeddedError> {
    if let Ok(to) = fs::read_to_string(dir.join(MOVED_MARKER)) {
        return Err(EmbeddedError::Moved { path: dir.to_owned(), to: to.trim().to_owned() });
    }
    Ok(())
}

impl Identity {
    /// Generates new keys and a genesis.
    ///
    /// # Errors
    /// [`EmbeddedError::Config`] for an invalid size or quorum, or [`EmbeddedError::Randomness`].
    pub fn generate(config: &EmbeddedConfig, clock: &dyn Clock) -> Result<Self, EmbeddedError> {
        Self::generate_with(config, clock, random_key)
    }

    /// Like [`Identity::generate`], for a caller with its own errors.
    pub(crate) fn generate_with<E: From<EpochError>>(
        config: &EmbeddedConfig,
        clock: &dyn Clock,
        random_key: impl Fn() -> Result<SigningKey, E>,
    ) -> Result<Self, E> {
        let n = config.authorities.unwrap_or(DEFAULT_AUTHORITIES);
        let quorum = config.quorum.unwrap_or(QuorumRule::Byzantine).threshold(n)?;
        let authorities = (0..n).map(|_| random_key()).collect::<Result<Vec<_>, _>>()?;
        let (officer, registrar) = (random_key()?, random_key()?);
        let named = |(index, key): (usize, &SigningKey)| Authority { name: format!("authority-{index}"), key: key.public() };
        let genesis = Genesis {
            network: config.network.clone(),
            founded_at: clock.now(),
            epoch: Epoch {
                number: 0,
                authorities: authorities.iter().enumerate().map(named).collect(),
                quorum,
                leader: config.leader,
                timers: Timers::default(),
            },
            officers: vec![Officer { name: "election office".to_owned(), key: officer.public() }],
            partitions: 1,
        };
        genesis.check()?;
        Ok(Self { genesis, authorities, officer, registrar, pseudonym_secret: random_key()?.to_seed() })
    }

    /// Reads the identity in a data folder, or generates and writes one if there is none. Only an identity that was
    /// generated in its folder starts without ledgers.
    ///
    /// # Errors
    /// [`EmbeddedError`] naming the file.
    pub fn load_or_found(dir: &Path, config: &EmbeddedConfig, clock: &dyn Clock) -> Result<Self, EmbeddedError> {
        let path = dir.join(IDENTITY_FILE);
        refuse_if_moved(dir)?;
        match fs::read(&path) {
            Ok(bytes) => {
                let identity = Self::parse(&path, &bytes)?;
                identity.check_matches(dir, config)?;
                Ok(identity)
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                let identity = Self::generate(config, clock)?;
                let mut names = identity.genesis.epoch.authorities.iter().map(|authority| &authority.name);
                if names.any(|name| dir.join(file_name(name, PartitionId::MAIN)).exists()) {
                    return Err(EmbeddedError::NoKeys { path });
                }
                beginnings::mark_first_start(dir)?;
                identity.write(dir).map_err(|source| EmbeddedError::File { path, source })?;
                Ok(identity)
            }
            Err(source) => Err(EmbeddedError::File { path, source }),
        }
    }

    /// Reads the identity of an existing network.
    ///
    /// # Errors
    /// [`EmbeddedError`] naming the file.
    pub fn load(dir: &Path) -> Result<Self, EmbeddedError> {
        let path = dir.join(IDENTITY_FILE);
        let bytes = fs::read(&path).map_err(|source| EmbeddedError::File { path: path.clone(), source })?;
        Self::parse(&path, &bytes)
    }

    /// Checks that the stored network has the requested size and quorum.
    fn check_matches(&self, dir: &Path, config: &EmbeddedConfig) -> Result<(), EmbeddedError> {
        let epoch = &self.genesis.epoch;
        let mismatch = |actual: String, asked: String| EmbeddedError::Mismatch { path: dir.to_owned(), actual, asked };
        if let Some(asked) = config.authorities.filter(|asked| *asked != epoch.len()) {
            return Err(mismatch(format!("{} authorities", epoch.len()), asked.to_string()));
        }
        if let Some(rule) = config.quorum {
            let asked = rule.threshold(epoch.len())?;
            if asked != epoch.quorum {
                return Err(mismatch(format!("a quorum of {}", epoch.quorum), asked.to_string()));
            }
        }
        Ok(())
    }

    fn parse(path: &Path, bytes: &[u8]) -> Result<Self, EmbeddedError> {
        let damaged = |reason: String| EmbeddedError::Identity { path: path.to_owned(), reason };
        let key = |text: &String| text.parse::<SigningKey>().map_err(|error: KeyError| damaged(error.to_string()));
        let file: IdentityFile = serde_json::from_slice(bytes).map_err(|error| damaged(error.to_string()))?;
        file.genesis.check().map_err(|error| damaged(error.to_string()))?;
        let authorities = file.authorities.iter().map(key).collect::<Result<Vec<_>, _>>()?;
        let named = file.genesis.epoch.authorities.iter().map(|authority| authority.key);
        if !authorities.iter().map(SigningKey::public).eq(named) {
            return Err(damaged("its secret keys are not those of the authorities it names".to_owned()));
        }
        Ok(Self {
            authorities,
            officer: key(&file.officer)?,
            registrar: key(&file.registrar)?,
            pseudonym_secret: key(&file.pseudonym_secret)?.to_seed(),
            genesis: file.genesis,
        })
    }

    fn write(&self, dir: &Path) -> io::Result<()> {
        let hex = |seed: [u8; 32]| seed.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        let file = IdentityFile {
            warning: WARNING.to_owned(),
            genesis: self.genesis.clone(),
            authorities: self.authorities.iter().map(|key| hex(key.to_seed())).collect(),
            officer: hex(self.officer.to_seed()),
            registrar: hex(self.registrar.to_seed()),
            pseudonym_secret: hex(self.pseudonym_secret),
        };
        replace_json(dir, IDENTITY_FILE, &file)
    }
}

/// Extends the namespace with the genesis digest, so that networks on one Redis do not share keys.
fn namespaced(config: RedisConfig, genesis: &Genesis) -> RedisConfig {
    let digest = genesis.digest().to_string();
    let completed = Namespace::new(format!("{}-{}", config.namespace, digest.get(..8).unwrap_or_default()));
    match completed {
        Ok(namespace) => config.with_namespace(namespace),
        Err(_) => config, // too long to extend
    }
}

fn open_store(common: &Common, has_run: bool) -> Result<Arc<dyn Store>, EmbeddedError> {
    let clock = Arc::clone(&common.clock);
    Ok(match (&common.redis, common.data.as_ref().map(|dir| dir.join("store.redb"))) {
        (Some(redis), _) => Arc::new(redis.store()),
        (None, None) => Arc::new(MemoryStore::new(clock)),
        (None, Some(path)) => {
            let is_lost = has_run && !path.exists();
            let store = RedbStore::open(&path, clock)?;
            if is_lost {
                warn!("{} was missing, so there are no accounts and rolls. A backup has them", path.display());
            }
            Arc::new(store)
        }
    })
}

fn random_key() -> Result<SigningKey, EmbeddedError> {
    let mut seed = [0; 32];
    getrandom::fill(&mut seed).map_err(|error| EmbeddedError::Randomness(error.to_string()))?;
    Ok(SigningKey::from_seed(seed))
}

/// A running network. Unless a method says otherwise, it refers to the main chain.
pub struct Embedded {
    identity: Identity,
    main: LocalChain,
    added: ChainRunner<LocalChain>,
    directory: ChainDirectory,
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    redis: Option<Redis>,
}

impl std::fmt::Debug for Embedded {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Embedded").field("identity", &self.identity).field("nodes", &self.main.nodes).finish_non_exhaustive()
    }
}

impl Embedded {
    /// Starts every authority; returns once each has recovered from its ledger, and damaged ledgers are rebuilt.
    ///
    /// # Errors
    /// [`EmbeddedError`] naming the part that failed.
    pub async fn start(config: EmbeddedConfig) -> Result<Self, EmbeddedError> {
        Self::start_on(config, EmbeddedSeams::default()).await
    }

    /// Like [`Embedded::start`], on the caller's own clock, store, queues or transport.
    ///
    /// # Errors
    /// [`EmbeddedError`] naming the part that failed.
    pub async fn start_on(config: EmbeddedConfig, seams: EmbeddedSeams) -> Result<Self, EmbeddedError> {
        Self::assemble_without_hooks(config, seams).await
    }

    /// Not `async`, so that it is compiled here and not in every crate that starts a network.
    fn assemble_without_hooks(config: EmbeddedConfig, seams: EmbeddedSeams) -> BoxFuture<'static, Result<Self, EmbeddedError>> {
        Box::pin(Self::assemble(config, seams, no_hooks))
    }

    /// Like [`Embedded::start`], with a custom clock and hooks for each authority on the main chain.
    ///
    /// # Errors
    /// [`EmbeddedError`] naming the part that failed.
    pub async fn start_with(
        config: EmbeddedConfig,
        clock: Arc<dyn Clock>,
        hooks: impl Fn(usize) -> Arc<dyn NodeHooks>,
    ) -> Result<Self, EmbeddedError> {
        Self::assemble(config, EmbeddedSeams { clock: Some(clock), ..EmbeddedSeams::default() }, hooks).await
    }

    async fn assemble(
        config: EmbeddedConfig,
        EmbeddedSeams { clock, store, queue, transport }: EmbeddedSeams,
        hooks: impl Fn(usize) -> Arc<dyn NodeHooks>,
    ) -> Result<Self, EmbeddedError> {
        let clock = clock.unwrap_or_else(|| Arc::new(SystemClock::new()));
        let identity = match &config.data {
            None => Identity::generate(&config, clock.as_ref())?,
            Some(dir) => {
                private::claim_folder(dir).map_err(EmbeddedError::file(dir))?;
                private::tighten(&dir.join(IDENTITY_FILE));
                Identity::load_or_found(dir, &config, clock.as_ref())?
            }
        };
        let genesis = Arc::new(identity.genesis.clone());
        let redis = match &config.redis {
            Some(redis) => Some(RedisBackends::connect(namespaced(redis.clone(), &genesis)).await?),
            None => None,
        };
        let (data, keys) = (config.data, identity.authorities.clone());
        let beginnings = Beginnings::of(data.as_deref());
        let common = Arc::new(Common { genesis, keys, data, redis, clock: Arc::clone(&clock), queue, transport, beginnings });
        let ledgers = common.open_ledgers(PartitionId::MAIN).await?;
        let store = store.map_or_else(|| open_store(&common, ledgers.have_blocks()), Ok)?;
        let main = LocalChain::start(&common, ledgers, &[], hooks).await?;
        let mains = main.nodes.iter().zip(&main.ledgers);
        let mains = mains.map(|(node, ledger)| MainChain::new(Arc::clone(node.replica()), Arc::clone(ledger))).collect();
        let directory = ChainDirectory::default();
        let starter = AddedChains { common: Arc::clone(&common), mains, directory: directory.clone() };
        let start_added = async {
            let replica = main.nodes[0].replica();
            common.beginnings.read_list(replica.state().added_chains().iter().map(|chain| chain.partition))?;
            let added = ChainRunner::start(Arc::clone(replica), starter).await?;
            common.beginnings.end_first_start().map(|()| added)
        };
        match start_added.await {
            Ok(added) => {
                let redis = common.redis.as_ref().map(|redis| redis.redis().clone());
                Ok(Self { identity, main, added, directory, store, clock, redis })
            }
            Err(error) => {
                let _ = main.shutdown().await; // frees its files; the first error matters
                Err(error)
            }
        }
    }

    /// Adds [chains](voting_core::chains) until the network has `count`, and waits until they run. It never removes one.
    ///
    /// # Errors
    /// [`EmbeddedError::Chains`].
    pub async fn add_chains(&self, count: u16) -> Result<(), EmbeddedError> {
        let failed = |reason: String| EmbeddedError::Chains { count, reason };
        if count > MAX_CHAINS {
            return Err(failed(format!("the limit is {MAX_CHAINS}")));
        }
        if count <= 1 {
            return Ok(());
        }
        let state = self.replica().state();
        for addition in state.chain_additions(count) {
            let mut change = ApprovedChange::new(addition);
            let in_office = self.identity.authorities.iter().filter(|key| state.epoch().index_of(&key.public()).is_some());
            in_office.for_each(|key| change.approve(key));
            match self.submit(&Entry::Change(change), CATCH_UP_TIMEOUT).await.map_err(|error| failed(error.to_string()))? {
                EntryStatus::Final(_) => {}
                EntryStatus::Refused { reason, .. } => return Err(failed(reason)),
                EntryStatus::Pending | EntryStatus::Unknown => {
                    return Err(failed("the authorities have not decided in time".to_owned()));
                }
            }
        }
        let running = async {
            self.added.started(usize::from(count.saturating_sub(1))).await;
            for chain in (0..count).filter_map(|number| self.chain(PartitionId(number))) {
                chain.network.quorum_alive().await;
            }
        };
        tokio::time::timeout(CATCH_UP_TIMEOUT, running)
            .await
            .map_err(|_| failed("a chain does not start; the log says why".to_owned()))
    }

    /// Returns a running chain, as its first authority has it.
    #[must_use]
    pub fn chain(&self, partition: PartitionId) -> Option<Arc<Chain>> {
        if partition != PartitionId::MAIN {
            return self.directory.get(partition);
        }
        Some(Arc::new(Chain::new(Arc::clone(self.replica()), Arc::clone(&self.main.ledgers[0]), self.queue(), self.view())))
    }

    /// Returns the name of an authority that has stopped by itself, on any chain.
    #[must_use]
    pub fn failed(&self) -> Option<String> {
        let added = self.added.running();
        std::iter::once(&self.main).chain(added.values()).find_map(LocalChain::failed).map(str::to_owned)
    }

    /// Genesis and keys.
    #[must_use]
    pub const fn identity(&self) -> &Identity {
        &self.identity
    }

    /// The network between the authorities of an added chain, to cut and heal in tests.
    #[must_use]
    pub fn network_of(&self, partition: PartitionId) -> Option<MemoryNetwork> {
        self.added.running().get(&partition).map(|chain| chain.network.clone())
    }

    /// The authorities, in the order of the epoch.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.main.nodes
    }

    /// The replica of the first authority.
    #[must_use]
    pub fn replica(&self) -> &Arc<Replica> {
        self.main.nodes[0].replica()
    }

    /// The authorities' ledgers, in the order of the epoch.
    #[must_use]
    pub fn ledgers(&self) -> &[Arc<dyn Ledger>] {
        &self.main.ledgers
    }

    /// Returns a health check that passes while a quorum of the authorities is running.
    #[must_use]
    pub fn health(&self) -> Arc<dyn Fn() -> Result<String, String> + Send + Sync> {
        let status: Vec<_> = self.main.nodes.iter().map(Node::status).collect();
        let quorum = usize::from(self.identity.genesis.epoch.quorum);
        Arc::new(move || {
            // A node's status channel closes when its driver ends.
            let running = status.iter().filter(|status| status.has_changed().is_ok()).count();
            let detail = format!("{running} of {} run, a quorum is {quorum}", status.len());
            if running >= quorum { Ok(detail) } else { Err(detail) }
        })
    }

    /// Returns the first authority's view of the network.
    #[must_use]
    pub fn view(&self) -> NetworkView {
        self.main.view().of_network(&self.directory, self.redis.clone(), None).in_one_process()
    }

    /// Where entries are submitted.
    #[must_use]
    pub fn queue(&self) -> Arc<dyn BallotQueue> {
        Arc::clone(&self.main.queue)
    }

    /// Accounts, sessions, rolls.
    #[must_use]
    pub const fn store(&self) -> &Arc<dyn Store> {
        &self.store
    }

    /// The machine clock that all authorities share.
    #[must_use]
    pub const fn clock(&self) -> &Arc<dyn Clock> {
        &self.clock
    }

    /// Submits an entry to its election's chain and waits until it is final or refused. After `timeout` it is reported as pending. Submitting the same
    /// entry again is harmless.
    ///
    /// # Errors
    /// [`QueueError`] if the queue does not take it.
    pub async fn submit(&self, entry: &Entry, timeout: Duration) -> Result<EntryStatus, QueueError> {
        let added = entry.election().and_then(|election| self.directory.get(PartitionId::of_election(election)));
        let (replica, queue) = added.as_ref().map_or((self.replica(), &self.main.queue), |chain| (&chain.replica, &chain.queue));
        Ok(match replica.submit(queue.as_ref(), entry.to_bytes()).await? {
            Submitted::Decided(status) => status,
            Submitted::Waiting(waiter) => waiter.wait(timeout).await,
        })
    }

    /// The network between the authorities, to cut and heal in tests. It is unused if the caller has supplied a transport.
    #[must_use]
    pub const fn network(&self) -> &MemoryNetwork {
        &self.main.network
    }

    /// Stops every authority, waits until the last step of each is durable, and closes all files.
    ///
    /// # Errors
    /// The first fatal error of an authority, or an error while closing.
    pub async fn shutdown(self) -> Result<(), EmbeddedError> {
        let mut result = Ok(());
        for chain in self.added.finish().await.into_iter().chain([self.main]) {
            result = result.and(chain.shutdown().await);
        }
        result.and(self.store.close().await.map_err(EmbeddedError::Store))
    }
}
