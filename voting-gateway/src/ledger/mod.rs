//! The gateway's access to the ledger: it submits entries, and reads receipts, events and bundles.

mod ballots;
mod bundles;
mod caches;
pub(crate) mod chains;
mod confirm;
mod copied;
pub(crate) mod cursor;
mod dates;
mod ensure;
mod epochs;
pub(crate) mod events;
mod goals;
pub(crate) mod members;
pub(crate) mod privacy;
mod receipts;
mod records;
mod replaced;
pub(crate) mod restores;
mod service;
mod submit;
pub(crate) mod visibility;

pub(crate) use ensure::{Ending, Plan};
pub(crate) use goals::{ActCheck, has_reached};
pub(crate) use service::{Ledgers, Signers, Waits};
