//! Deletes a roll, and all that is kept beside it.

use std::collections::BTreeSet;

use data_encoding::HEXLOWER;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Erasure, RecordKind, erase};

use super::audience::Record;
use super::service::Rolls;
use super::{registered, typed_label};

/// As long as an account's id.
const AUDIT_ID_BYTES: usize = 8;

impl Rolls {
    /// Returns the elections that have a roll.
    pub async fn elections(&self) -> Result<BTreeSet<ElectionId>, StoreError> {
        registered(self.store.as_ref()).await
    }

    /// Returns what the audit log calls a voter. It derives from the election's secret, and leads to no pseudonym.
    pub async fn audit_id(&self, election: ElectionId, label: &str) -> Result<String, Problem> {
        let secret = self.secret(election).await?;
        let Digest(hash) = Digest::of_parts("voting/audit-id/v1", &[secret.bytes(), &election.0, typed_label(label).as_bytes()]);
        Ok(HEXLOWER.encode(&hash[..AUDIT_ID_BYTES]))
    }

    /// Whether a draft takes the voters of an audience from an earlier election's roll.
    pub async fn takes_audience_from(&self, draft: &ElectionState, earlier: ElectionId) -> Result<bool, StoreError> {
        let audiences = self.stored_audiences(draft).await?;
        Ok(audiences.iter().flatten().any(|audience| audience.earlier.is_some_and(|(election, _)| election == earlier)))
    }

    /// Deletes a finished election's voters, the marks of their letters, the audiences that name people, representatives,
    /// pending changes and proposals.
    pub async fn erase(&self, election: ElectionId) -> Result<(), Problem> {
        let (store, _one_at_a_time) = (self.store.as_ref(), self.lock.lock().await);
        if !keep_rules(store, election).await? {
            RecordKind::Audiences.delete_all(store, &[&election]).await?;
        }
        erase(store, election, Erasure::WithRoll).await?;
        self.addresses.forget(election);
        self.directories.forget(election);
        self.namesakes.forget(election);
        self.reaches.forget(election);
        self.weights.forget(election);
        Ok(())
    }
}

/// Reduces an election's audiences to their rules, from which next year's are made. Returns false if nothing is to be kept.
async fn keep_rules(store: &dyn Store, election: ElectionId) -> Result<bool, StoreError> {
    let (record, condition) = match Record::read(store, election).await {
        Err(StoreError::Damaged(_)) => return Ok(false),
        read => read?,
    };
    let rules = record.without_people();
    Ok(rules != Record::default() && rules.write(store, election, condition).await?)
}
