//! What a gateway keeps in its store, and how services reach it.
//!
//! [`kinds`] declares every kind of durable record. A service makes its keys from that table, and reads and changes a value through
//! [`Stored`]. Backups, the continuous copy, restores, moves and erasures walk the table. [`revisions`] notices when the store has lost
//! writes.

#[cfg(feature = "testing")]
pub mod faulty;
mod keys;
mod kinds;
mod pager;
pub mod revisions;
mod stored;
mod walk;

pub use keys::{BUCKETS, declared_key};
pub use kinds::{Backup, Erasure, RecordKind};
pub use pager::{Pager, delete_all, delete_where};
pub use stored::{Stored, from_json, to_json, was_written};
pub use walk::{backed_up, erase};

#[cfg(test)]
mod tests;
