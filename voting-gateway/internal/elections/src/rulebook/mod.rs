//! An organisation's own rules: those that it has saved, and an election's in sentences.

mod consequences;
mod service;
mod ties;
mod words;

pub use service::{Rulebook, unreadable};
pub use ties::{tie_in_words, tie_without_election};
pub use words::{in_words, rules_of, unpublished_labels};
