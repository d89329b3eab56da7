//! An election's result.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use voting_core::count::Verdict;
use voting_core::election::Phase;
use voting_core::{Digest, ElectionId};

use crate::live::LiveContestTally;
use crate::models::declare::{complete, each, with_views};
use crate::models::fields::{InvalidField, invalid_as_default, is_default, parse, sorted_keys, valid, valid_option};
use crate::models::{
    CandidateResult, CountedBy, Decision, DecisionModel, MajorityModel, Method, PairsModel, PaperShare, PostWithoutVote,
    QuestionOutcome, ResultAccount, RollModel, RollUnits, RoundModel, TieModel, UnopenedBallots, VoteRecord, WithdrawalModel,
};

with_views! {
    /// Result of an election.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct ElectionResult {
        /// The election.
        #[serde(deserialize_with = "valid::<ElectionId, _>")]
        pub election_id: String,
        /// All candidates, most votes first within each contest.
        #[serde(default, skip_serializing)]
        pub candidates: Vec<CandidateResult>,
        /// The votes of the requested number of counted ballots, one for each mark.
        #[serde(default, skip_serializing)]
        pub votes: Vec<VoteRecord>,
        /// Pass this as `votes_after` to get the next votes.
        #[serde(skip_serializing)]
        pub votes_next: Option<String>,
        /// The election's phase.
        #[serde(deserialize_with = "valid::<Phase, _>")]
        pub phase: String,
        /// Whether the authorities have certified the count. The result may still be held back: it is public once `phase` is `published`.
        #[cfg_attr(feature = "openapi", oai(rename = "final"))]
        #[serde(rename = "final", default)]
        pub is_final: bool,
        /// Number of voters whose ballot counts, online or on paper.
        #[serde(default)]
        pub total_votes: u64,
        /// Digest of the certified report.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "valid_option::<Digest, _>")]
        pub report: Option<String>,
        /// The seed for breaking ties by lot: the hash of the block that closed the election.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "valid_option::<Digest, _>")]
        pub lot_seed: Option<String>,
        /// One result per contest.
        pub contests: Vec<ContestResult> => each,
        /// Options withdrawn after the election was published. Votes for them count for nobody.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub withdrawals: Vec<WithdrawalModel>,
        /// The contests whose paper is counted without their few online ballots, or would be if it were settled now. Omitted if
        /// there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub unopened: Vec<UnopenedBallots>,
        /// What stands now on each contest, also after a casting vote, a run-off or a repeat. Show it before the `accounts`, which tell
        /// only what this election's ballots gave. Omitted until the count is certified, and by older gateways.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        added pub outcomes: Vec<QuestionOutcome>,
        /// The posts that were filled, or stayed vacant, when nominations closed. Show them with the `outcomes`. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        added pub posts_without_vote: Vec<PostWithoutVote>,
        /// What each contest decided, and why. Omitted by older gateways.
        // It is read as empty if it has a word that this version does not know. A client then works the accounts out itself.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, deserialize_with = "invalid_as_default")]
        added pub accounts: Vec<ResultAccount>,
        /// The chair's casting votes on the ties of a meeting's vote. They are the chair's word, and change neither the figures nor the
        /// `accounts`. The `outcomes` include them. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        added pub casting_votes: Vec<DecisionModel>,
        /// The number of voters who had a ballot replaced by one from another device. Omitted if there are none, before the count is
        /// certified, and on the live channel.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_elsewhere: Option<u64>,
        /// What the weights stand for. In JSON, its fields stand beside the others.
        #[cfg_attr(feature = "openapi", oai(flatten))]
        #[serde(flatten)]
        added pub units: RollUnits,
    }

    /// Result of one contest.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ContestResult {
        /// The question.
        pub title: String,
        /// The count method, unless there is a `counted_by`. Then it only says how a ballot was filled in.
        pub method: Method,
        /// The method that counted, if the contest's own rules name one.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub counted_by: Option<CountedBy>,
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
        #[serde(default, skip_serializing)]
        pub undervotes: u64,
        /// Indexes of the options between which a lot decided.
        #[serde(default)]
        pub decided_by_lot: Vec<u16>,
        /// The steps of the count. Empty unless the method has rounds and the result is final.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub rounds: Vec<RoundModel>,
        /// Pairwise comparisons, if the method uses them.
        #[serde(skip_serializing_if = "Option::is_none", serialize_with = "sorted_keys")]
        pub pairs: Option<PairsModel>,
        /// Every tie. One between lists whose people are the options is only in the `findings` of its account.
        #[serde(default, skip_serializing_if = "Vec::is_empty", serialize_with = "sorted_keys")]
        pub ties: Vec<TieModel>,
        /// The thresholds in figures: the votes `needed` to win, the turnout `quorum`, and the actual turnout, `cast`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub verdict: Option<Value>,
        /// The outcome of the count. Omitted until the result is final. A rejected motion is `elected` too, because *Against* has won:
        /// the `verdict` in the result's `accounts` says `carried` or `rejected`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub decision: Option<Decision>,
        /// The number of votes that equals 100 % under the majority rule. Omitted if shares do not apply, as with rankings.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub share_of: Option<u64>,
        /// The voters who may answer this question, with their weight in it. The turnout quorum refers to them.
        #[serde(default, skip_serializing_if = "is_default")]
        pub roll: RollModel,
        /// The majority that a winner needs. Omitted if the most votes win.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub required_majority: Option<MajorityModel>,
        /// Present if this is a motion. It is carried exactly if the option with index 0 is elected.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub motion: Option<bool>,
        /// Index of the option that means "re-open nominations". Its `seats` stay vacant.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub reopen: Option<u16>,
        /// Present if every voter had one vote here, whatever their weight.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub by_head: Option<bool>,
        /// The name of those who could answer. Omitted if everyone could.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub audience: Option<String>,
        /// Present if so few answered that their ballots were not decrypted. Nobody is then elected.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub withheld: Option<bool>,
        /// The part of the figures that rests on the tellers' word. Omitted if there is none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub paper: Option<PaperShare>,
    }
}

impl ElectionResult {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }

    /// Parses the seed for lots.
    pub fn lot_seed(&self) -> Result<Option<Digest>, InvalidField> {
        parse("lot_seed", &self.lot_seed)
    }
}

impl released::ElectionResult {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }

    /// Parses the seed for lots.
    pub fn lot_seed(&self) -> Result<Option<Digest>, InvalidField> {
        parse("lot_seed", &self.lot_seed)
    }
}

complete! {
    /// The `tally` event: the running sums of an election.
    #[derive(Debug, Clone, Default, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct LiveTally {
        /// Time of the block.
        pub at: String,
        /// Number of voters whose ballot counts.
        pub total_votes: u64,
        /// The sums of each contest, in the order of the definition.
        pub contests: Vec<LiveContestTally>,
        /// How each contest stands. Omitted by older gateways.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default, deserialize_with = "invalid_as_default")]
        pub accounts: Vec<ResultAccount>,
    }
}

impl ContestResult {
    /// Creates a result without options or figures.
    #[must_use]
    pub fn new(title: String, method: Method) -> Self {
        Self {
            title,
            method,
            counted_by: None,
            seats: 0,
            options: Vec::new(),
            ballots: 0,
            weight: 0,
            blank: 0,
            undervotes: 0,
            decided_by_lot: Vec::new(),
            rounds: Vec::new(),
            pairs: None,
            ties: Vec::new(),
            verdict: None,
            decision: None,
            share_of: None,
            roll: RollModel::default(),
            required_majority: None,
            motion: None,
            reopen: None,
            by_head: None,
            audience: None,
            withheld: None,
            paper: None,
        }
    }

    /// Returns the thresholds in figures, if they are present and well formed.
    #[must_use]
    pub fn verdict(&self) -> Option<Verdict> {
        let number = |field: &str| self.verdict.as_ref()?.get(field)?.as_u64();
        let ballots = number("cast").or_else(|| number("ballots"))?; // older gateways send only `ballots`
        Some(Verdict { needed: number("needed").map(u128::from), quorum: number("quorum")?, ballots })
    }
}

impl released::ContestResult {
    /// Returns the thresholds in figures, if they are present and well formed.
    #[must_use]
    pub fn verdict(&self) -> Option<Verdict> {
        let number = |field: &str| self.verdict.as_ref()?.get(field)?.as_u64();
        let ballots = number("cast").or_else(|| number("ballots"))?; // older gateways send only `ballots`
        Some(Verdict { needed: number("needed").map(u128::from), quorum: number("quorum")?, ballots })
    }
}

complete! {
    /// The ballots of one question and its rules, as files for `voting count`.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct BallotExport {
        /// The text of the file of ballots. Names are those that the ballots had, without corrections.
        pub ballots: String,
        /// Its format: `blt`, or `csv` where BLT cannot hold the ballots.
        pub format: String,
        /// The text of the rules file, in TOML. It begins with a comment that has the command to count with, or says why there is none.
        pub rules: String,
        /// Those who have withdrawn, if the file cannot mark them. A count must be told of them, or it may elect one.
        pub withdrawn: Vec<String>,
        /// Why a count of these files may not give the certified result, even with that command. In English.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        pub caveat: Option<String>,
    }
}
