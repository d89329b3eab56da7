//! Password links, and the mails that carry them to account holders.

use voting_core::seams::StoreError;
use voting_gateway_accounts::accounts::AccountError;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::{Kind, Values};

use super::service::Mail;
use super::{Letter, PersonMail, compose};

/// Composes the mail, or returns `None` if the account was removed.
pub(super) async fn compose(mail: &Mail, email: &str, kind: PersonMail) -> Result<Option<Letter>, StoreError> {
    let Some(account) = mail.people.find(email).await? else { return Ok(None) };
    // Issue the link only now, so that the queue holds no secret.
    let link = mail.setup_link(email).await.map_err(|problem| StoreError::Unavailable(problem.code().to_owned()))?;
    let Some(link) = link else { return Ok(None) };
    let kind = match kind {
        PersonMail::Invitation => Kind::AccountInvitation,
        PersonMail::Reset => Kind::AccountReset,
        _ => return Ok(None),
    };
    let values = Values::from([("name", account.name.clone()), ("link", link), ("address", email.to_owned())]);
    let draft = compose::draft(kind, None, mail.post().language(), values);
    compose::signed(mail, draft, (&account.name, account.mail_address())).await.map(Some)
}

impl Mail {
    /// Issues a link for setting a password, and invalidates the previous one. Returns `None` if the account does not exist.
    ///
    /// The link works once, within 24 hours. It begins with `/` if no public URL is configured.
    pub async fn setup_link(&self, email: &str) -> Result<Option<String>, Problem> {
        let token = self.people.issue_setup_token(email, self.clock.now()).await.map_err(AccountError::into_problem)?;
        let here = self.configured.public_url.as_deref().unwrap_or_default();
        Ok(token.map(|token| format!("{here}/app/password#{token}")))
    }
}
