//! The first pass over a table. It finds the spellings of names, rows that are not ballots, duplicate voters and doubtful
//! columns.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use voting_count::{BallotForm, CountMethodId, MAX_OPTIONS};

use super::account::Account;
use super::cells::{Mark, identity, mark};
use super::direction::Direction;
use super::plan::{Column, Layout, Plan};
use super::sheet::{Row, Sheet};
use super::signs::Signs;
use super::sums::Sums;
use super::ticks::Ticks;
use super::totals::votes;
use super::vocabulary::{is_figure, is_summary_label, may_be_a_name, names_a_weight};
use crate::ballots::{Advice, Best, ReadError, ReadOptions, Reason, Setting};
use crate::blt::clip;

/// Most distinct texts in cells that name candidates.
const MAX_TEXTS: usize = 50 * MAX_OPTIONS;

/// The findings of the first pass.
#[derive(Debug, Default)]
pub(super) struct Survey {
    /// For each distinct cell that names candidates, its number of ballots and its first line.
    pub(super) texts: HashMap<Box<str>, (u64, u64)>,
    /// Per id column, the hashes of duplicate voters.
    pub(super) duplicates: Vec<HashSet<u64>>,
    pub(super) hashes: RandomState,
    /// For [`Layout::Lines`], whether any ballot's rows are not adjacent.
    pub(super) is_scattered: bool,
    /// Cells with a 0 in columns of candidates, and rows with several of them.
    pub(super) zeros: u64,
    pub(super) rows_of_zeros: u64,
    /// Rows with numbers, but without a 1.
    pub(super) rows_without_first: u64,
    /// The kinds of value in the candidates' columns. A valid file does not have both.
    pub(super) has_ticks: bool,
    pub(super) has_numbers: bool,
    /// The highest number in the columns of candidates.
    pub(super) highest: u64,
    /// Whether every row has consecutive ranks from 1: without the doubtful columns, and with them.
    pub(super) is_consecutive_without_doubtful: bool,
    pub(super) is_consecutive_with_doubtful: bool,
    /// The only column whose removal makes the ranks of every row consecutive, if they are not already.
    pub(super) extra_column: Option<usize>,
    /// The number of rows with a column per candidate.
    pub(super) rows: u64,
    pub(super) direction: Direction,
    pub(super) ticks: Ticks,
    pub(super) signs: Signs,
}

impl Survey {
    /// Also records in the account the rows that are no ballots.
    pub(super) fn of(
        sheet: &mut Sheet<'_, '_>,
        plan: &Plan,
        options: &ReadOptions,
        account: &mut Account,
    ) -> Result<Self, ReadError> {
        let (survey, sum_line) = Self::scan(sheet, plan, options, account)?;
        let Some(line) = sum_line else { return Ok(survey) };
        // Sums are neither ranks nor ticks, so they have distorted the findings.
        account.skip_row(line);
        Ok(Self::scan(sheet, plan, options, account)?.0)
    }

    /// Surveys the rows that are not skipped. Also returns the line of the last row, if that holds the sums of the others.
    fn scan(
        sheet: &mut Sheet<'_, '_>,
        plan: &Plan,
        options: &ReadOptions,
        account: &mut Account,
    ) -> Result<(Self, Option<u64>), ReadError> {
        let mut survey = Self { is_consecutive_with_doubtful: true, is_consecutive_without_doubtful: true, ..Self::default() };
        let mut voters: Vec<Vec<u64>> = vec![Vec::new(); plan.voters.len()];
        let (mut sums, mut ranks) = (Sums::new(plan), Ranks::default());
        // For `Layout::Lines`, the voter's hash for each run of adjacent rows.
        let mut begins: Vec<u64> = Vec::new();
        let counts = plan.weight.filter(|column| !names_a_weight(&plan.headings[*column]));
        sheet.rows(&mut |row| {
            if row.line <= plan.head_line {
                return Ok(true);
            }
            if account.is_skipped(row.line) || plan.is_repeated_in(row) || survey.is_summary(row, plan, options, account)? {
                account.skip_row(row.line);
                return Ok(true);
            }
            for (hashes, column) in voters.iter_mut().zip(&plan.voters) {
                if let Some(voter) = voter(row.cell(*column)) {
                    hashes.push(survey.hashes.hash_one(voter));
                }
            }
            if let Layout::Lines { voter: Some(column), .. } = plan.layout {
                let voter = survey.hashes.hash_one(identity(row.cell(column)));
                if begins.last() != Some(&voter) {
                    begins.push(voter);
                }
            }
            let ballots = counts.and_then(|column| votes(row.cell(column))).unwrap_or(1);
            survey.visit(row, ballots, &plan.layout, &mut ranks)?;
            sums.add(row);
            Ok(true)
        })?;
        survey.is_scattered = !repeated(begins).is_empty();
        survey.duplicates = voters.into_iter().map(repeated).collect();
        survey.extra_column = ranks.extra_column();
        Ok((survey, sums.last_is_sum()))
    }

    /// Whether a row begins with a word such as `Total`, and is no ballot. It is refused if it could be either.
    fn is_summary(&self, row: &Row, plan: &Plan, options: &ReadOptions, account: &Account) -> Result<bool, ReadError> {
        let Some((at, label)) = row.cells().enumerate().find(|(_, cell)| !cell.is_empty()) else { return Ok(false) };
        if !is_summary_label(label) || account.is_listed(label) {
            return Ok(false);
        }
        if !may_be_a_name(label) {
            return Ok(true);
        }
        let has_figure = |cell: &str| cell.contains(|c: char| c.is_ascii_digit());
        let mut votes = row.cells().enumerate().filter(|(column, cell)| plan.layout.uses(*column) && !cell.is_empty());
        let Layout::Candidates(columns) = &plan.layout else {
            if !plan.layout.uses(at) || matches!(plan.layout, Layout::Lines { .. }) {
                return Ok(votes.all(|(column, cell)| column == at || has_figure(cell)));
            }
            // It stands where a candidate would.
            if !options.candidates.is_empty() || !row.cells().any(has_figure) {
                return Ok(!options.candidates.is_empty());
            }
            let what = format!("`{}` could be a name, or a figure about the whole vote", clip(label));
            return Err(ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidatesOrCorrect).at(row.line));
        };
        let highest = if self.rows == 0 { columns.len() as u64 } else { self.highest };
        let is_mark = |cell: &str| match mark(cell) {
            Mark::Number(number) => number <= highest,
            other => other != Mark::Other,
        };
        // An average can look like a ballot, but only one word for it is also a name.
        let is_average = is_figure(label) && !label.eq_ignore_ascii_case("media");
        if plan.layout.uses(at) || is_average || !votes.all(|(_, cell)| is_mark(cell)) {
            return Ok(true);
        }
        let what = format!("`{}` could be a voter, or a summary of the other rows", clip(label));
        Err(ReadError::new(Reason::Wrong, what, "delete the row if it is a summary, or else write the voter's full name")
            .at(row.line))
    }

    fn visit(&mut self, row: &Row, ballots: u64, layout: &Layout, ranks: &mut Ranks) -> Result<(), ReadError> {
        match layout {
            Layout::Ranks(columns) => columns.iter().try_for_each(|column| self.text(row.cell(*column), row.line, ballots)),
            Layout::OneCell(column) => self.text(row.cell(*column), row.line, ballots),
            Layout::Lines { candidate, .. } => self.text(row.cell(*candidate), row.line, ballots),
            Layout::Candidates(columns) => {
                self.marks(row, columns, ranks);
                Ok(())
            }
            Layout::Grid { .. } => Ok(()),
        }
    }

    fn text(&mut self, cell: &str, line: u64, ballots: u64) -> Result<(), ReadError> {
        if let Some((sum, _)) = self.texts.get_mut(cell) {
            *sum = sum.saturating_add(ballots);
        } else if self.texts.len() < MAX_TEXTS {
            self.texts.insert(cell.into(), (ballots, line));
        } else {
            let what = format_args!("the cells have more than {MAX_TEXTS} different texts, which is too many to be candidates");
            return Err(ReadError::new(Reason::TooLarge, what, Advice::NameRankColumns).at(line));
        }
        Ok(())
    }

    fn marks(&mut self, row: &Row, columns: &[Column], ranks: &mut Ranks) {
        ranks.numbers.clear();
        let mut zeros = 0_u64;
        for (place, column) in columns.iter().enumerate() {
            let cell = row.cell(column.at);
            let mark = mark(cell);
            self.signs.visit(cell, mark);
            if self.highest <= 1 {
                self.ticks.visit(cell, mark);
            }
            match mark {
                Mark::Number(0) => zeros += 1,
                Mark::Number(number) => {
                    self.highest = self.highest.max(number);
                    ranks.numbers.push((number, place, column.is_doubtful));
                }
                Mark::Tick => self.has_ticks = true,
                _ => {}
            }
        }
        self.has_numbers |= zeros > 0 || !ranks.numbers.is_empty();
        self.zeros += zeros;
        self.rows_of_zeros += u64::from(zeros > 1);
        ranks.numbers.sort_unstable();
        self.rows += 1;
        let are_all_doubtful = columns.iter().all(|column| column.is_doubtful);
        let sure = ranks.numbers.iter().filter(|(.., is_doubtful)| are_all_doubtful || !is_doubtful);
        self.direction.visit(sure.map(|(number, ..)| *number), columns.len());
        self.rows_without_first += u64::from(ranks.numbers.first().is_some_and(|(number, ..)| *number > 1));
        self.is_consecutive_with_doubtful &= ranks.are_consecutive(|_| true);
        self.is_consecutive_without_doubtful &= ranks.are_consecutive(|is_doubtful| !is_doubtful);
        ranks.visit(columns.len());
    }
}

/// Returns the voter's id, unless the cell is empty or `anonymous`.
pub(super) fn voter(cell: &str) -> Option<Cow<'_, str>> {
    if cell.contains('@') {
        return Some(identity(cell).to_lowercase().into()); // other ids may differ only in their capitals
    }
    (!cell.is_empty() && !cell.eq_ignore_ascii_case("anonymous")).then(|| identity(cell))
}

/// Returns the hashes that occur more than once.
fn repeated(mut hashes: Vec<u64>) -> HashSet<u64> {
    hashes.sort_unstable();
    hashes.windows(2).filter(|pair| pair[0] == pair[1]).map(|pair| pair[0]).collect()
}

/// The current row's ranks, and the columns whose removal would make every row's ranks consecutive.
#[derive(Default)]
struct Ranks {
    /// Number, place of the column, and whether it is doubtful.
    numbers: Vec<(u64, usize, bool)>,
    /// Columns without which every row so far has consecutive ranks.
    dispensable: Option<Vec<usize>>,
    is_any_broken: bool,
}

impl Ranks {
    fn are_consecutive(&self, counts: impl Fn(bool) -> bool) -> bool {
        let numbers = self.numbers.iter().filter(|(.., is_doubtful)| counts(*is_doubtful));
        (1..).zip(numbers).all(|(expected, (number, ..))| expected == *number)
    }

    /// Updates the state from the current row's sorted numbers.
    fn visit(&mut self, columns: usize) {
        if self.dispensable.as_ref().is_some_and(Vec::is_empty) {
            return;
        }
        let numbers = &self.numbers;
        // A number can be removed if those before it are 1, 2, 3 … and those after it continue the sequence.
        let before = (1..).zip(numbers).take_while(|(expected, (number, ..))| expected == number).count();
        let behind = (0..numbers.len()).rev().take_while(|at| numbers[*at].0 == *at as u64).last().unwrap_or(numbers.len());
        let can_go = |at: usize| at <= before && at + 1 >= behind;
        let is_whole = before == numbers.len();
        self.is_any_broken |= !is_whole;
        let may_go = |place: &usize| match numbers.iter().position(|(_, other, _)| other == place) {
            Some(at) => can_go(at),
            None => is_whole,
        };
        match &mut self.dispensable {
            None => self.dispensable = Some((0..columns).filter(may_go).collect()),
            Some(places) => places.retain(may_go),
        }
    }

    /// Returns the column that breaks the sequence, if there is exactly one.
    fn extra_column(self) -> Option<usize> {
        match self.dispensable.as_deref() {
            Some([only]) if self.is_any_broken => Some(*only),
            _ => None,
        }
    }
}

/// The meaning of the numbers in the candidates' columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cells {
    Ranks,
    /// Ranks, with 0 for unranked.
    RanksOrZero,
    /// Ranks in which higher numbers are better.
    Reversed,
    /// 1 for a marked candidate.
    Ticks,
    Scores,
}

impl Survey {
    /// Whether the numbers are unlike ranks, and no column that is left out or may be other data explains that.
    pub(super) fn look_like_scores(&self, options: &ReadOptions) -> bool {
        let is_explained =
            !options.candidate_columns.is_empty() || self.extra_column.is_some() || self.is_consecutive_with_doubtful;
        self.direction.is_unlike_ranks() && !is_explained
    }

    /// Infers the meaning of the numbers from their values and the method.
    pub(super) fn cells(&self, options: &ReadOptions, best: Option<Best>, line: u64) -> Result<Cells, ReadError> {
        let form = options.method.map(CountMethodId::form);
        Ok(match form {
            Some(BallotForm::Scores) => Cells::Scores,
            None if best.is_none() && self.zeros > 0 && self.highest > 1 && !self.is_consecutive_with_doubtful => Cells::Scores,
            None if best.is_none() && self.look_like_scores(options) => Cells::Scores,
            _ if self.highest <= 1 => Cells::Ticks,
            _ if best == Some(Best::Highest) => Cells::Reversed,
            _ if self.zeros == 0 => Cells::Ranks,
            _ if self.rows_without_first > 0 => {
                let what = "the numbers below the candidates begin with 0 and look like scores, not like ranks";
                return Err(ReadError::ambiguous(Setting::Method, what, Advice::CountBy(CountMethodId::Score)).at(line));
            }
            _ if self.rows_of_zeros > 0 => Cells::RanksOrZero,
            _ => {
                let what = "0 is ambiguous: it could mean first place, or no rank";
                return Err(ReadError::wrong(line, what));
            }
        })
    }
}
