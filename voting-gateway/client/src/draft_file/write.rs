//! Lays out the values of a file as TOML.
//!
//! Only questions get a heading. All other tables are written with dotted keys, so that a line can be added anywhere above the
//! first question without falling into one of them.

use serde_json::Value;

use super::setup::Fields;

/// The keys that come first in a table, in this order. The others follow in alphabetical order.
const FIRST: [&str; 22] = [
    "id",
    "version",
    "name",
    "title",
    "description",
    "motion",
    "nominated",
    "text",
    "start_date",
    "end_date",
    "timing",
    "method",
    "seats",
    "min",
    "max",
    "options",
    "majority",
    "majority_of",
    "secrecy",
    "partner",
    "sealing",
    "members_only",
];
/// A longer list gets a line for each item.
const MAX_LIST_BYTES: usize = 80;

pub(super) fn toml(file: &Fields) -> String {
    let mut own = file.clone();
    let contests = own.remove("contests");
    let mut lines = assignments("", &own, false);
    for contest in contests.iter().filter_map(Value::as_array).flatten().filter_map(Value::as_object) {
        lines.push("\n[[contests]]".to_owned());
        lines.extend(assignments("", contest, false));
    }
    lines.join("\n") + "\n"
}

/// Returns `key = value` for each field. `is_inline` says whether they must share a line.
fn assignments(prefix: &str, fields: &Fields, is_inline: bool) -> Vec<String> {
    let mut sorted: Vec<(&String, &Value)> = fields.iter().collect();
    sorted.sort_by_key(|(key, _)| FIRST.iter().position(|first| *first == key.as_str()).unwrap_or(FIRST.len()));
    let lines = sorted.into_iter().flat_map(|(key, value)| {
        let is_bare = !key.is_empty() && key.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'_');
        let key = if is_bare { format!("{prefix}{key}") } else { format!("{prefix}\"{}\"", escaped(key, false)) };
        match value {
            Value::Object(inner) if !inner.is_empty() => assignments(&format!("{key}."), inner, is_inline),
            _ => vec![format!("{key} = {}", written(value, is_inline))],
        }
    });
    lines.collect()
}

fn written(value: &Value, is_inline: bool) -> String {
    match value {
        // The reader trims a text of several lines.
        Value::String(text) if text.contains('\n') && text.trim() == text.as_str() => {
            format!("\"\"\"\n{}\n\"\"\"", escaped(text, true))
        }
        Value::String(text) => format!("\"{}\"", escaped(text, false)),
        Value::Array(items) => {
            let items: Vec<String> = items.iter().map(|item| written(item, true)).collect();
            let line = items.join(", ");
            if is_inline || line.len() <= MAX_LIST_BYTES {
                format!("[{line}]")
            } else {
                format!("[\n  {},\n]", items.join(",\n  "))
            }
        }
        Value::Object(fields) if fields.is_empty() => "{}".to_owned(),
        Value::Object(fields) => format!("{{ {} }}", assignments("", fields, true).join(", ")),
        plain => plain.to_string(),
    }
}

/// Also escapes what could make a terminal or an editor show another text.
fn escaped(text: &str, keeps_lines: bool) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '"' | '\\' => escaped.extend(['\\', letter]),
            '\n' if keeps_lines => escaped.push(letter),
            _ if letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}') => {
                escaped.push_str(&format!("\\u{:04X}", u32::from(letter)));
            }
            _ => escaped.push(letter),
        }
    }
    escaped
}
