//! Strikes voters from the roll of an election that announced that this may happen.
//!
//! ```text
//!  one organiser asks ─▶ another agrees ─▶ the ledger takes out their ballots ─▶ each is mailed ┄▶ close ┄▶ final roll ─▶ count
//! ```
//!
//! The ledger makes the pseudonyms, the time and the reason public, and is the only record of who is struck. The stored roll keeps
//! its voters, so that they can be told. The audit log names the two organisers.

mod service;
mod strike;

pub use service::Strikes;
