//! The stored second factors of an account.

use serde::{Deserialize, Serialize};
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::sha256_hex;
#[cfg(feature = "passkeys")]
pub(crate) use webauthn_rs::prelude::Passkey;

/// An account's second factors.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Factors {
    pub authenticator: Option<Authenticator>,
    pub passkeys: Vec<NamedPasskey>,
    /// Hashes of the unused recovery codes.
    pub recovery_codes: Vec<String>,
}

impl Factors {
    /// Whether there is no factor. Recovery codes only stand in for one.
    pub const fn is_empty(&self) -> bool {
        self.authenticator.is_none() && self.passkeys.is_empty()
    }
}

/// An authenticator app.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Authenticator {
    /// The shared secret, encrypted so that a reader of the store cannot compute codes.
    pub secret: String,
    /// The time step of the last accepted code. Each code works once.
    pub last_step: u64,
    /// Wrong codes since then. They are stored, so that more gateways do not allow more guesses.
    pub failures: u32,
    /// The earliest time for the next attempt.
    pub(crate) retry_at: Timestamp,
}

/// A passkey's public key, and the details that its owner sees.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NamedPasskey {
    pub name: String,
    pub created_at: Timestamp,
    pub used_at: Option<Timestamp>,
    pub key: Passkey,
}

// `Passkey` compares credential ids, which are bytes.
impl Eq for NamedPasskey {}

impl NamedPasskey {
    /// Returns a short id. The credential's own id may have a kilobyte.
    pub fn id(&self) -> String {
        sha256_hex(&data_encoding::HEXLOWER.encode(&self.key.cred_id()[..]))[..16].to_owned()
    }
}

/// A passkey that another gateway has stored. This build cannot use it, and writes it back unchanged.
#[cfg(not(feature = "passkeys"))]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Passkey(serde_json::Value);

#[cfg(not(feature = "passkeys"))]
impl Passkey {
    fn cred_id(&self) -> Vec<u8> {
        let encoded = self.0["cred"]["cred_id"].as_str().unwrap_or_default();
        data_encoding::BASE64URL_NOPAD.decode(encoded.as_bytes()).unwrap_or_default()
    }
}
