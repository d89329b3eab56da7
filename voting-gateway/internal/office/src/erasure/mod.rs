//! Erases the personal data of finished elections, and exports or erases that of one member.
//!
//! ```text
//!  request or retention period ─▶ begin (unless on hold) ─▶ ledger ─▶ delete records ─▶ forget secrets ─▶ purge ─▶ report
//! ```
//!
//! Every step is safe to repeat. The scheduler finishes an erasure that has begun, and repeats one whose data a restore or
//! a failover has brought back.

pub mod copies;
mod election;
mod member;
mod schedule;
mod service;
pub mod storage;

pub use member::{Dossier, Listing};
pub use service::{Erasures, MAX_RETENTION_DAYS, note_restore};
