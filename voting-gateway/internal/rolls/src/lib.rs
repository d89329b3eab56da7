//! An organisation and its people: the member list, rolls, weights and teams.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod current_charter;
pub mod members;
pub mod organisation;
pub mod proposals;
pub mod roll;
pub mod teams;
pub mod weights;
