//! Reads lists of members and voters, as people have them.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod columns;
#[cfg(any(test, feature = "testing"))]
pub mod fuzz;
pub mod issue;
pub mod list;
pub mod search;
pub mod similar_names;
mod voters;

pub use voters::{List, ListedVoter, MAX_POSTAL_BYTES};

/// Longest label or name, in bytes.
pub const MAX_LABEL_BYTES: usize = 254;
