//! The configured ways of signing in.

use thiserror::Error;
use voting_cluster::deploy::SignInSettings;

use crate::accounts::{Account, Role};

/// The roles for which a second factor can be required.
pub(crate) const PROTECTED_ROLES: [Role; 2] = [Role::Admin, Role::Organiser];

/// The validated settings for signing in. The default has no providers, and requires no second factor.
#[derive(Debug, Default)]
pub struct SignIn {
    requires_factor: bool,
    pub(crate) contact: Option<String>,
}

/// The reason why the settings for signing in are unusable.
#[derive(Debug, Error)]
#[error("{0}")]
pub struct SignInError(String);

impl SignIn {
    /// Validates the settings for a gateway at `public_url`.
    ///
    /// # Errors
    /// [`SignInError`] names the setting.
    pub fn new(settings: &SignInSettings, public_url: Option<&str>) -> Result<Self, SignInError> {
        if public_url.is_none() && !settings.providers.is_empty() {
            return Err(SignInError("public_url is missing: providers send people back to it".to_owned()));
        }
        Ok(Self { requires_factor: settings.require_second_factor, contact: settings.contact.clone() })
    }

    /// Whether the account's roles need a second factor.
    pub(crate) fn requires_factor(&self, account: &Account) -> bool {
        self.requires_factor && PROTECTED_ROLES.iter().any(|role| account.roles.contains(role))
    }
}
