//! One's own account: password, second factors, sessions and program tokens.

use serde::{Deserialize, Serialize};

use super::sign_in::{PasskeyResponse, ProofMethod, ProviderName};

/// The protection of the caller's account.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct AccountSecurity {
    /// Whether it has a password.
    pub has_password: bool,
    /// Whether it has an authenticator app.
    pub has_authenticator: bool,
    /// Its passkeys.
    pub passkeys: Vec<PasskeyInfo>,
    /// The number of unused recovery codes.
    pub recovery_codes: u32,
    /// Whether its roles need a second factor.
    pub factor_required: bool,
    /// The proofs that `POST /account/confirm` accepts. If there are none, sign in again at the provider.
    pub confirm_with: Vec<ProofMethod>,
    /// The provider that this session began at.
    pub provider: Option<ProviderName>,
    /// The member number that a provider stated.
    pub member_number: Option<String>,
}

/// A registered passkey.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PasskeyInfo {
    /// Its id.
    pub id: String,
    /// The name that its owner chose.
    pub name: String,
    /// When it was added.
    pub created_at: String,
    /// When it was last used, to within an hour.
    pub used_at: Option<String>,
}

/// A passkey to add.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewPasskey {
    /// A name to recognise it by.
    pub name: String,
    /// The response to `POST /account/passkey-options`.
    pub response: PasskeyResponse,
}

/// A passkey's new name.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct PasskeyName {
    /// The name.
    pub name: String,
}

/// The secret for an authenticator app.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct AuthenticatorSetup {
    /// Send it back with the app's first code, within ten minutes.
    pub ticket: String,
    /// The secret in base 32, for typing.
    pub secret: String,
    /// The `otpauth://` URI, for a QR code.
    pub uri: String,
}

/// The proof that an authenticator app is set up.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewAuthenticator {
    /// The ticket of the setup.
    pub ticket: String,
    /// The app's current code.
    pub code: String,
}

/// New recovery codes. They are shown only here.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RecoveryCodes {
    /// Each code works once. The list is empty if the earlier codes stay valid.
    pub recovery_codes: Vec<String>,
}

/// A change of password.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct PasswordChange {
    /// The new password.
    pub password: String,
    /// Set to `cli` to receive the refresh token in the response body instead of a cookie.
    pub client: Option<String>,
}

/// One of the caller's sessions. Those of older versions have no device and no start.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct SessionInfo {
    /// Its id.
    pub id: String,
    /// Whether it made this request.
    pub current: bool,
    /// How it began.
    pub method: SignInMethod,
    /// The program and system, as the device stated them.
    pub device: Option<String>,
    /// The network address that it began at.
    pub address: Option<String>,
    /// When it began.
    pub created_at: Option<String>,
    /// When it was last refreshed.
    pub refreshed_at: Option<String>,
}

/// A request for a program token.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewToken {
    /// A name to recognise it by.
    pub name: String,
    /// What it may do, within the roles of its owner.
    pub scopes: Vec<TokenScope>,
    /// Its lifetime in days, 1 to 366.
    pub days: u32,
}

/// A program token.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct TokenInfo {
    /// Its id.
    pub id: String,
    /// The name that its owner chose.
    pub name: String,
    /// What it may do.
    pub scopes: Vec<TokenScope>,
    /// When it was created.
    pub created_at: String,
    /// When it expires.
    pub expires_at: String,
    /// When it was last used, to within an hour.
    pub used_at: Option<String>,
    /// The value for the header `Authorization: Bearer …`. Present only when it is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
}

/// The way in which a session began.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "snake_case"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SignInMethod {
    /// With a password.
    #[default]
    Password,
    /// With a passkey.
    Passkey,
    /// At an OpenID Connect provider.
    Provider,
    /// With the approval of another device.
    Approval,
}

/// A group of operations that a program token may call. No scope changes accounts, helpers or authorities.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TokenScope {
    /// Read elections, results and the network's state. Every token may do this.
    Read,
    /// Create, change and delete drafts.
    Drafts,
    /// Read and change rolls.
    Rolls,
    /// Read and replace voting links. Their reader can vote in the voters' place.
    Links,
    /// Send mailings and report bounces.
    Mail,
    /// Publish, open, prolong, close and cancel elections, freeze rolls, and mark and settle paper ballots.
    Run,
    /// Read the audit log.
    Audit,
    /// Read, replace and delete the member list.
    Members,
    /// Add, test and remove webhooks. Only an administrator's token can.
    Webhooks,
}

impl TokenScope {
    /// All scopes.
    pub const ALL: &[Self] =
        &[Self::Read, Self::Drafts, Self::Rolls, Self::Links, Self::Mail, Self::Run, Self::Audit, Self::Members, Self::Webhooks];

    /// Returns the scope's name in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Drafts => "drafts",
            Self::Rolls => "rolls",
            Self::Links => "links",
            Self::Mail => "mail",
            Self::Run => "run",
            Self::Audit => "audit",
            Self::Members => "members",
            Self::Webhooks => "webhooks",
        }
    }
}
