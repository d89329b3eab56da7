//! Values of labels that are not published, because the limits are only about other values.
//!
//! Such a value is replaced by what it is not: `≠ acme`. That shows that the candidate was not overlooked. It also shows when a later
//! rule asks for more than is still known.

use super::{Bylaws, Flaw, Labelled, TieStep};
use crate::english::message;

const NOT: &str = "≠ ";

/// Returns the stand-in for a value that is none of these.
#[must_use]
pub fn none_of(values: &[&str]) -> String {
    let parts: Vec<String> = values.iter().map(|value| format!("{NOT}{}", value.to_lowercase())).collect();
    parts.join(" ")
}

/// Whether a value is such a stand-in.
#[must_use]
pub fn is_omitted(value: &str) -> bool {
    value.starts_with(NOT)
}

/// Whether a candidate's value was omitted, and may have been this one. Without a value, whether it was omitted at all.
#[must_use]
pub fn leaves_open(candidate: &Labelled, label: &str, value: Option<&str>) -> bool {
    let Some(own) = candidate.get(label) else { return false };
    if !is_omitted(own) {
        return false;
    }
    let Some(value) = value else { return true };
    let ruled_out = format!("{NOT}{} {NOT}", value.to_lowercase());
    !format!("{own} {NOT}").contains(&ruled_out)
}

/// Refuses a rule that would pass over candidates because their values were omitted.
///
/// # Errors
/// A [`Flaw`] that names the first such rule and candidate.
pub fn check_omitted(bylaws: &Bylaws) -> Result<(), Flaw> {
    for (at, limit) in bylaws.limits.iter().enumerate() {
        check_known(bylaws, &limit.label, limit.value.as_deref(), &format!("limits[{at}]"))?;
    }
    for (at, condition) in bylaws.conditions.iter().enumerate() {
        for item in condition.only.iter().chain(&condition.except) {
            if let Some((label, value)) = item.split_once('=') {
                check_known(bylaws, label, Some(value), &format!("conditions[{at}]"))?;
            }
        }
    }
    for (at, step) in bylaws.ties.iter().enumerate() {
        if let TieStep::Lowest(label) = step {
            check_known(bylaws, label, None, &format!("ties[{at}]"))?;
        }
    }
    if let Some(lists) = &bylaws.lists {
        check_known(bylaws, &lists.label, None, "lists.label")?;
    }
    Ok(())
}

fn check_known(bylaws: &Bylaws, label: &str, value: Option<&str>, field: &str) -> Result<(), Flaw> {
    match bylaws.candidates.iter().find(|candidate| leaves_open(candidate, label, value)) {
        Some(candidate) => Err(Flaw::of(field, message!("flaw-omitted-values").with("label", label).with("name", &candidate.name))),
        None => Ok(()),
    }
}
