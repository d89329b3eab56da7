//! Paper ballots beside online ones (docs/SPEC.md, section 22.4).
//!
//! ```text
//!  mark, unmark ─▶ the election closes ─▶ settle ─▶ two tellers agree on each question ─▶ decryption and count
//! ```
//!
//! All of its state is on the ledger. What an election waits for meanwhile is up to [`voting_gateway_elections::elections`] and the scheduler.

mod ballot_file;
mod figures;
mod marks;
mod plausible;
mod service;
mod teller;
mod voters;

pub use ballot_file::read_ballot_file;
pub use figures::figures_model;
pub use service::{Paper, paper_of};
pub use teller::Teller;
