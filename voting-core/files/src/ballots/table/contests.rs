//! Refuses a table whose rows belong to several contests or rounds. Added up, they would elect somebody who has won none.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use indexmap::IndexMap;

use super::people::headings::MAX_COLUMNS;
use super::people::headings::names_a_place;
use super::plan::{Layout, Plan};
use super::sheet::Sheet;
use super::subtotals::is_summary;
use super::survey;
use super::totals::names_votes;
use super::vocabulary::{folded, rank_in_words};
use crate::ballots::words::non_vote;
use crate::ballots::{Advice, ReadError, Reason};
use crate::blt::clip;

/// Headings of a column that says which vote a row belongs to.
const CONTESTS: [&str; 14] = [
    "contest",
    "contest id",
    "contest name",
    "election",
    "round",
    "round number",
    "ballot round",
    "voting round",
    "wahlgang",
    "runde",
    "scrutin",
    "tour",
    "ronda",
    "vuelta",
];
/// Such headings that may also say something about a voter, such as where they work.
const CONTESTS_OR_DETAILS: [&str; 10] =
    ["office", "position", "race", "question", "motion", "amt", "frage", "poste", "cargo", "pregunta"];
/// Words in the heading of a column that identifies people, rather than rows or ballots.
const PEOPLE: [&str; 9] = ["voter", "member", "name", "email", "mail", "user", "username", "mitglied", "wähler"];

/// Whether a heading may announce contests or rounds.
pub(super) fn names_a_contest(heading: &str) -> bool {
    let text = folded(heading);
    CONTESTS.contains(&text.as_str()) || CONTESTS_OR_DETAILS.contains(&text.as_str())
}

/// Whether a cell has a number or a place, such as `1.`, `=3` or `2nd`, rather than words.
pub(super) fn is_a_place(cell: &str) -> bool {
    rank_in_words(cell).is_some() || (cell.contains(char::is_numeric) && cell.matches(char::is_alphabetic).count() < 3)
}

/// The first two contests that a column names, by their folded names, each with its spelling and line.
#[derive(Default)]
pub(super) struct Contests {
    found: IndexMap<String, (String, u64)>,
    /// Whether a number is a place on a list, rather than a round.
    has_places: bool,
}

impl Contests {
    pub(super) fn under(heading: &str) -> Self {
        Self { has_places: folded(heading) == "position", ..Self::default() }
    }

    pub(super) fn add(&mut self, cell: &str, line: u64) {
        if self.found.len() == 2 || (self.has_places && is_a_place(cell)) {
            return;
        }
        if cell.contains(char::is_alphanumeric) && !is_summary(cell) && non_vote(cell).is_none() {
            self.found.entry(folded(cell)).or_insert_with(|| (clip(cell), line));
        }
    }

    /// Adds a value, whatever it says.
    pub(super) fn insert(&mut self, cell: &str, line: u64) {
        self.found.entry(cell.to_owned()).or_insert_with(|| (clip(cell), line));
    }

    /// Returns the error for the column, if it names more than one.
    pub(super) fn refusal(&self, heading: &str) -> Option<ReadError> {
        let advice = "put the rows of each in a file of their own, or rename the column to `station` if they are all one vote";
        self.error(heading, "so separate votes may be added up", Reason::Wrong, advice.into())
    }

    /// Returns an error that names both, if there are two.
    pub(super) fn error(&self, heading: &str, consequence: &str, reason: Reason, advice: Advice) -> Option<ReadError> {
        let (_, (first, _)) = self.found.get_index(0)?;
        let (_, (second, line)) = self.found.get_index(1)?;
        let column = if heading.is_empty() { "a column".to_owned() } else { format!("the column `{}`", clip(heading)) };
        let what = format!("{column} has both `{first}` and `{second}`, {consequence}");
        Some(ReadError::new(reason, what, advice).at(*line))
    }
}

/// Refuses the table if a column that is not counted names several contests.
pub(super) fn check(sheet: &mut Sheet<'_, '_>, plan: &Plan) -> Result<(), ReadError> {
    for (column, heading) in plan.headings.iter().enumerate() {
        if names_a_contest(heading) && !plan.layout.uses(column) && plan.weight != Some(column) {
            check_column(sheet, plan, column)?;
        }
    }
    // Where a ballot has several rows, its voter repeats anyway.
    let Some(voter) = voter_column(plan).filter(|_| !matches!(plan.layout, Layout::Lines { .. })) else { return Ok(()) };
    if second_votes(sheet, plan, voter, None)?.is_none() {
        return Ok(());
    }
    for (column, heading) in plan.headings.iter().enumerate().take(MAX_COLUMNS) {
        if !plan.layout.uses(column)
            && plan.weight != Some(column)
            && !names_a_place(heading)
            && !names_votes(heading)
            && let Some(refusal) = second_votes(sheet, plan, voter, Some(column))?.and_then(|found| found.refusal(heading))
        {
            return Err(refusal);
        }
    }
    Ok(())
}

/// Finds out whether many voters vote again, under another value of `column` that they share. A few may do so by mistake, and a
/// time or a serial number is not shared. Without a column, every second vote counts.
fn second_votes(
    sheet: &mut Sheet<'_, '_>,
    plan: &Plan,
    voter: usize,
    column: Option<usize>,
) -> Result<Option<Contests>, ReadError> {
    let hashes = RandomState::new();
    let mut voters = HashSet::new();
    let mut values = HashSet::new();
    let mut pairs = HashSet::new();
    let mut contests = Contests::default();
    let mut rows = 0;
    sheet.rows(&mut |row| {
        if row.line > plan.head_line && !plan.is_repeated_in(row) && survey::voter(row.cell(voter)).is_some() {
            let voter = hashes.hash_one(row.cell(voter));
            rows += 1;
            voters.insert(voter);
            if let Some(cell) = column.map(|column| row.cell(column)) {
                let value = hashes.hash_one(cell);
                values.insert(value);
                pairs.insert(hashes.hash_one((voter, value)));
                contests.add(cell, row.line);
            }
        }
        Ok(true)
    })?;
    let again = rows - voters.len();
    // Somebody who enters the ballots of many others repeats the values too.
    let is_explained = column.is_none() || (4 * (rows - pairs.len()) < again && 2 * values.len() <= rows);
    Ok((again > 1 && 4 * again >= rows && is_explained).then_some(contests))
}

fn check_column(sheet: &mut Sheet<'_, '_>, plan: &Plan, column: usize) -> Result<(), ReadError> {
    let heading = &plan.headings[column];
    let may_be_detail = CONTESTS_OR_DETAILS.contains(&folded(heading).as_str());
    let voter = if may_be_detail { voter_column(plan) } else { None };
    // It describes the voters if they all have the same candidates before them, or if nobody has voted under two of its values.
    let mut is_detail = voter.is_some() || (may_be_detail && matches!(plan.layout, Layout::Candidates(_) | Layout::Grid { .. }));
    let hashes = RandomState::new();
    let mut by_voter = HashMap::new();
    let mut contests = Contests::under(heading);
    sheet.rows(&mut |row| {
        let has_vote = row.cells().enumerate().any(|(at, cell)| !cell.is_empty() && plan.layout.uses(at));
        if row.line <= plan.head_line || plan.is_repeated_in(row) || !has_vote {
            return Ok(true);
        }
        contests.add(row.cell(column), row.line);
        if is_detail && let Some(voter) = voter {
            let value = hashes.hash_one(folded(row.cell(column)));
            let earlier = by_voter.insert(hashes.hash_one(row.cell(voter)), value);
            is_detail = earlier.is_none_or(|earlier| earlier == value);
        }
        Ok(true)
    })?;
    if is_detail {
        return Ok(());
    }
    contests.refusal(heading).map_or(Ok(()), Err)
}

/// Returns the column that says who has voted.
fn voter_column(plan: &Plan) -> Option<usize> {
    if let Layout::Lines { voter, .. } = plan.layout {
        return voter;
    }
    plan.headings.iter().enumerate().position(|(column, heading)| {
        let text = folded(heading);
        // In a table of totals, a name is a candidate's.
        let is_a_name = matches!(text.as_str(), "name" | "your name" | "full name" | "voter name") && plan.votes.is_none();
        let is_a_person = text.split(' ').any(|word| PEOPLE.contains(&word));
        is_a_person && !plan.layout.uses(column) && (is_a_name || plan.voters.contains(&column))
    })
}
