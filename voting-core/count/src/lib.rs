//! Counts ballots by plurality, approval, score, instant runoff, STV, Condorcet, Borda and party-list methods, without floating
//! point.
//!
//! ```
//! use voting_count::{BallotBox, CountMethodId, Seats};
//!
//! let mut ballots = BallotBox::new(["Ada", "Bob", "Cyd"]);
//! ballots.add_ranking(4, ["Ada"])?;
//! ballots.add_ranking(3, ["Bob", "Cyd"])?;
//! ballots.add_ranking(2, ["Cyd", "Bob"])?;
//!
//! let count = voting_count::count(&ballots, CountMethodId::InstantRunoff, Seats(1))?;
//! assert_eq!(count.elected(), ["Bob"]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`count`] uses a method's defaults; [`BallotBox::count`] takes [`Rules`] with settings, statutes, majorities and quorums. The
//! [`Count`] has every round and every tie. The crate `voting-ballot-files` reads ballots from files and writes reports.
//!
//! [`BallotBox::count_under`] adds an organisation's own [`bylaws`]: conditions, limits on who wins together, people on lists, and a
//! chain for ties.
//!
//! Each method is a pure function:
//!
//! ```text
//!  rankings ──Profile (gaps, equals, withdrawn)──▶ RankedMethod ──▶ Outcome (rounds, ties, seats)
//!  votes, approvals, scores ──▶ Sums ────────────▶ SumMethod ─────▶
//!                   Settings ─────┴───────────────────┘
//! ```
//!
//! [`CountMethodId`] lists the methods, and docs/reference/counting.md states their rules and sources. Where a rule leaves a choice open,
//! a reproducible [`Lot`] decides.

mod amount;
mod ballot_box;
mod ballots;
mod by_edition;
pub mod bylaws;
mod cause;
mod chain;
mod comparison;
mod compatibility;
mod contest;
mod copies;
mod deciding_lot;
mod decision;
mod deprecated;
mod digest;
mod edition;
mod english;
mod error;
pub mod findings;
mod former;
mod hex_id;
mod ledger;
mod limits;
mod list_ties;
mod lot;
mod majority;
mod methods;
mod names;
mod order;
mod outcome;
mod pairwise;
mod piles;
mod pipeline;
mod precedence;
mod profile;
mod question;
pub mod ranking;
mod required;
mod result;
mod role;
mod rules;
pub mod sentences;
mod settings;
mod share;
mod share_text;
mod sides;
mod sorting;
mod statutes;
mod tabulate;
pub mod text;
mod thresholds;
mod ties;
mod traits;
pub mod working;

pub use amount::{Amount, ParseAmountError};
pub use ballot_box::{AddError, BallotBox};
pub use ballots::{Ballots, RankedBallot, ScoreBallot};
pub use comparison::Comparison;
pub use compatibility::SettingsError;
pub use contest::{Contest, ContestOption};
pub use decision::Decision;
pub use digest::Digest;
pub use edition::Edition;
pub use error::RulesError;
pub use hex_id::ParseIdError;
pub use limits::{MAX_OPTIONS, MAX_RANKED_OPTIONS, MAX_SCORE, MAX_TITLE_BYTES};
pub use list_ties::ListTie;
pub use lot::Lot;
pub use majority::{Participation, Roll, Verdict};
pub use methods::*;
pub use order::Order;
pub use outcome::{Outcome, Pairs, Round, Step, Tie, TieBreak, TiePurpose};
pub use profile::{Equals, Gaps, Profile};
pub use question::asks_a_question;
pub use required::{MAX_DENOMINATOR, MajorityBase, MajorityError, RequiredMajority};
pub use result::{Count, Totals};
pub use role::Role;
pub use rules::{Rules, Seed};
pub use settings::{EarlierStages, Overvote, Setting, SettingValueError, Settings, SkippedRanks, Unranked};
pub use share::share;
pub use statutes::{STATUTES, Statute};
pub use tabulate::{Seats, count};
pub use thresholds::{FlaggedMajority, Majority, QuorumOf, Thresholds, Ties};
pub use traits::{Method, RankedMethod, SumMethod, Sums};

/// For the project's own crates only. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::bylaws::bar::MAX_TERM;
    pub use crate::bylaws::check::MAX_ITEMS;
    pub use crate::bylaws::omitted::{check_omitted, is_omitted, leaves_open, none_of};
    pub use crate::cause::{Cause, Message};
    #[allow(deprecated, reason = "voting-core exports it under its released path")]
    pub use crate::deprecated::CountError;
    pub use crate::digest::tag_prefix;
    pub use crate::former::Procedure;
    pub use crate::hex_id::{from_hex, to_hex};
    pub use crate::ledger::{CountsTally, FirstPreference};
    pub use crate::majority::Turnout;
    pub use crate::pipeline::{
        Choice, Contender, Counted, Crowd, Figures, OfficeHolder, Question, QuestionRules, Seating, TieOutlook,
    };
    pub use crate::question::{ABSTAINING, ABSTENTIONS, NO, NONE_OF_THESE, YES};
    pub use crate::sentences::spelling::may_be_same_value;
    pub use crate::sides::Sides;
    pub use crate::sorting::SharedSort;
}

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
