//! What stands now on a question, after all its rounds and the chair's decisions.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::result_account::{MisleadingSides, PlainVerdict, QuestionKind};

/// What stands now on one question, however it was decided. It tells nothing that is held back from the reader.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct QuestionOutcome {
    /// The index of the question, from 0: in the election whose result this is, or else in the item's first vote.
    pub contest: u16,
    /// The question, with its corrections.
    pub title: String,
    /// What its options are.
    pub kind: QuestionKind,
    /// What stands.
    pub verdict: OutcomeVerdict,
    /// What it is waiting for. Omitted if nothing is under way.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awaits: Option<OutcomeWait>,
    /// The number of seats to fill, over all rounds. It includes those that nobody was nominated for. A motion has 0.
    pub seats: u16,
    /// The seats that nobody holds.
    pub open_seats: u16,
    /// The people, lists or answers that have won, over all rounds. A motion has none.
    pub winners: Vec<OutcomeWinner>,
    /// How it came about, the oldest round first.
    pub rounds: Vec<OutcomeRound>,
    /// Present if paper ballots decided a round that stands, and online ballots that stay sealed might have changed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inconclusive: Option<bool>,
    /// Present if ballots decided a motion that was announced with, say, "No" as its first option, which counts in favour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub misleading_sides: Option<MisleadingSides>,
    /// Present if ballots decided a poll, whose outcome reads "Most votes: Pizza".
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poll: Option<bool>,
    /// The outcome in words, for each language of the server, such as `en`.
    pub summary: BTreeMap<String, String>,
    /// Whether there is more to it than the verdict of one count or one decision. If not, that verdict says the same as `summary`.
    pub has_history: bool,
}

impl QuestionOutcome {
    /// Creates the outcome of a question that is undecided and has had no round.
    #[must_use]
    pub const fn new(contest: u16, title: String, kind: QuestionKind) -> Self {
        Self {
            contest,
            title,
            kind,
            verdict: OutcomeVerdict::Undecided,
            awaits: None,
            seats: 0,
            open_seats: 0,
            winners: Vec::new(),
            rounds: Vec::new(),
            inconclusive: None,
            misleading_sides: None,
            poll: None,
            summary: BTreeMap::new(),
            has_history: false,
        }
    }

    /// Returns the summary in a language such as `de`, or else in English.
    #[must_use]
    pub fn summary_in(&self, language: &str) -> &str {
        in_language(&self.summary, language).unwrap_or_default()
    }

    /// Returns the round in which this vote counted ballots on the question.
    #[must_use]
    pub fn round_of(&self, vote: &str) -> Option<&OutcomeRound> {
        self.rounds.iter().find(|round| round.is_ballot() && round.vote.as_deref() == Some(vote))
    }
}

complete! {
    /// A post that left the ballot when nominations closed, because its nominees were unopposed or there were none.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct PostWithoutVote {
        /// The post.
        pub title: String,
        /// Either `elected` or `nobody`.
        pub verdict: OutcomeVerdict,
        /// What the election's description says of it, for readers of each language of the server, such as `en`.
        pub summary: BTreeMap<String, String>,
    }
}

impl PostWithoutVote {
    /// Returns the summary for readers of a language such as `de`, or else for those of English.
    #[must_use]
    pub fn summary_in(&self, language: &str) -> &str {
        in_language(&self.summary, language).unwrap_or_default()
    }
}

/// What stands on a question, in one word.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum OutcomeVerdict {
    /// Nothing is decided. Either it `awaits` something, or it has not been put, or too few voted.
    #[default]
    Undecided,
    /// The motion is carried.
    Carried,
    /// The motion is rejected.
    Rejected,
    /// The `winners` are elected. There may still be `open_seats`.
    Elected,
    /// The winner is an answer, such as yes or no.
    Answered,
    /// Nobody is elected, or no answer has won.
    Nobody,
}

/// What a question is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum OutcomeWait {
    /// A round is set up, open or being counted.
    Vote,
    /// A round is counted, and its result is held back.
    Publication,
    /// The ballots are tied, and the chair may still decide.
    CastingVote,
}

complete! {
    /// A person, a list or an answer that has won.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct OutcomeWinner {
        /// The name, with its corrections.
        pub name: String,
        /// Its index among the options of the round that gave the seat. Omitted if it was no option, like a person on a closed list.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub option: Option<u16>,
        /// The number of seats won. Only a list can have more than one.
        pub seats: u16,
        /// The name of the seat, if seats have names.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub seat: Option<String>,
        /// The index of the round that gave the seat, among the outcome's `rounds`.
        pub round: u16,
    }

    /// One step towards an outcome: a vote by ballots, or a decision that the chair has declared.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct OutcomeRound {
        /// What it is.
        pub kind: RoundKind,
        /// What has become of it.
        pub status: RoundStatus,
        /// The id of the vote. For a casting vote on ballots, it is that of the tied vote. Omitted for any other decision.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub vote: Option<String>,
        /// The index of the question in that vote, from 0.
        pub contest: u16,
        /// What the count alone gave. Omitted for a decision, and while the figures are held back.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub counted: Option<PlainVerdict>,
        /// The number of a decision among the meeting's proceedings.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub decision: Option<u32>,
        /// What to say in place of the count's verdict, for each language of the server. Present if that verdict would mislead: the
        /// round was superseded, or left a tie to the chair, or went to a run-off.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub summary: BTreeMap<String, String>,
    }
}

impl OutcomeRound {
    /// Whether it is a vote by ballots.
    #[must_use]
    pub const fn is_ballot(&self) -> bool {
        matches!(self.kind, RoundKind::Ballot | RoundKind::Repeat | RoundKind::RunOff)
    }

    /// Returns the summary in a language such as `de`, or else in English, if it has one.
    #[must_use]
    pub fn summary_in(&self, language: &str) -> Option<&str> {
        in_language(&self.summary, language)
    }
}

/// What a round is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RoundKind {
    /// The first vote by ballots, on the announced or the amended wording.
    #[default]
    Ballot,
    /// A vote that puts an earlier round again.
    Repeat,
    /// A vote on the seats that earlier rounds have left open.
    RunOff,
    /// A show of hands.
    Hands,
    /// The chair's declaration that nobody objects, or that nobody else stands.
    Unopposed,
    /// The chair's casting vote, after a tie of ballots or hands.
    CastingVote,
}

/// What has become of a round.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RoundStatus {
    /// It is set up, open or being counted.
    #[default]
    Pending,
    /// It is counted, and nothing of its result is public.
    Held,
    /// It is part of the outcome.
    Stands,
    /// It no longer counts, because it or the round that it followed was put again.
    Superseded,
    /// The vote was cancelled, or the decision was taken back.
    Cancelled,
}

fn in_language<'a>(texts: &'a BTreeMap<String, String>, language: &str) -> Option<&'a str> {
    texts.get(language).or_else(|| texts.get("en")).map(String::as_str)
}
