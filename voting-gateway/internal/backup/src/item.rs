//! The contents of a whole server, as backups and the continuous copy carry them.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use voting_core::ids::{BlockHash, Height, PartitionId};
use voting_core::seams::{LedgerHead, StoreKey, Versioned};

/// One value of the store, one block, or one line of the audit log.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum Item {
    Record {
        tag: String,
        path: String,
        version: u64,
        value: Vec<u8>,
    },
    /// The canonical bytes of a final block with its certificate.
    Block {
        chain: PartitionId,
        block: Vec<u8>,
    },
    Audit {
        line: String,
    },
}

impl Item {
    pub(super) fn record(key: &StoreKey, Versioned { value, version }: Versioned) -> Self {
        Self::Record { tag: key.tag().to_owned(), path: key.path().to_owned(), version, value }
    }
}

/// The last block of a chain in a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ChainEnd {
    /// The chain's number.
    pub chain: PartitionId,
    /// The block's height, or 0 if the chain has none.
    pub height: Height,
    /// The block's hash.
    pub hash: BlockHash,
}

impl ChainEnd {
    pub(super) fn of(chain: PartitionId, head: Option<LedgerHead>) -> Self {
        let (height, hash) = head.map_or((Height(0), BlockHash::GENESIS), |head| (head.height, head.hash));
        Self { chain, height, hash }
    }
}

/// How far the chains and the audit log reach at one moment. Both only grow, so two extents describe what came between them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct Extent {
    /// By ascending number.
    pub(super) chains: Vec<ChainEnd>,
    pub(super) audit_lines: u64,
    /// The signed head of those lines.
    pub(super) audit_head: String,
}

impl Extent {
    pub(super) fn height(&self, chain: PartitionId) -> Height {
        self.chains.iter().find(|end| end.chain == chain).map_or(Height(0), |end| end.height)
    }

    /// Whether some chain has more blocks here than in `other`.
    pub(super) fn exceeds(&self, other: &Self) -> bool {
        self.chains.iter().any(|end| end.height > other.height(end.chain))
    }
}
