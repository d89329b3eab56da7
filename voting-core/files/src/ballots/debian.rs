//! The tally sheets that Debian's vote engine, Devotee, publishes.
//!
//! ```text
//!      Option 1---->: Ada
//!    /  Option 2--->: Bob
//!    |/  Option 3-->: None of the above
//!    ||/
//! V: 1-2    8f14e45fceea167a
//! ```
//!
//! A ballot has one character for each option: its rank, or `-`. Letters follow 9. The voter's hash or login after it is not kept.

use std::io::BufRead;

use voting_count::ranking::RankingWriter;
use voting_count::text::tidied;

use super::candidate_list::apply_candidate_list;
use super::collector::RankingCollector;
use super::input::Lines;
use super::{BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Reason};
use crate::blt::clip;

/// Ranks are digits of this base: 1 to 9, then A to Z.
const RADIX: u32 = 36;
/// One character cannot tell more ranks apart.
const MAX_OPTIONS: usize = RADIX as usize - 1;
const UNRANKED: char = '-';

/// Whether a line declares the first option, or is a ballot with its voter.
pub(super) fn detect(head: &str) -> bool {
    let is_rank = |sign: char| sign.is_ascii_digit() || sign.is_ascii_uppercase() || sign == UNRANKED;
    let is_ballot = |line: &str| {
        let mut words = line.split_whitespace();
        words.next() == Some("V:") && words.next().is_some_and(|ranks| ranks.chars().all(is_rank)) && words.next().is_some()
    };
    head.lines().any(|line| is_ballot(line) || matches!(Line::of(line.trim()), Line::Option { number: "1", .. }))
}

/// Reads a sheet.
pub(super) fn read(text: &mut dyn BufRead, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let file = read_sheet(text, options.one_by_one).map_err(|error| error.with_format(Format::DebianTally))?;
    apply_candidate_list(file, &options.candidates)
}

fn read_sheet(text: &mut dyn BufRead, one_by_one: bool) -> Result<BallotFile, ReadError> {
    let (mut lines, mut names) = (Lines::new(text), Vec::new());
    let (mut collector, mut ranking) = (RankingCollector::new(one_by_one), RankingWriter::default());
    // The first line of other text below the options. If a ballot follows, it is probably a damaged one.
    let mut stray = None;
    while let Some((line, text)) = lines.next()? {
        match (Line::of(text), stray) {
            (Line::Ballot(_) | Line::Option { .. }, Some(stray)) => {
                return Err(ReadError::wrong(stray, "this is neither an option nor a ballot that begins with `V:`"));
            }
            (Line::Option { .. }, _) if collector.lines() > 0 => {
                let what = "an option follows the ballots";
                return Err(ReadError::new(Reason::Wrong, what, "save each tally sheet in a file of its own").at(line));
            }
            (Line::Option { number, name }, _) => names.push(option(number, name, &names, line)?),
            (Line::Ballot(ranks), _) => {
                write_ranking(ranks, names.len(), &mut ranking).map_err(|what| ReadError::wrong(line, what))?;
                collector.add(1, &ranking).map_err(|error| error.at(line))?;
            }
            (Line::Text, None) if !names.is_empty() => stray = Some(line),
            (Line::Text | Line::Drawing, _) => {}
        }
    }
    let lines = collector.lines();
    if lines == 0 {
        return Err(ReadError::new(Reason::Wrong, "the tally sheet has no ballots", "check that the file is complete"));
    }
    let mut file = BallotFile::new(Format::DebianTally, names, Ballots::Rankings(collector.ballots()), lines);
    file.notes.extend(stray.map(|line| Note(format!("the text after the last ballot, from line {line} on, is ignored"))));
    Ok(file)
}

/// What a line of the sheet holds.
enum Line<'a> {
    Option {
        number: &'a str,
        name: &'a str,
    },
    /// The ranks of a ballot.
    Ballot(&'a str),
    /// Nothing, or only the strokes that lead from the options to their columns.
    Drawing,
    Text,
}

impl<'a> Line<'a> {
    fn of(line: &'a str) -> Self {
        if let Some(ballot) = line.strip_prefix("V:") {
            return Self::Ballot(ballot.split_whitespace().next().unwrap_or_default());
        }
        let text = line.trim_start_matches(|sign: char| sign == '|' || sign == '/' || sign.is_whitespace());
        match text.strip_prefix("Option").and_then(|option| option.split_once("->:")) {
            Some((number, name)) => Self::Option { number: number.trim_end_matches('-').trim(), name },
            None if text.is_empty() => Self::Drawing,
            None => Self::Text,
        }
    }
}

/// Returns the name of the option that follows the `earlier` ones. The tenth is numbered `A` or `10`.
fn option(number: &str, name: &str, earlier: &[String], line: u64) -> Result<String, ReadError> {
    let (expected, name) = (earlier.len() + 1, tidied(name.trim()).into_owned());
    if expected > MAX_OPTIONS {
        let what = format_args!("a tally sheet has at most {MAX_OPTIONS} options");
        return Err(ReadError::new(Reason::TooLarge, what, "save the ballots as CSV or BLT").at(line));
    }
    if usize::from_str_radix(number, if number.len() == 1 { RADIX } else { 10 }) != Ok(expected) {
        return Err(ReadError::wrong(line, format_args!("expected option {expected}, but this is option `{}`", clip(number))));
    }
    if name.is_empty() {
        return Err(ReadError::wrong(line, format_args!("option {expected} has no name")));
    }
    Ok(name)
}

/// Writes a ballot's ranking, or says what is wrong with it. Only the order of the ranks matters, so a gap is no skipped rank.
fn write_ranking(ranks: &str, options: usize, ranking: &mut RankingWriter) -> Result<(), String> {
    if options == 0 {
        return Err("the options are missing: above the ballots, a tally sheet has lines such as `Option 1--->: Ada`".to_owned());
    }
    if ranks.chars().count() != options {
        return Err(format!("`{}` does not have one character for each option, of which there are {options}", clip(ranks)));
    }
    let mut ranked = Vec::with_capacity(options);
    for (option, sign) in (0_u16..).zip(ranks.chars()).filter(|(_, sign)| *sign != UNRANKED) {
        let rank = sign.to_digit(RADIX).filter(|rank| (1..=options.max(9)).contains(&(*rank as usize)));
        let rank = rank.ok_or_else(|| format!("`{}` is neither a rank nor `{UNRANKED}`", sign.escape_debug()))?;
        ranked.push((u64::from(rank), option));
    }
    ranked.sort_unstable();
    ranking.clear();
    for equal in ranked.chunk_by(|one, next| one.0 == next.0) {
        ranking.rank(equal.iter().map(|(_, option)| *option));
    }
    Ok(())
}
