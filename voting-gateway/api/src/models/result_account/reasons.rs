//! The reasons for which a server cancels a vote by itself.

/// A reason that the server gives for a cancellation. The ledger stores its English sentence, so that sentence must never change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ServerReason {
    /// A secret vote had no ballot to decrypt.
    NobodyVoted,
    /// A secret vote had too few ballots to be decrypted.
    TooFewBallots,
    /// The meeting ended first.
    NotCalled,
    /// The whole meeting was cancelled.
    MeetingCancelled,
    /// The chair replaced the vote with one without weights.
    CalledAgain,
    /// A restore brought back an election that had been erased.
    ErasedLater,
    /// The motion was amended, so its wording was never put to the vote.
    Amended,
    /// The matter was decided by a show of hands, or was unopposed.
    DecidedWithoutBallot,
}

impl ServerReason {
    #[doc(hidden)]
    pub const ALL: [Self; 8] = [
        Self::NobodyVoted,
        Self::TooFewBallots,
        Self::NotCalled,
        Self::MeetingCancelled,
        Self::CalledAgain,
        Self::ErasedLater,
        Self::Amended,
        Self::DecidedWithoutBallot,
    ];

    /// Recognises the reason of a cancellation. Returns `None` for somebody's own words.
    #[must_use]
    pub fn of(reason: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.as_str() == reason)
    }

    /// Returns the sentence on the ledger.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NobodyVoted => "Nobody voted.",
            Self::TooFewBallots => "Too few members voted for the ballots to be counted in secret.",
            Self::NotCalled => "The meeting ended before this vote was called.",
            Self::MeetingCancelled => "The meeting was cancelled.",
            Self::CalledAgain => "This vote was called again, with one vote for each member.",
            Self::Amended => "The motion was amended. Ballots on its original wording do not count.",
            Self::DecidedWithoutBallot => "The meeting decided this without a ballot.",
            Self::ErasedLater => {
                "The server was restored from a backup made before this election ended. Its personal data has since been erased."
            }
        }
    }
}
