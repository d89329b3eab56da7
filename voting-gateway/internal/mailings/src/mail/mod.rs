//! Decides who gets which mail and when, and queues it. `voting-gateway-mail` words it and sends it.

mod alerts;
pub mod backup;
pub mod bounce;
#[cfg(feature = "smtp")]
mod by_account;
mod changes;
mod compose;
mod dispatch;
mod erase;
mod guest_mail;
pub mod guests;
mod history;
mod key_time;
mod link_mail;
mod meeting;
mod news;
mod nominations;
mod notices;
mod outbox;
mod outstanding;
mod pause;
mod person;
mod proxies;
mod proxy_mail;
pub mod queue;
pub mod quota;
mod recent;
mod recent_voters;
mod resend;
mod results;
mod sender;
mod service;
mod set_aside;
#[cfg_attr(not(feature = "smtp"), path = "../absent/mail_setup.rs")]
mod setup;
mod standalone;
mod strike_mail;
mod trial;
mod troubles;
pub mod trustees;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use chrono_tz::Tz;
use tokio::sync::watch;
use voting_api::codes::Code;
use voting_core::seams::{Clock, Store};
use voting_gateway_base::panics::keep_running;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::one_line;
use voting_gateway_mail::template::Language;

pub use compose::{Templates, sample, wording};
pub use history::{Deed, Help};
pub use nominations::{CallNews, NominationMail, NominationNews, NominationReader};
pub use notices::MailSettings;
pub use outbox::Outbox;
pub use outbox::StoredMail;
pub use outstanding::Outstanding;
pub use pause::Pause;
pub use proxy_mail::ProxyNews;
pub use service::Mail;
pub use standalone::{CustomTemplate, Invitation, Recipient};
pub use standalone::{Occasion, WordedNotice};
pub use troubles::{Bulletin, Readers};
pub use voting_gateway_accounts::auth::mail::{PersonMail, SecurityEvent};
#[cfg(feature = "smtp")]
pub use voting_gateway_mail::SmtpPostman;
#[cfg(feature = "smtp")]
pub use voting_gateway_mail::account::SmtpSettingsError;
pub use voting_gateway_mail::{CalendarEntry, Enclosures, InlineLogo, Letter, PostError, Postman, Retry};

/// The default number of mails per minute, which most providers accept.
pub const PER_MINUTE: u32 = 60;
/// The outbox needs no real rate limit.
const OUTBOX_PER_MINUTE: u32 = 60_000;
/// The default delay before the first retry: long enough to pass greylisting.
const RETRY_AFTER: Duration = Duration::from_secs(5 * 60);
/// The longest time between two tries.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(12 * 3_600);

/// Sends mail and reads bounces until `stop` becomes true.
pub async fn run(mail: Arc<Mail>, mut stop: watch::Receiver<bool>) {
    if mail.configured.postman.is_none() && !mail.configured.is_open_to_setup() {
        return voting_cluster::shutdown::requested(&mut stop).await; // nothing can be sent from here
    }
    tokio::join!(
        keep_running("sender", stop.clone(), || sender::run(Arc::clone(&mail), stop.clone())),
        keep_running("bounces", stop.clone(), || bounce::run(Arc::clone(&mail), stop.clone()))
    );
}

/// A gateway's public URL and mail configuration.
#[derive(Clone)]
#[non_exhaustive]
pub struct Post {
    /// The public URL of this service, such as `https://vote.example.org`, without a trailing slash.
    pub public_url: Option<String>,
    /// The mail transport. Without one, no mail is sent.
    pub postman: Option<Arc<dyn Postman>>,
    /// Maximum number of mails per minute. [`Post::new`] replaces 0 with [`PER_MINUTE`].
    pub per_minute: u32,
    /// Maximum number of mails in any 24 hours; 0 sets no limit.
    pub per_day: u32,
    /// The delay before a deferred mail is retried. It triples with each further attempt. A pause for the sender's trouble is as long.
    pub retry_after: Duration,
    /// The folder to read bounces from: a Maildir, or a folder with one file per message.
    pub bounces: Option<PathBuf>,
    #[cfg(feature = "smtp")]
    mailbox: Option<Arc<bounce::Mailbox>>,
    #[cfg(feature = "smtp")]
    login: Option<voting_gateway_mail::account::Login>,
    time_zone: Option<Tz>,
    language: Option<Language>,
    outbox: Option<Outbox>,
    /// Whether its mails count in the metrics of the process.
    is_metered: bool,
}

impl Default for Post {
    fn default() -> Self {
        Self::new(None, None, 0)
    }
}

impl Post {
    /// Creates a configuration from a public URL, a transport and a rate limit.
    #[must_use]
    pub fn new(public_url: Option<String>, postman: Option<Arc<dyn Postman>>, per_minute: u32) -> Self {
        Self {
            public_url: public_url.map(|url| url.trim_end_matches('/').to_owned()),
            postman,
            per_minute: if per_minute == 0 { PER_MINUTE } else { per_minute },
            retry_after: RETRY_AFTER,
            per_day: 0,
            bounces: None,
            #[cfg(feature = "smtp")]
            mailbox: None,
            #[cfg(feature = "smtp")]
            login: None,
            time_zone: None,
            language: None,
            outbox: None,
            is_metered: true,
        }
    }

    /// Creates the configuration of a demonstration: mails go to the store, and administrators read them at `/app/outbox`.
    #[must_use]
    pub fn to_outbox(public_url: String, store: Arc<dyn Store>, clock: Arc<dyn Clock>) -> Self {
        let outbox = Outbox::new(store, clock);
        let postman = Arc::new(outbox.clone());
        Self { outbox: Some(outbox), ..Self::new(Some(public_url), Some(postman), OUTBOX_PER_MINUTE) }
    }

    /// Returns the configuration of a practice: an outbox, with this one's time zone and language.
    #[doc(hidden)]
    #[must_use]
    pub fn for_practice(&self, public_url: String, store: Arc<dyn Store>, clock: Arc<dyn Clock>) -> Self {
        Self { time_zone: self.time_zone, language: self.language, is_metered: false, ..Self::to_outbox(public_url, store, clock) }
    }

    /// Reports whether sending is paused.
    fn measure_closed(&self, is_closed: bool) {
        if self.is_metered {
            metrics::gauge!("mail_server_closed").set(f64::from(u8::from(is_closed)));
        }
    }

    /// Sets the time zone for dates, such as `Europe/Vienna`. The default is UTC. Returns `None` for an unknown zone.
    #[must_use]
    pub fn in_time_zone(self, name: &str) -> Option<Self> {
        Some(Self { time_zone: Some(name.parse().ok()?), ..self })
    }

    /// Sets the fallback language, such as `de`. The default is English. Returns `None` for an unsupported language.
    #[must_use]
    pub fn in_language(self, tag: &str) -> Option<Self> {
        Some(Self { language: Some(Language::of(tag)?), ..self })
    }

    /// Returns the path of the public URL, such as `/voting`. It is empty at the root of a host.
    #[doc(hidden)]
    pub fn path(&self) -> &str {
        let host = self.public_url.as_deref().and_then(|url| url.split_once("://")).map_or("", |(_, host)| host);
        host.find('/').map_or("", |path| host[path..].trim_end_matches('/'))
    }

    /// Whether mail can be sent: that needs a transport, and a public URL for the links.
    pub(crate) fn can_send(&self) -> bool {
        self.postman.is_some() && self.public_url.is_some()
    }

    /// Whether an administrator may set up a mail account. The configuration's own always wins.
    const fn is_open_to_setup(&self) -> bool {
        cfg!(feature = "smtp") && self.postman.is_none() && self.public_url.is_some()
    }

    /// Checks that mail can be sent.
    #[doc(hidden)]
    pub fn check_can_send(&self) -> Result<(), Problem> {
        if self.can_send() { Ok(()) } else { Err(Code::NoMailServer.into()) }
    }

    /// Returns `factor` times the delay after `tries` attempts.
    #[doc(hidden)]
    pub fn retry_delay(&self, factor: u32, tries: u32) -> Duration {
        self.retry_after.saturating_mul(factor).saturating_mul(3u32.saturating_pow(tries.saturating_sub(1))).min(MAX_RETRY_DELAY)
    }

    #[doc(hidden)]
    pub fn zone(&self) -> Tz {
        self.time_zone.unwrap_or(Tz::UTC)
    }

    #[doc(hidden)]
    pub fn language(&self) -> Language {
        self.language.unwrap_or_default()
    }
}

impl std::fmt::Debug for Post {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Post").field("public_url", &self.public_url).finish_non_exhaustive()
    }
}
