//! Tells the members of a meeting that it has a new time or place, or is adjourned.
//!
//! That is an ordinary mailing, of the kind *correction*. So it is queued, listed, backed up and erased like any other, and
//! clients that know only the released kinds can read it.

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda;
use voting_gateway_mail::template::Kind;

use super::meeting;
use super::queue::{Change, DeliveryStatus, Mailing, MailingState};
use super::service::Mail;

impl Mail {
    /// Mails those who were invited, once for each revision of the meeting's time and place. Call it after the change is on the
    /// ledger. Representatives who hold a proxy are mailed too. It does nothing if the server sends no mail.
    pub async fn tell_of_new_time_or_place(&self, meeting: ElectionId) -> Result<(), Problem> {
        let current = self.ledgers.current(meeting)?;
        let (revision, is_adjournment) = (agenda::venue(&current).revision, meeting::sitting(&current).is_adjourned);
        let is_ahead = current.phase() == Phase::Scheduled || is_adjournment;
        if revision == 0 || !is_ahead || !self.can_send().await? {
            return Ok(());
        }
        self.tell_representatives(&current, revision).await?;
        let earlier = self.mailings(meeting).await?;
        let Some(invitation) = earlier.iter().rfind(|mailing| has_invited(mailing)) else { return Ok(()) };
        let (by, reply_to) = (current.definition().created_by.clone(), invitation.reply_to.clone());
        let usual = Mailing::new(Kind::Correction, invitation.language, by, reply_to, self.clock.now());
        let mailing = Mailing { change: Some(Change { revision, is_adjournment }), ..usual };
        self.start_mailing(meeting, mailing).await?.ok_or(Code::TooManyMailings)?;
        // Every mail states the time and place of the moment, so the rest of an older mailing would only repeat the new one.
        let is_outdated =
            |older: &&Mailing| older.state == MailingState::Going && older.change.is_some_and(|it| it.revision < revision);
        let outdated: Vec<_> = earlier.iter().filter(is_outdated).map(|older| older.number).collect();
        for number in outdated {
            self.change_mailing(meeting, number, |older| {
                if older.state == MailingState::Going {
                    (older.state, older.trouble) = (MailingState::Stopped, Some("the time or place has changed again".to_owned()));
                }
            })
            .await?;
        }
        Ok(())
    }

    /// Whether a member has been mailed their link, or has opened one that they got in another way.
    pub(super) async fn was_invited(&self, meeting: &ElectionState, label: &str) -> Result<bool, StoreError> {
        if self.rolls.pseudonym(meeting.id(), label).is_ok_and(|pseudonym| meeting.voter(&pseudonym).is_some()) {
            return Ok(true);
        }
        let deliveries = self.deliveries_to(meeting.id(), label).await?;
        Ok(deliveries.iter().any(|(kind, delivery)| *kind != Kind::Corrected && delivery.became == DeliveryStatus::Sent))
    }
}

/// Whether a mailing has sent anybody their link. One that is under way may be sending its first mail.
fn has_invited(mailing: &Mailing) -> bool {
    let has_begun = mailing.counts.sent > 0 || (mailing.state == MailingState::Going && mailing.turn.is_some());
    has_begun && mailing.change.is_none() && mailing.kind != Kind::Corrected
}
