//! The one place where the rules for voting become statements about a voter.

use voting_core::election::{Phase, Precedence};

use super::model::{PaperStanding, VotedBy, VoterStanding, VotingStatus};

/// What is known about one voter, before any rule is applied.
#[derive(Debug, Clone)]
pub(super) struct Facts {
    pub(super) phase: Phase,
    pub(super) last_counts: bool,
    pub(super) asker: Asker,
    pub(super) contests: Vec<bool>,
    /// Whether the call of a meeting's vote has left the asker without this ballot.
    pub(super) is_left_out: bool,
    pub(super) is_struck: bool,
    /// Who cast the voter's online ballot.
    pub(super) online: Option<VotedBy>,
    /// Whether that ballot is older than the call of its vote.
    pub(super) is_early: bool,
    /// The election's rule for paper, if the voter is marked.
    pub(super) mark: Option<Precedence>,
    /// Whether the settlement of the paper ballots has removed an online one.
    pub(super) was_replaced: bool,
    pub(super) is_represented: bool,
    pub(super) proxies_left: u32,
    pub(super) may_have_lost_ballots: bool,
}

/// The person who is told the standing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Asker {
    SignedOut,
    NotOnRoll,
    Voter,
    /// The holder of the voter's proxy. They learn that the voter has voted, but not whether online or on paper.
    Holder,
}

impl Facts {
    /// Those of somebody who has done nothing yet.
    pub(super) const fn new(phase: Phase, last_counts: bool, asker: Asker) -> Self {
        Self {
            phase,
            last_counts,
            asker,
            contests: Vec::new(),
            is_left_out: false,
            is_struck: false,
            online: None,
            is_early: false,
            mark: None,
            was_replaced: false,
            is_represented: false,
            proxies_left: 0,
            may_have_lost_ballots: false,
        }
    }

    pub(super) fn judge(self) -> VoterStanding {
        let (is_own, is_void) = (self.asker != Asker::Holder, self.phase == Phase::Cancelled);
        let is_voter = matches!(self.asker, Asker::Voter | Asker::Holder) && !self.is_struck;
        VoterStanding {
            status: self.status(),
            voted: if is_own && self.is_set_aside() { self.online } else { self.voted() },
            online: is_own && self.online == Some(VotedBy::Voter),
            early: (is_own && self.is_early).then_some(true),
            paper: self.mark.filter(|_| is_own && !is_void).map(|rule| self.paper(rule)),
            represented: self.is_represented,
            proxies_left: if self.phase == Phase::Open { self.proxies_left } else { 0 },
            may_be_lost: self.may_have_lost_ballots && is_voter && !is_void && self.voted().is_none(),
            contests: self.contests,
        }
    }

    /// Who has cast a ballot, whether it counts or not. A holder is told no more, or they could tell paper from online.
    fn voted(&self) -> Option<VotedBy> {
        self.mark.map(|_| VotedBy::Voter).or(self.online)
    }

    fn is_set_aside(&self) -> bool {
        self.mark.is_some_and(|rule| self.paper(rule) == PaperStanding::SetAside)
    }

    fn status(&self) -> VotingStatus {
        match (self.phase, self.asker) {
            (Phase::Cancelled, _) => VotingStatus::Cancelled,
            _ if self.is_struck => VotingStatus::Struck,
            (Phase::Closed | Phase::Tallied | Phase::Published, _) => VotingStatus::Closed,
            (_, Asker::SignedOut) => VotingStatus::NotSignedIn,
            (_, Asker::NotOnRoll) => VotingStatus::NotOnRoll,
            _ if self.is_left_out => VotingStatus::Absent,
            (Phase::Open, _) if self.is_final() => VotingStatus::AlreadyVoted,
            _ if !self.contests.is_empty() && !self.contests.contains(&true) => VotingStatus::NoQuestion,
            (Phase::Draft | Phase::Ready | Phase::Scheduled, _) => VotingStatus::NotOpenYet,
            _ if self.mark.is_some_and(|rule| rule != Precedence::OnlineWins) => VotingStatus::VotedOnPaper,
            _ => match (self.voted(), self.asker) {
                (None, _) | (Some(VotedBy::Proxy), Asker::Voter) => VotingStatus::CanVote,
                _ => VotingStatus::CanVoteAgain,
            },
        }
    }

    /// Whether the asker cannot replace a ballot. A member can always replace their holder's, and never the other way round.
    fn is_final(&self) -> bool {
        if self.asker == Asker::Holder {
            self.voted().is_some_and(|by| by == VotedBy::Voter || !self.last_counts)
        } else {
            self.online == Some(VotedBy::Voter) && !self.last_counts
        }
    }

    fn paper(&self, rule: Precedence) -> PaperStanding {
        match (self.online.is_some() || self.was_replaced, rule) {
            (true, Precedence::PaperWins) => PaperStanding::ReplacesOnline,
            (true, _) => PaperStanding::SetAside,
            (false, Precedence::OnlineWins) if self.phase == Phase::Open => PaperStanding::CountsSoFar,
            (false, _) => PaperStanding::Counts,
        }
    }
}
