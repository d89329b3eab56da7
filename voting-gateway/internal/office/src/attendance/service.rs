//! The service that records who attends, and who holds whose proxy.

use std::sync::Arc;

use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_rolls::roll::{Company, Participant, Rolls, ShownName};

use super::batch::Queues;

/// Carries out what the door, the office and members do about attendance and proxies. Whether they may is for its callers to check.
pub struct Door {
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) elections: Arc<Elections>,
    pub(super) mail: Arc<Mail>,
    pub(super) queues: Arc<Queues>,
    /// Held while news is queued for a holder. One act can give the chair hundreds of proxies, whose writes would all collide.
    pub(super) telling: tokio::sync::Mutex<()>,
}

impl Door {
    pub fn new(ledgers: Arc<Ledgers>, rolls: Arc<Rolls>, elections: Arc<Elections>, mail: Arc<Mail>) -> Self {
        Self {
            queues: Arc::new(Queues::new(Arc::clone(&ledgers))),
            telling: tokio::sync::Mutex::default(),
            ledgers,
            rolls,
            elections,
            mail,
        }
    }

    pub(super) async fn company(&self, election: &ElectionState) -> Result<Company, Problem> {
        let secret = self.rolls.secret(election.id()).await?;
        Ok(self.rolls.company(election, secret).await?)
    }

    /// Returns the member or the representative who has this pseudonym.
    pub(super) async fn find(&self, company: &Company, pseudonym: &Pseudonym) -> Result<Option<Participant>, Problem> {
        if let Some(representative) = company.representative(pseudonym) {
            return Ok(Some(Participant::Representative(representative.clone())));
        }
        Ok(self.rolls.voter_behind(company.election(), pseudonym).await?.map(Participant::Member))
    }

    pub(super) async fn name_of(&self, company: &Company, pseudonym: &Pseudonym) -> Result<ShownName, Problem> {
        Ok(self.find(company, pseudonym).await?.map(|person| company.shown(&person)).unwrap_or_default())
    }
}
