//! Runs elections: their phases, trustees, rules and outcomes, and a meeting's agenda.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod agenda;
pub mod decision_words;
mod edition;
pub mod elections;
mod outcome_words;
pub mod partner;
pub mod partner_words;
pub mod remarks;
pub mod review;
pub mod rulebook;
mod text_changes;
