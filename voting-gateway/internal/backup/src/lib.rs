//! A gateway's backups, its continuous copy, and the file that moves a server. `voting_gateway::backup` says what they hold.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

mod check;
pub mod copy;
mod create;
mod durable;
pub mod erased;
mod error;
pub mod expected;
pub mod file;
mod holdings;
mod item;
mod moment;
pub mod moving;
mod note;
mod rebuild;
mod records;
pub mod report;
mod restore;
#[cfg(feature = "testing")]
pub mod samples;
#[cfg(unix)]
pub mod socket;
mod start_error;
mod summary;
mod target;
mod watched;

pub use create::{create, create_if};
pub use error::{BackupError, blocking};
#[cfg(feature = "testing")]
pub use file::verify_bytes;
pub use file::{FORMAT, VERSION, is_backup, verify, verify_server};
pub use holdings::Holdings;
pub use item::ChainEnd;
pub use moment::{Moment, Source};
pub use rebuild::{Rebuild, Rebuilt};
pub(crate) use records::classify;
pub use restore::{Options, RestoreSummary, restore};
pub use start_error::StartError;
pub use summary::{Metadata, ServerSummary, Summary};
pub use target::{Location, NetworkStore, OpenError};
pub(crate) use voting_gateway_base::store::RecordKind;
pub use voting_gateway_ledger::backend::AUDIT_NAME;

/// The version of the format for a whole server.
pub const SERVER_VERSION: u64 = 3;
/// The audit log in the data folder of a server in one process.
pub const AUDIT_FILE: &str = "audit.jsonl";
/// That server's genesis and keys.
pub const IDENTITY_FILE: &str = "identity.json";
/// The file of a data folder that holds accounts, rolls and sessions.
const STORE_FILE: &str = "store.redb";
