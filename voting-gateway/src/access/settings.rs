//! Reads the setting that hides an election from outsiders. It is stored with the [team](super::teams).
//!
//! A lost store must not make an election public. So hiding one also writes a record on the ledger, which decides if the store has no
//! setting.

use std::sync::Arc;

use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::privacy::{Privacy, Setting};

use super::teams::{self, Team};

/// Says which elections are for members only.
#[derive(Clone)]
pub(crate) struct Settings {
    store: Arc<dyn Store>,
    privacy: Arc<Privacy>,
    has_record: Arc<dyn Fn(ElectionId) -> bool + Send + Sync>,
}

impl Settings {
    pub(crate) fn new(
        store: Arc<dyn Store>,
        privacy: Arc<Privacy>,
        has_record: impl Fn(ElectionId) -> bool + Send + Sync + 'static,
    ) -> Self {
        Self { store, privacy, has_record: Arc::new(has_record) }
    }

    /// Whether an election is for members only. An announced one costs a single read of the store.
    pub(crate) async fn is_members_only(&self, election: &ElectionState) -> Result<bool, StoreError> {
        if let Some(is_members_only) = self.privacy.final_setting(election) {
            return Ok(is_members_only);
        }
        let team = teams::find(self.store.as_ref(), roll_id(election)).await?;
        let is_members_only = self.hides(roll_id(election), &team);
        // A restore may yet show that the draft was made public again.
        let is_lost = is_members_only && team.is_members_only.is_none();
        self.privacy.note(election, Setting { is_members_only, is_final: election.was_announced() && !is_lost });
        Ok(is_members_only)
    }

    /// Whether the election that has this team is for members only.
    pub(super) fn hides(&self, election: ElectionId, team: &Team) -> bool {
        team.is_members_only.unwrap_or_else(|| (self.has_record)(election))
    }

    /// Whether an election is known to be announced to everybody. It does not ask the store: [`Self::load`] does.
    pub(crate) fn is_public(&self, election: &ElectionState) -> bool {
        self.privacy.final_setting(election) == Some(false)
    }

    /// Reads the settings of the announced ones among `elections`, unless they are known.
    pub(crate) async fn load(&self, elections: &[Arc<ElectionState>]) -> Result<(), StoreError> {
        for election in elections.iter().filter(|election| election.was_announced()) {
            self.is_members_only(election).await?;
        }
        Ok(())
    }
}
