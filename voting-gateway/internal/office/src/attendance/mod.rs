//! Attendance and proxies (docs/SPEC.md, section 23.1).
//!
//! ```text
//!  the door, the office, members ─▶ a queue for each election ─▶ vacant keys for newcomers ─▶ one act for all who wait
//! ```
//!
//! Who attends and who holds whose proxy is on the ledger. Names, the chair and representatives are [beside the roll](voting_gateway_rolls::roll::holders).
//! Every request is safe to repeat.

mod batch;
mod history;
mod holders;
mod lapses;
mod register;
mod run_off;
mod service;
mod sheet;
mod standing;
mod steps;
mod telling;
mod untimed;

pub use service::Door;
pub use sheet::sheet;
pub use untimed::{hide_times, without_times};
