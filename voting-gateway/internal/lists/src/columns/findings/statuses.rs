//! Asks which values of a status column may vote. No list of words knows them all, so none is judged for the uploader.
//!
//! The answer is a pair of filters on the column: one keeps the values that may vote, and the other leaves out the rest. A value
//! that neither names is asked about, so an answer can be used again for the next version of the file.

use voting_api::ValueCount;

use super::facts::Facts;
use super::finding::{Finding, Kind};
use super::standing::is_status;
use crate::columns::choices::Chosen;
use crate::columns::grid::{Grid, Record, clipped};
use crate::columns::status::{Status, count_values};

/// Finds the status columns. `people` are the rows that would be read if there were no filters.
pub(in crate::columns) fn status_columns(grid: &Grid, people: &[Record<'_>], chosen: &Chosen) -> Vec<Status> {
    let has_statuses = |at: &usize| {
        let named: Vec<&str> = chosen.filter_values(*at).collect();
        is_status(&grid.columns[*at], || count_values(people.iter().copied(), *at), &named)
    };
    let columns: Vec<usize> = (0..grid.columns.len()).filter(has_statuses).collect();
    // Were one status column to filter the rows of another, a row that is new in both would be asked about in neither.
    let status = |column: &usize| {
        let rows = people.iter().copied().filter(|row| chosen.passes_filters_except(*row, &columns));
        let values = count_values(rows, *column)?.into_iter().map(|count| (chosen.answer(*column, &count.value), count));
        Some(Status { column: *column, values: values.collect(), others_pass: chosen.passes_unnamed_values(*column) })
    };
    columns.iter().filter_map(status).collect()
}

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    facts.statuses.iter().filter_map(|status| of_column(status, &facts.grid.columns[status.column].name)).collect()
}

fn of_column(status: &Status, name: &str) -> Option<Finding> {
    let with = |answer: Option<bool>| status.values.iter().filter(move |(given, _)| *given == answer).map(|(_, count)| count);
    let rows: u64 = with(None).map(|count| count.rows).sum();
    let is_untouched = status.others_pass && with(None).count() == status.values.len();
    // If all have the same status, there is nobody to tell apart.
    if status.values.is_empty() || is_untouched && status.values.len() == 1 {
        return None;
    }
    if rows == 0 {
        let answer = format!("may vote: {}; may not: {}", listed(with(Some(true))), listed(with(Some(false))));
        return Some(Finding::new(Kind::StatusesAnswered, name).with(answer));
    }
    let kind = if status.others_pass { Kind::StatusesKept } else { Kind::StatusesLeftOut };
    Some(Finding { count: rows as usize, ..Finding::new(kind, name).with(listed(with(None))) })
}

/// Names every value, with its number of rows.
fn listed<'a>(counts: impl Iterator<Item = &'a ValueCount>) -> String {
    let item = |ValueCount { value, rows }: &ValueCount| match value.as_str() {
        "" => format!("empty ({rows})"),
        value => format!("`{}` ({rows})", clipped(value)),
    };
    let items: Vec<String> = counts.map(item).collect();
    if items.is_empty() { "nobody".to_owned() } else { items.join(", ") }
}
