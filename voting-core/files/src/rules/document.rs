//! Reads and writes the text of a file of rules.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};
use serde_path_to_error::Segment;
use voting_count::internal::Cause;
use voting_count::text::{check_line, tidied};
use voting_count::{MAX_OPTIONS, MAX_SCORE, MAX_TITLE_BYTES, Unranked};

use super::slipped::Suspect;
use super::{MethodName, RulesFile, RulesFileError};
use crate::english::message;
use crate::syntax::words::{advice_on_choice, cut, nearest};
use crate::syntax::{self, Flaw};
use crate::table::text_of;

/// The largest file of rules: a thousand candidates with half a dozen labels each, in UTF-16.
pub const MAX_RULES_BYTES: usize = 1024 * 1024;
/// Twice the depth of any rules.
const MAX_DEPTH: usize = 8;
/// The keys of [`Question`].
const QUESTION_KEYS: [&str; 8] = ["name", "method", "seats", "marks", "points", "unranked", "by_head", "motion"];
/// Keys that people expect because of an option of the command line, and what to write instead.
const EXAMPLES: [(&str, &str); 5] = [
    ("quorum", "conditions = [{ measure = \"turnout\", needs = \"1/3\" }]"),
    ("threshold", "conditions = [{ measure = \"votes\", needs = \"4%\" }]"),
    ("majority", "conditions = [{ measure = \"votes\", needs = \"more than 1/2\" }]"),
    ("at_most", "limits = [{ label = \"employer\", at_most = 2 }]"),
    ("labels", "candidates = [{ name = \"Ada\", employer = \"Acme\" }]"),
];
/// Such keys that only have another name here.
const SYNONYMS: [(&str, &str); 2] = [("max", "marks"), ("max_score", "points")];

/// The keys that are not those of the bylaws.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Question {
    name: Option<String>,
    method: Option<MethodName>,
    seats: Option<u16>,
    marks: Option<u16>,
    points: Option<u16>,
    unranked: Option<Unranked>,
    by_head: bool,
    motion: bool,
}

impl RulesFile {
    /// Reads TOML or JSON, in any common encoding.
    ///
    /// # Errors
    /// [`RulesFileError`] with the line and the key.
    pub fn read(bytes: &[u8]) -> Result<Self, RulesFileError> {
        if bytes.len() > MAX_RULES_BYTES {
            return Err(RulesFileError::new(message!("flaw-file-size").with("most", MAX_RULES_BYTES >> 20)));
        }
        let (text, _) = text_of(bytes).map_err(|_| RulesFileError::new(message!("flaw-not-text")))?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let line = |at: usize| 1 + text.bytes().take(at).filter(|byte| *byte == b'\n').count() as u64;
        let parsed = if text.trim_start().starts_with('{') { syntax::json::parse(&text) } else { syntax::toml::parse(&text) };
        let (document, root) = parsed.map_err(|Flaw { span, cause }| RulesFileError::new(cause).at(line(span.start)))?;
        Self::from_json(&document).map_err(|error| {
            let steps = error.field().unwrap_or_default().split(['.', '[', ']']).filter(|step| !step.is_empty());
            match root.find(&steps.map(str::to_owned).collect::<Vec<_>>()) {
                (0, _) => error,
                (_, spot) => error.at(line(spot.key.start)),
            }
        })
    }

    /// Reads a document that is already parsed.
    ///
    /// # Errors
    /// [`RulesFileError`] with the key.
    pub fn from_json(document: &Value) -> Result<Self, RulesFileError> {
        let Value::Object(keys) = plain(document, 0)? else {
            return Err(RulesFileError::new(message!("flaw-not-keys")));
        };
        let suspects = Suspect::all_in(&keys);
        for suspect in &suspects {
            suspect.check_value()?;
        }
        let (question, mut bylaws): (Map<_, _>, Map<_, _>) =
            keys.into_iter().partition(|(key, _)| QUESTION_KEYS.contains(&key.as_str()));
        let candidates = bylaws.get_mut("candidates").and_then(Value::as_array_mut).into_iter().flatten();
        for label in candidates.filter_map(Value::as_object_mut).flat_map(Map::values_mut) {
            if label.is_number() || label.is_boolean() {
                *label = label.to_string().into();
            }
        }
        // Serde would keep only the English of this error.
        if let Some(Value::String(method)) = question.get("method") {
            method.parse::<MethodName>().map_err(|error| RulesFileError::new(error.explanation()).of_field("method"))?;
        }
        let Question { name, method, seats, marks, points, unranked, by_head, motion } = typed(question)?;
        let file = Self { name, method, seats, marks, points, unranked, by_head, motion, bylaws: typed(bylaws)? };
        for suspect in &suspects {
            suspect.check_use(&file.bylaws)?;
        }
        file.check_labels_differ()?;
        file.check_ranges().map(|()| file)
    }

    /// Writes the rules as TOML, which [`RulesFile::read`] reads back.
    #[must_use]
    pub fn to_toml(&self) -> String {
        // TOML can hold every value that rules have.
        toml::to_string(self).unwrap_or_default()
    }

    /// Labels are matched whatever their capitals, so one of `Employer` and `employer` would be lost.
    fn check_labels_differ(&self) -> Result<(), RulesFileError> {
        for (at, candidate) in self.bylaws.candidates.iter().enumerate() {
            let mut seen = BTreeMap::new();
            for (label, value) in &candidate.labels {
                if seen.insert(label.to_lowercase(), value).is_some_and(|other| other != value) {
                    let reason = message!("flaw-label-twice").with("label", cut(label));
                    return Err(RulesFileError::new(reason).of_field(&format!("candidates[{at}]")));
                }
            }
        }
        Ok(())
    }

    fn check_ranges(&self) -> Result<(), RulesFileError> {
        let numbers =
            [("seats", self.seats, MAX_OPTIONS), ("marks", self.marks, MAX_OPTIONS), ("points", self.points, MAX_SCORE.into())];
        for (key, number, most) in numbers {
            if number.is_some_and(|number| !(1..=most).contains(&number.into())) {
                return Err(RulesFileError::new(message!("flaw-range").with("most", most)).of_field(key));
            }
        }
        let checked = self.name.iter().try_for_each(|name| check_line(name, MAX_TITLE_BYTES));
        checked.map_err(|error| RulesFileError::new(message!("flaw-name").with("error", error)).of_field("name"))
    }
}

impl<'de> Deserialize<'de> for RulesFile {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_json(&Value::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}

/// Copies a value without its nulls, and tidies the texts that could not stand in an election.
fn plain(value: &Value, depth: usize) -> Result<Value, RulesFileError> {
    if depth > MAX_DEPTH {
        return Err(RulesFileError::new(message!("flaw-too-deep")));
    }
    let tidy = |text: &String| if check_line(text, usize::MAX).is_ok() { text.clone() } else { tidied(text).into_owned() };
    Ok(match value {
        Value::String(text) => tidy(text).into(),
        Value::Array(items) => Value::Array(items.iter().map(|item| plain(item, depth + 1)).collect::<Result<_, _>>()?),
        Value::Object(keys) => {
            let mut copy = Map::new();
            for (key, value) in keys.iter().filter(|(_, value)| !value.is_null()) {
                if copy.insert(tidy(key), plain(value, depth + 1)?).is_some() {
                    return Err(RulesFileError::new(message!("flaw-key-twice").with("key", cut(&tidy(key)))));
                }
            }
            Value::Object(copy)
        }
        other => other.clone(),
    })
}

fn typed<T: DeserializeOwned>(keys: Map<String, Value>) -> Result<T, RulesFileError> {
    serde_path_to_error::deserialize(Value::Object(keys)).map_err(|error| {
        let step = |segment: &Segment| match segment {
            Segment::Seq { index } => format!("[{index}]"),
            Segment::Map { key } => format!(".{}", cut(key)),
            _ => String::new(),
        };
        let field: String = error.path().iter().map(step).collect();
        let field = field.trim_start_matches('.');
        RulesFileError::new(reworded(&error.inner().to_string(), field, error.path().iter().len() == 1)).of_field(field)
    })
}

/// Puts one of serde's messages, which speak of structs and variants, into the words of whoever wrote the file.
fn reworded(message: &str, field: &str, is_at_top: bool) -> Cause {
    let (found, expected) = message.rsplit_once(", expected ").unwrap_or((message, ""));
    let known: Vec<&str> = expected.split('`').skip(1).step_by(2).collect();
    let quoted = |prefix: &str| found.strip_prefix(prefix).map(|word| word.trim_matches('`'));
    if let Some(key) = quoted("unknown field ") {
        return unknown_key(key, known, is_at_top);
    }
    if let Some(word) = quoted("unknown variant ") {
        return message!("flaw-no-choice").with("word", cut(word)).with_part("advice", advice_on_choice(word, &known));
    }
    if let Some(key) = quoted("missing field ") {
        return message!("flaw-key-missing").with("key", key);
    }
    if !found.starts_with("invalid ") {
        // Of a type's own error, serde keeps only the text. The key tells which type it was.
        let refused = match field.rsplit('.').next() {
            Some("needs" | "bar") => message!("flaw-no-bar"),
            _ => message!("flaw-unreadable"),
        };
        return refused.with("error", message);
    }
    match expected {
        "u16" => message!("flaw-not-number").into(),
        "a boolean" => message!("flaw-not-switch").into(),
        "a string" | "string or map" | "map with a single key" | "unit" => message!("flaw-not-string").into(),
        "a sequence" => message!("flaw-not-list").into(),
        "newtype variant" => message!("flaw-not-labelled").with("example", "{ lowest = \"born\" }"),
        _ if expected == "a map" || expected.starts_with("struct ") => message!("flaw-not-table").into(),
        _ => message!("flaw-not-expected").with("error", expected),
    }
}

fn unknown_key(key: &str, mut known: Vec<&str>, is_at_top: bool) -> Cause {
    if is_at_top {
        if let Some((_, example)) = EXAMPLES.iter().find(|(usual, _)| *usual == key) {
            return message!("flaw-no-key-write").with("example", example);
        }
        if let Some((_, near)) = SYNONYMS.iter().find(|(usual, _)| *usual == key) {
            return message!("flaw-no-key-near").with("near", near);
        }
        known.extend(QUESTION_KEYS);
    }
    match nearest(key, &known) {
        Some(near) => message!("flaw-no-key-near").with("near", near),
        None if is_at_top => message!("flaw-no-key").with("keys", known.join(", ")),
        None => message!("flaw-no-key-in-table").with("keys", known.join(", ")),
    }
}
