//! Election results.

use poem_openapi::{Enum, Object};
use serde_json::Value;
use voting_core::tally;

use super::{Method, WithdrawalModel};

/// A candidate with votes.
#[derive(Debug, Object)]
pub struct CandidateResult {
    /// `contest-option`.
    pub id: String,
    /// Index of the contest, from 0.
    pub contest: u16,
    /// Name.
    pub name: String,
    /// The direct sum from the ballots: weighted votes, scores or first preferences.
    pub votes: u64,
    /// The figure that decides under the count method, with the method's decimals: votes, points, or votes held after the last
    /// round. Present when the result is final.
    pub total: Option<String>,
    /// Whether the candidate is elected. Provisional until the result is final.
    pub elected: bool,
    /// Seats won: 1 for a candidate elected, any number for a list.
    pub seats: u16,
    /// `votes` as a percentage of the contest's `share_of`, with one decimal. Null if shares do not apply.
    pub share: Option<String>,
}

/// One step of a count, and the totals after it. Amounts have the count method's decimals.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct RoundModel {
    /// first, surplus, exclude, adjust, fill or seat.
    pub step: String,
    /// Indexes of the options that the step affects.
    pub options: Vec<u16>,
    /// For a surplus: the transfer value of each vote.
    pub value: Option<String>,
    /// For a list seat: the divisor of the list's votes.
    pub divisor: Option<u64>,
    /// Per option, votes held after the step.
    pub votes: Vec<String>,
    /// Votes on ballots that have no preference left.
    pub exhausted: String,
    /// Votes lost by rounding.
    pub lost: String,
    /// Votes needed to be elected.
    pub quota: Option<String>,
    /// Per option, the share of each vote that it keeps (Meek).
    pub keep: Vec<String>,
    /// Indexes of the options elected after this step.
    pub elected: Vec<u16>,
}

/// A tie, and how it was decided.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct TieModel {
    /// Round, from 0.
    pub round: u32,
    /// election, exclusion, surplus or order.
    pub purpose: String,
    /// Indexes of the tied options.
    pub options: Vec<u16>,
    /// Indexes of the chosen options, in order.
    pub picked: Vec<u16>,
    /// The tie-breaker: earlier-round, lot or order. The value fails means that no tied option wins.
    pub by: String,
    /// The earlier round that decided.
    pub decided_in: Option<u32>,
}

/// Pairwise comparisons of the options.
#[derive(Debug, Object)]
pub struct PairsModel {
    /// Per option, the weight of the ballots that prefer it to each other one.
    pub preferences: Vec<Vec<u64>>,
    /// Schulze: strengths of the strongest paths; otherwise empty.
    pub paths: Vec<Vec<u64>>,
    /// Ranked pairs: victories locked in, strongest first; otherwise empty.
    pub locked: Vec<Vec<u16>>,
}

/// Result of one contest.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct ContestResult {
    /// The question.
    pub title: String,
    /// The count method.
    pub method: Method,
    /// Number of seats to fill.
    pub seats: u16,
    /// The options, best first. Withdrawn options come last.
    pub options: Vec<CandidateResult>,
    /// Number of ballots counted.
    pub ballots: u64,
    /// Total weight of the ballots.
    pub weight: u64,
    /// Weight of the blank ballots.
    pub blank: u64,
    /// Weight of the ballots that select fewer options than allowed.
    pub undervotes: u64,
    /// Indexes of the options between which a lot decided.
    pub decided_by_lot: Vec<u16>,
    /// The steps of the count. Empty unless the method has rounds and the result is final.
    pub rounds: Vec<RoundModel>,
    /// Pairwise comparisons, if the method uses them.
    pub pairs: Option<PairsModel>,
    /// Every tie.
    pub ties: Vec<TieModel>,
    /// The thresholds in figures: the votes `needed` to win, the turnout `quorum`, and the actual turnout, `cast`.
    pub verdict: Option<Value>,
    /// The outcome of the contest. Omitted until the result is final.
    pub decision: Option<Decision>,
    /// The number of votes that equals 100 % under the majority rule. Omitted if shares do not apply, as with rankings.
    pub share_of: Option<u64>,
    /// The roll that the turnout quorum refers to.
    pub roll: RollModel,
}

/// The outcome of a contest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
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

impl From<tally::Decision> for Decision {
    fn from(decision: tally::Decision) -> Self {
        match decision {
            tally::Decision::Elected => Self::Elected,
            tally::Decision::NoQuorum => Self::NoQuorum,
            tally::Decision::NoMajority => Self::NoMajority,
            tally::Decision::Tied => Self::Tied,
            tally::Decision::NoVotes => Self::NoVotes,
        }
    }
}

/// The size of a roll.
#[derive(Debug, Clone, Copy, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct RollModel {
    /// Number of voters.
    pub voters: u64,
    /// Their total weight. Omitted if the ledger does not record it.
    pub weight: Option<u64>,
}

/// One recorded vote of an open election. It never names a person.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VoteRecord {
    /// The election.
    pub election_id: String,
    /// `contest-option`, or `contest-blank`.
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

/// Result of an election.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct ElectionResult {
    /// The election.
    pub election_id: String,
    /// All candidates, most votes first within each contest.
    pub candidates: Vec<CandidateResult>,
    /// The votes of the requested number of counted ballots, one for each mark.
    pub votes: Vec<VoteRecord>,
    /// Pass this as `votes_after` to get the next votes.
    pub votes_next: Option<String>,
    /// Number of voters whose ballot counts.
    pub total_votes: u64,
    /// The election's phase.
    pub phase: String,
    /// Whether the authorities have certified the count.
    #[oai(rename = "final")]
    pub is_final: bool,
    /// Digest of the certified report.
    pub report: Option<String>,
    /// The seed for breaking ties by lot: the hash of the block that closed the election.
    pub lot_seed: Option<String>,
    /// One result per contest.
    pub contests: Vec<ContestResult>,
    /// Options withdrawn after the election was published. Votes for them count for nobody.
    pub withdrawals: Vec<WithdrawalModel>,
}
