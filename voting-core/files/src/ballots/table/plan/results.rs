//! Tables of results: a list or candidate in each row, and their votes.

use std::collections::HashMap;

use voting_count::CountMethodId;

use super::super::people::{are_parts_of_a_name, names_a_list};
use super::super::totals::{is_summary, names_votes, votes_column};
use super::super::vocabulary::{Heading, folded};
use super::{Layout, Table};
use crate::ballots::{ReadError, Reason};
use crate::blt::clip;

impl Table<'_> {
    /// Detects a table of totals, and returns its column of names.
    pub(super) fn totals(&self) -> Option<usize> {
        let columns = || 0..self.kinds.len();
        let has_weight = self.kinds.iter().any(|kind| matches!(kind, Heading::Weight | Heading::Number | Heading::Sum))
            || self.options.weight_column.is_some();
        let named = || self.columns_of(&Heading::CandidateOfLine).filter(|column| self.stats(*column).has_texts());
        // Where lists are counted, other numbers beside them are no candidates, but polling stations or earlier results.
        if self.options.method.is_some_and(CountMethodId::is_list_method) {
            let has_votes = columns().any(|column| {
                self.stats(column).digits > 0 && (names_votes(self.name(column)) || self.options.weight_column.is_some())
            });
            if let Some(list) = named().find(|column| has_votes && names_a_list(self.name(*column))) {
                return Some(list);
            }
        }
        let texts = || {
            let is_one = |column: &usize| {
                let is_name = folded(self.name(*column)) == "name"
                    || matches!(self.kinds.get(*column), Some(Heading::Other | Heading::MaybeMetadata));
                is_name && self.stats(*column).has_texts()
            };
            let mut texts = columns().filter(is_one);
            texts.next().filter(|_| texts.next().is_none())
        };
        let has_names = named().next().is_some();
        let has_marks = columns().any(|column| {
            let has_more_votes = has_names && names_votes(self.name(column));
            matches!(self.kinds[column], Heading::Other | Heading::BareNumber(_))
                && self.stats(column).has_numbers()
                && !has_more_votes
        });
        if has_weight && !has_marks { named().next().or_else(texts) } else { None }
    }

    /// Finds the column of votes in a table of totals.
    pub(super) fn votes_of_totals(&self, layout: &Layout) -> Result<Option<usize>, ReadError> {
        let Some(names) = layout.only_column().filter(|column| self.totals() == Some(*column)) else { return Ok(None) };
        let headings: Vec<&str> = self.head.names.iter().map(String::as_str).collect();
        let rows = self.rows.iter().filter(|row| !is_summary(row.cell(names)));
        let cells: Vec<Vec<&str>> = rows.map(|row| row.cells().collect()).collect();
        votes_column(&headings, &cells).map_err(|error| error.at(self.head.line))
    }

    /// Returns the columns of votes beside `total` in a table of totals, unless the user has chosen that column.
    pub(super) fn parts_of_total(&self, layout: &Layout, total: Option<usize>) -> Vec<usize> {
        if self.options.weight_column.is_some() || layout.only_column().is_none() || layout.only_column() != self.totals() {
            return Vec::new();
        }
        let is_part = |column: &usize| total != Some(*column) && !layout.uses(*column) && names_votes(self.name(*column));
        (0..self.kinds.len()).filter(is_part).collect()
    }

    /// Refuses to add up people who share only their family name.
    pub(super) fn check_namesakes(&self, family: usize) -> Result<(), ReadError> {
        let Some(given) = (0..self.kinds.len()).find(|given| are_parts_of_a_name(self.name(*given), self.name(family))) else {
            return Ok(());
        };
        if self.stats(given).has_numbers() {
            return Ok(());
        }
        let mut seen = HashMap::new();
        for row in &self.rows {
            let name = folded(row.cell(given));
            if seen.insert(folded(row.cell(family)), name.clone()).is_some_and(|other| other != name) {
                let what =
                    format_args!("several people are called `{}`, and their votes would be added up", clip(row.cell(family)));
                return Err(ReadError::new(Reason::Wrong, what, "write each whole name in one column").at(row.line));
            }
        }
        Ok(())
    }
}
