//! Looks into the mailbox at intervals, and remembers how far it has read.

use std::time::Duration;

use tokio::time::sleep;
use tracing::{info, warn};
use voting_core::seams::Condition;
use voting_gateway_base::log_text::without_addresses;
use voting_gateway_base::store::{RecordKind, from_json, to_json};

use super::imap::{Batch, Mailbox, Position};
use super::mailbox_error_key;
use crate::mail::queue::truncate_reason;
use crate::mail::service::Mail;

/// The time between two looks, unless the retry delay is shorter. Providers lock out clients that sign in much more often.
const INTERVAL: Duration = Duration::from_secs(60);
const MIN_INTERVAL: Duration = Duration::from_millis(100);
/// After a failure it waits this many intervals, because the owner's own mail program would be locked out too.
const INTERVALS_AFTER_FAILURE: u32 = 10;
/// An error is shown until shortly after the next attempt should have replaced it.
const ERROR_LIFETIME: Duration = Duration::from_secs(20 * 60);

impl Mail {
    pub(super) async fn watch_mailbox(&self) {
        let interval = self.configured.retry_after.clamp(MIN_INTERVAL, INTERVAL);
        loop {
            let Some(mailbox) = self.current().await.ok().and_then(|post| post.mailbox.clone()) else {
                if !self.configured.is_open_to_setup() {
                    return;
                }
                sleep(interval).await;
                continue;
            };
            let read = self.read_mailbox(&mailbox).await;
            self.note_mailbox_error(read.as_ref().err()).await;
            match read {
                Ok(true) => {}
                Ok(false) => sleep(interval).await,
                Err(_) => sleep(interval * INTERVALS_AFTER_FAILURE).await,
            }
        }
    }

    /// Processes the next messages. Returns whether more are waiting.
    async fn read_mailbox(&self, mailbox: &Mailbox) -> Result<bool, String> {
        let of_store = |error: voting_core::seams::StoreError| error.to_string();
        let key = RecordKind::MailboxPlace.key(&[]).map_err(of_store)?;
        let before = self.store.get(&key).await.map_err(of_store)?.and_then(|found| from_json::<Position>(&found.value).ok());
        let Batch { reports, position, has_more } = mailbox.read(before.as_ref(), self.clock.now()).await?;
        for report in reports {
            let voters = self.process_bounce(&report).await.map_err(|problem| problem.code().to_owned())?;
            info!(voters, "a mail came back");
        }
        if before.as_ref() != Some(&position) {
            self.store.put(key, to_json(&position).map_err(of_store)?, Condition::Any, None).await.map_err(of_store)?;
        }
        Ok(has_more)
    }

    pub(in crate::mail) async fn note_mailbox_error(&self, error: Option<&String>) {
        let Ok(key) = mailbox_error_key() else { return };
        if let Some(error) = error {
            // What follows the colon is the server's answer, which may quote a mail. Administrators see it with the mail's status.
            warn!(error = &*without_addresses(error.split(": ").next().unwrap_or_default()), "mails that came back cannot be read");
            let _ = self.store.put(key, truncate_reason(error).into_bytes(), Condition::Any, Some(ERROR_LIFETIME)).await;
        } else if matches!(self.store.get(&key).await, Ok(Some(_))) {
            let _ = self.store.delete(key, Condition::Any).await;
        }
    }
}
