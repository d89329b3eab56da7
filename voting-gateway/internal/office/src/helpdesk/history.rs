//! Merges the mailings to a voter and their own history into the events on their card.

use voting_api::full::Fields;
use voting_api::{CardEvent, CardEventKind, MailKind};
use voting_core::ids::ElectionId;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::display_address;
use voting_gateway_mail::template::Kind;
use voting_gateway_mailings::mail::queue::{Delivery, DeliveryStatus, Mailing};
use voting_gateway_mailings::mail::{Deed, Help};
use voting_gateway_rolls::roll::Voter;

use super::service::Helpdesk;

impl Helpdesk {
    /// Returns what was sent to a voter and done for them, the newest first.
    pub(super) async fn events(&self, election: ElectionId, voter: &Voter) -> Result<Vec<CardEvent>, Problem> {
        let mailed = self.mail.mailings_to(election, voter).await?;
        let own = self.mail.history(election, &voter.label).await?;
        let mut events: Vec<_> = mailed.iter().map(|(mailing, delivery)| (delivery.at, of_mailing(mailing, delivery))).collect();
        events.extend(own.iter().map(|help| (help.at, of_help(help))));
        events.sort_by_key(|(at, _)| *at);
        Ok(events.into_iter().rev().map(|(_, event)| event).collect())
    }
}

fn of_mailing(mailing: &Mailing, delivery: &Delivery) -> CardEvent {
    let kind = match MailKind::from(mailing.kind) {
        _ if mailing.kind == Kind::Nominations => CardEventKind::Other,
        MailKind::Invitation => CardEventKind::Invitation,
        MailKind::Reminder => CardEventKind::Reminder,
        MailKind::Correction => CardEventKind::Correction,
        MailKind::Result => CardEventKind::Result,
    };
    event(kind, delivery.at, Some(delivery))
}

pub(super) fn of_help(help: &Help) -> CardEvent {
    let kind = match help.deed {
        Deed::Mailed { .. } if help.by.is_some() => CardEventKind::LinkSent,
        Deed::Mailed { .. } => CardEventKind::LinkRequested,
        Deed::CodeShown => CardEventKind::CodeShown,
        Deed::LetterPrinted => CardEventKind::LetterPrinted,
        Deed::LinkReplaced => CardEventKind::LinkReplaced,
        Deed::ShortLinkMade { .. } => CardEventKind::ShortLinkMade,
    };
    let mut event = event(kind, help.at, help.delivery());
    event.by.clone_from(&help.by);
    event
}

fn event(kind: CardEventKind, at: Timestamp, delivery: Option<&Delivery>) -> CardEvent {
    let mut event = Fields::<CardEvent> { kind, at: at.to_string(), by: None, email: None, state: None, reason: None }.build();
    if let Some(delivery) = delivery {
        let (state, reason) = match &delivery.became {
            DeliveryStatus::Sent => ("sent", None),
            DeliveryStatus::Refused(reason) => ("refused", Some(reason)),
            DeliveryStatus::Later(_, reason) => ("waiting", Some(reason)),
            DeliveryStatus::LeftOut(reason) => (reason.as_str(), None),
        };
        event.email = delivery.address.as_deref().map(display_address);
        event.state = Some(state.to_owned());
        event.reason = reason.filter(|reason| !reason.is_empty()).cloned();
    }
    event
}
