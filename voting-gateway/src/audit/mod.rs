//! The audit log of a gateway: administrative requests, refusals and network events. Of the requests that only read, it has those that
//! show voting links.
//!
//! ```text
//!  administrative requests ─────┐
//!  other refusals, per minute ──┼─▶ Record ─▶ JSON line with the hash of the previous line ─▶ file
//!  network events ──────────────┘                                              signed head ─▶ file.head
//! ```
//!
//! The gateway signs the number of lines and the hash of the last one. With one such head, [`Chain::verify`] detects any change,
//! omission or truncation up to that line.
//!
//! Successful requests of voters are *not* logged. The ledger records them under pseudonyms, and accounts with times would reveal
//! who cast which ballot.

mod copy;

pub use copy::{LogCopy, LogCopyError};
pub use voting_gateway_base::audit::{Chain, ChainError, Record, Summary, Trail, TrailError, head_of};
