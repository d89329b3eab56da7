//! Quotes what a user has typed, and guesses what they meant.

use voting_count::internal::Cause;

use crate::english::message;

/// How alike two words must be, from 0 to 1, before one is suggested for the other.
const LEAST_LIKENESS: f64 = 0.8;
/// The most characters of the user's own text that a message repeats, and that are compared.
const MAX_QUOTED: usize = 60;

/// Returns the beginning of a text that may be very long.
#[must_use]
pub fn cut(text: &str) -> String {
    text.chars().take(MAX_QUOTED).collect()
}

/// Returns the known word that the user has most likely meant.
#[must_use]
pub fn nearest<'a>(typed: &str, known: &[&'a str]) -> Option<&'a str> {
    let typed = cut(typed).to_lowercase();
    let scored = known.iter().map(|word| (strsim::jaro_winkler(&typed, &cut(word).to_lowercase()), *word));
    scored.filter(|(likeness, _)| *likeness >= LEAST_LIKENESS).max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, word)| word)
}

/// Lists some values, after the nearest one. That may be alike only in its spelling.
#[must_use]
pub fn choices(typed: &str, known: &[&str]) -> String {
    advice_on_choice(typed, known).to_string()
}

/// Like [`choices`], for any language.
pub(crate) fn advice_on_choice(typed: &str, known: &[&str]) -> Cause {
    match nearest(typed, known) {
        Some(word) => message!("flaw-choices-near").with("near", cut(word)).with("choices", known.join(", ")),
        None => message!("flaw-choices").with("choices", known.join(", ")),
    }
}
