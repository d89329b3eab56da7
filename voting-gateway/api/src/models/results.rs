//! Election results.

use std::num::TryFromIntError;

use serde::{Deserialize, Serialize};
use voting_core::count::{Roll, Verdict};
use voting_core::tally;

use super::fields::mirror;

/// A candidate with votes.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct CandidateResult {
    /// `contest-option`.
    pub id: String,
    /// Index of the contest, from 0.
    #[serde(default, skip_serializing)]
    pub contest: u16,
    /// Name.
    pub name: String,
    /// The direct sum from the ballots: weighted votes, scores or first preferences.
    pub votes: u64,
    /// `votes` as a percentage of the contest's `share_of`, with one decimal. Null if shares do not apply.
    #[cfg_attr(feature = "openapi", oai(nullable))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share: Option<String>,
    /// The figure that decides under the count method, with the method's decimals: votes, points, or votes held after the last
    /// round. Null until the result is final.
    #[cfg_attr(feature = "openapi", oai(nullable))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<String>,
    /// Whether the candidate is elected. Provisional until the result is final.
    #[serde(default)]
    pub elected: bool,
    /// Seats won: 1 for a candidate elected, any number for a list.
    #[serde(default)]
    pub seats: u16,
}

impl CandidateResult {
    /// Returns the option's index in its contest, or `None` if the id is malformed.
    #[must_use]
    pub fn index(&self) -> Option<u16> {
        self.id.rsplit_once('-')?.1.parse().ok()
    }
}

/// One step of a count, and the totals after it. Amounts have the count method's decimals.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct RoundModel {
    /// first, surplus, exclude, adjust, fill or seat.
    pub step: String,
    /// Indexes of the options that the step affects.
    #[serde(default)]
    pub options: Vec<u16>,
    /// For a surplus: the transfer value of each vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// For a list seat: the divisor of the list's votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub divisor: Option<u64>,
    /// Per option, votes held after the step.
    pub votes: Vec<String>,
    /// Votes on ballots that have no preference left.
    pub exhausted: String,
    /// Votes lost by rounding.
    pub lost: String,
    /// Votes needed to be elected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quota: Option<String>,
    /// Per option, the share of each vote that it keeps (Meek).
    #[serde(default)]
    pub keep: Vec<String>,
    /// Indexes of the options elected after this step.
    #[serde(default)]
    pub elected: Vec<u16>,
}

/// A tie, and how it was decided.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
pub struct TieModel {
    /// Round, from 0.
    pub round: u32,
    /// election, exclusion, surplus or order.
    pub purpose: String,
    /// Indexes of the tied options.
    pub options: Vec<u16>,
    /// Indexes of the chosen options, in order.
    pub picked: Vec<u16>,
    /// The tie-breaker: earlier-round, lot, order, or more-votes between lists. Under a contest's own rules it can also be
    /// person or rule. The value fails means that no tied option wins.
    pub by: String,
    /// The earlier round that decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decided_in: Option<u32>,
}

/// Pairwise comparisons of the options.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct PairsModel {
    /// Per option, the weight of the ballots that prefer it to each other one.
    pub preferences: Vec<Vec<u64>>,
    /// Schulze: strengths of the strongest paths; otherwise empty.
    pub paths: Vec<Vec<u64>>,
    /// Ranked pairs: victories locked in, strongest first; otherwise empty.
    pub locked: Vec<Vec<u16>>,
}

/// The thresholds of a contest in figures.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct VerdictModel {
    /// The fewest votes that reach the majority. Null if that depends on the weight of the roll, and the weight is unknown.
    #[cfg_attr(feature = "openapi", oai(nullable))]
    pub needed: Option<u64>,
    /// The turnout quorum: a number of ballots, or a weight.
    pub quorum: u64,
    /// The turnout, in the same unit as `quorum`. Includes blank ballots.
    pub cast: u64,
    /// The former name of `cast`.
    pub ballots: u64,
}

impl TryFrom<&Verdict> for VerdictModel {
    type Error = TryFromIntError;

    fn try_from(&Verdict { needed, quorum, ballots }: &Verdict) -> Result<Self, TryFromIntError> {
        Ok(Self { needed: needed.map(u64::try_from).transpose()?, quorum, cast: ballots, ballots })
    }
}

/// The outcome of a contest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "snake_case"))]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// A candidate is elected, or an answer has won.
    Elected,
    /// The turnout is too low.
    NoQuorum,
    /// No option has the required majority.
    NoMajority,
    /// The leading options are tied.
    Tied,
    /// No option received a vote.
    NoVotes,
}

mirror!(Decision, tally::Decision: Elected, NoQuorum, NoMajority, Tied, NoVotes);

/// The size of a roll.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct RollModel {
    /// Number of voters.
    pub voters: u64,
    /// Their total weight. Omitted if the ledger does not record it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weight: Option<u64>,
}

impl From<RollModel> for Roll {
    fn from(RollModel { voters, weight }: RollModel) -> Self {
        Self { voters, weight }
    }
}

/// One recorded vote of an open election. It never names a person.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct VoteRecord {
    /// The election.
    pub election_id: String,
    /// `contest-option`, or `contest-blank`. Under a contest's own rules, it can also be `contest-no:option` for a no, or
    /// `contest-list:index` for the list whose people the voter could strike out.
    pub candidate_id: String,
    /// When it was recorded.
    pub timestamp: String,
    /// The voter's pseudonym.
    pub voter_id: String,
    /// The rank given, from 1; options with the same rank are equal.
    pub rank: Option<u16>,
    /// The score given.
    pub score: Option<u16>,
}
