//! Compares the English messages with the ids that the sources of the gateway and its crates name.

use std::fs;
use std::path::{Path, PathBuf};

const PREFIXES: [&str; 5] = ["format-", "language-", "mail-", "minutes-", "result-"];
/// A source that has one of these asks for messages.
const CALLS: [&str; 6] = [".say(", ".text(", ".template(", "Draft::new(", "texts::draft(", "impl Words"];
/// The code joins the id of a section with each ending of its kind: a mail, a trustee's turn, or a trouble.
const SECTIONS: [&[&str]; 3] = [
    &["-text", "-subject", "-heading"],
    &["-purpose", "-subject", "-action", "-button"],
    &["-headline", "-problem", "-voters", "-action", "-over", "-outcome"],
];

fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let found = paths.flat_map(|path| match path.file_name().and_then(|name| name.to_str()) {
        Some("tests" | "web" | "manual" | "target") => Vec::new(),
        _ if path.is_dir() => files(&path, extension),
        _ => Vec::from_iter(path.extension().is_some_and(|own| own == extension).then_some(path)),
    });
    found.collect()
}

fn read(file: PathBuf) -> String {
    fs::read_to_string(file).expect("a text")
}

/// Returns the string literals that look like an id, or like the beginning of one.
fn ids_in(source: &str) -> impl Iterator<Item = &str> {
    let is_id = |text: &&str| text.chars().all(|letter| letter.is_ascii_lowercase() || "0123456789-_{}".contains(letter));
    source.split('"').filter(is_id).filter(|text| PREFIXES.iter().any(|prefix| text.starts_with(prefix)))
}

fn english_ids() -> Vec<String> {
    let english: String = files(Path::new("locales/en"), "ftl").into_iter().map(read).collect();
    english.lines().filter_map(|line| Some(line.split_once(" =")?.0.to_owned())).collect()
}

/// Whether there is this message, all of this section, or a message for a pattern such as `format-month-{month}`.
fn exists(asked: &str, ids: &[String]) -> bool {
    let has = |ending: &&str| ids.contains(&format!("{asked}{ending}"));
    match asked.split_once('{') {
        Some((start, _)) => ids.iter().any(|id| id.starts_with(start)),
        None => has(&"") || SECTIONS.iter().any(|endings| endings.iter().all(has)),
    }
}

#[test]
fn the_code_asks_only_for_messages_that_exist() {
    let sources: Vec<_> = files(Path::new(".."), "rs").into_iter().map(read).collect();
    let worded = sources.iter().filter(|source| CALLS.iter().any(|call| source.contains(call)));
    let asked: Vec<_> = worded.flat_map(|source| ids_in(source)).collect();
    assert!(["mail-invitation", "minutes-title", "result-carried"].iter().all(|id| asked.contains(id)), "the search is blind");
    let ids = english_ids();
    let missing: Vec<_> = asked.into_iter().filter(|id| *id != "language-translated-by" && !exists(id, &ids)).collect();
    assert!(missing.is_empty(), "locales/en lacks {missing:?}");
}
