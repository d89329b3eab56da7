//! The gateway's access to the ledger: it submits entries, and reads receipts, events and bundles.

mod ballot_name;
mod ballots;
pub mod bundles;
mod caches;
pub mod chains;
mod confirm;
mod copied;
pub mod copy_progress;
pub mod cursor;
mod dates;
mod ensure;
mod epochs;
pub mod events;
mod fates;
pub mod feed;
mod goals;
pub mod members;
pub mod privacy;
mod receipts;
mod records;
mod restore_times;
pub mod restores;
mod service;
mod submit;
pub mod visibility;

pub use ballot_name::BallotName;
pub use ensure::{Ending, Plan};
pub use goals::{ActCheck, has_reached};
pub use service::{Ledgers, Signers, Waits, is_over};
