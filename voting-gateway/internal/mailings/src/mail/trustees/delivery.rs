//! Composes a queued mail about a turn at the last moment, and records what became of it.

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::{Account, Role, is_placeholder};
use voting_gateway_mail::template::{Language, Values};

use super::turn::{self, Turn};
use super::{record, texts};
use crate::mail::bounce::MailId;
use crate::mail::queue::truncate_reason;
use crate::mail::service::Mail;
use crate::mail::{Letter, PostError, compose};

/// Stands for the mailing's number in the id of a mail to a trustee. Mailings count from 1.
pub(in crate::mail) const BOUNCE_NUMBER: u32 = 0;

/// A queued mail about a turn. It holds no link, because a trustee's link can be secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::mail) struct TurnMail {
    pub(super) election: ElectionId,
    pub(super) turn: Turn,
    pub(super) ticket: u64,
    pub(super) to: Addressee,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Addressee {
    Trustee { name: String, is_reminder: bool },
    Organiser { email: String },
}

impl TurnMail {
    /// Returns what tells this mail from all others on the queue.
    pub(in crate::mail) fn id(&self) -> String {
        format!("{}-{}", self.election, self.ticket)
    }

    /// Composes the mail, or returns `None` if it is no longer needed.
    pub(in crate::mail) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let Some(election) = mail.ledgers.chains().election(self.election) else { return Ok(None) };
        match &self.to {
            Addressee::Trustee { name, is_reminder } => self.for_trustee(mail, &election, name, *is_reminder).await,
            Addressee::Organiser { email } => self.for_organiser(mail, &election, email).await,
        }
    }

    async fn for_trustee(
        &self,
        mail: &Mail,
        election: &ElectionState,
        name: &str,
        is_reminder: bool,
    ) -> Result<Option<Letter>, StoreError> {
        let turns = turn::of_trustees(election, mail.invitations(election));
        let Some((trustee, _)) = turns.into_iter().find(|(trustee, turn)| trustee.name == name && *turn == self.turn) else {
            return Ok(None);
        };
        let (record, _) = record::find(mail.store.as_ref(), self.election).await?;
        let is_wanted = |address: &str| record.history(name, address).is_some_and(|history| history.queued == Some(self.ticket));
        let mailbox = mail.fallbacks(election).await?.mailbox(&record, trustee);
        let Some(mailbox) = mailbox.filter(|mailbox| is_wanted(&mailbox.address)) else { return Ok(None) };

        let visit = texts::Visit {
            task: self.turn.task,
            is_reminder,
            visits_left: turn::visits_after(election, self.turn.task),
            is_mixed: election.definition().is_mixed(),
            is_for_meeting: election.is_meeting() || election.meeting_id().is_some(),
        };
        let values = values(election, mailbox.language, name, mail.trustee_link(election, trustee));
        let letter = compose::signed(mail, visit.draft(mailbox.language, values), (name, &mailbox.address)).await?;
        let id = MailId::of(&mail.secret, (self.election, BOUNCE_NUMBER), self.ticket as u32, name, &mailbox.address);
        Ok(Some(Letter { reply_to: record.reply_to.or(letter.reply_to.clone()), id, ..letter }))
    }

    async fn for_organiser(&self, mail: &Mail, election: &ElectionState, email: &str) -> Result<Option<Letter>, StoreError> {
        if turn::of_organisers(election, mail.invitations(election)) != Some(self.turn) {
            return Ok(None);
        }
        let can_act = |account: &Account| account.is_known_as(Role::Organiser) || account.is_known_as(Role::Admin);
        let account = mail.people.find(email).await?.filter(|account| can_act(account) && !is_placeholder(account.mail_address()));
        let (Some(account), language) = (account, mail.post().language()) else { return Ok(None) };
        let values = values(election, language, &account.name, compose::page(mail, &format!("/app/admin/{}", self.election)));
        let draft = texts::Visit::of_organiser(self.turn.task, election.is_meeting()).draft(language, values);
        compose::signed(mail, draft, (&account.name, account.mail_address())).await.map(Some)
    }

    /// Records the outcome of an attempt to send this mail to `address`.
    pub(in crate::mail) async fn note(&self, mail: &Mail, address: &str, sent: &Result<(), PostError>) -> Result<(), StoreError> {
        let (Addressee::Trustee { name, .. }, now) = (&self.to, mail.clock.now()) else { return Ok(()) };
        record::change(mail.store.as_ref(), self.election, |record| {
            let Some(history) = record.histories.get_mut(name).filter(|history| history.address == address) else { return };
            history.failure = sent.as_ref().err().map(|error| truncate_reason(&error.to_string()));
            history.is_undeliverable = matches!(sent, Err(PostError::Undeliverable(_)));
            if sent.is_ok() {
                history.mailed_at = Some(now);
                history.queued = history.queued.filter(|ticket| *ticket != self.ticket);
            }
        })
        .await
    }
}

impl Mail {
    /// Records that the mail with this id came back, unless the trustee's address has changed since.
    pub(in crate::mail) async fn note_trustee_bounce(
        &self,
        election: ElectionId,
        id: &MailId,
        reason: &str,
        is_undeliverable: bool,
    ) -> Result<(), StoreError> {
        record::change(self.store.as_ref(), election, |record| {
            if let Some((_, history)) = record.histories.iter_mut().find(|(name, history)| id.names(name, &history.address)) {
                history.failure = Some(truncate_reason(reason));
                history.is_undeliverable |= is_undeliverable;
            }
        })
        .await
    }
}

pub(super) fn values(election: &ElectionState, language: Language, name: &str, link: String) -> Values {
    let definition = election.charter().definition_in(language.as_str());
    let (threshold, count) = definition.secrecy.trustees().map_or((0, 0), |all| (all.threshold, all.trustees.len()));
    Values::from([
        ("name", name.to_owned()),
        ("title", definition.title.clone()),
        ("organiser", definition.created_by.clone()),
        ("threshold", threshold.to_string()),
        ("count", count.to_string()),
        ("link", link),
    ])
}
