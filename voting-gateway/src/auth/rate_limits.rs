//! Rate limiters for logins, password resets and ballots. The rates are in [`crate::limits`].

use std::num::NonZeroU32;
use std::time::Duration;

use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};
use voting_core::crypto::PublicKey;

use super::failures::FailureLimiter;
use crate::limits::{Limits, MAX_RATE_LIMIT_KEYS, RESETS_PER_ACCOUNT, RESETS_PER_ADDRESS};
use crate::problem::Problem;

/// The rate limiters of one gateway.
pub(crate) struct RateLimiters {
    /// Failed attempts to sign in, by account.
    pub(crate) login_account: FailureLimiter<String>,
    /// Failed attempts to sign in, by address.
    pub(crate) login_address: FailureLimiter<String>,
    ballots: DefaultKeyedRateLimiter<PublicKey>,
    /// Password reset mails, by account.
    resets: DefaultKeyedRateLimiter<String>,
    /// Password reset mails, by client address.
    resets_address: DefaultKeyedRateLimiter<String>,
}

impl RateLimiters {
    pub(crate) fn new(limits: &Limits) -> Self {
        Self {
            login_account: FailureLimiter::new(limits.logins_per_account),
            login_address: FailureLimiter::new(limits.logins_per_address),
            ballots: RateLimiter::keyed(per_minute(limits.ballots_per_voter)),
            resets: RateLimiter::keyed(burst_quota(RESETS_PER_ACCOUNT)),
            resets_address: RateLimiter::keyed(burst_quota(RESETS_PER_ADDRESS)),
        }
    }

    /// Checks the rate of ballots and challenges that name `voter`.
    pub(crate) fn check_ballot(&self, voter: &PublicKey) -> Result<(), Problem> {
        if take_one(&self.ballots, voter) {
            return Ok(());
        }
        Err(Problem::too_many("too many ballots under this key; wait a minute", Duration::from_secs(60)))
    }

    /// Whether the client at `address` may request another password reset for `email`.
    pub(crate) fn allows_reset(&self, address: &String, email: &String) -> bool {
        take_one(&self.resets_address, address) && take_one(&self.resets, email)
    }
}

/// Takes one token from the bucket of `key`. Returns whether there was one.
fn take_one<K: Clone + Eq + std::hash::Hash>(buckets: &DefaultKeyedRateLimiter<K>, key: &K) -> bool {
    if buckets.len() >= MAX_RATE_LIMIT_KEYS {
        buckets.retain_recent();
    }
    buckets.check_key(key).is_ok()
}

fn per_minute(times: u32) -> Quota {
    Quota::per_minute(NonZeroU32::new(times).unwrap_or(NonZeroU32::MIN))
}

/// Returns a quota that allows a burst, and then one request per period.
fn burst_quota((burst, period): (NonZeroU32, Duration)) -> Quota {
    Quota::with_period(period).unwrap_or(Quota::per_hour(burst)).allow_burst(burst)
}
