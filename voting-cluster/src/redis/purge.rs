//! Makes Redis write its files anew. Until then, they still have deleted values.

use std::time::Duration;

use ::redis::aio::MultiplexedConnection;
use ::redis::{RedisResult, cmd};
use tokio::time::{sleep, timeout};
use tracing::warn;

use super::info::{Info, info};
use super::{Redis, RedisError, ShardStatus};

/// Redis only reports on its background work when asked.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Enough for each server to write some gigabytes twice.
const PATIENCE: Duration = Duration::from_secs(600);

impl Redis {
    /// Rewrites the append-only file and the snapshot of every server. Returns `false` if some file may be left as it was: a server
    /// is down or unknown to us, or refuses these commands, as hosted ones do.
    pub(crate) async fn purge(&self) -> Result<bool, RedisError> {
        let mut is_complete = true;
        for shard in &self.topology().await?.shards {
            match timeout(PATIENCE, self.purge_shard(shard)).await {
                Ok(Ok(true)) => continue,
                Ok(Ok(false)) | Err(_) => warn!("a Redis server has not rewritten its files"),
                Ok(Err(error)) => warn!(%error, "a Redis server has not rewritten its files"),
            }
            is_complete = false;
        }
        Ok(is_complete)
    }

    async fn purge_shard(&self, shard: &ShardStatus) -> RedisResult<bool> {
        let Some(master) = shard.master() else { return Ok(false) };
        let replication = info(&mut self.open_server(master).await?, "replication").await?;
        let mut is_complete = replication.number("connected_slaves") < shard.servers.len() as u64;
        for server in &shard.servers {
            let mut link = self.open_server(server).await?;
            // A replica must have the deletions first.
            while info(&mut link, "replication").await?.number("master_repl_offset") < replication.number("master_repl_offset") {
                sleep(POLL_INTERVAL).await;
            }
            is_complete &= rewrite_files(&mut link).await?;
        }
        Ok(is_complete)
    }
}

async fn rewrite_files(link: &mut MultiplexedConnection) -> RedisResult<bool> {
    // Work that is under way may have begun before the deletions.
    let before = when_idle(link).await?;
    let mut is_complete = true;
    if before.number("aof_enabled") == 1 {
        cmd("BGREWRITEAOF").exec_async(link).await?;
        is_complete &= when_idle(link).await?.field("aof_last_bgrewrite_status") == Some("ok");
    }
    // A server that makes no snapshots must not get one from us.
    let schedule: Vec<String> = cmd("CONFIG").arg("GET").arg("save").query_async(link).await?;
    if before.number("rdb_saves") > 0 || schedule.get(1).is_some_and(|times| !times.is_empty()) {
        cmd("BGSAVE").exec_async(link).await?;
        is_complete &= when_idle(link).await?.field("rdb_last_bgsave_status") == Some("ok");
    }
    Ok(is_complete)
}

async fn when_idle(link: &mut MultiplexedConnection) -> RedisResult<Info> {
    loop {
        let now = info(link, "persistence").await?;
        if ["aof_rewrite_in_progress", "aof_rewrite_scheduled", "rdb_bgsave_in_progress"].iter().all(|work| now.number(work) == 0) {
            return Ok(now);
        }
        sleep(POLL_INTERVAL).await;
    }
}
