//! What to say about an unknown key.

use voting_api::NewTerms;
use voting_api::full::NewElection;

use super::field::keys_of;
use super::mistake::{Mistake, cut, nearest};

/// Words that people know from the command line or the pages, and the keys that a file has for them.
const SYNONYMS: [(&str, &str); 19] = [
    ("answers", "options"),
    ("attach", "attachment_files"),
    ("candidate", "options"),
    ("candidates", "options"),
    ("choices", "options"),
    ("closes", "end_date"),
    ("description", "text"),
    ("group", "audience"),
    ("name", "title"),
    ("no_blank", "allow_blank"),
    ("open", "secrecy"),
    ("opens", "start_date"),
    ("options", "candidates"),
    ("question", "title"),
    ("question", "contests"),
    ("questions", "contests"),
    ("quorum", "quorum_percent"),
    ("title", "name"),
    ("trustees", "sealing"),
];

/// Gives a mistake its message, if it is about an unknown key.
pub(super) fn worded(mut mistake: Mistake) -> Mistake {
    let Some(key) = mistake.path.last().filter(|_| mistake.is_unknown_key()).map(String::as_str).map(cut) else { return mistake };
    mistake.known.sort_unstable();
    mistake.known.dedup();
    let synonym = SYNONYMS.iter().find(|(word, meant)| *word == key && mistake.known.contains(meant)).map(|(_, meant)| *meant);
    // In TOML, a line that is added at the end of the file belongs to the last table.
    let is_misplaced = synonym.is_none() && mistake.path.len() > 1 && is_of_election(&key);
    mistake.message = match synonym.or_else(|| nearest(&key, &mistake.known)) {
        _ if is_misplaced => format!("`{key}` belongs to the whole election: move it to the top, above any line in [brackets]"),
        Some(meant) => format!("there is no key `{key}` here; did you mean `{meant}`?"),
        None => format!("there is no key `{key}` here; choose one of: {}", mistake.known.join(", ")),
    };
    mistake
}

fn is_of_election(key: &str) -> bool {
    [keys_of::<NewElection>(), keys_of::<NewTerms>(), vec!["id", "version", "language"]].concat().contains(&key)
}
