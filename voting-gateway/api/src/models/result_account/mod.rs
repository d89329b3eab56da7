//! The account of a result: what was decided, by which figures and rule, and what else a reader should know.
//!
//! ```text
//!  the ledger's state ──┐                                       ┌─▶ the API
//!  a gateway's result ──┼─▶ Facts ─▶ judge ─▶ ResultAccount ────┼─▶ minutes and mails
//!  a count of your own ─┘                                       └─▶ the command line, and `voting verify`
//! ```
//!
//! Only `judge` interprets the rules. Whatever shows a result puts the account into words, and decides nothing.

mod corrected_name;
mod judge;
mod model;
mod other_counts;
mod people;
mod poll;
mod reasons;
mod review;
mod roll_call;
mod rounds;
mod sides;
mod sources;
#[cfg(test)]
mod tests;

pub use corrected_name::CorrectedName;
pub use model::*;
pub use other_counts::{EarlierCountAccount, OtherResultAccount, OtherWinnerAccount};
pub use reasons::ServerReason;
pub use roll_call::{MemberVote, NamedAnswer};
pub use sides::MisleadingSides;
