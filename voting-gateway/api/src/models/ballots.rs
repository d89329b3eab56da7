//! Ballots and other signed entries, their status and their receipts.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use voting_core::ballot::{Selection, SignedBallot};
use voting_core::entry::Entry;

use super::fields::{InvalidField, encode, parse};

/// A request to cast a ballot.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct CastBallot {
    /// Base64 of the canonical bytes of the signed ballot (docs/SPEC.md).
    pub ballot: String,
    /// The same choices in readable form, one per contest: `"blank"`, `{"marks": [0]}`, `{"scores": [[0, 5]]}` or `{"ranking":
    /// [[2], [0]]}` (best first). They must match the bytes.
    pub selections: Option<Vec<Value>>,
}

impl CastBallot {
    /// Parses the readable choices.
    pub fn selections(&self) -> Result<Option<Vec<Selection>>, InvalidField> {
        parse("selections", &self.selections)
    }
}

impl From<&SignedBallot> for CastBallot {
    fn from(ballot: &SignedBallot) -> Self {
        Self { ballot: encode(ballot), selections: None }
    }
}

/// A ballot that is submitted but not yet recorded.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct PendingBallot {
    /// The ballot's hash.
    pub ballot_hash: String,
    /// Always `pending`.
    pub status: String,
    /// The URL to poll for the ballot's status.
    pub status_url: String,
}

/// The values of [`BallotStatus::status`](crate::BallotStatus::status).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum BallotStage {
    /// Never received, or lost before it was final. The client should resend it.
    Unknown,
    /// Submitted but not yet recorded.
    Pending,
    /// Recorded.
    Final,
    /// Refused by the ledger's rules.
    #[serde(alias = "rejected")]
    Refused,
}

/// A signed entry for the ledger.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct SignedEntry {
    /// Base64 of the canonical bytes of the entry.
    pub entry: String,
}

impl From<&Entry> for SignedEntry {
    fn from(entry: &Entry) -> Self {
        Self { entry: encode(entry) }
    }
}

/// The position of an entry in the ledger.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct EntryPlace {
    /// Height of its block.
    pub height: u64,
    /// Index in the block, from 0.
    pub index: u32,
}
