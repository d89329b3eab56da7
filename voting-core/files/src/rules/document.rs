//! Reads and writes the text of a file of rules.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};
use serde_path_to_error::Segment;
use voting_count::text::{check_line, tidied};
use voting_count::{MAX_OPTIONS, MAX_SCORE, MAX_TITLE_BYTES, Unranked};

use super::slipped::Suspect;
use super::{MethodName, RulesFile, RulesFileError};
use crate::syntax::words::{choices, cut, nearest};
use crate::syntax::{self, Flaw};
use crate::table::text_of;

/// The largest file of rules: a thousand candidates with half a dozen labels each, in UTF-16.
pub const MAX_RULES_BYTES: usize = 1024 * 1024;
/// Twice the depth of any rules.
const MAX_DEPTH: usize = 8;
/// The keys of [`Question`].
const QUESTION_KEYS: [&str; 8] = ["name", "method", "seats", "marks", "points", "unranked", "by_head", "motion"];
/// Keys that people expect because of an option of the command line, and what to write instead.
const HINTS: [(&str, &str); 7] = [
    ("quorum", "write conditions = [{ measure = \"turnout\", needs = \"1/3\" }]"),
    ("threshold", "write conditions = [{ measure = \"votes\", needs = \"4%\" }]"),
    ("majority", "write conditions = [{ measure = \"votes\", needs = \"more than 1/2\" }]"),
    ("at_most", "write limits = [{ label = \"employer\", at_most = 2 }]"),
    ("labels", "write candidates = [{ name = \"Ada\", employer = \"Acme\" }]"),
    ("max", "did you mean `marks`?"),
    ("max_score", "did you mean `points`?"),
];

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
            return Err(RulesFileError::new(format_args!("a file of rules can have at most {} MiB", MAX_RULES_BYTES >> 20)));
        }
        let (text, _) =
            text_of(bytes).map_err(|_| RulesFileError::new("this is not plain text; save the rules as text in UTF-8"))?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let line = |at: usize| 1 + text.bytes().take(at).filter(|byte| *byte == b'\n').count() as u64;
        let parsed = if text.trim_start().starts_with('{') { syntax::json::parse(&text) } else { syntax::toml::parse(&text) };
        let (document, root) = parsed.map_err(|Flaw { span, message }| RulesFileError::new(message).at(line(span.start)))?;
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
            return Err(RulesFileError::new("rules are keys with their values, such as method = \"schulze\""));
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
                    let reason = format!("this candidate has the label `{}` twice, with different capitals; keep one", cut(label));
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
                return Err(RulesFileError::new(format_args!("this must be a number from 1 to {most}")).of_field(key));
            }
        }
        let checked = self.name.iter().try_for_each(|name| check_line(name, MAX_TITLE_BYTES));
        checked.map_err(|error| RulesFileError::new(format_args!("the name {error}")).of_field("name"))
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
        return Err(RulesFileError::new("too many lists and tables are inside each other"));
    }
    let tidy = |text: &String| if check_line(text, usize::MAX).is_ok() { text.clone() } else { tidied(text).into_owned() };
    Ok(match value {
        Value::String(text) => tidy(text).into(),
        Value::Array(items) => Value::Array(items.iter().map(|item| plain(item, depth + 1)).collect::<Result<_, _>>()?),
        Value::Object(keys) => {
            let mut copy = Map::new();
            for (key, value) in keys.iter().filter(|(_, value)| !value.is_null()) {
                if copy.insert(tidy(key), plain(value, depth + 1)?).is_some() {
                    return Err(RulesFileError::new(format_args!("the key `{}` appears twice", cut(&tidy(key)))));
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
        let reason = reworded(&error.inner().to_string(), error.path().iter().len() == 1);
        RulesFileError::new(reason).of_field(field.trim_start_matches('.'))
    })
}

/// Puts one of serde's messages, which speak of structs and variants, into the words of whoever wrote the file.
fn reworded(message: &str, is_at_top: bool) -> String {
    let (found, expected) = message.rsplit_once(", expected ").unwrap_or((message, ""));
    let known: Vec<&str> = expected.split('`').skip(1).step_by(2).collect();
    let quoted = |prefix: &str| found.strip_prefix(prefix).map(|word| word.trim_matches('`'));
    if let Some(key) = quoted("unknown field ") {
        return unknown_key(key, known, is_at_top);
    }
    if let Some(word) = quoted("unknown variant ") {
        return format!("this cannot be \"{}\"; {}", cut(word), choices(word, &known));
    }
    if let Some(key) = quoted("missing field ") {
        return format!("`{key}` is missing");
    }
    let wanted = match expected {
        _ if !found.starts_with("invalid ") => return message.to_owned(),
        "u16" => "a whole number from 0 to 65535, without quotation marks",
        "a boolean" => "true or false, without quotation marks",
        "a string" | "string or map" | "map with a single key" | "unit" => "a text in quotation marks",
        "a sequence" => "a list in [square brackets]; in TOML, each of several tables begins with its name in [[double ones]]",
        "newtype variant" => "written with its label, as in { lowest = \"born\" }",
        _ if expected == "a map" || expected.starts_with("struct ") => "a table of keys and values",
        _ => expected,
    };
    format!("this must be {wanted}")
}

fn unknown_key(key: &str, mut known: Vec<&str>, is_at_top: bool) -> String {
    known.extend(QUESTION_KEYS.iter().filter(|_| is_at_top));
    let hint = HINTS.iter().find(|(usual, _)| is_at_top && *usual == key).map(|(_, hint)| (*hint).to_owned());
    let advice = hint.or_else(|| Some(format!("did you mean `{}`?", nearest(key, &known)?))).unwrap_or_else(|| {
        let place = if is_at_top { "" } else { "; in TOML, a key for the whole question must stand above the first [table]" };
        format!("the keys here are {}{place}", known.join(", "))
    });
    format!("there is no such key; {advice}")
}
