//! Says whose support counts, and so how far each nomination has come.
//!
//! Nothing of this is stored until nominations close. So a supporter who becomes a candidate stops counting, and counts again if
//! they stand down, without a write to any other nomination.

use std::collections::{HashMap, HashSet};

use voting_api::{NominationStatus, SupportObstacle};

use super::book::{Book, Member, Nomination, Support};

/// An index of a book's support.
pub(super) struct Tally<'a> {
    pub(super) book: &'a Book,
    /// The labels of the members who have accepted a nomination that is alive.
    candidates: HashSet<&'a str>,
    /// For each post and member, their newest support and its nomination. Where support is exclusive, only that one counts: a
    /// refused nomination frees its supporters, and does not get them back if the office changes its mind.
    newest: HashMap<(Option<u16>, &'a str), (u64, &'a Nomination)>,
}

impl<'a> Tally<'a> {
    pub(super) fn of(book: &'a Book) -> Self {
        let standing = book.nominations.iter().filter(|nomination| nomination.is_alive() && nomination.has_consent());
        let mut newest: HashMap<(Option<u16>, &'a str), (u64, &'a Nomination)> = HashMap::new();
        for nomination in &book.nominations {
            for support in nomination.supports.iter().filter(|support| support.by.erased.is_none()) {
                let known = newest.entry((nomination.post, support.by.label.as_str())).or_insert((support.sequence, nomination));
                if known.0 < support.sequence {
                    *known = (support.sequence, nomination);
                }
            }
        }
        Self { book, candidates: standing.filter_map(Nomination::nominee_label).collect(), newest }
    }

    /// Returns each support of a nomination, with the reason why it does not count.
    pub(super) fn judged<'n>(&self, nomination: &'n Nomination) -> Vec<(&'n Support, Option<SupportObstacle>)> {
        let must_differ = self.book.call.rules_for(nomination.post).supporters_differ_in.is_some();
        let (mut seen, mut judged) = (HashSet::<&str>::new(), Vec::new());
        for support in nomination.supports.iter().filter(|support| support.by.erased.is_none()) {
            let is_alike = support.values.is_empty() || support.values.iter().any(|value| seen.contains(value.as_str()));
            let obstacle = if !nomination.is_admitted() && self.book.departed.has_left_roll(&support.by.label, &support.by.name) {
                Some(SupportObstacle::NotEntitled)
            } else if self.is_barred_candidate(nomination, &support.by.label) {
                Some(SupportObstacle::Candidate)
            } else if self.other_choice_is_alive(nomination, &support.by.label).is_some() {
                Some(SupportObstacle::SupportsAnother)
            } else if must_differ && is_alike {
                Some(SupportObstacle::SameGroup)
            } else {
                seen.extend(support.values.iter().map(String::as_str));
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
        if nomination.nominee_label() == Some(member.label.as_str()) {
            Some(SupportObstacle::OwnNomination)
        } else if !member.is_in(self.book.call.rules_for(nomination.post).may_support.as_deref()) {
            Some(SupportObstacle::NotEntitled)
        } else if self.is_barred_candidate(nomination, &member.label) {
            Some(SupportObstacle::Candidate)
        } else if self.other_choice_is_alive(nomination, &member.label) == Some(true) {
            Some(SupportObstacle::SupportsAnother)
        } else {
            None
        }
    }

    /// Whether a member has supported another nomination since, so that their support of this one no longer counts.
    pub(super) fn has_moved_on(&self, nomination: &Nomination, label: &str) -> bool {
        self.other_choice_is_alive(nomination, label).is_some()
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

    fn is_barred_candidate(&self, nomination: &Nomination, label: &str) -> bool {
        nomination.post.is_some() && self.book.call.rules.candidates_may_support == Some(false) && self.candidates.contains(label)
    }

    /// Returns `None` unless support is exclusive, and the member's newest is for another nomination.
    fn other_choice_is_alive(&self, nomination: &Nomination, label: &str) -> Option<bool> {
        if self.book.call.rules_for(nomination.post).exclusive_support != Some(true) {
            return None;
        }
        let (_, chosen) = self.newest.get(&(nomination.post, label))?;
        (chosen.number != nomination.number).then(|| chosen.is_alive())
    }
}
