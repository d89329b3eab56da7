//! Derives events from the officers' acts that the ledger's state keeps. Every gateway derives the same ones, with the same ids.

use std::collections::BTreeSet;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use voting_api::WebhookPayload;
use voting_client::webhook::{EventKind, Subject};
use voting_cluster::Replica;
use voting_core::election::Phase;
use voting_core::entry::Entry;
use voting_core::ids::{Digest, ElectionId, Height};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_core::time::Timestamp;
use voting_gateway_elections::elections::disclosure::Disclosure;

/// A place in a chain's history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    pub(crate) position: Position,
    time: Timestamp,
}

impl Mark {
    /// The place after everything that a state has.
    pub(crate) fn end_of(state: &LedgerState) -> Self {
        Self { position: Position { height: state.height(), index: u32::MAX }, time: state.timestamp() }
    }

    /// Whether it comes after `other`, or `other` is absent. A restored ledger uses heights again, but at later times.
    pub(crate) fn follows(self, other: Option<Self>) -> bool {
        other.is_none_or(|other| self.position > other.position || self.time > other.time)
    }
}

/// A step of an election, a meeting or a vote.
pub(crate) struct Event {
    pub(crate) id: String,
    pub(crate) election: ElectionId,
    pub(crate) mark: Mark,
    pub(crate) payload: WebhookPayload,
}

/// Returns a `webhook-id`. It must have no full stop, which separates the parts of what is signed.
pub(crate) fn id_from(parts: &[&[u8]]) -> String {
    let Digest(digest) = Digest::of_parts("voting/webhook-event/v1", parts);
    format!("msg_{}", HEXLOWER.encode(&digest[..16]))
}

/// Returns the elections with an act in the blocks after `seen`, or `None` if those are no longer all in memory.
pub(crate) fn touched(replica: &Replica, seen: Height, until: Height) -> Option<BTreeSet<ElectionId>> {
    let mut elections = BTreeSet::new();
    for height in seen.next().0..=until.0 {
        let block = replica.recent(Height(height))?;
        for verified in block.entries.iter() {
            if let Entry::Act(act) = verified.entry() {
                elections.insert(act.content.election);
            }
        }
    }
    Some(elections)
}

/// Returns the events after a mark in the ledger's order, of the `touched` elections or else of all. Examining a result can take
/// long, so this belongs on a thread that may block.
pub(crate) fn after(state: &LedgerState, touched: Option<&BTreeSet<ElectionId>>, mark: Option<Mark>) -> Vec<Event> {
    let elections: Vec<&Arc<ElectionState>> = match touched {
        Some(touched) => touched.iter().filter_map(|id| state.election(*id)).collect(),
        None => state.elections().collect(),
    };
    let announced = elections.into_iter().filter(|election| election.was_announced() && election.is_real());
    let mut events: Vec<Event> = announced.flat_map(|election| events_of(election, mark)).collect();
    events.sort_by_key(|event| event.mark.position);
    events
}

fn events_of(election: &ElectionState, after: Option<Mark>) -> Vec<Event> {
    let (mut events, mut before) = (Vec::new(), Phase::Draft);
    for act in election.acts() {
        let mark = Mark { position: act.position, time: act.timestamp };
        if act.phase != before && mark.follows(after) {
            events.extend(kind_of(election, act.phase).map(|kind| event(election, kind, mark)));
        }
        before = act.phase;
    }
    events
}

fn kind_of(election: &ElectionState, entered: Phase) -> Option<EventKind> {
    match entered {
        Phase::Draft | Phase::Ready => None,
        Phase::Scheduled => Some(EventKind::Announced),
        Phase::Open => Some(EventKind::Opened),
        Phase::Closed => Some(EventKind::Closed),
        // A published result cannot be examined any more. By then, nobody needs to hear that it was held.
        Phase::Tallied => Disclosure::of(election).map(|_| EventKind::ResultHeld),
        Phase::Published => Some(EventKind::ResultPublished),
        Phase::Cancelled => Some(EventKind::Cancelled),
    }
}

fn event(election: &ElectionState, kind: EventKind, mark: Mark) -> Event {
    let subject = match election.meeting_id() {
        Some(_) => Subject::Vote,
        None if election.is_meeting() => Subject::Meeting,
        None => Subject::Election,
    };
    let mut payload = WebhookPayload::new(format!("{}.{}", subject.as_str(), kind.as_str()), mark.time.to_string());
    payload.data.election = Some(election.id().to_string());
    payload.data.meeting = election.meeting_id().or_else(|| election.is_meeting().then(|| election.id())).map(|id| id.to_string());
    // With the time, a step that is taken again after a restore is another event.
    let id = id_from(&[&election.id().0, payload.kind.as_bytes(), payload.timestamp.as_bytes()]);
    Event { id, election: election.id(), mark, payload }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_restored_ledger_records_at_an_old_height_is_new() {
        let mark = |height, millis| Mark {
            position: Position { height: Height(height), index: 0 },
            time: Timestamp::from_millis(millis).unwrap(),
        };
        let told = Some(mark(10, 1_000));
        let is_new = [mark(9, 900), mark(10, 1_000), mark(11, 1_000), mark(8, 2_000)].map(|act| act.follows(told));
        assert_eq!(is_new, [false, false, true, true]);
        assert!(mark(1, 0).follows(None), "a chain that was added later has no mark");
    }
}
