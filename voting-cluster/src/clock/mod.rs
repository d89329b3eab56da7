//! Clocks: the machine's, and the one that the authorities agree on.
//!
//! ```text
//!  machine (SystemClock) ──▶ SyncedClock ──▶ times of blocks, acceptance, heartbeats, opening and closing
//!                               ▲   │
//!        answers of the others ─┘   └─▶ whom to ask      (voting_consensus::clock decides)
//! ```
//!
//! Responses are signed and bound to a nonce. Corrected time jumps only at startup, on an operator's request
//! ([`SyncedClock::step`], through `Node::clock`), or forward after the machine's clock jumped. Consensus timers use only monotonic
//! time.
//!
//! Authorities that share one machine cannot outvote its clock. There, a [`GuardedClock`] stands between it and them.

mod exchange;
mod guard;
mod guarded;
mod messages;
mod offset;
mod summary;
mod synced;
mod system;

pub(crate) use exchange::{handle_time_response, request_time};
pub use guard::{Doubt, Verdict};
pub use guarded::GuardedClock;
pub(crate) use messages::{ClockAnswer, ClockMessage, SignedClockAnswer};
pub use offset::OffsetClock;
pub use summary::{ClockSummary, MAX_OUTLIERS_NAMED};
pub use synced::SyncedClock;
pub use system::{ASSUMED_ERROR, SystemClock};
pub use voting_consensus::clock::{
    ClockAlarm, ClockConfig, ClockConfigError, ClockReport, ClockState, NothingAgreed, SourceReport, SourceStatus,
};

/// How often a node sends due time requests and evaluates the responses.
pub(crate) const TICK: std::time::Duration = std::time::Duration::from_millis(250);

#[allow(deprecated)]
pub use crate::deprecated::Standing;
