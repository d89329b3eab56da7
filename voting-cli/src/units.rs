//! Words votes in the units of their roll.

use serde::Serialize;
use voting_client::api::{RollUnits, Scale};

/// Some output for programs, with the units of its weights beside it.
#[derive(Serialize)]
pub(crate) struct WithUnits<'a, T> {
    #[serde(flatten)]
    pub(crate) shown: &'a T,
    #[serde(flatten)]
    pub(crate) units: RollUnits,
}

/// Formats `1 vote` or `432.75 votes`.
pub(crate) fn count_votes(units: u64, scale: Scale) -> String {
    format!("{} {}", scale.format(units), if units == scale.one() { "vote" } else { "votes" })
}

/// Returns the line that belongs beside figures whose units are not known, or nothing.
pub(crate) fn doubt(units: RollUnits) -> &'static str {
    if units.is_known() {
        return "";
    }
    "The roll is no longer available. If its weights had decimals, these votes are in tenths, hundredths or smaller parts.\n"
}

/// Returns the option, after a space, with which `voting verify` shows votes in this scale.
pub(crate) fn verify_option(scale: Scale) -> String {
    if scale == Scale::WHOLE { String::new() } else { format!(" --decimals {}", scale.decimals()) }
}
