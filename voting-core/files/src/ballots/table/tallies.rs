//! Notices a teller's own tally below the ballots. Its rows would be counted as further ballots.

use std::collections::HashSet;

use super::account::Account;
use super::cells::whole;
use super::plan::Plan;
use super::sheet::{Row, name_and_number};
use super::survey::Survey;
use super::vocabulary::folded;
use crate::ballots::{ReadError, Reason};
use crate::blt::clip;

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
}

impl<'a> Tallies<'a> {
    pub(super) fn new(plan: &'a Plan, survey: &Survey) -> Self {
        let mut tallies = Self { plan, choices: HashSet::new(), ids: None, has_ids: false, has_numbers: false, has_words: false };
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
        if let Some((name, number)) = self.total_in(row) {
            let what = format!("`{}` with `{number}` looks like a total, but would be counted as a ballot", clip(name));
            return Err(
                ReadError::new(Reason::Wrong, what, "delete the tally and its title, or give it a file of its own").at(row.line)
            );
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

    /// Returns a choice that stands where a voter would, and the number that stands where their vote would, or in the same cell.
    fn total_in<'r>(&self, row: &'r Row) -> Option<(&'r str, &'r str)> {
        let mut filled = row.cells().enumerate().filter(|(_, cell)| !cell.is_empty());
        let (column, label) = filled.next()?;
        if self.choices.is_empty() || self.plan.layout.uses(column) {
            return None;
        }
        let (name, number) = match filled.next() {
            Some((_, number)) => (label, number),
            None => name_and_number(label)?,
        };
        whole(number)?;
        let has_choice = filled.any(|(column, cell)| self.plan.layout.uses(column) && cell.contains(char::is_alphabetic));
        (!has_choice && self.choices.contains(&folded(name))).then_some((name, number))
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
