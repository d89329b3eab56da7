//! What stands now on a question, however it was decided.
//!
//! ```text
//!  ballots, repeats, run-offs ─┬─▶ History ─▶ Settled ─┬─▶ QuestionOutcome    what every surface leads with
//!  hands, casting votes ───────┘                       └─▶ Offices            who may not win another question
//! ```
//!
//! The [agenda](crate::agenda) finds the history of a meeting's item, and [`RunOffs`](super::RunOffs) that of an election. The fold
//! reads only results that are public, so a held one shows nowhere.

mod candidate;
mod counted;
mod history;
mod offices;
mod settled;

pub(crate) use candidate::Candidate;
pub(crate) use history::{Ballot, History, Ruled, is_run_off, same_question};
pub(crate) use offices::{Barred, Offices, exclude_each_other};
pub(crate) use settled::Settled;
