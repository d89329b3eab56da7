//! Reading and counting files that are given as text.

use std::io::Cursor;

use serde_json::Value;
use voting_ballot_files::ballots::{self, Meanings};
use voting_ballot_files::rules::RulesFile;
use voting_ballot_files::{BallotFile, FileCount, FileCountError, FileCounter, ReadError, ReadOptions, Source};
use voting_count::{CountMethodId, Rules};

pub(crate) const STV: &str = "40: Ada\n35: Bob > Dan\n15: Cyd\n10: Dan\n";

pub(crate) fn names(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

pub(crate) fn by(method: CountMethodId) -> ReadOptions {
    ReadOptions { method: Some(method), ..ReadOptions::default() }
}

pub(crate) fn read_with(bytes: impl AsRef<[u8]>, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    ballots::read(&mut Cursor::new(bytes.as_ref()), options)
}

/// A line for each note.
pub(crate) fn notes(file: &BallotFile) -> String {
    file.notes.iter().map(|note| format!("{note}\n")).collect()
}

pub(crate) fn read_rules(text: &str) -> RulesFile {
    RulesFile::read(text.as_bytes()).unwrap()
}

/// It counts by plurality unless the rules name another method.
pub(crate) fn counter(rules: &str) -> FileCounter {
    FileCounter::new(Rules::of(CountMethodId::Plurality), read_rules(rules))
}

pub(crate) fn read_for(counter: &mut FileCounter, ballots: &str) -> Source {
    counter.read("ballots.csv", ballots.as_bytes(), &ReadOptions::default(), &Meanings::default()).unwrap()
}

pub(crate) fn count_with(mut counter: FileCounter, ballots: &str) -> Result<FileCount, FileCountError> {
    let source = read_for(&mut counter, ballots);
    counter.count(source)
}

pub(crate) fn count(rules: &str, ballots: &str) -> FileCount {
    count_with(counter(rules), ballots).unwrap()
}

pub(crate) fn json(counted: &FileCount) -> Value {
    serde_json::from_str(&counted.to_json().unwrap()).unwrap()
}
