//! Comparing one's own receipts with a verified bundle.

use voting_core::bundle::Opening;
use voting_core::epoch::change::Epochs;
use voting_core::receipt::ReceiptError;
use voting_core::state::Restore;
use voting_core::verify::Summary;
use voting_core::{BallotHash, ElectionId, Height, Timestamp};

use crate::error::Result;
use crate::wallet::{ServerWallet, StoredBallot, Wallet};

/// The ballots that a wallet holds for one election or for all votes of one meeting, through whichever gateway they were cast.
#[derive(Debug, Clone, Default)]
pub struct OwnBallots(Vec<OwnBallot>);

#[derive(Debug, Clone)]
struct OwnBallot {
    stored: StoredBallot,
    /// The number of the proxy under which it was cast, or 0.
    proxy: u32,
}

/// What a bundle says of a ballot that has a receipt.
#[derive(Debug)]
pub enum InBundle<'a> {
    /// It is where its receipt says.
    Present,
    /// The bundle ends before it was recorded.
    Later,
    /// A restore lost it, and the voter has voted again.
    Replaced,
    /// It is missing after a restore.
    Lost {
        /// The time in its receipt.
        recorded_at: Timestamp,
        /// The first restore after that.
        restore: &'a Restore,
    },
    /// It is not in the block that its receipt names, so the authorities have signed two histories.
    Absent(Height),
    /// Its receipt does not hold.
    InvalidReceipt(ReceiptError),
}

impl OwnBallots {
    /// Reads the ballots.
    pub fn read(wallet: impl Wallet, election: ElectionId) -> Result<Self> {
        let mut own = Vec::new();
        for server in ServerWallet::all(wallet)? {
            for voter in server.voters()? {
                let (is_in_meeting, proxy) = (voter.meeting()? == Some(election), voter.proxy());
                let ballots =
                    voter.ballots()?.into_iter().filter(|stored| is_in_meeting || stored.ballot.ballot.election == election);
                own.extend(ballots.map(|stored| OwnBallot { stored, proxy }));
            }
        }
        Ok(Self(own))
    }

    /// Their hashes, for the verifier to [look for](voting_core::verify::Options::ballots).
    pub fn hashes(&self) -> impl Iterator<Item = BallotHash> {
        self.0.iter().map(|own| own.stored.ballot.hash())
    }

    /// Says what became of each ballot that has a receipt. The bundle must have been verified with [`Self::hashes`].
    #[must_use]
    pub fn compare<'a>(&self, opening: &Opening, summary: &Summary, restores: &'a [Restore]) -> Vec<(BallotHash, InBundle<'a>)> {
        // This cannot fail for a verified bundle.
        let Ok(epochs) = Epochs::proved(&opening.genesis, opening.partition, &opening.handovers) else { return Vec::new() };
        self.0.iter().filter_map(|own| Some((own.stored.ballot.hash(), self.find(own, &epochs, summary, restores)?))).collect()
    }

    fn find<'a>(&self, own: &OwnBallot, epochs: &Epochs, summary: &Summary, restores: &'a [Restore]) -> Option<InBundle<'a>> {
        let stored = &own.stored;
        let (receipt, hash) = (stored.receipt.as_ref()?, stored.ballot.hash());
        let is_later = receipt.position.height > summary.last.height;
        let recorded_at = match receipt.verify(epochs, Some(&stored.ballot)) {
            Ok(verified) => verified.timestamp,
            // A bundle that ends earlier knows nothing of later authorities.
            Err(_) if is_later => return Some(InBundle::Later),
            Err(error) => return Some(InBundle::InvalidReceipt(error)),
        };
        let found = summary.ballots.iter().find(|finding| finding.ballot == hash).and_then(|finding| finding.position);
        // A restored ledger uses the heights of its lost blocks again, so only the time shows that a receipt is from before it.
        Some(match restores.iter().find(|restore| recorded_at < restore.timestamp) {
            _ if found == Some(receipt.position) => InBundle::Present,
            Some(restore) if found.is_none() && !self.has_voted_again(own, summary) => InBundle::Lost { recorded_at, restore },
            Some(_) => InBundle::Replaced,
            None if is_later => InBundle::Later,
            None => InBundle::Absent(receipt.position.height),
        })
    }

    /// Whether a ballot counts that the same key signed later than `lost`, in the same election and for the same member.
    fn has_voted_again(&self, lost: &OwnBallot, summary: &Summary) -> bool {
        let own = self.0.iter().filter(|other| other.proxy == lost.proxy).map(|other| &other.stored.ballot.ballot);
        let lost = &lost.stored.ballot.ballot;
        let own = own.filter(|other| other.election == lost.election);
        let mut later = own.filter(|other| other.voter == lost.voter && other.sequence >= lost.sequence);
        later.any(|other| summary.ballots.iter().any(|finding| finding.counts && finding.ballot == other.hash()))
    }
}
