//! The account that a reader gives of a table: each column and row is used, or is named in a note.
//!
//! A column is unread until the reader says that it has used it, so one that nobody thought of is named too. What is unread or merged
//! and could change the result gets no note but a [`ReadError`]: see [`totals`](super::totals) and [`subtotals`](super::subtotals).

use std::collections::{BTreeSet, HashSet};

use super::MAX_ITEMS_IN_NOTE;
use super::vocabulary::{folded, says_absent};
use crate::ballots::answers::side;
use crate::ballots::names::differ_by_one_letter;
use crate::ballots::{BallotFile, Doubt, Note, ReadError};
use crate::blt::clip;

/// What has become of the columns and rows of one table.
#[derive(Debug, Default)]
pub(crate) struct Account {
    /// The columns that nobody has used, from 0, with their headings.
    unread: Vec<(usize, String)>,
    /// The columns without a heading in which no text has been seen. They lose nothing.
    empty: Vec<usize>,
    /// The lines with totals, repeated headings or absent members.
    skipped: BTreeSet<u64>,
    remarks: Vec<Note>,
    /// The columns that must not stay unread, each with its refusal.
    demanded: Vec<(usize, ReadError)>,
    /// The user's candidates, folded.
    listed: HashSet<String>,
    /// The names that are counted but may be no candidate's, folded.
    doubted: HashSet<String>,
}

#[cfg_attr(not(feature = "reports"), allow(dead_code, reason = "only the counter demands columns"))]
impl Account {
    pub(crate) fn new<'a>(headings: impl Iterator<Item = &'a str>) -> Self {
        let unread: Vec<(usize, String)> = headings.map(str::to_owned).enumerate().collect();
        let empty = unread.iter().filter(|(_, heading)| heading.is_empty()).map(|(column, _)| *column).collect();
        Self { unread, empty, ..Self::default() }
    }

    /// Takes the user's list of candidates. A name on it is never the label of a summary.
    pub(super) fn with_candidates(mut self, names: &[String]) -> Self {
        self.listed = names.iter().map(|name| folded(name)).collect();
        self
    }

    pub(super) fn is_listed(&self, name: &str) -> bool {
        !self.listed.is_empty() && self.listed.contains(&folded(name))
    }

    /// Whether a cell may count for a listed candidate: as a slip, a synonym, or one of several names.
    pub(super) fn may_count(&self, cell: &str) -> bool {
        let text = folded(cell);
        let words = format!(" {text} ");
        let is_meant = |name: &String| words.contains(&format!(" {name} ")) || differ_by_one_letter(&text, name);
        self.listed.contains(&text) || side(cell).is_some() || self.listed.iter().any(is_meant)
    }

    /// Records folded names that may be no candidate's.
    pub(super) fn doubt<'a>(&mut self, names: impl Iterator<Item = &'a String>) {
        self.doubted.extend(names.cloned());
    }

    /// Marks the candidates that may be figures, or people who did not vote, so that the file is counted with and without them.
    pub(super) fn add_doubts(&self, file: &mut BallotFile) {
        for (option, name) in (0..).zip(&file.candidates) {
            let is_marked = file.doubts.iter().any(|doubt| doubt.option == option);
            if !is_marked && (says_absent(name) || self.doubted.contains(&folded(name))) {
                file.doubts.push(Doubt { option, stands_usually: !says_absent(name) });
            }
        }
    }

    /// Records a column that could change the result if it stayed unread.
    pub(super) fn demand_use(&mut self, column: usize, refusal: ReadError) {
        self.demanded.push((column, refusal));
    }

    /// Refuses the table if such a column is still unread.
    pub(crate) fn check(&self) -> Result<(), ReadError> {
        let found = self.demanded.iter().find(|(column, _)| self.unread.iter().any(|(unread, _)| unread == column));
        found.map_or(Ok(()), |(_, refusal)| Err(refusal.clone()))
    }

    /// Records the columns that are used, by their index and heading.
    pub(crate) fn use_columns(&mut self, is_used: impl Fn(usize, &str) -> bool) {
        self.unread.retain(|(column, heading)| !is_used(*column, heading));
    }

    /// Records a row that is read, by which of its cells are empty.
    pub(crate) fn use_row(&mut self, is_empty: impl Fn(usize) -> bool) {
        self.empty.retain(|column| is_empty(*column));
    }

    /// Records a row that is no ballot.
    pub(super) fn skip_row(&mut self, line: u64) {
        self.skipped.insert(line);
    }

    pub(super) fn is_skipped(&self, line: u64) -> bool {
        self.skipped.contains(&line)
    }

    /// Records something that was merged or assumed.
    pub(crate) fn remark(&mut self, text: String) {
        self.remarks.push(Note(text));
    }

    /// Puts the unread columns before the reader's own notes, and everything else after them.
    pub(crate) fn close(self, notes: &mut Vec<Note>) {
        let mut columns = Vec::new();
        for (column, heading) in &self.unread {
            if !heading.is_empty() {
                columns.push(clip(heading));
            } else if !self.empty.contains(column) {
                columns.push(format!("column {}", column + 1));
            }
        }
        if !columns.is_empty() {
            notes.insert(0, Note(format!("columns that are not read: {}", columns.join(", "))));
        }
        notes.extend(self.remarks);
        if !self.skipped.is_empty() {
            let shown: Vec<String> = self.skipped.iter().take(MAX_ITEMS_IN_NOTE).map(u64::to_string).collect();
            let more = if self.skipped.len() > MAX_ITEMS_IN_NOTE { " and more" } else { "" };
            notes.push(Note(format!("rows that are not ballots: line {}{more}", shown.join(", "))));
        }
    }
}
