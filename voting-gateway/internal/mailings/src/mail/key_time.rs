//! Writes a time into a key of the store.

use voting_core::time::Timestamp;

/// Formats a time so that text order is time order.
pub(super) fn sortable_time(at: Timestamp) -> String {
    format!("{:015}", at.as_millis())
}
