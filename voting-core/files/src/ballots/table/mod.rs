//! Reads ballots from tables: CSV dialects and workbooks.
//!
//! ```text
//!  rows ──head──▶ headings ──plan──▶ what each column is for ──survey──▶ names, sums, doubts ──▶ ballots
//!                                       (first rows)           (first reading)              (second reading)
//! ```
//!
//! Checks for totals and absent members read the file a few times more. Of its rows, only distinct ballots stay in memory.

mod absent;
mod account;
mod cells;
mod contests;
mod direction;
mod entry;
mod groups;
mod head;
mod lines;
mod marks;
mod named;
mod notes;
mod odd_rows;
#[cfg_attr(not(feature = "reports"), allow(dead_code, reason = "rules need only its headings"))]
pub(crate) mod people;
mod plan;
mod repeats;
mod results;
mod scale;
mod sheet;
mod signs;
mod states;
mod subtotals;
mod sums;
mod survey;
mod tallies;
mod ticks;
mod totals;
mod vocabulary;
mod workbook;
mod yes_no;

use std::collections::HashMap;
use std::hash::BuildHasher as _;

pub(crate) use self::account::Account;
use self::plan::{Layout, Plan, plan};
use self::sheet::{Row, Sheet};
use self::survey::{Survey, voter};
use self::tallies::Tallies;
use self::totals::names_votes;
use self::vocabulary::names_a_weight;
pub(crate) use self::workbook::check_formatting;
pub(super) use self::workbook::read_workbook;
#[cfg(feature = "reports")]
pub(crate) use self::{odd_rows::names_a_figure, vocabulary::says_absent};
use super::advice::{MAKE_WHOLE, has_decimals};
use super::input::Input;
use super::{BallotFile, Format, Meanings, Note, ReadError, ReadOptions, Reason, Setting};

/// Number of rows examined to classify the columns.
const SAMPLE_ROWS: usize = 300;
/// Most voters or lines listed in a note.
const MAX_ITEMS_IN_NOTE: usize = 5;

/// Reads delimited text.
pub(super) fn read_text(input: &mut Input<'_>, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let sheet = &mut Sheet::of_text(input)?;
    let plan = plan_for(sheet, options, meanings)?;
    read(sheet, &plan, options, meanings)
}

fn read(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let format = if meanings.are_answers { Format::CsvAnswersPerCandidate } else { plan.format(options) };
    let file = read_by(sheet, plan, options, meanings).map_err(|error| error.with_format(format))?;
    if options.candidates.is_empty() {
        // The names in cells have been checked, but not those in headings.
        for name in &file.candidates {
            super::names::check_not_an_error(name, plan.head_line).map_err(|error| error.with_format(format))?;
        }
    }
    Ok(file)
}

fn plan_for(sheet: &mut Sheet<'_, '_>, options: &ReadOptions, meanings: &Meanings) -> Result<Plan, ReadError> {
    let mut first = Vec::with_capacity(SAMPLE_ROWS);
    sheet.rows(&mut |row| {
        first.push(row.clone());
        Ok(first.len() < SAMPLE_ROWS)
    })?;
    if first.is_empty() {
        return Err(ReadError::new(Reason::Unknown, "the file is empty", "check that it is the right file"));
    }
    plan(&first, options, meanings).map_err(ReadError::without_layout)
}

/// Whether a row of totals with this name would be taken for a summary, or refused, unless the candidates are listed.
#[cfg(feature = "reports")]
pub(crate) fn may_be_a_summary(name: &str) -> bool {
    subtotals::is_summary(name) || super::words::speaks_of_ballots(name) || super::words::speaks_of_spoiling(name)
}

fn read_by(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let mut account = Account::new(plan.headings.iter().map(String::as_str)).with_candidates(&options.candidates);
    account.use_columns(|column, _| plan.layout.uses(column) || plan.weight == Some(column));
    contests::check(sheet, plan)?;
    results::check(sheet, plan, options, &mut account)?;
    // The survey counts the names in one column, but needs every row to recognise a last one with the sums of several.
    let has_one_column = plan.layout.only_column().is_some();
    if has_one_column {
        absent::skip(sheet, plan, options, &mut account)?;
    }
    let survey = Survey::of(sheet, plan, options, &mut account)?;
    if !has_one_column {
        absent::skip(sheet, plan, options, &mut account)?;
    }
    states::note(sheet, plan, &mut account)?;
    states::note_remarks(sheet, plan, &mut account)?;
    let duplicates = vec![HashMap::new(); plan.voters.len()];
    let mut ballots = Rows { sheet, plan, survey: &survey, account: &mut account, duplicates };
    let mut file = match &plan.layout {
        Layout::Ranks(columns) => named::ranks(&mut ballots, columns, options)?,
        Layout::OneCell(column) => named::one_cell(&mut ballots, *column, options)?,
        Layout::Candidates(columns) if meanings.are_answers => yes_no::answers(&mut ballots, columns, options)?,
        Layout::Candidates(columns) => marks::candidates(&mut ballots, columns, options, meanings.best)?,
        Layout::Grid { columns, contest } => marks::grid(&mut ballots, columns, contest, options)?,
        Layout::Lines { voter, rank, candidate, score } => {
            lines::lines(&mut ballots, (*voter, *rank, *candidate, *score), options, meanings.best)?
        }
    };
    file.notes.extend(ballots.duplicate_notes());
    if options.candidates.is_empty() && options.candidate_columns.is_empty() {
        account.add_doubts(&mut file);
    }
    account.close(&mut file.notes);
    file.notes.splice(..0, plan.notes.clone());
    file.seats = file.seats.or(plan.seats);
    Ok(file)
}

impl Plan {
    /// Returns the format to report.
    fn format(&self, options: &ReadOptions) -> Format {
        match self.layout {
            Layout::Ranks(_) => Format::CsvRanks,
            Layout::Candidates(_) if options.expects_scores() => Format::CsvScores,
            Layout::Candidates(_) => Format::CsvCandidates,
            Layout::Grid { .. } => Format::CsvGrid,
            Layout::OneCell(_) => Format::CsvAnswers,
            Layout::Lines { .. } => Format::CsvLines,
        }
    }
}

/// The rows that are ballots.
struct Rows<'a, 's, 'f> {
    sheet: &'a mut Sheet<'s, 'f>,
    plan: &'a Plan,
    survey: &'a Survey,
    account: &'a mut Account,
    /// Per id column, the lines of each duplicate voter.
    duplicates: Vec<HashMap<String, Vec<u64>>>,
}

impl Rows<'_, '_, '_> {
    /// Calls `visit` with each row and its number of ballots.
    fn each(&mut self, visit: &mut dyn FnMut(&Row, u64) -> Result<(), ReadError>) -> Result<(), ReadError> {
        let Self { sheet, plan, survey, account, duplicates } = self;
        let width = plan.headings.len();
        // A number of votes is whole, but a voter's weight need not be.
        let mut doubtful_weights = None;
        if let Some(column) = plan.weight
            && (names_a_weight(&plan.headings[column]) || !names_votes(&plan.headings[column]))
        {
            doubtful_weights = Some(column);
        }
        let may_weigh_voters = doubtful_weights;
        let mut weightless = 0_u64;
        let mut tallies = Tallies::new(plan, survey);
        sheet.rows(&mut |row| {
            if row.line <= plan.head_line || account.is_skipped(row.line) {
                return Ok(true);
            }
            account.use_row(|column| row.cell(column).is_empty());
            if row.width() > width {
                let what = format_args!("the line has {} fields, but the header has {width}", row.width());
                return Err(
                    ReadError::new(Reason::Wrong, what, "put quotation marks around names that contain commas").at(row.line)
                );
            }
            for ((hashes, column), duplicates) in survey.duplicates.iter().zip(&plan.voters).zip(duplicates.iter_mut()) {
                if let Some(voter) =
                    voter(row.cell(*column)).filter(|voter| !hashes.is_empty() && hashes.contains(&survey.hashes.hash_one(voter)))
                {
                    duplicates.entry(voter.into_owned()).or_default().push(row.line);
                }
            }
            tallies.check(row, account)?;
            let count = plan.weight.map_or(Ok(1), |column| weight(row, column, &plan.headings))?;
            if let Some(cell) = doubtful_weights.map(|column| row.cell(column))
                && has_decimals(cell)
                && cells::whole(cell) != Some(count)
            {
                account.remark(format!("line {}: `{cell}` is read as {count}; if it has decimals, {MAKE_WHOLE}", row.line));
                doubtful_weights = None; // one note is enough
            }
            weightless += u64::from(count == 0);
            visit(row, count)?;
            Ok(true)
        })?;
        if weightless > 0
            && let Some(column) = may_weigh_voters
        {
            account.remark(format!("rows that count for nothing, because `{}` is 0: {weightless}", plan.headings[column]));
        }
        Ok(())
    }

    /// Returns notes on duplicate voters. All their ballots count: only the organiser knows whether one replaces another.
    fn duplicate_notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for (voters, column) in self.duplicates.iter().zip(&self.plan.voters) {
            let mut repeated: Vec<(u64, &str)> = Vec::new();
            for (voter, lines) in voters {
                if let [first, _, ..] = lines.as_slice() {
                    repeated.push((*first, voter));
                }
            }
            repeated.sort_unstable();
            let heading = &self.plan.headings[*column];
            notes.extend(repeated.iter().take(MAX_ITEMS_IN_NOTE).map(|(_, voter)| {
                let lines = &voters[*voter];
                let shown: Vec<String> = lines.iter().take(MAX_ITEMS_IN_NOTE).map(u64::to_string).collect();
                let more = if lines.len() > MAX_ITEMS_IN_NOTE { " …" } else { "" };
                Note(format!(
                    "{heading} {voter} appears more than once, and counts {} times: lines {}{more}",
                    lines.len(),
                    shown.join(", ")
                ))
            }));
            if let Some(more) = repeated.len().checked_sub(MAX_ITEMS_IN_NOTE).filter(|more| *more > 0) {
                notes.push(Note(format!("{heading}: {more} others appear more than once")));
            }
        }
        notes
    }
}

fn weight(row: &Row, column: usize, headings: &[String]) -> Result<u64, ReadError> {
    let cell = row.cell(column);
    let field = column + 1;
    match cells::ballots(cell) {
        Ok(Some(number)) => Ok(number),
        Ok(None) => {
            let what = format!("field {field}: `{}` is not a number of ballots", crate::blt::clip(cell));
            let advice = if has_decimals(cell) {
                MAKE_WHOLE.to_owned()
            } else if cell.contains(['%', '/']) {
                "write each weight as a whole number, without `%` or a denominator".to_owned()
            } else if !cell.contains(char::is_numeric) {
                format!(
                    "give each vote a file of its own, without titles or other tables; otherwise correct it, or say which column \
                     has it, if not `{}`",
                    headings[column]
                )
            } else {
                format!("correct it, or say which column has it, if not `{}`", headings[column])
            };
            Err(ReadError::ambiguous(Setting::WeightColumn, what, advice).with_choices(headings).at(row.line))
        }
        Err(()) => {
            let what = format!("field {field}: `{cell}` is ambiguous: its separator could mark thousands or decimals");
            let advice = format!("write numbers without thousands separators, or {MAKE_WHOLE}");
            Err(ReadError::new(Reason::Wrong, what, advice).at(row.line))
        }
    }
}
