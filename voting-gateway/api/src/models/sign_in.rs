//! Signing in with a second factor, a passkey, or the approval of another device.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::auth::Session;
use super::fields::{InvalidField, parse};
use super::webauthn::{WebAuthnCredential, WebAuthnOptions};

/// The ways of signing in that this service offers besides passwords.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct SignInMethods {
    /// The web origin at which passkeys work. Absent unless the service has a public URL with a host name.
    pub passkey_origin: Option<String>,
    /// The OpenID Connect providers.
    pub providers: Vec<ProviderName>,
    /// Whom to ask for help.
    pub contact: Option<String>,
}

/// An OpenID Connect provider.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ProviderName {
    /// Its id in the configuration.
    pub id: String,
    /// The name to show.
    pub name: String,
}

/// The outcome of the first step of signing in. Exactly one field is present.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct SignInStep {
    /// The session, if the account has no second factor.
    pub session: Option<Session>,
    /// The input for `POST /auth/second-factor`, if it has one.
    pub second_factor: Option<FactorRequest>,
}

/// A sign-in that waits for its second factor.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct FactorRequest {
    /// Proves the first step. It starts one session, within ten minutes.
    pub ticket: String,
    /// The accepted proofs.
    pub methods: Vec<ProofMethod>,
}

/// A way to prove one's identity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "snake_case"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProofMethod {
    /// A passkey.
    Passkey,
    /// A one-time code from an authenticator app.
    Authenticator,
    /// A recovery code.
    RecoveryCode,
    /// The password.
    Password,
}

/// A proof of identity. Send exactly one field.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct IdentityProof {
    /// A one-time code or a recovery code.
    pub code: Option<String>,
    /// A passkey's response.
    pub passkey: Option<PasskeyResponse>,
    /// The password. Accepted only if the account has no second factor.
    pub password: Option<String>,
}

/// The second step of signing in.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct SecondFactor {
    /// The ticket from the first step.
    pub ticket: String,
    /// The second factor.
    pub proof: IdentityProof,
    /// Set to `cli` to receive the refresh token in the response body instead of a cookie.
    pub client: Option<String>,
}

/// A request for a passkey challenge.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct PasskeyOptionsRequest {
    /// The ticket of a sign-in that waits for its second factor.
    pub ticket: Option<String>,
}

/// A WebAuthn challenge.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PasskeyOptions {
    /// Send it back with the response. It works once, within ten minutes.
    pub ticket: String,
    /// The `publicKey` argument of `navigator.credentials.create` or `get`, with bytes in base64url.
    pub options: Value,
}

impl PasskeyOptions {
    /// Parses the options.
    pub fn options(&self) -> Result<WebAuthnOptions, InvalidField> {
        parse("options", &self.options)
    }
}

/// The response to a WebAuthn challenge.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct PasskeyResponse {
    /// The challenge's ticket.
    pub ticket: String,
    /// The browser's `PublicKeyCredential`, with bytes in base64url.
    pub credential: Value,
}

impl PasskeyResponse {
    /// Parses the credential.
    pub fn credential(&self) -> Result<WebAuthnCredential, InvalidField> {
        parse("credential", &self.credential)
    }
}

/// The codes of a new request for approval.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct DeviceCodes {
    /// The secret with which the device polls.
    pub device_code: String,
    /// The code that the person enters in a browser.
    pub user_code: String,
    /// The page for entering it; append `#CODE` to fill it in. It begins with `/` if no public URL is configured.
    pub url: String,
    /// When the request expires.
    pub expires_at: String,
    /// Seconds to wait between polls.
    pub interval: u32,
}

/// A device's question whether it was approved.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct DevicePoll {
    /// The request's secret.
    pub device_code: String,
}

/// The state of a request that was not denied.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct DeviceProgress {
    /// Whether it was approved. If not, poll again.
    pub approved: bool,
    /// The new session, if the device asked to sign in.
    pub session: Option<Session>,
}

/// A device's request, as the person sees it before deciding.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct DeviceRequest {
    /// The program and system, as the device states them.
    pub device: String,
    /// Its network address.
    pub address: String,
    /// Whether the caller has the same address. If not, a stranger may have sent the code.
    pub same_address: bool,
    /// Whether it is signed in already, and asks for a confirmation.
    pub confirmation: bool,
    /// When it asked.
    pub created_at: String,
}

/// The decision on a device's request.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct DeviceDecision {
    /// Whether to approve it.
    pub approve: bool,
}
