//! Refuses a name that has several totals, unless another column tells its rows apart. It may be a row pasted twice, or a namesake.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use super::account::Account;
use super::groups::Groups;
use super::people::headings::may_explain;
use super::people::{names_a_list, names_a_person};
use super::plan::Plan;
use super::sheet::Sheet;
use super::subtotals::MAX_LABELS;
use super::totals::{self, VOTES, names_votes};
use super::vocabulary::folded;
use crate::ballots::names::key;
use crate::ballots::words::non_vote;
use crate::ballots::{ReadError, ReadOptions, Reason};
use crate::blt::clip;

/// Checks the rows that are counted. `column` has their names, and `weight` their votes.
pub(super) fn check(
    sheet: &mut Sheet<'_, '_>,
    plan: &Plan,
    (column, weight): (usize, usize),
    options: &ReadOptions,
    account: &mut Account,
) -> Result<(), ReadError> {
    let heading = &plan.headings[column];
    let are_lists = names_a_list(heading);
    // Like `vote,count`, `option,count` may head ballots of which several are alike.
    let has_votes = folded(&plan.headings[weight]).split(' ').any(|word| VOTES.contains(&word));
    let are_people = names_a_person(heading) && (has_votes || folded(heading) != "option");
    if !are_lists && !are_people {
        return Ok(());
    }
    let headings: Vec<&str> = plan.headings.iter().map(String::as_str).collect();
    let is_other =
        |at: &usize| *at != column && *at != weight && !names_votes(headings[*at]) && may_explain(headings[*at], are_lists);
    let others: Vec<usize> = (0..plan.headings.len()).filter(is_other).collect();
    let mut place = vec![String::new(); others.len()];
    // The tables of several polling stations may follow each other, each with its headings.
    let mut table = 0_u64;
    let hashes = RandomState::new();
    let mut seen = HashSet::new();
    let mut rows_by_name = HashMap::<String, u64>::new();
    let mut repeat = None;
    let mut are_single_ballots = true;
    let mut groups = if options.candidates.is_empty() { Groups::of(&headings, &[column, weight]) } else { Vec::new() };
    sheet.rows(&mut |row| {
        if row.line <= plan.head_line || plan.is_repeated_in(row) {
            table += 1;
            return Ok(true);
        }
        // A station may be named only in its first row.
        for (value, at) in place.iter_mut().zip(&others) {
            if !row.cell(*at).is_empty() {
                row.cell(*at).clone_into(value);
            }
        }
        let name = row.cell(column);
        let is_counted = if options.candidates.is_empty() { non_vote(name).is_none() } else { account.is_listed(name) };
        if !is_counted || !name.contains(char::is_alphanumeric) || account.is_skipped(row.line) {
            return Ok(true);
        }
        let votes = totals::votes(row.cell(weight)).unwrap_or(0);
        are_single_ballots &= votes <= 1;
        for groups in &mut groups {
            groups.add(row.cell(groups.column), row.line, name, name, votes);
        }
        let spelling = key(name);
        if votes > 0 && repeat.is_none() && !seen.insert(hashes.hash_one((&spelling, table, &place))) {
            repeat = Some((row.line, clip(name)));
        }
        if rows_by_name.len() < MAX_LABELS {
            *rows_by_name.entry(spelling).or_default() += 1;
        }
        Ok(true)
    })?;
    if are_single_ballots {
        return Ok(());
    }
    if let Some(refusal) = groups.iter().find_map(|groups| groups.refusal(headings[groups.column])) {
        return Err(refusal);
    }
    let Some((line, name)) = repeat else { return Ok(()) };
    // Lists have no namesakes, and a slip would not repeat them all equally often.
    if are_lists && rows_by_name.values().min() == rows_by_name.values().max() {
        account.remark("each list has several rows, which are added up".to_owned());
        return Ok(());
    }
    let what = format!("`{name}` already has a row, and no other column tells the two apart");
    let advice = "delete the row if it is a copy, give namesakes different names, or add a column such as `station`";
    Err(ReadError::new(Reason::Wrong, what, advice).at(line))
}
