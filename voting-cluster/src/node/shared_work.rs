//! The results that the authorities of one chain share if they run in one process.
//!
//! Each is a pure function of the same bytes, so a second authority in the process would compute the same again. An authority in
//! a process of its own has its own, and so checks everything itself, once.

use std::collections::HashMap;
use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};

use lru::LruCache;
use parking_lot::Mutex;
use voting_consensus::VerifyVote;
use voting_core::block::EntryBytes;
use voting_core::certificate::{CertificateError, Statement, Vote};
use voting_core::crypto::{PublicKey, Signature};
use voting_core::epoch::Epoch;
use voting_core::ids::{BlockHash, ChainId};

use super::tree::Candidate;
use crate::membership::Heartbeat;
use crate::sent::SentMessages;
use crate::verify::Verifier;

/// Enough for about ten views of the largest network.
const KNOWN_VOTES: NonZeroUsize = NonZeroUsize::new(1_024).expect("not zero");

/// Verified entries, votes and heartbeats, and applied blocks.
#[derive(Debug)]
pub(crate) struct SharedWork {
    pub(super) verifier: Arc<Verifier>,
    pub(super) votes: Arc<KnownVotes>,
    /// The lists of entries that were shared, with their hashes.
    pub(super) entries: SentMessages<Vec<EntryBytes>>,
    pub(super) heartbeats: Arc<SentMessages<Heartbeat>>,
    /// The blocks that their leaders have applied, for as long as those hold them.
    built: Mutex<HashMap<BlockHash, Weak<Candidate>>>,
    has_siblings: AtomicBool,
}

impl SharedWork {
    pub(super) fn new(chain: ChainId) -> Self {
        Self {
            verifier: Arc::new(Verifier::new(chain)),
            votes: Arc::new(KnownVotes::new()),
            entries: SentMessages::default(),
            heartbeats: Arc::default(),
            built: Mutex::default(),
            has_siblings: AtomicBool::new(false),
        }
    }

    /// Notes that a further authority takes part.
    pub(super) fn join(self: Arc<Self>) -> Arc<Self> {
        self.has_siblings.store(true, Ordering::Relaxed);
        self
    }

    /// Whether several authorities share this work. Their messages and blocks then cost far less.
    pub(super) fn has_siblings(&self) -> bool {
        self.has_siblings.load(Ordering::Relaxed)
    }

    pub(super) fn note_built(&self, candidate: &Arc<Candidate>) {
        let mut built = self.built.lock();
        built.retain(|_, known| known.strong_count() > 0);
        built.insert(candidate.tip.hash, Arc::downgrade(candidate));
    }

    /// Returns the block with this hash, if it was built in this process. The hash covers its parent, entries and state root.
    pub(super) fn built(&self, hash: &BlockHash) -> Option<Arc<Candidate>> {
        self.built.lock().get(hash)?.upgrade()
    }
}

/// Everything on which the validity of a vote's signature depends.
type SignedVote = (ChainId, u32, PublicKey, Statement, Signature);

/// Verifies a vote once, although it arrives alone and in several certificates.
#[derive(Debug)]
pub(super) struct KnownVotes(Mutex<LruCache<SignedVote, ()>>);

impl KnownVotes {
    fn new() -> Self {
        Self(Mutex::new(LruCache::new(KNOWN_VOTES)))
    }

    /// Notes a vote that is valid, such as one that this process has just signed.
    pub(super) fn note_valid(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) {
        if let Some(signed) = signed(vote, chain, epoch) {
            self.0.lock().put(signed, ());
        }
    }
}

impl VerifyVote for KnownVotes {
    fn verify(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) -> Result<(), CertificateError> {
        if signed(vote, chain, epoch).is_some_and(|signed| self.0.lock().contains(&signed)) {
            return Ok(());
        }
        vote.verify(chain, epoch).inspect(|()| self.note_valid(vote, chain, epoch))
    }
}

fn signed(vote: &Vote, chain: ChainId, epoch: &Epoch) -> Option<SignedVote> {
    Some((chain, epoch.number, epoch.authority(vote.authority)?.key, vote.statement, vote.signature))
}

#[cfg(test)]
mod tests {
    use voting_core::ids::{AuthorityIndex, View};
    use voting_core::testing::TestChain;

    use super::*;

    #[test]
    fn a_known_vote_vouches_for_no_other() {
        let (chain, votes) = (TestChain::new(4), KnownVotes::new());
        let (id, epoch) = (chain.chain(), chain.state.epoch());
        let vote = Vote::sign(id, epoch.number, Statement::Skip { view: View(1) }, AuthorityIndex(0), &chain.authorities[0]);
        assert_eq!(votes.verify(&vote, id, epoch), Ok(()));
        assert_eq!(votes.0.lock().len(), 1);

        let unsigned = Vote { signature: Signature([0; 64]), ..vote };
        let others = [
            unsigned,
            Vote { authority: AuthorityIndex(1), ..vote },
            Vote { authority: AuthorityIndex(9), ..vote },
            Vote { statement: Statement::Skip { view: View(2) }, ..vote },
        ];
        for other in others {
            assert!(votes.verify(&other, id, epoch).is_err(), "{other:?}");
        }
        assert!(votes.verify(&vote, ChainId([7; 32]), epoch).is_err());
        assert!(votes.verify(&vote, id, &Epoch { number: epoch.number + 1, ..Epoch::clone(epoch) }).is_err());

        votes.note_valid(&unsigned, id, epoch);
        assert_eq!(votes.verify(&unsigned, id, epoch), Ok(()), "what is known is not verified again");
    }
}
