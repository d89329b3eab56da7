//! Ballots and other signed entries, their status and their receipts.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use voting_core::ballot::{Selection, SignedBallot};
use voting_core::entry::Entry;
use voting_core::receipt::Receipt;
use voting_core::{BallotHash, ElectionId, Timestamp};

use super::fields::{InvalidField, decode, encode, parse, valid};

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

/// Proof that a ballot is recorded.
///
/// Deprecated: use [`full::ReceiptModel`](crate::full::ReceiptModel), which has every field.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ReceiptModel {
    /// The election.
    #[serde(deserialize_with = "valid::<ElectionId, _>")]
    pub election_id: String,
    /// The ballot's hash.
    #[serde(deserialize_with = "valid::<BallotHash, _>")]
    pub ballot_hash: String,
    /// The ballot code: a readable form of the hash.
    #[serde(default)]
    pub code: String,
    /// Height of its block.
    pub height: u64,
    /// Index in the block, from 0.
    pub index: u32,
    /// Time of the block.
    #[serde(deserialize_with = "valid::<Timestamp, _>")]
    pub recorded_at: String,
    /// Base64 of the canonical receipt: verifiable offline (docs/SPEC.md).
    pub proof: String,
}

impl ReceiptModel {
    /// Decodes the receipt without verifying it.
    pub fn receipt(&self) -> Result<Receipt, InvalidField> {
        decode("proof", &self.proof)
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

/// The status of a ballot.
///
/// Deprecated: use [`full::BallotStatus`](crate::full::BallotStatus), which has every field.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct BallotStatus {
    /// The ballot's hash.
    #[serde(default)]
    pub ballot_hash: String,
    /// The ballot code: a readable form of the hash.
    #[serde(default)]
    pub code: String,
    /// unknown, pending, final or refused.
    pub status: String,
    /// Height of its block.
    pub height: Option<u64>,
    /// Index in the block, from 0.
    pub index: Option<u32>,
    /// Stable code of the refusal.
    pub reason_code: Option<String>,
    /// A readable explanation of the refusal.
    pub reason: Option<String>,
    /// The URL of the receipt.
    pub receipt_url: Option<String>,
}

impl BallotStatus {
    /// Parses the status.
    pub fn stage(&self) -> Result<BallotStage, InvalidField> {
        parse("status", &self.status)
    }
}

/// The values of [`BallotStatus::status`].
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
