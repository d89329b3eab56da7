//! The public boards of a chain: one log of final ballots per election.
//!
//! Nodes and followers keep them beside the state, in memory (about 80 bytes a ballot) until the election is archived.
//! The ballots themselves stay in the ledger.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use voting_core::archive::Archive;
use voting_core::board::{Checkpoint, ConsistencyProof, ElectionLog, TileId};
use voting_core::crypto::merkle::InclusionProof;
use voting_core::entry::VerifiedEntry;
use voting_core::ids::{ChainId, ElectionId, Height};
use voting_core::state::Position;

/// The logs of all elections of a chain.
#[derive(Debug, Clone)]
pub struct Boards {
    chain: ChainId,
    logs: BTreeMap<ElectionId, Board>,
}

/// The log of one election.
#[derive(Debug, Clone)]
pub struct Board(Storage);

/// A log and the ledger position of each of its entries.
#[derive(Debug, Clone)]
enum Storage {
    Memory(ElectionLog, Vec<Position>),
    /// Only [`Board::places`] loads the positions.
    Archive(Arc<Archive>, OnceLock<Vec<Position>>),
}

impl Boards {
    /// Creates the boards of a chain that has no ballots.
    #[must_use]
    pub const fn new(chain: ChainId) -> Self {
        Self { chain, logs: BTreeMap::new() }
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
        let board = self.logs.entry(election).or_insert_with(|| Board::empty(self.chain, election));
        if let Storage::Memory(log, places) = &mut board.0 {
            places.extend(log.push(entry).map(|_| at));
        }
    }

    /// Copies an election's board, so that it can be archived without holding the lock.
    pub(crate) fn copy(&self, election: ElectionId) -> Board {
        self.get(election).cloned().unwrap_or_else(|| Board::empty(self.chain, election))
    }

    /// Reads an election's board from its archive from now on.
    pub(crate) fn read_from(&mut self, archive: Arc<Archive>) {
        self.logs.insert(archive.election().id(), Board(Storage::Archive(archive, OnceLock::new())));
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
    fn empty(chain: ChainId, election: ElectionId) -> Self {
        Self(Storage::Memory(ElectionLog::new(chain, election), Vec::new()))
    }

    pub(crate) fn log(&self) -> &ElectionLog {
        match &self.0 {
            Storage::Memory(log, _) => log,
            Storage::Archive(archive, _) => archive.log(),
        }
    }

    pub(crate) const fn archive(&self) -> Option<&Arc<Archive>> {
        match &self.0 {
            Storage::Memory(..) => None,
            Storage::Archive(archive, _) => Some(archive),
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
        match &self.0 {
            Storage::Memory(_, places) => places.binary_search(&at).ok().map(|index| index as u64),
            Storage::Archive(archive, _) => archive.index_of(at),
        }
    }

    /// Returns the ledger positions of up to `most` entries, starting at index `from`.
    #[must_use]
    pub fn positions(&self, from: u64, most: usize) -> Vec<Position> {
        let from = usize::try_from(from).unwrap_or(usize::MAX);
        match &self.0 {
            Storage::Memory(_, places) => places.iter().skip(from).take(most).copied().collect(),
            Storage::Archive(archive, _) => archive.places(from).take(most).collect(),
        }
    }

    /// Like [`Board::positions`], but returns a borrowed slice.
    #[must_use]
    #[deprecated(note = "use `positions`: this loads all positions of an archived election, and keeps them")]
    pub fn places(&self, from: u64, most: usize) -> &[Position] {
        let places = match &self.0 {
            Storage::Memory(_, places) => places,
            Storage::Archive(archive, loaded) => loaded.get_or_init(|| archive.places(0).collect()),
        };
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
