//! The models of [`voting_api`], and what only the gateway needs to write them.

use serde::Serialize;
use serde_json::Value;
#[doc(inline)]
pub use voting_api::*;
use voting_core::election::Phase;

/// Returns the API's name for a phase or rule, which is its serde name.
pub(crate) fn word<T: Serialize>(value: T) -> String {
    match serde_json::to_value(value) {
        Ok(Value::String(word)) => word,
        _ => String::new(),
    }
}

/// Whether results are complete in this phase.
pub(crate) const fn is_counted(phase: Phase) -> bool {
    matches!(phase, Phase::Tallied | Phase::Published)
}
