//! What all parts of a gateway share: errors, limits, the store's helpers, the audit log and background jobs.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod address;
pub mod audit;
pub mod buckets;
pub mod jobs;
pub mod kept_responses;
pub mod limits;
pub mod log_text;
pub mod outbound;
pub mod panics;
pub mod problem;
pub mod replication;
pub mod secrets;
pub mod store;
pub mod table;
pub mod text;
pub mod troubles;
