//! The steps that all ways of signing in share.
//!
//! ```text
//!  password, provider ─▶ admit ─▶ ticket ─▶ second factor ─┐
//!                          └───── no factor ───────────────┼─▶ open_session ─▶ mail, if the device is new
//!  passkey, approval ──────────────────────────────────────┘
//! ```

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_gateway_base::audit;
use voting_gateway_base::limits::MAX_KNOWN_DEVICES;
use voting_gateway_base::problem::Problem;

use super::device::Device;
use super::grant::Grant;
use super::service::Auth;
use super::sessions::{self, Holder, Tokens};
use super::tickets::Ticket;
use crate::accounts::{Account, account_id, normalize_email};
use crate::auth::mail::SecurityEvent;
use voting_api::IdentityProof;

/// The outcome of the first step.
pub enum Admission {
    Session(Tokens),
    /// The account has a second factor. This ticket continues the sign-in.
    FactorNeeded(String),
}

/// A sign-in that waits for its second factor.
#[derive(Serialize, Deserialize)]
struct PendingSignIn {
    holder: Holder,
    grant: Grant,
}

impl Ticket for PendingSignIn {
    const PURPOSE: &str = "second factor";
}

impl Auth {
    /// Returns the account if the password is correct. Slows down after failures.
    pub async fn verify_password(&self, email: &str, password: &str, device: &Device) -> Result<Option<Account>, Problem> {
        let name = normalize_email(email).unwrap_or_else(|_| "unusable".to_owned());
        let is_trusted = device.has_secret()
            && self.people.find(&name).await?.is_some_and(|account| account.devices.contains(&device.fingerprint(&name)));
        // Check the limits after waiting for the permit: other attempts may have failed in the meantime.
        let hash_permit = self.people.hash_permit().await;
        self.rate_limiters.check_login(&name, device, is_trusted)?;
        let account = self.people.authenticate(hash_permit, email, password).await?;
        if account.is_none() {
            self.rate_limiters.record_failed_login(&name, device, is_trusted);
            audit::note_about(&account_id(&name));
        }
        Ok(account)
    }

    /// Continues a sign-in whose first step has succeeded.
    pub async fn admit(&self, account: &Account, grant: Grant, device: &Device) -> Result<Admission, Problem> {
        if account.factors.is_empty() {
            return self.open_session(account, grant, device).await.map(Admission::Session);
        }
        audit::note_about(&account.id);
        self.issue_ticket(&PendingSignIn { holder: Holder::new(account), grant }).map(Admission::FactorNeeded)
    }

    /// Returns the account and the grant of a sign-in that waits for its second factor.
    pub async fn pending_sign_in(&self, ticket: &str) -> Result<(Account, Grant), Problem> {
        let PendingSignIn { holder, grant } = self.read_ticket(ticket)?;
        let account = self.account_of(&holder).await?.filter(|account| !account.factors.is_empty());
        Ok((account.ok_or(Code::InvalidTicket)?, grant))
    }

    /// Starts the session of a person who has proved all that their account asks for.
    pub async fn open_session(&self, account: &Account, grant: Grant, device: &Device) -> Result<Tokens, Problem> {
        audit::note_caller(self.with_group_roles(account.clone()).audit_id());
        self.remember_device(account, device).await?;
        let is_confirmed = grant.confirms();
        sessions::start(self.store.as_ref(), account, grant, device, is_confirmed, self.clock.now()).await
    }

    /// Remembers a device, and reports it by mail unless it is the account's first.
    async fn remember_device(&self, account: &Account, device: &Device) -> Result<(), Problem> {
        let fingerprint = device.fingerprint(&account.email);
        if account.devices.contains(&fingerprint) {
            return Ok(());
        }
        // Queue the mail first: after a failure, a second mail is better than none.
        if !account.devices.is_empty() {
            self.send_alert(&account.email, SecurityEvent::NewDevice, device).await?;
        }
        let remember = |account: &mut Account| {
            let is_new = !account.devices.contains(&fingerprint);
            account.devices.insert(0, fingerprint.clone());
            account.devices.truncate(MAX_KNOWN_DEVICES);
            is_new
        };
        self.people.change(&account.email, remember).await?;
        Ok(())
    }

    /// Ends all sessions and program tokens of an account.
    pub async fn revoke_access(&self, email: &str) -> Result<(), Problem> {
        sessions::end_all(self.store.as_ref(), email).await?;
        self.revoke_all_tokens(email).await
    }

    /// Checks a second factor, or the password of an account that has none.
    pub async fn verify_proof(&self, account: &Account, proof: &IdentityProof, device: &Device) -> Result<(), Problem> {
        audit::note_about(&account.id);
        match (&proof.code, &proof.passkey, &proof.password) {
            (Some(code), None, None) => self.verify_code(account, code, device).await,
            (None, Some(passkey), None) => self.verify_passkey(Some(account), &passkey.ticket, &passkey.credential).await.map(drop),
            (None, None, Some(_)) if !account.factors.is_empty() => Err(Code::SecondFactorRequired.into()),
            (None, None, Some(password)) => {
                self.verify_password(&account.email, password, device).await?.map(drop).ok_or_else(|| Code::WrongPassword.into())
            }
            _ => Err(Problem::new(Code::InvalidRequest, "send exactly one of code, passkey and password")),
        }
    }
}
