//! Normalises and checks the text that people type or paste.

use std::borrow::Cow;

use unicode_normalization::{IsNormalized, UnicodeNormalization as _, is_nfc_quick};
use voting_api::codes::Code;
use voting_core::text::{check_line, check_paragraph, text_of_cell, tidied};

use crate::problem::Problem;

/// Returns a text in NFC. Nearly every text already is, and checking that is much cheaper than composing it.
pub fn composed(text: &str) -> Cow<'_, str> {
    if is_nfc_quick(text.chars()) == IsNormalized::Yes { Cow::Borrowed(text) } else { text.nfc().collect() }
}

/// Normalises text to one line in NFC, without invisible characters.
pub fn one_line(text: &str) -> String {
    let seen: String = composed(text).chars().filter(|c| !matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')).collect();
    text_of_cell(&seen).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Normalises a text of several lines as the ledger needs it: in NFC, trimmed, with line feeds, and without tabs or invisible
/// characters. A line that needs no more than that keeps its spaces, so that an edited copy of a text differs only where it was edited.
pub fn paragraphs(text: &str) -> String {
    let text = composed(text).replace("\r\n", "\n").replace('\t', " ");
    let lines = text.split(['\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}']);
    let is_clean = |line: &str| check_paragraph(line.trim(), usize::MAX).is_ok();
    let lines: Vec<_> = lines.map(|line| if is_clean(line) { Cow::Borrowed(line) } else { tidied(line) }).collect();
    lines.join("\n").trim().to_owned()
}

/// Checks the reason for a step that goes on the public ledger.
pub fn check_reason(reason: &str, max_bytes: usize) -> Result<(), Problem> {
    check_line(reason, max_bytes)
        .map_err(|error| Problem::new(Code::InvalidReason, format!("the reason {error}; everybody will read it")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pasted_paragraphs_become_acceptable_and_keep_their_indents() {
        let tidy = paragraphs("\u{feff} Cafe\u{301}:\r\n  (a)\tone\r\r\u{202e}two\u{200b}\u{2028}three \n");
        assert_eq!(tidy, "Café:\n  (a) one\n\ntwo\nthree");
        assert_eq!(check_paragraph(&tidy, 100), Ok(()));
    }
}
