//! The statement on online ballots that stay sealed while the paper ballots are counted.

use crate::catalogue::{Catalogue, Language};
use crate::model::Question;

/// What such ballots mean for the outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unopened {
    /// They could not have changed it.
    Harmless,
    /// It stands, but they might have changed it.
    NotRuledOut,
    /// They could have changed it, so there is none.
    Decisive,
}

impl Question {
    /// Adds the statement below the question's wording, so that it is read before the outcome.
    pub fn state_unopened(&mut self, ballots: u64, effect: Unopened, language: Language) {
        let texts = Catalogue::of(language);
        let effect = texts.text(match effect {
            Unopened::Harmless => "question.harmless",
            Unopened::NotRuledOut => "question.notRuledOut",
            Unopened::Decisive => "question.decisive",
        });
        let count = texts.fill("question.unopened", &[("ballots", &texts.number(ballots))]);
        let gap = if self.wording.is_empty() { "" } else { "\n\n" };
        self.wording = format!("{}{gap}{count} {effect}", self.wording);
    }
}
