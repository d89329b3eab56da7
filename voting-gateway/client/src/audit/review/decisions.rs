//! Asks the count whether each decision without ballots can be true.

use std::collections::BTreeMap;

use voting_core::declared::{self, Judgement, Moment};
use voting_core::entry::{Decision, Manner};
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, Minuted};

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord, called_at, is_ballot};

impl MeetingRecord<'_> {
    /// Compares a decision with the attendance at the time, and with the rules or the ballots of its vote.
    #[must_use]
    pub fn judge(&self, minuted: &Minuted, decision: &Decision) -> Judgement {
        let decision = &self.on_round_by_head(minuted, decision);
        let vote = self.vote(declared::vote_of(self.meeting, decision));
        let has_one_office = self.votes.iter().flat_map(|vote| vote.terms().all_bylaws()).any(|bylaws| bylaws.one_office);
        declared::judge(self.meeting, vote, decision, Moment::Recorded { minuted, has_one_office })
    }

    /// Hands count by head if the vote that they replace was last called that way, whichever of its rounds the decision names.
    fn on_round_by_head(&self, minuted: &Minuted, decision: &Decision) -> Decision {
        let is_by_head = |vote: &ElectionState| vote.terms().question(0).is_by_head;
        let was_called = |vote: &&ElectionState| called_at(vote).is_some_and(|called| called < minuted.position);
        let mut decision = decision.clone();
        if self.vote(decision.subject.vote()).is_some_and(|named| !is_ballot(named) && !is_by_head(named))
            && let Some(last) = self.rounds_on(self.first_id(decision.subject)).filter(was_called).last()
            && is_by_head(last)
        {
            decision.subject = last.id().into();
        }
        decision
    }
}

pub(super) fn check(record: &MeetingRecord<'_>, businesses: &BTreeMap<ItemId, Business<'_>>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for declared in businesses.values().flat_map(|business| &business.decisions) {
        if declared.retracted_at.is_some() {
            continue;
        }
        let decision = declared.decision;
        let Judgement::Contradicts(reason) = record.judge(declared.minuted, decision) else { continue };
        let (kind, manner) = match decision.manner {
            Manner::CastingVote => (ContradictionKind::CastingVote, "by the chair's casting vote"),
            Manner::Unopposed => (ContradictionKind::Declaration, "unopposed"),
            _ => (ContradictionKind::Declaration, "by a show of hands"),
        };
        found.push(Contradiction::new(kind, decision.subject, &decision.title, format!("It was decided {manner}, but {reason}.")));
    }
    found
}
