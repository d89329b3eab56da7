//! The statements of a standing. Each is a field, so that a reader ignores those that it does not know.

use serde::{Deserialize, Serialize};
use voting_core::election::Phase;

use crate::CannotVoteReason;

/// Where one voter stands in one election or vote.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct VoterStanding {
    /// Whether a ballot can be cast now, or else why not.
    pub status: VotingStatus,
    /// For each contest, whether the voter may answer it. Empty if that is not known.
    pub contests: Vec<bool>,
    /// Who has cast the voter's ballot, online or on paper. Omitted if nobody has.
    ///
    /// A voter who has two is told of the one that counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted: Option<VotedBy>,
    /// Whether the ledger holds an online ballot that the caller cast for themselves, so that they have a receipt.
    pub online: bool,
    /// Present if a meeting's vote has been called, and the voter's online ballot was cast before that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub early: Option<bool>,
    /// What becomes of the voter's paper ballot. Omitted if they have none, or if the election was cancelled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperStanding>,
    /// Whether another member holds the voter's proxy.
    pub represented: bool,
    /// The number of ballots that the voter has yet to cast for other members.
    pub proxies_left: u32,
    /// Whether the voter has no ballot, and a restore of the server may have lost one. Only a receipt can tell whether it has.
    pub may_be_lost: bool,
}

/// Whether a ballot can be cast now, or else why not. The first that applies is given.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum VotingStatus {
    /// The election was cancelled, so no ballot counts.
    Cancelled,
    /// Voting has ended.
    Closed,
    /// The caller has no session.
    NotSignedIn,
    /// The caller is not a voter of this election.
    NotOnRoll,
    /// The member was neither present nor represented when the vote was called.
    Absent,
    /// The voter has voted, and that ballot cannot be replaced.
    AlreadyVoted,
    /// Every question is for a group that the voter is not in.
    NoQuestion,
    /// Voting has not begun.
    NotOpenYet,
    /// The voter has voted on paper, and an online ballot would not count.
    VotedOnPaper,
    /// The voter has voted, and a new ballot would replace that one.
    CanVoteAgain,
    /// The ballot is still to be cast. A voter's own is, even if their proxy has voted for them.
    CanVote,
    /// The voter has been struck from the roll, and no ballot of theirs counts. Only `cancelled` comes before this.
    Struck,
}

/// Who has cast a voter's ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum VotedBy {
    /// The voter, online or on paper.
    Voter,
    /// The holder of their proxy.
    Proxy,
}

/// What becomes of a voter's paper ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PaperStanding {
    /// It counts, and there is no online ballot.
    Counts,
    /// It counts unless the voter votes online.
    CountsSoFar,
    /// It counts instead of an online ballot, which a proxy may have cast.
    ReplacesOnline,
    /// An online ballot counts instead, which a proxy may have cast.
    SetAside,
}

impl VotingStatus {
    /// Says it to the voter, in English.
    #[must_use]
    pub const fn explanation(self) -> &'static str {
        match self {
            Self::Cancelled => CannotVoteReason::Cancelled.explanation(),
            Self::Closed => CannotVoteReason::Closed.explanation(),
            Self::NotSignedIn => CannotVoteReason::NotSignedIn.explanation(),
            Self::NotOnRoll => CannotVoteReason::NotOnRoll.explanation(),
            Self::Absent => "you were not checked in when it opened",
            Self::AlreadyVoted => CannotVoteReason::AlreadyVoted.explanation(),
            Self::NoQuestion => "each question is for a group that you are not in",
            Self::NotOpenYet => CannotVoteReason::NotOpenYet.explanation(),
            Self::VotedOnPaper => "you have voted on paper",
            Self::CanVoteAgain => "you can vote again",
            Self::CanVote => "you can vote",
            Self::Struck => "you have been struck from the roll",
        }
    }
}

impl VoterStanding {
    /// Returns the `reason` of an election in this phase. That field knows nothing of attendance, groups or paper.
    #[must_use]
    pub fn reason(&self, phase: Phase) -> Option<CannotVoteReason> {
        match self.status {
            VotingStatus::Cancelled => Some(CannotVoteReason::Cancelled),
            VotingStatus::Closed => Some(CannotVoteReason::Closed),
            VotingStatus::NotSignedIn => Some(CannotVoteReason::NotSignedIn),
            VotingStatus::NotOnRoll => Some(CannotVoteReason::NotOnRoll),
            VotingStatus::Struck if phase == Phase::Open => Some(CannotVoteReason::NotOnRoll),
            VotingStatus::Struck => Some(CannotVoteReason::Closed),
            VotingStatus::AlreadyVoted => Some(CannotVoteReason::AlreadyVoted),
            _ => (phase != Phase::Open).then_some(CannotVoteReason::NotOpenYet),
        }
    }
}
