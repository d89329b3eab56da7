//! Says whether a draft can be announced, without changing anything.
//!
//! No rule lives here. These are the checks that [`Elections::publish`] makes between its writes, so a new one belongs in a function
//! that both call. What a partner answers when it is asked for its key cannot be known beforehand.

use voting_api::PartnerName;
use voting_core::election::Phase;
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::custody::is_server_alone;
use super::partnered_publication::check_partner_takes;
use super::service::Elections;

impl Elections {
    /// Fails as [`Self::publish`] would. If that would only start a ceremony, it also fails for what would stop the announcement later.
    pub async fn check_ready(&self, draft: &ElectionState) -> Result<(), Problem> {
        self.rolls.keyring().check_stored(draft.id()).await?;
        self.server_key(draft).await?;
        let mut guard = None;
        if let Some((partner, _)) = PartnerName::of(draft.definition()) {
            // A ceremony that has begun goes on while its pairing is ending.
            let pairing = match self.partners.guard_of(draft).await? {
                Some((_, Some(pairing))) if draft.phase() == Phase::Ready && pairing.ended_at.is_none() => pairing,
                _ => self.pairing_with(&partner).await?,
            };
            guard = Some((partner, pairing));
        }
        let (roll, is_on_ledger) =
            self.rolls.try_publication(draft, |election, roll| self.check_can_be_held(election, roll)).await?;
        if let Some((partner, pairing)) = &guard {
            check_partner_takes(draft, roll.voters, partner, pairing)?;
            self.partners.require_present(pairing).await?;
        }
        self.check_edition(draft).await?;
        // The ledger can judge only its very next act. Sizes, a partner's key and the servers' ceremony would all come first.
        if !is_on_ledger || guard.is_some() {
            return Ok(());
        }
        match draft.phase() {
            Phase::Draft => self.check_ledger_takes(draft.id(), Phase::Ready),
            _ if is_server_alone(draft.definition()) => Ok(()),
            _ => self.check_ledger_takes(draft.id(), Phase::Scheduled),
        }
    }

    /// Checks that the ledger would move an election to this phase now.
    pub(super) fn check_ledger_takes(&self, id: ElectionId, to: Phase) -> Result<(), Problem> {
        let now = self.ledgers.basis(id);
        match now.refusal_of(&now.act(Act::Advance { to }))? {
            Some(refusal) => Err(refusal.into()),
            None => Ok(()),
        }
    }
}
