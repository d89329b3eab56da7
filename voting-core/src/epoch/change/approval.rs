//! A proposed change of the authorities, and the signatures that approve it.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::codec::Canonical;
use crate::crypto::{PublicKey, Signature, SigningKey};
use crate::epoch::{Epoch, MAX_AUTHORITIES};
use crate::ids::ChainId;

/// A proposal for the next epoch, or for a [new chain](crate::chains).
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EpochChange {
    /// The main chain, to change the authorities of all chains. Or the chain to add.
    pub chain: ChainId,
    /// The next epoch, whose number is the current one plus one. A new chain gets the current epoch.
    pub epoch: Epoch,
}

impl Canonical for EpochChange {
    const TAG: &'static str = "voting/epoch-change/v1";
    const MAX_BYTES: usize = 32 + Epoch::MAX_BYTES;
}

/// An epoch change with approvals from the current authorities.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ApprovedChange {
    /// The proposed change.
    pub content: EpochChange,
    /// Keys of distinct authorities in ascending order, each with its signature over the tagged content.
    pub approvals: Vec<(PublicKey, Signature)>,
}

impl ApprovedChange {
    /// A change that nobody has approved yet.
    #[must_use]
    pub const fn new(content: EpochChange) -> Self {
        Self { content, approvals: Vec::new() }
    }

    /// Adds an approval, or replaces the one of the same key.
    pub fn approve(&mut self, key: &SigningKey) {
        let (public, signature) = (key.public(), key.sign(&self.content.to_tagged()));
        self.approvals.retain(|(other, _)| *other != public);
        self.approvals.push((public, signature));
        self.approvals.sort_unstable_by_key(|(key, _)| *key);
    }

    /// Whether the keys are strictly ascending and all signatures are valid. The state machine checks that the keys belong to
    /// current authorities.
    #[must_use]
    pub fn verify(&self) -> bool {
        let tagged = self.content.to_tagged();
        self.approvals.len() <= MAX_AUTHORITIES
            && self.approvals.windows(2).all(|pair| pair[0].0 < pair[1].0)
            && self.approvals.iter().all(|(key, signature)| key.verify(&tagged, signature))
    }
}
