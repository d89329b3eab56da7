//! Where the entries of a log are in the ledger.

use std::sync::Arc;

use crate::records::{Disk, Sequence};
use crate::spill::Spiller;
use crate::state::Position;

/// The ledger position of each entry of an [`ElectionLog`](super::ElectionLog).
#[derive(Debug, Clone, Default)]
pub struct LogPositions(Sequence<Position>);

impl LogPositions {
    /// Number of entries.
    #[must_use]
    pub const fn size(&self) -> u64 {
        self.0.len() as u64
    }

    /// Appends the position of the next entry, which must be later than all others.
    pub fn push(&mut self, position: Position) {
        self.0.push(position);
    }

    /// Returns the log index of the entry at a ledger position.
    #[must_use]
    pub fn index_of(&self, position: Position) -> Option<u64> {
        self.0.index_of(position).map(|index| index as u64)
    }

    /// Iterates over the positions, starting at log index `first`.
    pub fn starting_at(&self, first: usize) -> impl Iterator<Item = Position> {
        self.0.starting_at(first)
    }

    /// [Spills](crate::spill) the positions if they have filled a batch.
    pub fn spill(&mut self, spiller: &Arc<dyn Spiller>) {
        self.0.settle(&Disk::Background(Arc::clone(spiller)));
    }
}

impl FromIterator<Position> for LogPositions {
    fn from_iter<I: IntoIterator<Item = Position>>(positions: I) -> Self {
        Self(positions.into_iter().collect())
    }
}
