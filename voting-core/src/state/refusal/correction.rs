//! The refusals of corrections.

use thiserror::Error;

use crate::state::MAX_CORRECTIONS;
use crate::text::TextError;

/// Why a correction does not fit its election.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum CorrectionRefusal {
    /// The election has as many corrections as it may.
    #[error("an election has at most {MAX_CORRECTIONS} corrections")]
    TooMany,
    /// The place does not exist.
    #[error("the election has no such question or option")]
    NoPlace,
    /// The new wording is empty, or is no acceptable text for its place.
    #[error("the corrected wording {0}")]
    Wording(TextError),
    /// The note is no acceptable text.
    #[error("the note {0}")]
    Note(TextError),
    /// The place reads like this already.
    #[error("the corrected wording is the same as the present one")]
    Unchanged,
    /// Voters could take the option for another one of its question.
    #[error("another option of this question has, or had, that name")]
    OtherOption,
}

impl CorrectionRefusal {
    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::TooMany => "too_many_corrections",
            Self::NoPlace | Self::Wording(_) | Self::Note(_) | Self::Unchanged | Self::OtherOption => "invalid_correction",
        }
    }
}
