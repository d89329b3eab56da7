//! Rate limiters for logins, approvals, alerts and password resets. The rates are in [`voting_gateway_base::limits`].

use std::num::NonZeroU32;
use std::time::Duration;

use governor::Quota;
use voting_core::ids::ElectionId;
use voting_gateway_base::buckets::{Buckets, per_minute};
use voting_gateway_base::limits::{
    ALERTS_PER_ACCOUNT, APPROVALS_PER_ADDRESS, Limits, RESENDS_PER_ADDRESS, RESENDS_PER_MAILBOX, RESETS_PER_ACCOUNT,
    RESETS_PER_ADDRESS, WRONG_USER_CODES,
};
use voting_gateway_base::problem::Problem;

use super::device::Device;
use super::failures::FailureLimiter;

/// The rate limiters of one gateway.
pub(crate) struct RateLimiters {
    /// Failed attempts to sign in, by account.
    login_account: FailureLimiter<String>,
    /// Failed attempts to sign in, by address.
    login_address: FailureLimiter<String>,
    /// The last failed attempt, by account and address.
    login_pair: FailureLimiter<(String, String)>,
    /// Failed attempts of trusted devices, by fingerprint.
    login_device: FailureLimiter<String>,
    /// Wrong user codes, by account.
    pub(crate) user_codes: FailureLimiter<String>,
    /// Requests for a browser's approval, by address.
    approvals: Buckets<String>,
    /// Mails about sign-ins and changes, by account.
    alerts: Buckets<String>,
    /// Password reset mails, by account.
    resets: Buckets<String>,
    /// Password reset mails, by client address.
    resets_address: Buckets<String>,
    /// Voting links that are sent again, by election and mailbox. A request for all of a mailbox's links has no election.
    resends: Buckets<(Option<ElectionId>, String)>,
    /// Voting links that are sent again, by client address.
    resends_address: Buckets<String>,
}

impl RateLimiters {
    pub(super) fn new(limits: &Limits) -> Self {
        Self {
            login_account: FailureLimiter::new(limits.logins_per_account),
            login_address: FailureLimiter::new(limits.logins_per_address),
            login_pair: FailureLimiter::new(1),
            login_device: FailureLimiter::new(limits.logins_per_account),
            user_codes: FailureLimiter::new(WRONG_USER_CODES),
            approvals: Buckets::new(per_minute(APPROVALS_PER_ADDRESS)),
            alerts: Buckets::new(burst_quota(ALERTS_PER_ACCOUNT)),
            resets: Buckets::new(burst_quota(RESETS_PER_ACCOUNT)),
            resets_address: Buckets::new(burst_quota(RESETS_PER_ADDRESS)),
            resends: Buckets::new(burst_quota(RESENDS_PER_MAILBOX)),
            resends_address: Buckets::new(burst_quota(RESENDS_PER_ADDRESS)),
        }
    }

    /// Checks that a device may try a password.
    ///
    /// A stranger's failures must not lock the owner out. So an account's limit binds only the addresses that failed on it, and a
    /// device that has signed in before (`is_trusted`) answers only for its own failures.
    pub(crate) fn check_login(&self, email: &String, device: &Device, is_trusted: bool) -> Result<(), Problem> {
        if is_trusted {
            return self.login_device.check(&device.fingerprint(email)).map_err(|wait| too_many_failures("device", wait));
        }
        self.check_address(&device.address)?;
        match (self.login_account.check(email), self.login_pair.check(&(email.clone(), device.address.clone()))) {
            (Err(account), Err(pair)) => Err(too_many_failures("account", account.min(pair))),
            _ => Ok(()),
        }
    }

    pub(crate) fn record_failed_login(&self, email: &String, device: &Device, is_trusted: bool) {
        if is_trusted {
            return self.login_device.record(&device.fingerprint(email));
        }
        self.login_address.record(&device.address);
        self.login_account.record(email);
        self.login_pair.record(&(email.clone(), device.address.clone()));
    }

    /// Checks that an address has failures left.
    pub(crate) fn check_address(&self, address: &String) -> Result<(), Problem> {
        self.login_address.check(address).map_err(|wait| too_many_failures("address", wait))
    }

    /// Records a wrong link or access code, and returns the response: `problem`, or 429 after too many.
    ///
    /// Right ones are not limited. They are too long to guess, and a stranger in the same hall must not block them.
    pub(super) fn refuse_link(&self, address: &String, problem: Problem) -> Problem {
        self.check_address(address).err().unwrap_or_else(|| {
            self.login_address.record(address);
            problem
        })
    }

    pub(crate) fn check_approval_request(&self, address: &String) -> Result<(), Problem> {
        if self.approvals.take_one(address) {
            return Ok(());
        }
        Err(Problem::too_many("too many requests for approval from this address", Duration::from_secs(5)))
    }

    /// Whether an account may get another alert. One account must not fill the queue that everyone's mail waits in.
    pub(crate) fn allows_alert(&self, email: &str) -> bool {
        self.alerts.take_one(&email.to_owned())
    }

    /// Whether the client at `address` may request another password reset for `email`.
    pub(crate) fn allows_reset(&self, address: &String, email: &String) -> bool {
        self.resets_address.take_one(address) && self.resets.take_one(email)
    }

    /// Checks that the client at `address` may have a voting link sent to `email` again.
    pub(super) fn check_resend(&self, address: &String, election: Option<ElectionId>, email: &str) -> Result<(), Problem> {
        if !self.resends_address.take_one(address) {
            return Err(Problem::too_many("too many requests for links from this address", RESENDS_PER_ADDRESS.1));
        }
        if !self.resends.take_one(&(election, email.to_owned())) {
            let detail = "this link has been requested several times: check your inbox and spam folder, or ask the organiser";
            return Err(Problem::too_many(detail, RESENDS_PER_MAILBOX.1));
        }
        Ok(())
    }
}

fn too_many_failures(source: &str, wait: Duration) -> Problem {
    Problem::too_many(format!("too many failed attempts to sign in from this {source}; wait a minute"), wait)
}

/// Returns a quota that allows a burst, and then one request per period.
fn burst_quota((burst, period): (NonZeroU32, Duration)) -> Quota {
    Quota::with_period(period).unwrap_or(Quota::per_hour(burst)).allow_burst(burst)
}
