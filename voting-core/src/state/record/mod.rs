//! Records: what an officer puts on the ledger about an election, beyond what [`Act`](crate::entry::Act) has a variant for.
//!
//! `Act` and `Entry` cannot grow, so every record travels in an *envelope* of acts that the ledger already accepts. This module
//! alone knows which. Callers get acts to sign, and records to read:
//!
//! ```text
//!  Record ──Recorder::acts_for──▶ OfficerAct… ──sign, submit──▶ ledger ──LedgerState::records_of──▶ Recorded
//! ```
//!
//! Proceedings, corrections and determinations are [within] their election, where verifiers read them. The other kinds stand [beside] it, and so are
//! not in its bundle. `docs/adr/0048-one-door-for-new-kinds-of-record.md` compares the two.

mod beside;
mod within;

use std::sync::Arc;

use thiserror::Error;

use super::{ElectionState, LedgerState, Position, Restore};
use crate::crypto::PublicKey;
use crate::entry::{Act, Correction, Determination, OfficerAct, Proceeding};
use crate::ids::{ChainId, ElectionId};
use crate::time::Timestamp;

/// A statement about an election that an officer signs. The authorities order it and keep it. They judge only those that have
/// a number.
///
/// An election has each record at most once. So a kind that can recur has a number among its contents.
///
/// ```
/// # use voting_core::Entry;
/// # use voting_core::state::{Record, Recorder};
/// # use voting_core::testing::{TestChain, definition};
/// # let (mut chain, chair) = (TestChain::new(4), definition(1, &["Ada", "Bob"]));
/// # chain.open_election(&chair, 2)?;
/// let recorder = Recorder::new(chain.officer.public(), chain.registrar.public(), chain.state.timestamp());
/// for act in recorder.acts_for(&chain.state, chair.id, &Record::MembersOnly)? {
///     let entry = Entry::act(act, &chain.officer);
///     chain.append(&[entry])?;
/// }
/// assert_eq!(chain.state.records_of(chair.id)[0].record, Record::MembersOnly);
/// assert_eq!(chain.state.real_elections().count(), 1);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Record {
    /// The personal data of an election or a meeting was erased.
    Erased,
    /// An election or a meeting was hidden from outsiders.
    MembersOnly,
    /// The outcome of a meeting's vote was announced without its figures.
    VerdictOnly,
    /// The weights of an election or a meeting have this many decimals, at most [`Record::MAX_DECIMALS`].
    WeightDecimals(u8),
    /// Something happened in a meeting. [`ElectionState::proceedings`] has them all, with what follows from them.
    Proceeding {
        /// Its number in the meeting: [`Proceedings::next_number`](super::Proceedings::next_number) for a new one.
        number: u32,
        /// What happened.
        proceeding: Box<Proceeding>,
    },
    /// A text of an election, a meeting or a vote should read otherwise. [`ElectionState::corrections`] has them all.
    Correction {
        /// Its number in the election, from 1.
        number: u32,
        /// The place and its new wording.
        correction: Box<Correction>,
    },
    /// Voters were struck, the roll is final, or a tie was decided. [`ElectionState::determinations`] has them all.
    Determination {
        /// Its number in the election: [`Determinations::next_number`](super::Determinations::next_number) for a new one.
        number: u32,
        /// What was determined.
        determination: Box<Determination>,
    },
}

impl Record {
    /// The most decimals that [`Record::WeightDecimals`] can state.
    pub const MAX_DECIMALS: u8 = 4;

    /// Whether a meeting's record holds for its votes too. Those about the roll do, because a vote has none of its own.
    const fn covers_votes(&self) -> bool {
        match self {
            Self::Erased | Self::MembersOnly | Self::WeightDecimals(_) => true,
            Self::VerdictOnly | Self::Proceeding { .. } | Self::Correction { .. } | Self::Determination { .. } => false,
        }
    }

    /// Returns the id under which a ledger lists this record among its elections, if it does. It is for readers that have only such
    /// a list, and no [`LedgerState`].
    #[must_use]
    pub fn envelope_id(&self, election: ElectionId) -> Option<ElectionId> {
        beside::Label::of(self).map(|label| label.id(election))
    }
}

/// A record on a ledger.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Recorded {
    /// The election, meeting or vote that it is about.
    pub election: ElectionId,
    /// What it states.
    pub record: Record,
    /// The key of the officer who signed it.
    pub officer: PublicKey,
    /// Its position in the ledger.
    pub position: Position,
    /// Time of its block.
    pub timestamp: Timestamp,
}

/// Why a record cannot be written.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum RecordError {
    /// Its contents are beyond the limits of its kind.
    #[error("the ledger has no form for the record {0:?}")]
    Contents(Record),
    /// An officer has defined a real election under the id that the record needs.
    #[error("the election {0} has the id that this record needs")]
    IdTaken(ElectionId),
    /// The election's next record of this kind has another number, or it can have none.
    #[error("the record number {0} is not the election's next of its kind")]
    NotNext(u32),
}

/// Prepares the acts that write records. The officer signs them, and submits them in order.
#[derive(Debug, Clone, Copy)]
pub struct Recorder {
    officer: PublicKey,
    registrar: PublicKey,
    now: Timestamp,
}

impl Recorder {
    /// Takes the keys of the election office, and the time. With the same three, the same state always gives the same acts.
    #[must_use]
    pub const fn new(officer: PublicKey, registrar: PublicKey, now: Timestamp) -> Self {
        Self { officer, registrar, now }
    }

    /// Returns the acts that the election's chain still lacks for a record: none, once it is complete. So a writer who is
    /// interrupted, or loses a race, simply asks again. Except for a record with a number, the election need not
    /// be defined yet.
    ///
    /// # Errors
    /// [`RecordError`].
    pub fn acts_for(&self, state: &LedgerState, election: ElectionId, record: &Record) -> Result<Vec<OfficerAct>, RecordError> {
        if let Some(number) = within::number_of(record) {
            let holder = state.election(election).ok_or(RecordError::NotNext(number))?;
            if within::find(holder, record).is_some() {
                return Ok(Vec::new());
            }
            let act = within::next_act(holder, record).ok_or(RecordError::NotNext(number))?;
            return Ok(self.numbered(state.chain(), election, holder.acts().len(), [act]));
        }
        let label = beside::Label::of(record).ok_or_else(|| RecordError::Contents(record.clone()))?;
        let (id, [define, cancel]) = (label.id(election), label.acts(election, self.registrar, self.now));
        match state.election(id) {
            None => Ok(self.numbered(state.chain(), id, 0, [define, cancel])),
            Some(other) if other.is_real() => Err(RecordError::IdTaken(id)),
            Some(whole) if whole.phase().is_finished() => Ok(Vec::new()),
            Some(begun) => Ok(self.numbered(state.chain(), id, begun.acts().len(), [cancel])),
        }
    }

    /// Returns the acts that record a restore on the main chain, if no election is under way to take [`Act::Restore`]. Whole
    /// elections may have been lost, and their voters must be able to tell that from fraud.
    #[must_use]
    pub fn acts_for_restore(&self, main: ChainId, copied_at: Timestamp, waited: bool) -> Vec<OfficerAct> {
        let restore = Act::Restore { copied_at, waited, until: None };
        self.numbered(main, beside::restore_id(self.now), 0, beside::restore_acts(restore, self.registrar, self.now))
    }

    fn numbered(
        &self,
        chain: ChainId,
        election: ElectionId,
        earlier: usize,
        acts: impl IntoIterator<Item = Act>,
    ) -> Vec<OfficerAct> {
        let sequences = earlier as u32 + 1..;
        sequences.zip(acts).map(|(sequence, act)| OfficerAct { chain, election, sequence, act, officer: self.officer }).collect()
    }
}

impl ElectionState {
    /// Whether this is an election, a meeting or a vote, and not just the envelope of a [`Record`] or of a restore.
    #[must_use]
    pub fn is_real(&self) -> bool {
        beside::open(self).is_none() && !beside::holds_restore(self)
    }
}

impl LedgerState {
    /// The elections, meetings and votes that [are real](ElectionState::is_real), ordered by id.
    pub fn real_elections(&self) -> impl Iterator<Item = &Arc<ElectionState>> {
        self.elections().filter(|election| election.is_real())
    }

    /// All records of the chain, in no particular order.
    pub fn records(&self) -> impl Iterator<Item = Recorded> {
        self.elections().flat_map(|election| beside::open(election).into_iter().chain(within::all(election)))
    }

    /// Returns the records about this very election, meeting or vote, in the order of the ledger.
    #[must_use]
    pub fn records_of(&self, election: ElectionId) -> Vec<Recorded> {
        let mut records: Vec<_> = beside::kinds().filter_map(|record| beside::find(self, election, record)).collect();
        records.extend(self.election(election).into_iter().flat_map(|holder| within::all(holder)));
        records.sort_by_key(|recorded| recorded.position);
        records
    }

    /// Returns a record, if it holds for an election. For a vote, the records about the roll are those of its meeting.
    #[must_use]
    pub fn find_record(&self, election: ElectionId, record: &Record) -> Option<Recorded> {
        if within::number_of(record).is_some() {
            return within::find(self.election(election)?, record);
        }
        let meeting = self.election(election).and_then(|vote| vote.meeting_id()).filter(|_| record.covers_votes());
        beside::find(self, meeting.unwrap_or(election), record)
    }

    /// Returns when the erasure of an election's personal data was recorded.
    #[must_use]
    pub fn erased_at(&self, election: ElectionId) -> Option<Timestamp> {
        self.find_record(election, &Record::Erased).map(|recorded| recorded.timestamp)
    }

    /// The restores of the chain, each once for every election that it interrupted, and at least once.
    pub fn restores(&self) -> impl Iterator<Item = &Restore> {
        self.elections().flat_map(|election| election.restores())
    }
}
