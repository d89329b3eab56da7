//! Votes whose figures are held, because they would [reveal individual votes](voting_gateway_elections::elections::disclosure).
//!
//! ```text
//!  tallied and held ─┬──────────────────────────────┬─ publish ─▶ published
//!                    └─ announce ─▶ verdict is public ┘
//! ```
//!
//! The ledger can neither cancel a counted vote nor publish a meeting before its votes. So a vote that is never published stays
//! tallied, and its meeting stays closed. The announcement is a [`Record`], so that it outlives the store.

use voting_api::{AnnouncedVerdict, ResultAccount, Scale};
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{ElectionState, LedgerState, Record};

/// Returns the height at which the chair announced a vote's verdict.
pub(crate) fn announced_at(state: &LedgerState, vote: ElectionId) -> Option<Height> {
    state.find_record(vote, &Record::VerdictOnly).map(|recorded| recorded.position.height)
}

/// Returns the outcome of each question of a counted vote.
pub(super) fn verdicts(vote: &ElectionState) -> Vec<AnnouncedVerdict> {
    ResultAccount::without_review(vote, Scale::WHOLE).iter().map(ResultAccount::announced).collect()
}
