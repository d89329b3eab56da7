//! The rules and procedures that the gateway adds to those of the ledger. The roll has [its own module](crate::roll).

mod ballots;
pub(crate) mod by_head;
pub mod ceremony;
mod charters;
mod copies;
pub mod corrections;
#[cfg(test)]
pub(crate) mod counted;
pub mod custody;
pub mod derive;
pub mod disclosure;
mod draft_differences;
mod editions;
pub mod few_people;
pub mod forget;
pub mod motions;
pub mod namesakes;
mod open_ties;
mod opened;
pub(crate) mod outcome;
pub(crate) mod own_rules;
pub mod partnered;
mod partnered_publication;
pub mod phases;
pub mod preconditions;
mod proceedings;
pub mod replacement;
mod representatives;
mod revoked_keys;
pub mod run_off;
mod server_trustee;
mod service;
mod template;
mod ties;
pub mod translations;
pub mod trustees;
mod voter_keys;
pub mod withdrawals;

pub use ballots::Cast;
pub use charters::KeySource;
pub use outcome::unvoted::posts_without_vote;
pub use proceedings::ProceedingPlan;
pub use run_off::RunOffs;
pub use server_trustee::ballots_fixed_at;
pub use service::Elections;
pub(crate) use voter_keys::vacant_key;
