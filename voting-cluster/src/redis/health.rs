//! What is wrong with Redis, in words.

/// The state of all servers.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct RedisHealth {
    /// The number of servers.
    pub servers: usize,
    /// The addresses of the masters that have no replica. A single server often has none, so that is no fault.
    pub without_replica: Vec<String>,
    /// Empty if all is well.
    pub faults: Vec<RedisFault>,
}

/// One fault, of one or more servers.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct RedisFault {
    /// The problem, as a sentence without its full stop.
    pub what: String,
    /// The remedy, to follow a colon.
    pub fix: &'static str,
    /// One word for each affected server. It stays the same while the figures in `what` change.
    pub causes: Vec<String>,
    /// Whether Redis may be refusing writes, heartbeats among them.
    pub blocks_writes: bool,
}
