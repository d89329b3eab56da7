//! Finds the column of votes in a table of totals.
//!
//! Leaving out a second such column loses votes. So every other column of numbers must be shown to hold something else, by its
//! heading or its values, or be part of the total. Otherwise the table is refused until the user chooses a column.

use std::collections::{HashMap, HashSet};

use super::cells;
use super::people::{describes_a_person, names_a_station};
use super::sheet::Row;
use super::vocabulary::{Heading, OUTCOMES, VOTES, folded, is_share_word, is_sum_word};
use crate::ballots::{Advice, ReadError, Setting, listed};
use crate::blt::clip;

/// Ways of voting, which offices report in columns of their own.
const CHANNELS: [&str; 16] = [
    "postal",
    "post",
    "absentee",
    "early",
    "advance",
    "provisional",
    "proxy",
    "online",
    "paper",
    "brief",
    "briefwahl",
    "urne",
    "urnenwahl",
    "correspondance",
    "procuration",
    "correo",
];
/// Words other than those for shares that show a heading to be about something else: `Total seats`, `Post code`.
const NOT_VOTES: [&str; 6] = ["seats", "sitze", "mandate", "sièges", "escaños", "code"];
/// Words that show a number to identify or describe somebody, unless the heading also speaks of votes.
const DETAILS: [&str; 12] = ["id", "no", "nr", "number", "year", "jahr", "rank", "rang", "sex", "birth", "tel", "telefon"];
/// Whole headings that rank or describe somebody. With a number, such as `Class 2`, they may say where votes were cast.
const DESCRIPTIONS: [&str; 3] = ["place", "class", "grade"];
/// What to do if the votes are in several columns.
const ADD_A_TOTAL: &str = "if several columns count, add a column `total` with their sum";
/// Fewest rows that count 1, 2, 3 and so on for that to be no chance.
const MIN_SERIAL_ROWS: usize = 3;
/// Most columns of votes that another is compared with, to see whether it gives their percentages.
const MAX_COMPARED: usize = 20;

/// Whether a heading announces numbers of votes.
pub(super) fn names_votes(heading: &str) -> bool {
    let text = folded(heading);
    if heading.contains('%') || text.split(' ').any(|word| is_share_word(word) || NOT_VOTES.contains(&word)) {
        return false;
    }
    let is_telling =
        |word: &str| VOTES.contains(&word) || CHANNELS.contains(&word) || word.ends_with("stimmen") || is_sum_word(word);
    match Heading::of(heading) {
        Heading::Weight | Heading::Sum => true,
        Heading::Other | Heading::Metadata => text.split(' ').any(is_telling),
        _ => false,
    }
}

/// Whether a cell below such a heading says what its numbers are.
fn is_unit(cell: &str) -> bool {
    let is_known = matches!(folded(cell).as_str(), "n" | "no" | "number" | "integer" | "abs" | "absolute" | "absolut" | "zahl");
    // `12 votes` is somebody's total.
    is_known || cell == "#" || (names_votes(cell) && !cell.contains(char::is_numeric))
}

/// Whether a row continues the headings: it has a unit below the votes, and no number anywhere.
pub(super) fn is_row_of_units<'a>(below_votes: &str, mut cells: impl Iterator<Item = &'a str>) -> bool {
    is_unit(below_votes) && !cells.any(|cell| votes(cell).is_some())
}

/// Parses a number of votes.
pub(super) fn votes(cell: &str) -> Option<u64> {
    cells::ballots(cell).ok().flatten()
}

/// The columns of a table of totals that hold votes, or may.
#[derive(Debug, Clone)]
pub(super) struct VoteColumns {
    /// The one that is counted.
    pub(super) total: usize,
    /// Those that must add up to it in each row that fills any of them, from left to right.
    pub(super) parts: Vec<usize>,
    /// Those with numbers that nothing explains.
    unexplained: Vec<usize>,
}

impl VoteColumns {
    /// Finds the only column of votes, or the total of the others. `names` are the columns that say whom the votes are for.
    pub(super) fn find(headings: &[&str], rows: &[Vec<&str>], names: &[usize]) -> Result<Option<Self>, ReadError> {
        let table = Numbers { headings, rows, names };
        let (known, others): (Vec<usize>, Vec<usize>) =
            (0..headings.len()).filter(|column| !names.contains(column)).partition(|column| names_votes(headings[*column]));
        let has_numbers = |column: &usize| table.cells(*column).any(|cell| cells::ballots(cell) != Ok(None));
        let (filled, mut parts): (Vec<usize>, Vec<usize>) = known.into_iter().partition(has_numbers);
        let mut unknown = Vec::new();
        for column in others.into_iter().filter(|column| !table.is_named_otherwise(*column)) {
            if table.cells(column).all(|cell| !cell.contains(|c: char| c.is_alphanumeric() && c != '0')) {
                parts.push(column); // its votes may come after these rows
            } else if table.is_numeric(column)
                && !table.numbers_rows(column)
                && !filled.iter().take(MAX_COMPARED).any(|of| table.is_share(column, *of))
            {
                unknown.push(column);
            }
        }
        let all = [filled.as_slice(), &unknown].concat();
        let total = if let Some(total) = table.total_among(&filled, &all) {
            parts.append(&mut unknown);
            total
        } else if let Some(total) = table.total_among(&filled, &filled) {
            total
        } else if filled.len() > 1 {
            let names: Vec<String> = filled.iter().map(|column| clip(headings[*column])).collect();
            let what = format!("{} all seem to hold votes, but none is the sum of the others; {ADD_A_TOTAL}", listed(&names));
            return Err(unclear_column(what, headings));
        } else {
            let Some(only) = filled.first() else { return Ok(None) };
            *only
        };
        parts.extend(filled.into_iter().filter(|column| *column != total));
        parts.sort_unstable();
        Ok(Some(Self { total, parts, unexplained: unknown }))
    }

    /// Returns each unexplained column, with the error for leaving it unread.
    pub(super) fn refusals(&self, headings: &[&str]) -> impl Iterator<Item = (usize, ReadError)> {
        self.unexplained.iter().map(move |column| {
            let other = match headings[*column] {
                "" => format!("column {}", column + 1),
                heading => format!("`{}`", clip(heading)),
            };
            let total = clip(headings[self.total]);
            let what = format!("`{total}` may hold only some of the votes, because {other} has numbers too; {ADD_A_TOTAL}");
            (*column, unclear_column(what, headings))
        })
    }
}

/// The evidence about a table's columns of numbers.
struct Numbers<'a> {
    headings: &'a [&'a str],
    rows: &'a [Vec<&'a str>],
    names: &'a [usize],
}

impl Numbers<'_> {
    fn cells(&self, column: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.get(column).copied().unwrap_or_default())
    }

    fn votes(&self, column: usize) -> Vec<u64> {
        self.cells(column).map(|cell| votes(cell).unwrap_or(0)).collect()
    }

    /// Whether at least half of the filled cells are whole numbers.
    fn is_numeric(&self, column: usize) -> bool {
        let numbers = self.cells(column).filter(|cell| cells::ballots(cell) != Ok(None)).count();
        2 * numbers >= self.cells(column).filter(|cell| cell.contains(char::is_alphanumeric)).count()
    }

    /// Whether the heading says that the column holds something else.
    fn is_named_otherwise(&self, column: usize) -> bool {
        let heading = self.headings[column];
        let text = folded(heading);
        if DESCRIPTIONS.contains(&text.as_str()) {
            return true;
        }
        let kind = Heading::of(heading);
        if names_a_station(heading) || (kind == Heading::MaybeMetadata && !DETAILS.contains(&text.as_str())) {
            // `Ward` numbers the places if each has its own rows. Otherwise it may hold the votes cast there, as `Precinct 2` does.
            let first = self.cells(column).next();
            let has_rows = self.most_rows_of_a_name() > 1 || self.cells(column).all(|cell| Some(cell) == first);
            return has_rows && !text.contains(|c: char| c.is_ascii_digit());
        }
        let is_detail = |word: &str| {
            is_share_word(word)
                || OUTCOMES.contains(&word)
                || NOT_VOTES.contains(&word)
                || DETAILS.contains(&word)
                || word.ends_with("nummer")
        };
        matches!(kind, Heading::Metadata | Heading::Voter | Heading::Number | Heading::RankOfLine)
            || heading.contains('%')
            || text.split(' ').any(is_detail)
            || describes_a_person(heading)
    }

    fn name_in<'r>(&self, row: &[&'r str]) -> Vec<&'r str> {
        self.names.iter().filter_map(|column| row.get(*column).copied()).collect()
    }

    fn most_rows_of_a_name(&self) -> usize {
        let mut rows = HashMap::<Vec<&str>, usize>::new();
        for row in self.rows {
            *rows.entry(self.name_in(row)).or_default() += 1;
        }
        rows.into_values().max().unwrap_or(0)
    }

    /// Whether the column numbers the rows, or the places in each of which a name has one row.
    fn numbers_rows(&self, column: usize) -> bool {
        let numbers = self.votes(column);
        if numbers.len() >= MIN_SERIAL_ROWS && (1..).zip(&numbers).all(|(expected, number)| expected == *number) {
            return true;
        }
        let places: HashSet<Vec<&str>> = self.cells(column).map(|cell| vec![cell]).collect();
        let pairs: HashSet<Vec<&str>> =
            self.rows.iter().zip(self.cells(column)).map(|(row, cell)| [self.name_in(row), vec![cell]].concat()).collect();
        places.len() > 1 && places.len() == self.most_rows_of_a_name() && pairs.len() == self.rows.len()
    }

    /// Whether the column gives another in percent, rounded either way.
    fn is_share(&self, column: usize, of: usize) -> bool {
        let numbers = self.votes(of);
        let sum = numbers.iter().copied().fold(0, u64::saturating_add).max(1);
        self.cells(column).zip(numbers).all(|(cell, number)| {
            let percent = cell.split(['.', ',']).next().and_then(votes).unwrap_or(0);
            matches!(percent.checked_sub(number.saturating_mul(100) / sum), Some(0 | 1))
        })
    }

    /// Returns the one of `candidates` that is the sum of the other `columns`.
    fn total_among(&self, candidates: &[usize], columns: &[usize]) -> Option<usize> {
        let mut sums = vec![0_u128; self.rows.len()];
        for column in columns {
            for (sum, number) in sums.iter_mut().zip(self.votes(*column)) {
                *sum += u128::from(number);
            }
        }
        candidates.iter().copied().find(|total| {
            // Two ways of voting can have the same numbers, so the heading has to agree.
            let may_be_total = columns.len() > 2 || folded(self.headings[*total]).split(' ').any(is_sum_word);
            // A total is half of its row's sum, which includes it.
            may_be_total && self.votes(*total).into_iter().zip(&sums).all(|(number, sum)| 2 * u128::from(number) == *sum)
        })
    }
}

/// Refuses a table of totals in which no heading says where the votes are.
pub(super) fn no_votes_column(names: &str, headings: &[&str]) -> ReadError {
    let what =
        format!("each row seems to have the totals of one `{}`, but no column is called `votes`; {ADD_A_TOTAL}", clip(names));
    unclear_column(what, headings)
}

fn unclear_column(what: String, headings: &[&str]) -> ReadError {
    let choices: Vec<String> = headings.iter().map(|heading| (*heading).to_owned()).collect();
    ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn).with_choices(&choices)
}

/// Refuses a row whose further columns of votes, if it fills any, do not add up to the one that is counted.
pub(super) fn check_total(row: &Row, columns: &VoteColumns, headings: &[String]) -> Result<(), ReadError> {
    let VoteColumns { total, parts, .. } = columns;
    let in_row = parts.iter().take_while(|column| **column < row.cells().len());
    let sum = in_row.filter_map(|column| votes(row.cell(*column))).fold(0, u64::saturating_add);
    if sum == 0 || votes(row.cell(*total)) == Some(sum) {
        return Ok(());
    }
    let headings: Vec<&str> = headings.iter().map(String::as_str).collect();
    let what = format!("`{}` differs from the sum of the other columns of votes, which is {sum}", clip(headings[*total]));
    Err(unclear_column(what, &headings).at(row.line))
}
