//! Moves the records of large running elections to a [`Scratch`] disk, so that a server's memory does not grow with the voters.
//!
//! ```text
//!  a table's recent records fill a batch ──▶ frozen, and shared by all later states ──Batch::write──▶ read from the disk
//! ```
//!
//! Only the place of the records changes. Every state gives the same answers as without a disk, earlier states and competing
//! blocks included. Applying a block never waits for a write, and a failed write leaves the records in memory.
//!
//! **A failed read panics**, after [`Spiller::read_failed`]. A record that seemed to be missing could let a voter vote twice, so
//! no caller may get an answer. The ledger has everything: start again from it.

use std::{fmt, io};

use crate::seams::Scratch;

/// Writes batches in the background. Attach it with [`LedgerState::spill_to`](crate::state::LedgerState::spill_to).
///
/// The methods run while a block is applied or a state is read, so they must not block.
pub trait Spiller: fmt::Debug + Send + Sync {
    /// The disk.
    fn scratch(&self) -> &dyn Scratch;

    /// Takes a batch, to call [`Batch::write`] until that succeeds. Its table freezes no other batch before then.
    fn enqueue(&self, batch: Batch);

    /// Notes that a table has filled another batch before its last one was written. Memory grows until the writes catch up.
    fn fell_behind(&self);

    /// Notes that records cannot be read. The reading thread panics when this returns.
    fn read_failed(&self, error: &io::Error);
}

/// Frozen records that wait for the disk.
pub struct Batch(pub(crate) Box<dyn Fn() -> io::Result<()> + Send + Sync>);

impl Batch {
    /// Writes the records and frees their memory. Does nothing if no state has them any more. This blocks, at times for seconds.
    ///
    /// # Errors
    /// Any I/O error. The records then stay in memory.
    pub fn write(&self) -> io::Result<()> {
        (self.0)()
    }
}

impl fmt::Debug for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Batch").finish_non_exhaustive()
    }
}
