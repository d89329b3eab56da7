//! A signature cache that all nodes of a run share.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use voting_core::ChainId;
use voting_core::certificate::{CertificateError, Statement, Vote};
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;

use crate::VerifyVote;

/// One in this many of the engines' own votes is really verified.
const VERIFY_ONE_IN: u8 = 16;

/// The signature comes first, because it decides most comparisons.
type Key = ([u8; 64], Statement, AuthorityIndex, u32);

#[derive(Debug, Default)]
pub(super) struct SignatureCache(Mutex<BTreeMap<Key, Result<(), CertificateError>>>);

impl SignatureCache {
    /// Marks a vote that an engine has just signed as valid. Verifying them all would take most of a run's time.
    pub(super) fn trust(&self, vote: &Vote, epoch: u32) {
        if !vote.signature.0[0].is_multiple_of(VERIFY_ONE_IN) {
            self.0.lock().insert(key(vote, epoch), Ok(()));
        }
    }
}

const fn key(vote: &Vote, epoch: u32) -> Key {
    (vote.signature.0, vote.statement, vote.authority, epoch)
}

impl VerifyVote for SignatureCache {
    fn verify(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) -> Result<(), CertificateError> {
        *self.0.lock().entry(key(vote, epoch.number)).or_insert_with(|| vote.verify(chain, epoch))
    }
}
