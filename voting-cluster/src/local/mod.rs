//! Local processes and Redis servers for tests, demonstrations and benchmarks. A failure to start one panics.

mod bus;
mod part;
mod ports;
mod process;
mod redis;
mod spread;
mod tls;

pub use part::start_part;
pub use ports::free_ports;
#[cfg(feature = "testing")]
pub(crate) use process::log_tail;
pub use process::{Process, Spawn};
pub use redis::{NODE_TIMEOUT, RedisServers, ServerId, redis_server};
pub use spread::spread_chains;
