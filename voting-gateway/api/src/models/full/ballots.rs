//! The status and the receipt of a ballot, and the state of the paper ballots.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_core::receipt::Receipt;
use voting_core::{BallotHash, ElectionId, Timestamp};

use crate::models::declare::with_views;
use crate::models::fields::{InvalidField, decode, invalid_as_default, parse, valid};
use crate::models::{BallotFate, BallotStage, PaperCount, PaperRule, PaperStage, UnopenedBallots};

with_views! {
    /// Proof that a ballot is recorded.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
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
        /// Present if the ballot does not count, because its voter also voted on paper and paper wins. That is settled after the close.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_by_paper: Option<bool>,
        /// Present if the ballot does not count, because its voter has been struck from the roll.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub struck: Option<bool>,
    }

    /// The status of a ballot.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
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
        /// The refusal in whole sentences, by language: `en`, and others such as `de` if it has been translated.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub translations: Option<BTreeMap<String, String>>,
        /// The URL of the receipt.
        pub receipt_url: Option<String>,
        /// Whether a recorded ballot counts, and if not, why. Omitted by older gateways.
        #[serde(default, deserialize_with = "invalid_as_default")]
        added pub fate: Option<BallotFate>,
        /// Present if the ballot does not count, because its voter also voted on paper and paper wins. That is settled after the close.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_by_paper: Option<bool>,
        /// Present if the ballot does not count, because its voter has been struck from the roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub struck: Option<bool>,
    }

    /// The state of an election's paper ballots, as the caller may see it.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct PaperStatus {
        /// Which vote counts if somebody votes both ways.
        pub precedence: PaperRule,
        /// What is to be done now.
        pub stage: PaperStage,
        /// The number of voters who are marked as having voted on paper.
        pub marked: u64,
        /// How many of them have voted online too.
        pub both_ways: u64,
        /// The number of online ballots that count, or that would if the paper were settled now.
        pub online: u64,
        /// The caller's name as a teller, which becomes public with their figures. Omitted if the caller is not a person.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub teller: Option<String>,
        /// The count of each question. Empty until the paper is settled.
        pub contests: Vec<PaperCount>,
        /// The contests whose paper is counted without their few online ballots, or would be if it were settled now. Omitted if
        /// there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub unopened: Vec<UnopenedBallots>,
        /// Present if voting has closed and a request to withdraw a candidate is pending. The count makes it lapse, so warn a teller
        /// before they enter figures.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub withdrawal_pending: Option<bool>,
    }
}

impl ReceiptModel {
    /// Decodes the receipt without verifying it.
    pub fn receipt(&self) -> Result<Receipt, InvalidField> {
        decode("proof", &self.proof)
    }
}

impl released::ReceiptModel {
    /// Decodes the receipt without verifying it.
    pub fn receipt(&self) -> Result<Receipt, InvalidField> {
        decode("proof", &self.proof)
    }
}

impl BallotStatus {
    /// Parses the status.
    pub fn stage(&self) -> Result<BallotStage, InvalidField> {
        parse("status", &self.status)
    }
}

impl released::BallotStatus {
    /// Parses the status.
    pub fn stage(&self) -> Result<BallotStage, InvalidField> {
        parse("status", &self.status)
    }
}

impl PaperStatus {
    /// Creates a state in which nobody has voted.
    #[must_use]
    pub fn new(precedence: PaperRule, stage: PaperStage) -> Self {
        Self {
            precedence,
            stage,
            marked: 0,
            both_ways: 0,
            online: 0,
            teller: None,
            contests: Vec::new(),
            unopened: Vec::new(),
            withdrawal_pending: None,
        }
    }
}
