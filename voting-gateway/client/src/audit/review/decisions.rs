//! Asks the count whether each decision without ballots can be true.

use std::collections::BTreeMap;

use voting_core::declared::{self, Judgement, Moment};
use voting_core::entry::{Decision, Manner};
use voting_core::ids::ItemId;
use voting_core::state::Minuted;

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord};

impl MeetingRecord<'_> {
    /// Compares a decision with the attendance at the time, and with the rules or the ballots of its vote.
    #[must_use]
    pub fn judge(&self, minuted: &Minuted, decision: &Decision) -> Judgement {
        let vote = self.vote(declared::vote_of(self.meeting, decision));
        let has_one_office = self.votes.iter().flat_map(|vote| vote.terms().all_bylaws()).any(|bylaws| bylaws.one_office);
        declared::judge(self.meeting, vote, decision, Moment::Recorded { minuted, has_one_office })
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
