//! Processes mail that comes back.
//!
//! ```text
//!  a pipe · a folder · IMAP ──▶ report ──▶ id: which mail? ──▶ cause ─┬▶ the address: the voter gets no further mail
//!                                                                      ├▶ the sender: mailings pause, and the mail waits
//!                                                                      └▶ anything else: only this mail is given up
//! ```

mod folder;
mod id;
#[cfg(feature = "smtp")]
mod mailbox;

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::sleep;
use tracing::info;
use voting_cluster::shutdown;
use voting_core::seams::{StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::RecordKind;
use voting_gateway_mail::bounce::BATCH_LEN;
#[cfg(feature = "smtp")]
use voting_gateway_mail::bounce::imap;
use voting_gateway_mail::bounce::report::{Failure, Report};
use voting_gateway_mail::cause::Cause;

pub(super) use self::id::MailId;
#[cfg(feature = "smtp")]
pub(super) use self::imap::Mailbox;
use super::pause::Pause;
use super::queue::{self, Delivery, DeliveryStatus, truncate_reason};
use super::sender::MAX_ATTEMPTS;
use super::service::Mail;
use super::{link_mail, trustees};

const FOLDER_INTERVAL: Duration = Duration::from_secs(10);
/// A mail that came back for the sender's trouble waits this many times longer than a deferred one: a limit must pass, or
/// somebody must change a DNS record.
const RESEND_FACTOR: u32 = 12;

/// Reads the configured folder and mailbox until `stop` becomes true. It goes on while sending is paused.
pub(super) async fn run(mail: Arc<Mail>, mut stop: watch::Receiver<bool>) {
    let folder = async {
        while let Some(folder) = &mail.configured.bounces {
            mail.read_folder(folder).await;
            sleep(FOLDER_INTERVAL).await;
        }
    };
    let mailbox = async {
        #[cfg(feature = "smtp")]
        tokio::join!(mail.watch_mailbox(), mail.keep_consent_alive());
    };
    // Stopping in the middle of a bounce is safe: it is read again, and changes nothing twice.
    tokio::select! {
        () = shutdown::requested(&mut stop) => {}
        _ = async { tokio::join!(folder, mailbox, std::future::pending::<()>()) } => {}
    }
}

fn mailbox_error_key() -> Result<StoreKey, StoreError> {
    RecordKind::MailboxError.key(&[])
}

impl Mail {
    /// Returns why the mailbox could not be read, if the last attempt failed.
    pub async fn mailbox_error(&self) -> Result<Option<String>, StoreError> {
        Ok(self.store.get(&mailbox_error_key()?).await?.map(|found| String::from_utf8_lossy(&found.value).into_owned()))
    }

    /// Processes one message. Returns the number of voters marked as unreachable.
    pub async fn process_bounce(&self, message: &[u8]) -> Result<u32, Problem> {
        let Report { failures, ids } = Report::read(message);
        let (Some(first), Some(id)) = (failures.first(), self.identify(&ids).await?) else { return Ok(0) };
        if id.number == trustees::BOUNCE_NUMBER {
            self.note_trustee_bounce(id.election, &id, reason_of(first), first.cause == Cause::Address).await?;
            return Ok(0);
        }
        let Some(voter) = self.rolls.voters_by_hash(id.election, &id.voter).await?.pop() else { return Ok(0) };
        let address = voter.mail_address().unwrap_or_default();
        let named = failures.iter().find(|failure| failure.recipients.iter().any(|named| is_same_address(named, address)));
        if !id.was_sent_to(address).unwrap_or(named.is_some()) {
            info!(election = %id.election, "mail came back from an address that is no longer on the roll");
            return Ok(0);
        }
        let failure @ Failure { recipients, cause, .. } = named.unwrap_or(first);
        let reason = truncate_reason(reason_of(failure));
        let is_forwarded = named.is_none() && !recipients.is_empty();
        // Forwarding breaks SPF through no fault of ours.
        let trouble = if let (Cause::Sender(trouble), false) = (*cause, is_forwarded) { Some(trouble) } else { None };
        let is_unreachable =
            *cause == Cause::Address && self.rolls.set_undeliverable(id.election, &voter.label, address, Some(&reason)).await?;

        if id.number == link_mail::BOUNCE_NUMBER {
            self.note_return(id.election, &voter.label, address, &reason).await?;
            return Ok(u32::from(is_unreachable));
        }

        let (now, post) = (self.clock.now(), &self.configured);
        let became = |sent: &Delivery| match trouble {
            Some(_) if sent.tries < MAX_ATTEMPTS => {
                DeliveryStatus::Later(now.saturating_add(post.retry_delay(RESEND_FACTOR, sent.tries)), reason.clone())
            }
            _ => DeliveryStatus::Refused(reason.clone()),
        };
        let sent = queue::mark_bounced(self.store.as_ref(), (id.election, id.number), &voter.label, address, became).await?;
        // Only a mail's first bounce pauses, so that one voter's server cannot hold up everybody again and again.
        if let (Some(trouble), Some(Delivery { tries: 1, .. })) = (trouble, sent)
            && self.last_pause().await?.is_none_or(|pause| pause.until <= now)
        {
            self.begin_pause(&Pause::new(trouble, &reason, now.saturating_add(post.retry_after))).await?;
        }
        Ok(u32::from(is_unreachable))
    }
}

fn reason_of(failure: &Failure) -> &str {
    if failure.reason.is_empty() { "it came back" } else { &failure.reason }
}

/// Compares addresses, whose domains may be written in ASCII (RFC 5891) or not.
fn is_same_address(one: &str, other: &str) -> bool {
    let parts = |address: &str| {
        let (local, domain) = address.rsplit_once('@')?;
        Some((local.to_lowercase(), idna::domain_to_ascii(domain).ok()?))
    };
    parts(one).is_some_and(|one| Some(one) == parts(other))
}
