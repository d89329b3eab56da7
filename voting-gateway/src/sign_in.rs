//! The settings for signing in, as programs see them.

use std::path::Path;

use voting_cluster::deploy::Overrides;
use voting_gateway_accounts::auth::policy::{Policy, SignInError};
use voting_gateway_backup::StartError;
use voting_gateway_settings::SignInSettings;

/// The validated settings for signing in. The default has no providers, and requires no second factor.
#[derive(Debug, Default)]
pub struct SignIn(pub(crate) Policy);

impl SignIn {
    /// Validates the settings for a gateway at `public_url`. It contacts no provider.
    ///
    /// # Errors
    /// [`SignInError`] names the setting.
    pub fn new(settings: &SignInSettings, public_url: Option<&str>) -> Result<Self, SignInError> {
        Policy::new(settings, public_url).map(Self)
    }

    /// Reads the section `[sign_in]` of a server's or a gateway's file.
    ///
    /// # Errors
    /// [`StartError`] naming the setting.
    pub fn from_file(path: &Path, overrides: &Overrides, public_url: Option<&str>) -> Result<Self, StartError> {
        Ok(Self::new(&SignInSettings::load(path, overrides)?, public_url)?)
    }

    /// Fetches each provider's endpoints and keys. Returns a description or the reason for failure, for each.
    pub async fn check_providers(&self) -> Vec<Result<String, SignInError>> {
        self.0.check_providers().await
    }
}
