//! Authentication and authorisation.
//!
//! [`authenticate`] accepts four kinds of bearer token: [`sessions`], voting [`links`], key [`proofs`] and [`office`] tokens.
//! [`permissions`] decides who may manage an election, and [`viewer`] decides who may read its ballots and result.

mod authenticate;
pub(crate) mod caller;
mod failures;
pub(crate) mod links;
pub mod office;
mod permissions;
pub mod proofs;
pub(crate) mod rate_limits;
pub(crate) mod sessions;
pub(crate) mod teams;
pub(crate) mod viewer;
