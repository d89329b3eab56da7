//! Maps the API's models to the statements of `voting-wording`. Mails, minutes and the command line all ask here, so that they cannot
//! disagree. Each of them only decides what to show, and escapes it: names are passed on as they are.
//!
//! This crate is internal: any release may change it.

// Items are public for the project's other crates, so the rules for a public API do not apply.
#![allow(missing_docs)]

pub mod corrections;
pub mod counted;
pub mod declared;
pub mod objections;
pub mod quorum;
