//! This server as the partner of others.
//!
//! ```text
//!  run ─▶ link, one per home ─▶ follow, one per election:
//!           └─ keys               home's answer ─▶ history ─▶ fork? ─▶ roll ─▶ alarms ─▶ statements ─▶ trustee ─▶ next request
//! ```
//!
//! Only `follow` and the tasks above it talk to home. `public` and `notices` work from the history that it has verified.

mod alarms;
mod follow;
mod fork;
mod history;
mod join;
mod judge;
mod keys;
mod link;
mod notices;
mod pairing;
mod public;
mod record;
mod remote;
mod replayed;
mod retention;
mod roll;
mod service;
pub mod storage;
mod trustee;

pub use public::{PublicElection, Visitor};
pub use replayed::Replayed;
pub use service::{Guard, GuardParts};
