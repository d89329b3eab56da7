//! What a question in a file has that its author may not have meant.

use std::collections::HashMap;

use voting_api::full::NewContest;
use voting_api::published_labels::notes_on_unselected_values;
use voting_ballot_files::rules::{MAX_LABELS_BYTES, MAX_RULES_BYTES, RulesFile, read_labels_with_notes};
use voting_core::election::CountMethodId;

use super::local_files::{LocalFiles, read_bytes};
use super::own_rules::rules_of;
use crate::naming::normalize;

/// Returns the cautions for one question, in sentences.
pub(super) fn of(question: &NewContest, files: &LocalFiles) -> Vec<String> {
    let mut cautions = Vec::new();
    let mut seen = HashMap::new();
    for option in &question.options {
        if let Some(other) = seen.insert(normalize(&option.name), &option.name)
            && *other != option.name
        {
            cautions.push(format!("`{other}` and `{}` look alike, but are separate options", option.name));
        }
    }
    cautions.extend(unused_in_rules(question, files).unwrap_or_default());
    cautions.iter().map(|caution| format!("{}: {caution}", question.title)).collect()
}

/// A file that cannot be read is reported when the request is made. A pipe is left for that too, because it can be read only once.
fn unused_in_rules(question: &NewContest, files: &LocalFiles) -> Option<Vec<String>> {
    let mut rules = match &files.rules {
        Some(path) if path.is_file() => RulesFile::read(&read_bytes(path, MAX_RULES_BYTES).ok()?).ok()?,
        Some(_) => return None,
        None => rules_of(question).unwrap_or_default(),
    };
    let (table, unread) = match &files.labels {
        Some(path) if path.is_file() => read_labels_with_notes(&read_bytes(path, MAX_LABELS_BYTES).ok()?).ok()?,
        _ => (Vec::new(), Vec::new()),
    };
    let mut notes: Vec<String> = unread.iter().map(|note| format!("in the table of labels, {note}")).collect();
    if let (Some(own), Some(stated)) = (question.seats, rules.seats)
        && own != stated
    {
        notes.push(format!("the question has `seats = {own}`, so `seats = {stated}` in its rules is ignored"));
    }
    notes.extend(rules.note_on_unused_labels(&table));
    notes.extend(rules.notes_on_replaced_labels(&table));
    rules.add_labels(table);
    notes.extend(notes_on_unselected_values(&rules.bylaws));
    let mut options: Vec<String> = question.options.iter().map(|option| option.name.clone()).collect();
    if options.is_empty() {
        let present = CountMethodId::from(question.method);
        options = rules.options(rules.contest_method(Some(present)).unwrap_or(present));
    }
    notes.extend(rules.note_on_unused_list(&options));
    Some(notes)
}
