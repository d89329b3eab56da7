//! Gives a ballot's fate: what the ledger says of it, unless its meeting has set the whole vote aside.

use voting_api::{BallotFate, ServerReason};
use voting_core::election::Phase;
use voting_core::entry::Proceeding;
use voting_core::state::{BallotOrigins, ElectionState, Fate, LedgerState, Position, UnreadBallot};

use super::outline::Outline;

/// Returns the fate of the ballot at a position in an election, or in a meeting's vote. Every check of a ballot shows this.
///
/// # Errors
/// The ballot that `origins` must have first.
pub fn ballot_fate(
    state: &LedgerState,
    election: &ElectionState,
    ballot: Position,
    origins: &BallotOrigins,
) -> Result<BallotFate, UnreadBallot> {
    let Some(meeting) = election.meeting_id().and_then(|id| state.election(id)) else {
        return Ok(election.fate_of(election, ballot, origins)?.into());
    };
    let fate = election.fate_of(meeting, ballot, origins)?;
    let reason = election.cancel_reason().and_then(ServerReason::of);
    if matches!(reason, Some(ServerReason::Amended | ServerReason::DecidedWithoutBallot)) {
        return Ok(BallotFate::SetAside);
    }
    let would_count = matches!(fate, Fate::Counts | Fate::LeftSealed);
    Ok(if would_count && is_set_aside(state, meeting, election) { BallotFate::SetAside } else { fate.into() })
}

/// Whether no question of a vote is decided by its ballots any more.
fn is_set_aside(state: &LedgerState, meeting: &ElectionState, vote: &ElectionState) -> bool {
    if !may_be_set_aside(state, meeting, vote) {
        return false;
    }
    let outline = Outline::of(state, meeting);
    match outline.find(vote.id().into()) {
        Some((item, None)) if !vote.is_called() => item.wording != item.original || item.set_aside_by().is_some(),
        Some((item, None)) => item.own.has_superseded(state, vote),
        Some((_, Some(moved))) => moved.own.has_superseded(state, vote),
        None => false,
    }
}

/// A whole hall asks about its ballots at once, and few of them need the agenda.
fn may_be_set_aside(state: &LedgerState, meeting: &ElectionState, vote: &ElectionState) -> bool {
    let is_about_it = |proceeding: &Proceeding| match proceeding {
        Proceeding::Amendment(amendment) => amendment.motion == vote.id(),
        Proceeding::Decision(decision) => decision.subject.vote() == vote.id(),
        _ => false,
    };
    let follows_it = |other: &ElectionState| {
        other.id() == vote.id().successor() || other.terms().vote().is_some_and(|term| term.follows == Some(vote.id()))
    };
    let is_followed = state.votes_of(meeting).any(|other| other.phase() != Phase::Draft && follows_it(other));
    // A repeat of the first round takes the place of its run-offs too.
    let is_later_round = vote.terms().vote().is_some_and(|term| term.follows.is_some());
    let may_be_passed_over = is_later_round && meeting.votes().last() != Some(&vote.id());
    is_followed || may_be_passed_over || meeting.proceedings().iter().any(|minuted| is_about_it(&minuted.proceeding))
}
