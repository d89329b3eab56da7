//! The configured ways of signing in.

use std::time::Duration;

use futures_util::future::join_all;
use thiserror::Error;
use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_settings::SignInSettings;

use super::grant::Grant;
use super::providers::provider::Provider;
use crate::accounts::{Account, Identity, Role};

/// How long a provider's statement about a person holds. Otherwise a passkey would keep the roles of someone who has left.
const IDENTITY_TTL: Duration = Duration::from_hours(24);

/// The roles for which a second factor can be required.
pub(crate) const PROTECTED_ROLES: [Role; 2] = [Role::Admin, Role::Organiser];

/// The validated settings for signing in. The default has no providers, and requires no second factor.
#[derive(Debug, Default)]
pub struct Policy {
    requires_factor: bool,
    pub contact: Option<String>,
    pub providers: Vec<Provider>,
}

/// The reason why the settings for signing in are unusable.
#[derive(Debug, Error)]
#[error("{0}")]
pub struct SignInError(String);

impl Policy {
    /// Validates the settings for a gateway at `public_url`. It contacts no provider.
    ///
    /// # Errors
    /// [`SignInError`] names the setting.
    pub fn new(settings: &SignInSettings, public_url: Option<&str>) -> Result<Self, SignInError> {
        if public_url.is_none() && !settings.providers.is_empty() {
            return Err(SignInError("public_url is missing: providers send people back to it".to_owned()));
        }
        let mut providers = Vec::<Provider>::new();
        for (id, provider) in &settings.providers {
            let invalid = |reason| SignInError(format!("sign_in.providers.{id}: {reason}"));
            if let Some(other) = providers.iter().find(|other| other.settings.issuer == provider.issuer) {
                return Err(invalid(format!("issuer is the same as that of `{}`", other.id)));
            }
            providers.push(Provider::new(id, provider, &provider.issuer, public_url.unwrap_or_default()).map_err(invalid)?);
        }
        Ok(Self { requires_factor: settings.require_second_factor, contact: settings.contact.clone(), providers })
    }

    /// Fetches each provider's endpoints and keys. Returns a description or the reason for failure, for each.
    pub async fn check_providers(&self) -> Vec<Result<String, SignInError>> {
        let check = async |provider: &Provider| match provider.check().await {
            Ok(found) => Ok(format!("{}: {found}", provider.id)),
            Err(error) => Err(SignInError(format!("{}: {error}", provider.id))),
        };
        join_all(self.providers.iter().map(check)).await
    }

    pub(crate) fn provider(&self, id: &str) -> Result<&Provider, Code> {
        self.providers.iter().find(|provider| provider.id == id).ok_or(Code::UnknownProvider)
    }

    /// Returns the provider that stated an identity, unless it was removed from the settings.
    pub fn provider_of(&self, identity: &Identity) -> Option<&Provider> {
        self.providers.iter().find(|provider| provider.settings.issuer == identity.issuer)
    }

    /// Returns the statements about a person that still hold.
    pub fn current_identities<'a>(&'a self, account: &'a Account, now: Timestamp) -> impl Iterator<Item = &'a Identity> {
        account.identities.iter().filter(move |own| now.since(own.stated_at) < IDENTITY_TTL && self.provider_of(own).is_some())
    }

    /// Whether a session has outlived neither its time nor its provider.
    pub(crate) fn honours(&self, grant: &Grant, now: Timestamp) -> bool {
        !grant.time_left(now).is_zero()
            && grant.provider.as_ref().is_none_or(|session| self.provider_of(&session.identity).is_some())
    }

    /// Whether the account's roles need a second factor.
    pub fn requires_factor(&self, account: &Account) -> bool {
        self.requires_factor && PROTECTED_ROLES.iter().any(|role| account.roles.contains(role))
    }
}
