//! The secret of one election.

use voting_core::ids::{ElectionId, Pseudonym};
use voting_gateway_base::secrets::pseudonym;
use zeroize::Zeroizing;

/// What links the voters of one election to the ledger.
#[derive(Clone)]
pub struct ElectionSecret {
    election: ElectionId,
    bytes: Zeroizing<[u8; 32]>,
}

impl ElectionSecret {
    pub(super) fn new(election: ElectionId, bytes: [u8; 32]) -> Self {
        Self { election, bytes: Zeroizing::new(bytes) }
    }

    pub const fn election(&self) -> ElectionId {
        self.election
    }

    pub fn bytes(&self) -> &[u8; 32] {
        &self.bytes
    }

    /// Returns the name under which the ledger knows the voter with this label.
    pub fn pseudonym(&self, label: &str) -> Pseudonym {
        pseudonym(&self.bytes, self.election, label)
    }
}
