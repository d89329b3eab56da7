//! Stops the key that came with a replaced link. A ballot needs no session, so that key would otherwise go on voting.
//!
//! Where its rules allow, the ledger replaces the key with one that nobody has. Otherwise the key is marked in the store, and
//! every gateway refuses its ballots.

use std::time::Duration;

use tracing::warn;
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::election::{Phase, RevoteRule};
use voting_core::entry::Proceeding;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::state::{ElectionState, MAX_REPRESENTATIVE_KEYS};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{RecordKind, Stored};
use voting_gateway_ledger::ledger::Plan;
use voting_gateway_ledger::ledger::members::{own_ballot, own_key};

use crate::roll::{Participant, Rolls, Voter};

fn mark_of(election: ElectionId, key: &PublicKey) -> Result<StoreKey, StoreError> {
    RecordKind::RevokedKey.key(&[&election, key])
}

/// Whether the voter has cast a ballot that they cannot replace.
fn has_final_ballot(election: &ElectionState, voter: &Pseudonym) -> bool {
    election.definition().revote == RevoteRule::FirstCounts && own_ballot(election, voter).is_some()
}

/// Returns how many more keys the ledger would take for a voter or a representative who has one.
pub(super) fn keys_left(election: &ElectionState, owner: &Pseudonym) -> usize {
    if let Some(record) = election.voter(owner) {
        return if has_final_ballot(election, owner) { 0 } else { record.replaceable.into() };
    }
    let is_theirs =
        |proceeding: &Proceeding| matches!(proceeding, Proceeding::Representative { pseudonym, .. } if pseudonym == owner);
    let used = election.proceedings().iter().filter(|minuted| is_theirs(&minuted.proceeding)).count();
    usize::from(MAX_REPRESENTATIVE_KEYS).saturating_sub(used)
}

/// Whether the owner's key can still cast a ballot, or act in a meeting or as a proxy.
pub(super) fn is_key_in_use(election: &ElectionState, owner: &Pseudonym) -> bool {
    let is_spent = has_final_ballot(election, owner) && !election.terms().have_attendance();
    election.phase() <= Phase::Open && !is_spent
}

/// Whether the ledger can stop the owner's key. The owner needs one more after that, for their own device.
pub(super) fn can_replace_key(election: &ElectionState, owner: &Pseudonym) -> bool {
    keys_left(election, owner) > 1
}

impl Rolls {
    /// How long a gateway may go by the marks that it has read. Whoever sets one waits that long.
    pub const MARKS_TTL: Duration = Duration::from_secs(1);

    /// Stops the present key of a voter or a representative. Once it returns, no gateway takes a ballot under that key.
    ///
    /// A key that was made offline came with no link, and stays.
    pub async fn revoke_key(&self, id: ElectionId, label: &str) -> Result<(), Problem> {
        if !self.ledgers.current(id)?.was_announced() {
            return Ok(());
        }
        // Another gateway may just have certified a key. If that cannot be known, the one that is known is revoked all the same.
        let caught_up = self.ledgers.catch_up(id).await;
        self.revoke_known_key(id, label).await.and(caught_up).map_err(|problem| {
            let detail = "the link is replaced, but a device that has used the old one may still vote: replace the link again";
            problem.reworded(detail.to_owned())
        })
    }

    async fn revoke_known_key(&self, id: ElectionId, label: &str) -> Result<(), Problem> {
        let election = self.ledgers.current(id)?;
        let owner = self.secret(id).await?.pseudonym(label);
        let Some(key) = own_key(&election, &owner) else { return Ok(()) };
        let participant = self.participant(&election, label).await?;
        let is_made_offline = matches!(participant, Some(Participant::Member(Voter { key: Some(_), .. })));
        if !is_key_in_use(&election, &owner) || is_made_offline {
            return Ok(());
        }
        // The mark comes first, because the authorities may not answer.
        self.mark_key(id, &key).await?;
        if can_replace_key(&election, &owner) {
            match self.replace_with_unheld_key(id, owner, key).await {
                Ok(()) => return Ok(self.unmark_key(id, &key).await?),
                Err(problem) => warn!(election = %id, code = problem.code(), "only the gateways refuse the key of a replaced link"),
            }
        }
        tokio::time::sleep(Self::MARKS_TTL).await;
        Ok(())
    }

    /// It is no vacant key: a device that is told of none would send its old one again, instead of making another.
    async fn replace_with_unheld_key(&self, id: ElectionId, owner: Pseudonym, key: PublicKey) -> Result<(), Problem> {
        let unheld = SigningKey::from_seed(random_bytes().map_err(Problem::internal)?).public();
        self.ledgers
            .ensure(id, &mut |now| {
                let election = now.election()?;
                if own_key(election, &owner) != Some(key) {
                    return Ok(Plan::Done);
                }
                Ok(Plan::submit(match election.voter(&owner) {
                    Some(_) => now.replacement(key, unheld),
                    None => now.act(Proceeding::Representative { pseudonym: owner, key: unheld }.into_act()),
                }))
            })
            .await
    }

    pub(super) async fn mark_key(&self, id: ElectionId, key: &PublicKey) -> Result<(), StoreError> {
        Stored::at(self.store.as_ref(), mark_of(id, key)?).write_if(Condition::Any, key).await?;
        Ok(())
    }

    /// Returns the keys that only the gateways refuse.
    pub async fn marked_keys(&self, id: ElectionId) -> Result<Vec<PublicKey>, StoreError> {
        RecordKind::RevokedKey.list(self.store.as_ref(), &[&id], |_| true).await
    }

    pub async fn is_key_marked(&self, id: ElectionId, key: &PublicKey) -> Result<bool, StoreError> {
        Ok(self.store.get(&mark_of(id, key)?).await?.is_some())
    }

    /// Lets the gateways take a key again.
    pub async fn unmark_key(&self, id: ElectionId, key: &PublicKey) -> Result<(), StoreError> {
        let mark = Stored::<PublicKey>::at(self.store.as_ref(), mark_of(id, key)?);
        mark.update(|marked| {
            *marked = None;
            Ok(())
        })
        .await
    }
}
