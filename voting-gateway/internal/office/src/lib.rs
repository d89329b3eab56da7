//! Runs an organisation's votes: rolls, elections, meetings, paper, mailings and erasure.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]
// A build with all features finds the code that is really dead.
#![cfg_attr(not(all(feature = "minutes", feature = "smtp")), allow(dead_code))]

pub mod agenda;
pub mod attendance;
mod current_charter;
pub mod decision_words;
mod edition;
pub mod elections;
pub mod erasure;
pub mod helpdesk;
pub mod mail;
pub mod meetings;
pub mod members;
#[cfg(feature = "minutes")]
pub mod minutes;
pub mod minutes_text;
pub mod nominations;
pub mod organisation;
mod outcome_words;
pub mod outdated;
pub mod panics;
pub mod paper;
pub mod partner;
mod partner_words;
pub mod practice_copy;
pub mod proposals;
mod remarks;
pub mod review;
pub mod roll;
pub mod rulebook;
pub mod striking;
pub mod teams;
mod text_changes;
pub mod today;
pub mod weights;

pub use voting_gateway_mail::rule_words;

use voting_api::codes;
use voting_gateway_accounts::accounts;
use voting_gateway_base::{audit, buckets, jobs, kept_responses, limits, log_text, problem, secrets, store, table, troubles};
use voting_gateway_ledger::{files, keyring, ledger};
