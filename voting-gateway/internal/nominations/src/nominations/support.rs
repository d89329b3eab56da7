//! Says whose support counts, and so how far each nomination has come.
//!
//! Nothing of this is stored until nominations close. So a supporter who becomes a candidate stops counting, and counts again if
//! they stand down, without a write to any other nomination.

use std::collections::{HashMap, HashSet};

use voting_api::{NominationStatus, SupportObstacle};

use super::book::{Book, Member, Nomination, Support};
use super::person::Person;

/// An index of a book's support.
pub(super) struct Tally<'a> {
    pub(super) book: &'a Book,
    /// By label, the members who have accepted a nomination that is alive. Several people may have had one label.
    candidates: HashMap<&'a str, Vec<Person<'a>>>,
    /// By label, the support that was given where it is exclusive. For each post and person, only the newest counts: a refused
    /// nomination frees its supporters, and does not get them back if the office changes its mind.
    choices: HashMap<&'a str, Vec<(&'a Support, &'a Nomination)>>,
}

impl<'a> Tally<'a> {
    pub(super) fn of(book: &'a Book) -> Self {
        let mut tally = Self { book, candidates: HashMap::new(), choices: HashMap::new() };
        for nomination in &book.nominations {
            if let Some(nominee) = nomination.nominated_member()
                && nomination.is_alive()
                && nomination.has_consent()
            {
                tally.candidates.entry(nominee.label).or_default().push(nominee);
            }
            if book.call.rules_for(nomination.post).exclusive_support != Some(true) {
                continue;
            }
            for support in &nomination.supports {
                // Such support can neither count nor be withdrawn, so it must not bind somebody who comes back.
                let is_void = nomination.is_admitted() && support.had_left;
                if support.by.erased.is_none() && !is_void {
                    tally.choices.entry(&support.by.label).or_default().push((support, nomination));
                }
            }
        }
        tally
    }

    /// Returns each support of a nomination, with the reason why it does not count.
    pub(super) fn judged<'n>(&self, nomination: &'n Nomination) -> Vec<(&'n Support, Option<SupportObstacle>)> {
        let must_differ = self.book.call.rules_for(nomination.post).supporters_differ_in.is_some();
        let mut seen = HashSet::<&str>::new();
        let mut counted = HashSet::new();
        let mut judged = Vec::new();
        for support in nomination.supports.iter().filter(|support| support.by.erased.is_none()) {
            let is_alike = support.values.is_empty() || support.values.iter().any(|value| seen.contains(value.as_str()));
            let supporter = support.by.person();
            let has_left = if nomination.is_admitted() { support.had_left } else { self.book.departed.has_left_roll(supporter) };
            // A number counts once, even if the roll fits two of its holders.
            let obstacle = if has_left || counted.contains(supporter.label) {
                Some(SupportObstacle::NotEntitled)
            } else if self.is_barred_candidate(nomination, supporter) {
                Some(SupportObstacle::Candidate)
            } else if self.other_choice_is_alive(nomination, supporter).is_some() {
                Some(SupportObstacle::SupportsAnother)
            } else if must_differ && is_alike {
                Some(SupportObstacle::SameGroup)
            } else {
                seen.extend(support.values.iter().map(String::as_str));
                counted.insert(supporter.label);
                None
            };
            judged.push((support, obstacle));
        }
        judged
    }

    /// Returns the number of supporters who count.
    pub(super) fn count(&self, nomination: &Nomination) -> u32 {
        match &self.book.call.closing {
            Some(closing) => closing.support.iter().find(|(number, _)| *number == nomination.number).map_or(0, |(_, count)| *count),
            None => self.judged(nomination).iter().filter(|(_, obstacle)| obstacle.is_none()).count() as u32,
        }
    }

    /// Returns the rule that keeps a member from supporting a nomination. Sharing a group does not: the other may withdraw.
    pub(super) fn obstacle_to(&self, nomination: &Nomination, member: &Member) -> Option<SupportObstacle> {
        let person = member.person();
        if nomination.nominated_member().is_some_and(|nominee| nominee.is(person)) {
            Some(SupportObstacle::OwnNomination)
        } else if !member.is_in(self.book.call.rules_for(nomination.post).may_support.as_deref()) {
            Some(SupportObstacle::NotEntitled)
        } else if self.is_barred_candidate(nomination, person) {
            Some(SupportObstacle::Candidate)
        } else if self.other_choice_is_alive(nomination, person) == Some(true) {
            Some(SupportObstacle::SupportsAnother)
        } else {
            None
        }
    }

    /// Whether a member has supported another nomination since, so that their support of this one no longer counts.
    pub(super) fn has_moved_on(&self, nomination: &Nomination, person: Person<'_>) -> bool {
        self.other_choice_is_alive(nomination, person).is_some()
    }

    pub(super) fn status(&self, nomination: &Nomination) -> NominationStatus {
        if nomination.is_withdrawn {
            NominationStatus::Withdrawn
        } else if nomination.is_declined() {
            NominationStatus::Declined
        } else if nomination.is_admitted() {
            NominationStatus::Admitted
        } else if nomination.refusal().is_some() {
            NominationStatus::Refused
        } else if self.book.is_closed() {
            NominationStatus::Lapsed
        } else if !nomination.has_consent() {
            NominationStatus::Proposed
        } else if self.count(nomination) < self.book.call.needed_for(nomination.post) {
            NominationStatus::Collecting
        } else {
            NominationStatus::Ready
        }
    }

    /// Returns the nominations that wait for the office's decision.
    pub(super) fn ready(&self) -> Vec<&'a Nomination> {
        self.book.nominations.iter().filter(|nomination| self.status(nomination) == NominationStatus::Ready).collect()
    }

    fn is_barred_candidate(&self, nomination: &Nomination, person: Person<'_>) -> bool {
        if nomination.post.is_none() || self.book.call.rules.candidates_may_support != Some(false) {
            return false;
        }
        self.candidates.get(person.label).into_iter().flatten().any(|candidate| self.book.is_same_person(*candidate, person))
    }

    /// Returns `None` unless support is exclusive, and the member's newest is for another nomination.
    fn other_choice_is_alive(&self, nomination: &Nomination, person: Person<'_>) -> Option<bool> {
        let of_label = self.choices.get(person.label)?.iter();
        let own = of_label.filter(|(support, chosen)| {
            // A new name keeps the same link, and support for an admitted nomination goes on counting under the old one.
            let may_be_renamed = chosen.is_admitted() && support.by.person().has_email_of(person);
            chosen.post == nomination.post && (may_be_renamed || self.book.is_same_person(support.by.person(), person))
        });
        let (_, chosen) = own.max_by_key(|(support, _)| support.sequence)?;
        (chosen.number != nomination.number).then(|| chosen.is_alive())
    }
}
