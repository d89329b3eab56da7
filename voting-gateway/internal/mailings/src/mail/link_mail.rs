//! One mail with one voter's link, apart from any mailing. Its outcome goes into the voter's [history](super::history).

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_mail::template::Kind;
use voting_gateway_rolls::roll::Voter;

use super::bounce::MailId;
use super::history::{Deed, Help};
use super::queue::{Delivery, DeliveryStatus, truncate_reason};
use super::service::Mail;
use super::{Letter, PostError};

/// Stands for the mailing's number in the id of such a mail. No mailing has it.
pub(super) const BOUNCE_NUMBER: u32 = u32::MAX;
/// What the organiser reads about a mail that was of no use any more when its turn came.
const DROPPED: &str = "it was not sent, because voting was over, the address could not be used, or the roll needed a repair";

/// A voter's link on the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LinkMail {
    pub(super) election: ElectionId,
    label: String,
    /// Its entry in the history. An older version has queued mails without one.
    #[serde(default)]
    ticket: u32,
    /// Whether an organiser has sent it.
    #[serde(default)]
    is_ordered: bool,
}

impl Mail {
    /// Whether a voter's link was replaced, and no mail has brought them the new one yet.
    pub(super) async fn awaits_new_link(&self, election: ElectionId, voter: &Voter) -> Result<bool, StoreError> {
        if voter.link == 0 {
            return Ok(false);
        }
        let has_brought_it = |(kind, delivery): &(Kind, Delivery)| {
            matches!(kind, Kind::Invitation | Kind::Correction)
                && delivery.became == DeliveryStatus::Sent
                && delivery.is_for_link_of(voter)
                && delivery.address.as_deref() == voter.mail_address()
        };
        Ok(!self.deliveries_to(election, &voter.label).await?.iter().any(has_brought_it))
    }

    /// Queues a voter's invitation. `by` names the organiser, unless anybody may have asked for it.
    pub async fn mail_link(&self, election: ElectionId, voter: &Voter, by: Option<&str>) -> Result<Help, Problem> {
        let ticket = u32::from_be_bytes(random_bytes::<4>().map_err(Problem::internal)?);
        let delivery = Delivery::waiting(voter, self.clock.now());
        // The entry comes first, so that the sender finds it.
        let help = self.note_help(election, &voter.label, by, Deed::Mailed { ticket, delivery }).await?;
        self.send_link(LinkMail { election, label: voter.label.clone(), ticket, is_ordered: by.is_some() }).await?;
        Ok(help)
    }
}

impl LinkMail {
    /// Composes the mail. Returns `None` if it is of no use any more.
    pub(super) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let Some(letter) = mail.link_letter(self.election, &self.label, self.is_ordered).await? else {
            let became = DeliveryStatus::Refused(DROPPED.to_owned());
            let noted = mail.note_outcome((self.election, self.label.as_str()), self.ticket, None, &became).await;
            return noted.map(|()| None).map_err(|problem| StoreError::Unavailable(problem.code().to_owned()));
        };
        if self.ticket == 0 {
            return Ok(Some(letter)); // it gets an id from its place on the queue
        }
        let id = MailId::of(&mail.secret, (self.election, BOUNCE_NUMBER), self.ticket, &self.label, &letter.address);
        Ok(Some(Letter { id, ..letter }))
    }

    /// Records the outcome of an attempt, and what it says about the address. `waits` tells whether another attempt follows.
    pub(super) async fn note(&self, mail: &Mail, address: &str, sent: &Result<(), PostError>, waits: bool) -> Result<(), Problem> {
        let became = match sent {
            Ok(()) => DeliveryStatus::Sent,
            Err(error) if waits => DeliveryStatus::Later(mail.clock.now(), truncate_reason(&error.to_string())),
            Err(error) => DeliveryStatus::Refused(truncate_reason(&error.to_string())),
        };
        let (election, label) = (self.election, self.label.as_str());
        match sent {
            Err(PostError::Undeliverable(reason)) if !waits => {
                mail.rolls.set_undeliverable(election, label, address, Some(&truncate_reason(reason))).await?;
            }
            // Only an organiser's mail goes to an address that has failed before.
            Ok(()) if self.is_ordered => {
                mail.rolls.set_undeliverable(election, label, address, None).await?;
            }
            _ => {}
        }
        mail.note_outcome((election, label), self.ticket, Some(address), &became).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mail_that_an_older_version_has_queued_is_read() {
        let election = ElectionId([3; 16]);
        let queued: LinkMail = serde_json::from_value(serde_json::json!({"election": election, "label": "17"})).unwrap();
        assert_eq!(queued, LinkMail { election, label: "17".to_owned(), ticket: 0, is_ordered: false });
    }
}
