//! Two servers that guard an election together. *Home* runs it. Its *partner* verifies all of it, and holds half the key.
//!
//! ```text
//!  partner: Guard                              home: Home
//!    pairing ──── join ────────────────────▶   an invitation becomes a pairing
//!    link ─────── watch, one per pairing ──▶   which elections name me? does one need a key?
//!    follow ───── follow, one per election ▶   my signature and my steps; your new blocks
//! ```
//!
//! The partner makes all connections, and home holds each request until it has news. Every server has both halves.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

pub mod guard;
pub mod home;
pub mod invitation;
mod text;
pub mod wire;
mod words;

pub use guard::Guard;
pub use home::Home;
