//! Storage for the [archives](crate::archive) of finished elections.

use std::{fmt, io};

use crate::ids::ElectionId;

/// Writes the bytes of one archive.
pub type Contents<'a> = dyn FnMut(&mut dyn io::Write) -> io::Result<()> + 'a;

/// One file for each election, written once and read in pieces. Calls block.
///
/// A backend may lose or damage a file: readers verify every piece, and the file can be rebuilt from the ledger.
pub trait Archives: fmt::Debug + Send + Sync {
    /// The elections that have a file, in any order.
    ///
    /// # Errors
    /// Any I/O error.
    fn list(&self) -> io::Result<Vec<ElectionId>>;

    /// Atomically creates or replaces an election's file.
    ///
    /// # Errors
    /// Any I/O error, including one from `contents`. The old file is then unchanged.
    fn write(&self, election: ElectionId, contents: &mut Contents<'_>) -> io::Result<()>;

    /// The length of an election's file in bytes.
    ///
    /// # Errors
    /// Any I/O error, including a missing file.
    fn size(&self, election: ElectionId) -> io::Result<u64>;

    /// Fills a buffer from an election's file.
    ///
    /// # Errors
    /// Any I/O error, including a read past the end of the file.
    fn read(&self, election: ElectionId, offset: u64, into: &mut [u8]) -> io::Result<()>;
}
