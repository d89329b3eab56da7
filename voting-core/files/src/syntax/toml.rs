//! TOML.

use std::collections::BTreeMap;
use std::ops::Range;

use serde_json::{Map, Number, Value};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::{Flaw, Spot, TWICE, size};

/// Several times the depth of any election. The parser's own limit leaves room for thousands of levels.
const MAX_DEPTH: usize = 32;

/// How the parser's messages begin if it has taken a bare word for a number, a date or `false`.
const BARE_WORDS: [&str; 5] =
    ["string values must be quoted", "invalid boolean", "invalid float", "invalid integer", "missing opening"];

/// Returns the values of a text, and where they stand.
///
/// # Errors
/// The first [`Flaw`].
pub fn parse(text: &str) -> Result<(Value, Spot), Flaw> {
    size::check(text, b'=')?;
    let root = DeTable::parse(text).map_err(|error| {
        let span = error.span().unwrap_or_default();
        let message = reworded(error.message(), is_yes_or_no(text, span.start));
        Flaw::new(text, span, message)
    })?;
    table(text, root.get_ref(), 0..0, 0)
}

/// Whether the word around this byte is one that people write for `true` or `false`.
fn is_yes_or_no(text: &str, at: usize) -> bool {
    let (before, _) = text.split_at(text.floor_char_boundary(at));
    let (_, rest) = text.split_at(before.trim_end_matches(char::is_alphabetic).len());
    let word = rest.split(|letter: char| !letter.is_alphabetic()).next().unwrap_or_default();
    ["yes", "no", "on", "off", "true", "false"].iter().any(|known| word.eq_ignore_ascii_case(known))
}

fn reworded(message: &str, is_switch: bool) -> &str {
    let is_bare = BARE_WORDS.iter().any(|start| message.starts_with(start));
    match message {
        _ if is_bare && is_switch => "write true or false, in small letters; if this is a text, put it in quotation marks",
        _ if is_bare => "a text needs quotation marks around it",
        _ if message.starts_with("unexpected leading zero") => "a number that begins with 0 needs quotation marks around it",
        _ if message.starts_with("invalid basic string") || message.starts_with("invalid literal string") => {
            "this text lacks its closing quotation mark; a text of several lines begins and ends with \"\"\""
        }
        _ if message.starts_with("invalid multi-line") => "a text of several lines must end as it begins, with \"\"\"",
        _ if message.starts_with("key with no value") => "a line is written as key = value; a comment begins with #",
        "duplicate key" => TWICE,
        _ => message,
    }
}

fn table(text: &str, table: &DeTable<'_>, span: Range<usize>, depth: usize) -> Result<(Value, Spot), Flaw> {
    let (mut fields, mut parts) = (Map::new(), BTreeMap::new());
    for (key, item) in table {
        let (value, spot) = converted(text, item, depth + 1)?;
        let name: &str = key.get_ref();
        fields.insert(name.to_owned(), value);
        parts.insert(name.to_owned(), Spot { key: key.span(), ..spot });
    }
    Ok((Value::Object(fields), Spot { key: span.clone(), value: span, parts }))
}

fn converted(text: &str, item: &Spanned<DeValue<'_>>, depth: usize) -> Result<(Value, Spot), Flaw> {
    let wrong = |message: &str| Flaw::in_english(item.span(), message);
    if depth > MAX_DEPTH {
        return Err(Flaw::too_deep(item.span()));
    }
    let mut parts = BTreeMap::new();
    let value = match item.get_ref() {
        DeValue::Table(inner) => return table(text, inner, item.span(), depth),
        DeValue::Array(items) => {
            let mut values = Vec::new();
            for inner in items {
                let (value, spot) = converted(text, inner, depth + 1)?;
                parts.insert(values.len().to_string(), spot);
                values.push(value);
            }
            Value::Array(values)
        }
        DeValue::String(words) => {
            // People put the closing marks on a line of their own, and no text of an election may end in a line break.
            let is_long = text.get(item.span()).is_some_and(|written| written.starts_with("\"\"\"") || written.starts_with("'''"));
            let words: &str = words;
            Value::from(if is_long { words.trim() } else { words })
        }
        DeValue::Integer(number) => {
            let signed = i64::from_str_radix(number.as_str(), number.radix()).map(Value::from);
            let any = signed.or_else(|_| u64::from_str_radix(number.as_str(), number.radix()).map(Value::from));
            any.map_err(|_| wrong("this number is too large"))?
        }
        DeValue::Float(number) => {
            let finite = number.as_str().parse::<f64>().ok().and_then(Number::from_f64);
            Value::Number(finite.ok_or_else(|| wrong("this is not a number that an election can use"))?)
        }
        DeValue::Boolean(is_true) => Value::Bool(*is_true),
        DeValue::Datetime(time) => Value::String(time.to_string()),
    };
    Ok((value, Spot { key: item.span(), value: item.span(), parts }))
}
