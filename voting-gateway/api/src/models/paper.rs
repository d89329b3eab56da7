//! Paper ballots beside online ones: who has voted on paper, and what the tellers have counted.

use serde::{Deserialize, Serialize};
use voting_core::state::ElectionState;

/// The most voters that one request may mark or unmark.
pub const MAX_PAPER_VOTERS: usize = 5_000;
/// The largest ballot file that a teller may send. It holds far more rankings than fit on the ledger.
pub const MAX_BALLOT_FILE_BYTES: usize = 2 * 1024 * 1024;

/// What a closed election with paper needs before it can be counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum AwaitedPaper {
    /// The office must settle who has voted on paper.
    Settlement,
    /// Two tellers must agree on the figures of each question.
    Figures,
}

impl AwaitedPaper {
    /// Returns what an election is waiting for, if anything.
    #[must_use]
    pub fn of(election: &ElectionState) -> Option<Self> {
        let paper = election.paper().filter(|_| election.awaits_paper())?;
        Some(if paper.is_settled() { Self::Figures } else { Self::Settlement })
    }
}

/// The step that an election's paper ballots are at.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum PaperStage {
    /// Voting has not begun.
    NotOpen,
    /// Voting is open, and voters can be marked.
    Marking,
    /// Voting is closed. Voters can be marked until the paper is settled.
    Settling,
    /// The tellers enter their figures.
    Counting,
    /// Nothing is left to do.
    Complete,
    /// The election was cancelled.
    Cancelled,
}

/// The tellers' count of one question.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperCount {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// How far the count is.
    pub state: PaperCountState,
    /// The number of paper ballots that have this question and are not set aside.
    pub ballots: u64,
    /// Their weight, which the figures cannot exceed.
    pub weight: u64,
    /// The tellers who have entered figures, or the two who agree.
    pub tellers: Vec<String>,
    /// The caller's own figures.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mine: Option<FiguresModel>,
    /// The figures that two tellers agree on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub agreed: Option<FiguresModel>,
}

/// How far the count of a question is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum PaperCountState {
    /// Fewer than two tellers have entered figures.
    Awaited,
    /// Several tellers have entered figures, and no two agree.
    Differs,
    /// Two tellers agree. That is final.
    Agreed,
    /// No paper ballot has this question, or its result is withheld.
    NotNeeded,
}

/// A teller's figures for one question. All are weights: a ballot with three votes counts three times.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct FiguresModel {
    /// The valid ballots, without blank ones.
    pub valid: u64,
    /// The blank ballots. In a motion, the abstentions.
    pub blank: u64,
    /// The invalid ballots.
    pub invalid: u64,
    /// The votes or points of each option, in the order of the options. Not for a ranked question. With yes and no, they are the
    /// yes votes, followed by the no votes. With strike-outs, they are the ballots that keep each candidate, followed by the ballots
    /// of each list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub votes: Option<Vec<u64>>,
    /// The valid ballots of a ranked question, in any order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rankings: Option<Vec<CountedRanking>>,
}

/// Paper ballots that give the same ranking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct CountedRanking {
    /// The ranks, best first. Each has the indices of its options.
    pub ranking: Vec<Vec<u16>>,
    /// The weight of these ballots.
    pub weight: u64,
}

/// Voters to mark or unmark, at most 5,000.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct PaperVoters {
    /// Access codes, or the links that contain them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub codes: Option<Vec<String>>,
    /// Labels on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<Vec<String>>,
}

impl PaperVoters {
    /// Names voters by their access codes or links.
    pub fn with_codes(codes: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { codes: Some(codes.into_iter().map(Into::into).collect()), labels: None }
    }

    /// Names voters by their labels on the roll.
    pub fn with_labels(labels: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { codes: None, labels: Some(labels.into_iter().map(Into::into).collect()) }
    }
}

/// The outcome of marking or unmarking.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperMarks {
    /// The number of all marked voters.
    pub marked: u64,
    /// How many voters this request has changed.
    pub changed: u64,
    /// The voters that the request named, each once.
    pub voters: Vec<PaperVoter>,
}

/// A voter on the roll of an election with paper.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperVoter {
    /// The label on the roll.
    pub label: String,
    /// The name, which may be empty.
    pub name: String,
    /// The weight.
    pub weight: u64,
    /// Indices of the contests that the voter may answer.
    pub contests: Vec<u16>,
    /// Whether they are marked as having voted on paper.
    pub marked: bool,
    /// Whether they have voted online.
    pub voted_online: bool,
    /// Whether their envelope must stay unopened, because their online ballot counts. It can become true until voting closes.
    pub set_aside: bool,
}

/// Which voters to list.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum PaperFilter {
    /// Everyone on the roll.
    #[default]
    All,
    /// Those who have voted on paper.
    Marked,
    /// Those whose envelopes must stay unopened.
    SetAside,
}

/// A page of voters.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperVoterPage {
    /// The number of voters on all pages.
    pub found: u64,
    /// The voters, sorted by name.
    pub voters: Vec<PaperVoter>,
    /// The cursor of the next page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

/// A request to settle who has voted on paper.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct NewSettlement {
    /// The number of marked voters that the caller has seen. If it is another by now, nothing is settled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub marked: Option<u64>,
}

/// The ballot papers that an election needs.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperVersions {
    /// One version for each combination of questions that voters have, the most common first.
    pub versions: Vec<PaperVersion>,
}

/// One version of the ballot paper.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperVersion {
    /// Indices of its contests.
    pub contests: Vec<u16>,
    /// The number of voters who have exactly these.
    pub voters: u64,
    /// The weight of each of them. Omitted if their weights differ.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weight: Option<u64>,
}

/// A file with the paper ballots of a ranked question.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct BallotFileUpload {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// The file in Base64, at most 2 MiB before encoding. Its format is detected.
    pub file: String,
}

/// What a ballot file contains.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct BallotFileFigures {
    /// The figures, ready to be entered.
    pub figures: FiguresModel,
    /// What was assumed or corrected while reading, in English.
    pub notes: Vec<String>,
}
