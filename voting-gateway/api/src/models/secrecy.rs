//! How secret an election is, and what its trustees have to do.

use serde::{Deserialize, Serialize};
use voting_core::election::SecrecyLevel;
use voting_core::state::Duty;

/// Who could read an election's ballots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum LevelOfSecrecy {
    /// Ballots are not encrypted.
    Open,
    /// The server holds the key, so its operator could decrypt.
    Secret,
    /// Only trustees can decrypt.
    Guarded,
}

impl From<SecrecyLevel> for LevelOfSecrecy {
    fn from(level: SecrecyLevel) -> Self {
        match level {
            SecrecyLevel::Open => Self::Open,
            SecrecyLevel::Secret => Self::Secret,
            SecrecyLevel::Guarded => Self::Guarded,
        }
    }
}

/// A task of a trustee.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum TrusteeDuty {
    /// The next step of the key ceremony.
    Ceremony,
    /// Mixing the ranked ballots.
    Mix,
    /// Decrypting the sums and the mixed ballots.
    Decrypt,
}

impl TrusteeDuty {
    /// Returns the name of a duty, if the API has one.
    #[must_use]
    pub const fn of(duty: Duty) -> Option<Self> {
        match duty {
            Duty::Ceremony => Some(Self::Ceremony),
            Duty::Mix => Some(Self::Mix),
            Duty::Decrypt => Some(Self::Decrypt),
            _ => None,
        }
    }
}

/// A trustee who can act now.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct DueModel {
    /// The trustee's number, from 1.
    pub trustee: u16,
    /// What they can do.
    pub duty: TrusteeDuty,
}

/// The progress of mixing one contest.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MixModel {
    /// The contest's index, from 0.
    pub contest: u16,
    /// Number of ballots in the mix.
    pub rows: u64,
    /// Numbers of the trustees who have mixed, in the order in which they did.
    pub mixers: Vec<u16>,
    /// Number of ballots that held no valid ranking, and count for nobody. Present once the result is published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invalid: Option<u64>,
}

/// How the trustees of a draft get their key. With neither field, they hold the long ceremony.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[serde(deny_unknown_fields)]
pub struct NewTerms {
    /// Hold a ceremony of two steps instead of five.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub short_ceremony: Option<bool>,
    /// The id of an election whose trustees and key to use. Its ceremony must be finished.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key_of: Option<String>,
}
