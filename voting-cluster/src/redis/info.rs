//! What a server says about itself.

use ::redis::aio::MultiplexedConnection;
use ::redis::{RedisResult, cmd};

pub(super) async fn info(link: &mut MultiplexedConnection, section: &str) -> RedisResult<Info> {
    cmd("INFO").arg(section).query_async(link).await.map(Info)
}

/// The response to `INFO`.
pub(super) struct Info(pub(super) String);

impl Info {
    pub(super) fn field(&self, name: &str) -> Option<&str> {
        self.0.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
    }

    /// A missing field counts as zero.
    pub(super) fn number(&self, name: &str) -> u64 {
        self.field(name).and_then(|value| value.parse().ok()).unwrap_or(0)
    }
}
