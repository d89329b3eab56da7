//! Whether a server trusts its machine's date.

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;

/// What a server makes of its machine's date.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct DateStatus {
    /// Whether the date is trusted.
    pub state: DateState,
    /// The machine's date.
    pub machine_time: String,
    /// The time that the server goes by.
    pub server_time: String,
    /// The time of the newest block.
    pub ledger_time: String,
    /// Whether somebody has to act.
    pub needs_help: bool,
    /// The cause and what to do, in English. Absent if all is well.
    pub detail: Option<String>,
}

impl DateStatus {
    /// Creates a status in which nobody has to act, and nothing is explained.
    #[must_use]
    pub fn new(state: DateState, machine: Timestamp, server: Timestamp, ledger: Timestamp) -> Self {
        let [machine_time, server_time, ledger_time] = [machine, server, ledger].map(|time| time.to_string());
        Self { state, machine_time, server_time, ledger_time, needs_help: false, detail: None }
    }
}

/// Whether a machine's date is trusted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "snake_case"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DateState {
    /// All is well.
    Trusted,
    /// The date has changed by up to eight days, and is trusted if it holds for five minutes.
    Settling,
    /// The date has changed by more. It must be corrected or confirmed.
    Unconfirmed,
    /// The date is trusted, but the newest block has a later one.
    LedgerAhead,
}

/// An administrator's word that the machine's date is right.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct DateConfirmation {
    /// The present time, in RFC 3339. The machine's date must be within ten minutes of it.
    pub time: String,
}

impl DateConfirmation {
    /// Confirms that it is now `time`.
    #[must_use]
    pub fn new(time: impl Into<String>) -> Self {
        Self { time: time.into() }
    }
}
