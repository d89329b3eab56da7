//! Points organisers to rules that are allowed, but may not do what they expect.

use std::ops::RangeInclusive;

use super::phrases::{Context, grouped, some_of, tag};
use super::spelling::Spelling;
use super::{Argument, Sentence};
use crate::bylaws::{Base, Condition, IfExhausted, Limit, Measure, TieStep};
use crate::question::{Meaning, meaning};
use crate::{Comparison, CountMethodId, MajorityBase, Role};

/// The most cautions of one kind about one label. With more, the whole table needs another look anyway.
const MAX_CAUTIONS: usize = 10;
const YEARS: RangeInclusive<u32> = 1900..=2100;
/// The numbers by which spreadsheets store the dates from 1927 to 2064.
const SPREADSHEET_DAYS: RangeInclusive<u32> = 10_000..=60_000;
/// What people write to say that there is no value, in lower case.
const NO_VALUE: [&str; 17] = [
    "-",
    "–",
    "—",
    "?",
    "none",
    "n/a",
    "nil",
    "null",
    "unknown",
    "unaffiliated",
    "kein",
    "keine",
    "keiner",
    "aucun",
    "aucune",
    "ninguno",
    "ninguna",
];
/// The condition as a rules file has it, in every language.
const MORE_YES_THAN_NO: &str = r#"measure = "votes", needs = "more than 1/2", of = "for-and-against""#;

impl Context<'_> {
    pub(super) fn cautions(self) -> Vec<Sentence> {
        let bylaws = self.bylaws;
        let of_limits = bylaws.limits.iter().map(|limit| (limit.label.as_str(), limit.value.as_deref()));
        let selectors = bylaws.conditions.iter().flat_map(|condition| condition.only.iter().chain(&condition.except));
        let selectors = selectors.filter(|item| self.contest.options.iter().all(|option| option.name != **item));
        let of_conditions = selectors.filter_map(|item| item.split_once('=')).map(|(label, value)| (label, Some(value)));
        // Where the options are people, a misspelt list becomes a list of its own.
        let lists = bylaws.lists.iter().filter(|_| bylaws.ballot.is_for_people_on_lists());
        let used = grouped(of_limits.chain(of_conditions).chain(lists.map(|lists| (lists.label.as_str(), None))));
        let mut cautions: Vec<_> = used.into_iter().flat_map(|(label, named)| self.spellings(label, &named)).collect();
        cautions.extend(self.gaps_in_limit_labels());
        cautions.extend(self.gaps_in_tie_labels());
        cautions.extend(self.lists_without_people());
        cautions.extend(self.lets_the_rejected_win().then(|| Sentence::new("caution-more-no").with("condition", MORE_YES_THAN_NO)));
        cautions.extend(self.keeps_ties_from_a_person().then(|| Sentence::new("caution-no-tie")));
        cautions.extend(self.lets_a_tie_carry().then(|| Sentence::new("caution-tie-carries")));
        cautions.extend(self.rejections());
        cautions
    }

    /// A limit for each value passes over those who have none, and takes "none" for one more value. So does a maximum for one value,
    /// which is doubtful beside a seat for another: while that seat was the only rule, the other values were not saved.
    fn gaps_in_limit_labels(self) -> Vec<Sentence> {
        let mut cautions = Vec::new();
        let limits = &self.bylaws.limits;
        let is_beside_a_seat = |limit: &Limit| {
            limits.iter().any(|other| other.reserves_seats() && other.label == limit.label && other.value != limit.value)
        };
        let doubtful = limits.iter().filter(|limit| limit.value.is_none() || (limit.at_most.is_some() && is_beside_a_seat(limit)));
        for (label, _) in grouped(doubtful.map(|limit| (limit.label.as_str(), limit))) {
            let values = self.values(label);
            let without = self.without(label);
            if !without.is_empty() && !values.is_empty() {
                cautions.push(Sentence::new("caution-no-limit").with("label", label).with("names", some_of(without)));
            }
            // Beside "+", a dash is a value.
            let has_words = values.iter().any(|(value, _)| value.contains(char::is_alphanumeric));
            for (value, _) in values {
                if has_words && NO_VALUE.contains(&value.to_lowercase().as_str()) {
                    cautions.push(Sentence::new("caution-no-value").with("tag", tag(label, value)));
                }
            }
        }
        cautions
    }

    /// Names the lists that stand, but have nobody to take a seat.
    fn lists_without_people(self) -> Option<Sentence> {
        let bylaws = self.bylaws;
        let lists = bylaws.lists.as_ref()?;
        if bylaws.ballot.is_for_people_on_lists() || bylaws.candidates.is_empty() {
            return None;
        }
        let mut empty = Vec::new();
        for ((index, option), role) in (0_u16..).zip(&self.contest.options).zip(self.contest.roles(bylaws)) {
            let has_people = bylaws.candidates.iter().any(|person| bylaws.list_of(person) == Some(option.name.as_str()));
            if role == Role::List && !has_people && !self.contest.withdrawn.contains(&index) {
                empty.push(Argument::from(option.name.as_str()));
            }
        }
        let id = if lists.if_exhausted == IfExhausted::PassOn { "caution-empty-list-pass-on" } else { "caution-empty-list-vacant" };
        (!empty.is_empty()).then(|| Sentence::new(id).with("names", some_of(empty)))
    }

    fn gaps_in_tie_labels(self) -> Vec<Sentence> {
        let mut cautions = Vec::new();
        for step in &self.bylaws.ties {
            let TieStep::Lowest(label) = step else { continue };
            let without = self.without(label);
            if !without.is_empty() && !self.values(label).is_empty() {
                cautions.push(Sentence::new("caution-last-in-ties").with("label", label.as_str()).with("names", some_of(without)));
            }
            let value_among = |range: RangeInclusive<u32>| {
                self.values(label)
                    .into_iter()
                    .map(|(value, _)| value)
                    .find(|value| value.parse().is_ok_and(|number| range.contains(&number)))
            };
            if let (Some(year), Some(day)) = (value_among(YEARS), value_among(SPREADSHEET_DAYS)) {
                cautions.push(Sentence::new("caution-year-and-day").with("one", tag(label, year)).with("other", tag(label, day)));
            }
        }
        cautions
    }

    /// Whoever offers to re-open nominations has asked for this. A name alone may not be meant to cost others their seats.
    fn rejections(self) -> Vec<Sentence> {
        let contest = self.contest;
        let mut cautions = Vec::new();
        let roles = contest.roles(self.bylaws);
        let has_rivals = roles.iter().filter(|role| **role == Role::Person).count() > 1;
        for ((index, option), role) in (0_u16..).zip(&contest.options).zip(roles) {
            if role == Role::List && meaning(&option.name).is_some() && !contest.withdrawn.contains(&index) {
                cautions.push(Sentence::new("caution-counts-as-list").with("name", option.name.as_str()));
            }
            if role == Role::Answer && meaning(&option.name) == Some(Meaning::Abstention) && !contest.withdrawn.contains(&index) {
                cautions.push(Sentence::new("caution-abstention").with("name", option.name.as_str()));
            }
            let is_by_name = role == Role::NoneOfThese && contest.thresholds.reopen() != Some(index);
            if is_by_name && contest.seats > 1 && !contest.withdrawn.contains(&index) {
                cautions.push(Sentence::new("caution-none-of-these").with("name", option.name.as_str()));
            }
            if is_by_name && has_rivals && meaning(&option.name) == Some(Meaning::No) && !contest.withdrawn.contains(&index) {
                cautions.push(Sentence::new("caution-not-a-name").with("name", option.name.as_str()));
            }
        }
        cautions
    }

    /// `named` are the values that rules are about.
    fn spellings(self, label: &str, named: &[Option<&str>]) -> Vec<Sentence> {
        let mut values: Vec<&str> = self.values(label).into_iter().map(|(value, _)| value).collect();
        let mut cautions = Vec::new();
        // A limit on a label that nobody has is refused, unless it reserves seats. A condition is not, if nominations or a run-off
        // have made the ballot.
        let is_refused = self.bylaws.limits.iter().any(|limit| limit.label == label && !limit.reserves_seats());
        let is_given = self.bylaws.candidates.iter().any(|candidate| candidate.get(label).is_some());
        let has_candidates = is_given || (!is_refused && !self.contest.options.is_empty());
        let held = self.bylaws.limits.iter().filter(|limit| limit.label == label).flat_map(|limit| limit.held.keys());
        for value in named.iter().flatten().copied().chain(held.map(String::as_str)) {
            if !values.contains(&value) {
                values.push(value);
                // It is nothing unusual that no candidate is like a sitting member.
                let is_odd = has_candidates
                    && named.contains(&Some(value))
                    && self.has_nobody(label, value)
                    && cautions.len() < MAX_CAUTIONS;
                cautions.extend(is_odd.then(|| Sentence::new("caution-unused").with("tag", tag(label, value))));
            }
        }
        let spellings: Vec<_> = values.iter().map(|value| Spelling::of(value)).collect();
        let pairs = (0..values.len()).flat_map(|other| (0..other).map(move |one| (one, other)));
        let alike = pairs.filter(|(one, other)| spellings[*one].is_like(&spellings[*other])).take(MAX_CAUTIONS);
        cautions.extend(alike.map(|(one, other)| {
            Sentence::new("caution-alike").with("one", tag(label, values[one])).with("other", tag(label, values[other]))
        }));
        cautions
    }

    /// Whether ties are left to a person, although whoever has half of the votes drops out before that.
    fn keeps_ties_from_a_person(self) -> bool {
        let drops_a_half = |condition: &Condition| {
            let is_for_all = condition.among.is_none() && condition.only.is_empty() && condition.except.is_empty();
            let is_share = condition.base().is_some_and(|base| base != Base::RootOfEntitled);
            condition.measure == Measure::Votes && is_for_all && is_share && condition.needs.needed(2) > 1
        };
        let has_one_vote = self.contest.method == CountMethodId::Plurality && self.contest.max == 1;
        has_one_vote && self.bylaws.ties.contains(&TieStep::Person) && self.question().conditions().iter().any(drops_a_half)
    }

    /// Whoever writes "50%" usually means a simple majority.
    fn lets_a_tie_carry(self) -> bool {
        let Some(required) = self.contest.thresholds.required() else { return false };
        let is_half = 2 * u32::from(required.numerator()) == u32::from(required.denominator());
        let is_reached_by_a_tie = required.comparison() == Comparison::AtLeast && required.base() == MajorityBase::Cast;
        self.contest.thresholds.is_motion() && is_half && is_reached_by_a_tie
    }

    fn lets_the_rejected_win(self) -> bool {
        let asks_for_half = |condition: &Condition| {
            let is_for_all = condition.among.is_none() && condition.only.is_empty() && condition.except.is_empty();
            let is_share = condition.base().is_some_and(|base| base != Base::RootOfEntitled);
            let is_half = 2 * u64::from(condition.needs.numerator()) >= u64::from(condition.needs.denominator().unwrap_or(1));
            condition.measure == Measure::Votes && is_for_all && is_share && is_half
        };
        self.bylaws.ballot.is_yes_no() && !self.question().conditions().iter().any(asks_for_half)
    }
}
