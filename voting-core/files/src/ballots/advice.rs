//! What a user can do about a file that is not read as intended.

use std::fmt;

use voting_count::CountMethodId;

/// Most names listed in a message.
const MAX_NAMES_IN_MESSAGE: usize = 8;

/// A remedy. Each variant but [`Advice::Text`] involves an option, which every front end calls something else.
///
/// `Display` words it without naming any front end's controls.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Advice {
    /// A remedy that concerns only the file, such as "correct the file".
    Text(String),
    /// Count by this method.
    CountBy(CountMethodId),
    /// Count by score, because ballots give a candidate several votes.
    AddUpAsScores,
    /// Choose a method without scores, or give a file with a column per candidate.
    ChangeMethodOrFile,
    /// Choose one of these sheets.
    ChooseSheet(Vec<String>),
    /// Choose one of these contests. The list is empty if the problem already names them.
    ChooseContest(Vec<String>),
    /// Choose another contest, because this one is too large.
    ChooseOtherContest,
    /// List the candidates.
    NameCandidates,
    /// List the candidates, or correct the file.
    NameCandidatesOrCorrect,
    /// List the candidates, or give a file with a candidate or a rank in each column.
    NameCandidatesOrRearrange,
    /// List the candidates if this column has them, or else name the columns of ranks.
    NameCandidatesOrRankColumns(String),
    /// Split a ranking into columns, or list the candidates if it is one name.
    SplitOrNameCandidates,
    /// List the candidates, if two similar names mean one person.
    MergeNames,
    /// Name the columns of candidates.
    NameCandidateColumns,
    /// Name the columns of ranks.
    NameRankColumns,
    /// Name one of these columns as the only one of ranks.
    ChooseColumn(Vec<String>),
    /// Name the columns of candidates or of ranks, among these headings.
    NameColumns(Vec<String>),
    /// Name the column with the number of ballots.
    NameWeightColumn,
    /// Name the only column as a column of ranks, if its lines are votes.
    ConfirmVotes,
    /// Name the columns of ranks in order. These are the likely ones, by heading or number; there may be none.
    OrderRankColumns(Vec<String>),
    /// Name these columns either as candidates or as ranks. They are given by heading or number.
    CandidatesOrRanks(Vec<String>),
    /// Count unranked candidates as "no opinion", if that is what the voters meant.
    CountAsNoOpinion,
    /// Keep pooled write-ins in the count, as if they were one candidate.
    KeepWriteIns,
    /// Choose one of the questions that the problem names, or count by approval if they are candidates.
    ChooseContestOrApproval,
    /// Say which of these answers is the vote for a motion.
    SayWhichIsFor(Vec<String>),
    /// List the two answers of a motion as its candidates, the one for it first.
    NameBothAnswers,
    /// Say whether the lowest or the highest number is the best.
    SayWhichIsBest,
    /// Say that the highest number is the best, if that is what the voters meant.
    ReverseRanks,
    /// Do not say which number is the best.
    LeaveOutBest,
    /// End ballots where they rank a candidate twice, if the rules say so.
    EndAtRepeats,
    /// Name this column as the voters' weights if it has them, or else follow the other advice. It is given by heading or number.
    WeighByOr(String, Box<Self>),
    /// The same, where several columns have numbers.
    WeighByOneOr(Vec<String>, Box<Self>),
}

impl fmt::Display for Advice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::CountBy(method) => write!(f, "count them by {method}"),
            Self::AddUpAsScores => f.write_str("count by score, which adds them up"),
            Self::ChangeMethodOrFile => f.write_str("choose another method, or give a file with a column per candidate"),
            Self::ChooseSheet(sheets) => write!(f, "choose a sheet: {}", listed(sheets)),
            Self::ChooseContest(contests) if contests.is_empty() => f.write_str("choose a question"),
            Self::ChooseContest(contests) => write!(f, "choose a question: {}", listed(contests)),
            Self::ChooseOtherContest => f.write_str("choose another question"),
            Self::NameCandidates => f.write_str("list the candidates"),
            Self::NameCandidatesOrCorrect => f.write_str("list the candidates, or correct the file"),
            Self::NameCandidatesOrRearrange => {
                f.write_str("give a file in which each column has a candidate or a rank, or list the candidates")
            }
            Self::NameCandidatesOrRankColumns(column) => {
                write!(f, "if `{column}` has the candidates, list them; otherwise name the columns that have the votes")
            }
            Self::SplitOrNameCandidates => {
                f.write_str("give each rank a column of its own or, if it is one name, list the candidates")
            }
            Self::MergeNames => f.write_str("if they are one, list the candidates"),
            Self::NameCandidateColumns => f.write_str("name the columns that have candidates"),
            Self::ChooseColumn(columns) => write!(f, "name the column with the voters' choices: {}", listed(columns)),
            Self::NameRankColumns => f.write_str("name the columns that have the votes"),
            Self::NameColumns(headings) => write!(f, "name the columns of candidates or of ranks: {}", listed(headings)),
            Self::NameWeightColumn => f.write_str("name the column with the number of votes"),
            Self::ConfirmVotes => f.write_str("if they are, name column 1 as a column of ranks"),
            Self::OrderRankColumns(_) => f.write_str("name the rank columns in order, starting with the first choice"),
            Self::CandidatesOrRanks(columns) => write!(f, "say whether these are candidates or ranks: {}", listed(columns)),
            Self::CountAsNoOpinion => f.write_str("counting that as no opinion leaves them out of its comparisons"),
            Self::KeepWriteIns => f.write_str("keeping write-ins lets them stand as a candidate"),
            Self::ChooseContestOrApproval => f.write_str("choose one, or count by approval if they are candidates"),
            Self::SayWhichIsFor(answers) => write!(f, "say which answer is the vote for the motion: {}", listed(answers)),
            Self::NameBothAnswers => f.write_str("list both answers as candidates, starting with the one for the motion"),
            Self::SayWhichIsBest => f.write_str("say whether the lowest or the highest number is the best"),
            Self::ReverseRanks => f.write_str("if higher numbers are better, say that the highest is the best"),
            Self::LeaveOutBest => f.write_str("do not say which number is the best"),
            Self::EndAtRepeats => f.write_str("the later rank is ignored, unless the rules end the ballot there"),
            Self::WeighByOr(column, other) => {
                write!(f, "if `{column}` has each voter's number of votes, name it as the column of weights; otherwise {other}")
            }
            Self::WeighByOneOr(columns, other) => {
                write!(
                    f,
                    "if one of {} has each voter's number of votes, name it as the column of weights; otherwise {other}",
                    listed(columns)
                )
            }
        }
    }
}

impl From<&str> for Advice {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Advice {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

/// What to do about a weight with decimals.
pub(super) const MAKE_WHOLE: &str = "multiply all weights by the same number, such as 100, so that none has decimals";

/// Whether a text is a number with decimals, such as `1.5` or `0,25`.
pub(super) fn has_decimals(text: &str) -> bool {
    let are_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    text.split_once(['.', ',']).is_some_and(|(whole, rest)| !rest.is_empty() && are_digits(whole) && are_digits(rest))
}

/// Says what to do about a text that is no number of ballots.
pub(super) fn advice_on_number(text: &str) -> &'static str {
    if has_decimals(text) { MAKE_WHOLE } else { "correct the file" }
}

/// Lists the first few names for a message, each in backticks.
#[must_use]
pub fn listed(names: &[String]) -> String {
    let more = if names.len() > MAX_NAMES_IN_MESSAGE { ", …" } else { "" };
    let names: Vec<String> =
        names.iter().filter(|name| !name.is_empty()).take(MAX_NAMES_IN_MESSAGE).map(|name| format!("`{name}`")).collect();
    names.join(", ") + more
}
