//! Temporary disk storage, for verifying and [running](crate::spill) elections that are too large for memory.

use std::fmt;
use std::io;

/// A key and its value.
pub type Record = (Vec<u8>, Vec<u8>);

/// Numbered key-value tables, each sorted by the bytes of its keys. All tables start empty.
///
/// No data survives the process. After a failed write, the contents of that table are undefined; other tables are unchanged.
/// Calls block, but only for microseconds if the records are cached. A write should not delay reads of other tables.
pub trait Scratch: fmt::Debug + Send + Sync {
    /// The number of records per table that callers should buffer before a [`Scratch::put`].
    fn batch(&self) -> usize {
        1 << 16
    }

    /// The value at a key.
    ///
    /// # Errors
    /// Any I/O error.
    fn get(&self, table: u32, key: &[u8]) -> io::Result<Option<Vec<u8>>>;

    /// Inserts or overwrites records, which must be sorted by key.
    ///
    /// # Errors
    /// Any I/O error.
    fn put(&self, table: u32, records: &mut dyn Iterator<Item = Record>) -> io::Result<()>;

    /// Returns up to `most` records at or after the key `from`, in order.
    ///
    /// # Errors
    /// Any I/O error.
    fn scan(&self, table: u32, from: &[u8], most: usize) -> io::Result<Vec<Record>>;

    /// Fills the empty table `to` with the records of `from`. Later writes to one do not change the other.
    ///
    /// A server copies a table before each write, so its backend should share the data. The default reads it all into memory.
    ///
    /// # Errors
    /// Any I/O error.
    fn copy(&self, from: u32, to: u32) -> io::Result<()> {
        self.put(to, &mut self.scan(from, &[], usize::MAX)?.into_iter())
    }

    /// Frees the space of a table that nobody will use again. The default does nothing.
    fn discard(&self, _table: u32) {}
}
