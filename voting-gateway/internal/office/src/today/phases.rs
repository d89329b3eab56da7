//! What follows from the ledger alone.

use std::time::Duration;

use voting_api::{NO_END, NO_START, OpenCall, TodayItem, TodayKind};
use voting_core::election::{Phase, Timing};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_elections::agenda::venue;
use voting_gateway_elections::elections::disclosure::is_held;
use voting_gateway_elections::elections::few_people::question_with_too_few_people;
use voting_gateway_elections::elections::partnered::is_guarded_by_people;

pub(super) const DAY: Duration = Duration::from_secs(24 * 3_600);
/// A meeting needs its last preparations this long before it begins.
const SOON: Duration = DAY.saturating_mul(2);

pub(super) fn item(kind: TodayKind, election: &ElectionState) -> TodayItem {
    let mut item = TodayItem::new(kind);
    item.election_id = Some(election.id().to_string());
    item.title = Some(election.definition().title.clone());
    item.meeting = election.is_meeting();
    item
}

/// Returns an item about `count` things, unless there are none.
pub(super) fn counted(kind: TodayKind, election: &ElectionState, count: u64) -> Option<TodayItem> {
    let mut item = item(kind, election);
    item.count = Some(count);
    (count > 0).then_some(item)
}

pub(super) fn timed(kind: TodayKind, election: &ElectionState, at: Timestamp) -> TodayItem {
    let mut item = item(kind, election);
    item.at = (at != NO_START && at != NO_END).then(|| at.to_string());
    item
}

/// Whether people guard the election. Neither the server nor its partner needs a reminder of its duties as a trustee.
pub(super) fn is_guarded(election: &ElectionState) -> bool {
    is_guarded_by_people(election.definition())
}

pub(super) fn awaits_trustees(election: &ElectionState) -> bool {
    is_guarded(election) && !election.duties().is_empty()
}

/// Tellers can begin only once the list of paper voters is final.
pub(super) fn awaits_tellers(election: &ElectionState) -> bool {
    election.awaits_paper() && election.paper().is_some_and(|paper| paper.is_settled())
}

/// Returns the step that takes an election to its next phase, unless that happens by itself.
pub(super) fn step(election: &ElectionState, now: Timestamp) -> Option<TodayItem> {
    let definition = election.definition();
    let is_by_hand = definition.timing == Timing::Officer;
    let kind = match election.phase() {
        _ if awaits_trustees(election) => TodayKind::TrusteesAwaited,
        Phase::Ready if is_guarded(election) => TodayKind::Announce,
        _ if election.is_meeting() => return sitting(election, now),
        Phase::Scheduled if is_by_hand && definition.opens_at <= now => TodayKind::OpenVoting,
        Phase::Open if question_with_too_few_people(election).is_some() => TodayKind::TooFewPeople,
        Phase::Open if is_by_hand && (election.closes_at() <= now || election.voted() >= election.roll().voters) => {
            TodayKind::CloseVoting
        }
        Phase::Closed if election.awaits_final_roll() => TodayKind::FinalRoll,
        Phase::Closed if election.awaits_paper() => TodayKind::CountPaper,
        Phase::Closed if is_by_hand && definition.secrecy.trustees().is_none() && election.paper().is_none() => {
            TodayKind::CountVotes
        }
        Phase::Tallied if is_held(election) => TodayKind::HeldResult,
        Phase::Tallied if is_by_hand => TodayKind::PublishResult,
        _ => return None,
    };
    Some(item(kind, election))
}

/// Whether a meeting's next sitting is still to come.
fn is_ahead(meeting: &ElectionState) -> bool {
    meeting.phase() == Phase::Scheduled || (meeting.phase() == Phase::Open && meeting.proceedings().is_adjourned())
}

pub(super) fn sitting(meeting: &ElectionState, now: Timestamp) -> Option<TodayItem> {
    if !is_ahead(meeting) {
        return (meeting.phase() == Phase::Open).then(|| item(TodayKind::MeetingInSession, meeting));
    }
    let start = venue(meeting).starts_at.filter(|start| *start <= now.saturating_add(SOON))?;
    Some(timed(TodayKind::MeetingSoon, meeting, start))
}

/// Says where an election or a meeting stands that is not over. `call` is its call for nominations, while that is open.
pub(super) fn progress(election: &ElectionState, call: Option<&OpenCall>) -> TodayItem {
    match election.phase() {
        Phase::Draft | Phase::Ready if call.is_some() => {
            let mut item = item(TodayKind::Nominations, election);
            item.at = call.map(|call| call.deadline.clone());
            item
        }
        Phase::Draft | Phase::Ready => item(TodayKind::Draft, election),
        Phase::Scheduled | Phase::Open if election.is_meeting() => {
            timed(TodayKind::Announced, election, venue(election).starts_at.unwrap_or(NO_START))
        }
        Phase::Scheduled => timed(TodayKind::Announced, election, election.definition().opens_at),
        Phase::Open => {
            let mut item = timed(TodayKind::Voting, election, election.closes_at());
            item.count = Some(election.voted());
            item.roll_size = Some(election.roll().voters);
            item
        }
        _ => item(TodayKind::Counting, election),
    }
}
