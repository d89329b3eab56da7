//! Adds and removes second factors, with the consequences for recovery codes, sessions and mail.

use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use super::caller::Owner;
use super::device::Device;
use super::one_time_codes::renew_recovery_codes;
use super::service::Auth;
use super::sessions;
use crate::accounts::{Account, Factors};
use crate::auth::mail::SecurityEvent;

impl Auth {
    /// Applies `change` to the owner's factors. The first factor ends all other access, and returns recovery codes.
    pub async fn change_factors(
        &self,
        owner: &Owner,
        event: SecurityEvent,
        device: &Device,
        change: impl Fn(&mut Factors) -> Result<(), Problem> + Send + Sync,
    ) -> Result<Vec<String>, Problem> {
        let update = |account: &mut Account| {
            if !owner.session.is_valid_for(account) {
                return Err(Code::SessionEnded.into()); // another session has just added the first factor
            }
            let had_none = account.factors.is_empty();
            change(&mut account.factors)?;
            if account.factors.is_empty() && self.sign_in.requires_factor(&owner.account) {
                return Err(Code::LastFactor.into());
            }
            had_none.then(|| renew_recovery_codes(account)).transpose()
        };
        let email = &owner.account.email;
        let recovery_codes = self.people.update(email, update).await?;
        if recovery_codes.is_some() {
            let store = self.store.as_ref();
            sessions::note_factor(store, &owner.session).await?;
            sessions::end_where(store, email, |other| other.id != owner.session.id()).await?;
            self.revoke_all_tokens(email).await?;
        }
        self.send_alert(email, event, device).await?;
        Ok(recovery_codes.unwrap_or_default())
    }

    /// Removes all factors of a person who has lost them. A finder may be signed in, so all access ends too.
    pub async fn reset_factors(&self, email: &str, device: &Device) -> Result<(), Problem> {
        self.people.update(email, |account| Ok(std::mem::take(&mut account.factors))).await?;
        self.revoke_access(email).await?;
        self.send_alert(email, SecurityEvent::FactorsReset, device).await
    }
}
