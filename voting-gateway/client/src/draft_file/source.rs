//! The text of a file, and the place of each key in it.

use std::ops::Range;
use std::path::{Path, PathBuf};

use serde_json::Value;
use voting_api::full::NewElection;
use voting_ballot_files::internal::syntax::{self, Flaw, Spot};
use voting_ballot_files::table::{TableError, text_of};

use super::error::{DraftError, Fault};
use super::place::Place;
use super::read::Mistake;

/// The fields of a request that a file may have under another key.
const OTHER_KEYS: [(&str, &str); 10] = [
    ("text", "text_file"),
    ("attachments", "attachment_files"),
    ("rules", "labels"),
    ("majority", "required_majority"),
    ("required_majority", "majority"),
    ("sealing", "secrecy"),
    ("sealing", "key_of"),
    ("sealing", "partner"),
    ("end_date", "start_date"),
    ("start_date", "timing"),
];

#[derive(Debug)]
pub(super) struct Source {
    file: PathBuf,
    /// With line feeds, and without a byte order mark.
    text: String,
    root: Spot,
    /// The encoding, if it had to be guessed.
    guessed: Option<&'static str>,
    pub(super) is_json: bool,
}

impl Source {
    pub(super) fn parse(file: &Path, bytes: &[u8]) -> Result<(Self, Value), DraftError> {
        let (text, guessed) = text_of(bytes).map_err(|error| undecodable(file, bytes, &error))?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let is_json = text.trim_start().starts_with('{') || file.extension().is_some_and(|end| end.eq_ignore_ascii_case("json"));
        let parsed = if is_json { syntax::json::parse(&text) } else { syntax::toml::parse(&text) };
        let (mut value, root) = parsed.map_err(|Flaw { span, cause }| {
            let message = cause.to_string();
            let hint = if message == syntax::TWICE { "; each further question begins with a line [[contests]]" } else { "" };
            mistake_in(file, &text, span, format!("{message}{hint}"))
        })?;
        syntax::tidy(&mut value, names_files);
        Ok((Self { file: file.to_owned(), text, root, guessed, is_json }, value))
    }

    /// Warns of an encoding that had to be guessed.
    pub(super) fn doubt(&self) -> Option<String> {
        let (file, encoding) = (self.file.display(), self.guessed?);
        Some(format!("{file} is not in UTF-8, and was read as {encoding}: check the letters with accents"))
    }

    pub(super) fn error(&self, mistake: &Mistake) -> DraftError {
        let (_, spot) = self.root.find(&mistake.path);
        let span = if mistake.is_unknown_key() { &spot.key } else { &spot.value };
        mistake_in(&self.file, &self.text, span.clone(), mistake.message.clone())
    }

    /// Returns the place of a value, or else of the table that lacks it.
    pub(super) fn place(&self, path: &[String]) -> Place {
        Place::new(&self.file, &self.text, self.root.find(path).1.value.clone())
    }

    /// Returns the place that a field of the request, such as `contests[0].title`, comes from.
    pub(super) fn place_of_field(&self, field: &str, request: &NewElection) -> Option<Place> {
        let steps: Vec<&str> = field.split(['.', '[', ']']).filter(|step| !step.is_empty()).collect();
        let mut paths = vec![owned(&steps)];
        for (name, other) in OTHER_KEYS {
            paths.push(steps.iter().map(|step| if *step == name { other } else { *step }).map(str::to_owned).collect());
        }
        paths.extend(moved(&steps, request));
        let depth = |path: &[String]| self.root.find(path).0;
        // Of several that lead equally far, this takes the first.
        paths.iter().rev().filter(|path| depth(path) > 0).max_by_key(|path| depth(path)).map(|path| self.place(path))
    }
}

/// Whether a text under this key may be the name of a file.
fn names_files(key: &str) -> bool {
    key.ends_with("_file") || matches!(key, "attachment_files" | "rules" | "labels")
}

/// Returns the paths of what a file keeps in another table than the request does.
fn moved(steps: &[&str], request: &NewElection) -> Vec<Vec<String>> {
    match *steps {
        ["contests", contest, "presentations", index, ref kind @ ..] => {
            let option = || {
                let contest = request.contests.as_ref()?.get(contest.parse::<usize>().ok()?)?;
                Some(contest.presentations.as_ref()?.get(index.parse::<usize>().ok()?)?.option.to_string())
            };
            vec![[owned(&["contests", contest, "options", option().unwrap_or_default().as_str()]), owned(kind)].concat()]
        }
        ["contests", "0", "options", ref option @ ..] => vec![[owned(&["candidates"]), owned(option)].concat()],
        ["contests", ..] => vec![owned(&["candidates"])],
        ["translations", language, ref table @ .., key] => {
            vec![[owned(table), owned(&["translations", language, key])].concat(), owned(&["languages"])]
        }
        _ => Vec::new(),
    }
}

fn owned(steps: &[&str]) -> Vec<String> {
    steps.iter().copied().map(str::to_owned).collect()
}

fn mistake_in(file: &Path, text: &str, span: Range<usize>, message: String) -> DraftError {
    DraftError::from(Fault::Mistake(message)).at(Some(Place::new(file, text, span)))
}

fn undecodable(file: &Path, bytes: &[u8], error: &TableError) -> DraftError {
    let text = String::from_utf8_lossy(bytes);
    match (error, text.find('\u{fffd}')) {
        (TableError::Encoding { .. }, Some(at)) => {
            mistake_in(file, &text, at..at + 1, "this character is in an unknown encoding: save the file as UTF-8".to_owned())
        }
        _ => Fault::NotText { path: file.to_owned() }.into(),
    }
}
