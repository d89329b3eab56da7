//! Finds what was done in a voter's name, and so outlasts the replacement of their link.

use voting_api::full::Fields;
use voting_api::{LinkRemedy, LinkUse};
use voting_core::election::{Phase, Precedence, RevoteRule};
use voting_core::entry::AttendanceChange;
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_ledger::ledger::members::{own_ballot, own_key};

use super::revocation::keys_left;
use crate::roll::Rolls;

impl Rolls {
    /// Returns `None` if a new link would leave nothing behind, or if voting is over.
    pub fn link_use(&self, election: &ElectionState, voter: &Pseudonym) -> Option<LinkUse> {
        if election.phase() > Phase::Open {
            return None;
        }
        let state = self.ledgers.chains().of(election.id()).replica.state();
        let mut votes = vec![election];
        if election.is_meeting() {
            votes = state.votes_of(election).map(|vote| &**vote).filter(|vote| vote.phase() != Phase::Cancelled).collect();
        }
        let voted_in: Vec<_> = votes.iter().copied().filter(|vote| counts_online(vote, voter)).collect();
        let attendee = election.attendance().member(voter);
        let holds = attendee.map_or(&[][..], |attendee| &attendee.holds);
        let has_stuck_key = own_key(election, voter).is_some() && keys_left(election, voter) == 0;
        let can_vote_again = voted_in.iter().all(|vote| takes_another_ballot(vote));

        let mut used = Fields::<LinkUse> {
            has_voted: !voted_in.is_empty(),
            has_voted_on_paper: votes.iter().any(|vote| is_marked_while_open(vote, voter)),
            has_given_proxy: attendee.is_some_and(|attendee| attendee.proxy.is_some()),
            holds_proxies: !holds.is_empty(),
            has_attended: attendee
                .is_some_and(|attendee| attendee.steps.iter().any(|step| step.change == AttendanceChange::Arrive)),
            has_voted_as_proxy: votes.iter().any(|vote| holds.iter().any(|member| is_cast_by_proxy(vote, member))),
            // The device is of no concern to somebody who has nothing left to cast.
            is_tied_to_device: has_stuck_key && (can_vote_again || !holds.is_empty()),
            remedy: None,
        }
        .build();
        if used.has_voted && can_vote_again && !has_stuck_key {
            used.remedy = Some(LinkRemedy::VoteAgain);
        } else if used.has_voted || used.is_tied_to_device {
            used.remedy = remedy_of_office(election, used.has_voted);
        }
        (used != LinkUse::default()).then_some(used)
    }
}

/// Whether the voter has an online ballot of their own, which no paper one takes out.
fn counts_online(vote: &ElectionState, voter: &Pseudonym) -> bool {
    let has_paper_instead = vote.paper().is_some_and(|paper| paper.precedence() == Precedence::PaperWins && paper.is_marked(voter));
    own_ballot(vote, voter).is_some() && !has_paper_instead
}

fn is_marked_while_open(vote: &ElectionState, voter: &Pseudonym) -> bool {
    vote.phase() <= Phase::Open && vote.paper().is_some_and(|paper| paper.is_marked(voter))
}

fn is_cast_by_proxy(vote: &ElectionState, member: &Pseudonym) -> bool {
    vote.voter(member).is_some_and(|record| record.counted.is_some()) && own_ballot(vote, member).is_none()
}

fn takes_another_ballot(vote: &ElectionState) -> bool {
    vote.phase() == Phase::Open && vote.definition().revote == RevoteRule::LastCounts
}

/// Returns the remedy for a voter who cannot put things right with their new link.
fn remedy_of_office(election: &ElectionState, has_voted: bool) -> Option<LinkRemedy> {
    if election.is_meeting() {
        return has_voted.then_some(LinkRemedy::RepeatVote);
    }
    let paper_counts = election.paper().is_some_and(|paper| !has_voted || paper.precedence() == Precedence::PaperWins);
    Some(if paper_counts { LinkRemedy::Paper } else { LinkRemedy::ReplaceElection })
}
