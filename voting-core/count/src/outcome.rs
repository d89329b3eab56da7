//! The outcome of a count, round by round, in a form that anyone can check.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::Amount;

/// The outcome of counting one contest. It refers to options by index.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Outcome {
    /// Per option, the deciding figure: votes, points, or the votes held at the end.
    pub totals: Vec<Amount>,
    /// All options but the withdrawn, best first: those elected in the order of their election, then the others.
    pub order: Vec<u16>,
    /// Per option, seats won.
    pub seats: Vec<u16>,
    /// The rounds; empty if the method has none.
    pub rounds: Vec<Round>,
    /// The pairwise comparisons, if the method makes them.
    pub pairs: Option<Pairs>,
    /// Every tie, in the order in which it was decided, except the [ties between lists](Self::list_ties) that more votes broke.
    pub ties: Vec<Tie>,
}

impl Outcome {
    /// The options elected, in the order of their election.
    pub fn elected(&self) -> impl Iterator<Item = u16> + '_ {
        self.order.iter().copied().filter(|option| self.seats.get(usize::from(*option)).is_some_and(|seats| *seats > 0))
    }
}

/// One step of a count, and the state after it.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Round {
    /// The action taken.
    pub step: Step,
    /// Per option, votes held after the step.
    pub votes: Vec<Amount>,
    /// Total votes of the ballots that have no continuing preference.
    pub exhausted: Amount,
    /// Total votes lost by rounding.
    pub lost: Amount,
    /// Votes needed to be elected, if the method has a quota.
    pub quota: Option<Amount>,
    /// Per option, the share of each vote that it keeps; empty except for Meek's method.
    pub keep: Vec<Amount>,
    /// Options elected after this step, in this order.
    pub elected: Vec<u16>,
}

/// The action taken in a round.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", tag = "kind")]
pub enum Step {
    /// Every ballot goes to its first preference.
    First,
    /// An elected option's votes above the quota are transferred.
    Surplus {
        /// The elected option.
        option: u16,
        /// The transfer value: per ballot, or as a share of the ballot's previous value, depending on the rule.
        value: Amount,
    },
    /// Options are excluded, and their votes are transferred.
    Exclude {
        /// The excluded options.
        options: Vec<u16>,
    },
    /// The shares that elected options keep were adjusted until nobody has a surplus.
    Adjust,
    /// The remaining options get the remaining seats.
    Fill,
    /// One seat of a proportional allocation.
    Seat {
        /// The list that gets the seat.
        option: u16,
        /// The list's votes.
        votes: u64,
        /// The divisor of its average.
        divisor: u64,
    },
}

/// A tie between options, and how it was broken.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Tie {
    /// Index of the round in which it occurred; 0 if the count has no rounds.
    pub round: u32,
    /// The decision that depended on it.
    pub purpose: TiePurpose,
    /// The options with equal votes, ascending. [`Tie::after_earlier_stages`] gives those that a lot chose between.
    pub options: Vec<u16>,
    /// The options picked, in order.
    pub picked: Vec<u16>,
    /// The rule that broke it.
    pub by: TieBreak,
}

/// The decision that depends on a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TiePurpose {
    /// Which option is elected, or which victory is locked in first.
    Election,
    /// Which option is excluded.
    Exclusion,
    /// Which surplus is transferred first.
    Surplus,
    /// Only the order of the result; no seat depends on it.
    Order,
}

/// The rule that broke a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", tag = "kind", content = "round")]
pub enum TieBreak {
    /// The earlier round that left only one of the options, by index.
    EarlierRound(u32),
    /// The lot.
    Lot,
    /// The tie was not broken: ties fail in this contest, so no option is picked.
    Fails,
    /// An order drawn before the count.
    Order,
}

/// Pairwise comparisons of n options. The cell for `a` against `b` has the index `a · n + b`.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Pairs {
    /// Weight of the ballots that prefer `a` to `b`.
    pub preferences: Vec<u64>,
    /// Schulze: strength of the strongest path; empty for other methods.
    pub paths: Vec<u64>,
    /// Ranked pairs: victories locked in, strongest first; empty for other methods.
    pub locked: Vec<(u16, u16)>,
}
