//! Signing in at OpenID Connect providers, with the authorization code flow.
//!
//! ```text
//!  start ─▶ the provider's page ─▶ finish ─▶ code ─▶ ID token ─▶ claims ─▶ account ─▶ admit
//!    └──── ticket, kept by the browser ─┘
//! ```
//!
//! [`flow`] and [`logout`] are the gateway's operations. The other files speak to one [`provider`], and know no store.

mod claims;
mod discovery;
mod error;
mod exchange;
mod flow;
#[cfg(feature = "testing")]
pub mod fuzz;
mod http;
mod logout;
pub mod provider;
mod verify;
mod vouching;
