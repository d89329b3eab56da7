//! Backups, and the continuous [copy] of a server.
//!
//! In a network of several machines the ledgers replicate each other, so a backup has only what the store holds: accounts, rolls,
//! teams, keys and mail delivery records. A server in one process has all its ledgers on one disk. Its backups also have the ledger,
//! once, and the audit log.
//!
//! ```text
//!  create:         store ──▶ temporary file ──▶ fsync ──▶ FILE
//!  restore:        FILE ──▶ verify all of it ──▶ write missing values ──▶ recompute the rolls' totals
//!  Moment::write:  store, chains and audit log at one moment ──▶ FILE
//!  Rebuild:        FILE ──▶ ledgers, audit log, store ──▶ record the restore
//!  moving:         a stopped server's folder and settings ──▶ FILE ──▶ another machine
//!  schedule:       write a FILE when one is due, unless the store has lost data; then delete the surplus
//! ```
//!
//! A backup has no sessions or tokens, so people sign in again, and a stolen backup opens no session. It has no queued mails
//! either, because they may have been sent since. `store/kinds.rs` in `voting-gateway-base` says what happens to each kind of record.
//!
//! The backup of a store is not a snapshot: it may miss concurrent writes, although each value is complete. The checksum detects
//! accidents, not tampering, and backups are not encrypted, so protect them like keys.

pub(crate) mod announced;
pub mod copy;
mod folder;
mod marks;
pub mod schedule;

#[allow(deprecated)]
pub use crate::deprecated::{About, Restored};
#[doc(hidden)]
pub use voting_gateway_backup::is_backup;
#[cfg(unix)]
pub use voting_gateway_backup::socket;
pub use voting_gateway_backup::{
    AUDIT_FILE, AUDIT_NAME, BackupError, ChainEnd, FORMAT, Location, Metadata, Moment, NetworkStore, OpenError, Options, Rebuild,
    Rebuilt, RestoreSummary, SERVER_VERSION, ServerSummary, Source, Summary, VERSION, create, moving, restore, verify,
    verify_server,
};
