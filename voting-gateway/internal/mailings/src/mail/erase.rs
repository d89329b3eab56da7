//! Finds the mail records of one voter, and deletes those of an election.

use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{Erasure, RecordKind, delete_where, erase};
use voting_gateway_mail::template::Kind;
use voting_gateway_rolls::roll::{PATH_PREFIX, Voter};

use super::history::Help;
use super::queue::{self, Delivery, GLOBAL_TAG, Mailing, MailingState};
use super::service::Mail;

impl Mail {
    /// Returns what became of each mailing to a voter, and of each mail with their link alone.
    pub async fn deliveries_to(&self, election: ElectionId, label: &str) -> Result<Vec<(Kind, Delivery)>, StoreError> {
        let mut deliveries = Vec::new();
        for mailing in self.mailings(election).await? {
            let delivery = queue::delivery(self.store.as_ref(), election, mailing.number, label).await?;
            deliveries.extend(delivery.map(|delivery| (mailing.kind, delivery)));
        }
        let own = self.history(election, label).await?;
        deliveries.extend(own.iter().filter_map(Help::delivery).map(|delivery| (Kind::Invitation, delivery.clone())));
        Ok(deliveries)
    }

    /// Returns the mailings that include a voter, each with what became of their mail. One that has yet to reach them waits.
    pub async fn mailings_to(&self, election: ElectionId, voter: &Voter) -> Result<Vec<(Mailing, Delivery)>, StoreError> {
        let (place, mut found) = (format!("{PATH_PREFIX}{}", sha256_hex(&voter.label)), Vec::new());
        for mailing in self.mailings(election).await? {
            let is_ahead = mailing.state == MailingState::Going
                && mailing.hours_before_end.is_none()
                && mailing.cursor.as_ref().is_none_or(|cursor| *cursor <= place);
            match queue::delivery(self.store.as_ref(), election, mailing.number, &voter.label).await? {
                Some(delivery) => found.push((mailing, delivery)),
                None if is_ahead && voter.key.is_none() && voter.mail_address().is_some() => {
                    let waiting = Delivery::waiting(voter, mailing.created_at);
                    found.push((mailing, waiting));
                }
                None => {}
            }
        }
        Ok(found)
    }

    /// Deletes an election's mailings, delivery records, queued and stored mails, and trustees' addresses. Returns their number.
    pub async fn erase(&self, election: ElectionId) -> Result<u64, StoreError> {
        let deleted = erase(self.store.as_ref(), election, Erasure::WithMail).await?;
        if let Some(outbox) = self.outbox() {
            outbox.forget_len().await;
        }
        self.forget_quoted_addresses().await?;
        Ok(deleted)
    }

    /// A pause quotes the mail server, which may have quoted an address. If the trouble lasts, the next mail finds it again.
    pub(super) async fn forget_quoted_addresses(&self) -> Result<(), StoreError> {
        delete_where(self.store.as_ref(), GLOBAL_TAG, RecordKind::MailPause.prefix(), |_, value| value.contains(&b'@'))
            .await
            .map(drop)
    }
}
