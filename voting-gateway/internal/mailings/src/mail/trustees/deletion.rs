//! The mail that asks trustees to delete their keys, once an election is erased.

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt, encrypt};
use voting_gateway_elections::elections::forget::shared_keys;
use voting_gateway_mail::template::Language;

use super::delivery::values;
use super::{record, texts, turn};
use crate::mail::service::Mail;
use crate::mail::{Letter, compose};

const PURPOSE: &str = "address of a trustee";

/// A queued request to delete a key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::mail) struct KeyDeletion {
    election: ElectionId,
    /// The trustee's number in the definition.
    trustee: u16,
    /// Encrypted, because the mail may still be waiting when the erasure purges the store's files.
    address: String,
    language: Language,
}

impl Mail {
    /// Queues a mail to each trustee whose key no other election needs. Call it before the trustees' addresses are erased.
    pub async fn ask_to_delete_keys(&self, election: &ElectionState) -> Result<(), Problem> {
        let (record, _) = record::find(self.store.as_ref(), election.id()).await?;
        let fallbacks = self.fallbacks(election).await?;
        let shared = shared_keys(&self.ledgers.chains().snapshot(), election);
        let people: Vec<_> = turn::people(election).filter(|(_, trustee)| !shared.contains(&trustee.key)).collect();
        for (number, trustee) in people {
            let has_key = !self.invitations(election).is_awaited(trustee);
            let Some(mailbox) = fallbacks.mailbox(&record, trustee).filter(|_| has_key) else { continue };
            let address = encrypt(&self.secret, PURPOSE, mailbox.address.as_bytes()).map_err(Problem::internal)?;
            let mail = KeyDeletion { election: election.id(), trustee: number, address, language: mailbox.language };
            self.send_key_deletion(mail).await?;
        }
        Ok(())
    }
}

impl KeyDeletion {
    pub(in crate::mail) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let Some(election) = mail.ledgers.chains().election(self.election) else { return Ok(None) };
        let trustee = turn::people(&election).find(|(number, _)| *number == self.trustee);
        let address = decrypt(&mail.secret, PURPOSE, &self.address).and_then(|bytes| String::from_utf8(bytes).ok());
        let (Some((_, trustee)), Some(address)) = (trustee, address) else { return Ok(None) };
        let values = values(&election, self.language, &trustee.name, mail.trustee_link(&election, trustee));
        let draft = texts::draft("mail-trustee-delete-key", "", false, self.language, values);
        compose::signed(mail, draft, (&trustee.name, &address)).await.map(Some)
    }
}
