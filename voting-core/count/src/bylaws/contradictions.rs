//! Bylaws that a count could apply, but that nobody can have meant. They are refused before an election is announced.

use std::collections::BTreeMap;

use super::check::check_limit;
use super::omitted::check_omitted;
use super::{Base, Bylaws, Condition, Flaw, Limit, Measure, TieStep};
use crate::english::message;
use crate::{BallotForm, Contest, CountMethodId};

impl Bylaws {
    /// Checks new bylaws: a count can apply them, they do not contradict each other, and every label that they use exists.
    /// A reserved seat for which nobody stands only gets a [caution](Bylaws::cautions).
    ///
    /// # Errors
    /// The first [`Flaw`] found.
    pub fn check(&self, contest: &Contest) -> Result<(), Flaw> {
        self.check_applicable(contest)?;
        self.check_spellings()?;
        check_omitted(self)?;
        for (at, limit) in self.limits.iter().enumerate() {
            let field = format!("limits[{at}]");
            if !limit.reserves_seats() {
                self.check_label(&limit.label, &field)?;
            }
            self.check_meant(limit, &field)?;
        }
        self.check_minimums(contest.seats)?;
        for (at, condition) in self.conditions.iter().enumerate() {
            self.check_reachable(condition, &format!("conditions[{at}]"), contest)?;
        }
        self.check_points(contest)?;
        self.check_tie_steps(contest)
    }

    /// Finds what no candidates could put right, in bylaws that have no contest yet. `seats` is given if it is known.
    ///
    /// # Errors
    /// The first [`Flaw`] found.
    pub fn check_alone(&self, seats: Option<u16>) -> Result<(), Flaw> {
        self.check_spellings()?;
        for (at, limit) in self.limits.iter().enumerate() {
            let field = format!("limits[{at}]");
            check_limit(limit, at)?;
            self.check_meant(limit, &field)?;
            self.check_for_any_value(limit, &field, seats)?;
        }
        seats.map_or(Ok(()), |seats| self.check_minimums(seats))?;
        for (at, condition) in self.conditions.iter().enumerate() {
            check_bar(condition, &format!("conditions[{at}]"))?;
        }
        Flaw::require(self.total_points != Some(0), "total_points", message!("flaw-no-points"))?;
        self.check_named_seats(seats)?;
        self.check_last_step()
    }

    /// Checks a minimum for each value against the value that would need the fewest seats.
    fn check_for_any_value(&self, limit: &Limit, field: &str, seats: Option<u16>) -> Result<(), Flaw> {
        if limit.value.is_some() {
            return Ok(());
        }
        let (label, wanted) = (&limit.label, limit.at_least.saturating_sub(limit.held.values().copied().max().unwrap_or(0)));
        let maximums = self.limits.iter().filter(|other| other.label == *label && other.value.is_none());
        let Some(room) = maximums.filter_map(|other| other.at_most).chain(seats).min() else { return Ok(()) };
        let reason = message!("flaw-each-room").with("label", label).with("wanted", wanted).with("room", room);
        Flaw::require(wanted <= room, field, reason)
    }

    /// A limit would take "Acme" and "ACME" for two employers.
    fn check_spellings(&self) -> Result<(), Flaw> {
        let of_candidates = self.candidates.iter().flat_map(|candidate| &candidate.labels);
        let of_limits =
            self.limits.iter().flat_map(|limit| limit.value.iter().chain(limit.held.keys()).map(|value| (&limit.label, value)));
        let mut spellings = BTreeMap::new();
        for (label, value) in of_candidates.chain(of_limits) {
            let first = *spellings.entry((label.to_lowercase(), value.to_lowercase())).or_insert((label, value));
            if first != (label, value) {
                let reason = message!("flaw-capitals").with("first", first.0).with("spelling", first.1);
                return Err(Flaw::of("candidates", reason.with("label", label).with("value", value)));
            }
        }
        Ok(())
    }

    fn check_label(&self, label: &str, field: &str) -> Result<(), Flaw> {
        let is_used = self.candidates.iter().any(|candidate| candidate.get(label).is_some());
        Flaw::require(is_used, field, message!("flaw-idle-rule").with("label", label))
    }

    fn check_meant(&self, limit: &Limit, field: &str) -> Result<(), Flaw> {
        for value in limit.values(&self.candidates) {
            let others = self
                .limits
                .iter()
                .filter(|other| other.label == limit.label && other.value.as_deref().is_none_or(|own| own == value));
            let room = others.filter_map(|other| Some(other.at_most?.saturating_sub(other.held_by(value)))).min();
            let wanted = limit.at_least.saturating_sub(limit.held_by(value));
            let reason = message!("flaw-room").with("value", value).with("wanted", wanted).with("room", room.unwrap_or(0));
            Flaw::require(room.is_none_or(|room| wanted <= room), field, reason)?;
        }
        Ok(())
    }

    fn check_minimums(&self, seats: u16) -> Result<(), Flaw> {
        let mut wanted: BTreeMap<&str, BTreeMap<&str, u32>> = BTreeMap::new();
        for limit in &self.limits {
            for value in limit.values(&self.candidates) {
                let seats = wanted.entry(&limit.label).or_default().entry(value).or_default();
                *seats = u32::from(limit.at_least.saturating_sub(limit.held_by(value))).max(*seats);
            }
        }
        wanted.into_iter().try_for_each(|(label, values)| {
            let sum: u32 = values.values().sum();
            let reason = message!("flaw-minimums").with("label", label).with("sum", sum).with("seats", seats);
            Flaw::require(sum <= u32::from(seats), "limits", reason)
        })
    }

    fn check_reachable(&self, condition: &Condition, field: &str, contest: &Contest) -> Result<(), Flaw> {
        let bar = condition.needs;
        let whole = u128::from(bar.denominator().unwrap_or(1));
        check_bar(condition, field)?;
        let has_one_vote =
            contest.method.form() == BallotForm::Ranking || (contest.method.form() == BallotForm::Marks && contest.max == 1);
        let is_for_all = condition.measure == Measure::Votes && condition.only.is_empty() && condition.except.is_empty();
        // Each option has its own base of those for and against it.
        let shares_the_votes = condition.base() != Some(Base::ForAndAgainst);
        if is_for_all && has_one_vote && shares_the_votes && !may_exceed(condition) && !self.apportions(contest) {
            // Any base that the denominator divides will do, if it is so large that one vote more hardly matters.
            let base = whole << 32;
            let reason = message!("flaw-one-vote").with("seats", contest.seats).with("bar", bar);
            Flaw::require(bar.needed(base) * u128::from(contest.seats) <= base, field, reason)?;
        }
        let names_default = self.default_option.is_some() || contest.default_looks_like_one();
        let reason = message!("flaw-no-default");
        Flaw::require(condition.measure != Measure::AboveDefault || names_default, "default_option", reason)
    }

    fn check_points(&self, contest: &Contest) -> Result<(), Flaw> {
        let reason = message!("flaw-few-points").with("points", contest.max_score);
        Flaw::require(self.total_points.is_none_or(|total| total >= contest.max_score), "total_points", reason)
    }

    fn check_tie_steps(&self, contest: &Contest) -> Result<(), Flaw> {
        let is_casting_vote = contest.thresholds.is_motion() && self.ties.contains(&TieStep::Person);
        let reason = message!("flaw-casting-vote");
        Flaw::require(!is_casting_vote || contest.thresholds.required().is_none(), "ties", reason)?;
        let reason = message!("flaw-pairs-lot");
        Flaw::require(contest.method != CountMethodId::RankedPairs || self.ties.last() != Some(&TieStep::Listed), "ties", reason)?;
        for (at, step) in self.ties.iter().enumerate() {
            let (TieStep::Lowest(label), field) = (step, format!("ties[{at}]")) else { continue };
            self.check_label(label, &field)?;
            let reason = |value| message!("flaw-unsortable").with("value", value);
            let mut values = self.candidates.iter().filter_map(|candidate| candidate.get(label));
            values.find(|value| !is_sortable(value)).map_or(Ok(()), |value| Err(Flaw::of(field, reason(value))))?;
        }
        Ok(())
    }
}

/// Whether a bar is anything but a share of a whole.
fn may_exceed(condition: &Condition) -> bool {
    matches!(condition.base(), Some(Base::RootOfEntitled) | None)
}

fn check_bar(condition: &Condition, field: &str) -> Result<(), Flaw> {
    let bar = condition.needs;
    Flaw::require(bar.is_in_range(), &format!("{field}.needs"), message!("flaw-fraction"))?;
    let whole = u128::from(bar.denominator().unwrap_or(1));
    Flaw::require(may_exceed(condition) || bar.needed(whole) <= whole, field, message!("flaw-bar-high").with("bar", bar))?;
    Flaw::require(bar.needed(whole) > 0, field, message!("flaw-bar-zero"))
}

/// Whether sorting by length and then by bytes puts such values in their natural order.
fn is_sortable(value: &str) -> bool {
    let is_number = value.parse::<u64>().is_ok_and(|number| number.to_string() == value);
    let is_digit_or_dash = |(at, byte): (usize, u8)| if matches!(at, 4 | 7) { byte == b'-' } else { byte.is_ascii_digit() };
    is_number || (value.len() == 10 && value.bytes().enumerate().all(is_digit_or_dash))
}

impl Contest {
    fn default_looks_like_one(&self) -> bool {
        let is_debians = |name: &str| name.eq_ignore_ascii_case("further discussion");
        self.options.last().is_some_and(|last| is_debians(&last.name) || self.is_answer(self.options.len() as u16 - 1))
    }
}
