//! What a file says, in the terms of the API.

use serde_json::{Map, Value};
use voting_api::full::NewElection;
use voting_api::{MajorityRule, NewTerms};
use voting_core::count::{RequiredMajority, Thresholds};

/// The keys of a table in a file, and their values.
pub(super) type Fields = Map<String, Value>;

/// The keys of the two dates.
pub(super) const DATES: [&str; 2] = ["start_date", "end_date"];

/// The options of a motion that names none.
pub(super) const MOTION_OPTIONS: [&str; 2] = ["For", "Against"];

/// The two requests that set up a draft.
#[derive(Debug, Clone, Default)]
pub(super) struct Setup {
    pub(super) request: NewElection,
    pub(super) terms: NewTerms,
}

/// Returns the share that a named majority stands for.
pub(super) fn share_of(rule: MajorityRule) -> Option<RequiredMajority> {
    Thresholds { majority: rule.into(), quorum_percent: 0 }.required()
}

/// Returns the way to a key or an item, from the way to its table or list.
pub(super) fn below(path: &[String], step: impl ToString) -> Vec<String> {
    path.iter().cloned().chain([step.to_string()]).collect()
}
