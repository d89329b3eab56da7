//! Attendance and proxies (docs/SPEC.md, section 23.1).
//!
//! ```text
//!  the door, the office, members ─▶ a queue for each election ─▶ vacant keys for newcomers ─▶ one act for all who wait
//! ```
//!
//! All of its state is on the ledger. Every request is safe to repeat.

mod batch;
mod labels;
mod lapses;
mod register;
mod run_off;
mod service;
mod standing;
mod steps;
mod untimed;

pub use register::sheet;
pub use service::Door;
pub use untimed::without_times;
