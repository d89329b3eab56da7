//! Records what trustees sign around the key of a sealed election, and ends the phases of its ceremony.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_core::entry::{Act, VerifiedEntry};
use voting_core::state::{ElectionState, Position, SealedState};
use voting_gateway_base::problem::Problem;

use super::partnered::has_partner;
use super::service::Elections;

impl Elections {
    /// Submits a trustee's act, and returns where it was recorded.
    pub async fn record(&self, verified: VerifiedEntry) -> Result<Position, Problem> {
        let verified = Arc::new(verified);
        self.ledgers.check_entry(&verified).await?;
        let position = self.ledgers.record(verified.entry()).await?;
        // It may be the server's turn now.
        self.work_for_server.notify_one();
        Ok(position)
    }

    /// Stops waiting for the trustees who have not taken part in the ceremony's current phase.
    pub async fn end_ceremony_phase(&self, election: &ElectionState) -> Result<(), Problem> {
        if has_partner(election.definition()) {
            let detail = "the key cannot be made without the partner: announce the election again when its server is back";
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        // End only the phase that the caller saw. The next one may wait for other trustees.
        let seen = sealed(election)?.ceremony_phase();
        let is_there = |now: Option<&ElectionState>| match now.and_then(ElectionState::sealed).map(SealedState::ceremony_phase) {
            Some(now) if now != seen => Err(Problem::new(
                Code::CeremonyPhase,
                format!("the ceremony has moved on from {seen} to {now}, so nobody was left out"),
            )),
            _ => Ok(()),
        };
        self.ledgers.act_if(election.id(), Act::CloseCeremonyPhase, &is_there).await
    }
}

/// Returns an election's sealed state, or a problem that explains its absence.
pub fn sealed(election: &ElectionState) -> Result<&SealedState, Problem> {
    let reason = match election.definition().secrecy.trustees() {
        None => "this election's ballots are open; it has no trustees",
        Some(_) => "the organiser has not started the key ceremony yet",
    };
    election.sealed().ok_or_else(|| Problem::new(Code::WrongPhase, reason))
}
