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
mod casting_vote;
mod counted;
mod history;
mod offices;
mod settled;
pub mod unvoted;

pub use candidate::{Candidate, withdrawn_in};
pub use casting_vote::{is_for_seats_left, seated_options};
pub use history::{Ballot, History, Ruled, is_public, is_run_off, same_question};
pub use offices::{Barred, Offices, check_offices_are_traceable, exclude_each_other};
pub use settled::{Settled, seat_names};
