//! Nominations: members propose candidates and motions, and the office admits them to a draft's ballot or a meeting's agenda.
//!
//! ```text
//!  request ─▶ acts: the rules ─▶ book ─▶ storage
//!                                 ├─▶ filling: the charter that the book asks for ─▶ settle ─▶ ledger
//!                                 ├─▶ view
//!                                 └─▶ record ─▶ its hash, in the charter
//! ```
//!
//! The store has the truth, and the ballot follows it, so every step can be repeated. The ledger gets only what is admitted.
//! While nominations are open, their questions have *kept places* among their options, and no such charter can be put to the vote.

mod acts;
mod admission;
mod ballot;
mod book;
mod call;
mod calling;
mod closing;
mod filling;
mod groups;
mod guard;
mod labels;
mod leavers;
mod members;
mod permissions;
mod person;
mod record;
mod reserved;
mod service;
mod settle;
pub mod storage;
mod support;
#[cfg(test)]
mod tests;
mod view;
mod warnings;

pub use admission::{Visitor, nominee_with};
pub use call::MAX_WORDS;
pub use person::DataSubject;
pub use service::Nominations;
pub use service::is_over;
