//! An organisation's own rules: those that it has saved, and an election's in sentences.

mod service;
mod words;

pub use service::{Rulebook, unreadable};
pub use words::{in_words, rules_of, tie_in_words};
