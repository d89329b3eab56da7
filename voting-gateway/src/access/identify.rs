//! Decides which voter of a roll a provider's person is.
//!
//! Member number and addresses can match different voters, and can change during an election. One account still acts as one
//! voter: the first for whom it asks for a key. Until then, a voter who has voted comes first, then one who has a key, then the
//! match by member number, and then that by address.

use std::cmp::Reverse;

use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::Voter;

use super::service::Access;
use crate::accounts::Account;

impl Access {
    /// Looks for a person on a roll, so that [`Account::label_in`] and [`Account::pseudonym_in`] know the answer.
    pub(crate) async fn identify(&self, account: &mut Account, election: &ElectionState) -> Result<(), StoreError> {
        let secret = self.rolls.keyring().load(roll_id(election)).await?;
        if account.identities.is_empty() {
            return Ok(());
        }
        let meeting = election.meeting_id().and_then(|id| self.ledgers.chains().election(id));
        let election = meeting.as_deref().unwrap_or(election);
        let mut labels = self.matching_labels(account, election).await?;
        if let Some(bound) = account.bound_labels.get(&election.id()) {
            labels.retain(|label| label == bound);
        }
        labels.sort_by_key(|label| {
            let record = secret.as_ref().and_then(|secret| election.voter(&secret.pseudonym(label)));
            Reverse(record.map(|record| record.counted.is_some()))
        });
        account.found_labels.insert(election.id(), labels.into_iter().next());
        Ok(())
    }

    /// Like [`Self::identify`], for a caller who may be anonymous.
    pub(crate) async fn identified(
        &self,
        account: Option<Account>,
        election: &ElectionState,
    ) -> Result<Option<Account>, StoreError> {
        let Some(mut account) = account else { return Ok(None) };
        self.identify(&mut account, election).await?;
        Ok(Some(account))
    }

    /// Binds a provider's person to one voter for the rest of an election.
    pub(crate) async fn bind_label(&self, account: &Account, election: ElectionId, label: &str) -> Result<(), Problem> {
        if account.identities.is_empty() {
            return Ok(());
        }
        let bind = |account: &mut Account| {
            let bound = account.bound_labels.entry(election).or_insert_with(|| label.to_owned());
            if bound == label { Ok(()) } else { Err(Code::ChangedMeanwhile.into()) }
        };
        self.people.update(&account.email, bind).await
    }

    async fn matching_labels(&self, account: &Account, election: &ElectionState) -> Result<Vec<String>, StoreError> {
        let (id, now) = (election.id(), self.clock.now());
        let identities: Vec<_> = self.auth.policy().current_identities(account, now).collect();
        let mut voters = Vec::new();
        for identity in &identities {
            let Some(number) = &identity.member_number else { continue };
            voters.extend(self.rolls.voter(id, number).await?);
        }
        for identity in &identities {
            let Some(address) = &identity.address else { continue };
            // A provider must not get around an account's second factor by moving its address to another person.
            if *address != account.email && self.people.find(address).await?.is_some_and(|owner| !owner.factors.is_empty()) {
                continue;
            }
            voters.extend(match self.rolls.voter(id, address).await?.filter(is_reached_at_label) {
                None => self.rolls.only_voter_at(election, address).await?,
                labelled => labelled,
            });
        }
        // A credential belongs to the holder of its key, even if its name looks like a member number.
        voters.retain(|voter| voter.key.is_none());
        let keeps_address = !account.has_moved() || account.bound_labels.get(&id) == Some(&account.email);
        if keeps_address && voters.iter().all(|voter| voter.label != account.email) {
            voters.extend(self.rolls.voter(id, &account.email).await?.filter(is_reached_at_label));
        }
        Ok(voters.into_iter().map(|voter| voter.label).collect())
    }
}

/// A label never changes. Once the office has corrected the address, the label may name somebody else.
fn is_reached_at_label(voter: &Voter) -> bool {
    voter.mail_address().is_none_or(|address| address == voter.label)
}
