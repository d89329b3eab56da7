//! The scale of a roll's weights, which the election's own entries do not state.
//!
//! Every voter's record has it, also in the rolls of earlier releases. To outlive the roll, it becomes a
//! [`Record`]: at the announcement if there are decimals, and before a weighted roll is erased.

use voting_api::{RollUnits, Scale};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::{ElectionState, Record};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;

use super::scales::stored_scale;
use super::service::Rolls;

impl Rolls {
    /// Returns what the weights of an election, a meeting or a vote stand for. A result stays readable while the store is down.
    pub async fn units(&self, election: &ElectionState) -> RollUnits {
        let Ok(owner) = self.ledgers.current(roll_id(election)) else { return RollUnits::UNKNOWN };
        match self.scale(&owner).await {
            Ok(Some(scale)) => scale.into(),
            _ if is_weighted(&owner) => RollUnits::UNKNOWN,
            _ => RollUnits::default(),
        }
    }

    /// Records the scale of an announced roll with decimals, so that the ledger alone has it.
    pub(super) async fn record_decimals(&self, id: ElectionId) -> Result<(), Problem> {
        match stored_scale(self.store.as_ref(), id).await? {
            None | Some(Scale::WHOLE) => Ok(()),
            Some(scale) => self.ledgers.ensure_record(id, Record::WeightDecimals(scale.decimals())).await,
        }
    }

    /// Records the scale of a roll that is about to be erased, unless every voter has one vote.
    pub async fn record_scale(&self, election: &ElectionState) -> Result<(), Problem> {
        match stored_scale(self.store.as_ref(), election.id()).await? {
            Some(scale) if scale != Scale::WHOLE || is_weighted(election) => {
                self.ledgers.ensure_record(election.id(), Record::WeightDecimals(scale.decimals())).await
            }
            _ => Ok(()),
        }
    }

    async fn scale(&self, election: &ElectionState) -> Result<Option<Scale>, StoreError> {
        let id = election.id();
        if !election.was_announced() {
            return stored_scale(self.store.as_ref(), id).await;
        }
        match self.ledgers.recorded_scale(id) {
            None => self.scales.get(self.store.as_ref(), id).await,
            recorded => Ok(recorded),
        }
    }
}

fn is_weighted(election: &ElectionState) -> bool {
    election.roll_weight().is_some_and(|weight| weight != election.roll_size())
}
