//! Puts a meeting's representatives and their keys on the ledger. They are not on its roll, so each key is a proceeding.

use voting_core::crypto::PublicKey;
use voting_core::entry::Proceeding;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::signer_of;

use super::service::Elections;
use super::voter_keys::{key_conflict, vacant_key};

impl Elections {
    /// Admits a representative under a vacant key, unless the ledger knows them.
    pub async fn admit_representative(&self, meeting: ElectionId, pseudonym: Pseudonym) -> Result<(), Problem> {
        let plan = |_: &LedgerState, now: &ElectionState| -> Result<Option<Proceeding>, Problem> {
            if now.proceedings().representative(&pseudonym).is_some() {
                return Ok(None);
            }
            Ok(Some(Proceeding::Representative { pseudonym, key: vacant_key(now, &pseudonym)? }))
        };
        self.proceed(meeting, &plan).await
    }

    /// Makes this the representative's key, in place of any earlier one.
    pub async fn certify_representative(&self, meeting: ElectionId, pseudonym: Pseudonym, key: PublicKey) -> Result<(), Problem> {
        let plan = |_: &LedgerState, now: &ElectionState| -> Result<Option<Proceeding>, Problem> {
            if now.proceedings().representative(&pseudonym) == Some(key) {
                return Ok(None);
            }
            match signer_of(now, &key) {
                Some(signer) => Err(key_conflict(&pseudonym, &signer)),
                None => Ok(Some(Proceeding::Representative { pseudonym, key })),
            }
        };
        self.proceed(meeting, &plan).await
    }
}
