//! Corrects and removes individual voters.
//!
//! Until the roll is fixed, these changes go through the ledger like any other. Afterwards, fields that the ledger does not hold
//! can still be corrected, because a wrong address often shows only when mail bounces.

use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};

use super::change::{Wish, check_changeable};
use super::correction::Correction;
use super::progress::Progress;
use super::write::write;
use super::{Change, Entitled, find, find_version, unknown_voter};
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Attempts to update a voter during concurrent writes.
const TRIES: usize = 20;

/// Replaces a voter's record if it still has this version. Returns whether it did.
async fn replace(
    store: &dyn Store,
    election: ElectionId,
    (there, version): (&Entitled, u64),
    voter: Entitled,
) -> Result<bool, StoreError> {
    let change = Change { voter, replaces: Some(version), weighed: there.weight, is_struck_out: false };
    Ok(write(store, election, &[change], None, &Progress::default()).await? > 0)
}

/// Sets or clears the reason why `address` is undeliverable. Returns false if the voter no longer has that address.
pub(crate) async fn note_reach(
    store: &dyn Store,
    election: ElectionId,
    label: &str,
    address: &str,
    undeliverable: Option<&str>,
) -> Result<bool, StoreError> {
    while let Some((there, version)) = find_version(store, election, label).await? {
        if there.mail_address() != Some(address) {
            return Ok(false);
        }
        let voter = Entitled { undeliverable: undeliverable.map(str::to_owned), ..there.clone() };
        if voter == there || replace(store, election, (&there, version), voter).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

impl GatewayState {
    /// Corrects a voter. The weight can change only until the roll is fixed.
    pub(crate) async fn correct_voter(&self, id: ElectionId, label: &str, correction: &Correction) -> Result<Entitled, Problem> {
        let store = self.backend.store.as_ref();
        let may_change = || check_changeable(self.election(&id.to_string(), true)?.as_ref());
        if may_change().is_ok() {
            self.revise(id, &Wish::Correct(label, correction), &Progress::default()).await?;
            return find(store, id, label).await?.ok_or_else(|| unknown_voter(label));
        }
        for _ in 0..TRIES {
            let (there, version) = find_version(store, id, label).await?.ok_or_else(|| unknown_voter(label))?;
            let voter = correction.applied(&there)?;
            if voter.weight != there.weight {
                may_change()?;
            }
            if voter == there || replace(store, id, (&there, version), voter.clone()).await? {
                return Ok(voter);
            }
        }
        Err(Problem::new(Code::ChangedMeanwhile, "somebody else changes this voter at the same time; look again"))
    }

    /// Removes a voter before the roll is fixed. Returns the number of remaining voters.
    pub(crate) async fn strike_out(&self, id: ElectionId, label: &str) -> Result<u64, Problem> {
        let (_, size) = self.revise(id, &Wish::StrikeOut(label), &Progress::default()).await?;
        Ok(size.voters)
    }
}
