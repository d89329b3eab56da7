//! Words corrections, repairs of a roll, and the fact that an election replaces another. Mails and minutes both use it, so that they cannot disagree.

use chrono_tz::Tz;
use voting_api::{CorrectionModel, ReplacedElection, RollRepair, WordingPlace};
use voting_gateway_mail::template::{Language, format_time};

/// Returns a paragraph about the replaced election, if there is one, and one for each correction.
pub fn paragraphs(replaced: Option<&ReplacedElection>, corrections: &[CorrectionModel], words: Language, zone: Tz) -> Vec<String> {
    let corrected = corrections.iter().filter(|made| made.carried_from.is_none()).map(|made| correction(made, words, zone));
    replaced.map(|earlier| replacement(earlier, words)).into_iter().chain(corrected).collect()
}

/// Returns a paragraph for each repair of the roll, and one more if it is still outdated.
pub fn repairs(repairs: &[RollRepair], is_outdated: bool, words: Language, zone: Tz) -> Vec<String> {
    let mut paragraphs = Vec::new();
    for repair in repairs {
        let at = time(&repair.repaired_at, words, zone);
        paragraphs.push(words.say("result-roll-repaired", &[("at", &at), ("reason", &repair.reason)]));
    }
    if is_outdated {
        paragraphs.push(words.text("result-roll-outdated"));
    }
    paragraphs
}

/// States an organiser's reason. It ends its paragraph, because it need not end with a full stop.
pub fn reason(reason: &str, words: Language) -> String {
    words.say("result-replaced-reason", &[("reason", reason)])
}

fn replacement(earlier: &ReplacedElection, words: Language) -> String {
    joined([
        Some(words.text("result-replaces")),
        earlier.was_open.then(|| words.text("result-replaced-void")),
        earlier.result_may_be_known.then(|| words.text("result-replaced-known")),
        earlier.reason.as_deref().map(|given| reason(given, words)),
    ])
}

fn correction(made: &CorrectionModel, words: Language, zone: Tz) -> String {
    let at = time(&made.at, words, zone);
    let (place, (old, new)) = (place_of(made, words), made.excerpts());
    joined([
        Some(words.say("result-correction", &[("place", &place), ("at", &at)])),
        Some(if old.is_empty() {
            words.say("result-correction-adds", &[("new", &new)])
        } else {
            words.say("result-correction-replaces", &[("old", &old), ("new", &new)])
        }),
        made.during_voting.then(|| words.text("result-correction-during-voting")),
        Some(made.note.clone()).filter(|note| !note.is_empty()),
    ])
}

fn time(text: &str, words: Language, zone: Tz) -> String {
    text.parse().map_or_else(|_| text.to_owned(), |at| format_time(at, zone, words))
}

fn place_of(made: &CorrectionModel, words: Language) -> String {
    match (&made.vote, made.question, made.place) {
        (Some(title), ..) => words.say("result-correction-in-vote", &[("title", title)]),
        (_, Some(at), _) => words.say("result-correction-in-question", &[("number", &(u32::from(at) + 1).to_string())]),
        (.., WordingPlace::Title) => words.text("result-correction-in-title"),
        _ => words.text("result-correction-in-description"),
    }
}

fn joined<const N: usize>(sentences: [Option<String>; N]) -> String {
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
