//! Normalises the text that people type or paste.

use std::borrow::Cow;

use unicode_normalization::{IsNormalized, UnicodeNormalization as _, is_nfc_quick};
use voting_core::text::text_of_cell;

/// Returns a text in NFC. Nearly every text already is, and checking that is much cheaper than composing it.
pub fn composed(text: &str) -> Cow<'_, str> {
    if is_nfc_quick(text.chars()) == IsNormalized::Yes { Cow::Borrowed(text) } else { text.nfc().collect() }
}

/// Normalises text to one line in NFC, without invisible characters.
pub fn one_line(text: &str) -> String {
    let seen: String = composed(text).chars().filter(|c| !matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')).collect();
    text_of_cell(&seen).split_whitespace().collect::<Vec<_>>().join(" ")
}
