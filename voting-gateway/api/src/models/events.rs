//! The events of an election, in ledger order.

use serde::Deserialize;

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
