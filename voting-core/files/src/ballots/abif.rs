//! Rankings written as `Ada > Bob`: informal text, ABIF and the Condorcet Election Format.
//!
//! ```text
//!  4: Ada > Bob = Cyd           four ballots: mails, wikis
//!
//!  =Ada:[Ada Lark]              ABIF: a short name
//!  4:Ada/5>Bob/2,Cyd/2          scores, and a comma for equals
//!
//!  #/Candidates: Ada ; Bob      Condorcet Election Format
//!  tag || Ada > Bob ^7 * 4      four ballots of weight 7
//! ```

use std::collections::HashMap;
use std::io::BufRead;

use voting_count::MAX_SCORE;
use voting_count::internal::SharedSort as _;
use voting_count::ranking::RankingWriter;
use voting_count::text::tidied;

use super::advice::{MAKE_WHOLE, has_decimals};
use super::collector::{RankingCollector, ScoreCollector};
use super::input::Lines;
use super::names::Names;
use super::{Advice, BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Reason, preflib};
use crate::blt::clip;

/// A blank ballot in the Condorcet Election Format.
const BLANK: &str = "/EMPTY_RANKING/";
/// Number of lines examined to detect the format.
const SAMPLE_LINES: usize = 100;

/// Whether the text has a Condorcet parameter, or most of its lines are such rankings.
pub(super) fn detect(head: &str) -> bool {
    if preflib::detect(head) {
        return false;
    }
    let (mut ballots, mut others) = (0, 0);
    for line in head.lines().map(str::trim).filter(|line| !line.is_empty()).take(SAMPLE_LINES) {
        let is_ballot = match line.as_bytes() {
            [b'#', b'/', ..] if parameter(line).is_some() => return true,
            [b'#', ..] | [b'{', .., b'}'] | [b'=', ..] => continue,
            [b'<', ..] => return false,
            _ => is_order(uncommented(line)),
        };
        if !is_ballot && ballots == 0 {
            return false;
        }
        *(if is_ballot { &mut ballots } else { &mut others }) += 1;
    }
    ballots > 0 && ballots >= others
}

/// Whether a line is clearly such a ranking.
fn is_order(line: &str) -> bool {
    let line = line.trim_start_matches(['>', ' ']);
    // `4:Ada` and `Ada * 4`; a table can begin with a time of day.
    let is_counted = split_multiplicity(line, false).is_some_and(|(_, order)| !order.contains(',') || order.contains('/'));
    let name = line.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end();
    let is_multiplied = name.len() < line.len() && name.ends_with('*');
    // Markup and source code also contain `>`.
    let is_page = ["](", "->", "=>", "/>", "<", "`"].iter().any(|sign| line.contains(sign));
    !is_page && (is_counted || is_multiplied || line == BLANK || line.contains(PREFERENCE_SIGNS) || line.contains("||"))
}

/// The signs for "is preferred to".
const PREFERENCE_SIGNS: [char; 3] = ['>', '≻', '＞'];

/// The metadata and ballots parsed so far.
struct Parser<'a> {
    options: &'a ReadOptions,
    title: String,
    seats: Option<u16>,
    /// Whether this is the Condorcet Election Format, which has no commas between equals and no leading multiplicity.
    is_condorcet: bool,
    has_no_opinions: bool,
    has_weights: bool,
    /// The candidates that the file declares, in its order.
    listed: Vec<String>,
    /// Full names by short name.
    short: HashMap<String, String>,
    /// Created at the first ballot, when the declarations are complete.
    names: Option<Names>,
    collector: RankingCollector,
    scores: ScoreCollector,
    has_scores: bool,
    /// Per candidate, the number of the last ballot that named it. Detects duplicates.
    seen: Vec<u64>,
    ballots: u64,
    /// The first line with a weight that the file does not allow.
    ignored_weight: Option<u64>,
}

/// Reads a file.
pub(super) fn read(text: &mut dyn BufRead, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut lines = Lines::new(text);
    let mut file = Parser {
        options,
        title: String::new(),
        seats: None,
        is_condorcet: false,
        has_no_opinions: false,
        has_weights: false,
        listed: Vec::new(),
        short: HashMap::new(),
        names: None,
        collector: RankingCollector::new(options.one_by_one),
        scores: ScoreCollector::new(options.one_by_one),
        has_scores: false,
        seen: Vec::new(),
        ballots: 0,
        ignored_weight: None,
    };
    while let Some((line, text)) = lines.next()? {
        file.line(text, line)?;
    }
    file.finish()
}

impl Parser<'_> {
    fn line(&mut self, text: &str, line: u64) -> Result<(), ReadError> {
        if let Some((key, value)) = parameter(text).filter(|_| self.names.is_none()) {
            return self.parameter(&key, value, line);
        }
        let text = uncommented(text);
        if let Some(given) = text.strip_prefix('{').and_then(|text| text.strip_suffix('}')) {
            let bare = |text: &str| tidied(text.trim().trim_matches(['"', '\''])).into_owned();
            if let Some((_, value)) = given.split_once(':').filter(|(key, _)| bare(key) == "title") {
                self.title = bare(value);
            }
            return Ok(());
        }
        if let Some(declared) = text.strip_prefix('=').filter(|_| !self.is_condorcet) {
            return self.declare(declared, line);
        }
        if self.is_condorcet {
            return text.split(';').try_for_each(|ballot| self.ballot(ballot.trim(), line));
        }
        self.ballot(text, line)
    }

    /// Applies a parameter such as `#/Number of Seats: 2`.
    fn parameter(&mut self, key: &str, value: &str, line: u64) -> Result<(), ReadError> {
        self.is_condorcet = true;
        let is_true = !value.eq_ignore_ascii_case("false");
        match key {
            "candidates" => {
                self.listed.extend(value.split(';').map(|name| tidied(name).into_owned()).filter(|name| !name.is_empty()))
            }
            "number of seats" => {
                let wrong = || ReadError::wrong(line, format_args!("`{}` is not a number of seats", clip(value)));
                self.seats = Some(value.parse().map_err(|_| wrong())?);
            }
            "implicit ranking" => self.has_no_opinions = !is_true,
            _ => self.has_weights = is_true,
        }
        Ok(())
    }

    /// Declares a short name: `Ada:[Ada Lark]`.
    fn declare(&mut self, text: &str, line: u64) -> Result<(), ReadError> {
        let wrong = || ReadError::wrong(line, "a candidate is written as `=Ada:[Ada Lark]`");
        let (short, name) = text.split_once(':').ok_or_else(wrong)?;
        let bare = |text: &str| tidied(text.trim().trim_start_matches(['[', '"']).trim_end_matches([']', '"'])).into_owned();
        let (short, name) = (bare(short), bare(name));
        if short.is_empty() {
            return Err(wrong());
        }
        if self.names.is_some() {
            return Err(ReadError::wrong(line, "the candidates' names must come before the ballots"));
        }
        let name = if name.is_empty() { short.clone() } else { name };
        if !self.listed.contains(&name) {
            self.listed.push(name.clone());
        }
        self.short.insert(short, name);
        Ok(())
    }

    /// Returns the user's candidates, or else the file's. ABIF ballots may also name undeclared ones.
    fn names(&self) -> Result<Names, ReadError> {
        let given = &self.options.candidates;
        if given.is_empty() && self.is_condorcet { Names::new(&self.listed) } else { Names::of_file(given, &self.listed) }
    }

    fn ballot(&mut self, text: &str, line: u64) -> Result<(), ReadError> {
        if text.is_empty() {
            return Ok(());
        }
        let wrong = |what: String| ReadError::wrong(line, what);
        if text.contains('<') {
            return Err(wrong("write the best first, and `>` between the names".to_owned()));
        }
        let text = text.split_once("||").map_or(text, |(_, text)| text).trim();
        let too_many =
            || ReadError::new(Reason::TooLarge, "there are more ballots than can be counted", "correct the file").at(line);
        let (mut weight, mut times, mut order) = (1, 1, text);
        while let Some(at) = order.rfind(['*', '^']) {
            let number = order[at + 1..].trim();
            if has_decimals(number) {
                return Err(not_whole(number).at(line));
            }
            if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
                break;
            }
            let number = number.parse().map_err(|_| too_many())?;
            *(if order[at..].starts_with('*') { &mut times } else { &mut weight }) = number;
            order = order[..at].trim_end();
        }
        if weight != 1 && !self.has_weights {
            weight = 1;
            self.ignored_weight = self.ignored_weight.or(Some(line));
        }
        if let Some((number, _)) = order.split_once(':')
            && !self.is_condorcet
            && has_decimals(number.trim())
        {
            return Err(not_whole(number.trim()).at(line));
        }
        if let Some((count, rest)) = split_multiplicity(order, self.is_condorcet) {
            times = count.map_err(|error| error.at(line))?;
            order = rest;
        }
        let times = u64::checked_mul(times, weight).ok_or_else(too_many)?;
        self.ballots += 1;
        let mut names = match self.names.take() {
            Some(names) => names,
            None => self.names()?,
        };
        let (mut ranking, mut scores) = (RankingWriter::default(), Vec::new());
        for rank in ranks(if order == BLANK { "" } else { order }, self.is_condorcet) {
            let mut tier: Vec<(Option<u64>, u16)> = Vec::new();
            for ScoredName { text, score } in &rank.names {
                let name = self.short.get(tidied(text).as_ref()).map_or(*text, String::as_str);
                let Some(place) = names.place(name, line, times)? else { continue };
                if usize::from(place) >= self.seen.len() {
                    self.seen.resize(usize::from(place) + 1, 0);
                }
                if std::mem::replace(&mut self.seen[usize::from(place)], self.ballots) == self.ballots {
                    return Err(wrong(format!("`{}` is ranked twice", clip(name))));
                }
                if let Some(score) = score {
                    scores.push((place, *score));
                }
                tier.push((*score, place));
            }
            if rank.is_by_score && tier.iter().any(|(score, _)| score.is_some()) {
                tier.shared_sort_by_key(|(score, _)| std::cmp::Reverse(*score));
                for equal in tier.chunk_by(|(one, _), (other, _)| one == other) {
                    ranking.rank(equal.iter().map(|(_, place)| *place));
                }
            } else if !tier.is_empty() {
                ranking.rank(tier.iter().map(|(_, place)| *place));
            }
        }
        self.names = Some(names);
        self.collector.add(times, &ranking).map_err(|error| error.at(line))?;
        if self.options.expects_scores() && times > 0 {
            self.has_scores |= !scores.is_empty();
            scores.shared_sort_by(Ord::cmp);
            let within = |(place, score): (u16, u64)| {
                u16::try_from(score).ok().filter(|score| *score <= MAX_SCORE).map(|score| (place, score))
            };
            let scores: Option<Vec<(u16, u16)>> = scores.into_iter().map(within).collect();
            let scores = scores.ok_or_else(|| wrong(format!("a score must be a whole number from 0 to {MAX_SCORE}")))?;
            self.scores.add(times, &scores).map_err(|error| error.at(line))?;
        }
        Ok(())
    }

    fn finish(mut self) -> Result<BallotFile, ReadError> {
        let names = match self.names.take() {
            Some(names) => names,
            None => self.names()?,
        };
        let candidates = names.finish();
        if candidates.names.is_empty() {
            return Err(ReadError::new(Reason::Wrong, "no ballot names anybody", Advice::NameCandidates));
        }
        let lines = self.collector.lines();
        let ballots = if self.has_scores {
            Ballots::Scores(self.scores.renumbered(&candidates.places))
        } else {
            Ballots::Rankings(self.collector.renumbered(&candidates.places))
        };
        let format = if self.is_condorcet { Format::Condorcet } else { Format::Abif };
        let mut file = BallotFile {
            title: self.title,
            has_no_opinions: self.has_no_opinions,
            ..BallotFile::new(format, candidates.names, ballots, lines)
        };
        let ignored =
            |line: u64| Note(format!("line {line}: the weight after ^ is not counted, because the file does not allow weights"));
        file.notes = self.ignored_weight.map(ignored).into_iter().chain(candidates.notes).collect();
        file.seats = self.seats.filter(|seats| (1..=file.candidates.len()).contains(&usize::from(*seats)));
        if let Some(seats) = self.seats.filter(|_| file.seats.is_none()) {
            file.notes.push(Note(format!(
                "the file has {seats} seats for {} candidates; the number of seats is ignored",
                file.candidates.len()
            )));
        }
        Ok(file)
    }
}

/// Splits a known parameter such as `#/Number of Seats: 2` into its lower-case key and its value.
fn parameter(line: &str) -> Option<(String, &str)> {
    let (key, value) = line.strip_prefix("#/")?.split_once(':')?;
    let key = key.trim().to_lowercase();
    let is_known = matches!(key.as_str(), "candidates" | "number of seats" | "implicit ranking" | "weight allowed");
    is_known.then_some((key, value.trim()))
}

/// Strips a comment: the text from a `#` outside quotes and brackets.
fn uncommented(line: &str) -> &str {
    let mut closes = None;
    for (at, c) in line.char_indices() {
        match (closes, c) {
            (Some(end), _) if c == end => closes = None,
            (None, '"') => closes = Some('"'),
            (None, '[') => closes = Some(']'),
            (None, '#') => return line[..at].trim_end(),
            _ => {}
        }
    }
    line
}

/// Splits a line into multiplicity and ranking: `4: Ada > Bob`, `4 voters: Ada > Bob` or `4 Ada > Bob`, also in a quoted mail.
fn split_multiplicity(text: &str, is_condorcet: bool) -> Option<(Result<u64, ReadError>, &str)> {
    let text = text.trim_start_matches(['>', ' ', '•']);
    let behind = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let digits = &text[..text.len() - behind.len()];
    let rest = behind.trim_start();
    if digits.is_empty() || is_condorcet {
        return None;
    }
    let is_unit =
        |unit: &str| matches!(unit.trim(), "" | "%" | "x" | "×" | "voter" | "voters" | "vote" | "votes" | "ballot" | "ballots");
    let order = match rest.split_once(':').filter(|(unit, _)| is_unit(unit)) {
        Some((_, order)) => order,
        None => match rest.strip_prefix(['x', '×']).filter(|order| order.starts_with(' ')) {
            Some(order) => order,
            None if rest.len() < behind.len() && rest.starts_with(|c: char| c.is_alphabetic() || matches!(c, '[' | '"')) => rest,
            None => return None,
        },
    };
    let too_many = |_| ReadError::new(Reason::TooLarge, "there are more ballots than can be counted", "correct the file");
    Some((digits.parse().map_err(too_many), order.trim()))
}

/// The error for a weight with decimals, which would otherwise pass for part of a name.
fn not_whole(number: &str) -> ReadError {
    ReadError::new(Reason::Wrong, format_args!("`{}` is not a number of ballots", clip(number)), MAKE_WHOLE)
}

/// A name on a ballot.
struct ScoredName<'a> {
    text: &'a str,
    score: Option<u64>,
}

/// The names that share a rank.
#[derive(Default)]
struct Rank<'a> {
    names: Vec<ScoredName<'a>>,
    /// Whether commas separate the names. Their scores, if any, then order them.
    is_by_score: bool,
}

/// The ranks of `Ada/5 > "Bob" = [Cyd, the third]`.
fn ranks(order: &str, is_condorcet: bool) -> Vec<Rank<'_>> {
    let is_equal = |c: char| matches!(c, '=' | '＝') || (c == ',' && !is_condorcet);
    let is_sign = |c: char| is_equal(c) || PREFERENCE_SIGNS.contains(&c);
    let mut ranks = vec![Rank::default()];
    let mut rest = order.trim_start();
    while let Some(first) = rest.chars().next() {
        let sign = |rank: &mut Rank<'_>| rank.is_by_score |= first == ',';
        if is_sign(first) {
            match ranks.last_mut() {
                Some(rank) if is_equal(first) => sign(rank),
                _ => ranks.push(Rank::default()),
            }
            rest = rest[first.len_utf8()..].trim_start();
            continue;
        }
        let end = |from: usize| rest[from..].find(is_sign).map_or(rest.len(), |at| from + at);
        let closed = match first {
            '[' => rest.find(']'),
            '"' => rest[1..].find('"').map(|at| at + 1),
            _ => None,
        };
        // Quotes and brackets enclose a name; only a score may follow.
        let quoted = closed.filter(|_| !is_condorcet).map(|at| (at, end(at + 1)));
        let quoted = quoted
            .and_then(|(at, end)| Some((&rest[1..at], score(&rest[at + 1..end]).filter(|(before, _)| before.is_empty())?.1, end)));
        let (text, score, end) = quoted.unwrap_or_else(|| {
            let end = end(0);
            let (text, score) = if is_condorcet { None } else { score(&rest[..end]) }.unwrap_or((&rest[..end], None));
            (text, score, end)
        });
        if let Some(rank) = ranks.last_mut().filter(|_| !text.trim().is_empty()) {
            rank.names.push(ScoredName { text: text.trim(), score });
        }
        rest = rest[end..].trim_start();
    }
    ranks
}

/// Splits `Ada/5` into name and score.
fn score(text: &str) -> Option<(&str, Option<u64>)> {
    match text.trim().rsplit_once('/') {
        Some((name, score)) if !score.is_empty() && score.bytes().all(|byte| byte.is_ascii_digit()) => {
            Some((name.trim(), Some(score.parse().ok()?)))
        }
        _ => Some((text.trim(), None)),
    }
}
