//! Words corrections, repairs of a roll, and the fact that an election replaces another. Mails and minutes both use it, so that they cannot disagree.

use chrono_tz::Tz;
use voting_api::{CorrectionModel, ReplacedElection, RollRepair};
use voting_gateway_mail::template::{Language, format_time};
use voting_gateway_statements::corrections::correction;

/// Returns a paragraph about the replaced election, if there is one, and one for each correction.
pub fn paragraphs(replaced: Option<&ReplacedElection>, corrections: &[CorrectionModel], words: Language, zone: Tz) -> Vec<String> {
    let corrected = corrections
        .iter()
        .filter(|made| made.carried_from.is_none())
        .map(|made| correction(made, &time(&made.at, words, zone), *words));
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

fn time(text: &str, words: Language, zone: Tz) -> String {
    text.parse().map_or_else(|_| text.to_owned(), |at| format_time(at, zone, words))
}

fn joined<const N: usize>(sentences: [Option<String>; N]) -> String {
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
