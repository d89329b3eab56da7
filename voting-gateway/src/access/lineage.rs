//! Decides what a caller learns of the election that another replaces, or is replaced by. Only one of the two may be hidden.

use std::sync::Arc;

use voting_api::ReplacedElection;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::replacement::replaced_election;

use super::service::Access;
use super::teams::{ReplacementOrder, Team};

impl Access {
    /// Stores an organiser's wishes with the team of a replacement. A repeated request cannot let the old links back in.
    pub(crate) async fn order_replacement(&self, id: ElectionId, order: &ReplacementOrder) -> Result<(), Problem> {
        let change = |team: &mut Team| {
            let has_new_links = order.has_new_links || team.replacement.as_ref().is_some_and(|before| before.has_new_links);
            team.replacement = Some(ReplacementOrder { reason: order.reason.clone(), has_new_links });
            true
        };
        self.teams.change(self.store.as_ref(), id, change).await?;
        Ok(())
    }

    /// Describes what an election replaces, for a caller who may see it. That there was an earlier election is never hidden.
    pub(crate) async fn replaced_election(
        &self,
        caller: Option<&Caller>,
        election: &ElectionState,
    ) -> Result<Option<ReplacedElection>, Problem> {
        let (lineage, id) = (self.rolls.lineage(), election.id());
        let Some((earlier, mut model)) = lineage.predecessor(id).zip(replaced_election(lineage, id)) else { return Ok(None) };
        if !self.admits(caller, &earlier).await? {
            model.id = None;
            if !self.settings.is_members_only(election).await? {
                model.reason = None;
            }
        }
        Ok(Some(model))
    }

    /// Returns the newest election in this one's place, if the caller may see it, or their link leads there.
    pub(crate) async fn successor(
        &self,
        caller: Option<&Caller>,
        earlier: &ElectionState,
    ) -> Result<Option<Arc<ElectionState>>, Problem> {
        let later = self.rolls.lineage().successors(earlier);
        let Some(newest) = later.last() else { return Ok(None) };
        let linked = caller.filter(|caller| caller.account.only_election().is_some());
        let is_on_roll = match linked.and_then(|caller| caller.account.label_in(earlier.id())) {
            Some(label) => {
                let ids: Vec<_> = later.iter().map(|election| election.id()).collect();
                self.rolls.is_handed_on(earlier.id(), label, &ids).await?
            }
            None => false,
        };
        Ok((is_on_roll || self.admits(caller, newest).await?).then(|| Arc::clone(newest)))
    }
}
