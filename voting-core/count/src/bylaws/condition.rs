//! What must hold for a contest to have a result, or for an option to stay in it.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::{Bar, Bylaws, Labelled};
use crate::thresholds::is_default;
use crate::{Comparison, MajorityBase, QuorumOf, Thresholds};

/// A figure, and the bar that it must clear.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Condition {
    /// The figure.
    pub measure: Measure,
    /// The bar.
    pub needs: Bar,
    /// What a fraction is a fraction of. [`Condition::base`] has the default.
    #[serde(default, skip_serializing_if = "is_default")]
    pub of: Option<Base>,
    /// The group of voters in which it must hold. Without one, it is about everyone who may answer.
    #[serde(default, skip_serializing_if = "is_default")]
    pub among: Option<String>,
    /// The unit. By default, people are counted by heads, and votes as the contest counts them.
    #[serde(default, skip_serializing_if = "is_default")]
    pub by: Option<Unit>,
    /// The only options that it applies to. Each item is a name, or `label=value`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub only: Vec<String>,
    /// The options that it does not apply to, in the same form.
    #[serde(default, skip_serializing_if = "is_default")]
    pub except: Vec<String>,
}

/// The figure of a condition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Measure {
    /// Those who cast a ballot, even a blank one.
    Turnout,
    /// The ballots that are neither blank nor invalid.
    ValidBallots,
    /// Those who were present or represented when a meeting's vote was called.
    Attendance,
    /// An option's marks, points, yes votes or first preferences. In a motion it is the votes for it; with lists, each list's.
    Votes,
    /// The ballots that rank an option above the default option.
    AboveDefault,
}

impl Measure {
    /// Whether it is measured for each option, which drops out if it fails. Otherwise the whole contest fails.
    #[must_use]
    pub const fn is_per_option(self) -> bool {
        matches!(self, Self::Votes | Self::AboveDefault)
    }

    /// Whether it depends on what the ballots say.
    #[must_use]
    pub const fn needs_ballots(self) -> bool {
        !matches!(self, Self::Turnout | Self::Attendance)
    }
}

/// What a condition's fraction is a fraction of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Base {
    /// The valid votes.
    Cast,
    /// The valid votes and the abstentions.
    WithAbstentions,
    /// Everyone who is entitled to vote. In a meeting, that includes the absent.
    Entitled,
    /// Those who are present or represented at a meeting.
    Present,
    /// Those who are for the option and those who are against it: with yes and no, or above and below the default.
    ForAndAgainst,
    /// The square root of the number who are entitled.
    RootOfEntitled,
}

/// The unit of a condition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Unit {
    /// Every voter counts once.
    Heads,
    /// Every voter counts with their weight.
    Weight,
}

/// Some of a contest's ballots, in one unit. Each view that bylaws ask for is added up apart from the contest's own sums.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct View {
    /// The group, or `None` for everyone who may answer.
    pub among: Option<String>,
    /// Whether every voter counts once.
    pub is_by_head: bool,
    /// Whether the votes are needed, and not only who voted.
    pub has_sums: bool,
}

impl Condition {
    /// Creates a condition for everyone and every option, with the measure's usual base and unit.
    #[must_use]
    pub const fn new(measure: Measure, needs: Bar) -> Self {
        Self { measure, needs, of: None, among: None, by: None, only: Vec::new(), except: Vec::new() }
    }

    /// Returns what the fraction is a fraction of, or `None` if the bar is a number.
    #[must_use]
    pub fn base(&self) -> Option<Base> {
        let usual = match self.measure {
            Measure::Turnout | Measure::ValidBallots | Measure::Attendance => Base::Entitled,
            Measure::Votes => Base::Cast,
            Measure::AboveDefault => Base::ForAndAgainst,
        };
        self.needs.denominator().map(|_| self.of.unwrap_or(usual))
    }

    /// Whether it counts heads, in a contest that does or does not.
    #[must_use]
    pub fn counts_heads(&self, is_by_head: bool) -> bool {
        self.by.map_or(is_by_head || !self.measure.needs_ballots(), |unit| unit == Unit::Heads)
    }

    /// Returns the view that has its figure, or `None` if the contest's own figures do. Every view knows how many heads voted.
    #[must_use]
    pub fn view(&self, is_by_head: bool) -> Option<View> {
        let has_sums = self.measure.needs_ballots();
        let counts_heads = self.counts_heads(is_by_head) && (has_sums || is_by_head);
        (self.among.is_some() || counts_heads != is_by_head).then(|| View {
            among: self.among.clone(),
            is_by_head: counts_heads,
            has_sums,
        })
    }

    /// Whether it applies to the option or list with this name and these labels.
    #[must_use]
    pub fn applies_to(&self, name: &str, labels: Option<&Labelled>) -> bool {
        let selects = |item: &String| {
            let has = |(label, value)| labels.is_some_and(|labels| labels.get(label) == Some(value));
            item == name || item.split_once('=').is_some_and(has)
        };
        (self.only.is_empty() || self.only.iter().any(selects)) && !self.except.iter().any(selects)
    }
}

impl View {
    /// Whether both have the same ballots in the same unit.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        (&self.among, self.is_by_head) == (&other.among, other.is_by_head)
    }
}

impl Bylaws {
    /// Returns the views that the conditions need, in the order in which they first do.
    #[must_use]
    pub fn views(&self, is_by_head: bool) -> Vec<View> {
        let mut views: Vec<View> = Vec::new();
        for view in self.conditions.iter().filter_map(|condition| condition.view(is_by_head)) {
            match views.iter_mut().find(|known| known.is_like(&view)) {
                Some(known) => known.has_sums |= view.has_sums,
                None => views.push(view),
            }
        }
        views
    }

    /// Returns the names of the groups that the conditions mention, each once, in the order in which they first do.
    #[must_use]
    pub fn groups(&self) -> Vec<&str> {
        let mut groups = Vec::new();
        for group in self.conditions.iter().filter_map(|condition| condition.among.as_deref()) {
            if !groups.contains(&group) {
                groups.push(group);
            }
        }
        groups
    }
}

impl Thresholds {
    /// States the quorum and the majority as conditions, in that order. `is_by_head` is about their contest.
    #[must_use]
    pub fn conditions(self, is_by_head: bool) -> Vec<Condition> {
        let quorum = (self.quorum_percent > 0).then(|| Condition {
            by: (self.quorum_in_effect(is_by_head) == QuorumOf::Weight).then_some(Unit::Weight),
            ..Condition::new(Measure::Turnout, Bar::share(Comparison::AtLeast, self.quorum_percent.into(), 100))
        });
        let majority = self.required().map(|required| {
            let base = match required.base() {
                MajorityBase::Cast => Base::Cast,
                MajorityBase::WithAbstentions => Base::WithAbstentions,
                MajorityBase::Entitled => Base::Entitled,
                MajorityBase::Present => Base::Present,
            };
            Condition { of: Some(base), ..Condition::new(Measure::Votes, required.into()) }
        });
        quorum.into_iter().chain(majority).collect()
    }
}
