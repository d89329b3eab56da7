//! The streaming BLT parser.
//!
//! Lines that hold only numbers take a fast path. Everything else, including every error, takes the general path.

use std::collections::HashMap;
use std::io::{BufRead, Read as _};

use voting_count::MAX_OPTIONS;
use voting_count::ranking::RankingWriter;

use super::layout::{Layout, layout};
use super::names::{Trailer, parse_trailer};
use super::scan::{Fault, Scanner, Word, number};
use super::{BltError, BltReason, clip};
use crate::preferences::Preferences;

/// Bytes examined to detect the layout.
const SAMPLE_BYTES: usize = 64 * 1024;
/// Most bytes after the ballots: enough for the names and parties of [`MAX_OPTIONS`] candidates.
const MAX_NAMES_BYTES: usize = 2 * 1024 * 1024;

/// A callback that receives a multiplicity and a ranking.
pub(crate) type OnBallot<'a> = dyn FnMut(u64, &RankingWriter) -> Result<(), BltReason> + 'a;

/// The content of a file other than its ballots.
#[derive(Default)]
pub(crate) struct Parsed {
    pub(crate) title: String,
    pub(crate) candidates: Vec<String>,
    pub(crate) seats: u16,
    /// Indices, ascending.
    pub(crate) withdrawn: Vec<u16>,
    pub(crate) tie_order: Vec<u16>,
    /// Warnings about skipped or assumed content.
    pub(crate) notes: Vec<String>,
    /// The line of the first ballot that ranks a candidate twice.
    pub(crate) repeat: Option<usize>,
}

/// Parses a file. `listed` holds the user's candidates, if any, which help to distinguish names from parties.
#[cfg(feature = "tables")]
pub(crate) fn parse(text: &mut dyn BufRead, listed: &[String], add: &mut OnBallot<'_>) -> Result<Parsed, Fault> {
    parse_as(text, listed, true, add)
}

/// Parses a file in which no ballot may rank a candidate twice.
pub(super) fn parse_strictly(text: &mut dyn BufRead, add: &mut OnBallot<'_>) -> Result<Parsed, Fault> {
    parse_as(text, &[], false, add)
}

fn parse_as(text: &mut dyn BufRead, listed: &[String], takes_repeats: bool, add: &mut OnBallot<'_>) -> Result<Parsed, Fault> {
    let mut scanner = Scanner { text, line: 1, column: 1 };
    let mut word = Word::default();
    let (candidates, seats, first) = head(&mut scanner, &mut word)?;
    let mut parser = Parser {
        scanner,
        word,
        layout: Layout::Free,
        preferences: Preferences::new(candidates),
        nicknames: HashMap::new(),
        candidates,
        first,
        skipped: None,
        takes_repeats,
        parsed: Parsed { seats, ..Parsed::default() },
    };
    parser.detect_layout()?;
    parser.ballots(add)?;
    parser.names(listed)
}

/// The numbers of candidates and seats, and the line of the first.
fn head(scanner: &mut Scanner<'_>, word: &mut Word) -> Result<(usize, u16, usize), Fault> {
    if !scanner.read(word, false)? {
        return Err(scanner.ends("the numbers of candidates and seats").into());
    }
    let count = word.number("a number of candidates")?;
    if count == 0 || count > MAX_OPTIONS as u64 {
        return Err(word.error(0, BltReason::Candidates(count)).into());
    }
    let first = word.line;
    if !scanner.read(word, false)? {
        return Err(scanner.ends("the number of seats").into());
    }
    let (seats, candidates) = (word.number("a number of seats")?, count as usize);
    if seats == 0 || seats > count {
        return Err(word.error(0, BltReason::Seats { seats, candidates }).into());
    }
    Ok((candidates, seats as u16, first))
}

struct Parser<'a> {
    scanner: Scanner<'a>,
    word: Word,
    layout: Layout,
    preferences: Preferences,
    /// Candidate indices by nickname.
    nicknames: HashMap<String, u16>,
    candidates: usize,
    /// The line with the number of candidates.
    first: usize,
    /// The first line with a 0 for a skipped rank.
    skipped: Option<usize>,
    takes_repeats: bool,
    parsed: Parsed,
}

impl Parser<'_> {
    /// Detects how the file ends its ballots.
    fn detect_layout(&mut self) -> Result<(), Fault> {
        if self.word.line != self.first {
            return Ok(()); // the numbers of candidates and seats are on different lines
        }
        let piece = self.scanner.text.fill_buf()?;
        match layout(piece.get(..SAMPLE_BYTES).unwrap_or(piece), self.candidates) {
            Ok((layout, wrapped)) => {
                self.layout = layout;
                if let Some(offset) = wrapped {
                    let line = self.scanner.line + offset;
                    self.parsed
                        .notes
                        .push(format!("line {line}: there is no 0 at its end, so the ballot goes on in the next line"));
                }
                Ok(())
            }
            Err(offset) => Err(BltError { line: self.scanner.line + offset, column: 1, reason: BltReason::Zeros }.into()),
        }
    }

    fn ballots(&mut self, add: &mut OnBallot<'_>) -> Result<(), Fault> {
        let mut begun = false;
        self.scanner.skip_blanks(false)?;
        loop {
            let (line, column) = (self.scanner.line, self.scanner.column);
            let count = match self.plain_ballot()? {
                Some(count) => count,
                None => {
                    if !self.scanner.read(&mut self.word, false)? {
                        return Err(self.scanner.ends("the 0 that ends the ballots").into());
                    }
                    match self.word.bytes() {
                        [b'-', ..] if !begun => {
                            let place = self.withdrawn_number()?;
                            self.parsed.withdrawn.push(place);
                            self.scanner.skip_blanks(false)?;
                            continue;
                        }
                        [b'[', ..] if !begun => {
                            self.option()?;
                            self.scanner.skip_blanks(false)?;
                            continue;
                        }
                        _ => match self.ballot()? {
                            Some(count) => {
                                self.scanner.skip_blanks(false)?;
                                count
                            }
                            None => break,
                        },
                    }
                }
            };
            begun = true;
            add(count, self.preferences.ranking()).map_err(|reason| BltError { line, column, reason })?;
        }
        self.parsed.withdrawn.sort_unstable();
        self.parsed.withdrawn.dedup();
        if let Some(line) = self.skipped {
            self.parsed.notes.push(format!("line {line}: a 0 between other numbers is read as a rank that the voter skipped"));
        }
        Ok(())
    }

    /// The fast path for a ballot of plain numbers: `5 1 3 0`. Returns `None` without consuming input for anything else,
    /// including a ballot that crosses the end of the buffer.
    fn plain_ballot(&mut self) -> Result<Option<u64>, Fault> {
        let is_free = self.layout == Layout::Free;
        let piece = self.scanner.text.fill_buf()?;
        self.preferences.begin();
        let mut bytes = piece.iter();
        let Some(count) = digits(&mut bytes, is_free).filter(|count| *count > 0) else { return Ok(None) };
        loop {
            match digits(&mut bytes, is_free) {
                None => return Ok(None),
                Some(0) => break,
                Some(number) => {
                    if self.preferences.next(number).is_err() {
                        return Ok(None);
                    }
                }
            }
        }
        let at = piece.len() - bytes.len();
        let read = piece.get(..at).unwrap_or_default();
        if is_free {
            let last = read.iter().rposition(|byte| *byte == b'\n');
            self.scanner.line += read.iter().filter(|byte| **byte == b'\n').count();
            self.scanner.column = last.map_or(self.scanner.column + at, |last| at - last);
        } else if read.ends_with(b"\n") {
            self.scanner.line += 1;
            self.scanner.column = 1;
        } else {
            return Ok(None); // a 0 within the line
        }
        self.scanner.text.consume(at);
        Ok(Some(count))
    }

    /// Parses a withdrawal such as `-2`.
    fn withdrawn_number(&self) -> Result<u16, BltError> {
        let text = self.word.text()?;
        self.place(text.strip_prefix('-').unwrap_or(text), 1)
    }

    /// Returns a candidate's index by number or nickname. `offset` is the position of `text` in the current word.
    fn place(&self, text: &str, offset: usize) -> Result<u16, BltError> {
        let candidates = self.candidates;
        match number(text) {
            Some(actual) if actual == 0 || actual > candidates as u64 => {
                Err(self.word.error(offset, BltReason::UnknownCandidate { actual, candidates }))
            }
            Some(actual) => Ok((actual - 1) as u16),
            None => {
                let unknown = || self.word.error(offset, BltReason::NotANumber(clip(text), "a candidate's number"));
                self.nicknames.get(text).copied().ok_or_else(unknown)
            }
        }
    }

    /// Parses a bracketed option of the program droop, such as `[nick a b c]`.
    fn option(&mut self) -> Result<(), Fault> {
        let begin = self.word.clone();
        let mut words: Vec<Word> = Vec::new();
        while !self.word.bytes().ends_with(b"]") {
            if words.len() > 2 * MAX_OPTIONS || !self.scanner.read(&mut self.word, false)? {
                return Err(begin.error(0, BltReason::OpenBracket).into());
            }
            words.push(self.word.clone());
        }
        let mut arguments = begin.text()?.to_owned();
        for word in &words {
            arguments.push(' ');
            arguments.push_str(word.text()?);
        }
        let mut arguments = arguments.trim_matches(['[', ']', ' ']).split(' ').filter(|word| !word.is_empty());
        let name = arguments.next().unwrap_or_default().to_lowercase();
        let arguments: Vec<&str> = arguments.collect();
        match name.as_str() {
            "nick" => {
                self.nicknames = arguments.iter().zip(0..).map(|(nickname, place)| ((*nickname).to_owned(), place)).collect();
                if arguments.len() != self.candidates || self.nicknames.len() != self.candidates {
                    return Err(begin.error(0, BltReason::Nicknames(self.candidates)).into());
                }
            }
            "withdrawn" | "tie" => {
                self.word = begin;
                let places = arguments.iter().map(|text| self.place(text, 0)).collect::<Result<Vec<u16>, _>>()?;
                let mut once = places.clone();
                once.sort_unstable();
                if let Some(pair) = once.windows(2).find(|pair| pair[0] == pair[1]) {
                    return Err(self.word.error(0, BltReason::Repeated(pair[0] + 1)).into());
                }
                if name == "tie" {
                    let stand = (0..self.candidates as u16).filter(|place| !self.parsed.withdrawn.contains(place));
                    if !stand.into_iter().all(|place| places.contains(&place)) {
                        return Err(self.word.error(0, BltReason::Ties).into());
                    }
                    self.parsed.tie_order = places;
                } else {
                    self.parsed.withdrawn.extend(places);
                }
            }
            _ => self.parsed.notes.push(format!("line {}: `[{} …]` is read over", begin.line, clip(&name))),
        }
        Ok(())
    }

    /// The general path: parses the ballot that starts at the current word. Returns `None` at the 0 after the last ballot.
    fn ballot(&mut self) -> Result<Option<u64>, Fault> {
        let identified = self.word.bytes().starts_with(b"(");
        if identified {
            self.id()?;
        }
        let count = self.word.number(super::BALLOTS)?;
        if identified && count != 1 {
            return Err(self.word.error(0, BltReason::IdOfMany(count)).into());
        }
        if count == 0 {
            return Ok(None);
        }
        self.preferences.begin();
        let first_line = self.word.line;
        let (in_line, mut is_equal, mut zero) = (self.layout != Layout::Free, false, None);
        while self.scanner.read(&mut self.word, in_line)? {
            let text = self.word.text()?;
            if zero.take().is_some() {
                self.skipped.get_or_insert(self.word.line);
                self.preferences.skip();
            }
            match text {
                "0" if !in_line => return Ok(Some(count)),
                "0" => zero = Some(()),
                "-" => self.preferences.skip(),
                _ => {
                    if !is_equal && !text.starts_with('=') {
                        self.preferences.end_rank();
                    }
                    is_equal = text.ends_with('=');
                    let mut offset = 0;
                    for part in text.trim_end_matches('=').split('=') {
                        if !part.is_empty() || offset > 0 {
                            let place = self.place(part, offset)?;
                            let added = self.preferences.add_or_repeat(u64::from(place) + 1);
                            if added.map_err(|reason| self.word.error(offset, reason))? {
                                // Across lines, it is more likely that a missing 0 has joined two ballots.
                                if !self.takes_repeats || self.word.line != first_line {
                                    return Err(self.word.error(offset, BltReason::Repeated(place + 1)).into());
                                }
                                self.parsed.repeat.get_or_insert(first_line);
                            }
                        }
                        offset += part.len() + 1;
                    }
                }
            }
        }
        match self.layout {
            Layout::Free => Err(self.scanner.ends("the 0 that ends the ballot").into()),
            Layout::Lines if zero.is_none() => Err(self.scanner.error(BltReason::Unended).into()),
            _ => Ok(Some(count)),
        }
    }

    /// Skips a ballot id such as `(a7)`.
    fn id(&mut self) -> Result<(), Fault> {
        match self.word.bytes().iter().position(|byte| *byte == b')') {
            Some(end) if end + 1 < self.word.bytes().len() => {
                self.word.cut(end + 1);
                return Ok(());
            }
            None if !self.scanner.skip_past(b')')? => return Err(self.word.error(0, BltReason::OpenId).into()),
            _ => {}
        }
        if self.scanner.read(&mut self.word, false)? { Ok(()) } else { Err(self.scanner.ends(super::BALLOTS).into()) }
    }

    /// Parses everything after the ballots.
    fn names(mut self, listed: &[String]) -> Result<Parsed, Fault> {
        let Scanner { text, line, column } = self.scanner;
        let mut rest = Vec::new();
        text.take(MAX_NAMES_BYTES as u64 + 1).read_to_end(&mut rest)?;
        if rest.len() > MAX_NAMES_BYTES {
            return Err(BltError { line, column, reason: BltReason::LineTooLong }.into());
        }
        let rest = std::str::from_utf8(&rest).map_err(|error| {
            let before = rest.get(..error.valid_up_to()).unwrap_or_default();
            let begin = before.iter().rposition(|byte| *byte == b'\n');
            BltError {
                line: line + before.iter().filter(|byte| **byte == b'\n').count(),
                column: begin.map_or(column + before.len(), |begin| before.len() - begin),
                reason: BltReason::NotUtf8,
            }
        })?;
        let Trailer { names, title, note } = parse_trailer(rest, (line, column), self.candidates, listed)?;
        (self.parsed.candidates, self.parsed.title) = (names, title);
        self.parsed.notes.extend(note);
        Ok(self.parsed)
    }
}

/// Consumes a number and its separator. A line break inside a ballot is allowed only in the free layout.
#[inline]
fn digits(bytes: &mut std::slice::Iter<'_, u8>, is_free: bool) -> Option<u64> {
    let mut number = u64::from(bytes.next()?.wrapping_sub(b'0'));
    if number > 9 {
        return None;
    }
    loop {
        match bytes.next()? {
            byte @ b'0'..=b'9' => number = number.checked_mul(10)?.checked_add(u64::from(byte - b'0'))?,
            b' ' | b',' => return Some(number),
            b'\n' if is_free || number == 0 => return Some(number),
            b'\r' if number == 0 && bytes.next() == Some(&b'\n') => return Some(number),
            _ => return None,
        }
    }
}
