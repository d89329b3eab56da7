//! The gateway's access to the ledger: it submits entries, and reads receipts, events and bundles.

mod ballots;
mod bundles;
mod caches;
pub(crate) mod chains;
mod copied;
pub(crate) mod cursor;
mod dates;
mod epochs;
pub(crate) mod events;
pub(crate) mod markers;
mod marking;
pub(crate) mod members;
pub(crate) mod privacy;
mod receipts;
mod replaced;
pub(crate) mod restores;
mod service;
pub(crate) mod submit;
pub(crate) mod visibility;

pub(crate) use service::{Ledgers, Signers, Waits};
pub(crate) use submit::ActCheck;
