//! Collects the network's status from heartbeats, the replica, the queue and Redis.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout};
use voting_cluster::membership::{Health, Heartbeat, Member};
use voting_cluster::redis::{ServerStatus, ShardStatus, Topology};
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;
use voting_core::state::{Equivocation, LedgerState};

use super::clock;
use super::service::Monitor;
use super::status::block_model;
use voting_api::{AccusedModel, AuthorityStatus, NetworkStatus, RedisModel, RedisServerModel, RedisShardModel};

/// How long a status is cached. Many clients ask at once.
const CACHE_TTL: Duration = Duration::from_millis(900);

/// Timeout for querying Redis, so that a failure appears in the status instead of delaying it.
const REDIS_TIMEOUT: Duration = Duration::from_secs(1);

impl Monitor {
    /// Returns the status of the network. It is collected at most about once a second.
    pub async fn network_status(&self) -> Arc<NetworkStatus> {
        // Hold the lock while querying Redis, so that concurrent callers share one query.
        let mut cached = self.status.lock().await;
        if let Some((_, status)) = cached.as_ref().filter(|(at, _)| at.elapsed() < CACHE_TTL) {
            return Arc::clone(status);
        }
        let status = Arc::new(self.collect_status().await);
        *cached = Some((Instant::now(), Arc::clone(&status)));
        status
    }

    async fn collect_status(&self) -> NetworkStatus {
        let main = self.ledgers.chains().main();
        let state = main.replica.state();
        let epoch = state.epoch();
        let redis = timeout(REDIS_TIMEOUT, main.network.topology());
        let coordinator = timeout(REDIS_TIMEOUT, main.network.coordinator());
        let (redis, coordinator) = tokio::join!(redis, coordinator);
        let redis = match redis {
            Ok(answer) => {
                answer.map(|answer| answer.map_or_else(|error| silent(error.to_string()), |topology| redis_model(&topology)))
            }
            Err(_) => Some(silent("Redis has not answered in time".to_owned())),
        };
        let members = main.network.members();
        let height = state.height();
        let authorities = authorities(&members, epoch, coordinator.ok().flatten());
        let (view, leader) = most_common_view(&members, epoch);
        NetworkStatus {
            at: self.clock.now().to_string(),
            gateway: self.gateway.clone(),
            alive: members.iter().filter(|member| member.health == Health::Alive).count() as u16,
            quorum: epoch.quorum,
            height: height.0,
            undecided_since: self.undecided_since().map(|since| since.to_string()),
            view,
            leader,
            clock: (&main.network.clock()).into(),
            authorities,
            accused: self.ledgers.chains().snapshot().states().flat_map(accused).collect(),
            block: main.replica.recent(height).map(|committed| block_model(&committed)),
            redis,
        }
    }
}

fn accused(state: &LedgerState) -> Vec<AccusedModel> {
    let named = |accused: &Equivocation| {
        let epoch = state.epoch_numbered(accused.epoch)?;
        Some(AccusedModel {
            name: epoch.name_of(accused.authority)?.to_owned(),
            epoch: accused.epoch,
            view: accused.view.0,
            height: accused.position.height.0,
            entry: accused.entry.to_string(),
        })
    };
    state.accused().filter_map(named).collect()
}

fn authorities(members: &[Member], epoch: &Epoch, coordinator: Option<AuthorityIndex>) -> Vec<AuthorityStatus> {
    let highest = members.iter().filter_map(|member| member.heartbeat.as_ref()).map(|heartbeat| heartbeat.height.0).max();
    let shown = (0u16..).zip(members).map(|(index, member)| {
        let heartbeat = member.heartbeat.as_ref();
        AuthorityStatus {
            name: member.name.clone(),
            health: member.health.into(),
            coordinates: coordinator == Some(AuthorityIndex(index)),
            height: heartbeat.map(|heartbeat| heartbeat.height.0),
            lag: heartbeat.and_then(|heartbeat| Some(highest? - heartbeat.height.0)),
            head: heartbeat.map(|heartbeat| heartbeat.head.to_string()),
            view: heartbeat.map(|heartbeat| heartbeat.view.0),
            leader: heartbeat.and_then(|heartbeat| epoch.name_of(heartbeat.leader).map(str::to_owned)),
            silent_ms: member.silent_for().map(|silent| silent.as_millis() as u64),
            clock_ahead_ms: heartbeat.and_then(Heartbeat::clock_ahead_ms),
            clock: heartbeat.map(|heartbeat| clock::summary_model(&heartbeat.clock, epoch)),
            cpu_permille: heartbeat.map(|heartbeat| heartbeat.load.cpu_permille),
            memory_bytes: heartbeat.map(|heartbeat| heartbeat.load.memory_bytes),
            write_p99_us: heartbeat.map(|heartbeat| heartbeat.load.write_p99_us),
            waiting: heartbeat.map(|heartbeat| heartbeat.load.waiting),
            started: heartbeat.map(|heartbeat| heartbeat.started.to_string()),
        }
    });
    shown.collect()
}

/// Returns the view that most live authorities are in, and its leader. The later view wins a tie.
fn most_common_view(members: &[Member], epoch: &Epoch) -> (Option<u64>, Option<String>) {
    let alive = members.iter().filter(|member| member.health == Health::Alive).filter_map(|member| member.heartbeat.as_ref());
    let mut views: Vec<_> = alive.map(|heartbeat| (heartbeat.view.0, heartbeat.leader)).collect();
    views.sort_unstable();
    let runs = views.chunk_by(|a, b| a == b).max_by_key(|run| run.len());
    match runs.and_then(|run| run.first()) {
        Some((view, leader)) => (Some(*view), epoch.name_of(*leader).map(str::to_owned)),
        None => (None, None),
    }
}

fn silent(error: String) -> RedisModel {
    RedisModel { slots_served: 0, shards: Vec::new(), error: Some(error) }
}

fn redis_model(topology: &Topology) -> RedisModel {
    let server = |server: &ServerStatus, head: i64| RedisServerModel {
        address: format!("{}:{}", server.host, server.port),
        role: server.role.clone(),
        health: server.health.clone(),
        behind_bytes: head.saturating_sub(server.offset).max(0) as u64,
    };
    let shard = |shard: &ShardStatus| {
        let head = shard.servers.iter().filter(|server| server.role == "master").map(|server| server.offset).max().unwrap_or(0);
        RedisShardModel {
            slots: shard.slots.iter().map(|(first, last)| vec![*first, *last]).collect(),
            servers: shard.servers.iter().map(|one| server(one, head)).collect(),
        }
    };
    RedisModel { slots_served: topology.slots_served(), shards: topology.shards.iter().map(shard).collect(), error: None }
}
