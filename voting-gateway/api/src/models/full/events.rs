//! The events of an election, in ledger order.

use serde::Deserialize;
use voting_core::state::Position;
use voting_core::{BallotHash, Timestamp};

use crate::cursor;
use crate::models::declare::{complete, with_views};
use crate::models::{CertifiedEvent, PhaseEvent};

complete! {
    /// A page of events, in ledger order.
    #[derive(Debug, Clone, Default, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct Events {
        /// The events.
        pub events: Vec<Event>,
        /// Pass this as `after` to get the next page.
        pub next: String,
    }
}

/// An event in an election.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Union), oai(one_of = true, discriminator_name = "type"))]
#[serde(tag = "type", rename_all = "lowercase")]
#[non_exhaustive]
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

with_views! {
    /// A ballot was recorded.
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
        /// Present if the ballot does not count, because its voter also voted on paper and paper wins. That is settled after the close.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_by_paper: Option<bool>,
        /// Present if the ballot does not count, because its voter has been struck from the roll.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub struck: Option<bool>,
    }

    released {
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
    }
}

impl BallotEvent {
    /// Describes the ballot that was recorded at `position`.
    #[must_use]
    pub fn new(position: Position, at: Timestamp, hash: BallotHash) -> Self {
        Self {
            position: cursor::format(position),
            at: at.to_string(),
            ballot_hash: hash.to_string(),
            code: hash.code(),
            replaced_by_paper: None,
            struck: None,
        }
    }
}

impl released::BallotEvent {
    /// Describes the ballot that was recorded at `position`.
    #[must_use]
    pub fn new(position: Position, at: Timestamp, hash: BallotHash) -> Self {
        BallotEvent::new(position, at, hash).into()
    }
}
