//! Codes of authenticator apps (TOTP, RFC 6238), and recovery codes.

use std::time::Duration;

use data_encoding::BASE32_NOPAD;
use serde::{Deserialize, Serialize};
use totp_rs::{Builder, Totp};
use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_base::limits::{FIRST_CODE_DELAY, FREE_CODE_ATTEMPTS, MAX_CODE_DELAY};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{random_bytes, random_code, sha256_hex, typed_code};

use super::device::Device;
use super::service::Auth;
use super::tickets::Ticket;
use crate::accounts::{Account, Authenticator};
use crate::auth::mail::SecurityEvent;

/// The number of recovery codes in a set.
const RECOVERY_CODES: usize = 10;
/// 80 bits: too many to guess, even for a reader of the hashes.
const RECOVERY_DIGITS: usize = 16;

/// An authenticator app that has not shown a code yet.
#[derive(Serialize, Deserialize)]
struct PendingAuthenticator {
    account: String,
    secret: [u8; 20],
}

impl Ticket for PendingAuthenticator {
    const PURPOSE: &str = "new authenticator";
}

/// The secret for a new authenticator app, in its three forms.
pub struct AuthenticatorSecret {
    pub ticket: String,
    pub base32: String,
    pub uri: String,
}

impl Auth {
    /// Draws the secret for an authenticator app. The account does not change yet.
    pub fn begin_authenticator(&self, account: &Account) -> Result<AuthenticatorSecret, Problem> {
        let secret = random_bytes().map_err(Problem::internal)?;
        // A colon separates the two names in the URI.
        let (issuer, name) = (self.site.name.replace(':', " "), account.login_name().replace(':', " "));
        let named = generator(&secret).with_issuer(Some(issuer)).with_account_name(name);
        let uri = named.build().and_then(|totp| totp.to_url()).map_err(Problem::internal)?;
        let ticket = self.issue_ticket(&PendingAuthenticator { account: account.id.clone(), secret })?;
        Ok(AuthenticatorSecret { ticket, base32: BASE32_NOPAD.encode(&secret), uri })
    }

    /// Checks the first code of an authenticator app, and returns the record to store.
    pub async fn finish_authenticator(&self, account: &Account, ticket: &str, code: &str) -> Result<Authenticator, Problem> {
        let pending: PendingAuthenticator = self.read_ticket(ticket)?;
        if pending.account != account.id {
            return Err(Code::InvalidTicket.into());
        }
        let now = self.clock.now();
        let last_step = matching_step(&pending.secret, &typed_code(code), self.machine_clock().now()).ok_or(Code::WrongCode)?;
        self.spend_ticket(ticket).await?;
        Ok(Authenticator { secret: self.encrypt(&key_purpose(account), &pending.secret)?, last_step, failures: 0, retry_at: now })
    }

    /// Checks a code of either kind, and uses it up.
    pub(crate) async fn verify_code(&self, account: &Account, code: &str, device: &Device) -> Result<(), Problem> {
        let code = typed_code(code);
        if code.len() == RECOVERY_DIGITS {
            return self.spend_recovery_code(account, &code, device).await;
        }
        let now = self.clock.now();
        // The caller learns the verdict only once the attempt is stored, so parallel guesses all count.
        let attempt = |account: &mut Account| {
            let purpose = key_purpose(account);
            let authenticator = account.factors.authenticator.as_mut().ok_or(Code::WrongCode)?;
            let secret = self.decrypt(&purpose, &authenticator.secret).ok_or(Code::WrongCode)?;
            record_attempt(authenticator, matching_step(&secret, &code, self.machine_clock().now()), now)
        };
        match self.people.update(&account.email, attempt).await? {
            0 => return Ok(()),
            FREE_CODE_ATTEMPTS => self.send_alert(&account.email, SecurityEvent::WrongCodes, device).await?,
            _ => {}
        }
        Err(Code::WrongCode.into())
    }

    async fn spend_recovery_code(&self, account: &Account, code: &str, device: &Device) -> Result<(), Problem> {
        let hash = recovery_hash(account, code);
        let spend = |account: &mut Account| {
            let unused = &mut account.factors.recovery_codes;
            let position = unused.iter().position(|unused| *unused == hash).ok_or(Code::WrongCode)?;
            Ok(unused.remove(position))
        };
        self.people.update(&account.email, spend).await?;
        self.send_alert(&account.email, SecurityEvent::RecoveryCodeUsed, device).await
    }
}

/// Replaces an account's recovery codes, and returns the new ones.
pub fn renew_recovery_codes(account: &mut Account) -> Result<Vec<String>, Problem> {
    let codes: Result<Vec<_>, _> = (0..RECOVERY_CODES).map(|_| random_code::<RECOVERY_DIGITS>()).collect();
    let codes = codes.map_err(Problem::internal)?;
    account.factors.recovery_codes = codes.iter().map(|code| recovery_hash(account, &typed_code(code))).collect();
    Ok(codes)
}

fn recovery_hash(account: &Account, code: &str) -> String {
    sha256_hex(&format!("{}\n{code}", account.id))
}

/// Binds an encrypted secret to its account.
fn key_purpose(account: &Account) -> String {
    format!("authenticator of {}", account.id)
}

/// Uses the only parameters that all apps support. A phone's clock may be one step ahead or behind.
fn generator(secret: &[u8]) -> Builder {
    Builder::new().with_secret(secret).with_digits(6).with_step_duration(30).with_skew(1)
}

/// Returns the time step whose code this is.
fn matching_step(secret: &[u8], code: &str, now: Timestamp) -> Option<u64> {
    let totp: Totp = generator(secret).build().ok()?;
    totp.check(code, now.as_millis() / 1_000)
}

/// Records an attempt, and returns the number of failures in a row.
fn record_attempt(authenticator: &mut Authenticator, step: Option<u64>, now: Timestamp) -> Result<u32, Problem> {
    if authenticator.failures >= FREE_CODE_ATTEMPTS && now < authenticator.retry_at {
        let detail = "too many wrong codes: wait, or use a passkey or a recovery code";
        return Err(Problem::too_many(detail, authenticator.retry_at.since(now)));
    }
    match step.filter(|step| *step > authenticator.last_step) {
        Some(step) => (authenticator.last_step, authenticator.failures) = (step, 0),
        None => authenticator.failures = authenticator.failures.saturating_add(1),
    }
    authenticator.retry_at = now.saturating_add(delay_after(authenticator.failures));
    Ok(authenticator.failures)
}

fn delay_after(failures: u32) -> Duration {
    let Some(doublings) = failures.checked_sub(FREE_CODE_ATTEMPTS) else { return Duration::ZERO };
    FIRST_CODE_DELAY.saturating_mul(2u32.saturating_pow(doublings)).min(MAX_CODE_DELAY)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_those_of_rfc_6238() {
        let step = |code, seconds: u64| matching_step(b"12345678901234567890", code, Timestamp::from_millis(seconds * 1_000)?);
        assert_eq!(step("287082", 59), Some(1));
        assert_eq!(step("005924", 1_234_567_890), Some(41_152_263));
        assert_eq!((step("287082", 89), step("287082", 90)), (Some(1), None), "one step late, not two");
    }

    #[test]
    fn a_year_allows_fewer_than_four_hundred_guesses() {
        assert_eq!(delay_after(FREE_CODE_ATTEMPTS - 1), Duration::ZERO);
        assert!((1..400).map(delay_after).sum::<Duration>() > Duration::from_secs(366 * 24 * 3600));
        assert_eq!(delay_after(u32::MAX), MAX_CODE_DELAY);
    }
}
