//! Who is calling, and what they may see and do.
//!
//! [`authenticate`] accepts six kinds of bearer token: sessions and program tokens of [accounts](voting_gateway_accounts::auth), voting [`links`], the
//! sessions of [`short_links`], key proofs and office tokens. [`permissions`] decides who may manage an election, [`duties`] what
//! a helper with one duty may do, and [`viewer`] who may see it, its ballots and its result.

mod authenticate;
pub(crate) mod duties;
mod idempotency;
mod identify;
mod lineage;
pub(crate) mod links;
mod nominations;
mod permissions;
mod service;
pub(crate) mod settings;
mod short_links;
pub(crate) mod viewer;

// Nearly every route awaits one of the checks. They return boxed futures, so that the compiler looks through each only once.
use async_recursion::async_recursion as boxed;
pub(crate) use authenticate::bearer_token;
pub(crate) use permissions::{NewHelpers, as_meeting};
pub(crate) use service::{Access, pseudonym_in};
pub(crate) use voting_gateway_rolls::teams;
