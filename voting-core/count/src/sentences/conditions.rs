//! Reads a condition back.

use super::phrases::{Context, compared, factor, share_of, so_many, some_of, tag};
use super::{Argument, Sentence};
use crate::Edition;
use crate::bylaws::{Base, Condition, Measure};
use crate::{Amount, BallotForm, Comparison};

impl Context<'_> {
    pub(super) fn condition(self, condition: &Condition, edition: Edition) -> Sentence {
        let demand = match condition.measure {
            Measure::Turnout => self.of_people(condition, "needs-turnout"),
            Measure::Attendance if edition == Edition::First => self.of_people(condition, "needs-attendance"),
            Measure::Attendance => self.of_people(condition, "needs-presence"),
            Measure::ValidBallots => Sentence::new("needs-valid").with("bar", self.bar(condition)),
            Measure::Votes => self.of_votes(condition).with("who", Sentence::new(self.contender())),
            Measure::AboveDefault if is_more_for_than_against(condition) => {
                self.with_default(Sentence::new("needs-to-beat-default"))
            }
            Measure::AboveDefault => self.with_default(Sentence::new("needs-above-default")).with("bar", self.bar(condition)),
        };
        self.about(demand, condition).and(self.scope("only", &condition.only)).and(self.scope("except", &condition.except))
    }

    fn of_people(self, condition: &Condition, id: &str) -> Sentence {
        let (bar, as_figure) = (condition.needs, || Sentence::new(&format!("{id}-figure")).with("bar", self.bar(condition)));
        let people = match condition.base() {
            None if self.question().counts_heads(condition) => compared(bar, so_many("people", self.number(condition))),
            None | Some(Base::RootOfEntitled) => return as_figure(),
            Some(Base::Present) => share_of(bar, "of-present"),
            Some(_) => share_of(bar, "of-entitled"),
        };
        Sentence::new(id).with("bar", people)
    }

    fn of_votes(self, condition: &Condition) -> Sentence {
        let is_plain = self.has_points() || !self.compares_with_ballots();
        match condition.base() {
            _ if is_more_for_than_against(condition) => Sentence::new("needs-more-yes"),
            None if is_plain => Sentence::new("needs").with("bar", compared(condition.needs, self.votes(self.number(condition)))),
            Some(base) if is_plain && base != Base::RootOfEntitled => Sentence::new("needs").with("bar", self.bar(condition)),
            _ => Sentence::new("needs-figure").with("noun", self.measured(condition)).with("bar", self.bar(condition)),
        }
    }

    /// Whether a ballot can support several options, so that a share "of the votes" would be misread.
    fn compares_with_ballots(self) -> bool {
        let has_several = self.contest.max > 1 || self.contest.method.form() == BallotForm::Ranking;
        self.bylaws.ballot.is_yes_no() || (has_several && !self.bylaws.apportions(self.contest))
    }

    fn contender(self) -> &'static str {
        if self.is_motion() {
            "the-motion"
        } else if self.bylaws.apportions(self.contest) {
            "a-list"
        } else if self.has_answers() {
            "an-answer"
        } else {
            "a-candidate"
        }
    }

    fn number(self, condition: &Condition) -> Amount {
        self.figure(condition.needs.numerator().into(), condition)
    }

    /// Writes the bar in votes, ballots or points.
    fn bar(self, condition: &Condition) -> Sentence {
        let (bar, is_of_votes) = (condition.needs, condition.measure == Measure::Votes);
        let (in_points, in_ballots) = (is_of_votes && self.has_points(), is_of_votes && self.compares_with_ballots());
        let Some(base) = condition.base() else { return compared(bar, self.number(condition)) };
        let base = match base {
            Base::RootOfEntitled => {
                let root = if self.question().counts_heads(condition) { "root-of-people" } else { "root-of-votes" };
                return compared(bar, Sentence::new(root).with("factor", factor(bar)));
            }
            Base::Cast if in_points && self.bylaws.apportions(self.contest) => "of-points-given",
            Base::Cast if in_points => "of-points-valid",
            Base::Cast if in_ballots => "of-ballots-valid",
            Base::Cast => "of-votes-valid",
            Base::WithAbstentions if in_points => "of-points-with-blank",
            Base::WithAbstentions if in_ballots => "of-ballots-with-blank",
            Base::WithAbstentions => "of-votes-with-abstentions",
            Base::Entitled if in_points => "of-points-entitled",
            Base::Entitled => "of-votes-entitled",
            Base::Present if in_points => "of-points-present",
            Base::Present => "of-votes-present",
            Base::ForAndAgainst if is_of_votes => "of-yes-and-no",
            Base::ForAndAgainst => "of-above-and-below",
        };
        share_of(bar, base)
    }

    fn scope(self, id: &str, items: &[String]) -> Option<Sentence> {
        let is_name = |item: &str| self.contest.options.iter().any(|option| option.name == item);
        let named = |item: &String| match item.split_once('=').filter(|_| !is_name(item)) {
            Some((label, value)) => Sentence::new("those-labelled").with("tag", tag(label, value)).into(),
            None => Argument::from(item.as_str()),
        };
        (!items.is_empty()).then(|| Sentence::new(id).with("names", some_of(items.iter().map(named))))
    }
}

fn is_more_for_than_against(condition: &Condition) -> bool {
    let bar = condition.needs;
    let is_half = bar.denominator().map(u64::from) == Some(2 * u64::from(bar.numerator()));
    condition.base() == Some(Base::ForAndAgainst) && is_half && bar.comparison() == Comparison::MoreThan
}
