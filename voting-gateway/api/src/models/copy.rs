//! The continuous copy of a server.

use serde::{Deserialize, Serialize};

/// The state of a server's continuous copy.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct CopyStatus {
    /// Whether it works.
    pub state: CopyState,
    /// The folder or bucket.
    pub place: Option<String>,
    /// Whether ballots stay pending until they are in the copy.
    pub waits: bool,
    /// The last moment at which the copy is known to have had everything.
    pub complete_at: Option<String>,
    /// Why it fails.
    pub error: Option<String>,
}

/// Whether a continuous copy works.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum CopyState {
    /// This server has none.
    Off,
    /// It had everything within the last half minute.
    Current,
    /// Nothing has failed, but it is further behind, as while it is first written.
    Behind,
    /// It cannot be written or checked.
    Failing,
}
