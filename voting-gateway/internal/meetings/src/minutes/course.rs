//! The course of a meeting: its items and adjournments, in the order in which they happened.
//!
//! Within a sitting, all that concerns an item stands together, where the meeting first turned to it. A meeting that has only held
//! votes needs no items, and lists the votes.

use std::collections::BTreeSet;

use voting_api::{AgendaItem, AgendaStatus, MinutesText, NO_START};
use voting_core::entry::Proceeding;
use voting_core::ids::ElectionId;
use voting_core::state::{Call, ElectionState, LedgerState, Minuted, Position};
use voting_gateway_elections::agenda;
use voting_minutes::proceedings::{Adjournment, Ballot, Entry, Presence, Proceedings};
use voting_minutes::{Meeting, Time};

use super::attendance::{ends_of_sittings, first_without_quorum, highest, roll_at};
use super::{Reader, headcount, outcome, quorum};

/// Entries that stay together, and their place in time. Those without a place come first.
pub(super) type Passage = (Option<Position>, Vec<Entry>);

/// A meeting whose minutes are being written.
pub(super) struct Course<'a> {
    pub(super) reader: Reader,
    pub(super) state: &'a LedgerState,
    pub(super) meeting: &'a ElectionState,
    /// Its votes, in the order of the minutes' numbers.
    pub(super) called: Vec<(ElectionId, &'a Call)>,
    pub(super) text: &'a MinutesText,
}

impl Course<'_> {
    /// `recorded` has the meeting's votes. It loses what the items say better.
    pub(super) fn proceedings(&self, recorded: &mut Meeting) -> Proceedings {
        let mut proceedings = self.head();
        proceedings.attendance =
            recorded.opened.is_some().then(|| highest(self.meeting, self.called.iter().map(|(_, call)| *call)));
        let (items, ends) = (agenda::items(self.state, self.meeting), ends_of_sittings(self.meeting));
        let mut passages = self.adjournments(&ends);
        // Only an item can say that its early ballots were set aside.
        if self.has_only_votes() && items.iter().all(|item| item.set_aside == 0) {
            passages.extend(self.votes(&items));
            let waiting = items.iter().filter(|item| !ends.is_empty() && item.status == AgendaStatus::Waiting);
            proceedings.waiting = waiting.map(|item| self.title(item)).collect();
        } else {
            recorded.not_called.clear();
            passages.extend(self.items(&items, &ends, &mut proceedings));
            items.iter().for_each(|item| self.adapt_votes(item, recorded));
        }
        passages.sort_by_key(|(position, _)| *position);
        proceedings.entries = passages.into_iter().flat_map(|(_, entries)| entries).collect();
        proceedings
    }

    /// The time and the place are those of the first sitting. An adjournment states those of the next.
    fn head(&self) -> Proceedings {
        let notice = agenda::last_notice(self.meeting);
        let starts_at = notice.and_then(|notice| notice.starts_at).unwrap_or(self.meeting.definition().opens_at);
        let mut head = Proceedings::default();
        head.place = notice.map(|notice| notice.place.clone()).unwrap_or_default();
        head.announced = (starts_at != NO_START).then(|| self.reader.time(starts_at));
        head.secretary.chair.clone_from(&self.text.chair);
        head.secretary.secretary.clone_from(&self.text.secretary);
        head.secretary.opening.clone_from(&self.text.opening);
        head.secretary.closing.clone_from(&self.text.closing);
        head
    }

    /// Returns a passage for each vote. What stands on an item comes before the first of its votes.
    fn votes(&self, items: &[AgendaItem]) -> Vec<Passage> {
        let mut passages = Vec::new();
        let mut begun = BTreeSet::new();
        for (at, (id, call)) in self.called.iter().enumerate() {
            let id = id.to_string();
            let mut entries = Vec::new();
            let mut entry = ballot(at);
            if let Some(item) = items.iter().find(|item| item.votes.contains(&id)) {
                if begun.insert(&item.id) {
                    entries = outcome::entries(&item.outcomes, true, self.reader);
                }
                entry.summaries = outcome::summaries(&item.outcomes, &id, self.reader);
            }
            entries.push(Entry::Ballot(entry));
            passages.push((Some(call.position), entries));
        }
        passages
    }

    fn has_only_votes(&self) -> bool {
        let is_more = |minuted: &Minuted| {
            matches!(minuted.proceeding, Proceeding::Topic(_) | Proceeding::Amendment(_) | Proceeding::Decision(_))
        };
        self.text.items.is_empty() && !self.meeting.proceedings().iter().any(is_more)
    }

    /// Returns a passage for each sitting of each item, and lists the items that have none.
    fn items(&self, items: &[AgendaItem], ends: &[&Minuted], lists: &mut Proceedings) -> Vec<Passage> {
        let sitting = |(position, _): &Passage| ends.partition_point(|end| Some(end.position) < *position);
        let (mut passages, mut previous) = (Vec::new(), None);
        for item in items {
            let mut events = self.events(item);
            // The chair need not record that the meeting turns to an item. The secretary's text then follows the item above it.
            if events.is_empty() && (self.text.note(&item.id).is_some() || item.set_aside > 0) {
                events.push((previous, Vec::new()));
            }
            let Some(first) = events.first() else {
                let list = if item.status == AgendaStatus::Dropped { &mut lists.not_reached } else { &mut lists.waiting };
                list.push(self.title(item));
                continue;
            };
            previous = first.0;
            if let Some((_, last)) = events.last_mut() {
                last.extend(self.ending(item));
            }
            for (at, together) in events.chunk_by(|one, other| sitting(one) == sitting(other)).enumerate() {
                let mut entries = if at == 0 { self.beginning(item) } else { vec![self.continuation(item)] };
                entries.extend(together.iter().flat_map(|(_, entries)| entries.iter().cloned()));
                passages.push((together.first().and_then(|(position, _)| *position), entries));
            }
        }
        passages
    }

    fn adjournments(&self, ends: &[&Minuted]) -> Vec<Passage> {
        let second_call = self.meeting.proceedings().second_call().zip(first_without_quorum(self.meeting));
        let passages = ends.iter().zip(agenda::adjournments(self.meeting)).map(|(end, model)| {
            let mut adjournment = Adjournment::new(self.reader.time(end.timestamp), self.time(&model.until), self.presence(end));
            adjournment.place = model.place.unwrap_or_default();
            adjournment.resumed = model.resumed_at.map(|at| self.time(&at));
            let rule = second_call.filter(|(_, first)| first.number == end.number);
            adjournment.second_call = rule.map(|(rule, _)| headcount(rule.needed(roll_at(self.meeting, end.timestamp))));
            (Some(end.position), vec![Entry::Adjournment(adjournment)])
        });
        passages.collect()
    }

    pub(super) fn presence(&self, minuted: &Minuted) -> Presence {
        let mut presence = Presence::default();
        presence.present = headcount(minuted.present);
        presence.represented = self.meeting.terms().proxies().map(|_| headcount(minuted.represented));
        presence.quorum = quorum(minuted.quorum);
        presence
    }

    /// Reads a time that the agenda has written.
    pub(super) fn time(&self, at: &str) -> Time {
        self.reader.time(at.parse().unwrap_or_default())
    }
}

/// The vote with this index, as one on no amendment and without a casting vote.
pub(super) fn ballot(vote: usize) -> Ballot {
    let mut ballot = Ballot::default();
    ballot.vote = vote;
    ballot
}
