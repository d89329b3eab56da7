//! Gathers the facts of a standing from the ledger's state, or from what an older gateway says.

use voting_core::election::{Entitlement, Phase, RevoteRule};
use voting_core::state::ElectionState;
use voting_core::{Height, Pseudonym};

use super::judge::{Asker, Facts};
use super::model::{VotedBy, VoterStanding, VotingStatus};
use crate::CannotVoteReason;

/// What the roll says about a caller. The ledger cannot tell, because it knows only the voters who have a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RollPlace {
    /// The caller has no session.
    SignedOut,
    /// The caller is not on the roll.
    NotListed,
    /// The caller is on the roll, with this entitlement if it is known.
    Listed(Option<Entitlement>),
}

impl VoterStanding {
    /// Returns a voter's own standing.
    ///
    /// `meeting` has the attendance: it is a vote's meeting, or else the election itself. A ballot counts as cast only once
    /// `is_safe` accepts the height of its block.
    #[must_use]
    pub fn of_voter(
        election: &ElectionState,
        meeting: &ElectionState,
        voter: Option<&Pseudonym>,
        place: RollPlace,
        is_safe: &dyn Fn(Height) -> bool,
    ) -> Self {
        let (asker, entitlement) = match place {
            RollPlace::SignedOut => (Asker::SignedOut, None),
            RollPlace::NotListed => (Asker::NotOnRoll, None),
            RollPlace::Listed(entitlement) => (Asker::Voter, entitlement),
        };
        let mut facts = facts(election, asker, voter, entitlement, is_safe);
        let Some(voter) = voter else { return facts.judge() };
        // Those who have voted ahead stay entitled without attending.
        facts.is_left_out = election.voter(voter).is_none()
            && election.vote().is_some_and(|vote| vote.call().is_some() && !vote.is_entitled(voter));
        if let Some(attendee) = meeting.attendance().member(voter) {
            let held = attendee.holds.iter().filter_map(|member| Self::for_holder(election, meeting, member, is_safe));
            facts.proxies_left = held.map(|held| u32::from(held.status == VotingStatus::CanVote)).sum();
            facts.is_represented = attendee.proxy.is_some();
        }
        facts.judge()
    }

    /// Whether anybody has cast a ballot for a voter, online or on paper. That is what the office and its reminders go by.
    #[must_use]
    pub fn has_voted(election: &ElectionState, voter: &Pseudonym) -> bool {
        facts(election, Asker::Voter, Some(voter), None, &|_| true).judge().voted.is_some()
    }

    /// Returns a member's standing as the holder of their proxy sees it, or `None` if they have granted none.
    #[must_use]
    pub fn for_holder(
        election: &ElectionState,
        meeting: &ElectionState,
        member: &Pseudonym,
        is_safe: &dyn Fn(Height) -> bool,
    ) -> Option<Self> {
        let attendee = meeting.attendance().member(member)?;
        let number = attendee.proxy.as_ref()?.number;
        let is_left_out = election.vote().is_some_and(|vote| vote.call().is_some() && !vote.was_represented(member, number));
        let known = facts(election, Asker::Holder, Some(member), Some(attendee.entitlement), is_safe);
        Some(Facts { is_left_out, is_represented: true, ..known }.judge())
    }

    /// Works a standing out from an election's `reason`, `eligible` and `hasVoted`, for a gateway that sends none that this version
    /// can read. It knows nothing of groups, paper, proxies or restores.
    #[must_use]
    pub fn of_older_gateway(phase: Phase, reason: Option<&str>, eligible: bool, has_voted: bool) -> Self {
        let reason = reason.and_then(CannotVoteReason::named);
        let asker = match reason {
            Some(CannotVoteReason::NotSignedIn) => Asker::SignedOut,
            _ if eligible => Asker::Voter,
            _ => Asker::NotOnRoll,
        };
        let last_counts = reason != Some(CannotVoteReason::AlreadyVoted);
        Facts { online: has_voted.then_some(VotedBy::Voter), ..Facts::new(phase, last_counts, asker) }.judge()
    }
}

fn facts(
    election: &ElectionState,
    asker: Asker,
    voter: Option<&Pseudonym>,
    entitlement: Option<Entitlement>,
    is_safe: &dyn Fn(Height) -> bool,
) -> Facts {
    let definition = election.definition();
    let answerable = |entitlement: Entitlement| -> Vec<bool> {
        (0..definition.contests.len()).map(|contest| election.terms().may_answer(contest, entitlement)).collect()
    };
    let ballot = voter.and_then(|voter| election.voter(voter)?.counted).filter(|ballot| is_safe(ballot.position.height));
    let marked = election.paper().zip(voter).filter(|(paper, voter)| paper.is_marked(voter));
    let call = election.vote().and_then(|vote| vote.call());
    Facts {
        is_early: ballot.as_ref().zip(call).is_some_and(|(ballot, call)| ballot.position < call.position),
        contests: entitlement.map(answerable).unwrap_or_default(),
        online: ballot.map(|ballot| if election.proxy_number(ballot.sequence) == 0 { VotedBy::Voter } else { VotedBy::Proxy }),
        mark: marked.map(|(paper, _)| paper.precedence()),
        was_replaced: marked.is_some_and(|(paper, voter)| paper.has_replaced_ballot(voter)),
        is_struck: voter.is_some_and(|voter| election.determinations().is_struck(voter)),
        may_have_lost_ballots: election.restores().iter().any(|restore| restore.may_have_lost_ballots()),
        ..Facts::new(election.phase(), definition.revote == RevoteRule::LastCounts, asker)
    }
}
