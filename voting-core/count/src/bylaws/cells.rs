//! The cells of a ballot, and the bounds on their sums.
//!
//! A ballot marks or scores *cells*. Usually they are the n options. Two kinds of ballot have more:
//!
//! | ballot | cell i | cell n + i |
//! |---|---|---|
//! | yes or no | yes for option i | no for option i |
//! | strike-outs | option i is on the chosen list, and not struck out | list i is chosen |

use std::borrow::Cow;

use super::{BallotKind, Bylaws};
use crate::{Contest, ContestOption};

/// A sum of cells that must be from 0 to `most` on every ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Bound {
    /// The cells that are added, ascending.
    pub plus: Vec<u16>,
    /// The cells that are subtracted, ascending.
    pub minus: Vec<u16>,
    /// The highest sum.
    pub most: u16,
}

impl Bound {
    /// Whether it holds for so many ballots together, given the total of each cell.
    #[must_use]
    pub fn holds(&self, ballots: u64, total: impl Fn(u16) -> u64) -> bool {
        let sum = |cells: &[u16]| cells.iter().map(|cell| u128::from(total(*cell))).sum::<u128>();
        sum(&self.plus).checked_sub(sum(&self.minus)).is_some_and(|sum| sum <= u128::from(self.most) * u128::from(ballots))
    }
}

impl Bylaws {
    /// Returns the contest as ballots, tallies and tellers see it: with one option for each cell.
    #[must_use]
    pub fn cells<'a>(&self, contest: &'a Contest) -> Cow<'a, Contest> {
        let (mut cells, options) = (Cow::Borrowed(contest), contest.options.len() as u16);
        let named = |name: String| ContestOption { name, description: String::new() };
        if self.ballot.is_yes_no() {
            let answers =
                |answer: &'static str| contest.options.iter().map(move |option| named(format!("{}: {answer}", option.name)));
            let cells = cells.to_mut();
            (cells.options, cells.max) = (answers("yes").chain(answers("no")).collect(), options);
            cells.withdrawn.extend(contest.withdrawn.iter().map(|option| options + option));
        } else if self.ballot == BallotKind::StrikeOuts {
            let (cells, lists) = (cells.to_mut(), self.list_indexes(contest));
            let longest = lists.iter().map(|list| lists.iter().filter(|other| *other == list).count()).max();
            cells.options.extend(self.list_names(contest).into_iter().map(|list| named(list.to_owned())));
            (cells.min, cells.max) = (1, longest.unwrap_or(0) as u16 + 1);
        }
        cells
    }

    /// Returns the bounds on a ballot's cells, in the order in which a secret ballot proves them. They are in addition to the
    /// [cells'](Self::cells) `min` and `max`, and to [`Bylaws::total_points`].
    #[must_use]
    pub fn bounds(&self, contest: &Contest) -> Vec<Bound> {
        let options = contest.options.len() as u16;
        let sum = |plus: Vec<u16>, most: u16| Bound { plus, minus: Vec::new(), most };
        if self.ballot.is_yes_no() {
            let yes_votes = (contest.max < options).then(|| sum((0..options).collect(), contest.max));
            (0..options).map(|option| sum(vec![option, options + option], 1)).chain(yes_votes).collect()
        } else if self.ballot == BallotKind::StrikeOuts {
            let one_list = sum((options..).take(self.list_names(contest).len()).collect(), 1);
            let on_the_list = |(option, list): (u16, u16)| Bound { plus: vec![options + list], minus: vec![option], most: 1 };
            (0..).zip(self.list_indexes(contest)).map(on_the_list).chain([one_list]).collect()
        } else {
            Vec::new()
        }
    }

    /// Returns the [bounds](Self::bounds) and then the one on the total of points: all that a ballot in the clear must meet.
    #[must_use]
    pub fn all_bounds(&self, contest: &Contest) -> Vec<Bound> {
        let total = |most| Bound { plus: (0..contest.options.len() as u16).collect(), minus: Vec::new(), most };
        self.bounds(contest).into_iter().chain(self.total_points.map(total)).collect()
    }

    /// Returns the index of each option's list among the [lists](Self::list_names), where the options are people.
    #[must_use]
    pub fn list_indexes(&self, contest: &Contest) -> Vec<u16> {
        let lists = self.list_names(contest);
        let index = |option: &ContestOption| {
            let list = self.list_of(self.labels_of(&option.name)?)?;
            lists.iter().position(|name| *name == list)
        };
        contest.options.iter().map(|option| index(option).unwrap_or(0) as u16).collect()
    }
}
