//! Decides whether a server may take a copy: it must be the one that had it last, and must lack none of its blocks.

use std::sync::Arc;

use async_trait::async_trait;
use voting_core::time::Timestamp;

use super::CopyError;
use super::fence::Fence;
use super::listing::{Listing, Pieces};
use super::marks::Claim;
use super::memory::{Consent, Memory};
use super::piece::{End, PieceName};
use crate::BackupError;
use crate::item::Extent;
use crate::rebuild::{Restored, Seen};

/// A server's own disk.
#[async_trait]
pub(super) trait Home: Send + Sync {
    fn recall(&self) -> Result<Memory, BackupError>;

    /// Once it returns, the memory survives a crash.
    fn remember(&self, memory: &Memory) -> Result<(), BackupError>;

    async fn has_blocks_of(&self, extent: &Extent) -> Result<bool, BackupError>;
}

pub(super) struct Custody {
    pub(super) fence: Fence,
    pieces: Arc<Pieces>,
    home: Arc<dyn Home>,
    /// The copy's name in the server's memory.
    location: String,
    restored: Option<Restored>,
}

impl Custody {
    pub(super) fn new(
        pieces: Arc<Pieces>,
        home: Arc<dyn Home>,
        location: String,
        claim: Claim,
        restored: Option<Restored>,
    ) -> Self {
        Self { fence: Fence::new(Arc::clone(&pieces), claim), pieces, home, location, restored }
    }

    /// Takes the copy. Returns the end from which this server can go on, or `None` if it must begin a new generation.
    pub(super) async fn take(&self, consent: Consent) -> Result<Option<(PieceName, Extent)>, CopyError> {
        let (mut memory, before) = (self.home.recall()?, self.pieces.list().await?);
        // Everything is checked once before the term is taken, so that a server which is refused disturbs nobody.
        let awaited = self.awaited(&memory).filter(|_| consent < Consent::TakeBack);
        if consent < Consent::BeginAnew && self.has_vanished(&before, &memory) {
            return Err(self.fence.vanished());
        }
        let found = self.compare(&before, awaited).await?;
        let is_heir = self.unsettled(&memory).is_some_and(|restored| match &restored.seen {
            Some(seen) => seen.term == before.term(),
            None => found.is_none(),
        });
        if consent < Consent::TakeBack && !is_heir {
            self.check_owner(&before, &memory, awaited.is_some()).await?;
        }
        memory.offer(self.fence.token());
        self.home.remember(&memory)?;

        let listing = self.fence.take_term(&before, memory.term_at(&self.location).unwrap_or(0)).await?;
        let found = self.compare(&listing, awaited).await?;
        self.fence.check().await?;
        memory.hold(&self.location, self.pieces.term(), self.fence.token(), self.restored_at());
        self.home.remember(&memory)?;
        Ok(found.filter(|(name, _)| listing.ends().next() == Some(*name) && listing.path_to(*name).is_ok()))
    }

    /// Whether the ledger says that no confirmed ballot is missing, and the copy has yet to bear that out.
    pub(super) fn owes_proof(&self) -> Result<bool, BackupError> {
        Ok(self.unsettled(&self.home.recall()?).is_some_and(Restored::waited))
    }

    fn restored_at(&self) -> Option<Timestamp> {
        self.restored.as_ref().map(|restored| restored.at)
    }

    /// The server's restore, unless it has owned a copy since.
    fn unsettled(&self, memory: &Memory) -> Option<&Restored> {
        self.restored.as_ref().filter(|restored| memory.restored_at != Some(restored.at))
    }

    /// The state in which a recovery saw the copy, and in which it must still be.
    fn awaited(&self, memory: &Memory) -> Option<&Seen> {
        self.unsettled(memory)?.seen.as_ref()
    }

    /// Whether the place has less than this server knows it to have had.
    fn has_vanished(&self, listing: &Listing, memory: &Memory) -> bool {
        let is_empty = listing.term() == 0 && listing.ends().next().is_none();
        let known = self.awaited(memory).map(|seen| seen.term).or_else(|| memory.term_at(&self.location));
        known.is_some_and(|term| is_empty || listing.term() < term)
    }

    async fn check_owner(&self, listing: &Listing, memory: &Memory, is_recovery: bool) -> Result<(), CopyError> {
        if listing.term() == 0 {
            return Ok(());
        }
        match self.fence.claim_of(listing.term()).await? {
            Some(claim) if memory.has_used(&claim.token) => Ok(()),
            Some(claim) if is_recovery => Err(CopyError::Stale { at: claim.at }),
            Some(claim) => Err(self.fence.lost_to(&claim)),
            None => Err(self.fence.vanished()),
        }
    }

    /// Compares this server with the newest readable end. Returns that end, unless it is from before this server's restore.
    async fn compare(&self, listing: &Listing, awaited: Option<&Seen>) -> Result<Option<(PieceName, Extent)>, CopyError> {
        let seen = self.restored.as_ref().and_then(|restored| restored.seen.as_ref());
        // The recovery has taken all of this, or has recorded that it left some behind.
        if seen.zip(listing.ends().next()).is_some_and(|(seen, newest)| seen.end == newest.to_string()) {
            return Ok(None);
        }
        for name in listing.ends() {
            let Ok(End { at, extent, restored_at, .. }) = self.pieces.read_end(name).await? else { continue };
            let is_own = restored_at == self.restored_at();
            return match restored_at.filter(|_| restored_at > self.restored_at()) {
                Some(at) => Err(CopyError::Replaced { at }),
                None if awaited.is_some() && !is_own => Err(CopyError::Stale { at }),
                None if self.home.has_blocks_of(&extent).await? => Ok(is_own.then_some((name, extent))),
                None => Err(CopyError::Behind { at }),
            };
        }
        Ok(None)
    }
}
