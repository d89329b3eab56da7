//! Each election's own secret, from which its voters' pseudonyms and access codes derive.
//!
//! The secret is random, so deleting its record cuts the link from people to the ledger. It is stored before the draft is defined.
//! Elections from before there were such secrets derive everything from the gateways' lasting one, and [their ids](ids) say so. A
//! meeting's votes use the meeting's secret.

mod cache;
pub mod ids;
mod secret;
mod service;

pub use cache::KnownSecrets;
pub use secret::ElectionSecret;
pub use service::Keyring;
