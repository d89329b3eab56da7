//! The pause that the sender's own trouble causes. It is in the store, so that every gateway can begin, show and end it.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use tracing::warn;
use voting_api::MailTrouble;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::log_text::without_addresses;
use voting_gateway_base::store::{RecordKind, from_json, to_json};
use voting_gateway_mail::cause::codes_in;

use super::queue::truncate_reason;
use super::service::Mail;

/// A pause is still shown for this long after its end, while the next mail finds out whether the trouble is over.
const PROBE_TIME: Duration = Duration::from_secs(30);
/// Without an accepted mail, a pause is remembered for this long after its end.
const MEMORY: Duration = Duration::from_secs(3_600);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pause {
    pub trouble: MailTrouble,
    pub reason: String,
    pub until: Timestamp,
}

impl Pause {
    pub(super) fn new(trouble: MailTrouble, reason: &str, until: Timestamp) -> Self {
        Self { trouble, reason: truncate_reason(reason), until }
    }

    /// Whether mails were refused one by one. Then only mailings wait, because a single notice may well get through.
    pub(super) const fn is_about_refusals(&self) -> bool {
        !matches!(self.trouble, MailTrouble::Unavailable | MailTrouble::DailyLimit | MailTrouble::ProviderLimit)
    }

    /// Describes the pause without the mail server's words. A server that cannot be reached has said none.
    fn for_log(&self) -> String {
        match codes_in(&self.reason) {
            codes if !codes.is_empty() => format!("{} ({codes})", self.trouble.describe()),
            _ if self.trouble == MailTrouble::Unavailable => without_addresses(&self.to_string()).into_owned(),
            _ => self.trouble.describe().to_owned(),
        }
    }

    pub(super) fn is_shown_at(&self, now: Timestamp) -> bool {
        now < self.until.saturating_add(PROBE_TIME)
    }
}

impl std::fmt::Display for Pause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.trouble.describe(), self.reason)
    }
}

fn key() -> Result<StoreKey, StoreError> {
    RecordKind::MailPause.key(&[])
}

impl Mail {
    /// Returns the current pause.
    pub async fn pause(&self) -> Result<Option<Pause>, StoreError> {
        Ok(self.last_pause().await?.filter(|pause| pause.is_shown_at(self.clock.now())))
    }

    /// Returns the last pause, unless a mail was accepted since.
    pub(super) async fn last_pause(&self) -> Result<Option<Pause>, StoreError> {
        self.store.get(&key()?).await?.map(|found| from_json(&found.value)).transpose()
    }

    pub(super) async fn begin_pause(&self, pause: &Pause) -> Result<(), StoreError> {
        warn!(reason = pause.for_log(), until = %pause.until, "no mail goes out; it will be tried again");
        let lifetime = pause.until.since(self.clock.now()) + MEMORY;
        self.store.put(key()?, to_json(pause)?, Condition::Any, Some(lifetime)).await
    }

    /// Ends the pause. If the trouble is not over, the next mail begins another.
    pub async fn resume(&self) -> Result<(), StoreError> {
        self.store.delete(key()?, Condition::Any).await
    }
}
