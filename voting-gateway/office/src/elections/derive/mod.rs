//! The one way to make a new vote from an old one: a run-off, a repeat, an amendment, a replacement, a practice or next year's copy.
//!
//! ```text
//!  the ledger ─▶ as it stands ─▶ Start ─▶ the caller's change ─▶ the new charter
//!                     └──────────────────── compared ────────────────────┴─▶ Differences
//! ```
//!
//! The differences come from comparing the two charters, so no step can forget to mention what it does.

mod afresh;
mod differences;
mod history;
mod posts;
mod question_differences;
mod sheet;
mod standing;
#[cfg(test)]
mod tests;

use voting_core::election::Charter;
use voting_core::state::ElectionState;

pub use self::differences::Differences;
pub(crate) use self::history::History;
pub(crate) use self::question_differences::listed;
pub(crate) use self::standing::carried_corrections;
pub use self::standing::standing;
use self::standing::{in_bound_words, reworded};
use crate::problem::Problem;

/// What a new charter starts from. In none of them can somebody who has withdrawn be elected.
#[derive(Clone, Copy)]
pub(crate) enum Start<'a> {
    /// The same questions and options, in their corrected words.
    Corrected,
    /// The same in the words that ballots were bound to. The ledger demands those of a meeting's vote that follows another, so the
    /// [corrections](carried_corrections) have to be recorded on the new vote as well.
    BoundWords,
    /// A ballot without those who have withdrawn.
    Afresh,
    /// That ballot, with the seats for which nominations were called.
    Replacement(&'a History),
    /// That ballot, with every post waiting for new nominees, and with the weights that it was set up with.
    NextYear(&'a History),
}

/// A new charter, and how it differs from the one that it was made from.
pub struct Derived {
    pub charter: Charter,
    pub differences: Differences,
}

/// Makes a charter from `source`. `change` gives it whatever is new about it, such as its id.
pub(crate) fn derive(
    source: &ElectionState,
    start: Start<'_>,
    change: impl FnOnce(Charter) -> Result<Charter, Problem>,
) -> Result<Derived, Problem> {
    let stands = standing(source);
    let announced = source.charter();
    let first = match start {
        Start::Corrected => afresh::with_all_answers(stands.clone()),
        Start::BoundWords => afresh::with_all_answers(in_bound_words(source)),
        Start::Afresh => afresh::without_withdrawn(stands.clone()),
        Start::Replacement(history) => afresh::without_withdrawn(posts::with_called_seats(stands.clone(), &announced, history)),
        Start::NextYear(history) => afresh::without_withdrawn(posts::for_next_year(stands.clone(), &announced, history)),
    };
    let charter = change(first.with_nominations_of(&announced))?;
    let differences = match start {
        Start::BoundWords => Differences::between(&stands, &reworded(charter.clone(), &carried_corrections(source, &charter))),
        _ => Differences::between(&stands, &charter),
    };
    Ok(Derived { charter, differences })
}
