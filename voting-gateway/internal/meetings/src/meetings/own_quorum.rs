//! Tells the chair that a vote cannot reach the quorum in its own rules. The ledger would call it all the same.

use voting_api::MissedQuorum;
use voting_api::full::Fields;
use voting_core::declared;
use voting_core::election::Phase;
use voting_core::state::{ElectionState, LedgerState};

/// Returns the first quorum that a vote would miss even if all who attend voted. There is none outside the session, or after the close.
pub(super) fn missed_quorum(state: &LedgerState, vote: &ElectionState) -> Option<MissedQuorum> {
    let meeting = state.election(vote.meeting_id()?)?;
    if meeting.phase() != Phase::Open || !matches!(vote.phase(), Phase::Draft | Phase::Open) {
        return None;
    }
    let found = declared::missed_quorum(meeting, vote)?;
    let missed = Fields::<MissedQuorum> {
        contest: found.contest,
        group: found.group,
        by_weight: found.is_by_weight,
        needed: found.needed,
        attending: found.attending,
    };
    Some(missed.build())
}
