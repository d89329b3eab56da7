//! Asks every server whether it can keep what it is given. `voting doctor` and the gateways' troubles both use this.
//!
//! It needs only `INFO` and `CLUSTER NODES`, because providers forbid `CONFIG`. What a server does not report is not judged.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use ::redis::{RedisResult, cmd};
use futures_util::future::join_all;

use super::info::{Info, info};
use super::{Redis, RedisError, RedisFault, RedisHealth, ServerStatus};

/// A slot of ordinary size moves in far less time, and a busy server answers by then.
const SECOND_LOOK: Duration = Duration::from_secs(2);
/// Memory is short from this share of `maxmemory`. A full server hovers around its limit, so the limit itself would be missed.
const MEMORY_SHORT_PERCENT: u64 = 90;

/// What one server reports.
struct Report {
    info: Info,
    /// The slots that it is importing or handing over.
    open_slots: BTreeSet<u16>,
    /// The ids of the servers that the cluster has declared failed. We may still reach them.
    failed: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Symptom {
    Offline,
    MemoryShort { used_mb: u64, limit_mb: u64 },
    CannotSave,
    StuckSlot(u16),
    Evicted(u64),
    MayEvict(String),
    NoPersistence,
}

impl Redis {
    /// Examines every server. It writes nothing, so it also works when memory is full.
    ///
    /// # Errors
    /// As [`Redis::topology`].
    #[doc(hidden)]
    pub async fn health(&self) -> Result<RedisHealth, RedisError> {
        let servers: Vec<_> = self.topology().await?.shards.into_iter().flat_map(|shard| shard.servers).collect();
        let reports = join_all(servers.iter().map(|server| self.steady_report(server))).await;
        let mut affected: BTreeMap<Symptom, Vec<String>> = BTreeMap::new();
        let mut without_replica = Vec::new();
        let failed: BTreeSet<_> = reports.iter().flatten().flat_map(|report| report.failed.clone()).collect();
        for (server, mut report) in servers.iter().zip(reports) {
            if failed.contains(&server.id) || server.health.starts_with("fail") {
                report = None;
            }
            for symptom in report.as_ref().map_or_else(|| vec![Symptom::Offline], Report::symptoms) {
                affected.entry(symptom).or_default().push(server.address());
            }
            if report.is_some_and(|report| report.is_master() && report.info.field("connected_slaves") == Some("0")) {
                without_replica.push(server.address());
            }
        }
        let faults = affected.iter().map(|(symptom, servers)| symptom.fault(servers)).collect();
        Ok(RedisHealth { servers: servers.len(), without_replica, faults })
    }

    /// Looks twice at what may pass by itself: silence, and a slot on the move.
    async fn steady_report(&self, server: &ServerStatus) -> Option<Report> {
        let open_before = match self.report(server).await {
            Ok(report) if report.open_slots.is_empty() => return Some(report),
            Ok(report) => report.open_slots,
            Err(_) => BTreeSet::new(),
        };
        tokio::time::sleep(SECOND_LOOK).await;
        let mut report = self.report(server).await.ok()?;
        report.open_slots.retain(|slot| open_before.contains(slot));
        Some(report)
    }

    async fn report(&self, server: &ServerStatus) -> RedisResult<Report> {
        let kept = self.inspecting().lock().remove(&server.address());
        let mut link = match kept {
            Some(link) => link,
            None => self.open_server(server).await?,
        };
        let info = info(&mut link, "default").await?;
        let mut nodes = String::new();
        if self.is_cluster() == Some(true) {
            nodes = cmd("CLUSTER").arg("NODES").query_async(&mut link).await.unwrap_or_default(); // a provider may forbid it
        }
        // Without a cluster, the address may come to lead to another server.
        if self.is_cluster() == Some(true) || info.field("role") == Some("master") {
            self.inspecting().lock().insert(server.address(), link);
        }
        Ok(Report { info, open_slots: open_slots(&nodes), failed: failed_servers(&nodes) })
    }
}

impl Report {
    fn is_master(&self) -> bool {
        self.info.field("role") == Some("master")
    }

    fn symptoms(&self) -> Vec<Symptom> {
        let info = &self.info;
        let mut symptoms: Vec<_> = self.open_slots.iter().copied().map(Symptom::StuckSlot).collect();
        let is_loading = info.number("loading") == 1 || info.number("async_loading") == 1;
        if is_loading || info.field("master_link_status") == Some("down") {
            symptoms.push(Symptom::Offline);
        }
        let limit = info.number("maxmemory");
        let used = info.number("used_memory").saturating_sub(info.number("mem_not_counted_for_evict"));
        // A replica ignores its limit.
        if self.is_master() && limit > 0 && used >= limit / 100 * MEMORY_SHORT_PERCENT {
            symptoms.push(Symptom::MemoryShort { used_mb: used >> 20, limit_mb: limit >> 20 });
        }
        if ["aof_last_write_status", "rdb_last_bgsave_status"].iter().any(|status| info.field(status) == Some("err")) {
            symptoms.push(Symptom::CannotSave);
        }
        if info.number("evicted_keys") > 0 {
            symptoms.push(Symptom::Evicted(info.number("evicted_keys")));
        }
        if let Some(policy) = info.field("maxmemory_policy")
            && policy != "noeviction"
        {
            symptoms.push(Symptom::MayEvict(policy.to_owned()));
        }
        // Redis turns its append-only file off while it loads data.
        if info.field("aof_enabled") == Some("0") && !is_loading {
            symptoms.push(Symptom::NoPersistence);
        }
        symptoms
    }
}

impl Symptom {
    /// Gateways store these words, to remember what they have mailed.
    const fn word(&self) -> &'static str {
        match self {
            Self::Offline => "offline",
            Self::MemoryShort { .. } => "memory",
            Self::CannotSave => "disk",
            Self::StuckSlot(_) => "slot",
            Self::Evicted(_) => "evicted",
            Self::MayEvict(_) => "policy",
            Self::NoPersistence => "persistence",
        }
    }

    fn fault(&self, addresses: &[String]) -> RedisFault {
        let servers = addresses.join(", ");
        let (what, fix) = match self {
            Self::Offline => (
                format!("Redis at {servers} is not online, or is cut off from the other servers"),
                "start or reconnect it, because another failure can stop the service; if it is gone for good, use CLUSTER FORGET",
            ),
            Self::MemoryShort { used_mb, limit_mb } => (
                format!(
                    "Redis at {servers} is using {used_mb} of its {limit_mb} MB of memory, and takes no ballots when it is full"
                ),
                "raise maxmemory, and do not delete keys by hand",
            ),
            Self::CannotSave => (
                format!("Redis at {servers} cannot write to its disk"),
                "free up space on that disk, or read Redis's log for the cause",
            ),
            Self::StuckSlot(slot) => (
                format!("Redis at {servers} has not finished migrating slot {slot}, so writes to that slot fail"),
                "unless a resharding is still running, finish the migration with redis-cli --cluster fix HOST:PORT",
            ),
            Self::Evicted(keys) => (
                format!("Redis at {servers} has evicted keys ({keys} so far), so accounts, voters or election keys may be missing"),
                "stop the eviction, restore a backup from before it began with --overwrite, and then clear the count with CONFIG RESETSTAT",
            ),
            Self::MayEvict(policy) => (
                format!("Redis at {servers} evicts keys when its memory is full (maxmemory-policy {policy})"),
                "set maxmemory-policy noeviction",
            ),
            Self::NoPersistence => (
                format!("Redis at {servers} does not persist its writes (appendonly no), so a restart loses data"),
                "turn on appendonly while Redis runs (CONFIG SET appendonly yes), and then in its configuration file",
            ),
        };
        let blocks_writes = matches!(self, Self::MemoryShort { .. } | Self::CannotSave | Self::StuckSlot(_));
        let causes = addresses.iter().map(|address| format!("{}@{address}", self.word())).collect();
        RedisFault { what, fix, causes, blocks_writes }
    }
}

/// Reads `CLUSTER NODES`, where the server's own line ends in `[SLOT->-ID]` or `[SLOT-<-ID]` for each slot on the move.
fn open_slots(nodes: &str) -> BTreeSet<u16> {
    let slot = |word: &str| word.strip_prefix('[')?.split_once('-')?.0.parse().ok();
    nodes.split_whitespace().filter_map(slot).collect()
}

/// Reads `CLUSTER NODES`, where each line begins with a server's id, its address and its flags.
fn failed_servers(nodes: &str) -> Vec<String> {
    let mut failed = Vec::new();
    for line in nodes.lines() {
        if let [id, _, flags, ..] = line.split(' ').collect::<Vec<_>>()[..]
            && flags.split(',').any(|flag| flag == "fail")
        {
            failed.push(id.to_owned());
        }
    }
    failed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_is_loading_is_not_blamed_for_its_append_only_file() {
        let symptoms =
            |info: &str| Report { info: Info(info.to_owned()), open_slots: BTreeSet::new(), failed: Vec::new() }.symptoms();
        assert_eq!(symptoms("loading:1\r\naof_enabled:0\r\n"), [Symptom::Offline]);
        assert_eq!(symptoms("loading:0\r\naof_enabled:0\r\n"), [Symptom::NoPersistence]);
    }

    #[test]
    fn a_cause_names_its_server_and_no_figures() {
        let causes = |keys: u64| Symptom::Evicted(keys).fault(&["a:1".to_owned(), "b:1".to_owned()]).causes;
        assert_eq!(causes(1), ["evicted@a:1", "evicted@b:1"]);
        assert_eq!(causes(1), causes(2));
    }
}
