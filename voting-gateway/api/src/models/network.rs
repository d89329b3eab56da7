//! The network and its authorities.

use serde::{Deserialize, Serialize};
use voting_core::entry::Entry;
use voting_core::epoch::change::{ApprovedChange, Handover};

use super::fields::{InvalidField, decode, encode};

/// One authority.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct AuthorityModel {
    /// Name.
    pub name: String,
    /// Public key.
    pub key: String,
    /// A short form of the key that people can compare.
    pub fingerprint: String,
}

/// A set of authorities.
#[derive(Debug, Clone, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
pub struct EpochModel {
    /// The epoch's number, from 0.
    pub number: u32,
    /// Height of the epoch's first block.
    pub first_height: u64,
    /// The authorities.
    pub authorities: Vec<AuthorityModel>,
    /// Number of authorities that form a quorum.
    pub quorum: u16,
    /// The leader policy: `fixed`, `round-robin`, `round-robin:VIEWS` or `elected`.
    pub leader: String,
    /// Base64 of the canonical bytes of the handover from the previous epoch. Omitted for the first epoch.
    pub handover: Option<String>,
}

/// The authorities since the genesis.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct Epochs {
    /// All epochs, oldest first. The last one is current.
    pub epochs: Vec<EpochModel>,
}

impl Epochs {
    /// Decodes the handovers without verifying them.
    pub fn handovers(&self) -> Result<Vec<Handover>, InvalidField> {
        self.epochs.iter().filter_map(|epoch| epoch.handover.as_ref()).map(|text| decode("handover", text)).collect()
    }
}

/// One chain of the network.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ChainModel {
    /// Its number. The main chain has 0.
    pub number: u16,
    /// Its id.
    pub chain: String,
    /// Number of its current epoch. During a change of the authorities, it is below the main chain's.
    pub epoch: u32,
    /// Height of its last final block.
    pub height: u64,
    /// Number of authorities that send heartbeats on this chain.
    pub alive: u16,
    /// Number of authorities that form a quorum.
    pub quorum: u16,
    /// Number of its elections.
    pub elections: u32,
    /// Number of its elections that are neither published nor cancelled.
    pub running: u32,
    /// Entries in its queue. Omitted if the queue does not answer.
    pub waiting: Option<u64>,
    /// Present during a standstill: since when entries have waited without a new final block.
    pub undecided_since: Option<String>,
}

impl ChainModel {
    /// Whether enough authorities are alive to make blocks final.
    #[must_use]
    pub const fn has_quorum(&self) -> bool {
        self.alive >= self.quorum
    }
}

/// The chains of the network.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ChainList {
    /// All chains, by ascending number.
    pub chains: Vec<ChainModel>,
}

/// A change of the authorities, or the addition of a chain.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Change {
    /// Base64 of the canonical bytes of the approved entry.
    pub change: String,
}

impl From<&ApprovedChange> for Change {
    fn from(change: &ApprovedChange) -> Self {
        Self { change: encode(&Entry::Change(change.clone())) }
    }
}

/// A demo account.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct DemoAccount {
    /// E-mail address.
    pub email: String,
    /// Name.
    pub name: String,
    /// The password, which is public.
    pub password: String,
    /// The account's role.
    pub role: String,
}

/// The body of `POST /board/{id}/cosignatures`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CosignRequest {
    /// A checkpoint as a signed note, with the signatures of a quorum and of the witness.
    pub checkpoint: String,
}
