//! Fixed wordings for the places where the model takes a free text.

use crate::catalogue::{Catalogue, Language};

/// Something that stands in place of a member's [choice](crate::NamedBallot::choices), or of a person's
/// [reason](crate::End::Cancelled) for cancelling a vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Phrase {
    /// The member was not allowed to answer the question.
    NotEntitled,
    /// The member answered on paper.
    OnPaper,
    /// A secret vote had no ballot.
    NobodyVoted,
    /// A secret vote had too few ballots to be decrypted.
    TooFewBallots,
    /// The meeting ended before the vote was called.
    NotCalled,
    /// The whole meeting was cancelled.
    MeetingCancelled,
    /// The vote was replaced with one without weights.
    CalledAgain,
    /// A restore brought back a vote that had been erased.
    ErasedLater,
}

impl Phrase {
    /// Returns its wording.
    #[must_use]
    pub fn text(self, language: Language) -> String {
        Catalogue::of(language).text(match self {
            Self::NotEntitled => "names.notEntitled",
            Self::OnPaper => "names.onPaper",
            Self::NobodyVoted => "reasons.nobodyVoted",
            Self::TooFewBallots => "reasons.tooFewBallots",
            Self::NotCalled => "reasons.notCalled",
            Self::MeetingCancelled => "meeting.cancelled",
            Self::CalledAgain => "reasons.calledAgain",
            Self::ErasedLater => "reasons.erasedLater",
        })
    }
}
