//! The secrets that this gateway has in memory, for callers that cannot wait for the store.

use std::collections::HashMap;

use parking_lot::RwLock;
use voting_core::ids::ElectionId;

use super::ids::is_marked;
use super::secret::ElectionSecret;

/// The secrets that were loaded. It has at most one entry for each election on the ledger.
pub struct KnownSecrets {
    pub(super) lasting: [u8; 32],
    /// `None` stands for an erased election, so that a slower read of the store cannot bring its secret back.
    loaded: RwLock<HashMap<ElectionId, Option<ElectionSecret>>>,
}

impl KnownSecrets {
    pub fn new(lasting: [u8; 32]) -> Self {
        Self { lasting, loaded: RwLock::default() }
    }

    /// Returns an election's secret, unless it is erased, lost or not loaded yet.
    pub fn get(&self, election: ElectionId) -> Option<ElectionSecret> {
        match self.loaded.read().get(&election) {
            Some(known) => known.clone(),
            None => (!is_marked(&self.lasting, election)).then(|| ElectionSecret::new(election, self.lasting)),
        }
    }

    pub(super) fn is_forgotten(&self, election: ElectionId) -> bool {
        self.loaded.read().get(&election).is_some_and(Option::is_none)
    }

    pub(super) fn insert(&self, secret: ElectionSecret) {
        self.loaded.write().entry(secret.election()).or_insert(Some(secret));
    }

    pub(super) fn forget(&self, election: ElectionId) {
        self.loaded.write().insert(election, None);
    }
}
