//! What a question in a file has that its author may not have meant.

use std::collections::HashMap;

use voting_api::full::NewContest;
use voting_api::published_labels::note_on_unselected_values;
use voting_ballot_files::rules::{MAX_LABELS_BYTES, MAX_RULES_BYTES, RulesFile, read_labels};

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
    cautions.extend(unused_labels(question, files).unwrap_or_default());
    cautions.iter().map(|caution| format!("{}: {caution}", question.title)).collect()
}

/// A file that cannot be read is reported when the request is made. A pipe is left for that too, because it can be read only once.
fn unused_labels(question: &NewContest, files: &LocalFiles) -> Option<Vec<String>> {
    let mut rules = match &files.rules {
        Some(path) if path.is_file() => RulesFile::read(&read_bytes(path, MAX_RULES_BYTES).ok()?).ok()?,
        Some(_) => return None,
        None => rules_of(question).unwrap_or_default(),
    };
    let table = match &files.labels {
        Some(path) if path.is_file() => read_labels(&read_bytes(path, MAX_LABELS_BYTES).ok()?).ok()?,
        _ => Vec::new(),
    };
    let unused = rules.note_on_unused_labels(&table);
    rules.add_labels(table);
    Some(unused.into_iter().chain(note_on_unselected_values(&rules.bylaws)).collect())
}
