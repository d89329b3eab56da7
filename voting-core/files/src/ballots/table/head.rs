//! Finds a table's headings, which may follow a title, span several rows, or be missing.

use std::collections::HashSet;

use voting_count::text::{text_of_cell, tidied};

use super::super::answers::{are_opposites, side};
use super::cells::{self, whole};
use super::sheet::Row;
use super::vocabulary::{Answer, Heading, answer, folded, in_brackets, rank_in_words};
use crate::ballots::{ReadError, Reason, Setting};
use crate::blt::clip;

/// Number of rows searched for headings.
const MAX_HEADING_ROWS: usize = 30;
/// Number of columns searched for votes that repeat. Every row is compared with every other, so this bounds the work.
const MAX_COMPARED_COLUMNS: usize = 64;

/// The headings of a table.
#[derive(Debug, Clone)]
pub(super) struct Head {
    pub(super) names: Vec<String>,
    /// The last line of the headings; 0 if there are none.
    pub(super) line: u64,
    pub(super) kind: Kind,
    /// Whether titles or other lines are passed over to reach the headings.
    pub(super) has_lines_above: bool,
}

/// The style of a table's headings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Kind {
    Usual,
    /// One column per candidate and rank, with the meaning of each.
    Grid(Vec<Option<Mark>>),
    /// No headings: every cell names a candidate, the first choice on the left.
    None,
}

/// The meaning of a 1 in a grid column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) contest: String,
    pub(super) candidate: String,
    /// From 1.
    pub(super) rank: usize,
    /// Number of seats, if the heading states it.
    pub(super) seats: Option<u16>,
}

impl Head {
    /// `listed` holds the user's candidates, if any.
    pub(super) fn of(rows: &[Row], listed: &[String]) -> Result<Self, ReadError> {
        let rows = rows.get(..MAX_HEADING_ROWS).unwrap_or(rows);
        if let Some(head) = dominion(rows).or_else(|| clear_ballot(rows)).or_else(|| qualtrics(rows)) {
            return Ok(head);
        }
        check_answers_are_whole(rows)?;
        let widest = rows.iter().map(Row::filled).max().unwrap_or(0);
        let top = Top::new(rows, widest);
        if let Some(row) = rows.iter().find(|row| top.is_known_head(row)) {
            return Ok(Self::usual(row, rows));
        }
        if let Some(head) = headless(rows, listed) {
            return Ok(head);
        }
        if let Some(row) = top.below_title()? {
            return Ok(Self::usual(row, rows));
        }
        let are_texts = |row: &Row| row.cells().all(|cell| whole(cell).is_none());
        // Take the last row of text before the first numbers, or the first row if there are no numbers.
        let numbers = rows.iter().position(|row| !are_texts(row) && row.filled() + 1 >= widest.min(3));
        let above = numbers.map_or(rows, |first| rows.get(..first).unwrap_or_default());
        // Rows of ticks are text too, and come before the first numbers if those are their sums.
        let is_tick = |cell: &str| {
            let is_sign = matches!(cell, "" | "+" | "+1" | "-") || cells::is_negative(cell);
            is_sign
                || cells::mark(cell) == cells::Mark::Tick
                || (cells::is_like_points(cell) && !cell.starts_with(char::is_uppercase))
        };
        let are_ticks = |row: &Row| row.filled() > 1 && row.cells().all(is_tick);
        let found = match numbers {
            Some(_) => above.iter().take_while(|row| !top.has_votes(row)).filter(|row| top.is_wide(row) && !are_ticks(row)).last(),
            None => above.iter().find(|row| top.is_wide(row)),
        };
        // Columns may be headed 1, 2, 3 if their cells hold names.
        let numbered = || {
            let is_next =
                |(at, cell): (usize, &str)| cell.is_empty() || whole(cell) == Some(at as u64) || whole(cell) == Some(at as u64 + 1);
            let first = rows.first().filter(|row| row.cells().enumerate().all(is_next))?;
            rows.iter().skip(1).any(|row| row.cells().skip(1).any(|cell| cell.contains(char::is_alphabetic))).then_some(first)
        };
        found.or_else(numbered).map(|row| Self::usual(row, rows)).ok_or_else(|| {
            let what = "the columns have no headings to say which candidate they belong to";
            ReadError::ambiguous(
                Setting::CandidateColumns,
                what,
                "write the names of the candidates, or rank1, rank2 …, in the first line",
            )
        })
    }

    fn usual(row: &Row, rows: &[Row]) -> Self {
        let names = row.cells().map(|cell| tidied(text_of_cell(cell)).into_owned()).collect();
        Self { has_lines_above: rows.first().is_some_and(|first| first.line < row.line), ..Self::new(names, row.line, Kind::Usual) }
    }

    const fn new(names: Vec<String>, line: u64, kind: Kind) -> Self {
        Self { names, line, kind, has_lines_above: false }
    }
}

/// The first rows of a table, among which the ballots begin.
struct Top<'a> {
    rows: &'a [Row],
    /// The lines of the rows that are wide enough to name the columns. A title is not.
    wide: Vec<u64>,
}

impl<'a> Top<'a> {
    /// `widest` is the most filled cells in any row.
    fn new(rows: &'a [Row], widest: usize) -> Self {
        let is_wide = |row: &&Row| row.filled() + 1 >= widest && (row.filled() > 1 || widest == 1);
        Self { rows, wide: rows.iter().filter(is_wide).map(|row| row.line).collect() }
    }

    fn is_wide(&self, row: &Row) -> bool {
        self.wide.contains(&row.line)
    }

    /// The wide rows above this one.
    fn above(&self, row: &Row) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|other| other.line < row.line && self.is_wide(other))
    }

    /// Whether a text occurs again in its column, as votes do. Headings recur only as a whole, at the top of each page.
    fn recurs(&self, row: &Row, column: usize) -> bool {
        let cell = row.cell(column);
        let may_be_repeated = self.above(row).next().is_none() && side(cell).is_none();
        let mut others = self.rows.iter().filter(|other| other.line > row.line || (other.line < row.line && self.is_wide(other)));
        column < MAX_COMPARED_COLUMNS
            && !cell.is_empty()
            && whole(cell).is_none()
            && others.any(|other| is_same_vote(cell, other.cell(column)) && !(may_be_repeated && other.cells().eq(row.cells())))
    }

    fn has_votes(&self, row: &Row) -> bool {
        (0..MAX_COMPARED_COLUMNS).any(|column| self.recurs(row, column))
    }

    /// In a single column, a title is as wide as a heading. Returns the question that follows a title and an empty line.
    fn below_title(&self) -> Result<Option<&'a Row>, ReadError> {
        let [title, second, third, ..] = self.rows else { return Ok(None) };
        let cell = second.cell(0);
        let is_apart =
            self.rows.iter().all(|row| row.width() == 1) && second.line > title.line + 1 && third.line == second.line + 1;
        if !is_apart || cells::mark(cell) != cells::Mark::Other || self.recurs(second, 0) {
            return Ok(None);
        }
        let what = format_args!("`{}` could be a heading or a vote", clip(cell));
        let error = ReadError::new(Reason::Wrong, what, "start the file with its heading, and put the votes directly below");
        if cell.ends_with('?') { Ok(Some(second)) } else { Err(error.at(second.line)) }
    }

    /// Whether a row has a typical heading, and is not a ballot that happens to contain such a word.
    fn is_known_head(&self, row: &Row) -> bool {
        let below = || self.rows.iter().filter(|other| other.line > row.line);
        // `First choice` is a vote if other rows have such cells too, and a row above can be their headings.
        let has_ranks = |other: &Row| other.line != row.line && other.cells().take(MAX_COMPARED_COLUMNS).any(is_rank);
        let are_ranks_votes = self.above(row).next().is_some() && self.rows.iter().any(has_ranks);
        let is_known = |(column, cell): (usize, &str)| {
            let is_typical = !matches!(Heading::of(cell), Heading::Other | Heading::MaybeMetadata | Heading::BareNumber(_))
                || in_brackets(cell).is_some();
            // `No` and `N` are headings only above numbers.
            let is_answer = side(cell).is_some() && !below().any(|other| whole(other.cell(column)).is_some());
            let is_vote = is_answer || (are_ranks_votes && is_rank(cell));
            // `Votes` above a number is a heading, even if a second table repeats it.
            let heads_totals =
                || Heading::of(cell) == Heading::Weight && below().next().is_some_and(|next| whole(next.cell(column)).is_some());
            !cell.is_empty() && is_typical && !is_vote && (!self.recurs(row, column) || heads_totals())
        };
        let shares_numbers =
            |other: &Row| row.cells().zip(other.cells()).any(|(one, other)| whole(one).and(whole(other)).is_some());
        let is_among_numbers =
            || self.above(row).next().is_some() && self.rows.iter().any(|other| other.line != row.line && shares_numbers(other));
        self.is_wide(row)
            && row.cells().enumerate().any(is_known)
            && !self.above(row).any(|other| self.has_votes(other))
            && !is_among_numbers()
    }
}

/// Refuses a single column of answers such as `No, thanks` without quotation marks. The first would pass for headings below a title.
fn check_answers_are_whole(rows: &[Row]) -> Result<(), ReadError> {
    let Some(split) = rows.iter().find(|row| row.filled() > 1) else { return Ok(()) };
    let (word, rest) = (split.cell(0), split.cell(1));
    let is_answer = |row: &&Row| side(row.cell(0)).is_some();
    let is_split = rows.first().is_some_and(|first| first.line < split.line)
        && side(word).is_some()
        && rest.contains(char::is_alphabetic)
        && !are_opposites(word, rest)
        && rows.iter().filter(is_answer).count() > 1;
    if !is_split {
        return Ok(());
    }
    let what = format!("`{word}, {}` looks like one answer, but its comma splits it into two columns", clip(rest));
    Err(ReadError::new(Reason::Wrong, what, "put quotation marks around answers that contain commas").at(split.line))
}

fn is_rank(cell: &str) -> bool {
    whole(cell).is_none() && rank_in_words(cell).is_some()
}

/// Whether two cells are votes of the same kind: equal, opposite answers, or both ranks in words.
fn is_same_vote(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other) || are_opposites(one, other) || (is_rank(one) && is_rank(other))
}

/// Detects a table without headings: names with their totals, or a first row whose names recur below.
fn headless(rows: &[Row], listed: &[String]) -> Option<Head> {
    let (first, below) = rows.split_first()?;
    let names: HashSet<&str> = rows.iter().map(|row| row.cell(0)).collect();
    let is_name = |cell: &str| cell.contains(char::is_alphabetic) || side(cell).is_some();
    let has_votes = |row: &Row| row.width() == 2 && is_name(row.cell(0)) && whole(row.cell(1)).is_some();
    if rows.len() > 1 && names.len() == rows.len() && rows.iter().all(has_votes) {
        return Some(Head::new(vec!["candidate".to_owned(), "votes".to_owned()], 0, Kind::Usual));
    }
    let has_words = below.iter().any(|row| side(row.cell(0)).is_some());
    let below: HashSet<String> = below.iter().flat_map(Row::cells).map(folded).collect();
    let (named, again) = first.cells().filter(|cell| !cell.is_empty()).fold((0, 0), |(named, again), cell| {
        let is_again = cell.contains(char::is_alphabetic) && below.contains(&folded(cell));
        (named + 1, again + usize::from(is_again))
    });
    let widest = rows.iter().map(Row::width).max()?;
    let names = (1..=widest).map(|rank| rank.to_string()).collect();
    let has_answer = first.cells().enumerate().any(|(column, cell)| {
        let mut below = rows.iter().skip(1).map(|row| row.cell(column));
        if answer(cell) == Some(Answer::NoOpinion) {
            return below.any(|other| side(other).is_some());
        }
        side(cell).is_some() && below.any(|other| is_same_vote(cell, other))
    });
    let listed: HashSet<String> = listed.iter().map(|name| folded(name)).collect();
    let is_listed = listed.contains(&folded(first.cell(0))) && !listed.is_disjoint(&below) && !has_words;
    (has_answer || is_listed || (named > 0 && again * 2 >= named)).then_some(Head::new(names, 0, Kind::None))
}

/// Detects Dominion's three rows: contests, candidates with the rank in parentheses, and the names of the other columns.
fn dominion(rows: &[Row]) -> Option<Head> {
    let at = rows.iter().position(|row| row.cells().any(|cell| folded(cell) == "cvrnumber"))?;
    let [.., contests, candidates] = rows.get(..at)? else { return None };
    let row = rows.get(at)?;
    let mark = |column: usize| {
        let (contest, candidate) = (contests.cell(column), candidates.cell(column));
        let (name, rank) = match candidate.strip_suffix(')').and_then(|text| text.rsplit_once('(')) {
            Some((name, rank)) if whole(rank).is_some() => (name, rank.parse().ok()?),
            _ => (candidate, 1),
        };
        // `Chair (Number of positions=1, Number of ranks=3)`, `Chair (Vote For=1)`
        let (contest, rules) = contest.rsplit_once(" (").filter(|(_, rules)| rules.contains('=')).unwrap_or((contest, ""));
        let is_one = !contest.is_empty() && !name.is_empty();
        is_one.then(|| Mark {
            contest: tidied(contest).into_owned(),
            candidate: tidied(name).into_owned(),
            rank,
            seats: first_number(rules),
        })
    };
    let width = row.width().max(candidates.width());
    Some(Head::new(
        (0..width).map(|column| row.cell(column).to_owned()).collect(),
        row.line,
        Kind::Grid((0..width).map(mark).collect()),
    ))
}

/// The first number in a text.
fn first_number(text: &str) -> Option<u16> {
    text.split(|c: char| !c.is_ascii_digit()).find(|part| !part.is_empty())?.parse().ok()
}

/// Clear Ballot: `Choice_6_1:contest:rank:rule:candidate:party`; without the rank where there are none.
fn clear_ballot(rows: &[Row]) -> Option<Head> {
    let mark = |cell: &str| {
        let (_, rest) = cell.strip_prefix("Choice_")?.split_once(':')?;
        let mut parts: Vec<&str> = rest.split(':').collect();
        let (_party, candidate, rule) = (parts.pop()?, parts.pop()?, parts.pop()?);
        let rank = parts.last().filter(|_| parts.len() > 1).and_then(|rank| rank.trim().parse().ok());
        if rank.is_some() {
            parts.pop();
        }
        let (contest, candidate) = (tidied(&parts.join(":")).into_owned(), tidied(candidate).into_owned());
        Some(Mark { contest, candidate, rank: rank.unwrap_or(1), seats: first_number(rule) })
    };
    let row = rows.iter().find(|row| row.cells().filter(|cell| mark(cell).is_some()).count() > 1)?;
    let names = row.cells().map(str::to_owned).collect();
    Some(Head::new(names, row.line, Kind::Grid(row.cells().map(mark).collect())))
}

/// Detects Qualtrics' three rows: codes, questions and import ids. The questions contain the names.
fn qualtrics(rows: &[Row]) -> Option<Head> {
    let at = rows.iter().position(|row| row.cells().any(|cell| cell.starts_with("{\"ImportId\"")))?;
    let (codes, questions) = (rows.get(at.checked_sub(2)?)?, rows.get(at - 1)?);
    let name = |column: usize| {
        let (code, question) = (codes.cell(column), questions.cell(column));
        let says_all = question.is_empty() || matches!(Heading::of(code), Heading::Voter | Heading::Metadata);
        tidied(if says_all { code } else { question }).into_owned()
    };
    let names = (0..codes.width().max(questions.width())).map(name).collect();
    Some(Head::new(names, rows.get(at)?.line, Kind::Usual))
}
