//! Notices a teller's own tally below the ballots. Its rows would be counted as further ballots.

use std::collections::HashSet;

use super::account::Account;
use super::cells::whole;
use super::plan::Plan;
use super::sheet::{Row, name_and_number};
use super::survey::Survey;
use super::vocabulary::{VOTES, folded};
use crate::ballots::{ReadError, Reason};
use crate::blt::clip;

/// A choice that stands where a voter would, and the number beside it or in the same cell.
struct Total<'r> {
    name: &'r str,
    number: &'r str,
    /// A number in an unread column may also be that of a member who stands for election, and has left their own ballot blank.
    is_clear: bool,
}

/// Whether a cell is one such as `12`, `12 votes` or `40%`.
fn is_a_count(cell: &str) -> bool {
    if !cell.starts_with(|first: char| first.is_ascii_digit()) {
        return false;
    }
    let is_votes = |word: &str| word == "vote" || VOTES.contains(&word);
    whole(cell).is_some() || cell.ends_with('%') || cell.split_once(' ').is_some_and(|(_, word)| is_votes(&folded(word)))
}

/// What the rows above have shown.
pub(super) struct Tallies<'a> {
    plan: &'a Plan,
    /// The words that ballots have in place of a candidate, folded.
    choices: HashSet<String>,
    /// The column of voters, until it has prompted a note.
    ids: Option<usize>,
    has_ids: bool,
    has_numbers: bool,
    has_words: bool,
    /// The line of the first row that is noted as a total.
    noted_total: Option<u64>,
}

impl<'a> Tallies<'a> {
    pub(super) fn new(plan: &'a Plan, survey: &Survey) -> Self {
        let mut tallies = Self {
            plan,
            choices: HashSet::new(),
            ids: None,
            has_ids: false,
            has_numbers: false,
            has_words: false,
            noted_total: None,
        };
        // With a column of votes, the whole table may be a tally.
        if plan.weight.is_none() {
            tallies.ids = plan.voters.first().copied();
            tallies.choices =
                survey.texts.keys().filter(|text| text.contains(char::is_alphabetic)).map(|text| folded(text)).collect();
        }
        tallies
    }

    /// Refuses a row that is clearly part of a tally, and notes the first one that may be.
    pub(super) fn check(&mut self, row: &Row, account: &mut Account) -> Result<(), ReadError> {
        if let Some(Total { name, number, is_clear }) = self.total_in(row) {
            let what = format!("`{}` with `{}` looks like a total", clip(name), clip(number));
            if is_clear {
                let what = format!("{what}, but would be counted as a ballot");
                let advice = "delete the tally and its title, or give it a file of its own";
                return Err(ReadError::new(Reason::Wrong, what, advice).at(row.line));
            }
            if self.noted_total.is_none() {
                account.remark(format!("line {}: {what}, but is counted as a ballot; if it is a total, delete the row", row.line));
                self.noted_total = Some(row.line);
            }
        }
        if let Some(column) = self.ids
            && let Some(doubt) = self.doubt_about(row.cell(column))
        {
            let advice = "delete any titles and tallies";
            account.remark(format!("line {}: the row is counted as a ballot, although {doubt}; {advice}", row.line));
            self.ids = None;
        }
        Ok(())
    }

    /// Returns the total that a row seems to be.
    fn total_in<'r>(&self, row: &'r Row) -> Option<Total<'r>> {
        if self.choices.is_empty() {
            return None;
        }
        let layout = &self.plan.layout;
        let mut filled = row.cells().enumerate().filter(|(_, cell)| !cell.is_empty());
        let (column, label) = filled.next()?;
        if !label.contains(char::is_alphabetic) || layout.uses(column) {
            return None;
        }
        let second = filled.next();
        let (name, number) = match second {
            Some((_, number)) => (label, number),
            None => name_and_number(label)?,
        };
        if !is_a_count(number) || !self.choices.contains(&folded(name)) {
            return None;
        }
        if filled.any(|(column, cell)| cell.contains(char::is_alphabetic) && layout.uses(column)) {
            return None;
        }
        Some(Total { name, number, is_clear: second.is_none_or(|(column, _)| layout.uses(column)) })
    }

    /// Says how a voter's id is unlike those above it.
    fn doubt_about(&mut self, id: &str) -> Option<String> {
        let is_a_word = id.contains(char::is_alphabetic) && !id.contains(char::is_numeric);
        if id.is_empty() && self.has_ids {
            return Some("it names no voter, unlike those above it".to_owned());
        }
        if is_a_word && self.has_numbers && !self.has_words {
            return Some(format!("`{}` is no number like those above it", clip(id)));
        }
        self.has_ids |= !id.is_empty();
        self.has_numbers |= whole(id).is_some();
        self.has_words |= is_a_word;
        None
    }
}
