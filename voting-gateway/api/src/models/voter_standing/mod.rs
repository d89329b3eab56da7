//! A voter's standing: whether they can vote, what counts for them, and what is left to do.
//!
//! ```text
//!  the ledger's state ──┐                                    ┌─▶ the API, with `reason` and `hasVoted`
//!                       ├─▶ Facts ─▶ judge ─▶ VoterStanding ─┼─▶ the roll, and reminders
//!  an older gateway ────┘                                    └─▶ the pages, the client and the command line
//! ```
//!
//! Only `judge` interprets the rules. A standing is the gateway's word and names no ballot, so it never replaces a receipt.

mod judge;
mod model;
mod sources;
#[cfg(test)]
mod tests;

pub use model::*;
pub use sources::RollPlace;
