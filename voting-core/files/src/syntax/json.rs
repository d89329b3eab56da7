//! JSON. Its parser does not say where values stand, so a second pass over the valid text finds that.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::de::IgnoredAny;
use serde_json::{Deserializer, Value};

use super::{Flaw, Spot, size};

/// Returns the values of a text, and where they stand.
///
/// # Errors
/// The first [`Flaw`].
pub fn parse(text: &str) -> Result<(Value, Spot), Flaw> {
    size::check(text, b':')?;
    let value = serde_json::from_str(text).map_err(|error| flaw(text, &error))?;
    let mut scanner = Scanner { text, at: 0, repeated: None };
    let root = scanner.spot();
    match scanner.repeated {
        Some(span) => Err(Flaw::in_english(span, "this key appears twice, with different values; keep one")),
        None => Ok((value, root)),
    }
}

fn flaw(text: &str, error: &serde_json::Error) -> Flaw {
    let line: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    // The column is that of the last byte read. If that was the end of a line, it is 0 in the next one.
    let at = (line + error.column()).saturating_sub(1);
    let whole = error.to_string();
    let message = match whole.rsplit_once(" at line ").map_or(whole.as_str(), |(message, _)| message) {
        _ if error.is_eof() => "the file ends too early: a closing bracket or quotation mark is missing",
        "trailing comma" => "JSON allows no comma before a closing bracket",
        "trailing characters" => "nothing may follow the last closing bracket",
        "key must be a string" => "a key in quotation marks is expected here; JSON has no comments",
        "expected value" | "expected ident" => "a value is expected here: a text in quotation marks, a number, true or false",
        message if message.starts_with("control character") => "this text lacks its closing quotation mark, or has a tab in it",
        message => message,
    };
    Flaw::new(text, at..at + 1, message)
}

/// Walks over valid JSON. The parser has limited its depth.
struct Scanner<'a> {
    text: &'a str,
    at: usize,
    /// A key that replaces an earlier value. The parser keeps the last one without a word.
    repeated: Option<Range<usize>>,
}

impl Scanner<'_> {
    /// Skips what stands between values, and returns the next byte.
    fn peek(&mut self) -> Option<u8> {
        let rest = self.text.as_bytes().get(self.at..)?;
        self.at += rest.iter().take_while(|byte| byte.is_ascii_whitespace() || matches!(byte, b',' | b':')).count();
        self.text.as_bytes().get(self.at).copied()
    }

    fn spot(&mut self) -> Spot {
        let first = self.peek();
        let start = self.at;
        let parts = if matches!(first, Some(b'{' | b'[')) {
            self.parts(first == Some(b'{'))
        } else {
            let mut values = Deserializer::from_str(self.text.get(start..).unwrap_or_default()).into_iter::<IgnoredAny>();
            self.at += values.next().map_or(0, |_| values.byte_offset()).max(1);
            BTreeMap::new()
        };
        Spot { key: start..self.at, value: start..self.at, parts }
    }

    fn parts(&mut self, has_keys: bool) -> BTreeMap<String, Spot> {
        let mut parts = BTreeMap::<String, Spot>::new();
        self.at += 1;
        while !matches!(self.peek(), None | Some(b'}' | b']')) {
            let first = self.spot();
            if has_keys {
                let name = self.text.get(first.value.clone()).and_then(|key| serde_json::from_str::<String>(key).ok());
                let spot = Spot { key: first.value.clone(), ..self.spot() };
                let written = self.text.get(spot.value.clone());
                if let Some(earlier) = parts.insert(name.unwrap_or_default(), spot)
                    && self.text.get(earlier.value) != written
                {
                    self.repeated = Some(first.value);
                }
            } else {
                parts.insert(parts.len().to_string(), first);
            }
        }
        self.at += 1;
        parts
    }
}
