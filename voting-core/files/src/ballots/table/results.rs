//! Checks every row of a table that has one name and a number of votes in each.

use std::collections::HashMap;

use super::account::Account;
use super::entry::{Entry, MAX_LABELS};
use super::people::{are_parts_of_a_name, check_has_list, names_a_family, names_a_list, names_a_person};
use super::plan::Plan;
use super::sheet::Sheet;
use super::subtotals::Subtotals;
use super::vocabulary::{Heading, folded, is_figure, names_a_weight};
use super::{repeats, totals};
use crate::ballots::{ReadError, ReadOptions, Reason};
use crate::blt::clip;

/// Skips the rows that add up others, and refuses what would lose or merge votes. Other tables pass unread.
pub(super) fn check(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, account: &mut Account) -> Result<(), ReadError> {
    let (Some(column), Some(weight)) = (plan.layout.only_column(), plan.weight) else { return Ok(()) };
    let headings: Vec<&str> = plan.headings.iter().map(String::as_str).collect();
    if matches!(Heading::of(headings[column]), Heading::Rank { .. }) {
        return Ok(()); // these are ballots, which an export may write for options of any name
    }
    if let Some((_, refusal)) = plan.votes.as_ref().and_then(|votes| votes.refusals(&headings).next()) {
        return Err(refusal.at(plan.head_line));
    }
    // Where only the lists are counted, their subtotals may stand among the people.
    let mut person = None;
    if names_a_list(headings[column]) {
        person = headings.iter().position(|heading| names_a_person(heading));
        person = person.or_else(|| headings.iter().position(|heading| names_a_family(heading)));
    }
    let given = headings.iter().position(|heading| are_parts_of_a_name(heading, headings[column]));
    // Beside votes, a plain `id` numbers the candidates.
    let are_voters = names_a_weight(headings[weight]) || plan.voters.iter().any(|voter| folded(headings[*voter]) != "id");
    let mut voters = plan.voters.clone();
    if names_a_weight(headings[weight]) {
        voters.extend(headings.iter().position(|heading| folded(heading) == "name").filter(|name| *name != column));
    }
    let mut on_no_list = Vec::new();
    let mut given_names = HashMap::new();
    let mut subtotals = Subtotals::new(person.is_some(), !options.candidates.is_empty()).under(headings[column]);
    sheet.rows(&mut |row| {
        if row.line <= plan.head_line || plan.is_repeated_in(row) {
            return Ok(true);
        }
        if row.line == plan.head_line + 1 && totals::is_row_of_units(row.cell(weight), row.cells()) {
            account.skip_row(row.line);
            return Ok(true);
        }
        let counted = row.cell(column);
        let has_voter = are_voters && voters.iter().any(|column| !row.cell(*column).is_empty());
        let (name, list) = match person {
            Some(person) if !has_voter => (row.cell(person), counted),
            _ => (counted, ""),
        };
        // Beside a name, the first cell may be a voter's.
        let is_other = column != 0 && person != Some(0) && (counted.is_empty() || voters.is_empty());
        let other = if is_other { row.cell(0) } else { "" };
        // `Average` is a statistic at the start of a row, and an answer anywhere else.
        let is_an_answer = is_figure(counted) && row.cells().find(|cell| !cell.is_empty()) != Some(counted);
        let votes = totals::votes(row.cell(weight)).unwrap_or(0);
        if !is_an_answer {
            subtotals.add(&Entry { line: row.line, name, list, other, votes, has_voter }, account)?;
        }
        if account.is_skipped(row.line) {
            return Ok(true);
        }
        if person.is_some() && !has_voter && on_no_list.len() <= MAX_LABELS {
            on_no_list.extend(check_has_list(row.line, name, list, votes).err());
        }
        // The total was chosen by the first rows alone.
        if let Some(votes) = &plan.votes {
            totals::check_total(row, votes, &plan.headings)?;
        }
        // `Nombre` is also French for a number.
        if let Some(given) = given.map(|given| folded(row.cell(given))).filter(|given| given.contains(char::is_alphabetic))
            && given_names.len() < MAX_LABELS
            && given_names.insert(folded(name), given.clone()).is_some_and(|other| other != given)
        {
            let what = format_args!("several people are called `{}`, and their votes would be added up", clip(name));
            return Err(ReadError::new(Reason::Wrong, what, "write each whole name in one column").at(row.line));
        }
        Ok(true)
    })?;
    subtotals.settle(account)?;
    // Only now is it known which of these rows are totals.
    for refusal in on_no_list {
        if !refusal.line.is_some_and(|line| account.is_skipped(line)) {
            return Err(refusal);
        }
    }
    // Where rows have a number of votes, `Ballot` may number the rounds.
    let is_a_voter = |heading: String| heading != "id" && (!heading.starts_with("ballot") || heading.ends_with("id"));
    if names_a_weight(headings[weight]) || plan.voters.iter().any(|voter| is_a_voter(folded(headings[*voter]))) {
        return Ok(());
    }
    repeats::check(sheet, plan, (column, weight), person.is_some(), options, account)
}
