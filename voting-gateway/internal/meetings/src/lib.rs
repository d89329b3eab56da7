//! Runs meetings, and gathers the minutes of meetings and elections.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]
// A build with all features finds the code that is really dead.
#![cfg_attr(not(feature = "minutes"), allow(dead_code))]

pub mod meetings;
#[cfg(feature = "minutes")]
pub mod minutes;
pub mod minutes_text;
