//! The one way to make a new vote from an old one: a run-off, a repeat, an amendment, a replacement, a practice, next year's copy,
//! or the election for a vacant seat.
//!
//! ```text
//!  the ledger ─▶ as it stands ─▶ Start ─▶ the caller's change ─▶ the new charter
//!                     └──────────────────── compared ────────────────────┴─▶ Differences
//! ```
//!
//! The differences come from comparing the two charters, so no step can forget to mention what it does.

mod afresh;
mod corrections;
mod differences;
mod history;
mod posts;
mod question_differences;
mod quorum;
mod sheet;
#[cfg(test)]
mod tests;
mod vacancy;
mod words;

use voting_core::election::Charter;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::current_charter::{in_bound_words, is_withdrawn_for_office, reworded};

pub(crate) use self::afresh::gone_from_lists;
pub use self::corrections::{carried_corrections, carried_from, carry_corrections};
pub use self::differences::Differences;
pub use self::history::History;
pub(crate) use self::posts::CalledPost;
pub use self::quorum::quorums_of_heads;
use self::sheet::{Sheet, with_sheets};
pub(crate) use self::vacancy::{Holder, Member, Vacancy};
pub use self::words::{difference, in_every_language, listed, number_of};
use super::labels::with_needed_labels;
pub use voting_gateway_rolls::current_charter::standing;

/// What a new charter starts from. In none of them can somebody who has withdrawn be elected.
#[derive(Clone, Copy)]
pub enum Start<'a> {
    /// The same questions and options, in their corrected words.
    Corrected,
    /// The same, for the vote on an amendment. That has its own words, so only its rules are compared with the motion's.
    Amendment,
    /// The same in the words that ballots were bound to. The ledger demands those of a meeting's vote that follows another, so the
    /// [corrections](carried_corrections) have to be recorded on the new vote as well.
    BoundWords,
    /// The same, for a meeting's run-off. It goes on with the earlier round, whose winners count towards its rules.
    RunOff,
    /// A ballot without those who have withdrawn.
    Afresh,
    /// That ballot, with the seats for which nominations were called.
    Replacement(&'a History),
    /// That ballot, with every post waiting for new nominees, and with the weights that it was set up with.
    NextYear(&'a History),
    /// An election of its own for the open seats of one post, which waits for new candidates.
    Vacancy(&'a Vacancy<'a>),
}

/// A new charter, and how it differs from the one that it was made from.
pub struct Derived {
    pub charter: Charter,
    pub differences: Differences,
}

/// Makes a charter from `source`. `change` gives it whatever is new about it, such as its id.
pub fn derive(
    source: &ElectionState,
    start: Start<'_>,
    change: impl FnOnce(Charter) -> Result<Charter, Problem>,
) -> Result<Derived, Problem> {
    let stands = with_office_holders(standing(source), source);
    match start {
        // The other questions have nothing to do with it, so they are not compared.
        Start::Vacancy(vacancy) => derive_from(source, vacancy.post.alone_in(stands), start, change),
        _ => derive_from(source, stands, start, change),
    }
}

/// Makes next year's copy of a meeting's vote. `mend` gets its charter in the bound words, and adds what all its rounds have put right.
pub fn next_years_vote(
    source: &ElectionState,
    history: &History,
    mend: impl FnOnce(Charter) -> Result<Charter, Problem>,
) -> Result<Derived, Problem> {
    derive_from(source, mend(with_office_holders(in_bound_words(source), source))?, Start::NextYear(history), Ok)
}

fn derive_from(
    source: &ElectionState,
    stands: Charter,
    start: Start<'_>,
    change: impl FnOnce(Charter) -> Result<Charter, Problem>,
) -> Result<Derived, Problem> {
    let announced = source.charter();
    let first = match start {
        Start::Corrected | Start::Amendment => afresh::with_all_answers(stands.clone()),
        Start::BoundWords | Start::RunOff => afresh::with_all_answers(with_office_holders(in_bound_words(source), source)),
        Start::Afresh => afresh::without_withdrawn(stands.clone()),
        Start::Replacement(history) => afresh::without_withdrawn(posts::with_called_seats(stands.clone(), &announced, history)),
        Start::NextYear(history) => afresh::without_withdrawn(posts::for_next_year(stands.clone(), &announced, history)),
        Start::Vacancy(vacancy) => vacancy.election_from(stands.clone()),
    };
    let is_new_ballot = matches!(start, Start::Afresh | Start::Replacement(_) | Start::NextYear(_) | Start::Vacancy(_));
    // Saving the new charter would drop unneeded labels too, but the differences would not say so.
    let first = if is_new_ballot { with_needed_labels(first) } else { first };
    // A further round keeps the rules of its first, and a practice those of the real vote.
    let is_new_election = matches!(start, Start::Replacement(_) | Start::NextYear(_) | Start::Vacancy(_));
    let first = if is_new_election { quorum::with_intended_quorums(first) } else { first };
    let charter = change(first.with_nominations_of(&announced))?;
    let corrected = || reworded(charter.clone(), &carried_corrections(source, &charter));
    let mut differences = match start {
        Start::BoundWords => Differences::between(&stands, &corrected()),
        Start::RunOff => Differences::of_run_off(&stands, &corrected()),
        Start::Amendment => Differences::between(&stands, &in_words_of(&stands, charter.clone())),
        _ => Differences::between(&stands, &charter),
    };
    if is_new_ballot {
        differences.ballot.extend(afresh::still_withdrawn(&charter));
    }
    match start {
        Start::RunOff => {}
        Start::Vacancy(vacancy) => differences.ballot.extend(vacancy.notes(source)),
        _ => differences.ballot.extend(gone_from_lists(source, &charter)),
    }
    Ok(Derived { charter, differences })
}

/// Puts back those whom a meeting withdrew for another office. Calling the new vote withdraws them again if they still hold it.
fn with_office_holders(mut charter: Charter, source: &ElectionState) -> Charter {
    for (at, contest) in (0_u16..).zip(&mut charter.definition.contests) {
        contest.withdrawn.retain(|option| !is_withdrawn_for_office(source, at, *option));
    }
    charter
}

/// Gives an amendment's question the title, the wording and the answers of its motion.
fn in_words_of(motion: &Charter, amendment: Charter) -> Charter {
    let mut sheets = Sheet::all(&amendment);
    for (sheet, of_motion) in sheets.iter_mut().zip(Sheet::all(motion)) {
        sheet.contest.title = of_motion.contest.title;
        sheet.contest.options = of_motion.contest.options;
        sheet.question.text = of_motion.question.text;
    }
    with_sheets(amendment, &sheets)
}
