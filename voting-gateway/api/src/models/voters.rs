//! The voters on a roll.

use serde::{Deserialize, Serialize};

/// A voter to add to the roll.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewVoter {
    /// E-mail address of their account.
    pub email: String,
    /// Name, for administrators.
    pub name: Option<String>,
    /// Weight of their ballot. Default: 1.
    pub weight: Option<u64>,
}

/// A voter on the roll.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct VoterItem {
    /// The voter's identifier: a member number, an e-mail address, or the label of a pre-registered credential.
    pub label: String,
    /// Name.
    pub name: String,
    /// Weight of their ballot.
    #[serde(default, skip_serializing)]
    pub weight: u64,
    /// Decimal places of the weight: with 1, a weight of 125 means 12.5 votes. Omitted if weights are whole votes.
    #[serde(skip_serializing)]
    pub decimals: Option<u8>,
    /// E-mail address, if it differs from the label. Empty if the voter has none.
    #[serde(skip_serializing)]
    pub email: Option<String>,
    /// The voter's language.
    #[serde(skip_serializing)]
    pub language: Option<String>,
    /// Postal address, with line breaks.
    #[serde(skip_serializing)]
    pub postal: Option<String>,
    /// The reason why e-mail to this voter cannot be delivered.
    #[serde(skip_serializing)]
    pub undeliverable: Option<String>,
    /// Whether a key is certified.
    #[serde(default, skip_serializing)]
    pub certified: bool,
    /// Whether they voted.
    #[serde(default, skip_serializing)]
    pub has_voted: bool,
}

/// A page of the roll.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct VoterPage {
    /// Number of voters on the roll.
    pub total: u64,
    /// Number of voters that match `search`, across all pages.
    pub found: Option<u64>,
    /// The voters on this page.
    pub voters: Vec<VoterItem>,
    /// Pass this as `after` to get the next page. Omitted on the last page.
    pub next: Option<String>,
}

/// A frozen roll. No more voters can be added to it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct FrozenRoll {
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Merkle root over their pseudonyms, keys and weights.
    pub root: String,
}
