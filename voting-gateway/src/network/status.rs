//! The status of the network: its authorities, its newest block and its Redis servers.

use std::sync::Arc;

use poem_openapi::{Enum, Object};
use tokio::time::Instant;
use voting_cluster::Committed;
use voting_cluster::membership::Health;
use voting_core::block::FinalizedBlock;
use voting_core::entry::Entry;

use super::clock::ClockModel;

/// The health of an authority, judged by its heartbeats.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case")]
pub(crate) enum HealthModel {
    /// No heartbeat has arrived yet.
    Unknown,
    /// A heartbeat arrived recently.
    Alive,
    /// Its heartbeat is overdue.
    Suspect,
    /// It has been silent for so long that it is considered down.
    Down,
}

impl From<Health> for HealthModel {
    fn from(health: Health) -> Self {
        match health {
            Health::Unknown => Self::Unknown,
            Health::Alive => Self::Alive,
            Health::Suspect => Self::Suspect,
            Health::Down => Self::Down,
        }
    }
}

/// The status of an authority, from its last heartbeat.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct AuthorityStatus {
    /// Name.
    pub name: String,
    /// Its health.
    pub health: HealthModel,
    /// Whether it holds the coordinator's lease.
    pub coordinates: bool,
    /// Height of its last final block.
    pub height: Option<u64>,
    /// Number of blocks by which it trails the most advanced authority.
    pub lag: Option<u64>,
    /// Hash of its last final block.
    pub head: Option<String>,
    /// The view it is in.
    pub view: Option<u64>,
    /// The leader of that view, according to this authority.
    pub leader: Option<String>,
    /// Milliseconds since its last heartbeat.
    pub silent_ms: Option<u64>,
    /// Offset of its machine's clock from the agreed time, in milliseconds; positive when ahead.
    pub clock_ahead_ms: Option<i32>,
    /// The clock status that it reports.
    pub clock: Option<ClockModel>,
    /// Processor time of its process, in thousandths of one core.
    pub cpu_permille: Option<u32>,
    /// Resident memory of its process in bytes.
    pub memory_bytes: Option<u64>,
    /// 99th percentile of its latest durable writes in microseconds.
    pub write_p99_us: Option<u32>,
    /// Entries that wait for a block.
    pub waiting: Option<u32>,
    /// When its process started.
    pub started: Option<String>,
}

/// A Redis server.
#[derive(Debug, Clone, Object)]
pub(crate) struct RedisServerModel {
    /// `HOST:PORT`.
    pub address: String,
    /// master or replica.
    pub role: String,
    /// online, loading, or a word for failed, which depends on the version of Redis.
    pub health: String,
    /// Bytes of the replication stream that it lacks.
    pub behind_bytes: u64,
}

/// A Redis master with its replicas.
#[derive(Debug, Clone, Object)]
pub(crate) struct RedisShardModel {
    /// First and last slot of each range.
    pub slots: Vec<Vec<u16>>,
    /// Its servers.
    pub servers: Vec<RedisServerModel>,
}

/// The topology that Redis reports.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct RedisModel {
    /// Slots that a master serves, of 16,384.
    pub slots_served: u32,
    /// The shards.
    pub shards: Vec<RedisShardModel>,
    /// The reason why the topology is unavailable.
    pub error: Option<String>,
}

/// A final block.
#[derive(Debug, Clone, Object)]
pub(crate) struct BlockModel {
    /// Height.
    pub height: u64,
    /// Hash.
    pub hash: String,
    /// View it was proposed in.
    pub view: u64,
    /// Its time.
    pub at: String,
    /// Entries in it.
    pub entries: u32,
    /// Ballots among them.
    pub ballots: u32,
    /// Bytes of the entries.
    pub bytes: u64,
    /// The authorities that signed its certificate. Empty if a later block made it final.
    pub signers: Vec<String>,
}

/// An authority that contradicted itself.
#[derive(Debug, Clone, Object)]
pub(crate) struct AccusedModel {
    /// Name.
    pub name: String,
    /// Number of the epoch in which it did.
    pub epoch: u32,
    /// The view in which it signed two conflicting consensus votes.
    pub view: u64,
    /// Height of the block with the proof.
    pub height: u64,
    /// Hash of the entry with the proof.
    pub entry: String,
}

/// The current status of the network.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct NetworkStatus {
    /// When this status was collected.
    pub at: String,
    /// The gateway that answers.
    pub gateway: String,
    /// Number of authorities that are alive.
    pub alive: u16,
    /// Authorities that make a quorum.
    pub quorum: u16,
    /// Height of the last final block, as far as this gateway knows.
    pub height: u64,
    /// The start of a standstill: entries are waiting, but none becomes final. Absent in normal operation.
    pub undecided_since: Option<String>,
    /// The view that most live authorities are in.
    pub view: Option<u64>,
    /// Its leader.
    pub leader: Option<String>,
    /// The clock of this gateway.
    pub clock: ClockModel,
    /// The authorities, in their order.
    pub authorities: Vec<AuthorityStatus>,
    /// Authorities that the ledger proves to have contradicted themselves.
    pub accused: Vec<AccusedModel>,
    /// The newest final block.
    pub block: Option<BlockModel>,
    /// The status of Redis, if the network uses it.
    pub redis: Option<RedisModel>,
}

/// The most recent status, and when it was collected.
#[derive(Default)]
pub(crate) struct StatusCache(pub(super) tokio::sync::Mutex<Option<(Instant, Arc<NetworkStatus>)>>);

/// Describes a final block.
pub(crate) fn block_model(committed: &Committed) -> BlockModel {
    let FinalizedBlock { block, certificate, .. } = committed.block.as_ref();
    let number = block.header.epoch;
    let epoch = committed.state.epoch_numbered(number);
    let signers = certificate.iter().flat_map(|certificate| &certificate.signatures);
    BlockModel {
        height: block.header.height.0,
        hash: block.hash().to_string(),
        view: block.header.view.0,
        at: block.header.timestamp.to_string(),
        entries: block.header.entries,
        ballots: committed.entries.iter().filter(|entry| matches!(entry.entry(), Entry::Cast(_))).count() as u32,
        bytes: block.entries.iter().map(|entry| entry.as_slice().len() as u64).sum(),
        signers: signers.filter_map(|(index, _)| epoch?.name_of(*index).map(str::to_owned)).collect(),
    }
}
