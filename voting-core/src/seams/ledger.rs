//! One authority's durable log: the consensus journal and the finalized blocks.

use std::sync::Arc;

use async_trait::async_trait;
use thiserror::Error;

use super::{Archives, Scratch};
use crate::block::{BlockHeader, FinalizedBlock};
use crate::ids::{BlockHash, Height, View};

/// Consensus state that must survive a crash: this authority's vote, a proposal or a certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JournalRecord {
    /// The view it belongs to; records are pruned by view.
    pub view: View,
    /// The engine's own encoding, opaque to the ledger.
    pub bytes: Vec<u8>,
}

/// The writes of one consensus step, applied atomically.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LedgerBatch {
    /// Appended to the journal, in order.
    pub journal: Vec<JournalRecord>,
    /// Appended to the chain: consecutive heights, the first one above the head.
    pub blocks: Vec<FinalizedBlock>,
    /// Journal records of earlier views are deleted. This is part of the write that stores the final block, so the journal's
    /// floor never regresses or overtakes the blocks on disk.
    pub prune_below: Option<View>,
}

impl LedgerBatch {
    /// Whether there is nothing to write.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.journal.is_empty() && self.blocks.is_empty() && self.prune_below.is_none()
    }
}

/// The last finalized block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LedgerHead {
    /// Its height.
    pub height: Height,
    /// Its view.
    pub view: View,
    /// Its hash.
    pub hash: BlockHash,
}

impl LedgerHead {
    /// The head of a ledger whose last block has this header.
    #[must_use]
    pub fn of(header: &BlockHeader) -> Self {
        Self { height: header.height, view: header.view, hash: header.hash() }
    }
}

/// Why a ledger could not read or write.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum LedgerError {
    /// A block that does not follow the head.
    #[error("block {actual} does not follow the head at height {head}")]
    NotNext {
        /// Height of the block.
        actual: Height,
        /// Height of the head.
        head: Height,
    },
    /// A block whose parent is not the head.
    #[error("block {height} does not name the head as its parent")]
    WrongParent {
        /// Height of the block.
        height: Height,
    },
    /// The stored data is corrupt.
    #[error("the ledger is damaged: {0}")]
    Damaged(String),
    /// The ledger belongs to another chain or authority.
    #[error("the ledger belongs to {0}")]
    Foreign(String),
    /// The disk or the database failed. The caller must not treat the write as durable.
    #[error("the ledger cannot be written or read: {0}")]
    Io(String),
}

/// An authority's durable log.
///
/// * **Durability**: when [`Ledger::write`] returns `Ok`, the batch survives a power loss. After an error the caller must not
///   rely on any of it, and must stop.
/// * **Atomicity**: a batch is written completely or not at all, even across a crash.
/// * **Cancellation**: if a `write` future is dropped, the batch may or may not be written.
/// * **Idempotence**: writing an identical block again succeeds and changes nothing.
/// * **One writer**: a second process that opens the same ledger gets an error.
#[async_trait]
pub trait Ledger: Send + Sync + 'static {
    /// Writes a batch durably, with one flush.
    ///
    /// # Errors
    /// [`LedgerError`]; nothing of the batch is then durable.
    async fn write(&self, batch: LedgerBatch) -> Result<(), LedgerError>;

    /// Every journal record that is not pruned, in the order written.
    ///
    /// # Errors
    /// [`LedgerError::Damaged`] or [`LedgerError::Io`].
    async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError>;

    /// The last finalized block, or `None` before the first.
    ///
    /// # Errors
    /// [`LedgerError::Damaged`] or [`LedgerError::Io`].
    async fn head(&self) -> Result<Option<LedgerHead>, LedgerError>;

    /// Returns `limit` consecutive finalized blocks starting at `from`, or fewer at the end of the chain.
    ///
    /// # Errors
    /// [`LedgerError::Damaged`] or [`LedgerError::Io`].
    async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError>;

    /// The finalized block at a height.
    ///
    /// # Errors
    /// [`LedgerError::Damaged`] or [`LedgerError::Io`].
    async fn block(&self, height: Height) -> Result<Option<FinalizedBlock>, LedgerError> {
        Ok(self.blocks(height, 1).await?.pop().filter(|found| found.block.header.height == height))
    }

    /// The storage for this ledger's finished elections. With `None`, they stay in memory.
    fn archives(&self) -> Option<Arc<dyn Archives>> {
        None
    }

    /// The disk for the records of this ledger's large running elections. With `None`, they stay in memory.
    fn scratch(&self) -> Option<Arc<dyn Scratch>> {
        None
    }

    /// Waits for pending operations, then releases the file or connection so that the ledger can be reopened. Later calls may
    /// fail. The default does nothing.
    ///
    /// # Errors
    /// [`LedgerError::Io`].
    async fn close(&self) -> Result<(), LedgerError> {
        Ok(())
    }
}
