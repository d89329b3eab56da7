//! A wrong key or value, in the words of whoever wrote it.

use std::fmt;

use serde_json::Value;
pub(super) use voting_ballot_files::internal::syntax::words::{choices, cut, nearest};

#[derive(Debug)]
pub(in crate::draft_file) struct Mistake {
    /// The keys and indexes that lead to it.
    pub(in crate::draft_file) path: Vec<String>,
    pub(in crate::draft_file) message: String,
    /// If the last key is unknown, those that its table can have.
    pub(super) known: Vec<&'static str>,
}

impl Mistake {
    pub(super) fn new(path: &[String], message: impl fmt::Display) -> Self {
        Self { path: path.to_vec(), message: message.to_string(), known: Vec::new() }
    }

    /// Says that a value is not what is `expected` there.
    pub(super) fn of_type(path: &[String], expected: &str, found: &Value) -> Self {
        let subject = match path {
            [] => "the file".to_owned(),
            [.., list, index] if index.parse::<usize>().is_ok() => format!("each item of `{}`", cut(list)),
            [.., key] => format!("`{}`", cut(key)),
        };
        let found = match found {
            Value::String(text) if text.parse::<u64>().is_ok() || text.parse::<bool>().is_ok() => {
                "a text: leave out the quotation marks".to_owned()
            }
            Value::String(text) => format!("the text \"{}\"", cut(text)),
            Value::Array(_) => "a list".to_owned(),
            Value::Object(_) if path == ["contests"] => "a table: in TOML, each question begins with [[contests]]".to_owned(),
            Value::Object(_) => "a table".to_owned(),
            plain => plain.to_string(),
        };
        Self::new(path, format!("{subject} must be {expected}, not {found}"))
    }

    pub(in crate::draft_file) fn is_unknown_key(&self) -> bool {
        !self.known.is_empty()
    }

    /// Gives a path to a mistake that a model has found, which knows of none.
    pub(super) fn within(self, path: &[String]) -> Self {
        if self.path.is_empty() { Self { path: path.to_vec(), ..self } } else { self }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Mistake {}

impl serde::de::Error for Mistake {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self::new(&[], message)
    }

    fn missing_field(field: &'static str) -> Self {
        Self::new(&[], format!("`{field}` is missing"))
    }
}
