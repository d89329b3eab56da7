//! The organisers' tasks that span several subjects: the door, paper, the helpdesk, striking, erasure and what is due today.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod attendance;
pub mod erasure;
pub mod helpdesk;
pub mod outdated;
pub mod paper;
pub mod practice_copy;
pub mod striking;
pub mod today;
