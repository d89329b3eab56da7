//! What is said of a typo that was corrected after the announcement.

use voting_api::{CorrectionModel, WordingPlace};
use voting_wording::Language;

/// States a correction in one paragraph. `at` is its time, as the reader's clock shows it.
pub fn correction(made: &CorrectionModel, at: &str, words: Language) -> String {
    let (old, new) = made.excerpts();
    let mut sentences = vec![words.say("result-correction", &[("place", &place_of(made, words)), ("at", at)])];
    let change = if old.is_empty() {
        words.say("result-correction-adds", &[("new", &new)])
    } else {
        words.say("result-correction-replaces", &[("old", &old), ("new", &new)])
    };
    sentences.push(without_second_stop(&change).to_owned());
    if made.during_voting {
        sentences.push(words.text("result-correction-during-voting"));
    }
    if !made.note.is_empty() {
        sentences.push(made.note.clone());
    }
    sentences.join(" ")
}

/// Drops the full stop after a quotation that has ended the sentence already.
fn without_second_stop(sentence: &str) -> &str {
    let Some(rest) = sentence.strip_suffix('.') else { return sentence };
    let Some(quoted) = rest.strip_suffix(['”', '»']) else { return sentence };
    if quoted.trim_end().ends_with(['.', '!', '?']) { rest } else { sentence }
}

fn place_of(made: &CorrectionModel, words: Language) -> String {
    match (&made.vote, made.question, made.place) {
        (Some(title), ..) => words.say("result-correction-in-vote", &[("title", title)]),
        (_, Some(at), _) => words.say("result-correction-in-question", &[("number", &(u32::from(at) + 1).to_string())]),
        (.., WordingPlace::Title) => words.text("result-correction-in-title"),
        _ => words.text("result-correction-in-description"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quoted_sentence_gets_no_second_full_stop() {
        assert_eq!(without_second_stop("“A bot.” should read “A boat.”."), "“A bot.” should read “A boat.”");
        assert_eq!(without_second_stop("lire «\u{a0}Un bateau.\u{a0}»."), "lire «\u{a0}Un bateau.\u{a0}»");
        for kept in ["“Bbo” should read “Bob”.", "“A boat.” has been added."] {
            assert_eq!(without_second_stop(kept), kept);
        }
    }
}
