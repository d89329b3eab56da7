#![doc = include_str!("../README.md")]
//!
//! # How an entry becomes final
//!
//! ```text
//!  BallotQueue ─▶ node/intake ─▶ mempool ─▶ node/propose ─▶ consensus ─▶ node/finalize ─▶ node/publish ─▶ Replica
//! ```

// A build with all features finds the code that is really dead.
#![cfg_attr(not(all(feature = "redis", feature = "gateways")), allow(dead_code))]

mod apply;
pub mod archive;
pub mod boards;
mod catch_up;
pub mod chains;
pub mod clock;
mod counts;
pub mod deploy;
mod deprecated;
#[doc(hidden)]
pub mod durable;
pub mod embedded;
pub mod export;
pub mod follow;
mod handovers;
mod inquiry;
pub mod leadership;
pub mod ledger;
pub mod ledger_set;
#[cfg(feature = "local-redis")]
pub mod local;
pub mod lock;
pub mod membership;
pub mod node;
pub mod private;
pub mod projection;
pub mod queue;
pub mod redis;
pub mod replica;
pub mod scratch;
mod sent;
pub mod shutdown;
mod spill;
pub mod store;
mod task;
#[cfg(feature = "testing")]
pub mod testing;
pub mod transport;
pub mod verify;
pub mod view;

pub use embedded::{Embedded, EmbeddedConfig, EmbeddedSeams};
pub use follow::{Follower, FollowerConfig, FollowerSeams};
pub use handovers::handovers;
pub use inquiry::MAX_INQUIRY;
pub use node::{Node, NodeConfig, NodeHooks, NodeSeams, NodeStatus};
pub use replica::{Committed, EntryStatus, Replica};
pub use view::{Chain, NetworkView};
pub use voting_core::mempool;
