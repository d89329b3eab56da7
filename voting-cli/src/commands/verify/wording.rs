//! What a bundle says about the words on the ballot: their corrections, and the hash of the nominations behind them.

use serde::Serialize;
use voting_client::api::CorrectionModel;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_core::{Digest, Timestamp};

use super::proceedings::quote;

/// The corrections and the nominations' hash of an election, a meeting or a vote.
#[derive(Serialize)]
pub(super) struct WordingPart<'a> {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    corrections: Vec<CorrectionPart<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    nominations_hash: Option<Digest>,
}

#[derive(Serialize)]
struct CorrectionPart<'a> {
    number: u32,
    at: Timestamp,
    place: Wording,
    original: &'a str,
    corrected: &'a str,
    #[serde(skip_serializing_if = "str::is_empty")]
    note: &'a str,
}

impl<'a> WordingPart<'a> {
    pub(super) fn of(election: &'a ElectionState) -> Self {
        let corrections = election.corrections().iter().map(|recorded| CorrectionPart {
            number: recorded.number,
            at: recorded.timestamp,
            place: *recorded.correction.place(),
            original: election.original_wording(recorded.correction.place()).unwrap_or_default(),
            corrected: recorded.correction.corrected(),
            note: recorded.correction.note(),
        });
        Self { corrections: corrections.collect(), nominations_hash: election.terms().nominations() }
    }

    pub(super) fn describe(&self) -> String {
        let mut text: String = self.corrections.iter().map(CorrectionPart::describe).collect();
        if !text.is_empty() {
            text.push_str("\nBallots and the result keep the original words. Check that no correction changes their meaning.\n");
        }
        text.extend(self.nominations_hash.map(|hash| {
            format!(
                "\nHash of the nominations: {hash}\nTheir record is not in the bundle. Ask the organisers for it, and compare.\n"
            )
        }));
        text
    }
}

impl CorrectionPart<'_> {
    fn describe(&self) -> String {
        let mut text = format!("\nCorrection {}, at {}: {}\n", self.number, self.at, name_of(self.place));
        let parts = [("Original", self.original), ("Corrected", self.corrected), ("Note", self.note)];
        let given = parts.into_iter().filter(|(_, words)| !words.is_empty());
        text.extend(given.map(|(label, words)| format!("{label}:\n{}", quote(words))));
        text
    }
}

/// Returns the place and the new words of each correction, the oldest first.
pub(super) fn corrections(election: &ElectionState) -> Vec<CorrectionModel> {
    let mut all = Vec::new();
    for recorded in election.corrections() {
        let mut model = CorrectionModel::new(*recorded.correction.place());
        recorded.correction.corrected().clone_into(&mut model.corrected);
        all.push(model);
    }
    all
}

/// People count from 1.
fn name_of(place: Wording) -> String {
    let number = |index: u16| u32::from(index) + 1;
    match place {
        Wording::Title => "the title".to_owned(),
        Wording::Description => "the description".to_owned(),
        Wording::Question { question } => format!("question {}", number(question)),
        Wording::QuestionText { question } => format!("the text of question {}", number(question)),
        Wording::Option { question, option } => format!("option {} of question {}", number(option), number(question)),
        Wording::OptionDescription { question, option } => {
            format!("the description of option {} of question {}", number(option), number(question))
        }
        Wording::Person { question, person } => format!("person {} on the lists of question {}", number(person), number(question)),
        _ => "another text".to_owned(),
    }
}
