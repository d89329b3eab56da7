//! Errors of trustees.

use voting_core::Timestamp;
use voting_core::election::Phase;
use voting_core::sealed::DecryptionError;
use voting_core::sealed::ceremony::DealerError;
use voting_core::state::{DutyError, Restore};
use voting_core::text::pluralize;

/// Why a trustee cannot take its step, or must not.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TrusteeError {
    /// The key takes no part in the ceremony, or the ceremony is not far enough.
    #[error("this trustee cannot continue: {0}")]
    Dealer(DealerError),
    /// The share that the key gives does not match its public part.
    #[error("this key file does not match the share from the ceremony")]
    OtherShare,
    /// The election is not sealed.
    #[error("this election's ballots are open; there is nothing to decrypt")]
    NotSealed,
    /// The election has no final sums.
    #[error("the election is {0}: its sums are decrypted when it is closed")]
    NotClosed(Phase),
    /// The sums may not be decrypted, because they hold too few ballots.
    #[error(transparent)]
    Sums(DecryptionError),
    /// The rankings cannot be decrypted yet.
    #[error("more trustees must mix the rankings before they can be decrypted")]
    NotMixed,
    /// The election's paper ballots are not counted yet.
    #[error("the paper ballots must be counted before anything is decrypted")]
    PaperUnfinished,
    /// Voters may still be struck from the election's roll.
    #[error("the roll must be declared final before anything is decrypted")]
    RollNotFinal,
    /// The step that is due cannot be computed.
    #[error(transparent)]
    Duty(DutyError),
    /// The election may have been closed before, in a part of the ledger that these restores lost.
    #[error(
        "{} If the election was closed and decrypted in the part that was lost, a second result would reveal the ballots in which \
         the two differ. Continue only if none of the trustees has decrypted this election before the restore.",
        .0.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
    )]
    Restored(Vec<Restore>),
    /// The wallet records a decryption of other sums of the same election.
    #[error(
        "this device has already decrypted other sums of this election: {} at {at}, and now there are {now}. Anyone who has both \
         results could work out the ballots in which they differ",
        pluralize(*before, "ballot", "ballots")
    )]
    OtherSums {
        /// Number of ballots in those sums.
        before: u64,
        /// When they were decrypted.
        at: Timestamp,
        /// Number of ballots in the present sums.
        now: u64,
    },
    /// The election's result comes from other sums than those that the wallet has decrypted.
    #[error(
        "the result is not the one that you helped to decrypt: this device decrypted {} at {at}, but the result comes from a \
         different set of {now}. The election was closed twice, and anyone who has both results can work out the ballots in which \
         they differ",
        pluralize(*before, "ballot", "ballots")
    )]
    #[non_exhaustive]
    OtherResult {
        /// Number of ballots in the sums that were decrypted here.
        before: u64,
        /// When they were decrypted.
        at: Timestamp,
        /// Number of ballots in the result.
        now: u64,
    },
    /// The server shows an election as not yet closed, although the wallet has decrypted its sums.
    #[error(
        "this device decrypted {} of this election at {at}, but the server now says that voting has not closed. It has gone back \
         to an earlier state, and a second result would reveal the ballots in which the two differ",
        pluralize(*before, "ballot", "ballots")
    )]
    #[non_exhaustive]
    Reopened {
        /// Number of ballots in the sums that were decrypted here.
        before: u64,
        /// When they were decrypted.
        at: Timestamp,
    },
}

impl From<DutyError> for TrusteeError {
    fn from(error: DutyError) -> Self {
        match error {
            DutyError::Dealer(error) => Self::Dealer(error),
            DutyError::Decryption(error) => Self::Sums(error),
            error => Self::Duty(error),
        }
    }
}

impl TrusteeError {
    pub(super) const fn code(&self) -> Option<&'static str> {
        match self {
            Self::NotClosed(_) => Some("wrong_phase"),
            Self::NotMixed => Some("mix_unfinished"),
            Self::PaperUnfinished => Some("paper_unfinished"),
            Self::RollNotFinal => Some("roll_not_final"),
            Self::OtherSums { .. } => Some("other_sums_decrypted"),
            Self::OtherResult { .. } => Some("other_sums_published"),
            Self::Reopened { .. } => Some("history_changed"),
            _ => None,
        }
    }
}
