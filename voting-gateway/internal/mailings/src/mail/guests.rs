//! Mail that this server sends for another organisation, whose election it guards.
//!
//! The guard words each mail, and queues it in the same write that notes it as told. It goes out only while this server's own
//! organisation has none to send, and has no logo, which would suggest that the election is this organisation's.

use tokio::sync::watch;
use voting_core::ids::ElectionId;
use voting_core::seams::{KeyClass, Op, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{encrypt, sha256_hex};
use voting_gateway_base::store::{delete_where, to_json};
use voting_gateway_elections::partner::GUARD_TAG as TAG;

use super::guest_mail::{GuestMail, ID_PREFIX, PURPOSE};
use super::key_time::sortable_time;
use super::notices::{NOTICE_PREFIX, queued_guest_mail};
use super::sender::Sender;
use super::service::Mail;
use super::{Letter, outbox};

/// The mails of one election that may be due at a time. So elections take turns, and each mail is worded shortly before it is sent.
const MAX_DUE: usize = 25;
/// The same for all elections together.
const MAX_ALL_DUE: usize = 250;
/// The mails that go out before the sender looks for its own organisation's again.
const BATCH_LEN: usize = 2;

fn short_hash(text: &str) -> String {
    sha256_hex(text).chars().take(20).collect()
}

/// Returns how the ids of an election's mails begin. It does not reveal the election, which may be for members only.
fn id_prefix(election: ElectionId) -> String {
    format!("{ID_PREFIX}{}.", short_hash(&election.to_string()))
}

impl Mail {
    /// Returns how many more mails about a guarded election the queue takes now.
    pub async fn guest_room(&self, election: ElectionId) -> Result<usize, StoreError> {
        if !self.can_send().await? {
            return Ok(0);
        }
        // A semicolon sorts after the colon that follows the time.
        let (end, own) = (format!("{NOTICE_PREFIX}{};", sortable_time(self.clock.now())), id_prefix(election));
        let mut due = self.store.list(TAG, KeyClass::Account, NOTICE_PREFIX, None, MAX_ALL_DUE).await?;
        due.retain(|(key, _)| key.path() < end.as_str());
        let of_election = due.iter().filter(|(key, _)| key.path().contains(&own)).count();
        Ok(MAX_DUE.saturating_sub(of_election).min(MAX_ALL_DUE - due.len()))
    }

    /// Whether a mail about a guarded election is waiting to be sent. If the queue is too long to look through, one may be.
    pub async fn has_guest_mail(&self, election: ElectionId) -> Result<bool, StoreError> {
        let (queued, own) = (self.store.list(TAG, KeyClass::Account, NOTICE_PREFIX, None, MAX_ALL_DUE).await?, id_prefix(election));
        Ok(queued.len() == MAX_ALL_DUE || queued.iter().any(|(key, _)| key.path().contains(&own)))
    }

    /// Returns the write that queues a mail about a guarded election. `occasion` tells it from all others, and is not revealed.
    ///
    /// Once the mail server has accepted it, the time is stored under `receipt`, which is among the election's guarded data.
    pub fn guest_mail(
        &self,
        election: ElectionId,
        occasion: &str,
        letter: Letter,
        receipt: Option<&StoreKey>,
    ) -> Result<Op, Problem> {
        let letter = Letter { id: id_prefix(election) + &short_hash(occasion), ..letter };
        let sealed = encrypt(&self.secret, PURPOSE, &to_json(&letter)?).map_err(Problem::internal)?;
        let receipt = receipt.map(|key| key.path().to_owned());
        Ok(queued_guest_mail(self.clock.now(), &letter.id, GuestMail { sealed, receipt })?)
    }

    /// Deletes the queued and stored mails about a guarded election. There are no delivery records, and bounces are not kept.
    ///
    /// [`Self::erase`] would not do: another server has chosen the id, which may also be that of one of this server's elections.
    pub async fn erase_guest_mail(&self, election: ElectionId) -> Result<(), StoreError> {
        let (store, own) = (self.store.as_ref(), id_prefix(election));
        delete_where(store, TAG, NOTICE_PREFIX, |key, _| key.path().contains(&own)).await?;
        if let Some(stored) = self.outbox() {
            delete_where(store, outbox::TAG, "", |_, value| String::from_utf8_lossy(value).contains(&own)).await?;
            stored.forget_len().await;
        }
        self.forget_quoted_addresses().await
    }
}

impl Sender {
    /// Sends a few of these mails, unless half of the limit per day is used. Returns whether it has sent any.
    pub(super) async fn guest_mails(&mut self, stop: &watch::Receiver<bool>) -> Result<bool, StoreError> {
        if self.mail.quota().await?.is_some_and(|quota| quota.used >= quota.per_day.div_ceil(2)) {
            return Ok(false);
        }
        self.send_first(TAG, BATCH_LEN, stop).await
    }
}
