//! Starts and finishes a sign-in at a provider, and links the person to an account.

use voting_api::codes::Code;
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;

use super::exchange::{Attempt, Authentication};
use crate::accounts::{Account, AccountError};
use crate::auth::device::Device;
use crate::auth::grant::{Grant, ProviderSession, SignInMethod};
use crate::auth::mail::SecurityEvent;
use crate::auth::service::Auth;
use crate::auth::sign_in::Admission;
use crate::auth::tickets::Ticket;

impl Ticket for Attempt {
    const PURPOSE: &str = "provider";
}

impl Auth {
    /// Returns the provider's URL, the state in that URL, and the ticket.
    pub async fn start_at_provider(&self, id: &str, reauthenticate: bool) -> Result<(String, String, String), Problem> {
        let begun = self.sign_in.provider(id)?.begin(reauthenticate, self.machine_clock()).await;
        let (url, attempt) = begun.map_err(|error| error.report(id))?;
        Ok((url.into(), attempt.state.secret().clone(), self.issue_ticket(&attempt)?))
    }

    pub async fn finish_at_provider(&self, ticket: &str, query: &str, device: &Device) -> Result<(Account, Admission), Problem> {
        let attempt: Attempt = self.read_ticket(ticket)?;
        let provider = self.sign_in.provider(&attempt.provider)?;
        let Authentication { identity, name, sid, id_token, is_fresh } =
            provider.authenticate(attempt, query, self.machine_clock()).await.map_err(|error| error.report(&provider.id))?;
        self.spend_ticket(ticket).await?;

        let found = self.people.find_or_create(&identity, &name).await;
        let mut account = found.map_err(AccountError::into_problem)?.ok_or(Code::ChangedMeanwhile)?;
        if account.conflicts_with(&identity) {
            audit::note_about(&account.id);
            return Err(Code::ProviderAccountConflict.into());
        }
        if identity.lacks_groups {
            tracing::warn!(
                provider = provider.id,
                account = account.id,
                "the person is in too many groups for the provider to list, and gets no role from them; have it list only the \
                 groups that are assigned to this application"
            );
        }
        // A provider's word alone must not change an account that has a second factor.
        let may_link = account.factors.is_empty() || account.is_linked_to(&identity.issuer, &identity.subject);
        let session = ProviderSession { identity, sid, logout_hint: self.logout_hint(&id_token)?, is_fresh };
        self.index_session(&session).await?;
        let grant = Grant { provider: Some(Box::new(session)), ..Grant::by(SignInMethod::Provider) };
        if may_link {
            account = self.link_provider(account, &grant, device).await?;
        }
        let admission = self.admit(&account, grant, device).await?;
        Ok((account, admission))
    }

    /// Stores what a provider has stated in this sign-in, if it began at one. Returns the updated account.
    pub async fn link_provider(&self, account: Account, grant: &Grant, device: &Device) -> Result<Account, Problem> {
        let Some(ProviderSession { identity, .. }) = grant.provider.as_deref() else { return Ok(account) };
        let linked = self.people.link(&account.email, identity).await;
        let linked = linked.map_err(AccountError::into_problem)?.ok_or(Code::ProviderAccountConflict)?;
        if account.can_sign_in() && !account.is_linked_to(&identity.issuer, &identity.subject) {
            self.send_alert(&account.email, SecurityEvent::ProviderLinked, device).await?;
        }
        Ok(linked)
    }
}
