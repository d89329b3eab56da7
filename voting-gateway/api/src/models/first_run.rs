//! What a new server is given in the browser: its first administrator, and a place for its continuous copy.

use serde::{Deserialize, Serialize};

/// A request to become a new server's first administrator.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewFirstAdministrator {
    /// What follows the `#` of the link that `voting serve --init` has printed.
    pub token: String,
    /// The address to sign in with.
    pub email: String,
    /// The administrator's name.
    pub name: String,
}

/// The first administrator's account, which has no password yet.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct FirstAdministrator {
    /// The token for `POST /auth/password`.
    pub password_token: String,
}

/// Where a continuous copy goes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct CopyPlace {
    /// The absolute path of a folder that exists, or `s3://BUCKET/PATH`.
    pub to: String,
    /// The URL of the bucket's provider. Default: Amazon's.
    pub endpoint: Option<String>,
    /// The bucket's region. Default: `us-east-1`.
    pub region: Option<String>,
    /// The id of the bucket's access key.
    pub access_key_id: Option<String>,
}

/// Who has said where the continuous copy goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum CopySetupSource {
    /// Nobody yet.
    Nowhere,
    /// An administrator.
    Stored,
    /// The server's configuration, which administrators cannot change.
    Configuration,
    /// Only `voting serve` keeps such a copy.
    Unavailable,
}

/// Implements `Debug` without the fields, which hold secrets.
macro_rules! debug_without_fields {
    ($($model:ident),+) => {$(
        impl std::fmt::Debug for $model {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.debug_struct(stringify!($model)).finish_non_exhaustive()
            }
        }
    )+};
}

pub(super) use debug_without_fields;

debug_without_fields!(NewFirstAdministrator, FirstAdministrator);
