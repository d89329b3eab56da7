//! Makes up for marks of revoked keys that the store has lost.
//!
//! Nobody knows which keys had one. But a mark costs the rightful voter nothing, because their link lifts it. So every key that
//! may have had one is marked again. That takes an up-to-date roll; until there is one, such keys wait.

use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::RecordKind;
use voting_gateway_base::store::revisions::{Subject, Topic};
use voting_gateway_ledger::ledger::members::{own_key, signer_of};

use super::revocation::{can_replace_key, is_key_in_use};
use crate::roll::outdated::representatives_of;
use crate::roll::{Rolls, Voter};

const fn marks_of(id: ElectionId) -> Subject {
    Subject { election: Some(id), topic: Topic::RevokedKeys, bucket: None }
}

impl Rolls {
    pub async fn has_lost_marks(&self, id: ElectionId) -> Result<bool, StoreError> {
        Ok(!self.outdated_among(id, &[marks_of(id)]).await?.is_empty())
    }

    /// Whether the roll or the representatives are outdated.
    pub async fn has_lost_links(&self, id: ElectionId) -> Result<bool, StoreError> {
        let are_representatives_outdated = !self.outdated_among(id, &[representatives_of(id)]).await?.is_empty();
        Ok(self.is_outdated(id).await? || are_representatives_outdated)
    }

    /// Guards a key while marks are lost. It refuses those that [`Self::renew_lost_marks`] may yet mark, and no others.
    pub async fn check_unmarked_key(&self, id: ElectionId, key: &PublicKey) -> Result<(), Problem> {
        let election = self.ledgers.current(id)?;
        let Some(owner) = signer_of(&election, key) else { return Ok(()) };
        if !is_key_in_use(&election, &owner) {
            return Ok(());
        }
        let must_wait = match self.may_have_replaced_link(&election, &owner).await {
            // Ballots must not depend on the store, so only those keys wait for it that nothing but a mark can stop.
            Err(problem) if problem.is(Code::StoreUnavailable) => !can_replace_key(&election, &owner),
            answer => answer?,
        };
        if must_wait {
            let detail = "the store has lost track of which links were replaced, so this device cannot vote until that is repaired";
            return Err(Problem::new(Code::StoreOutdated, detail));
        }
        Ok(())
    }

    async fn may_have_replaced_link(&self, election: &ElectionState, owner: &Pseudonym) -> Result<bool, Problem> {
        let id = election.id();
        if election.voter(owner).is_none() {
            let secret = self.secret(id).await?;
            for representative in self.appointments(election).await?.representatives {
                let label = representative.label();
                if secret.pseudonym(&label) == *owner {
                    return Ok(representative.link > 0 || self.is_entry_outdated(id, &label).await?);
                }
            }
            return Ok(true);
        }
        // The store may have lost the whole entry.
        let Some(voter) = self.voter_behind(id, owner).await? else { return Ok(true) };
        if voter.key.is_some() {
            return Ok(false); // it was made offline, and came with no link
        }
        let links = [Subject::of_voter(Topic::Links, id, &voter.label)];
        Ok(voter.link > 0 || !self.outdated_among(id, &links).await?.is_empty())
    }

    /// Marks every key that may have lost its mark. It does nothing while the roll or the representatives are outdated too.
    pub async fn renew_lost_marks(&self, id: ElectionId) -> Result<(), Problem> {
        if !self.has_lost_marks(id).await? || self.has_lost_links(id).await? || self.is_miscounted(id).await? {
            return Ok(());
        }
        let election = self.ledgers.current(id)?;
        let secret = self.secret(id).await?;
        for label in self.with_replaced_links(&election).await? {
            let owner = secret.pseudonym(&label);
            // Even a key that the ledger can replace keeps its mark if the authorities did not answer.
            if let Some(key) = own_key(&election, &owner)
                && is_key_in_use(&election, &owner)
            {
                self.mark_key(id, &key).await?;
            }
        }
        Ok(self.revisions.adopt(marks_of(id)).await?)
    }

    /// Returns the labels of the voters and representatives whose link has ever been replaced.
    async fn with_replaced_links(&self, election: &ElectionState) -> Result<Vec<String>, StoreError> {
        let mut labels = Vec::new();
        for representative in self.appointments(election).await?.representatives {
            if representative.link > 0 {
                labels.push(representative.label());
            }
        }
        let id = election.id();
        let is_replaced = |voter: &Voter| voter.link > 0 && voter.key.is_none();
        for voter in RecordKind::Voter.list(self.store.as_ref(), &[&id], is_replaced).await? {
            labels.push(voter.label);
        }
        Ok(labels)
    }
}
