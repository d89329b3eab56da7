//! The proofs that a session is based on.

use std::time::Duration;

use serde::{Deserialize, Serialize};
pub use voting_api::SignInMethod;
use voting_core::time::Timestamp;

use crate::accounts::Identity;

/// Longest life of a session that began at a provider. Not every provider reports that a person has left.
pub(crate) const PROVIDER_SESSION_TTL: Duration = Duration::from_hours(12);

/// The facts of a sign-in that hold for the whole session. The default describes the sessions of older versions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    pub method: SignInMethod,
    /// Whether the person proved a second factor.
    pub has_factor: bool,
    /// The sign-in at a provider. An approved device inherits it, and so ends with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provider: Option<Box<ProviderSession>>,
}

/// A sign-in at an OpenID Connect provider.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderSession {
    pub identity: Identity,
    /// The provider's id for its own session.
    pub(crate) sid: Option<String>,
    /// The encrypted ID token.
    pub(crate) logout_hint: Option<String>,
    /// Whether the provider checked the person's identity anew, as far as it is able to.
    pub(crate) is_fresh: bool,
}

impl Grant {
    pub fn by(method: SignInMethod) -> Self {
        Self { method, has_factor: method == SignInMethod::Passkey, provider: None }
    }

    /// Whether the sign-in also counts as a confirmation.
    pub fn confirms(&self) -> bool {
        self.method != SignInMethod::Approval && (self.has_factor || self.provider.as_ref().is_none_or(|session| session.is_fresh))
    }

    /// Returns how long refreshing can still keep the session alive.
    pub(crate) fn time_left(&self, now: Timestamp) -> Duration {
        let age = self.provider.as_ref().map(|session| now.since(session.identity.stated_at));
        age.map_or(Duration::MAX, |age| PROVIDER_SESSION_TTL.saturating_sub(age))
    }
}
