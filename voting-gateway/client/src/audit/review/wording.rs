//! Compares the words in which each motion was put with those that its amendments had left.

use std::collections::BTreeMap;

use voting_core::count::Role;
use voting_core::election::Phase;
use voting_core::entry::{Amendment, Proceeding, Ruling, Wording};
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, Position};

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord, called_at, is_ballot};

/// Returns the words that the ballots of a vote with one question are bound to. Without a text, that is its title.
#[must_use]
pub fn wording_of(vote: &ElectionState) -> Option<&str> {
    let [only] = vote.definition().contests.as_slice() else { return None };
    let text = &vote.terms().question(0).text;
    Some(if text.is_empty() { &only.title } else { text })
}

impl<'a> MeetingRecord<'a> {
    /// Returns the motion whose place a vote takes, if it has the wording of an amendment to it. That need not have been carried.
    #[must_use]
    pub fn motion_reworded_in(&self, vote: &ElectionState) -> Option<&'a ElectionState> {
        let motion = self.replaced_by(vote)?;
        let wording = wording_of(vote)?;
        let is_amended = self.amendments_to(motion.id().into()).any(|amendment| amendment.wording == wording);
        if is_amended { Some(motion) } else { None }
    }

    /// Returns the amendments that were moved to a motion, the oldest first.
    pub fn amendments_to(&self, motion: ItemId) -> impl Iterator<Item = &'a Amendment> {
        self.proceedings.iter().filter_map(move |minuted| match &minuted.proceeding {
            Proceeding::Amendment(amendment) if amendment.motion == motion.vote() => Some(amendment),
            _ => None,
        })
    }
}

/// A motion or an amendment, with all that has a say in its wording.
struct Proposal<'a> {
    /// As it was set up or moved.
    original: &'a str,
    own: &'a Business<'a>,
    /// Those on which the meeting has neither voted nor decided have no business.
    amendments: Vec<(&'a Amendment, Option<&'a Business<'a>>)>,
}

pub(super) fn check(record: &MeetingRecord<'_>, businesses: &BTreeMap<ItemId, Business<'_>>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for (id, own) in businesses {
        let moved = record.proceedings.amendment(*id).map(|amendment| amendment.wording.as_str());
        let motion = record.vote(id.vote()).filter(|vote| vote.terms().question(0).is_motion);
        let Some(original) = moved.or_else(|| wording_of(motion?)) else { continue };
        let amendments = record.amendments_to(*id).map(|amendment| (amendment, businesses.get(&amendment.id))).collect();
        let proposal = Proposal { original, own, amendments };
        found.extend(proposal.check_votes());
        found.extend(proposal.check_decisions());
    }
    found
}

impl Proposal<'_> {
    fn check_votes(&self) -> Vec<Contradiction> {
        let mut found = Vec::new();
        for &vote in &self.own.votes {
            if !is_ballot(vote) {
                continue;
            }
            let Some(moment) = called_at(vote) else { continue };
            if let Some(fault) = self.fault_in(wording_of(vote).unwrap_or_default(), moment) {
                let message = format!("It was put to the vote {fault}.");
                found.push(Contradiction::in_vote(ContradictionKind::Wording, vote, message));
            }
        }
        found
    }

    fn check_decisions(&self) -> Vec<Contradiction> {
        let mut found = Vec::new();
        for declared in self.own.decisions.iter().filter(|declared| declared.retracted_at.is_none()) {
            let decision = declared.decision;
            let is_on_ballot = self.own.votes.iter().any(|vote| vote.id() == decision.subject.vote() && is_ballot(vote));
            // A decision may leave out the wording that its item was set up with, or one that is its title.
            let is_implied = decision.wording.is_empty() && self.wording_at(declared.minuted.position) == self.original;
            if is_on_ballot || is_implied {
                continue;
            }
            let wording = if decision.wording.is_empty() { &decision.title } else { &decision.wording };
            if let Some(fault) = self.fault_in(wording, declared.minuted.position) {
                let message = format!("It was decided {fault}.");
                found.push(Contradiction::new(ContradictionKind::Wording, decision.subject, &decision.title, message));
            }
        }
        found
    }

    /// Says what is wrong with putting it in these words at that moment, if anything is.
    fn fault_in(&self, wording: &str, moment: Position) -> Option<&'static str> {
        let due = self.wording_at(moment);
        if self.is_reading_of(wording, due) {
            return None;
        }
        if self.is_reading_of(wording, self.original) {
            return Some("in its original wording, although an amendment had been carried");
        }
        Some(match self.amendments.iter().rfind(|(amendment, _)| amendment.wording == wording) {
            Some((_, Some(business))) if was_carried(business, moment) => "without the last amendment that had been carried",
            Some(_) => "as amended, although that amendment had not been carried",
            None if due == self.original => "with wording that differs from what was moved",
            None => "with wording that differs from the amended motion",
        })
    }

    /// Each amendment has the whole motion, so the last one that was carried holds.
    fn wording_at(&self, moment: Position) -> &str {
        let carried = self.amendments.iter().rfind(|(_, business)| business.is_some_and(|business| was_carried(business, moment)));
        carried.map_or(self.original, |(amendment, _)| amendment.wording.as_str())
    }

    /// Whether `wording` is `due`, or that with its typos corrected.
    fn is_reading_of(&self, wording: &str, due: &str) -> bool {
        let mut readings = vec![due];
        for &vote in &self.own.votes {
            if !wording_of(vote).is_some_and(|own| readings.contains(&own)) {
                continue;
            }
            for made in vote.corrections() {
                if matches!(made.correction.place(), Wording::Question { .. } | Wording::QuestionText { .. }) {
                    readings.push(made.correction.corrected());
                }
            }
        }
        readings.contains(&wording)
    }
}

/// Whether an amendment was carried at that moment, by its last ballot or by a decision after that.
fn was_carried(amendment: &Business<'_>, moment: Position) -> bool {
    let had_been_held = |vote: &ElectionState| {
        let was_cancelled = vote.acts().iter().any(|act| act.phase == Phase::Cancelled && act.position < moment);
        called_at(vote).is_some_and(|called| called < moment) && !was_cancelled
    };
    let ballot = amendment.votes.iter().copied().filter(|vote| had_been_held(vote)).max_by_key(|vote| called_at(vote));
    let declared = amendment.decisions.iter().rfind(|declared| declared.stood_at(moment));
    match declared {
        Some(declared) if ballot.and_then(called_at) < Some(declared.minuted.position) => {
            declared.decision.ruling == Ruling::Carried
        }
        _ => ballot.is_some_and(is_carried),
    }
}

fn is_carried(vote: &ElectionState) -> bool {
    let (Some(rules), Some(outcome)) = (vote.rules().contests.first(), vote.outcomes().first()) else { return false };
    let roles = rules.roles(vote.terms().bylaws(0));
    outcome.elected().any(|option| roles.get(usize::from(option)) == Some(&Role::For))
}
