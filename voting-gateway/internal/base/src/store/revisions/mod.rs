//! Notices when the store goes back in time, as it does when a replica that lags takes over, or an older backup is restored.
//!
//! ```text
//!  write ─▶ does it matter? ─▶ one batch: the records, and their subject's revision + 1 ─▶ the gateway's notebook, on its own disk
//!  check:   the subject is outdated if its revision in the store lacks a write that the notebook has
//! ```
//!
//! A revision is in the same batch as its records, so the store loses both or neither. The notebook is written afterwards, so a
//! crash can make it forget a write, but never expect one that did not happen. ADR 61 has the reasons and the limits.

mod notebook;
mod revision;
mod subject;
mod watch;

pub use revision::Revision;
pub use subject::{Subject, Topic};
pub use watch::{FOLDER, Revisions};

/// The most operations that [`Revisions`] adds to a batch of one roll's voters.
pub const EXTRA_OPS: usize = 2;

#[cfg(test)]
mod tests;
