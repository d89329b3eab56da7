//! The parts of the benchmark of whole voters: what the voters cast, how many they are, and how fast they arrive.

use serde::Serialize;
use voting_client::{Choice, Question};
use voting_core::election::CountMethodId;

const OPTIONS: [&str; 5] = ["Ada", "Bob", "Cleo", "Dan", "Eve"];
/// Voters a second in a trickle.
const TRICKLE_RATE: u32 = 5;
/// Voters a second in the steady rows.
pub const STEADY_RATE: u32 = 50;

/// What a sealed ballot holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// One mark of five. The ballots are summed.
    Summed,
    /// A ranking of five. The ballots are mixed.
    Ranked,
}

/// One row of the benchmark. Ballots are summed unless the name says otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum VoterPart {
    /// A tenth of the voters, at 5 a second.
    Trickle,
    /// All voters, at 50 a second.
    Steady,
    /// All voters, as fast as the server takes them.
    Burst,
    /// Like [`Self::Trickle`], with rankings.
    RankedTrickle,
    /// Like [`Self::Steady`], with rankings.
    RankedSteady,
    /// Like [`Self::Burst`], with rankings.
    RankedBurst,
    /// A burst of ten times as many voters.
    LargeBurst,
}

impl VoterPart {
    /// Every part, in the order in which [`Bench::voters`](crate::Bench::voters) measures them.
    pub const ALL: &[Self] =
        &[Self::Trickle, Self::Steady, Self::Burst, Self::RankedTrickle, Self::RankedSteady, Self::RankedBurst, Self::LargeBurst];

    /// Its name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Trickle => "trickle",
            Self::Steady => "steady",
            Self::Burst => "burst",
            Self::RankedTrickle => "ranked-trickle",
            Self::RankedSteady => "ranked-steady",
            Self::RankedBurst => "ranked-burst",
            Self::LargeBurst => "large-burst",
        }
    }

    /// Returns the form of its ballots, its arrivals per second, and its number of voters.
    pub(crate) fn load(self, voters: usize) -> (Form, Option<u32>, usize) {
        match self {
            Self::Trickle => (Form::Summed, Some(TRICKLE_RATE), voters.div_ceil(10)),
            Self::Steady => (Form::Summed, Some(STEADY_RATE), voters),
            Self::Burst => (Form::Summed, None, voters),
            Self::RankedTrickle => (Form::Ranked, Some(TRICKLE_RATE), voters.div_ceil(10)),
            Self::RankedSteady => (Form::Ranked, Some(STEADY_RATE), voters),
            Self::RankedBurst => (Form::Ranked, None, voters),
            Self::LargeBurst => (Form::Summed, None, 10 * voters),
        }
    }
}

impl Form {
    pub(crate) fn question(self) -> Question {
        match self {
            Self::Summed => Question::choose_one("Who?", OPTIONS),
            Self::Ranked => Question::new("Who?", CountMethodId::InstantRunoff, OPTIONS),
        }
    }

    pub(crate) fn choice(self, voter: usize) -> Choice {
        let first = voter % OPTIONS.len();
        match self {
            Self::Summed => Choice::one(OPTIONS[first]),
            Self::Ranked => Choice::ranked(OPTIONS.into_iter().cycle().skip(first).take(OPTIONS.len())),
        }
    }
}
