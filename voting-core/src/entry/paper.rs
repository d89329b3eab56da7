//! The steps by which an officer brings paper ballots into an election.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::{Correction, Determination, Proceeding};
use crate::ids::Pseudonym;
use crate::tally::PaperFigures;

/// A voter who has voted on paper.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PaperMark {
    /// The voter, who need not have a key.
    pub pseudonym: Pseudonym,
    /// What a certification of this voter has, or would have, as its weight: see
    /// [`Entitlement::to_certified`](crate::election::Entitlement::to_certified).
    pub entitlement: u64,
}

/// One step with an election's paper ballots. The order of the variants is part of the encoding: add new ones at the end.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum PaperStep {
    /// Records that voters have voted on paper. Possible from the opening until the settlement.
    Mark {
        /// Between 1 and [`MAX_CERTIFIED_PER_ENTRY`](super::MAX_CERTIFIED_PER_ENTRY) voters.
        voters: Vec<PaperMark>,
    },
    /// Takes back a mark that was made by mistake.
    Unmark {
        /// The voter.
        voter: Pseudonym,
    },
    /// Ends the marking after the close, and decides for everyone who voted both ways which vote counts.
    Settle,
    /// Records one teller's count of one contest. It takes effect when another teller's is the same.
    Count {
        /// Zero-based index of the contest.
        contest: u16,
        /// The teller's public name.
        teller: String,
        /// What they counted.
        figures: PaperFigures,
    },
    /// Like [`PaperStep::Settle`], where that would leave paper uncounted because too few have voted online for a decryption.
    /// Those online ballots stay sealed, and the paper is counted alone. Only authorities of [`PaperStep::ALONE_FORMAT`] know it.
    #[serde(rename = "settle-alone")]
    SettleAlone,
    /// Has nothing to do with paper. It is the envelope of a [`Record::Proceeding`](crate::state::Record::Proceeding), because
    /// [`Act`](super::Act) cannot grow.
    Proceeding(Box<Proceeding>),
    /// Likewise the envelope of a [`Record::Correction`](crate::state::Record::Correction).
    Correction(Box<Correction>),
    /// Likewise the envelope of a [`Record::Determination`](crate::state::Record::Determination).
    Determination(Box<Determination>),
}

impl PaperStep {
    /// The format version that came with [`PaperStep::SettleAlone`].
    pub const ALONE_FORMAT: u8 = 5;
}
