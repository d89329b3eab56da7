//! Reports what Redis says about itself.

use std::time::Duration;

use voting_cluster::deploy::RedisSettings;
use voting_cluster::redis::{Redis, RedisHealth};

use crate::finding::Finding;

const TIMEOUT: Duration = Duration::from_secs(10);
const UNREACHABLE_FIX: &str = "start it, or correct redis.servers: address, user, password and ca_file (docs/operating/redis.md); \
    ballots that were taken become final all the same";

/// Returns the state of Redis, or why it cannot be asked.
pub(crate) async fn ask(settings: &RedisSettings) -> Result<RedisHealth, String> {
    let config = settings.to_config().map_err(|error| error.to_string())?;
    let redis = Redis::connect(config.with_patience(TIMEOUT)).await.map_err(|error| error.to_string())?;
    redis.health().await.map_err(|error| error.to_string())
}

/// Returns one finding for each fault, or one that all is well.
pub(crate) fn findings(health: &Result<RedisHealth, String>) -> Vec<Finding> {
    let health = match health {
        Ok(health) => health,
        Err(reason) => return vec![Finding::bad("redis", reason, UNREACHABLE_FIX)],
    };
    if !health.faults.is_empty() {
        return health.faults.iter().map(|fault| Finding::bad("redis", &fault.what, fault.fix)).collect();
    }
    let mut found = match health.servers {
        1 => "1 server is online".to_owned(),
        servers => format!("{servers} servers are online"),
    };
    if !health.without_replica.is_empty() {
        found += &format!("; there is no replica of {}", health.without_replica.join(", "));
    }
    vec![Finding::good("redis", found)]
}
