//! Checks whether an election can have a result, and keep its ballots secret: before it is announced, and before each change.
//!
//! ```text
//!  as it is ────────▶ examine ─┐
//!                              ├─▶ what is new, or worse
//!  as it would be ──▶ examine ─┘
//! ```
//!
//! It uses only what is public while people vote: who may, and who has. So a warning tells nothing about the votes.

mod candidates;
mod changes;
mod electorate;
mod examination;

pub use changes::risks_of_withdrawal;
pub(super) use electorate::Electorate;
pub(super) use examination::examine;
