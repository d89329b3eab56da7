//! The parts that many sentences share: figures in their unit, shares, labels and names.

use super::{Argument, Sentence};
use crate::bylaws::{Bar, Bylaws, Condition, Measure, Unit};
use crate::findings::Who;
use crate::pipeline::QuestionRules;
use crate::{Amount, BallotForm, Comparison, Contest, Role, asks_a_question};

/// The most names in one enumeration, unless they are winners. Nobody reads more, and the tables have them all.
const MAX_NAMES: usize = 10;
/// A share is a percentage if that needs no more decimals than a [`Bar`] can be written with.
const PERCENT_DECIMALS: u8 = 4;

/// The contest that is put into words.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) bylaws: &'a Bylaws,
    pub(super) contest: &'a Contest,
    /// Those of the roll's weights.
    pub(super) decimals: u8,
    pub(super) is_by_head: bool,
}

impl<'a> Context<'a> {
    pub(super) const fn question(self) -> QuestionRules<'a> {
        QuestionRules { contest: self.contest, bylaws: self.bylaws, is_by_head: self.is_by_head }
    }

    pub(super) const fn is_motion(self) -> bool {
        self.contest.thresholds.is_motion()
    }

    /// Whether the options are answers such as yes and no.
    pub(super) fn has_answers(self) -> bool {
        asks_a_question(self.contest.options.iter().map(|option| &option.name))
    }

    /// Whether an option is an answer among people, such as *Abstain*. It can win a seat, but is not elected to it.
    pub(super) fn is_no_candidate(self, option: u16) -> bool {
        let roles = self.contest.roles(self.bylaws);
        roles.contains(&Role::Person) && roles.get(usize::from(option)) != Some(&Role::Person)
    }

    pub(super) fn has_points(self) -> bool {
        self.contest.method.form() == BallotForm::Scores
    }

    /// Returns a figure of a condition as people read it.
    pub(super) fn figure(self, figure: u64, condition: &Condition) -> Amount {
        Amount::new(figure.into(), if condition.counts_heads(self.is_by_head) { 0 } else { self.decimals })
    }

    /// Returns a figure of the contest's own count as people read it.
    pub(super) const fn own_figure(self, figure: Amount) -> Amount {
        Amount::new(figure.units, figure.decimals.saturating_add(if self.is_by_head { 0 } else { self.decimals }))
    }

    /// Writes `12 votes` or `12 points`.
    pub(super) fn votes(self, figure: Amount) -> Sentence {
        so_many(if self.has_points() { "points" } else { "votes" }, figure)
    }

    /// Starts a sentence about a condition, with its group and with a unit that does not go without saying.
    pub(super) fn about(self, sentence: Sentence, condition: &Condition) -> Sentence {
        let unit = match condition.by {
            Some(Unit::Weight) => Some("by-weight"),
            Some(Unit::Heads) if condition.measure.needs_ballots() && !self.is_by_head => Some("by-heads"),
            _ => None,
        };
        let among = condition.among.as_deref().map(|group| Sentence::new("among").with("group", group));
        sentence.with("among", among).with("unit", unit.map(Sentence::new))
    }

    /// Names what a condition measures for each option.
    pub(super) fn measured(self, condition: &Condition) -> Sentence {
        Sentence::new(match self.contest.method.form() {
            _ if condition.measure == Measure::AboveDefault => return self.with_default(Sentence::new("noun-above-default")),
            _ if self.bylaws.ballot.is_yes_no() => "noun-yes-votes",
            BallotForm::Marks => "noun-votes",
            BallotForm::Scores => "noun-points",
            BallotForm::Ranking => "noun-first-preferences",
        })
    }

    pub(super) fn with_default(self, sentence: Sentence) -> Sentence {
        let last = || self.contest.options.last().map(|option| option.name.as_str());
        sentence.with("default", self.bylaws.default_option.as_deref().or_else(last).unwrap_or_default())
    }

    pub(super) fn name(self, who: &Who) -> Argument {
        let option = who.option.and_then(|option| self.contest.options.get(usize::from(option)));
        option.map_or(&who.name, |option| &option.name).as_str().into()
    }
}

/// Writes a number with the noun that has this id.
pub(super) fn so_many(id: &str, number: Amount) -> Sentence {
    Sentence::counted(id, is_one(number)).with("number", number)
}

pub(super) fn is_one(number: Amount) -> bool {
    10u128.checked_pow(number.decimals.into()) == Some(number.units)
}

pub(super) fn seats(seats: u16) -> Sentence {
    so_many("seats", Amount::whole(seats.into()))
}

/// Puts *at least* or *more than* before an amount.
pub(super) fn compared(bar: Bar, amount: impl Into<Argument>) -> Sentence {
    Sentence::new(if bar.comparison() == Comparison::MoreThan { "more-than" } else { "at-least" }).with("amount", amount)
}

/// Writes `at least a third of …`. `base` is the id of what it is a share of.
pub(super) fn share_of(bar: Bar, base: &str) -> Sentence {
    let named = match (bar.numerator(), bar.denominator().unwrap_or(1)) {
        (1, 2) => Some("half"),
        (1, 3) => Some("a-third"),
        (2, 3) => Some("two-thirds"),
        (1, 4) => Some("a-quarter"),
        (3, 4) => Some("three-quarters"),
        _ => None,
    };
    let percent = || exactly(bar).map(|share| Argument::Percent(Amount::new(share.units, PERCENT_DECIMALS)));
    let share = named.map(|id| Sentence::new(id).into()).or_else(percent).unwrap_or_else(|| fraction(bar));
    compared(bar, Sentence::new("share-of").with("share", share).with("base", Sentence::new(base)))
}

/// Writes a share as a factor, such as `1.5`.
pub(super) fn factor(bar: Bar) -> Argument {
    exactly(bar).map_or_else(|| fraction(bar), Argument::Number)
}

fn exactly(bar: Bar) -> Option<Amount> {
    let decimals = PERCENT_DECIMALS + 2;
    let (scaled, denominator) = (u128::from(bar.numerator()) * 10u128.pow(decimals.into()), bar.denominator()?.max(1).into());
    scaled.is_multiple_of(denominator).then(|| Amount::new(scaled / denominator, decimals))
}

fn fraction(bar: Bar) -> Argument {
    Argument::Text(format!("{}/{}", bar.numerator(), bar.denominator().unwrap_or(1)))
}

/// Quotes a label with its value, because a value such as `yes` says nothing by itself.
pub(super) fn tag(label: &str, value: &str) -> Sentence {
    Sentence::new("tag").with("label", label).with("value", value)
}

/// Writes `Ada (12)`.
pub(super) fn detailed(name: impl Into<Argument>, detail: impl Into<Argument>) -> Argument {
    Sentence::new("detailed").with("name", name).with("detail", detail).into()
}

/// Lists the first names, and says how many more there are.
pub(super) fn some_of(names: impl IntoIterator<Item = Argument>) -> Argument {
    first_of(names, MAX_NAMES)
}

/// Like [`some_of`], with another bound.
pub(super) fn first_of(names: impl IntoIterator<Item = Argument>, most: usize) -> Argument {
    let mut names: Vec<_> = names.into_iter().collect();
    // "And 1 more" would be no shorter than the name.
    if names.len() > most + 1 {
        let more = names.split_off(most).len();
        names.push(Sentence::new("more").with("number", Amount::whole(more as u64)).into());
    }
    Argument::List(names)
}

/// Groups items by a key, in the order in which the keys first appear.
pub(super) fn grouped<K: PartialEq, T>(items: impl IntoIterator<Item = (K, T)>) -> Vec<(K, Vec<T>)> {
    let mut groups: Vec<(K, Vec<T>)> = Vec::new();
    for (key, item) in items {
        match groups.iter_mut().find(|(known, _)| *known == key) {
            Some((_, group)) => group.push(item),
            None => groups.push((key, vec![item])),
        }
    }
    groups
}
