//! Detects BLT files and adapts [`crate::blt`] to [`BallotFile`].

use std::io::BufRead;

use voting_count::MAX_OPTIONS;

use super::advice::advice_on_number;
use super::candidate_list::apply_candidate_list;
use super::collector::RankingCollector;
use super::irregular::repeats_note;
use super::{Advice, BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Reason, Setting, preflib};
use crate::blt::{self, BltError, BltReason, Fault};

/// Whether the text starts like BLT: the numbers of candidates and seats, then a ballot, a withdrawal or an option.
pub(super) fn detect(head: &str) -> bool {
    let is_separator = |c: char| c.is_whitespace() || c == ',' || c == ';';
    let lines = head.lines().map(|line| line.split('#').next().unwrap_or_default().trim_matches(is_separator));
    let mut lines = lines.filter(|line| !line.is_empty());
    let Some(first) = lines.next() else { return false };
    // Two numbers on the first line are enough, so that a broken BLT file gets a BLT error.
    if first.split_whitespace().map(|word| word.bytes().all(|byte| byte.is_ascii_digit())).eq([true, true]) {
        return !preflib::detect(head);
    }
    let second = lines.next().unwrap_or_default();
    let mut words = [first, second].into_iter().flat_map(|line| line.split(is_separator)).filter(|word| !word.is_empty());
    let mut number = || words.next().and_then(|word| word.parse::<usize>().ok());
    let (Some(candidates), Some(seats)) = (number(), number()) else { return false };
    if !(1..=MAX_OPTIONS).contains(&candidates) || seats == 0 {
        return false;
    }
    let is_number = |word: &str| word.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '-' | '[' | '(' | '/'));
    // A table of numbers also has commas, but its rows do not end in 0.
    let is_table =
        !first.contains(char::is_whitespace) && first.contains(is_separator) && second.rsplit(is_separator).next() != Some("0");
    // In the old PrefLib format, a candidate's number and name follow.
    let is_list = !first.contains(is_separator) && second.contains(',');
    words.next().is_none_or(is_number) && !is_table && !is_list && !preflib::detect(head)
}

/// Reads a file.
pub(super) fn read(text: &mut dyn BufRead, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let (mut collector, mut refused) = (RankingCollector::new(options.one_by_one), None);
    let parsed = blt::read(text, &options.candidates, &mut |count, ranking| {
        collector.add(count, ranking).map_err(|error| {
            refused = Some(error);
            BltReason::TooManyBallots
        })
    });
    let parsed = parsed.map_err(|fault| match (fault, refused) {
        (Fault::Io(error), _) => error.into(),
        (Fault::Rule(error), Some(refused)) => refused.at(error.line as u64),
        (Fault::Rule(error), None) => convert_error(&error),
    })?;
    let lines = collector.lines();
    let candidates = without_parties(parsed.candidates);
    let file = BallotFile {
        title: parsed.title,
        seats: Some(parsed.seats),
        withdrawn: parsed.withdrawn,
        tie_order: parsed.tie_order,
        notes: parsed.notes.into_iter().map(Note).chain(parsed.repeat.map(|line| repeats_note(line as u64))).collect(),
        ..BallotFile::new(Format::Blt, candidates, Ballots::Rankings(collector.ballots()), lines)
    };
    apply_candidate_list(file, &options.candidates)
}

/// Converts a parser error.
fn convert_error(error: &BltError) -> ReadError {
    let BltError { line, column, reason } = error;
    let what = format_args!("{reason} (column {column})");
    let error = match reason {
        BltReason::Parties => ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidatesOrCorrect),
        BltReason::LineTooLong => ReadError::new(Reason::TooLarge, what, "check that it is the right file"),
        BltReason::Trailing(_) => {
            ReadError::new(Reason::Wrong, what, "delete it, or if it is a ballot, move it above the 0 that ends the ballots")
        }
        BltReason::NotANumber(text, blt::BALLOTS) => ReadError::new(Reason::Wrong, what, advice_on_number(text)),
        _ => ReadError::new(Reason::Wrong, what, "correct the file"),
    };
    error.at(*line as u64)
}

/// Strips the parties if every name has one. A spreadsheet merges `"Ada" "Green List"` into `Ada "Green List"`.
fn without_parties(names: Vec<String>) -> Vec<String> {
    let name = |name: &str| -> Option<String> {
        let (before, party) = name.strip_suffix('"')?.split_once(" \"")?;
        (!before.is_empty() && !party.contains('"')).then(|| before.to_owned())
    };
    let bare: Option<Vec<String>> = names.iter().map(|whole| name(whole)).collect();
    bare.filter(|bare| bare.len() > 1).unwrap_or(names)
}
