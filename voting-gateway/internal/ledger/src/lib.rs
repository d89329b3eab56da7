//! A gateway's side of the ledger: the one way to write to it, its receipts and bundles, and the files and secrets of its elections.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]
// A build with all features finds the code that is really dead.
#![cfg_attr(not(feature = "photos"), allow(dead_code))]

pub mod backend;
pub mod boards;
pub mod files;
pub mod keyring;
pub mod ledger;
pub mod network;
