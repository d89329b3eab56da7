//! Backends of [`voting_core::seams::Transport`].

mod direct;
mod inbox;
mod memory;
#[cfg(feature = "redis")]
mod redis;

#[cfg(feature = "redis")]
pub use self::redis::RedisTransport;
#[cfg(feature = "testing")]
pub(crate) use direct::Frame;
pub use direct::{DirectConfig, DirectError, DirectPeer, DirectTransport, LinkStatus};
pub use inbox::INBOX_BYTES;
pub use memory::{INBOX_MESSAGES, MemoryNetwork, MemoryTransport};

/// Caps the wait for an acknowledgement, so that its deadline cannot overflow.
const MAX_WAIT: std::time::Duration = std::time::Duration::from_secs(86_400);
