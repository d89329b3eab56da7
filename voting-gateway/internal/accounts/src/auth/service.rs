//! The service that signs people in.

use std::sync::{Arc, OnceLock};

use voting_core::ids::ElectionId;
use voting_core::seams::{Clock, Store};
use voting_gateway_base::limits::Limits;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::Revisions;

use super::device::Device;
use super::policy::Policy;
use super::rate_limits::RateLimiters;
use crate::accounts::People;
use crate::auth::mail::{AccountMail, SecurityEvent};

/// Passwords, second factors, sessions and program tokens. It knows nothing of elections.
pub struct Auth {
    pub(super) store: Arc<dyn Store>,
    /// The same store, which also tells what it has lost.
    pub(super) revisions: Arc<Revisions>,
    pub(super) clock: Arc<dyn Clock>,
    /// The machine's own clock, if `clock` does not always follow it.
    machine_clock: OnceLock<Arc<dyn Clock>>,
    /// The keys of tickets and of stored secrets are derived from it.
    pub(super) secret: [u8; 32],
    pub(super) site: Site,
    pub(super) sign_in: Policy,
    pub(super) people: Arc<People>,
    pub(super) mail: Arc<dyn AccountMail>,
    pub(super) rate_limiters: RateLimiters,
}

/// The place where people sign in.
pub struct Site {
    /// The name that authenticator apps and passkeys show.
    pub name: String,
    /// Passkeys are bound to its origin.
    pub public_url: Option<String>,
    pub limits: Limits,
}

impl Auth {
    pub fn new(
        revisions: Arc<Revisions>,
        clock: Arc<dyn Clock>,
        secret: [u8; 32],
        site: Site,
        sign_in: Policy,
        people: Arc<People>,
        mail: Arc<dyn AccountMail>,
    ) -> Self {
        let rate_limiters = RateLimiters::new(&site.limits);
        let store: Arc<dyn Store> = Arc::clone(&revisions) as _;
        Self { rate_limiters, store, revisions, clock, machine_clock: OnceLock::new(), secret, site, sign_in, people, mail }
    }

    /// Names the machine's own clock. Call it once, before serving.
    pub fn set_machine_clock(&self, clock: Arc<dyn Clock>) {
        self.machine_clock.get_or_init(|| clock);
    }

    /// The clock for what authenticator apps and providers have dated. If a doubted date is right, an administrator must be able to
    /// sign in and confirm it.
    pub(super) fn machine_clock(&self) -> &dyn Clock {
        self.machine_clock.get().unwrap_or(&self.clock).as_ref()
    }

    /// Returns the configured ways of signing in.
    pub const fn policy(&self) -> &Policy {
        &self.sign_in
    }

    /// Tells an account's owner what `device` has just done.
    pub async fn send_alert(&self, email: &str, event: SecurityEvent, device: &Device) -> Result<(), Problem> {
        if !self.rate_limiters.allows_alert(email) {
            return Ok(());
        }
        self.mail.send_alert(email, event, format!("{} ({})", device.name, device.address)).await
    }

    /// Whether the device's address may fail to sign in once more.
    pub fn has_failures_left(&self, device: &Device) -> bool {
        self.rate_limiters.check_address(&device.address).is_ok()
    }

    /// Checks that a device may have a voting link sent to `email` again.
    pub fn check_resend(&self, device: &Device, election: ElectionId, email: &str) -> Result<(), Problem> {
        self.rate_limiters.check_resend(&device.address, Some(election), email)
    }

    /// Like [`Self::check_resend`], for the links of all elections at once.
    pub fn check_resend_all(&self, device: &Device, email: &str) -> Result<(), Problem> {
        self.rate_limiters.check_resend(&device.address, None, email)
    }

    /// Records a wrong link or access code, and returns the response: `problem`, or 429 after too many.
    pub fn refuse_link(&self, device: &Device, problem: Problem) -> Problem {
        self.rate_limiters.refuse_link(&device.address, problem)
    }
}
