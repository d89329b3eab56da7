//! The proofs that a session is based on.

use poem_openapi::Enum;
use serde::{Deserialize, Serialize};

/// The way in which a session began.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Enum, Serialize, Deserialize)]
#[oai(rename_all = "snake_case")]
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

/// The facts of a sign-in that hold for the whole session. The default describes the sessions of older versions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Grant {
    pub(crate) method: SignInMethod,
    /// Whether the person proved a second factor.
    pub(crate) has_factor: bool,
}

impl Grant {
    pub(crate) fn by(method: SignInMethod) -> Self {
        Self { method, has_factor: method == SignInMethod::Passkey }
    }
}
