//! What the uploader should know about a list, although it does not stop the import.
//!
//! Each module looks for one family of things. None may raise a warning on a clean list.

mod columns;
mod dates;
mod facts;
mod finding;
mod people;
mod rows;
mod standing;
mod statuses;
mod weights;

pub(super) use facts::{Facts, caption};
pub(super) use finding::Finding;
pub(super) use standing::is_about_former_members;
pub(super) use statuses::status_columns;

/// Returns all findings, the warnings first.
pub(super) fn gather(facts: &Facts<'_>) -> Vec<Finding> {
    let families: [fn(&Facts<'_>) -> Vec<Finding>; 6] =
        [rows::find, standing::find, statuses::find, people::find, weights::find, columns::find];
    let mut findings: Vec<Finding> = families.iter().flat_map(|find| find(facts)).collect();
    findings.sort_by_key(|finding| !finding.kind.is_warning());
    findings
}
