//! Signing in, and sessions.

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;

use super::fields::{InvalidField, parse};

/// A request to sign in with a password.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Login {
    /// E-mail address of the account.
    pub email: String,
    /// Password.
    pub password: String,
    /// Set to `cli` to receive the refresh token in the response body instead of a cookie.
    pub client: Option<String>,
}

/// The access code of a voting link.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct AccessCodeModel {
    /// The code from a letter, or the part of a voting link after the `#`. A voter with a pre-registered key sends
    /// `key.ELECTION.KEY.SIGNATURE` instead, which proves that they hold the key. The access token of a short link works
    /// here too, and is not prolonged.
    pub code: String,
    /// The election's id. If omitted, the gateway finds the election from the code.
    pub election_id: Option<String>,
}

/// A request to renew a session.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Refresh {
    /// The refresh token. Omit it if the cookie carries it.
    pub refresh_token: Option<String>,
}

/// The signed-in user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct User {
    /// Stable id.
    pub id: String,
    /// E-mail address.
    pub email: String,
    /// Name.
    #[serde(default)]
    pub name: String,
    /// Roles: voter, admin, organiser, trustee, auditor, observer.
    #[serde(default)]
    pub roles: Vec<String>,
    /// The only election that the session is valid for. Present if the user signed in with a voting link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election_id: Option<String>,
}

/// A session.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct Session {
    /// The token to send in the header `Authorization: Bearer …`.
    pub access_token: String,
    /// When the access token expires. Refresh it before then.
    pub expires_at: String,
    /// The token that renews the session, once. Present only for clients without cookies.
    pub refresh_token: Option<String>,
    /// The signed-in user.
    pub user: User,
}

impl Session {
    /// Parses the expiry time.
    pub fn expires_at(&self) -> Result<Timestamp, InvalidField> {
        parse("expires_at", &self.expires_at)
    }
}
