//! Decides whether voters' weights give away their sealed votes.
//!
//! The ledger shows the weight of every ballot, and the result shows the sums. A choice is *revealed* if it is the same in every
//! way of filling in the ballots that gives those sums. So the check looks for other ways, and calls a contest safe only once it
//! has found, for every voter, a way in which they chose differently. That is a subset-sum problem, so the work is bounded, and
//! [`Exposure::Undecided`] counts as a warning.
//!
//! | file | job |
//! |---|---|
//! | `form` | what a ballot can say |
//! | `parts` | whose sums are known, where conditions ask for further ones |
//! | `sums` | what counts as a revealed choice |
//! | `search` | finds ballots that give the sums |
//! | `rankings` | finds a holder's ballots among decrypted rankings |
//! | `forecast` | tries likely results on a roll, before anybody has voted |

mod forecast;
mod form;
mod parts;
mod rankings;
mod search;
mod sums;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use voting_core::election::Contest;
use voting_core::tally::ContestTally;

pub use form::Form;
use form::limits;
pub use parts::{Classes, Part};
use search::{Effort, Group};
use sums::Sums;

/// With fewer people than this, each can subtract their own votes from the result, and read the other's.
pub const MIN_PEOPLE: u64 = 3;
/// Search steps for one result or one roll. They take a fraction of a second, and a request may be waiting.
const MAX_STEPS: u64 = 4_000_000;

/// The number of voters with each weight and set of audiences.
pub type Entitlements = BTreeMap<(u64, u32), u64>;

/// What the weights tell about individual votes, from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exposure {
    /// Every voter could have chosen differently.
    Hidden,
    /// The search reached its bound.
    Undecided,
    /// At least one voter's choice follows from the sums.
    Revealed,
}

/// The number of voters of each weight.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Weights(BTreeMap<u64, u64>);

impl Extend<u64> for Weights {
    fn extend<I: IntoIterator<Item = u64>>(&mut self, weights: I) {
        for weight in weights.into_iter().filter(|weight| *weight > 0) {
            *self.0.entry(weight).or_default() += 1;
        }
    }
}

impl FromIterator<u64> for Weights {
    fn from_iter<I: IntoIterator<Item = u64>>(weights: I) -> Self {
        let mut all = Self::default();
        all.extend(weights);
        all
    }
}

impl Weights {
    /// Examines each contest of a result. `self` holds the weights of the counted ballots.
    pub fn in_result(&self, forms: &[Form], tallies: &[ContestTally]) -> Vec<Exposure> {
        self.examine(forms, tallies, Exposure::Undecided)
    }

    /// Like [`Self::in_result`], where each weight is that of several ballots that are taken to be alike. If the sums show that
    /// they were not, this has found nothing.
    pub fn as_blocs_in_result(&self, forms: &[Form], tallies: &[ContestTally]) -> Vec<Exposure> {
        self.examine(forms, tallies, Exposure::Hidden)
    }

    fn examine(&self, forms: &[Form], tallies: &[ContestTally], if_impossible: Exposure) -> Vec<Exposure> {
        let (groups, mut effort) = (self.groups(), Effort::new(MAX_STEPS));
        let examine = |(form, tally): (&Form, &ContestTally)| {
            let questions = form.questions(tally).map(|(limits, sums)| Sums::new(&groups, limits, &sums, tally.blank));
            questions.map(|sums| sums.exposure(&mut effort).unwrap_or(if_impossible)).max().unwrap_or(Exposure::Hidden)
        };
        forms.iter().zip(tallies).map(examine).collect()
    }

    /// Examines the results that these contests are likely to have. `self` holds the weights of the roll.
    pub(crate) fn on_roll(&self, contests: &[Contest]) -> Exposure {
        let ballots = contests.iter().map(|contest| (limits(contest), contest.options.len()));
        forecast::exposure(&self.groups(), &forecast::ON_ROLL, ballots, &mut Effort::new(MAX_STEPS))
    }

    /// Like [`Self::on_roll`], for people who are in the hall, and so nearly all vote.
    pub fn in_hall(&self, contest: &Contest) -> Exposure {
        let ballots = std::iter::once((limits(contest), contest.options.len()));
        forecast::exposure(&self.groups(), &forecast::IN_HALL, ballots, &mut Effort::new(MAX_STEPS))
    }

    pub fn voters(&self) -> u64 {
        self.0.values().sum()
    }

    /// The heaviest come first: they have the fewest places to hide, and the light ones can make up any difference.
    fn groups(&self) -> Vec<Group> {
        self.0.iter().rev().map(|(&weight, &voters)| Group { weight, voters }).collect()
    }
}

/// The greatest common divisor. A 0 leaves the other number as it is.
pub fn gcd(mut one: u64, mut other: u64) -> u64 {
    while other != 0 {
        (one, other) = (other, one % other);
    }
    one
}
