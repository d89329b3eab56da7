//! What is stored about a partner, and about each election that it guards.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_api::{GuardStanding, PairingState, PartnerName};
use voting_core::crypto::PublicKey;
use voting_core::ids::{Digest, ElectionId};
use voting_core::time::Timestamp;

/// The format of the last release whose partners did not state theirs.
const UNSTATED_FORMAT: u8 = 8;

/// A pairing with a server that guards this one's elections.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PairingRecord {
    pub id: String,
    /// Verifies the partner's requests.
    pub key: PublicKey,
    /// The partner's own genesis.
    pub genesis: Digest,
    pub name: String,
    pub url: String,
    /// The address of the partner's administrator.
    pub contact: Option<String>,
    /// What the two administrators compare.
    pub words: Vec<String>,
    pub created_at: Timestamp,
    /// Whether this server's administrator has confirmed the words.
    pub is_confirmed: bool,
    /// Whether the partner's has.
    pub is_confirmed_there: bool,
    pub is_ending: bool,
    pub ended_at: Option<Timestamp>,
    pub shares_addresses: bool,
    /// The scrutineer's name, if the partner tells members.
    pub scrutineer: Option<String>,
    /// Whether the partner's continuous copy worked when it last said so.
    pub has_copy: bool,
    /// The newest format of elections that the partner understands, if it has said so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub format: Option<u8>,
    /// Whether the partner tests every sum, and lets its administrator accept those that fail. Release 0.1.3 does not.
    #[serde(default)]
    pub tests_sums: bool,
    /// How many days the partner gives members to object, if it has said so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objection_days: Option<u16>,
}

impl PairingRecord {
    /// Begins a pairing that neither side has confirmed.
    pub fn new(id: String, key: PublicKey, genesis: Digest, partner: PartnerName, created_at: Timestamp) -> Self {
        Self {
            id,
            key,
            genesis,
            name: partner.name,
            url: partner.url,
            contact: None,
            words: Vec::new(),
            created_at,
            is_confirmed: false,
            is_confirmed_there: false,
            is_ending: false,
            ended_at: None,
            shares_addresses: false,
            scrutineer: None,
            // A server without one refuses the link.
            has_copy: true,
            format: None,
            tests_sums: false,
            objection_days: None,
        }
    }

    /// Whether the partner can follow an election in this format.
    pub(crate) fn reads(&self, format: u8) -> bool {
        format <= self.format.unwrap_or(UNSTATED_FORMAT)
    }

    pub const fn state(&self) -> PairingState {
        match self {
            Self { ended_at: Some(_), .. } => PairingState::Ended,
            Self { is_ending: true, .. } => PairingState::Ending,
            Self { is_confirmed: false, .. } => PairingState::Unconfirmed,
            Self { is_confirmed_there: false, .. } => PairingState::AwaitsOther,
            _ => PairingState::Active,
        }
    }

    /// Returns the name under which the partner is a trustee.
    pub fn trustee(&self) -> PartnerName {
        PartnerName::new(self.name.as_str(), self.url.as_str())
    }
}

/// Which pairing guards an election or a meeting, and what the partner last said about it.
///
/// It is stored before the draft names the key, so no restore has the one without the other. A draft may drop its partner
/// afterwards: the record applies only while the definition has this `key`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guarding {
    pub election: ElectionId,
    pub pairing: String,
    /// The partner's key as a trustee.
    pub key: PublicKey,
    pub standing: GuardStanding,
    /// The state for which the partner has said that it is done.
    pub done_at: Option<Digest>,
    /// The partner's newest signed statements, by election or vote.
    pub statements: BTreeMap<ElectionId, String>,
}

impl Guarding {
    pub(super) fn new(election: ElectionId, pairing: &str, key: PublicKey) -> Self {
        let (standing, statements) = (GuardStanding::default(), BTreeMap::new());
        Self { election, pairing: pairing.to_owned(), key, standing, done_at: None, statements }
    }
}
