//! The differences between two descriptions of a draft.

use std::collections::BTreeSet;
use std::fmt;

use serde::Serialize;
use serde_json::{Value, json};

use super::setup::{DATES, Fields, below};

/// The most characters of a value that a line shows.
const MAX_SHOWN: usize = 60;

/// One difference between a draft and its file. It is displayed as a line, such as `Chair › options: added "Cyd"`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Change {
    /// The keys that lead to it. Questions, options and trustees are in it by name.
    pub path: Vec<String>,
    /// Whether an item is added to the list at `path`, or removed from it. The value is then its name.
    pub is_item: bool,
    /// The earlier value, if there was one.
    pub before: Option<Value>,
    /// The later value, if there is one.
    pub after: Option<Value>,
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_in_contest = self.path.len() > 1 && self.path.first().is_some_and(|key| key == "contests");
        let path = self.path.get(usize::from(is_in_contest)..).unwrap_or_default().join(" › ");
        let (before, after) = (shown(self.before.as_ref()), shown(self.after.as_ref()));
        match (self.is_item, self.after.is_some()) {
            (true, true) => write!(f, "{path}: added {after}"),
            (true, false) => write!(f, "{path}: removed {before}"),
            (false, _) => write!(f, "{path}: {before} → {after}"),
        }
    }
}

fn shown(value: Option<&Value>) -> String {
    let text = value.map_or_else(|| "(default)".to_owned(), Value::to_string);
    if text.chars().count() > MAX_SHOWN { text.chars().take(MAX_SHOWN).chain(['…']).collect() } else { text }
}

pub(super) fn changes(before: &Fields, after: &Fields) -> Vec<Change> {
    let mut found = Vec::new();
    compare_tables(&[], &with_timing(before), &with_timing(after), &mut found);
    found
}

/// Spells out the timing, whose default depends on the dates.
fn with_timing(described: &Fields) -> Fields {
    let usual = if DATES.iter().any(|key| described.contains_key(*key)) { "fixed" } else { "officer" };
    let mut fields = described.clone();
    fields.entry("timing").or_insert_with(|| json!(usual));
    fields
}

fn compare_tables(path: &[String], before: &Fields, after: &Fields, found: &mut Vec<Change>) {
    for key in before.keys().chain(after.keys()).collect::<BTreeSet<&String>>() {
        compare(below(path, key), before.get(key), after.get(key), found);
    }
}

fn compare(path: Vec<String>, before: Option<&Value>, after: Option<&Value>, found: &mut Vec<Change>) {
    if before == after {
        return;
    }
    if let Some((before, after)) = table(before).zip(table(after)) {
        compare_tables(&path, &before, &after, found);
    } else if let Some((before, after)) = items(before).zip(items(after)) {
        compare_items(&path, &before, &after, found);
    } else {
        found.push(Change { path, is_item: false, before: before.cloned(), after: after.cloned() });
    }
}

fn compare_items(path: &[String], before: &[(String, Fields)], after: &[(String, Fields)], found: &mut Vec<Change>) {
    let partner = |(at, (name, _)): (usize, &(String, Fields))| {
        // A question that has a new title and its old place is the same question.
        let renamed = || {
            let (title, fields) = after.get(at)?;
            (fields.contains_key("title") && before.iter().all(|(other, _)| other != title)).then_some(at)
        };
        after.iter().position(|(other, _)| other == name).or_else(renamed)
    };
    let partners: Vec<Option<usize>> = before.iter().enumerate().map(partner).collect();
    let item = |before: Option<Value>, after: Option<Value>| Change { path: path.to_vec(), is_item: true, before, after };
    for ((name, fields), partner) in before.iter().zip(&partners) {
        match partner.and_then(|at| after.get(at)) {
            Some((_, later)) => compare_tables(&below(path, name), fields, later, found),
            None => found.push(item(Some(json!(name)), None)),
        }
    }
    let added = after.iter().enumerate().filter(|(at, _)| !partners.contains(&Some(*at)));
    found.extend(added.map(|(_, (name, _))| item(None, Some(json!(name)))));
    if !partners.iter().flatten().is_sorted() {
        let names = |items: &[(String, Fields)]| Some(Value::Array(items.iter().map(|(name, _)| json!(name)).collect()));
        found.push(Change { path: path.to_vec(), is_item: false, before: names(before), after: names(after) });
    }
}

/// Returns the fields of a table that has some. A missing table has none.
fn table(value: Option<&Value>) -> Option<Fields> {
    value.map_or_else(|| Some(Fields::new()), |value| value.as_object().filter(|fields| !fields.is_empty()).cloned())
}

/// Returns the items of a list with their names, if each has a name of its own. A missing list has none.
fn items(value: Option<&Value>) -> Option<Vec<(String, Fields)>> {
    let Some(list) = value else { return Some(Vec::new()) };
    let named = list.as_array()?.iter().map(|item| match item {
        Value::String(name) => Some((name.clone(), Fields::from_iter([("name".to_owned(), item.clone())]))),
        _ => Some((item.get("title").or_else(|| item.get("name"))?.as_str()?.to_owned(), item.as_object()?.clone())),
    });
    let named = named.collect::<Option<Vec<(String, Fields)>>>()?;
    let distinct = named.iter().map(|(name, _)| name).collect::<BTreeSet<&String>>().len();
    (distinct == named.len()).then_some(named)
}
