//! A table of a file. The keys that only files have are taken out of it, and the rest is a model of the API.

use serde::de::DeserializeOwned;
use serde_json::Value;

use super::field::{LIST, TABLE, model};
use super::mistake::Mistake;
use crate::draft_file::setup::{Fields, below};

/// The most unknown keys of one table that are named. Each takes a reading of the whole table.
const MAX_UNKNOWN_KEYS: usize = 50;

/// A value, and the way to it.
pub(super) type Item = (Value, Vec<String>);

pub(super) struct Table {
    pub(super) fields: Fields,
    path: Vec<String>,
    /// The keys that were looked for, which can be suggested like those of the model.
    taken: Vec<&'static str>,
}

impl Table {
    pub(super) fn new((value, path): Item) -> Result<Self, Mistake> {
        match value {
            Value::Object(fields) => Ok(Self { fields, path, taken: Vec::new() }),
            other => Err(Mistake::of_type(&path, TABLE, &other)),
        }
    }

    /// Like [`Self::new`], where a name can stand for a table that has nothing else.
    pub(super) fn named((value, path): Item) -> Result<Self, Mistake> {
        match value {
            Value::Object(_) => Self::new((value, path)),
            name => {
                let name: String = model(&name, &path)?;
                Ok(Self { fields: Fields::from_iter([("name".to_owned(), Value::String(name))]), path, taken: Vec::new() })
            }
        }
    }

    pub(super) fn path_of(&self, key: &str) -> Vec<String> {
        below(&self.path, key)
    }

    pub(super) fn mistake(&self, key: &str, message: impl std::fmt::Display) -> Mistake {
        Mistake::new(&self.path_of(key), message)
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.fields.get(key).is_some_and(|value| !value.is_null())
    }

    /// Gives a key a value, unless it has one.
    pub(super) fn fill(&mut self, key: &str, value: impl Into<Value>) {
        if !self.has(key) {
            self.fields.insert(key.to_owned(), value.into());
        }
    }

    pub(super) fn item(&mut self, key: &'static str) -> Option<Item> {
        self.taken.push(key);
        self.fields.remove(key).filter(|value| !value.is_null()).map(|value| (value, self.path_of(key)))
    }

    pub(super) fn take<T: DeserializeOwned>(&mut self, key: &'static str) -> Result<Option<T>, Mistake> {
        self.item(key).map(|(value, path)| model(&value, &path)).transpose()
    }

    /// Takes the items of a list.
    pub(super) fn items(&mut self, key: &'static str) -> Result<Vec<Item>, Mistake> {
        match self.item(key) {
            None => Ok(Vec::new()),
            Some((Value::Array(items), path)) => {
                Ok(items.into_iter().enumerate().map(|(at, item)| (item, below(&path, at))).collect())
            }
            Some((other, path)) => Err(Mistake::of_type(&path, LIST, &other)),
        }
    }

    /// Replaces each text in the list `outer.inner` with the table that it stands for.
    pub(super) fn expand(
        &mut self,
        [outer, inner]: [&str; 2],
        table: impl Fn(&str) -> Result<Value, String>,
    ) -> Result<(), Mistake> {
        let path = below(&self.path_of(outer), inner);
        let items = self.fields.get_mut(outer).and_then(|outer| outer.get_mut(inner)).and_then(Value::as_array_mut);
        for (at, item) in items.into_iter().flatten().enumerate() {
            if let Some(text) = item.as_str() {
                *item = table(text).map_err(|message| Mistake::new(&below(&path, at), message))?;
            }
        }
        Ok(())
    }

    /// Returns a mistake for each key that the model does not know, at any depth.
    pub(super) fn unknown_keys<T: DeserializeOwned>(&self) -> Vec<Mistake> {
        let mut rest = Self { fields: self.fields.clone(), path: self.path.clone(), taken: self.taken.clone() };
        let mut found = Vec::new();
        while let Err(mistake) = rest.finish::<T>() {
            if !mistake.is_unknown_key() || found.len() == MAX_UNKNOWN_KEYS {
                break;
            }
            let mut fields = Value::Object(rest.fields);
            remove(&mut fields, mistake.path.get(self.path.len()..).unwrap_or_default());
            rest.fields = if let Value::Object(fields) = fields { fields } else { Fields::new() };
            found.push(mistake);
        }
        found
    }

    /// Reads what is left.
    pub(super) fn finish<T: DeserializeOwned>(&self) -> Result<T, Mistake> {
        model(&Value::Object(self.fields.clone()), &self.path).map_err(|mut mistake: Mistake| {
            if mistake.is_unknown_key() && mistake.path.len() == self.path.len() + 1 {
                mistake.known.extend(self.taken.iter().copied());
            }
            mistake
        })
    }
}

/// Removes the key that a path ends in.
fn remove(value: &mut Value, path: &[String]) {
    let Some((step, rest)) = path.split_first() else { return };
    let inner = match value {
        Value::Object(fields) if rest.is_empty() => {
            fields.remove(step);
            return;
        }
        Value::Object(fields) => fields.get_mut(step),
        Value::Array(items) => items.get_mut(step.parse::<usize>().unwrap_or(usize::MAX)),
        _ => None,
    };
    if let Some(inner) = inner {
        remove(inner, rest);
    }
}
