//! The options that stand in for nominees on the ledger, which takes no question without options.
//!
//! They are the last options of their question, and a question that waits for nominations has at least one. No model lists them,
//! and a gateway lets nobody vote on a charter that has one. This is for the gateway's crates, and may change in any release.

use voting_core::election::{Contest, MAX_OPTIONS};

/// Bundles keep a draft's history, so the name says what it is.
const NAME: &str = "(A place kept for a nominee, number ";

/// Whether an option with this name only keeps a place.
#[doc(hidden)]
#[must_use]
pub fn is_kept_place(name: &str) -> bool {
    name.starts_with(NAME)
}

/// Whether a contest waits for nominations.
#[doc(hidden)]
#[must_use]
pub fn awaits_nominations(contest: &Contest) -> bool {
    contest.options.iter().any(|option| is_kept_place(&option.name))
}

/// Whether voters may choose every option of a contest, and so also those that are added to it.
#[doc(hidden)]
#[must_use]
pub fn takes_all(contest: &Contest) -> bool {
    !contest.method.is_single_choice() && usize::from(contest.max) >= contest.options.len()
}

/// Returns the names of the places to keep beside so many `options`. Together they are more than `least`, the highest of the
/// contest's seats and limits, so that a limit cannot be mistaken for [all options](takes_all).
#[doc(hidden)]
#[must_use]
pub fn kept_places(options: usize, least: u16) -> Vec<String> {
    let places = (usize::from(least) + 1).saturating_sub(options).clamp(1, MAX_OPTIONS);
    (1..=places).map(|number| format!("{NAME}{number})")).collect()
}
