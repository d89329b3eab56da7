//! The complete models: each has every field of its JSON, and can gain more.
//!
//! The types of the same names in the crate's root, and their notes, are *deprecated views*. They lack fields, and cannot gain any,
//! because programs build them field by field. [`From`] turns a complete model into its view, and the view of a request into a
//! complete one. Views have no `#[deprecated]` attribute, because they are in so many signatures that nobody could avoid its warnings.
//!
//! Start a complete model with `default` or `new`, and set the fields that you need:
//!
//! ```
//! use voting_api::{PaperRule, full};
//!
//! let mut request = full::NewElection::default();
//! request.title = "Chair".to_owned();
//! request.candidates = Some(vec!["Ada".to_owned(), "Bob".to_owned()]);
//! request.paper = Some(PaperRule::OnlineWins);
//! assert_eq!(serde_json::json!(request)["paper"], "online-wins");
//! ```
//!
//! A view has the schema name of its complete model, so one OpenAPI document cannot describe both.

mod attendance;
mod audiences;
mod ballots;
mod contests;
mod derived;
mod election_proof;
mod elections;
mod events;
mod mail;
mod meetings;
mod members;
mod privacy;
mod requests;
mod results;
mod roll;
mod run_off;
mod server;
mod teams;
#[cfg(test)]
mod tests;
mod views;
mod withdrawals;

pub use attendance::*;
pub use audiences::*;
pub use ballots::*;
pub use contests::*;
pub use derived::*;
pub use election_proof::*;
pub use elections::*;
pub use events::*;
pub use mail::*;
pub use meetings::*;
pub use members::*;
pub use privacy::*;
pub use requests::*;
pub use results::*;
pub use roll::*;
pub use run_off::*;
pub use server::*;
pub use teams::*;
pub use withdrawals::*;

#[doc(hidden)]
pub use super::declare::{Complete, Fields};

/// The views, which the crate's root exports.
pub(super) mod released {
    pub use super::attendance::released::*;
    pub use super::audiences::released::*;
    pub use super::ballots::released::*;
    pub use super::contests::released::*;
    pub use super::election_proof::released::*;
    pub use super::elections::released::*;
    pub use super::events::released::*;
    pub use super::mail::released::*;
    pub use super::meetings::released::*;
    pub use super::members::released::*;
    pub use super::privacy::released::*;
    pub use super::requests::released::*;
    pub use super::results::released::*;
    pub use super::roll::released::*;
    pub use super::run_off::released::*;
    pub use super::server::released::*;
    pub use super::teams::released::*;
    pub use super::withdrawals::released::*;
}
