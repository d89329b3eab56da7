//! Moves finished elections from memory into [archives](voting_core::archive), if the ledger supports them.
//!
//! ```text
//!  published or cancelled ─▶ archiver writes the file ─▶ states and boards read from it ─▶ a start skips its entries
//!                                   ▲                              │ a page cannot be read
//!                                   └────── recomputed from the ledger
//! ```

mod archiver;
mod faults;
mod folder;
mod rebuild;

pub(crate) use archiver::Archiver;
pub use faults::unless_damaged;
pub use folder::ArchiveFolder;
