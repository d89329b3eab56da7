//! Turns one post of a finished vote into an election for its open seats, under the rules as they bind now.

use std::collections::BTreeSet;

use voting_api::{NO_END, NO_START, VoteDifference, is_kept_place, takes_all};
use voting_core::count::MajorityBase;
use voting_core::count::bylaws::{Base, Bylaws, IfTooFew, Labelled, Limit, Measure, NamedSeats};
use voting_core::count::internal::leaves_open;
use voting_core::election::{Charter, Contest, Terms, Timing};
use voting_core::state::ElectionState;
use voting_gateway_rolls::current_charter::standing;

use super::history::History;
use super::posts::{CalledPost, as_called, without_candidates};
use super::sheet::{Sheet, with_sheets};
use super::words::{difference, in_every_language, listed};
use crate::elections::outcome::unvoted::unopposed;
use crate::elections::outcome::{Candidate, seat_names};
use crate::elections::run_off::{after_round, choices_for};

/// Somebody who has won a seat.
pub(crate) struct Holder {
    /// With its corrections.
    pub(crate) name: String,
    /// As the ballot had it.
    pub(crate) original: String,
    /// The name of the seat.
    pub(crate) seat: Option<String>,
}

/// Somebody who has won a seat in one of a post's elections.
pub(crate) struct Member<'a> {
    /// No other member of the post has it.
    pub(crate) name: String,
    pub(crate) holder: &'a Holder,
    pub(crate) elected_in: &'a CalledPost,
}

impl Member<'_> {
    fn labels(&self) -> Option<&Labelled> {
        self.elected_in.sheet.bylaws.labels_of(self.elected_in.name_of(self.holder)?)
    }

    /// Whether it is known if they count towards a limit. A by-election asks for no label whose minimum is met.
    fn is_known_to(&self, limit: &Limit) -> bool {
        let asks_the_same = |other: &Limit| other.label == limit.label && (other.value.is_none() || other.value == limit.value);
        let was_asked =
            self.elected_in.name_of(self.holder).is_some() && self.elected_in.sheet.bylaws.limits.iter().any(asks_the_same);
        let says_so =
            |labels: &Labelled| labels.get(&limit.label).is_some() && !leaves_open(labels, &limit.label, limit.value.as_deref());
        was_asked || self.labels().is_some_and(says_so)
    }
}

/// The seats of a post that are to be filled.
pub struct Vacancy<'a> {
    pub(crate) post: &'a CalledPost,
    pub(crate) seats: u16,
    /// Those who keep their seats.
    pub(crate) sitting: Vec<Member<'a>>,
    pub(crate) follows_by_election: bool,
    /// Whether some question of that election or meeting allows only one office.
    pub(crate) has_one_office: bool,
}

impl CalledPost {
    /// Returns a vote's questions in their order, and then the posts that left its ballot when nominations closed.
    pub(crate) fn all_in(vote: &ElectionState, history: &History) -> Vec<Self> {
        as_called(&standing(vote), &vote.charter(), history)
    }

    pub(crate) const fn contest(&self) -> &Contest {
        &self.sheet.contest
    }

    pub(crate) fn seat_limits(&self) -> &[Limit] {
        &self.sheet.bylaws.limits
    }

    /// Whether its seats go to lists. The next person on the list then fills a vacancy.
    pub(crate) const fn is_for_lists(&self) -> bool {
        self.sheet.bylaws.apportions(&self.sheet.contest)
    }

    pub(crate) const fn has_one_office(&self) -> bool {
        self.sheet.bylaws.one_office
    }

    /// Returns the winners of a post that left a vote's ballot. `place` is its index among those.
    pub(crate) fn unopposed(&self, vote: &ElectionState, place: usize) -> Vec<Holder> {
        let candidates = Candidate::all_on(&self.sheet.counted(), &self.sheet.bylaws);
        let nominees = candidates.into_iter().map(|candidate| candidate.name).filter(|name| !is_kept_place(name)).collect();
        let mut seats = seat_names(&self.sheet.bylaws).into_iter();
        let mut holders = Vec::new();
        for name in unopposed(vote, &self.sheet.contest.title, place, nominees) {
            holders.push(Holder { original: name.clone(), name, seat: seats.next() });
        }
        holders
    }

    /// Returns a charter with only this question.
    pub(super) fn alone_in(&self, charter: Charter) -> Charter {
        with_only(charter, &self.sheet)
    }

    /// Returns the name under which a winner stood in the first round. Later rounds may have renamed or added somebody.
    fn name_of(&self, holder: &Holder) -> Option<&str> {
        let mut names = self.sheet.contest.options.iter().map(|option| option.name.as_str());
        names.find(|name| *name == holder.name || *name == holder.original)
    }
}

impl Vacancy<'_> {
    /// Makes the new election from the earlier charter. It is opened by hand, because nobody knows yet when it will have candidates.
    pub(super) fn election_from(&self, Charter { mut definition, terms }: Charter) -> Charter {
        let sheet = self.question();
        definition.title.clone_from(&sheet.contest.title);
        // It was written for the earlier vote, and may say who was elected without one.
        definition.description.clear();
        definition.timing = Timing::Officer;
        definition.opens_at = NO_START;
        definition.closes_at = NO_END;
        let mut languages = terms.languages().cloned();
        for translation in languages.iter_mut().flat_map(|languages| &mut languages.translations) {
            translation.title = sheet.texts.get(&translation.language).map(|texts| texts.title.clone()).unwrap_or_default();
            translation.description.clear();
        }
        let terms = if terms.vote().is_some() { Terms::default().with_paper(terms.paper()) } else { terms };
        let terms = terms.with_key_terms_of(&Terms::default()).with_languages(languages);
        let charter = with_only(Charter { definition, terms }, &sheet);
        // A majority that has lost its clause belongs in the contest.
        let audiences = charter.terms.audiences().to_vec();
        let questions = charter.terms.questions().to_vec();
        charter.with_questions(audiences, questions)
    }

    fn question(&self) -> Sheet {
        let mut sheet = self.post.sheet.clone();
        sheet.contest.seats = self.seats;
        self.count_sitting(&mut sheet.bylaws);
        sheet.bylaws.one_office = false;
        without_attendance(&mut sheet);
        let (min, max) = choices_for(&self.post.limits, sheet.bylaws.ballot, self.seats);
        if takes_all(&self.post.limits) {
            return without_candidates(&sheet, min, None);
        }
        without_candidates(&sheet, min.min(max), Some(max))
    }

    /// Counts the sitting members towards the limits, and takes their seats off the named ones.
    fn count_sitting(&self, bylaws: &mut Bylaws) {
        let earlier = &self.post.sheet.bylaws;
        let sitting: Vec<&Labelled> = self.sitting.iter().filter_map(Member::labels).collect();
        bylaws.limits.clear();
        for limit in &earlier.limits {
            let left = after_round(limit, earlier, &sitting, self.seats);
            let is_for_each_value = |one: &Limit| one.label == limit.label && one.value.is_none();
            if limit.value.is_none() && !left.is_empty() && !left.iter().chain(&bylaws.limits).any(is_for_each_value) {
                bylaws.limits.push(self.asking_everybody(limit));
            }
            bylaws.limits.extend(left);
        }
        if bylaws.limits.is_empty() {
            bylaws.stv_limits = None;
        }
        bylaws.named_seats = self.open_named_seats().unwrap_or_default();
    }

    /// Returns the named seats that no sitting member has, unless that cannot be told.
    fn open_named_seats(&self) -> Option<Vec<NamedSeats>> {
        let mut open = self.post.sheet.bylaws.named_seats.clone();
        if open.is_empty() {
            return Some(open);
        }
        for member in &self.sitting {
            // A meeting may be holding it back with its figures.
            let seat = member.holder.seat.as_ref()?;
            open.iter_mut().find(|named| named.name == *seat && named.seats > 0)?.seats -= 1;
        }
        open.retain(|named| named.seats > 0);
        Some(open)
    }

    /// Returns a maximum that nobody can exceed. What is left of a minimum for each value looks like reserved seats, so without it a
    /// nominee who lacks the label would go unnoticed.
    fn asking_everybody(&self, minimum: &Limit) -> Limit {
        let mut maximum = minimum.clone();
        maximum.at_least = 0;
        maximum.at_most = Some(self.post.sheet.contest.seats.max(self.seats));
        maximum.if_too_few = IfTooFew::Lapse;
        maximum.held.clear();
        maximum
    }

    /// Says what no rule of the new election can express, and the organiser has to see to.
    pub(super) fn notes(&self, source: &ElectionState) -> Vec<VoteDifference> {
        let mut notes = Vec::new();
        let names: Vec<&str> = self.sitting.iter().map(|member| member.name.as_str()).collect();
        if !names.is_empty() {
            notes
                .push(in_every_language(|language| language.say("result-change-sitting", &[("names", &listed(&names, language))])));
        }
        for member in &self.sitting {
            let unknown = self.post.sheet.bylaws.limits.iter().filter(|limit| !member.is_known_to(limit));
            let labels: BTreeSet<&str> = unknown.map(|limit| limit.label.as_str()).collect();
            for label in labels {
                notes.push(difference("result-change-sitting-unknown", &[("name", &member.name), ("label", label)]));
            }
        }
        if self.open_named_seats().is_none() {
            notes.push(difference("result-change-seat-names-unknown", &[]));
        }
        if self.follows_by_election {
            notes.push(difference("result-change-from-first-election", &[]));
        }
        if self.has_one_office {
            notes.push(difference("result-change-other-offices", &[]));
        }
        if source.meeting_id().is_some() {
            notes.push(difference("result-change-outside-meeting", &[]));
        }
        notes
    }
}

/// Returns a charter with one question, and with only the groups that this names.
fn with_only(Charter { definition, terms }: Charter, sheet: &Sheet) -> Charter {
    with_sheets(Charter { definition, terms: terms.with_questions(Vec::new(), Vec::new()) }, std::slice::from_ref(sheet))
}

/// Outside a meeting nobody is present. A majority of those present becomes one of those who take part, and a quorum of them goes.
fn without_attendance(sheet: &mut Sheet) {
    if let Some(majority) = &mut sheet.question.majority
        && majority.base() == MajorityBase::Present
    {
        *majority = majority.of(MajorityBase::WithAbstentions);
    }
    for condition in &mut sheet.bylaws.conditions {
        if matches!(condition.measure, Measure::Votes | Measure::AboveDefault) && condition.base() == Some(Base::Present) {
            condition.of = Some(Base::WithAbstentions);
        }
    }
    sheet.bylaws.conditions.retain(|condition| condition.measure != Measure::Attendance && condition.base() != Some(Base::Present));
}
