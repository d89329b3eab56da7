//! The service that runs meetings.

use std::sync::Arc;

use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

use super::feed::Feeds;
use crate::elections::Elections;
use crate::ledger::Ledgers;
use crate::problem::Problem;
use crate::roll::Rolls;

/// Carries out what the chair does. Whether the caller may is for its callers to check.
pub(crate) struct Meetings {
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) elections: Arc<Elections>,
    pub(super) feeds: Feeds,
}

impl Meetings {
    pub(crate) fn new(ledgers: Arc<Ledgers>, rolls: Arc<Rolls>, elections: Arc<Elections>) -> Self {
        Self { ledgers, rolls, elections, feeds: Feeds::new() }
    }

    /// Returns the current state of a meeting or a vote.
    pub(crate) fn current(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        self.ledgers.chains().election(id).ok_or_else(|| Problem::no_election(id))
    }
}
