//! Writes and reads the [markers](super::markers) on an election's chain.

use voting_api::Scale;
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::time::Timestamp;

use super::markers::{Marker, marked_scale};
use super::service::Ledgers;
use crate::codes::Code;
use crate::problem::Problem;

impl Ledgers {
    pub(crate) fn erased_at(&self, election: ElectionId) -> Option<Timestamp> {
        self.marked_at(election, Marker::ERASED)
    }

    pub(crate) fn marked_at(&self, election: ElectionId, marker: Marker) -> Option<Timestamp> {
        marker.set_at(&self.chains.of(election).replica.state(), election)
    }

    pub(crate) fn marked_scale(&self, election: ElectionId) -> Option<Scale> {
        marked_scale(&self.chains.of(election).replica.state(), election)
    }

    /// Guards what needs an election's voters.
    pub(crate) fn check_not_erased(&self, election: ElectionId) -> Result<(), Problem> {
        self.erased_at(election).map_or(Ok(()), |_| Err(Code::Erased.into()))
    }

    /// Sets a marker, and returns once that is final. It skips the acts that the ledger already has.
    pub(crate) async fn mark(&self, election: ElectionId, marker: Marker) -> Result<(), Problem> {
        let id = marker.id(election);
        let acts = [
            Act::Define(marker.draft(election, self.registrar(), self.clock.now())),
            Act::Cancel { reason: marker.reason.to_owned() },
        ];
        for (earlier, act) in acts.into_iter().enumerate() {
            self.act_unless(id, act, &|record| record.acts().len() > earlier).await?;
        }
        Ok(())
    }
}
