//! The JSON responses that the page receives.

use serde::Serialize;
use tsify::Tsify;
use voting_ballot_files::ballots::{Reason, Setting};
use voting_ballot_files::{Advice, BallotFile, FileCountError, Format, ReadError};
use voting_count::ranking::Tier;
use voting_count::{Ballots, CountMethodId};

use crate::advice::{PageAdvice, Remark, sentence};

pub(crate) type Result<T, E = Refusal> = std::result::Result<T, E>;

/// Number of ballots in a preview, with which the user checks how the file was parsed.
const PREVIEW_BALLOTS: usize = 5;

/// The response to any request.
#[derive(Debug, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Answer<T> {
    Ok(T),
    Refused(Refusal),
}

/// A summary of a parsed file.
#[derive(Debug, Serialize, Tsify)]
pub(crate) struct FileSummary {
    /// The requested or guessed count method.
    method: CountMethodId,
    taken_for: String,
    format: Format,
    is_workbook: bool,
    title: String,
    seats: Option<u16>,
    candidates: Vec<String>,
    /// Names of the candidates that the file marks as withdrawn.
    withdrawn: Vec<String>,
    /// Whether an entry such as `Write-in` pools the votes for many people.
    has_write_ins: bool,
    /// Numbers are strings because they can exceed JavaScript's safe integers.
    ballots: String,
    lines: String,
    first: Vec<SampleBallot>,
    notes: Vec<Remark>,
}

/// A group of identical ballots.
#[derive(Debug, Serialize, Tsify)]
struct SampleBallot {
    count: String,
    says: Choices,
}

#[derive(Debug, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
enum Choices {
    /// Names by rank: empty for a skipped rank, `null` for an overvote between unknown candidates.
    Ranks(Vec<Option<Vec<String>>>),
    Scores(Vec<(String, u16)>),
}

/// The reports of a count. The page reads the winners from `json`.
#[derive(Debug, Serialize, Tsify)]
pub(crate) struct Report {
    pub(crate) notes: Vec<Remark>,
    pub(crate) text: String,
    pub(crate) page: String,
    pub(crate) json: String,
}

/// Why a file was not read or counted.
#[derive(Debug, Serialize, Tsify)]
pub(crate) struct Refusal {
    reason: RefusalReason,
    /// The option that resolves an ambiguity.
    #[tsify(
        type = "'method' | 'candidates' | 'candidate-columns' | 'rank-columns' | 'weight-column' | 'sheet' | 'contest' | 'best' | 'for' | null"
    )]
    setting: Option<&'static str>,
    /// Its possible values.
    choices: Vec<String>,
    /// The values to preselect.
    usual: Vec<String>,
    /// The columns that may have the voters' weights. Naming the columns of votes would leave them out, so the page asks first.
    weights: Vec<String>,
    format: Option<Format>,
    is_workbook: bool,
    line: Option<u64>,
    /// The problem, as an English sentence.
    what: String,
    advice: Option<PageAdvice>,
}

#[derive(Debug, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
enum RefusalReason {
    /// The file or the request has an error.
    Wrong,
    /// The user must say how to read the file.
    Ambiguous,
    /// The format is unknown.
    Unknown,
    /// The file exceeds a limit.
    Large,
    /// The rules do not fit the ballots.
    Rules,
}

impl FileSummary {
    pub(crate) fn of(method: CountMethodId, file: &BallotFile) -> Self {
        let name = |option: u16| file.candidates.get(usize::from(option)).cloned().unwrap_or_default();
        let tier = |tier: Tier<'_>| (!tier.is_overvoted()).then(|| tier.options().map(name).collect());
        let (total, first) = match &file.ballots {
            Ballots::Rankings(ballots) => (
                ballots.iter().map(|ballot| ballot.count).sum::<u64>(),
                ballots
                    .iter()
                    .take(PREVIEW_BALLOTS)
                    .map(|ballot| (ballot.count, Choices::Ranks(ballot.ranking.tiers().map(tier).collect())))
                    .collect::<Vec<_>>(),
            ),
            Ballots::Scores(ballots) => (
                ballots.iter().map(|ballot| ballot.count).sum(),
                ballots
                    .iter()
                    .take(PREVIEW_BALLOTS)
                    .map(|ballot| {
                        (
                            ballot.count,
                            Choices::Scores(ballot.scores.iter().map(|(option, score)| (name(*option), *score)).collect()),
                        )
                    })
                    .collect(),
            ),
        };
        Self {
            method,
            taken_for: file.describe_format(),
            format: file.format,
            is_workbook: file.is_workbook,
            title: file.title.clone(),
            seats: file.seats,
            candidates: file.candidates.clone(),
            withdrawn: file.withdrawn.iter().map(|option| name(*option)).collect(),
            has_write_ins: !file.write_in_pools().is_empty(),
            ballots: total.to_string(),
            lines: file.lines.to_string(),
            first: first.into_iter().map(|(count, says)| SampleBallot { count: count.to_string(), says }).collect(),
            notes: file.notes.iter().map(Remark::from).collect(),
        }
    }
}

impl Refusal {
    pub(crate) fn wrong(what: String) -> Self {
        Self {
            reason: RefusalReason::Wrong,
            setting: None,
            choices: Vec::new(),
            usual: Vec::new(),
            weights: Vec::new(),
            format: None,
            is_workbook: false,
            line: None,
            what: sentence(&what),
            advice: None,
        }
    }

    /// Asks the user which of these answers supports a motion.
    pub(crate) fn which_is_for(answers: &[String]) -> Self {
        Self {
            reason: RefusalReason::Ambiguous,
            setting: Some(Setting::For.name()),
            choices: answers.to_vec(),
            ..Self::wrong("a motion has one answer for it, and one against".to_owned())
        }
    }

    /// Asks the user about doubtful columns that change the winners.
    pub(crate) fn doubt(error: &FileCountError, file: &BallotFile) -> Self {
        let is_sure = |place: usize| file.doubts.iter().all(|doubt| usize::from(doubt.option) != place);
        let sure = file.candidates.iter().enumerate().filter(|(place, _)| is_sure(*place)).map(|(_, name)| name.clone());
        Self {
            reason: RefusalReason::Ambiguous,
            setting: Some(Setting::Candidates.name()),
            choices: file.candidates.clone(),
            usual: sure.collect(),
            ..Self::wrong(error.to_string())
        }
    }
}

impl From<FileCountError> for Refusal {
    fn from(error: FileCountError) -> Self {
        match error {
            FileCountError::Motion(error) => (*error).into(),
            _ => Self { reason: RefusalReason::Rules, advice: Some((&error).into()), ..Self::wrong(error.to_string()) },
        }
    }
}

impl From<ReadError> for Refusal {
    fn from(error: ReadError) -> Self {
        let (format, is_workbook) = error.known_format();
        let ReadError { reason, line, what, advice, choices, .. } = error;
        let weights = match &advice {
            Advice::WeighByOr(column, _) => vec![column.clone()],
            Advice::WeighByOneOr(columns, _) => columns.clone(),
            _ => Vec::new(),
        };
        let (reason, setting) = match reason {
            Reason::Ambiguous(setting) => (RefusalReason::Ambiguous, Some(setting.name())),
            Reason::Unknown => (RefusalReason::Unknown, None),
            Reason::TooLarge => (RefusalReason::Large, None),
            _ => (RefusalReason::Wrong, None),
        };
        Self { reason, setting, choices, weights, format, is_workbook, line, advice: Some(advice.into()), ..Self::wrong(what) }
    }
}
