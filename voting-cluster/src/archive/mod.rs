//! Moves finished elections from memory into [archives](voting_core::archive), if the ledger supports them.
//!
//! ```text
//!  published or cancelled ─▶ archiver writes the file ─▶ states and boards read from it ─▶ a start skips its entries
//!                                   ▲                              │ a page cannot be read
//!                                   └────── recomputed from the ledger
//! ```
//!
//! [`RedbLedger::with_archives`](crate::ledger::RedbLedger::with_archives) moves or disables archives. A custom ledger returns an
//! [`ArchiveFolder`] from `Ledger::archives`. Damage makes records look missing, so wrap reads in [`unless_damaged`].

mod archiver;
mod faults;
mod folder;
mod rebuild;

pub(crate) use archiver::Archiver;
pub use faults::unless_damaged;
pub use folder::ArchiveFolder;
