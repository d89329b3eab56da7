//! What a reminder can still ask of a voter.

use voting_api::{VoterStanding, VotingStatus};

/// The ballots that a voter has yet to cast.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outstanding {
    /// Their own, and perhaps others'.
    OwnBallot,
    /// Only those of members whose proxy they hold.
    Proxies,
    /// None, because they have voted, or their proxy has.
    Voted,
    /// None, because they may answer no question.
    NoQuestion,
}

impl Outstanding {
    pub fn of(standing: &VoterStanding) -> Self {
        match (standing.voted, standing.status) {
            (None, status) if status != VotingStatus::NoQuestion => Self::OwnBallot,
            _ if standing.proxies_left > 0 => Self::Proxies,
            (Some(_), _) => Self::Voted,
            (None, _) => Self::NoQuestion,
        }
    }
}
