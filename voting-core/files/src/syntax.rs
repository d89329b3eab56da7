//! Parses TOML and JSON into the same values, and notes where each of them stands.

pub mod json;
pub mod shares;
mod size;
mod tidy;
pub mod toml;
pub mod words;

use std::collections::BTreeMap;
use std::ops::Range;

use voting_count::internal::Cause;

pub use self::tidy::tidy;
use crate::english::message;

/// The message for a key that a table of TOML has twice.
pub const TWICE: &str = "this key appears twice";

/// Where a value and its parts stand, in bytes.
#[derive(Debug, Default)]
pub struct Spot {
    /// Its key. An item of a list is its own key.
    pub key: Range<usize>,
    /// The value.
    pub value: Range<usize>,
    /// By key, or by index.
    parts: BTreeMap<String, Self>,
}

impl Spot {
    /// Follows a path as far as it leads. Returns the number of steps, and their end.
    #[must_use]
    pub fn find(&self, path: &[String]) -> (usize, &Self) {
        let mut found = (0, self);
        for step in path {
            let Some(part) = found.1.parts.get(step) else { break };
            found = (found.0 + 1, part);
        }
        found
    }
}

/// An error of syntax.
#[derive(Debug)]
pub struct Flaw {
    /// Where it is, in bytes.
    pub span: Range<usize>,
    /// What is wrong, and how to mend it.
    pub cause: Cause,
}

impl Flaw {
    /// Takes a message that exists only in English.
    fn in_english(span: Range<usize>, detail: &str) -> Self {
        Self { span, cause: message!("flaw-syntax").with("detail", detail) }
    }

    fn too_deep(span: Range<usize>) -> Self {
        Self { span, cause: message!("flaw-too-deep").into() }
    }

    /// Takes a parser's error. The parsers do not know what a word processor does to a file, so that is looked for first.
    fn new(text: &str, span: Range<usize>, message: &str) -> Self {
        if message.contains("recurs") {
            return Self::too_deep(span);
        }
        if message.contains("escape") || message.contains("unicode value") {
            return Self { span, cause: message!("flaw-backslash").into() };
        }
        let (before, _) = text.split_at(text.floor_char_boundary(span.start));
        let start = before.rfind('\n').map_or(0, |at| at + 1);
        let Some((at, letter)) = typographic(text.get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default()) else {
            return Self::in_english(span, message);
        };
        let cause =
            if letter == '\u{a0}' { message!("flaw-hard-space").into() } else { message!("flaw-curly").with("mark", letter) };
        Self { span: start + at..start + at + letter.len_utf8(), cause }
    }
}

/// Finds a typographic character that stands in for a plain one: outside a text, or in a text that never ends.
fn typographic(line: &str) -> Option<(usize, char)> {
    let (mut is_quoted, mut is_escaped, mut inside) = (false, false, None);
    for (at, letter) in line.char_indices() {
        match letter {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = is_quoted,
            '"' => (is_quoted, inside) = (!is_quoted, None),
            '#' if !is_quoted => break,
            '“' | '”' | '„' | '«' | '»' | '‘' | '’' | '\u{a0}' if !is_quoted => return Some((at, letter)),
            '“' | '”' | '»' => inside = Some((at, letter)),
            _ => {}
        }
    }
    inside
}
