//! Voters' means of access: voting links and keys.

use serde::{Deserialize, Serialize};
use voting_core::Pseudonym;
use voting_core::crypto::PublicKey;

use super::fields::valid;

/// A voter's personal voting link.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct VotingLink {
    /// The voter's identifier.
    pub label: String,
    /// Name.
    pub name: String,
    /// E-mail address.
    pub email: Option<String>,
    /// Whether e-mail to this address is known to fail.
    pub undeliverable: Option<bool>,
    /// Postal address, with line breaks, laid out as its country does. An inland address has no line for the country.
    pub postal: Option<String>,
    /// The access code, which the voter can type instead of opening the link.
    pub code: String,
    /// The link. Omitted if the gateway has no public URL configured.
    pub url: Option<String>,
}

/// The voter whose link is to be handed out.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct HandOutLink {
    /// Their number or address on the roll.
    pub label: String,
    /// Whether it is for a letter to this voter, and not to be shown. The audit log and their card say which. Default: false.
    pub for_letter: Option<bool>,
}

impl HandOutLink {
    /// Names the voter.
    pub fn new(label: impl Into<String>) -> Self {
        Self { label: label.into(), for_letter: None }
    }
}

/// A page of links.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct VotingLinkPage {
    /// The links on this page.
    pub links: Vec<VotingLink>,
    /// Cursor for the next page. Omitted on the last page.
    pub next: Option<String>,
}

/// A pre-registered credential.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewCredential {
    /// An identifier that is unique in the election. It must not be an e-mail address.
    pub label: String,
    /// Public key, 64 hexadecimal digits.
    pub key: String,
    /// Weight of the ballot. Default: 1.
    pub weight: Option<u64>,
}

impl NewCredential {
    /// Creates a credential with the default weight.
    #[must_use]
    pub fn new(label: String, key: PublicKey) -> Self {
        Self { label, key: key.to_string(), weight: None }
    }
}

/// Pre-registered credentials.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewCredentials {
    /// The credentials, at most 800.
    pub credentials: Vec<NewCredential>,
}

/// The outcome of registering credentials.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct CredentialsAdded {
    /// Number of new credentials.
    pub added: u64,
    /// Number of credentials that were already registered with the same key.
    pub already: u64,
    /// Number of voters now on the roll.
    pub roll_size: u64,
}

/// A request to send a voting link again.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct ResendLink {
    /// The voter's e-mail address, as the roll has it.
    pub email: String,
}

/// A request to certify a voter's key.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewKey {
    /// Public key, 64 hexadecimal digits.
    pub key: String,
}

/// A certified key.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct CertifiedKey {
    /// The voter's pseudonym in the ledger.
    #[serde(deserialize_with = "valid::<Pseudonym, _>")]
    pub pseudonym: String,
    /// The key.
    #[serde(deserialize_with = "valid::<PublicKey, _>")]
    pub key: String,
    /// Weight of the ballot.
    #[serde(default = "default_weight")]
    pub weight: u64,
}

const fn default_weight() -> u64 {
    1
}
