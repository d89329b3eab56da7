//! Gets one voter's link to them, and records that in their history.

use voting_api::codes::Code;
use voting_api::{CardEvent, CardLink, ShortLink};
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::Deed;
use voting_gateway_rolls::roll::{Correction, Voter, typed_label};

use super::history::of_help;
use super::service::{Helpdesk, name_of};

impl Helpdesk {
    /// Mails a voter their link, in the words of the last invitation. It also tries an address that has failed before.
    pub async fn send_link(&self, election: &ElectionState, label: &str, account: &Account) -> Result<CardEvent, Problem> {
        let voter = self.rolls.voter_with_link(election, label).await?;
        self.rolls.check_entry(election.id(), &voter.label).await?;
        match self.way_to(election, &voter).await? {
            CardLink::Mailable => Ok(of_help(&self.mail.mail_link(election.id(), &voter, Some(name_of(account))).await?)),
            CardLink::NoMailServer => Err(Code::NoMailServer.into()),
            CardLink::NoAddress => {
                Err(Problem::new(Code::InvalidVoter, "this voter has no email address: add one, or print their letter"))
            }
            _ => {
                let detail = format!(
                    "{}; links are mailed from its announcement to its end",
                    voting_gateway_base::problem::standing(election.phase())
                );
                Err(Problem::new(Code::WrongPhase, detail))
            }
        }
    }

    /// Returns the voter whose code an organiser is about to see. If that cannot be recorded, they do not see it.
    pub async fn hand_out(
        &self,
        election: &ElectionState,
        label: &str,
        account: &Account,
        is_for_letter: bool,
    ) -> Result<Voter, Problem> {
        let voter = self.rolls.voter_with_link(election, label).await?;
        self.rolls.check_entry(election.id(), &voter.label).await?;
        let deed = if is_for_letter { Deed::LetterPrinted } else { Deed::CodeShown };
        self.mail.note_help(election.id(), &voter.label, Some(name_of(account)), deed).await?;
        Ok(voter)
    }

    /// Makes a short link for a voter. If that cannot be recorded, nobody gets it.
    ///
    /// With a new entry in their history, it also returns the voter's id for the audit log.
    pub async fn short_link(
        &self,
        election: &ElectionState,
        label: &str,
        account: &Account,
        return_to: Option<String>,
    ) -> Result<(ShortLink, Option<String>), Problem> {
        let (voter, link) = self.rolls.short_link(election, label, return_to).await?;
        let audit_id = self.rolls.audit_id(election.id(), &voter.label).await?;
        let is_new = self.mail.note_short_link(election.id(), &voter.label, name_of(account), &account.id).await?;
        Ok((link, is_new.then_some(audit_id)))
    }

    /// Gives a voter a new link. Their earlier ones stop working, and so does the key that came with them.
    pub async fn replace_link(&self, election: &ElectionState, label: &str, account: &Account) -> Result<Voter, Problem> {
        if self.rolls.is_struck(election, &typed_label(label)).await? {
            return Err(Code::VoterStruck.into());
        }
        self.correct(election, label, &Correction { has_new_link: true, ..Correction::default() }, account).await
    }

    /// Corrects a voter. If that gives them a new link, it also revokes the old one's key, and says so in their history.
    pub async fn correct(
        &self,
        election: &ElectionState,
        label: &str,
        correction: &Correction,
        account: &Account,
    ) -> Result<Voter, Problem> {
        let id = election.id();
        let before = self.rolls.voter(id, label).await?;
        let voter = self.rolls.correct_voter(id, label, correction).await?;
        if before.is_some_and(|before| before.has_link_of(&voter)) {
            return Ok(voter);
        }
        let revoked = self.rolls.revoke_key(id, &voter.label).await;
        let noted = self.mail.note_help(id, &voter.label, Some(name_of(account)), Deed::LinkReplaced).await;
        revoked.and(noted)?;
        Ok(voter)
    }
}
