//! What is said of a typo that was corrected after the announcement.

use voting_api::{CorrectionModel, WordingPlace};
use voting_wording::Language;

/// States a correction in one paragraph. `at` is its time, as the reader's clock shows it.
pub fn correction(made: &CorrectionModel, at: &str, words: Language) -> String {
    let (old, new) = made.excerpts();
    let mut sentences = vec![words.say("result-correction", &[("place", &place_of(made, words)), ("at", at)])];
    if old.is_empty() {
        sentences.push(words.say("result-correction-adds", &[("new", &new)]));
    } else {
        sentences.push(words.say("result-correction-replaces", &[("old", &old), ("new", &new)]));
    }
    if made.during_voting {
        sentences.push(words.text("result-correction-during-voting"));
    }
    if !made.note.is_empty() {
        sentences.push(made.note.clone());
    }
    sentences.join(" ")
}

fn place_of(made: &CorrectionModel, words: Language) -> String {
    match (&made.vote, made.question, made.place) {
        (Some(title), ..) => words.say("result-correction-in-vote", &[("title", title)]),
        (_, Some(at), _) => words.say("result-correction-in-question", &[("number", &(u32::from(at) + 1).to_string())]),
        (.., WordingPlace::Title) => words.text("result-correction-in-title"),
        _ => words.text("result-correction-in-description"),
    }
}
