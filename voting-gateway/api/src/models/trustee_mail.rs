//! Trustees' addresses, and the mails that tell them when it is their turn.

use serde::{Deserialize, Serialize};

/// Changes to the addresses of an election's trustees.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct TrusteeContacts {
    /// The trustees to change. The others stay as they are.
    pub trustees: Vec<TrusteeContact>,
}

/// A change to one trustee's address. An omitted field stays as it is.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct TrusteeContact {
    /// The trustee's name in the election.
    pub name: String,
    /// The address. An empty string removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of the mails, such as `fr`. Default: the server's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// If it is the trustee's turn, mails them now, even if they were mailed before or the address has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub again: Option<bool>,
}

/// The mails to an election's trustees.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct TrusteeMails {
    /// Whether the server can send mail. If not, pass the links on yourself.
    pub can_send: bool,
    /// The trustees, except the voting server.
    pub trustees: Vec<MailedTrustee>,
}

/// A trustee's address, and what has been mailed to it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MailedTrustee {
    /// Number, from 1.
    pub number: u16,
    /// Name.
    pub name: String,
    /// The trustee's page. Until they have sent a key, it includes their secret invitation code. It starts with `/` if the gateway
    /// has no public URL configured.
    pub link: String,
    /// What the trustee can do now, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub turn: Option<TrusteeTurn>,
    /// The address. An inherited one is shown only to those who run the election that it comes from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether the address comes from the election whose key this one shares.
    pub inherited: bool,
    /// The language of the mails, if there is an address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// When the mail server last accepted a mail for this address, in RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailed_at: Option<String>,
    /// Why the last mail failed or came back, if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// When the next mail about this turn is due, in RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_at: Option<String>,
}

/// What a trustee is asked to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum TrusteeTurn {
    /// Create their key.
    Key,
    /// Take a step in the key ceremony.
    Ceremony,
    /// Mix the rankings.
    Mix,
    /// Decrypt.
    Decrypt,
}
