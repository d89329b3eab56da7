//! Why rules are refused, as a message of the catalogue and its values. `Display` writes it in English.

use std::fmt;

use crate::text::join_with_and;

/// A message of `flaws.ftl`. The generated macro `message!` makes them, so a program carries only those that it uses.
#[derive(Debug, PartialEq, Eq)]
pub struct Message {
    /// Its id in the catalogue.
    pub id: &'static str,
    /// Its English, in which a gap is a name in braces.
    pub english: &'static str,
}

/// A message, and what fills its gaps.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cause {
    message: &'static Message,
    values: Vec<(&'static str, Value)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Value {
    Text(String),
    List(Vec<Cause>),
}

impl Message {
    /// Fills a gap, as [`Cause::with`] does.
    #[must_use]
    pub fn with(&'static self, name: &'static str, text: impl fmt::Display) -> Cause {
        Cause::from(self).with(name, text)
    }
}

impl Cause {
    /// Fills a gap with a name or a number, which is the same in every language.
    #[must_use]
    pub fn with(mut self, name: &'static str, text: impl fmt::Display) -> Self {
        self.values.push((name, Value::Text(text.to_string())));
        self
    }

    /// Fills a gap with another message.
    #[must_use]
    pub fn with_part(self, name: &'static str, part: impl Into<Self>) -> Self {
        self.with_list(name, vec![part.into()])
    }

    /// Fills a gap with messages that are joined with commas and *and*.
    #[must_use]
    pub fn with_list(mut self, name: &'static str, items: Vec<Self>) -> Self {
        self.values.push((name, Value::List(items)));
        self
    }

    /// Returns the id of its message.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        self.message.id
    }

    /// Writes it in a language that can `say` a message and `join` a list.
    #[must_use]
    pub fn worded(&self, say: &impl Fn(&Message, &[(&str, &str)]) -> String, join: &impl Fn(&[String]) -> String) -> String {
        let mut texts = Vec::new();
        for (name, value) in &self.values {
            let text = match value {
                Value::Text(text) => text.clone(),
                Value::List(items) => join(&items.iter().map(|item| item.worded(say, join)).collect::<Vec<_>>()),
            };
            texts.push((*name, text));
        }
        let values: Vec<(&str, &str)> = texts.iter().map(|(name, text)| (*name, text.as_str())).collect();
        say(self.message, &values)
    }
}

impl From<&'static Message> for Cause {
    fn from(message: &'static Message) -> Self {
        Self { message, values: Vec::new() }
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.worded(&in_english, &join_with_and))
    }
}

/// Puts the values into the gaps of a text from `english.rs`. Returns `None` if one is missing.
pub(crate) fn fill(english: &str, values: &[(&str, &str)]) -> Option<String> {
    let mut pieces = english.split('{');
    let mut text = pieces.next()?.to_owned();
    for piece in pieces {
        let (gap, rest) = piece.split_once('}')?;
        text.extend([values.iter().find(|(name, _)| *name == gap)?.1, rest]);
    }
    Some(text)
}

/// A missing value is a fault of the program. Tests stop at it, and a release shows the gap.
fn in_english(message: &Message, values: &[(&str, &str)]) -> String {
    let text = fill(message.english, values);
    debug_assert!(text.is_some(), "the message `{}` needs other values", message.id);
    text.unwrap_or_else(|| message.english.to_owned())
}
