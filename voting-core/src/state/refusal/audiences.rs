//! The refusals of elections in which not everyone may answer every question.

use thiserror::Error;

/// Why an entry does not fit an election's audiences.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum AudienceRefusal {
    /// The stated sizes are impossible.
    #[error("the sizes of the groups {reason}")]
    Sizes {
        /// The rule that they break.
        reason: &'static str,
    },
    /// An audience is empty, or too small for its ballots to be decrypted.
    #[error("only {voters} may answer the questions for `{name}`, but it takes at least {least}")]
    TooSmall {
        /// The audience's name.
        name: String,
        /// Its number of voters.
        voters: u64,
        /// The smallest number that can give a result.
        least: u64,
    },
    /// An audience would have more voters or more weight than was stated.
    #[error("`{name}` has no room for these voters")]
    Full {
        /// The audience's name.
        name: String,
    },
    /// The ballot answers a question of another audience.
    #[error("question {}: this voter may not answer it", .contest + 1)]
    NotEntitled {
        /// Zero-based index of the contest.
        contest: usize,
    },
    /// The ballot leaves out one of its voter's questions.
    #[error("question {}: this voter must answer it, or leave it blank", .contest + 1)]
    Unanswered {
        /// Zero-based index of the contest.
        contest: usize,
    },
}

impl AudienceRefusal {
    /// Whether the entry cannot simply have overtaken an act that changes the sizes.
    pub(super) const fn is_permanent(&self) -> bool {
        matches!(self, Self::NotEntitled { .. } | Self::Unanswered { .. })
    }

    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Sizes { .. } => "audience_sizes",
            Self::TooSmall { .. } => "audience_too_small",
            Self::Full { .. } => "audience_full",
            Self::NotEntitled { .. } => "not_entitled",
            Self::Unanswered { .. } => "unanswered",
        }
    }
}
