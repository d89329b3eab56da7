//! Corrects and removes voters.
//!
//! Until the roll is fixed, these changes go through the ledger like any other. Afterwards, fields that the ledger does not hold
//! can still be corrected, because a wrong address often shows only when mail bounces.

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::change::check_changeable;
use super::correction::Correction;
use super::plan::Edit;
use super::progress::Progress;
use super::service::Rolls;
use super::write::write;
use super::{Change, Difference, Voter, find, find_version, unknown_voter};

/// Attempts to update a voter during concurrent writes.
const MAX_ATTEMPTS: usize = 20;

/// Replaces a voter's record if it still has this version. Returns whether it did.
async fn replace(
    store: &dyn Store,
    election: ElectionId,
    (stored, version): (&Voter, u64),
    voter: Voter,
) -> Result<bool, StoreError> {
    let change = Change { voter, replaces: Some(version), weighed: stored.weight, is_struck_out: false };
    Ok(write(store, election, &[change], None, &Progress::default()).await? > 0)
}

/// Sets or clears the reason why `address` is undeliverable. Returns false if the voter no longer has that address.
async fn store_undeliverable(
    store: &dyn Store,
    election: ElectionId,
    label: &str,
    address: &str,
    undeliverable: Option<&str>,
) -> Result<bool, StoreError> {
    while let Some((stored, version)) = find_version(store, election, label).await? {
        if stored.mail_address() != Some(address) {
            return Ok(false);
        }
        let voter = Voter { undeliverable: undeliverable.map(str::to_owned), ..stored.clone() };
        if voter == stored || replace(store, election, (&stored, version), voter).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

impl Rolls {
    /// Corrects a voter. The weight can change only until the roll is fixed, and an entry with proxies cannot change hands.
    pub async fn correct_voter(&self, id: ElectionId, label: &str, correction: &Correction) -> Result<Voter, Problem> {
        let store = self.store.as_ref();
        let may_change = || check_changeable(self.ledgers.election(&id.to_string(), true)?.as_ref());
        if may_change().is_ok() {
            self.edit_roll(id, &Edit::Correct(label, correction), &Progress::default()).await?;
            return find(store, id, label).await?.ok_or_else(|| unknown_voter(label));
        }
        for _ in 0..MAX_ATTEMPTS {
            let (stored, version) = find_version(store, id, label).await?.ok_or_else(|| unknown_voter(label))?;
            let voter = correction.applied(&stored)?;
            if (voter.weight, voter.decimals) != (stored.weight, stored.decimals) {
                may_change()?;
            }
            if stored.may_change_hands(&voter) {
                self.check_has_no_proxies(id, &stored).await?;
            }
            if voter == stored || replace(store, id, (&stored, version), voter.clone()).await? {
                return Ok(voter);
            }
        }
        Err(Problem::new(Code::ChangedMeanwhile, "somebody else is changing this voter; check again"))
    }

    /// The ledger ties a proxy to a member number, so the number's next holder would inherit it, here or in a run-off.
    async fn check_has_no_proxies(&self, id: ElectionId, voter: &Voter) -> Result<(), Problem> {
        if self.ledgers.current(id)?.terms().proxies().is_none() {
            return Ok(());
        }
        // Another gateway may just have recorded one.
        self.ledgers.catch_up(id).await?;
        let election = self.ledgers.current(id)?;
        let pseudonym = self.secret(id).await?.pseudonym(&voter.label);
        let Some(attendee) = election.attendance().member(&pseudonym) else { return Ok(()) };
        if attendee.holds.is_empty() && attendee.proxy.is_none() {
            return Ok(());
        }
        let refusal = if election.phase() > Phase::Open {
            "refusal-renamed-after-proxies"
        } else if attendee.holds.is_empty() {
            "refusal-renamed-gave-proxy"
        } else {
            "refusal-renamed-holds-proxies"
        };
        let name = if voter.name.is_empty() { &voter.label } else { &voter.name };
        Err(Problem::worded(Code::ProxiesRemain, refusal, &[("name", name), ("title", &election.definition().title)]))
    }

    /// Removes a voter before the roll is fixed. Returns the number of remaining voters.
    pub async fn strike_out(&self, id: ElectionId, label: &str) -> Result<u64, Problem> {
        let (difference, size) = self.edit_roll(id, &Edit::Remove(&[label]), &Progress::default()).await?;
        if difference.absent.is_empty() { Ok(size.voters) } else { Err(unknown_voter(label)) }
    }

    /// Removes all these voters, or none. Returns the changes, and the number of remaining voters.
    pub async fn remove(&self, election: &ElectionState, labels: &[String]) -> Result<(Difference, u64), Problem> {
        check_changeable(election)?;
        let (id, labels) = (election.id(), labels.iter().map(String::as_str).collect::<Vec<_>>());
        let (difference, size) = self.edit_roll(id, &Edit::Remove(&labels), &self.imports.begin(id, labels.len())).await?;
        Ok((difference, size.voters))
    }

    /// Sets or clears the reason why a voter's address is undeliverable. Returns whether the roll still has that address.
    pub async fn set_undeliverable(
        &self,
        election: ElectionId,
        label: &str,
        address: &str,
        undeliverable: Option<&str>,
    ) -> Result<bool, Problem> {
        // Finish any pending change of the roll first, or one of the two writes would be lost.
        let _one_at_a_time = self.lock.lock().await;
        self.end_pending(election).await?;
        Ok(store_undeliverable(self.store.as_ref(), election, label, address, undeliverable).await?)
    }
}
