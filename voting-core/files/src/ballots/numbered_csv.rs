//! The CSV variant of BLT, without zeros, that VoteKit and research collections of Scottish elections use.
//!
//! ```text
//!  3,2,                                 three candidates, two seats
//!  88,1,3,2,                            88 ballots that prefer 1, then 3, then 2
//!  "Candidate 1","Ada Lark","Green",    a line per candidate
//!  …
//!  "Invented ward",                     the title
//! ```

use std::io::BufRead;

use csv::StringRecord;
use voting_count::text::tidied;
use voting_count::{MAX_OPTIONS, MAX_TITLE_BYTES};

use super::candidate_list::apply_candidate_list;
use super::collector::RankingCollector;
use super::input::Lines;
use super::irregular::repeats_note;
use super::{BallotFile, Ballots, Format, ReadError, ReadOptions, Reason};
use crate::blt::clip;
use crate::preferences::Preferences;

/// Splits a line into fields, dropping empty trailing ones.
fn fields(line: &str) -> Vec<String> {
    let delimiter = if line.contains(';') && !line.contains(',') { b';' } else { b',' };
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(delimiter).from_reader(line.as_bytes());
    let mut record = StringRecord::new();
    let read = reader.read_record(&mut record).unwrap_or_default();
    let mut fields: Vec<String> = record.iter().filter(|_| read).map(|field| field.trim().to_owned()).collect();
    while fields.last().is_some_and(String::is_empty) {
        fields.pop();
    }
    fields
}

fn is_numeric(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit()) && line.chars().all(|c| c.is_ascii_digit() || matches!(c, ',' | ';' | ' '))
}

/// The number in `"Candidate 3","Cyd Reed"`.
fn candidate(line: &str) -> Option<usize> {
    let first = fields(line).into_iter().next()?.to_lowercase();
    first.strip_prefix("candidate")?.trim().parse().ok()
}

/// Whether the text starts like this format: no ballot contains a 0, and candidate 1 follows the ballots.
pub(super) fn detect(head: &str) -> bool {
    let is_whole = head.ends_with('\n');
    let mut lines: Vec<&str> = head.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    if !is_whole {
        lines.pop();
    }
    let [first, ballots @ ..] = lines.as_slice() else { return false };
    let numbers: Vec<usize> = fields(first).iter().filter_map(|field| field.parse().ok()).collect();
    let [candidates, seats] = numbers.as_slice() else { return false };
    if !is_numeric(first) || !first.contains([',', ';']) || *candidates > MAX_OPTIONS || !(1..=*candidates).contains(seats) {
        return false;
    }
    let numeric = ballots.iter().take_while(|line| is_numeric(line));
    let mut has_zero = false;
    let count = numeric.inspect(|line| has_zero |= line.split([',', ';', ' ']).any(|number| number == "0")).count();
    !has_zero && ballots.get(count).map_or(count > 0 && !is_whole, |line| candidate(line) == Some(1))
}

/// Reads a file.
pub(super) fn read(text: &mut dyn BufRead, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut lines = Lines::new(text);
    let number = |text: &str, line| {
        text.parse::<u64>().map_err(|_| ReadError::wrong(line, format_args!("`{}` is not a number", clip(text))))
    };
    let mut collector = RankingCollector::new(options.one_by_one);
    let (mut size, mut names, mut title, mut repeat) = (None, Vec::new(), String::new(), None);
    while let Some((line, text)) = lines.next()? {
        if text.is_empty() {
            continue;
        }
        let Some((candidates, preferences)) = &mut size else {
            let fields = fields(text);
            let [candidates, seats] = fields.as_slice() else {
                return Err(ReadError::wrong(line, "expected the numbers of candidates and seats"));
            };
            let (candidates, seats) = (number(candidates, line)?, number(seats, line)?);
            if candidates > MAX_OPTIONS as u64 || !(1..=candidates).contains(&seats) {
                let what = format_args!("{seats} seats for {candidates} candidates, who can be {MAX_OPTIONS} at most");
                return Err(ReadError::wrong(line, what));
            }
            size = Some(((candidates as usize, seats as u16), Preferences::new(candidates as usize)));
            continue;
        };
        if names.is_empty() && is_numeric(text) {
            let mut numbers = text.split([',', ';']).map(str::trim).filter(|number| !number.is_empty());
            let count = number(numbers.next().unwrap_or_default(), line)?;
            preferences.begin();
            for candidate in numbers {
                if preferences.add_or_repeat(number(candidate, line)?).map_err(|reason| ReadError::wrong(line, reason))? {
                    repeat.get_or_insert(line);
                }
                preferences.end_rank();
            }
            collector.add(count, preferences.ranking()).map_err(|error| error.at(line))?;
        } else if names.len() < candidates.0 {
            let expected = names.len() + 1;
            let fields = fields(text);
            let name = fields.get(1).filter(|_| candidate(text) == Some(expected)).map(|name| tidied(name).into_owned());
            let name = name.filter(|name| !name.is_empty() && name.len() <= MAX_TITLE_BYTES);
            let missing = || ReadError::wrong(line, format_args!("expected the name of candidate {expected}"));
            names.push(name.ok_or_else(missing)?);
        } else if title.is_empty() {
            title = tidied(fields(text).first().map_or("", |title| title.trim_matches('"'))).into_owned();
        } else {
            return Err(ReadError::wrong(line, "nothing may follow the title"));
        }
    }
    let missing = |what| ReadError::new(Reason::Wrong, what, "check that the file is complete");
    let ((candidates, seats), _) = size.ok_or_else(|| missing("the file is empty"))?;
    if names.len() < candidates {
        return Err(missing("the file ends before all candidates have a name"));
    }
    let (lines, ballots) = (collector.lines(), Ballots::Rankings(collector.ballots()));
    let notes = repeat.map(repeats_note).into_iter().collect();
    let file = BallotFile { title, notes, seats: Some(seats), ..BallotFile::new(Format::NumberedCsv, names, ballots, lines) };
    apply_candidate_list(file, &options.candidates)
}
