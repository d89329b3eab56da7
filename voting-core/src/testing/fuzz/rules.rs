//! The fuzz target for files of rules and tables of labels.

use std::io::Cursor;

use crate::count::CountMethodId;
use crate::formats::ballots::{Meanings, ReadOptions};
use crate::formats::rules::{RulesFile, read_labels};
use crate::report::{FileCounter, Rules};

/// Ballots that rules of most kinds can count.
const BALLOTS: [&str; 2] = ["count,Ada,Bob,Cyd\n3,1,2,3\n3,2,1,\n1,,,1\n", "count,Ada,Bob,Cyd\n3,1,1,0\n3,0,1,\n1,,,1\n"];
/// Rules that read a table of people and their totals, or a yes and a no for each.
const READERS: [&str; 2] = ["method = 'dhondt'\nseats = 3", "ballot = 'yes-no'"];

/// Takes the bytes for rules, for labels, and for ballots that only rules make sense of. Accepted rules must round-trip.
pub fn rules(data: &[u8]) {
    match RulesFile::read(data) {
        Ok(file) => {
            assert_eq!(RulesFile::read(file.to_toml().as_bytes()).as_ref(), Ok(&file));
            BALLOTS.iter().for_each(|ballots| count(file.clone(), ballots.as_bytes()));
        }
        Err(error) => assert!(!error.to_string().contains(char::is_control)),
    }
    match read_labels(data) {
        Ok(people) => assert!(people.iter().all(|person| !person.name.is_empty() && person.get("name").is_none())),
        Err(error) => assert!(!error.to_string().contains(char::is_control)),
    }
    READERS.iter().for_each(|rules| count(RulesFile::read(rules.as_bytes()).expect("they are valid"), data));
}

fn count(file: RulesFile, ballots: &[u8]) {
    let mut counter = FileCounter::new(Rules { roll: Some(1_000), ..Rules::of(CountMethodId::Schulze) }, file);
    let Ok(source) = counter.read("ballots", Cursor::new(ballots), &ReadOptions::default(), &Meanings::default()) else { return };
    if let Ok(counted) = counter.count(source) {
        assert!(!counted.text().is_empty() && !counted.page().is_empty() && counted.to_json().is_ok());
    }
}
