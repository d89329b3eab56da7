//! Errors from counting a ballot file.

use thiserror::Error;
use voting_count::text::join_with_and;
use voting_count::{CountMethodId, RulesError, TiePurpose};

use crate::ballots::{Format, ReadError};

/// Why a file was not counted, or its report not written.
///
/// `Display` states the problem. A front end words its advice from the variant; [`FileCountError::remedy`] suits any.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum FileCountError {
    /// The rules do not fit the ballots.
    #[error(transparent)]
    Rules(#[from] RulesError),
    /// The method counts scores, but the file was read as rankings.
    #[error("a {format} file holds rankings, which cannot be counted by {method}")]
    NoScores {
        /// The format of the file.
        format: Format,
        /// The method.
        method: CountMethodId,
    },
    /// The winners depend on whether some columns or rows are candidates.
    #[error("{}", doubt(.columns, .with, .without))]
    Doubt {
        /// Their headings or labels.
        columns: Vec<String>,
        /// The winners if they are candidates.
        with: Vec<String>,
        /// The winners if they are not.
        without: Vec<String>,
    },
    /// The file does not show which of its answers are for and against a motion.
    #[error(transparent)]
    Motion(Box<ReadError>),
    /// Some ballots reject every candidate, and the required majority would ignore them.
    #[error("some ballots say no and never yes; this majority would leave them out as blank, although they are votes against")]
    AgainstAll,
    /// Some ballots mark several candidates, as there are several seats, and no rule says whether they may.
    #[error("some ballots mark several candidates for the {seats} seats; plurality allows one mark, so votes would be lost")]
    SeveralMarks {
        /// Number of seats.
        seats: u16,
    },
    /// RCTab's format cannot show this method's rounds.
    #[error("{0} has no rounds that transfer one candidate's votes at a time")]
    NoRounds(CountMethodId),
    /// RCTab's format would show a count that the rules have overruled.
    #[error("the rules have changed who is elected, which these rounds cannot show")]
    Overruled,
    /// The rules let a person decide a tie, and nobody has.
    #[error("{} are tied, and the rules let a person decide {}", join_with_and(.among), decided(*.purpose, *.places))]
    OpenTie {
        /// The names of the tied.
        among: Vec<String>,
        /// How many of them must be picked.
        places: u16,
        /// What they are picked for.
        purpose: TiePurpose,
    },
    /// Lists are tied for the seat that a minimum needs, the rules let a person decide, and nobody has.
    #[error("{} are tied, and the rules let a person decide which of them gives way to a minimum", join_with_and(.among))]
    WhoGivesWay {
        /// The names of the lists.
        among: Vec<String>,
    },
    /// A decision picks fewer of the tied than it must.
    #[error("the decision picks only {}, so {} missing: {}", join_with_and(.picked), more_names(*.missing), tied(.among))]
    TooFewPicked {
        /// The names of those who have been picked.
        picked: Vec<String>,
        /// How many more must be picked.
        missing: u16,
        /// Those who can still be picked.
        among: Vec<String>,
    },
    /// A decision picks somebody who is not tied.
    #[error("`{name}` cannot be picked: {}", tied(.among))]
    NotTied {
        /// The name in the decision.
        name: String,
        /// Those who could be picked instead. There are none if no tie is left.
        among: Vec<String>,
    },
    /// Serialization failed, which no known input causes.
    #[error("the report cannot be written as JSON: {0}")]
    Json(String),
}

pub(super) type Result<T, E = FileCountError> = std::result::Result<T, E>;

impl FileCountError {
    /// Suggests what to do, in words that suit any front end.
    #[must_use]
    pub fn remedy(&self) -> String {
        let remedy = match self {
            Self::Rules(error) => return error.remedy(),
            Self::Motion(error) => return error.advice.to_string(),
            Self::SeveralMarks { seats } => {
                return format!(
                    "give `voting count` a file of rules that says how many marks a ballot may have: `marks = {seats}` for one \
                     per seat, or `marks = 1` for a single vote; if there is no limit, count by approval, and if those ballots are \
                     invalid, you can also delete them"
                );
            }
            Self::NoScores { .. } => "choose another method, or give a table with a column per candidate and scores in its cells",
            Self::Doubt { .. } => "delete any row that is only a figure, or else list the candidates",
            Self::AgainstAll => {
                "delete the rows of those who abstained, and take the majority of all ballots, as with \
                 `--majority more-than-1/2 --majority-of with-abstentions`"
            }
            Self::NoRounds(_) | Self::Overruled => "choose another kind of report",
            Self::OpenTie { .. } | Self::WhoGivesWay { .. } => "count again with that person's decision",
            Self::TooFewPicked { .. } => "count again, and name everybody that person has picked",
            Self::NotTied { .. } => "correct the decision, or leave it out",
            Self::Json(_) => "report this",
        };
        remedy.to_owned()
    }
}

fn doubt(names: &[String], with: &[String], without: &[String]) -> String {
    let with = who(with);
    let without = who(without);
    if let [name] = names {
        return format!("is `{name}` a candidate? With it {with} would be elected, without it {without}");
    }
    format!("are `{}` candidates? With them {with} would be elected, without them {without}", names.join("`, `"))
}

fn who(elected: &[String]) -> String {
    if elected.is_empty() { "nobody".to_owned() } else { elected.join(", ") }
}

fn decided(purpose: TiePurpose, places: u16) -> String {
    match (purpose, places) {
        (TiePurpose::Exclusion, _) => "who is excluded".to_owned(),
        (TiePurpose::Surplus, _) => "whose surplus is transferred first".to_owned(),
        (_, 1) => "which of them comes first".to_owned(),
        (_, places) => format!("which {places} of them come first"),
    }
}

fn more_names(missing: u16) -> String {
    if missing == 1 { "one more name is".to_owned() } else { format!("{missing} more names are") }
}

fn tied(among: &[String]) -> String {
    if among.is_empty() {
        "no tie waits for a decision".to_owned()
    } else {
        format!("the choice is among {}", join_with_and(among))
    }
}
