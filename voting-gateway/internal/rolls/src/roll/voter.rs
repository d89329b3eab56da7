//! A voter on a roll.

pub(super) mod origin;

use serde::{Deserialize, Serialize};
use voting_api::Scale;
use voting_core::crypto::PublicKey;

use self::origin::LinkOrigin;

/// A voter on the roll. The label never changes; the other fields can.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voter {
    pub label: String,
    pub name: String,
    pub weight: u64,
    /// The key of a pre-registered credential.
    pub key: Option<PublicKey>,
    /// The explicit e-mail address; see [`Self::mail_address`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// A language code such as `de`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The postal address, with line breaks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub postal: Option<String>,
    /// Why mail does not arrive, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undeliverable: Option<String>,
    /// How often their voting link was replaced.
    #[serde(default, skip_serializing_if = "is_default")]
    pub link: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub origin: LinkOrigin,
    /// Decimals of the weight, the same for the whole roll: with one, a weight of 125 stands for 12.5 votes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimals: u8,
    /// One bit for each audience of the election that the voter is in. Read it through [`Rolls::entitlement`](super::Rolls::entitlement).
    #[serde(default, skip_serializing_if = "is_default")]
    pub audiences: u32,
}

impl Voter {
    /// Returns a voter with weight 1 and no further details.
    pub fn new(label: impl Into<String>) -> Self {
        Self { label: label.into(), weight: 1, ..Self::default() }
    }

    /// Returns the scale of the roll that the voter is on.
    pub fn scale(&self) -> Scale {
        Scale::new(self.decimals).unwrap_or_default()
    }

    /// Returns the voter's e-mail address: `email` if set, otherwise the label if it is an address. An empty `email` means none.
    pub fn mail_address(&self) -> Option<&str> {
        let by_label = Some(self.label.as_str()).filter(|label| label.contains('@'));
        self.email.as_deref().or(by_label).filter(|address| !address.is_empty())
    }

    /// Returns their email address, unless it is known to fail.
    pub fn working_address(&self) -> Option<&str> {
        if self.undeliverable.is_some() { None } else { self.mail_address() }
    }
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
