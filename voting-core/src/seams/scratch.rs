//! Temporary disk storage, for verifying elections that are too large for memory.

use std::fmt;
use std::io;

/// A key and its value.
pub type Record = (Vec<u8>, Vec<u8>);

/// Numbered key-value tables, each sorted by the bytes of its keys. All tables start empty.
///
/// No data survives the process. After a failed call the contents are undefined, and the caller must give up: missing
/// records would make an honest bundle look invalid. Calls block, but only for microseconds if the records are cached.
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
}
