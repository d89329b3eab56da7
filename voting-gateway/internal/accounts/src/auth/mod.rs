//! Signing in to an account, and staying signed in.
//!
//! [`sign_in`] starts a session from a password, [`providers`], [`passkeys`], [`one_time_codes`] or [`approvals`]. [`authenticate`]
//! recognises [`sessions`] and program [`tokens`]. What a caller may then do is for the gateway's `access` to decide.

pub mod approvals;
mod authenticate;
pub mod caller;
pub mod device;
mod factors;
mod failures;
pub mod grant;
pub mod mail;
pub mod one_time_codes;
#[cfg_attr(not(feature = "passkeys"), path = "../absent/passkeys.rs")]
pub mod passkeys;
mod passwords;
pub mod policy;
pub mod proofs;
#[cfg_attr(not(feature = "openid"), path = "../absent/providers.rs")]
pub mod providers;
mod rate_limits;
pub mod scopes;
mod service;
pub mod sessions;
pub mod sign_in;
mod signed_in;
mod tickets;
pub mod tokens;

pub use voting_api::office;

pub use service::{Auth, Site};
