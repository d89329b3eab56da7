//! The steps that break a tie.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::{Bylaws, FurtherMethod};
use crate::{Contest, EarlierStages, Settings, TiePurpose, Ties};

/// One step of the chain for ties. Those whom it does not separate go on to the next.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TieStep {
    /// The votes in earlier stages of the count, the latest first.
    EarlierStages,
    /// The votes in earlier stages, from the first on.
    FirstStages,
    /// More votes: a list's own, yes votes, or first preferences.
    MoreVotes,
    /// Beating more of the other options, head to head or by the method's own comparison.
    BeatsMore,
    /// The lowest value of this label, such as the earliest date of birth. A list has that of its next person.
    Lowest(String),
    /// The order in which the options are listed.
    Listed,
    /// A lot.
    Lot,
    /// Nothing: none of them wins, and the count ends there.
    Fail,
    /// The count waits for a [`TieDecision`].
    Person,
    /// The contest's [tie order](Settings::tie_order), whose first is picked for election and for exclusion alike.
    DrawnOrder,
}

impl TieStep {
    /// Whether no tie can get past it.
    #[must_use]
    pub const fn is_final(&self) -> bool {
        matches!(self, Self::Listed | Self::Lot | Self::Fail | Self::Person)
    }

    /// States a contest's own rule for ties as a chain. It applies unless the bylaws have one.
    #[must_use]
    pub fn usual(contest: &Contest, settings: &Settings, bylaws: &Bylaws) -> Vec<Self> {
        let has_order = !settings.tie_order.is_empty();
        let default = contest.method.default_earlier_stages(has_order);
        let looks_back = default.is_some_and(|default| settings.earlier_stages.unwrap_or(default) == EarlierStages::Decide);
        let stages = if bylaws.method == Some(FurtherMethod::Ers97) { Self::FirstStages } else { Self::EarlierStages };
        let last = if contest.thresholds.ties() == Ties::Fail { Self::Fail } else { Self::Lot };
        let steps =
            [(bylaws.apportions(contest), Self::MoreVotes), (looks_back, stages), (has_order, Self::DrawnOrder), (true, last)];
        steps.into_iter().filter_map(|(applies, step)| applies.then_some(step)).collect()
    }
}

/// A person's decision on a tie, such as a casting vote or a lot drawn in the room. It holds whenever the same options are tied for
/// the same purpose and number of places.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct TieDecision {
    /// What they are picked for.
    pub purpose: TiePurpose,
    /// The indexes of the options or lists between which it decides, ascending.
    pub among: Vec<u16>,
    /// Those who are picked, in order. In a tie for exclusion, this is who leaves the count.
    pub picked: Vec<u16>,
    /// Who decided and how, in public words: "The chair, by casting vote".
    pub by: String,
}
