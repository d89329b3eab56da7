//! Sends a voter's invitation again, at anybody's request.
//!
//! The mail goes only to the address on the roll, and the caller never learns whether there is one. An organiser who has mailed
//! no links may want voters to sign in instead, so nothing is sent for such an election. A call for nominations has the
//! same link, so until the invitation has gone out, that is sent instead.

use std::sync::Arc;

use tracing::warn;
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Kind;
use voting_gateway_rolls::roll::Voter;

use super::queue::{Mailing, MailingState};
use super::service::Mail;
use super::{Letter, compose};

/// A family may share an address. More voters than this at one address get no mail: it is an office's.
const MAX_VOTERS_AT_ADDRESS: usize = 10;

const fn takes_votes(phase: Phase) -> bool {
    matches!(phase, Phase::Scheduled | Phase::Open)
}

impl Mail {
    /// Checks that an election's links can be sent again. The answer depends on no voter.
    pub async fn check_can_resend(&self, election: &ElectionState) -> Result<(), Problem> {
        if self.call_to_resend(election).await?.is_some() && self.can_send().await? {
            return Ok(());
        }
        if !takes_votes(election.phase()) {
            return Err(Problem::new(Code::WrongPhase, voting_gateway_base::problem::standing(election.phase())));
        }
        let has_invited = self.can_send().await? && self.has_mailed_links(election.id()).await?;
        if has_invited { Ok(()) } else { Err(Code::LinksNotMailed.into()) }
    }

    /// Whether the organiser has mailed invitations. Until then, no mail that others can cause may have a member's link.
    pub async fn has_mailed_links(&self, election: ElectionId) -> Result<bool, StoreError> {
        Ok(self.last_invitation(election).await?.is_some())
    }

    /// Returns the call for nominations that the members were mailed, unless it was stopped, or an invitation has followed it.
    pub async fn call_to_resend(&self, election: &ElectionState) -> Result<Option<Mailing>, StoreError> {
        let is_draft = matches!(election.phase(), Phase::Draft | Phase::Ready);
        // A meeting takes nominations after its announcement too.
        let awaits_invitation = is_draft || (takes_votes(election.phase()) && !self.has_mailed_links(election.id()).await?);
        if !awaits_invitation {
            return Ok(None);
        }
        Ok(self.last_call(election.id()).await?.filter(|call| call.state != MailingState::Stopped))
    }

    /// Queues the invitation for the voters at this address. It works in the background, or its duration would give them away.
    pub fn resend_links(self: &Arc<Self>, election: Arc<ElectionState>, address: String) {
        let mail = Arc::clone(self);
        tokio::spawn(async move {
            if let Err(problem) = mail.queue_links(&election, &address).await {
                warn!(code = problem.code(), "a voting link was not sent again");
            }
        });
    }

    /// Like [`Self::resend_links`], for every current election and meeting whose links can be sent again, hidden ones included.
    pub fn resend_all_links(self: &Arc<Self>, address: String) {
        let mail = Arc::clone(self);
        tokio::spawn(async move {
            for election in mail.unfinished() {
                if mail.check_can_resend(&election).await.is_ok()
                    && let Err(problem) = mail.queue_links(&election, &address).await
                {
                    warn!(code = problem.code(), "a voting link was not sent again");
                }
            }
        });
    }

    /// Returns the elections and meetings that have a roll of their own, and are not finished.
    fn unfinished(&self) -> Vec<Arc<ElectionState>> {
        let all = self.ledgers.chains().snapshot();
        all.elections().filter(|one| one.meeting_id().is_none() && !one.phase().is_finished()).cloned().collect()
    }

    async fn queue_links(&self, election: &ElectionState, address: &str) -> Result<(), Problem> {
        for voter in self.rolls.voters_at(election, address, MAX_VOTERS_AT_ADDRESS).await? {
            if voter.key.is_none() && voter.undeliverable.is_none() && !self.rolls.is_struck(election, &voter.label).await? {
                self.mail_link(election.id(), &voter, None).await?;
            }
        }
        Ok(())
    }

    /// Composes the mail in the words of the last invitation. Returns `None` if it is of no use any more. One that an organiser
    /// has ordered needs no earlier invitation, and also goes to an address that has failed.
    pub(super) async fn link_letter(
        &self,
        election: ElectionId,
        label: &str,
        is_ordered: bool,
    ) -> Result<Option<Letter>, StoreError> {
        let has_link =
            |voter: &Voter| voter.key.is_none() && voter.mail_address().is_some() && (is_ordered || voter.undeliverable.is_none());
        let voter = self.rolls.voter(election, label).await?.filter(has_link);
        let (Some(voter), Some(election)) = (voter, self.ledgers.chains().election(election)) else { return Ok(None) };
        let Some(secret) = self.rolls.keyring().load(election.id()).await? else { return Ok(None) };
        let is_struck = election.determinations().is_struck(&secret.pseudonym(&voter.label));
        if is_struck || self.rolls.withholds_mail(election.id(), label).await? {
            return Ok(None);
        }
        let must_invite = is_ordered && takes_votes(election.phase());
        if !must_invite && let Some(call) = self.call_to_resend(&election).await? {
            let letter = self.call_letter((&election, &secret), &voter, &call.words, call.language, false).await?;
            return Ok(Some(Letter { reply_to: letter.reply_to.clone().or(call.reply_to), ..letter }));
        }
        let (words, language, reply_to) = match self.last_invitation(election.id()).await? {
            _ if !takes_votes(election.phase()) => return Ok(None),
            Some(invitation) => (Some(invitation.words), invitation.language, invitation.reply_to),
            None if is_ordered => (None, self.mail_settings(election.id()).await?.language, None),
            None => return Ok(None),
        };
        let letter = compose::letter(self, (&election, &secret), &voter, Kind::Invitation, words.as_ref(), language).await?;
        Ok(Some(Letter { reply_to: letter.reply_to.clone().or(reply_to), ..letter }))
    }

    async fn last_invitation(&self, election: ElectionId) -> Result<Option<Mailing>, StoreError> {
        Ok(self.mailings(election).await?.into_iter().rfind(|mailing| mailing.kind == Kind::Invitation))
    }
}
