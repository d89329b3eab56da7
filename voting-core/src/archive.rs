//! Archives move a finished election's voters, ballot positions and board from memory to a file. Queries work as before.
//!
//! ```text
//!  state + board ──Archive::write──▶ file ──Archive::open──▶ Archive ──take_over──▶ running states read from the file
//!                                                                   └─LedgerState::restore──▶ startup skips its entries
//! ```
//!
//! A published or cancelled election refuses every entry, regardless of its records. Consensus therefore never depends on an
//! archive's pages, and each machine archives independently. An archive is not evidence: only the ledger and a
//! [bundle](crate::bundle) made from it are.

use std::io;
use std::ops::RangeInclusive;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::board::{BoardTree, ElectionLog, LogPositions};
use crate::crypto::merkle::InclusionProof;
use crate::ids::{ChainId, Digest, ElectionId, Height};
pub use crate::paged::OnFault;
use crate::paged::{Index, Pages, Reader, Writer, damaged};
use crate::seams::Archives;
use crate::state::{ArchivedElection, ArchivedVersion2, ElectionState, LedgerState, Position};

/// A block whose state root includes a finished election. The election's bundle can end there, however long the ledger grows.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Anchor {
    /// Height of the block.
    pub height: Height,
    /// Path from the election's leaf to the block's state root.
    pub proof: InclusionProof,
}

impl Anchor {
    /// Anchors an election at the last block of `state`. Returns `None` if the election is unknown.
    #[must_use]
    pub fn at(state: &LedgerState, election: ElectionId) -> Option<Self> {
        Some(Self { height: state.height(), proof: state.prove_election(election)? })
    }

    /// Computes the state root that the proof leads to from `election`.
    #[must_use]
    pub fn state_root(&self, election: &ElectionState) -> Option<Digest> {
        self.proof.root(&LedgerState::election_leaf(election.id(), election.digest()))
    }
}

/// The part of the file that is loaded when the archive is opened.
#[derive(BorshSerialize, BorshDeserialize)]
struct Head {
    chain: ChainId,
    anchor: Anchor,
    election: ArchivedElection,
    /// Ledger position and leaf hash of each ballot.
    board: Index<Position>,
    upper_levels: Vec<Vec<Digest>>,
    /// Must stay last.
    version_2: ArchivedVersion2,
}

/// An open archive.
#[derive(Debug)]
pub struct Archive {
    election: Arc<ElectionState>,
    anchor: Anchor,
    board: Pages<Position, Digest>,
    log: ElectionLog,
}

impl Archive {
    /// Writes a finished election with its log. `places` has the ledger position of each log entry.
    ///
    /// # Errors
    /// Any I/O error, or [`io::ErrorKind::InvalidInput`] if the election is not finished or the log is incomplete.
    pub fn write(
        archives: &dyn Archives,
        election: &ElectionState,
        log: &ElectionLog,
        places: &[Position],
        anchor: &Anchor,
    ) -> io::Result<()> {
        Self::write_streaming(archives, election, log, &places.iter().copied().collect(), anchor)
    }

    /// Like [`Archive::write`], with positions that need not be in memory.
    ///
    /// # Errors
    /// As [`Archive::write`].
    pub fn write_streaming(
        archives: &dyn Archives,
        election: &ElectionState,
        log: &ElectionLog,
        positions: &LogPositions,
        anchor: &Anchor,
    ) -> io::Result<()> {
        let tree = log.tree();
        let is_whole = log.origin().election == election.id() && [tree.size(), positions.size()] == [election.ballots(); 2];
        if !election.phase().is_finished() || !is_whole {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "an archive takes a finished election with its whole log"));
        }
        archives.write(election.id(), &mut |out| {
            let mut out = Writer::begin(out)?;
            let head = Head {
                chain: log.origin().chain,
                anchor: anchor.clone(),
                election: ArchivedElection::write(election, &mut out)?,
                board: Index::write(&mut out, positions.starting_at(0).zip(tree.leaves_from(0)))?,
                upper_levels: tree.upper_levels().to_vec(),
                version_2: ArchivedVersion2::of(election),
            };
            out.finish(&head)
        })
    }

    /// Opens an election's archive. Only the head is loaded; pages are read on demand.
    ///
    /// # Errors
    /// Any I/O error, or [`io::ErrorKind::InvalidData`] if the file is damaged or belongs to another version, chain or election.
    pub fn open(archives: Arc<dyn Archives>, chain: ChainId, id: ElectionId, on_fault: OnFault) -> io::Result<Self> {
        let reader = Reader::open(archives, id, on_fault)?;
        let head: Head = reader.head()?;
        let election = head.election.open(head.chain, head.version_2.terms(), &reader)?;
        let election = Arc::new(head.version_2.complete(election));
        if (head.chain, election.id()) != (chain, id) {
            return Err(damaged(format!("it holds election {} of chain {}", election.id(), head.chain)));
        }
        let board = Pages::new(head.board, &reader);
        let log = ElectionLog::with_tree(chain, id, BoardTree::archived(board.clone(), head.upper_levels));
        Ok(Self { election, anchor: head.anchor, board, log })
    }

    /// Frees this election's in-memory records. `state`, and every other state since the election finished, then reads them from
    /// this archive.
    pub fn take_over(&self, state: &LedgerState) {
        if let Some(same) = state.election(self.election.id()).filter(|other| other.summary() == self.election.summary()) {
            same.read_from(&self.election);
        }
    }

    /// The election.
    #[must_use]
    pub const fn election(&self) -> &Arc<ElectionState> {
        &self.election
    }

    /// A block whose state root covers the finished election.
    #[must_use]
    pub const fn anchor(&self) -> &Anchor {
        &self.anchor
    }

    /// The heights from the election's first entry to its last.
    #[must_use]
    pub fn heights(&self) -> RangeInclusive<Height> {
        let mut heights = self.election.acts().iter().map(|act| act.position.height);
        let first = heights.next().unwrap_or(self.anchor.height);
        first..=heights.next_back().unwrap_or(first)
    }

    /// The log of its ballots.
    #[must_use]
    pub const fn log(&self) -> &ElectionLog {
        &self.log
    }

    /// Returns the log index of the ballot at a ledger position.
    #[must_use]
    pub fn index_of(&self, place: Position) -> Option<u64> {
        self.board.find(&place).map(|(index, _)| index)
    }

    /// Returns the ledger positions of the log entries, starting at index `from`.
    pub fn places(&self, from: usize) -> impl Iterator<Item = Position> + use<> {
        self.board.starting_at(from).map(|(place, _)| place)
    }
}

impl LedgerState {
    /// Inserts an archived election into a state that was computed without its entries. Call this after the block that finished
    /// the election, then check that the root matches the chain's.
    pub fn restore(&mut self, archive: &Archive) {
        self.insert_election(Arc::clone(archive.election()));
    }
}
