//! Count methods: pure functions from ballots to an [`Outcome`], without floating point.
//!
//! ```text
//!  rankings ──Profile (gaps, equals, withdrawn)──▶ RankedMethod ──▶ Outcome (rounds, ties, seats)
//!  votes, approvals, scores ──▶ Sums ────────────▶ SumMethod ─────▶
//!                   Settings ─────┴───────────────────┘
//! ```
//!
//! docs/counting.md states every rule and its source. Where a rule leaves a choice open, a lot decides
//! that anyone can redo: see [`Lot`].

mod amount;
mod borda;
mod gregory;
mod highest_averages;
mod irv;
mod majority;
mod meek;
mod methods;
mod most_votes;
mod outcome;
mod pairwise;
mod piles;
mod profile;
mod question;
mod ranked_pairs;
mod schulze;
mod settings;
mod share;
mod statutes;
pub(crate) mod thresholds;
mod ties;

pub use amount::{Amount, ParseAmountError};
pub use borda::Borda;
pub use gregory::{ScottishStv, WigmStv};
pub use highest_averages::{DHondt, SainteLague};
pub use irv::InstantRunoff;
pub use majority::{Participation, Roll, Verdict};
pub use meek::MeekStv;
pub use methods::{BallotForm, CountMethodId, Method, UnknownMethod};
pub use most_votes::MostVotes;
pub use outcome::{Outcome, Pairs, Round, Step, Tie, TieBreak, TiePurpose};
pub use profile::{Equals, Gaps, Profile};
pub use question::asks_a_question;
pub use ranked_pairs::RankedPairs;
pub use schulze::Schulze;
pub use settings::{EarlierStages, Overvote, Setting, SettingValueError, Settings, SettingsError, SkippedRanks, Unranked};
pub use share::share;
pub use statutes::{STATUTES, Statute};
pub(crate) use thresholds::is_usual;
pub use thresholds::{Majority, QuorumOf, RulesBeside, Thresholds, Ties};

use crate::ids::Digest;

/// A lot that anyone can reproduce: the lowest SHA-256 of seed, contest and option comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lot {
    /// The hash of the block that closed the election, so it is unknown until the last ballot.
    pub seed: Digest,
    /// Index of the contest.
    pub contest: u16,
}

impl Lot {
    /// Returns an option's rank in the lot. A lower rank is elected first and excluded last.
    #[must_use]
    pub fn rank(&self, option: u16) -> Digest {
        Digest::of_parts("voting/lot/v1", &[&self.seed.0, &self.contest.to_le_bytes(), &option.to_le_bytes()])
    }

    /// Sorts options by the lot, the winner first.
    #[must_use]
    pub fn order(&self, options: impl IntoIterator<Item = u16>) -> Vec<u16> {
        let mut order: Vec<u16> = options.into_iter().collect();
        order.sort_by_cached_key(|option| self.rank(*option));
        order
    }
}

/// A count method for rankings.
///
/// Implement [`count`](Self::count) or [`count_with`](Self::count_with): the default of each calls the other.
pub trait RankedMethod: Sync {
    /// How the method treats options that share a rank.
    fn equals(&self) -> Equals;

    /// How the method treats skipped ranks.
    fn gaps(&self) -> Gaps;

    /// Counts with default settings.
    ///
    /// `profile` must be built with [`RankedMethod::equals`] and [`RankedMethod::gaps`], and `seats` is at least 1. If no more
    /// options stand than there are seats, all that the rule allows are elected.
    fn count(&self, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
        self.count_with(&Settings::default(), profile, seats, lot)
    }

    /// Counts with `settings`, which must pass [`Settings::check`] and be those given to [`Profile::read`]. The default
    /// implementation ignores them.
    fn count_with(&self, _settings: &Settings, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
        self.count(profile, seats, lot)
    }
}

/// A count method for sums: votes, approvals or scores per option.
///
/// Implement [`count`](Self::count) or [`count_with`](Self::count_with): the default of each calls the other.
pub trait SumMethod: Sync {
    /// Counts with default settings. `seats` is at least 1.
    fn count(&self, sums: &Sums, seats: u16, lot: Lot) -> Outcome {
        self.count_with(&Settings::default(), sums, seats, lot)
    }

    /// Counts with `settings`, which must pass [`Settings::check`]. The default implementation ignores them.
    fn count_with(&self, _settings: &Settings, sums: &Sums, seats: u16, lot: Lot) -> Outcome {
        self.count(sums, seats, lot)
    }
}

/// The totals of ballots that mark or score options.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sums {
    /// Per option: weight of the ballots that mark it, or sum of the weighted scores.
    pub options: Vec<u64>,
    /// Options that can be elected, ascending: all but the withdrawn.
    pub standing: Vec<u16>,
    /// The highest sum possible: the weight of the ballots that are neither blank nor overvotes, times the highest score if
    /// options are scored.
    pub attainable: u128,
}
