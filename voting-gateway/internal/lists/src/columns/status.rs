//! The values of a column, and what the uploader has said of those in a status column.

use std::collections::HashMap;

use voting_api::ValueCount;

use super::grid::Record;
use super::words::folded;

/// A column with more values than this is no category to filter by.
const MAX_VALUES: usize = 50;

/// A column that may tell who can vote.
#[derive(Debug, Clone)]
pub(super) struct Status {
    pub(super) column: usize,
    /// Each value, the most frequent first, with whether it may vote. That is `None` until a filter names it.
    pub(super) values: Vec<(Option<bool>, ValueCount)>,
    /// Whether the rows with a value that no filter names are read.
    pub(super) others_pass: bool,
}

impl Status {
    /// Whether the uploader has said that this value may vote.
    pub(super) fn allows(&self, cell: &str) -> bool {
        self.values.iter().any(|(answer, count)| *answer == Some(true) && folded(&count.value) == folded(cell))
    }
}

/// Counts the values of a column as a filter would tell them apart, the most frequent first. Returns `None` if there are too many.
pub(super) fn count_values<'a>(rows: impl Iterator<Item = Record<'a>>, column: usize) -> Option<Vec<ValueCount>> {
    let mut counts = HashMap::new();
    for row in rows.filter(|row| row.has(column)) {
        let cell = row.cell(column);
        counts.entry(folded(cell)).or_insert_with(|| ValueCount { value: cell.to_owned(), rows: 0 }).rows += 1;
        if counts.len() > MAX_VALUES {
            return None;
        }
    }
    let mut values: Vec<ValueCount> = counts.into_values().collect();
    values.sort_by(|one, other| other.rows.cmp(&one.rows).then_with(|| one.value.cmp(&other.value)));
    Some(values)
}
