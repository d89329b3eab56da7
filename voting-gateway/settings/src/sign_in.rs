//! Settings for signing in: the section `[sign_in]` of a server's or gateway's configuration.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, load, resolve};

/// How people sign in. The default has no providers, and requires no second factor.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct SignInSettings {
    /// Whether administrators and organisers need a second factor to use their roles.
    pub require_second_factor: bool,
    /// Whom to ask if signing in fails or someone is missing from a roll. Everyone can read it.
    pub contact: Option<String>,
    /// OpenID Connect providers, by an id of your choice.
    pub providers: BTreeMap<String, ProviderSettings>,
}

/// An OpenID Connect provider: the section `[sign_in.providers.ID]`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ProviderSettings {
    /// The name on the sign-in button.
    pub name: String,
    /// The issuer's URL, exactly as the provider states it.
    pub issuer: String,
    /// The id under which the provider knows this service.
    pub client_id: String,
    /// A file that contains only the client secret. A public client has none.
    pub client_secret_file: Option<PathBuf>,
    /// PEM certificates to trust in addition to the system's.
    pub ca_file: Option<PathBuf>,
    /// Scopes to request besides `openid`, `email` and `profile`.
    #[serde(default)]
    pub scopes: Vec<String>,
    /// The claim that holds the member number.
    pub member_claim: Option<String>,
    /// The claim that lists a person's groups. The default is `groups`.
    pub groups_claim: Option<String>,
    /// Members of these groups are organisers.
    #[serde(default)]
    pub organiser_groups: Vec<String>,
    /// Members of these groups are administrators.
    #[serde(default)]
    pub admin_groups: Vec<String>,
    /// The provider may vouch only for addresses in these domains. An empty list allows all.
    #[serde(default)]
    pub domains: Vec<String>,
    /// Treats addresses as verified if the provider sends no `email_verified` claim.
    #[serde(default)]
    pub trust_addresses: bool,
    /// Whose rules the provider follows. The default depends on `issuer`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<ProviderKind>,
}

/// The providers that differ from the standard in ways that matter for signing in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ProviderKind {
    /// Any other provider.
    Standard,
    /// Google, which never asks for a password again, and verifies other companies' addresses only once.
    Google,
    /// Microsoft Entra ID, which marks verified addresses with `xms_edov`.
    Entra,
}

impl ProviderSettings {
    /// Returns `kind`, or else the kind that the issuer's host indicates.
    #[must_use]
    pub fn effective_kind(&self) -> ProviderKind {
        const ENTRA_HOSTS: [&str; 4] =
            ["login.microsoftonline.com", "login.microsoftonline.us", "login.partner.microsoftonline.cn", "sts.windows.net"];
        self.kind.unwrap_or_else(|| match self.issuer.split('/').nth(2).unwrap_or_default() {
            "accounts.google.com" => ProviderKind::Google,
            host if ENTRA_HOSTS.contains(&host) => ProviderKind::Entra,
            _ => ProviderKind::Standard,
        })
    }
}

impl SignInSettings {
    /// Reads the section from a configuration file. The other settings of that file have their own types.
    ///
    /// # Errors
    /// [`ConfigError`] names the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        #[derive(Deserialize)]
        struct Section {
            #[serde(default)]
            sign_in: SignInSettings,
        }

        let Section { mut sign_in } = load(path, overrides).map_err(crate::ServeSettings::explain)?;
        let files = sign_in.providers.values_mut().flat_map(|provider| [&mut provider.client_secret_file, &mut provider.ca_file]);
        resolve(path, &mut files.flatten().collect::<Vec<_>>());
        Ok(sign_in)
    }
}
