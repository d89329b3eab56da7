//! The public boards of a chain: one log of final ballots per election.
//!
//! Nodes and followers keep them beside the state, where they [spill](voting_core::spill) and are archived like its records.
//! The ballots themselves stay in the ledger.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use voting_core::archive::Archive;
use voting_core::board::{Checkpoint, ConsistencyProof, ElectionLog, LogPositions, TileId};
use voting_core::crypto::merkle::InclusionProof;
use voting_core::entry::VerifiedEntry;
use voting_core::ids::{ChainId, ElectionId, Height};
use voting_core::spill::Spiller;
use voting_core::state::Position;

/// The logs of all elections of a chain.
#[derive(Debug, Clone)]
pub struct Boards {
    chain: ChainId,
    logs: BTreeMap<ElectionId, Board>,
    spiller: Option<Arc<dyn Spiller>>,
}

/// The log of one election.
#[derive(Debug, Clone)]
pub struct Board {
    storage: Storage,
    /// Only [`Board::places`] loads all positions.
    loaded: OnceLock<Vec<Position>>,
}

#[derive(Debug, Clone)]
enum Storage {
    Growing(Box<GrowingBoard>),
    Archive(Arc<Archive>),
}

/// A log that is not archived, and the ledger position of each of its entries.
#[derive(Debug, Clone)]
pub(crate) struct GrowingBoard {
    pub(crate) log: ElectionLog,
    pub(crate) positions: LogPositions,
}

impl GrowingBoard {
    fn new(chain: ChainId, election: ElectionId) -> Self {
        Self { log: ElectionLog::new(chain, election), positions: LogPositions::default() }
    }
}

impl Boards {
    /// Creates the boards of a chain that has no ballots.
    #[must_use]
    pub const fn new(chain: ChainId) -> Self {
        Self { chain, logs: BTreeMap::new(), spiller: None }
    }

    pub(crate) fn spill_to(&mut self, spiller: Arc<dyn Spiller>) {
        self.spiller = Some(spiller);
    }

    /// Appends the entries of the next final block.
    pub(crate) fn extend<'a>(&mut self, height: Height, entries: impl IntoIterator<Item = &'a VerifiedEntry>) {
        for (index, entry) in (0..).zip(entries) {
            self.push(entry, Position { height, index });
        }
    }

    /// Appends the next final entry, if it is a ballot.
    pub(crate) fn push(&mut self, entry: &VerifiedEntry, at: Position) {
        let Some(election) = entry.entry().election().filter(|_| entry.ballot_hash().is_some()) else { return };
        let empty = || Board::new(Storage::Growing(Box::new(GrowingBoard::new(self.chain, election))));
        let Board { storage: Storage::Growing(board), loaded } = self.logs.entry(election).or_insert_with(empty) else { return };
        board.log.push(entry);
        board.positions.push(at);
        loaded.take();
        if let Some(spiller) = &self.spiller {
            board.log.spill(spiller);
            board.positions.spill(spiller);
        }
    }

    /// Copies a board that is not archived yet, so that it can be archived without holding the lock.
    pub(crate) fn copy(&self, election: ElectionId) -> GrowingBoard {
        match self.get(election).map(|board| &board.storage) {
            Some(Storage::Growing(board)) => GrowingBoard::clone(board),
            _ => GrowingBoard::new(self.chain, election),
        }
    }

    /// Reads an election's board from its archive from now on.
    pub(crate) fn read_from(&mut self, archive: Arc<Archive>) {
        self.logs.insert(archive.election().id(), Board::new(Storage::Archive(archive)));
    }

    /// Returns an election's board, or `None` if the election has no final ballot and no archive.
    #[must_use]
    pub fn get(&self, election: ElectionId) -> Option<&Board> {
        self.logs.get(&election)
    }

    /// Returns the unsigned checkpoint of the first `size` entries of an election's log, or `None` if the log is shorter.
    #[must_use]
    pub fn checkpoint(&self, election: ElectionId, size: u64) -> Option<Checkpoint> {
        match self.logs.get(&election) {
            Some(board) => board.log().checkpoint(size),
            None => ElectionLog::new(self.chain, election).checkpoint(size),
        }
    }
}

impl Board {
    const fn new(storage: Storage) -> Self {
        Self { storage, loaded: OnceLock::new() }
    }

    fn log(&self) -> &ElectionLog {
        match &self.storage {
            Storage::Growing(board) => &board.log,
            Storage::Archive(archive) => archive.log(),
        }
    }

    pub(crate) const fn archive(&self) -> Option<&Arc<Archive>> {
        match &self.storage {
            Storage::Growing(_) => None,
            Storage::Archive(archive) => Some(archive),
        }
    }

    /// Number of entries.
    #[must_use]
    pub fn size(&self) -> u64 {
        self.log().tree().size()
    }

    /// Returns the log index of the ballot at this ledger position.
    #[must_use]
    pub fn index_of(&self, at: Position) -> Option<u64> {
        match &self.storage {
            Storage::Growing(board) => board.positions.index_of(at),
            Storage::Archive(archive) => archive.index_of(at),
        }
    }

    /// Returns the ledger positions of up to `most` entries, starting at index `from`.
    #[must_use]
    pub fn positions(&self, from: u64, most: usize) -> Vec<Position> {
        let from = usize::try_from(from).unwrap_or(usize::MAX);
        match &self.storage {
            Storage::Growing(board) => board.positions.starting_at(from).take(most).collect(),
            Storage::Archive(archive) => archive.places(from).take(most).collect(),
        }
    }

    /// Like [`Board::positions`], but returns a borrowed slice.
    #[must_use]
    #[deprecated(note = "use `positions`: this loads all positions of the election, and keeps them")]
    pub fn places(&self, from: u64, most: usize) -> &[Position] {
        let places = self.loaded.get_or_init(|| self.positions(0, usize::MAX));
        let from = usize::try_from(from).unwrap_or(usize::MAX).min(places.len());
        &places[from..][..most.min(places.len() - from)]
    }

    /// Proves that entry `index` is in the log of `size` entries.
    #[must_use]
    pub fn prove(&self, index: u64, size: u64) -> Option<InclusionProof> {
        self.log().tree().prove(index, size)
    }

    /// Proves that the log of size `old` is a prefix of the log of size `new`.
    #[must_use]
    pub fn prove_consistency(&self, old: u64, new: u64) -> Option<ConsistencyProof> {
        self.log().tree().prove_consistency(old, new)
    }

    /// A tile of hashes.
    #[must_use]
    pub fn tile(&self, id: TileId) -> Option<Vec<u8>> {
        self.log().tree().tile(id)
    }
}

#[cfg(test)]
mod tests {
    use voting_core::entry::Entry;
    use voting_core::testing::{ballot, definition, key};

    use super::*;

    #[test]
    #[expect(deprecated, reason = "programs still call it")]
    fn the_loaded_positions_follow_a_growing_board() {
        let (chain, election) = (ChainId([1; 32]), definition(1, &["Ada", "Bob"]));
        let (mut boards, places) = (Boards::new(chain), [0, 1].map(|index| Position { height: Height(1), index }));
        for (index, place) in places.into_iter().enumerate() {
            let cast = Entry::Cast(ballot(chain, &election, &key(index as u64), &[0]));
            boards.push(&VerifiedEntry::from_certified(cast.to_bytes()).unwrap(), place);
            assert_eq!(boards.get(election.id).unwrap().places(0, 10), &places[..=index]);
        }
    }
}
