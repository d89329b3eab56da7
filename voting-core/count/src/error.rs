//! Why rules and ballots do not fit together.

use thiserror::Error;

use crate::bylaws::Flaw;
use crate::text::pluralize;
use crate::{BallotForm, CountMethodId, Setting, SettingsError};

/// Most candidates listed in the remedy for an unknown name.
const MAX_NAMES_IN_REMEDY: usize = 20;

/// Why ballots were not counted.
///
/// `Display` states the problem. A front end words its advice from the variant, with the names of its own controls;
/// [`RulesError::remedy`] is advice that names none.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum RulesError {
    /// There are more candidates than the method takes.
    #[error("{of} has {candidates} candidates, {method} takes at most {most}")]
    TooManyCandidates {
        /// The name of the ballots' source.
        of: String,
        /// The method.
        method: CountMethodId,
        /// Number of candidates.
        candidates: usize,
        /// The method's limit.
        most: usize,
    },
    /// The method fills only one seat.
    #[error("{method} fills one seat, not {seats}")]
    OneSeatOnly {
        /// The method.
        method: CountMethodId,
        /// The seats asked for.
        seats: u16,
    },
    /// There are no seats, or too many.
    #[error("there cannot be {}{}", pluralize(*.seats, "seat", "seats"), for_candidates(*.candidates))]
    Seats {
        /// The seats asked for.
        seats: u16,
        /// Number of candidates, if that is the limit.
        candidates: Option<usize>,
        /// The limit.
        most: usize,
    },
    /// The method takes no thresholds.
    #[error("{0} cannot require a majority or a quorum")]
    NoThresholds(CountMethodId),
    /// The option that re-opens nominations does not exist, or the method is for lists.
    #[error("{0} cannot re-open nominations with this option: it must be a candidate on the ballot, and not a list")]
    Reopen(CountMethodId),
    /// A motion has another form than for and against.
    #[error("a motion has two options, for and against, and is counted by plurality")]
    Motion,
    /// The thresholds need [`Rules::roll`](crate::Rules::roll).
    #[error("a quorum or an absolute majority needs the number of voters on the roll")]
    RollUnknown,
    /// There are more ballots than voters.
    #[error("the file has {ballots} ballots, but only {roll} voters are on the roll")]
    RollTooSmall {
        /// Number of ballots.
        ballots: u64,
        /// Number of voters.
        roll: u64,
    },
    /// The thresholds need [`Rules::roll_weight`](crate::Rules::roll_weight).
    #[error("an absolute majority or a quorum by weight needs the total weight of the roll")]
    RollWeightUnknown,
    /// The ballots weigh more than the roll.
    #[error("the ballots weigh {cast}, but the whole roll only {roll}")]
    RollWeightTooSmall {
        /// The weight of the ballots.
        cast: u64,
        /// The weight of the roll.
        roll: u64,
    },
    /// The numbers of ballots add up to more than 2^64 − 1.
    #[error("there are more preferences than can be counted")]
    TooManyBallots,
    /// The sum of a candidate's scores overflows.
    #[error("the scores add up to more than 2^64 − 1")]
    ScoresTooHigh,
    /// The method counts scores, but the ballots are rankings.
    #[error("rankings cannot be counted by {0}")]
    NeedsScores(CountMethodId),
    /// The method counts rankings, but the ballots are scores.
    #[error("scores cannot be counted by {0}")]
    NeedsRankings(CountMethodId),
    /// Nobody stands.
    #[error("every candidate has withdrawn")]
    AllWithdrawn,
    /// The rules name somebody who is not a candidate.
    #[error("{of} has no candidate called {}", quoted(.names))]
    UnknownCandidates {
        /// The name of the ballots' source.
        of: String,
        /// The unknown names.
        names: Vec<String>,
        /// The names of the candidates.
        candidates: Vec<String>,
    },
    /// The rules use a name that several candidates have.
    #[error("several candidates are called `{0}`")]
    SharedName(String),
    /// The tie order has this name twice.
    #[error("the tie-break order names `{0}` twice")]
    TieOrderRepeats(String),
    /// The tie order lacks these standing candidates.
    #[error("the tie-break order leaves out {}", quoted(.0))]
    TieOrderOmits(Vec<String>),
    /// Ties are to fail, but the method must give out every seat.
    #[error("{0} fills every seat, so ties must be decided by lot")]
    TiesCannotFail(CountMethodId),
    /// Ties are to fail, but there is also a tie order.
    #[error("a tie-break order cannot be used when ties fail")]
    TiesFailDespiteOrder,
    /// The method does not have a setting.
    #[error("{}", SettingsError::Meaningless { setting: *.setting, method: *.method })]
    MeaninglessSetting {
        /// The setting.
        setting: Setting,
        /// The method.
        method: CountMethodId,
        /// The name of the statute, if the setting comes from there.
        statute: Option<&'static str>,
    },
    /// The method cannot distinguish "no opinion" from "last".
    #[error("{}{}", if *.is_from_file { "the file has \"no opinion\" marks, but " } else { "" }, SettingsError::NoOpinion(*.method))]
    NoOpinion {
        /// The method.
        method: CountMethodId,
        /// Whether the ballots ask for it, not the rules.
        is_from_file: bool,
    },
    /// The bylaws do not fit the ballots, or contradict each other.
    #[error(transparent)]
    Bylaws(#[from] Flaw),
}

impl RulesError {
    /// Returns the methods that would not have this problem. It is empty if the method is not the problem.
    #[must_use]
    pub fn suitable_methods(&self) -> Vec<CountMethodId> {
        let is_suitable = |method: &CountMethodId| match self {
            Self::OneSeatOnly { .. } => {
                method.form() == BallotForm::Ranking && !method.takes_equal_ranks() && !method.fills_one_seat()
            }
            Self::TooManyCandidates { .. } => method.form() != BallotForm::Ranking,
            Self::NoThresholds(_) => method.takes_thresholds(),
            Self::NeedsScores(_) => method.form() != BallotForm::Scores,
            Self::NeedsRankings(_) => method.form() == BallotForm::Scores,
            Self::TiesCannotFail(_) => !method.is_list_method(),
            Self::MeaninglessSetting { setting, .. } => setting.fits(*method),
            Self::NoOpinion { .. } => method.takes_no_opinion(),
            _ => false,
        };
        CountMethodId::ALL.into_iter().filter(is_suitable).collect()
    }

    /// Suggests what to do, in words that suit any front end.
    #[must_use]
    pub fn remedy(&self) -> String {
        let methods = self.suitable_methods().into_iter().map(CountMethodId::as_str).collect::<Vec<_>>().join(", ");
        match self {
            Self::TooManyCandidates { .. } => "choose another method, or leave out candidates whom nobody ranks".to_owned(),
            Self::OneSeatOnly { .. } => format!("count for one seat, or choose one of {methods}"),
            Self::Seats { most, .. } => format!("choose from 1 to {most} seats"),
            Self::NoThresholds(_) => format!("demand neither, or choose one of {methods}"),
            Self::Reopen(_) => "name one of the candidates, and choose a method that elects people".to_owned(),
            Self::Bylaws(flaw) => format!("correct `{}` in the rules", flaw.field),
            Self::Motion => "count it as an ordinary question".to_owned(),
            Self::RollUnknown => "give the number of voters on the roll".to_owned(),
            Self::RollTooSmall { .. } => "correct the number of voters, or the ballots".to_owned(),
            Self::RollWeightUnknown => "give the weight of the roll".to_owned(),
            Self::RollWeightTooSmall { .. } => "correct the weight of the roll, or the ballots".to_owned(),
            Self::TooManyBallots => "count a part of the file".to_owned(),
            Self::ScoresTooHigh => "correct the numbers of ballots in the file".to_owned(),
            Self::NeedsScores(_) => "choose another method, or read the ballots as scores".to_owned(),
            Self::NeedsRankings(_) => format!("count them by {methods}"),
            Self::AllWithdrawn => "let at least one candidate stand".to_owned(),
            Self::UnknownCandidates { candidates, .. } => {
                let known = &candidates[..candidates.len().min(MAX_NAMES_IN_REMEDY)];
                let more = if candidates.len() > known.len() { ", …" } else { "" };
                format!("give a name as it stands there: {}{more}", known.join(", "))
            }
            Self::SharedName(_) => {
                "give them different names in the file, or mark who withdrew there, e.g. `-2` in a BLT file".to_owned()
            }
            Self::TieOrderRepeats(_) => "name everybody once".to_owned(),
            Self::TieOrderOmits(_) => "name everybody who stands".to_owned(),
            Self::TiesCannotFail(_) => "let a lot decide ties".to_owned(),
            Self::TiesFailDespiteOrder => "either let ties fail, or give an order for them".to_owned(),
            Self::MeaninglessSetting { statute: Some(name), .. } => {
                format!("the rules of {name} set it: count by their method, or without them")
            }
            Self::MeaninglessSetting { statute: None, .. } => format!("leave it out, or choose one of {methods}"),
            Self::NoOpinion { .. } => format!("count unranked candidates as last, or choose one of {methods}"),
        }
    }
}

fn for_candidates(candidates: Option<usize>) -> String {
    candidates.map(|number| format!(" for {}", pluralize(number as u64, "candidate", "candidates"))).unwrap_or_default()
}

fn quoted(names: &[String]) -> String {
    names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}
