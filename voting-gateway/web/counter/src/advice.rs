//! Chooses what the page advises. The page has the words, in each of its languages, and they name its own controls.

use serde::Serialize;
use tsify::Tsify;
use voting_ballot_files::ballots::Note;
use voting_ballot_files::{Advice, FileCountError};
use voting_count::{CountMethodId, RulesError};

/// What the user can do. Each kind but `text` has its words in `count.advice`.
#[derive(Debug, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(crate) enum PageAdvice {
    /// An English sentence that involves none of the page's controls.
    Text {
        text: String,
    },
    Seats {
        most: usize,
    },
    OneSeat,
    OtherMethod,
    CountAsScores,
    CountAsApprovals,
    NoThresholds,
    EnterRoll,
    CorrectRoll,
    WithdrawFewer,
    CompleteTieOrder,
    TiesByLot,
    TiesOrOrder,
    NoStatute,
    UnrankedLast,
    UnrankedNoOpinion,
    SpellAlike,
    TidyColumns,
    HighestIsBest,
    EndAtRepeats,
}

/// A note on a file.
#[derive(Debug, Serialize, Tsify)]
pub(crate) struct Remark {
    /// The observation, as an English sentence.
    what: String,
    advice: Option<PageAdvice>,
}

impl From<&Note> for Remark {
    fn from(note: &Note) -> Self {
        let (observation, advice) = note.parts();
        Self { what: sentence(observation), advice: advice.map(PageAdvice::from) }
    }
}

/// For an ambiguous file the page asks a question instead, unless the user has already chosen the method that does not fit.
impl From<Advice> for PageAdvice {
    fn from(advice: Advice) -> Self {
        match advice {
            Advice::CountBy(CountMethodId::Score) | Advice::AddUpAsScores => Self::CountAsScores,
            Advice::CountBy(CountMethodId::Approval) => Self::CountAsApprovals,
            Advice::ChangeMethodOrFile => Self::OtherMethod,
            Advice::CountAsNoOpinion => Self::UnrankedNoOpinion,
            Advice::ReverseRanks => Self::HighestIsBest,
            Advice::EndAtRepeats => Self::EndAtRepeats,
            Advice::MergeNames => Self::SpellAlike,
            // The page offers these options only as answers to a question, so the file has to change.
            Advice::NameCandidatesOrRearrange
            | Advice::NameCandidateColumns
            | Advice::NameRankColumns
            | Advice::ChooseColumn(_)
            | Advice::ChooseOtherContest => Self::TidyColumns,
            other => Self::Text { text: sentence(&other.to_string()) },
        }
    }
}

impl From<&FileCountError> for PageAdvice {
    fn from(error: &FileCountError) -> Self {
        use FileCountError::{NoScores, Rules};
        match error {
            Rules(RulesError::Seats { most, .. }) => Self::Seats { most: *most },
            Rules(RulesError::OneSeatOnly { .. }) => Self::OneSeat,
            Rules(RulesError::TooManyCandidates { .. } | RulesError::NeedsRankings(_)) | NoScores { .. } => Self::OtherMethod,
            Rules(RulesError::NoThresholds(_)) => Self::NoThresholds,
            Rules(RulesError::RollUnknown) => Self::EnterRoll,
            Rules(RulesError::RollTooSmall { .. }) => Self::CorrectRoll,
            Rules(RulesError::AllWithdrawn) => Self::WithdrawFewer,
            Rules(RulesError::TieOrderOmits(_) | RulesError::TieOrderRepeats(_)) => Self::CompleteTieOrder,
            Rules(RulesError::TiesCannotFail(_)) => Self::TiesByLot,
            Rules(RulesError::TiesFailDespiteOrder) => Self::TiesOrOrder,
            Rules(RulesError::MeaninglessSetting { statute: Some(_), .. }) => Self::NoStatute,
            Rules(RulesError::NoOpinion { .. }) => Self::UnrankedLast,
            other => Self::Text { text: sentence(&other.remedy()) },
        }
    }
}

/// Sets a library's message as a sentence: with a capital, quotation marks for its pairs of backticks, and a full stop.
pub(crate) fn sentence(message: &str) -> String {
    let mut quotes = ['“', '”'].into_iter().cycle().take(message.matches('`').count() / 2 * 2);
    let mut characters =
        message.chars().map(|character| if character == '`' { quotes.next().unwrap_or(character) } else { character });
    let mut sentence: String = characters.next().into_iter().flat_map(char::to_uppercase).collect();
    sentence.extend(characters);
    if !sentence.ends_with(['.', '?', '!', '…']) {
        sentence.push('.');
    }
    sentence
}
