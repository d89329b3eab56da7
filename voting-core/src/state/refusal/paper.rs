//! The refusals of elections with paper ballots.

use thiserror::Error;

use crate::entry::MAX_CERTIFIED_PER_ENTRY;
use crate::ids::Pseudonym;
use crate::state::limits::{MAX_PAPER_MARKS, MAX_TELLERS};
use crate::tally::FiguresError;
use crate::text::TextError;

/// Why an entry does not fit the state of an election's paper ballots.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum PaperRefusal {
    /// The election has no term for paper.
    #[error("this election takes no paper ballots")]
    NoPaper,
    /// The marks are final.
    #[error("the list of those who voted on paper is final")]
    Settled,
    /// The marks are not final yet.
    #[error("the list of those who voted on paper must be final before the ballots are counted")]
    Unsettled,
    /// No marks, or too many.
    #[error("an act marks 1 to {MAX_CERTIFIED_PER_ENTRY} voters, and an election at most {MAX_PAPER_MARKS}")]
    Size,
    /// The voter is marked already.
    #[error("voter {voter} is already marked as having voted on paper")]
    Marked {
        /// The voter.
        voter: Pseudonym,
    },
    /// The voter is not marked.
    #[error("voter {voter} is not marked as having voted on paper")]
    Unmarked {
        /// The voter.
        voter: Pseudonym,
    },
    /// A voter's mark and certification differ.
    #[error("voter {voter} would not have the same weight and questions on paper as online")]
    Mismatch {
        /// The voter.
        voter: Pseudonym,
    },
    /// The ballot's voter is marked, and an online ballot cannot win.
    #[error("this voter has already voted on paper")]
    VotedOnPaper,
    /// The contest does not exist, has no paper ballots to count, or has been counted.
    #[error("question {} has no paper ballots left to count", u32::from(*.contest) + 1)]
    Contest {
        /// Zero-based index of the contest.
        contest: u16,
    },
    /// No contest has paper ballots beside too few online ones.
    #[error("no question has paper ballots that would otherwise go uncounted")]
    NothingAlone,
    /// The teller's name breaks a rule for texts.
    #[error("the teller's name {0}")]
    TellerName(TextError),
    /// The contest has as many tellers as it may.
    #[error("at most {MAX_TELLERS} tellers can count one question")]
    TooManyTellers,
    /// The figures are impossible.
    #[error(transparent)]
    Figures(FiguresError),
    /// Decrypting and counting must wait.
    #[error("the paper ballots must be counted first, by two tellers who agree")]
    Unfinished,
}

impl PaperRefusal {
    /// Whether waiting cannot help. A ballot of a marked voter is refused at once, although the mark could be taken back.
    pub(super) const fn is_permanent(&self) -> bool {
        !matches!(self, Self::Unfinished)
    }

    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::NoPaper => "no_paper",
            Self::Settled => "paper_settled",
            Self::Unsettled => "paper_unsettled",
            Self::Size => "paper_size",
            Self::Marked { .. } => "paper_marked",
            Self::Unmarked { .. } => "paper_unmarked",
            Self::Mismatch { .. } => "paper_mismatch",
            Self::VotedOnPaper => "voted_on_paper",
            Self::Contest { .. } | Self::NothingAlone => "paper_contest",
            Self::TellerName(_) | Self::TooManyTellers => "paper_teller",
            Self::Figures(FiguresError::Exceed { .. }) => "paper_exceeds",
            Self::Figures(_) => "paper_figures",
            Self::Unfinished => "paper_unfinished",
        }
    }
}
