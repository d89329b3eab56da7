//! The rules and procedures that the gateway adds to those of the ledger. The roll has [its own module](crate::roll).

mod ballots;
pub(crate) mod ceremony;
mod charters;
pub(crate) mod custody;
pub(crate) mod disclosure;
pub(crate) mod forget;
mod opened;
pub(crate) mod phases;
pub(crate) mod preconditions;
pub(crate) mod run_off;
mod server_trustee;
mod service;
pub(crate) mod translations;
pub(crate) mod trustees;
mod voter_keys;
pub(crate) mod withdrawals;

pub(crate) use ballots::Cast;
pub(crate) use charters::KeySource;
pub(crate) use service::Elections;
