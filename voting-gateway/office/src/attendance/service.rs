//! The service that records who attends, and who holds whose proxy.

use std::sync::Arc;

use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

use super::batch::Queues;
use super::labels::Labels;
use crate::elections::Elections;
use crate::ledger::Ledgers;
use crate::problem::Problem;
use crate::roll::Rolls;

/// Carries out what the door, the office and members do about attendance and proxies. Whether they may is for its callers to check.
pub struct Door {
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) elections: Arc<Elections>,
    pub(super) queues: Arc<Queues>,
    pub(super) labels: Labels,
}

impl Door {
    pub fn new(ledgers: Arc<Ledgers>, rolls: Arc<Rolls>, elections: Arc<Elections>) -> Self {
        Self {
            queues: Arc::new(Queues::new(Arc::clone(&ledgers))),
            labels: Labels::new(Arc::clone(&rolls)),
            ledgers,
            rolls,
            elections,
        }
    }

    /// Drops the labels of an erased election from memory.
    pub async fn forget(&self, election: ElectionId) {
        self.labels.forget(election).await;
    }

    /// Returns the newest state of an election.
    pub(super) fn election(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        self.ledgers.chains().election(id).ok_or_else(|| Problem::no_election(id))
    }
}
