//! The events of an election, in ledger order.

use serde::Deserialize;
use voting_core::state::Position;
use voting_core::{BallotHash, Timestamp};

use crate::cursor;

/// The election entered a phase.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct PhaseEvent {
    /// Position in the ledger: `height.index`.
    pub position: String,
    /// Time of the block.
    pub at: String,
    /// The phase entered.
    pub phase: String,
}

/// Voters' keys were certified.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct CertifiedEvent {
    /// Position in the ledger: `height.index`.
    pub position: String,
    /// Time of the block.
    pub at: String,
    /// Number of keys.
    pub count: u32,
}

/// A ballot was recorded.
///
/// Deprecated: use [`full::BallotEvent`](crate::full::BallotEvent), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct BallotEvent {
    /// Position in the ledger: `height.index`.
    pub position: String,
    /// Time of the block.
    pub at: String,
    /// Hash of the ballot.
    pub ballot_hash: String,
    /// Short code of the ballot.
    pub code: String,
}

impl BallotEvent {
    /// Describes the ballot that was recorded at `position`.
    #[must_use]
    pub fn new(position: Position, at: Timestamp, hash: BallotHash) -> Self {
        Self { position: cursor::format(position), at: at.to_string(), ballot_hash: hash.to_string(), code: hash.code() }
    }
}

/// An event in an election.
///
/// Deprecated: use [`full::Event`](crate::full::Event), which has every field.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Union), oai(one_of = true, discriminator_name = "type"))]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Event {
    /// A change of phase.
    #[cfg_attr(feature = "openapi", oai(mapping = "phase"))]
    Phase(PhaseEvent),
    /// Keys certified.
    #[cfg_attr(feature = "openapi", oai(mapping = "certified"))]
    Certified(CertifiedEvent),
    /// A ballot recorded.
    #[cfg_attr(feature = "openapi", oai(mapping = "ballot"))]
    Ballot(BallotEvent),
}

/// A page of events, in ledger order.
///
/// Deprecated: use [`full::Events`](crate::full::Events), which has every field.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct Events {
    /// The events.
    pub events: Vec<Event>,
    /// Pass this as `after` to get the next page.
    pub next: String,
}
