//! Hands a mail to the transport, and counts it.

use tracing::warn;
use voting_api::{MailQuota, MailTrouble};
use voting_core::seams::StoreError;

use super::service::Mail;
use super::{CalendarEntry, Enclosures, InlineLogo, Letter, Pause, PostError, Retry, guest_mail, quota};

/// Why a mail was not sent.
pub enum Unsent {
    /// The limit per day is reached.
    Held(Pause),
    Failed(PostError),
}

impl From<Unsent> for PostError {
    fn from(unsent: Unsent) -> Self {
        match unsent {
            Unsent::Held(pause) => Self::Closed(pause.to_string()),
            Unsent::Failed(error) => error,
        }
    }
}

const fn closed(reason: String) -> Unsent {
    Unsent::Failed(PostError::Closed(reason))
}

impl Mail {
    /// Returns the use of the limit per day, if there is one.
    pub async fn quota(&self) -> Result<Option<MailQuota>, StoreError> {
        match self.current().await?.per_day {
            0 => Ok(None),
            per_day => Ok(Some(MailQuota { per_day, used: quota::used(self.store.as_ref(), self.clock.now()).await? })),
        }
    }

    /// Sends a mail at once, within the limit per day.
    pub async fn hand_over(&self, letter: &Letter) -> Result<(), Unsent> {
        self.hand_over_with(letter, None).await
    }

    /// Like [`Self::hand_over`], for a mail that may have a meeting's calendar entry.
    pub async fn hand_over_with(&self, letter: &Letter, calendar: Option<&CalendarEntry>) -> Result<(), Unsent> {
        self.dispatch(letter, calendar, |error| Err(closed(error.to_string()))).await
    }

    /// Like [`Self::hand_over`]. If the store fails, the mail goes out uncounted and without the logo.
    pub(super) async fn hand_over_despite_store(&self, letter: &Letter) -> Result<(), Unsent> {
        self.dispatch(letter, None, |_| Ok(())).await
    }

    /// Every mail passes through here.
    async fn dispatch(
        &self,
        letter: &Letter,
        calendar: Option<&CalendarEntry>,
        on_store_error: fn(StoreError) -> Result<(), Unsent>,
    ) -> Result<(), Unsent> {
        let (post, store, now) = (self.post(), self.store.as_ref(), self.clock.now());
        let postman = post.postman.as_ref().ok_or_else(|| closed("there is no mail server".to_owned()))?;
        let logo = self.organisation.logo().await.or_else(|error| on_store_error(error).map(|()| None))?;
        let limit = post.per_day;
        if limit > 0
            && let Err(until) = quota::reserve(store, now, limit).await.or_else(|error| on_store_error(error).map(Ok))?
        {
            return Err(Unsent::Held(Pause::new(MailTrouble::DailyLimit, &format!("at most {limit} in 24 hours"), until)));
        }
        let logo = logo.filter(|_| !guest_mail::is_guest(letter)).map(InlineLogo::new);
        let sent = postman.send_with(letter, &Enclosures::new(logo.as_ref(), calendar)).await;
        let (outcome, noted) = match &sent {
            Ok(Some(relay_id)) => ("sent", self.note_relay_id(&letter.id, relay_id).await),
            Ok(None) => ("sent", Ok(())),
            Err(error) => {
                let outcome = match Retry::of(error) {
                    Retry::Later => "later",
                    Retry::WhenOpen => "closed",
                    Retry::Never => "refused",
                };
                (outcome, if limit > 0 { quota::release(store, now).await } else { Ok(()) })
            }
        };
        if let Err(error) = noted {
            warn!(%error, "a note about a mail cannot be stored");
        }
        if self.configured.is_metered {
            metrics::counter!("mails_total", "outcome" => outcome).increment(1);
        }
        sent.map(drop).map_err(Unsent::Failed)
    }
}
