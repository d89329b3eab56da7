//! Count methods: pure functions from ballots to an [`Outcome`], without floating point.
//!
//! ```text
//!  rankings ──Profile (gaps, equals, withdrawn)──▶ RankedMethod ──▶ Outcome (rounds, ties, seats)
//!  votes, approvals, scores ──▶ Sums ────────────▶ SumMethod ─────▶
//!                   Settings ─────┴───────────────────┘
//! ```
//!
//! [`CountMethodId`] lists the methods, and docs/counting.md states their rules and sources. Where a rule leaves a choice open,
//! a reproducible [`Lot`] decides.

mod amount;
mod compatibility;
mod lot;
mod majority;
mod methods;
mod outcome;
mod pairwise;
mod piles;
mod profile;
mod question;
mod settings;
mod share;
mod statutes;
pub(crate) mod thresholds;
mod ties;
mod traits;

pub use amount::{Amount, ParseAmountError};
pub use compatibility::SettingsError;
pub use lot::Lot;
pub use majority::{Participation, Roll, Verdict};
pub use methods::*;
pub use outcome::{Outcome, Pairs, Round, Step, Tie, TieBreak, TiePurpose};
pub use profile::{Equals, Gaps, Profile};
pub use question::asks_a_question;
pub use settings::{EarlierStages, Overvote, Setting, SettingValueError, Settings, SkippedRanks, Unranked};
pub use share::share;
pub use statutes::{STATUTES, Statute};
pub(crate) use thresholds::is_default;
pub use thresholds::{FlaggedMajority, Majority, QuorumOf, Thresholds, Ties};
pub use traits::{Method, RankedMethod, SumMethod, Sums};

/// The former name of [`FlaggedMajority`].
#[deprecated(note = "renamed to `FlaggedMajority`")]
pub type RulesBeside = FlaggedMajority;
