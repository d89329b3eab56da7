//! Errors of voters.

use std::path::PathBuf;

use voting_api::CannotVoteReason;
use voting_core::ballot::{BallotError, SelectionError};
use voting_core::count::bylaws::BallotKind;
use voting_core::receipt::ReceiptError;
use voting_core::sealed::OpeningError;
use voting_core::{BallotHash, ElectionId, Timestamp};

use super::Error;
use crate::missing::MissingBallot;
use crate::problem::Problem;

/// Why choices do not fit an election's questions.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ChoiceError {
    /// There must be one choice for each question.
    #[error("the number of choices is {given}, but the number of questions is {questions}")]
    Count {
        /// Number of choices.
        given: usize,
        /// Number of questions.
        questions: usize,
    },
    /// A name is none of a question's options.
    #[error("`{name}` is not an option in `{question}`")]
    UnknownOption {
        /// The question's title.
        question: String,
        /// The name that was given.
        name: String,
    },
    /// The question's rules do not allow the choice.
    #[error("{question}: {reason}")]
    NotAllowed {
        /// The question's title.
        question: String,
        /// The rule that it breaks.
        reason: SelectionError,
    },
    /// The choice is for another kind of ballot.
    #[error("`{question}` {}", describe_kind(*ballot))]
    OtherBallot {
        /// The question's title.
        question: String,
        /// The kind that it has.
        ballot: BallotKind,
    },
    /// A candidate has two answers.
    #[error("`{name}` has both a yes and a no in `{question}`")]
    YesAndNo {
        /// The question's title.
        question: String,
        /// The candidate.
        name: String,
    },
    /// A name is none of a question's lists.
    #[error("`{name}` is not a list in `{question}`")]
    UnknownList {
        /// The question's title.
        question: String,
        /// The name that was given.
        name: String,
    },
    /// Somebody is struck from a list that they are not on.
    #[error("`{name}` is not on the list `{list}` in `{question}`")]
    OffTheList {
        /// The question's title.
        question: String,
        /// The candidate.
        name: String,
        /// The list that was chosen.
        list: String,
    },
}

const fn describe_kind(ballot: BallotKind) -> &'static str {
    match ballot {
        BallotKind::YesNo | BallotKind::YesNoByShare => "asks for yes or no to each candidate",
        BallotKind::StrikeOuts => "asks for one list, from which people may be struck out",
        _ => "takes neither no votes nor strike-outs",
    }
}

/// Why a voter's ballot was not cast, or is not known to be recorded.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum VoteError {
    /// There are no choices, and no earlier ballot to settle.
    #[error("no choice is given")]
    NoChoice,
    /// The gateway would refuse the voter's ballot.
    #[error("you cannot vote in `{title}`: {}", CannotVoteReason::named(reason).map_or(reason.as_str(), |known| known.explanation()))]
    CannotVote {
        /// The election.
        election: ElectionId,
        /// Its title.
        title: String,
        /// When it opens.
        opens_at: Timestamp,
        /// The name of a [`CannotVoteReason`], or a reason of a newer gateway.
        reason: String,
    },
    /// A meeting takes no ballots itself. [`Voter::in_vote`](crate::Voter::in_vote) gives a voter in one of its votes.
    #[error("this is a meeting: ballots are cast in its votes")]
    IsMeeting {
        /// The meeting.
        meeting: ElectionId,
    },
    /// The member was not present when the vote was called, does not hold that proxy, or may answer none of the questions.
    #[error("you are not entitled to cast this ballot in `{title}`")]
    NotEntitled {
        /// The vote or election.
        election: ElectionId,
        /// Its title.
        title: String,
    },
    /// Every question is for a group that the voter is not in. In a meeting, or with proxies, that is [`Self::NotEntitled`].
    #[error("you cannot vote in `{title}`: each question is for a group that you are not in")]
    #[non_exhaustive]
    NoQuestion {
        /// The election.
        election: ElectionId,
        /// Its title.
        title: String,
    },
    /// The holder of a proxy has cast their own ballot elsewhere. Where the first ballot counts, their key can then no longer move.
    #[error("you cast your own ballot on another device, and only that device can vote for the members whom you represent")]
    BoundToOtherDevice,
    /// An earlier ballot with other choices must be settled first.
    #[error("a ballot with other choices was signed earlier, and whether it is recorded is not known yet")]
    InDoubt {
        /// The election.
        election: ElectionId,
    },
    /// An earlier ballot with other choices counts.
    #[error("you voted at {at}, and in this election the first ballot counts")]
    AlreadyVoted {
        /// That ballot.
        ballot: BallotHash,
        /// When it was recorded.
        at: Timestamp,
    },
    /// The office has marked the voter as having voted on paper, and that ballot counts.
    #[error("you cannot vote online in `{title}`: you have voted on paper")]
    VotedOnPaper {
        /// The election.
        election: ElectionId,
        /// Its title.
        title: String,
    },
    /// The gateway lacks a ballot for which the wallet has a receipt.
    #[error("{0}")]
    Missing(Box<MissingBallot>),
    /// A receipt in the wallet does not verify.
    #[error("the receipt in {} is not valid: {reason}", place.display())]
    StoredReceipt {
        /// The voter's part of the wallet.
        place: PathBuf,
        /// What is wrong with it.
        reason: ReceiptError,
    },
    /// A sealed election has no key yet.
    #[error("the election's key has not been made yet")]
    NoKeyYet,
    /// The selections cannot be sealed.
    #[error("this cannot be cast: {0}")]
    Unsealable(BallotError),
    /// A test of the seal was requested in an election with open ballots.
    #[error("this election's ballots are open: there is no seal to test")]
    NoSeal,
    /// A tested ballot does not hold what was sealed.
    #[error("the seal is not valid: {0}")]
    BrokenSeal(OpeningError),
    /// Sealing what a test says does not give the ballot's code.
    #[error("the ballot {code} did not contain what this test says")]
    OtherSeal {
        /// The code that the test names.
        code: String,
    },
    /// The wait ended while the gateway held the ballot. Send it again to learn its outcome.
    #[error("{}", CastError::Pending)]
    Pending,
    /// The wait ended, and a copy of the ballot may have arrived. Send it again to learn its outcome.
    #[error("whether the ballot is recorded is not known yet: {reason}")]
    OutcomeUnknown {
        /// Why the last attempt failed.
        reason: String,
    },
    /// The wait ended, and no copy of the ballot has arrived. It stays in the wallet.
    #[error("the ballot is signed, but {server} did not take it: {reason}")]
    NotTaken {
        /// The gateway's address.
        server: String,
        /// Why the last attempt failed.
        reason: String,
    },
    /// The gateway's receipt does not verify.
    #[error("{server} says the ballot is recorded, but its receipt does not prove it: {reason}")]
    BadReceipt {
        /// The gateway's address.
        server: String,
        /// What is wrong with the receipt.
        reason: String,
        /// Where the wallet keeps it.
        evidence: PathBuf,
    },
}

impl VoteError {
    pub(super) fn code(&self) -> Option<&str> {
        match self {
            Self::CannotVote { reason, .. } => Some(reason),
            Self::NotEntitled { .. } | Self::NoQuestion { .. } => Some("not_entitled"),
            Self::AlreadyVoted { .. } | Self::BoundToOtherDevice => Some("already_voted"),
            Self::VotedOnPaper { .. } => Some("voted_on_paper"),
            Self::Missing(missing) => Some(missing.code()),
            Self::StoredReceipt { reason, .. } => Some(reason.code()),
            Self::Pending => Some("ballot_pending"),
            _ => None,
        }
    }
}

/// Why a ballot that was given to a `Caster` is not known to be recorded.
#[derive(Debug, thiserror::Error)]
pub enum CastError {
    /// The ledger's rules or the gateway's limits reject the ballot.
    #[error("{0}")]
    Refused(Box<Problem>),
    /// The gateway's receipt is invalid.
    #[error("the receipt does not prove that the ballot is recorded: {reason}")]
    BadReceipt {
        /// What is wrong with it.
        reason: String,
        /// The response, as evidence.
        bytes: Vec<u8>,
    },
    /// The wait ended while the gateway held the ballot. The client cannot tell what it waits for.
    #[error("the ballot is pending: the server has received it, but it is not recorded yet")]
    Pending,
    /// The wait ended after another failure.
    #[error("{reason}")]
    Unknown {
        /// Why the last attempt failed.
        reason: String,
        /// Whether a copy may have reached the gateway.
        sent: bool,
    },
    /// An error on this machine.
    #[error(transparent)]
    Local(#[from] Error),
}
