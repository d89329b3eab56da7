//! Recognises a post that has left a meeting's agenda because nobody stood for it.

use voting_api::awaits_nominations;
use voting_core::state::ElectionState;
use voting_gateway_ledger::ledger::visibility::is_deleted;
use voting_wording::Language;

use super::item::candidates;

/// Whether a meeting's vote ended without a candidate. Closing nominations cancels it; older programs deleted it from a draft.
pub fn is_vacant_post(vote: &ElectionState) -> bool {
    let is_empty = vote.rules().contests.iter().all(|contest| awaits_nominations(contest) && candidates(contest).is_empty());
    let is_for_that = |reason: &str| Language::all().any(|language| language.text("result-nominations-cancelled") == reason);
    is_empty && (is_deleted(vote) || vote.cancel_reason().is_some_and(is_for_that))
}
