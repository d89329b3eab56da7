//! Sets, changes and resets passwords, with the consequences for sessions and mail.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_gateway_base::audit;
use voting_gateway_base::limits::RESET_RETRY_AFTER;
use voting_gateway_base::problem::Problem;

use super::caller::Owner;
use super::device::Device;
use super::grant::{Grant, SignInMethod};
use super::service::Auth;
use super::sessions::{self, Tokens};
use super::sign_in::Admission;
use crate::accounts::{Account, AccountError, normalize_email};
use crate::auth::mail::{PersonMail, SecurityEvent};

impl Auth {
    /// Sets a password with the token of a link, ends all other access, and signs in unless a second factor is needed.
    pub async fn set_password(&self, token: &str, password: &str, device: &Device) -> Result<(Account, Tokens), Problem> {
        let set = self.people.set_password(token, password, self.clock.now()).await.map_err(AccountError::into_problem)?;
        let account = set.ok_or_else(|| self.refuse_link(device, Code::InvalidSetupLink.into()))?;
        audit::note_caller(account.audit_id());
        self.revoke_access(&account.email).await?;
        match self.admit(&account, Grant::by(SignInMethod::Password), device).await? {
            Admission::Session(tokens) => Ok((account, tokens)),
            Admission::FactorNeeded(_) => {
                self.send_alert(&account.email, SecurityEvent::PasswordChanged, device).await?;
                Err(Problem::new(Code::SecondFactorRequired, "the password is set: sign in with it and your second factor"))
            }
        }
    }

    /// Changes the owner's password, ends all access, and starts a new session.
    pub async fn change_password(
        &self,
        Owner { account, session }: Owner,
        password: &str,
        device: &Device,
    ) -> Result<(Account, Tokens), Problem> {
        let now = self.clock.now();
        let changed = self.people.replace_password(&account.email, password, |stored| session.is_valid_for(stored)).await;
        let account = changed.map_err(AccountError::into_problem)?.ok_or(Code::SessionEnded)?;
        self.revoke_access(&account.email).await?;
        self.send_alert(&account.email, SecurityEvent::PasswordChanged, device).await?;
        // Choosing a password proves nothing, so it does not prolong the confirmation.
        let tokens = sessions::start(self.store.as_ref(), &account, session.grant, device, false, now).await?;
        Ok((account, tokens))
    }

    /// Mails a link for a new password, if the address has an account.
    pub async fn request_reset(&self, email: &str, device: &Device) -> Result<(), Problem> {
        if !self.mail.can_send().await? {
            return Err(Code::NoMail.into());
        }
        let email = normalize_email(email).map_err(AccountError::into_problem)?;
        if !self.rate_limiters.allows_reset(&device.address, &email) {
            let detail = "this has been requested several times: check your inbox and spam folder, or wait a few minutes";
            return Err(Problem::too_many(detail, RESET_RETRY_AFTER));
        }
        let (people, mail) = (Arc::clone(&self.people), Arc::clone(&self.mail));
        // Run in the background, so that the response time does not reveal whether the account exists.
        tokio::spawn(async move {
            let send = async {
                match people.find(&email).await? {
                    Some(account) if account.allows_reset() => mail.send_to_person(&email, PersonMail::Reset).await,
                    _ => Ok(()),
                }
            };
            if let Err(problem) = send.await {
                tracing::warn!(code = problem.code(), "a mail for a forgotten password was not sent");
            }
        });
        Ok(())
    }
}
