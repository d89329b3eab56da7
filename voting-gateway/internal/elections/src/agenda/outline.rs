//! Sorts a meeting's votes and proceedings into the items of its agenda, and works out where each stands.

use std::collections::BTreeMap;

use voting_api::{AgendaStatus, AmendmentStatus, OpenTie};
use voting_core::election::Phase;
use voting_core::entry::Proceeding;
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::business::Business;
use super::declared::Declared;
use super::item::{Item, Matter, Moved, successor_id};
use super::origin::is_from_floor;

/// A meeting's agenda in one state of its chain.
pub struct Outline<'a> {
    pub state: &'a LedgerState,
    pub meeting: &'a ElectionState,
    /// In the agenda's order.
    pub items: Vec<Item<'a>>,
    /// The item that was taken up last, unless the meeting has moved on.
    debated: Option<ItemId>,
}

impl<'a> Outline<'a> {
    pub fn of(state: &'a LedgerState, meeting: &'a ElectionState) -> Self {
        let mut outline = Self { state, meeting, items: topics(meeting), debated: None };
        outline.add_votes();
        outline.add_decisions();
        outline.follow_debate();
        outline.sort();
        let (is_open, has_casting_vote) = (meeting.phase() == Phase::Open, outline.takes_casting_votes());
        for item in &mut outline.items {
            item.settle_amendments(state, is_open, has_casting_vote);
        }
        outline
    }

    /// Returns the item with this id.
    pub fn item(&self, id: ItemId) -> Option<&Item<'a>> {
        self.items.iter().find(|item| item.own.id == id)
    }

    /// Finds what an id belongs to: an item or one of its amendments, or a vote on either.
    pub fn find(&self, id: ItemId) -> Option<(&Item<'a>, Option<&Moved<'a>>)> {
        self.items.iter().find_map(|item| {
            let moved = item.amendments.iter().find(|moved| moved.own.has(id));
            (moved.is_some() || item.own.has(id)).then_some((item, moved))
        })
    }

    /// Returns what was done about the item or the amendment that has this id, or a vote with it.
    pub fn business(&self, id: ItemId) -> Option<&Business<'a>> {
        let (item, moved) = self.find(id)?;
        Some(moved.map_or(&item.own, |moved| &moved.own))
    }

    pub fn status(&self, item: &Item<'_>) -> AgendaStatus {
        let (is_over, is_debated) = (self.meeting.phase() > Phase::Open, self.debated == Some(item.own.id));
        match item.matter {
            _ if item.is_voting() => AgendaStatus::Voting,
            _ if item.own.decision().is_some() || item.own.has_ballot() => AgendaStatus::Done,
            Matter::Topic(_) if item.debated_at.is_some() && (is_over || !is_debated) => AgendaStatus::Done,
            _ if is_over || !item.is_waiting() => AgendaStatus::Dropped,
            _ if is_debated && !self.meeting.proceedings().is_adjourned() => AgendaStatus::Debating,
            _ => AgendaStatus::Waiting,
        }
    }

    /// Returns the ties of an item and of its amendments that await the chair's casting vote.
    pub(super) fn open_ties(&self, item: &Item<'_>) -> Vec<OpenTie> {
        if !self.takes_casting_votes() {
            return Vec::new();
        }
        let amendments = item.amendments.iter().filter(|moved| moved.is_unsettled).map(|moved| &moved.own);
        amendments.chain([&item.own]).flat_map(|business| business.open_ties(self.state)).collect()
    }

    fn takes_casting_votes(&self) -> bool {
        self.meeting.phase() == Phase::Open && self.meeting.proceedings().procedure().has_casting_vote
    }

    /// Gives each vote to the item or the amendment that it is about. Any other vote is an item.
    fn add_votes(&mut self) {
        let mut amendments = amendments_by_motion(self.meeting);
        // The index of the item, and that of the amendment, for each id that a vote has or may get.
        let mut homes: BTreeMap<ElectionId, (usize, Option<usize>)> = BTreeMap::new();
        for vote in self.state.votes_of(self.meeting).filter(|vote| is_visible(vote, true)) {
            let (id, follows) = (vote.id(), vote.terms().vote().and_then(|term| term.follows));
            let known = homes.get(&follows.unwrap_or(id)).copied();
            let (at, amendment) = known.unwrap_or((self.items.len(), None));
            if known.is_none() {
                let Some(first) = vote.acts().first() else { continue };
                let mut item = Item::new(id.into(), Matter::Vote(vote), first.position);
                item.is_from_floor = is_from_floor(vote);
                item.amendments = amendments.remove(&id).unwrap_or_default();
                homes.extend(item.amendments.iter().enumerate().map(|(place, moved)| (moved.own.id.vote(), (at, Some(place)))));
                homes.insert(successor_id(id), (at, None));
                self.items.push(item);
            }
            homes.insert(id, (at, amendment));
            let item = &mut self.items[at];
            match amendment {
                Some(place) => item.amendments[place].own.votes.push(vote),
                None => item.own.votes.push(vote),
            }
        }
    }

    /// Gives each decision to its subject. Any other decision is an item.
    fn add_decisions(&mut self) {
        for declared in Declared::all(self.state, self.meeting) {
            let (decision, subject) = (declared.decision, declared.decision.subject);
            let known = self.items.iter().position(|item| item.businesses().any(|business| business.has(subject)));
            let at = known.unwrap_or(self.items.len());
            if known.is_none() {
                let item = Item::new(subject, Matter::Floor(decision), declared.minuted.position);
                self.items.push(Item { is_from_floor: true, ..item });
            }
            let item = &mut self.items[at];
            if matches!(item.matter, Matter::Floor(_)) {
                item.word(Matter::Floor(decision));
            }
            match item.amendments.iter_mut().find(|moved| moved.own.has(subject)) {
                Some(moved) => moved.own.add_decision(declared),
                None => item.own.add_decision(declared),
            }
        }
    }

    fn follow_debate(&mut self) {
        let mut last = None;
        for minuted in self.meeting.proceedings().iter() {
            let taken_up = match &minuted.proceeding {
                Proceeding::Debate(id) => *id,
                Proceeding::Amendment(amendment) => Some(amendment.motion.into()),
                _ => continue,
            };
            last = taken_up.map(|id| (id, minuted.position));
            if let Some(item) = self.items.iter_mut().find(|item| Some(item.own.id) == taken_up) {
                item.debated_at = item.debated_at.or(Some(minuted.timestamp));
            }
        }
        // A topic needs no decision, so it is over once the meeting deals with another announced item. A motion from the floor
        // only interrupts it.
        let is_left = |(id, since): &(ItemId, Position)| {
            let others = self.items.iter().filter(|item| item.own.id != *id && !item.is_from_floor);
            let mut moments = others.flat_map(|item| item.own.moments());
            self.meeting.proceedings().topic(*id).is_some() && moments.any(|(position, _)| position > *since)
        };
        self.debated = last.filter(|last| !is_left(last)).map(|(id, _)| id);
    }

    fn sort(&mut self) {
        let order = self.meeting.proceedings().iter().rev().find_map(|minuted| match &minuted.proceeding {
            Proceeding::Order(order) => Some(order),
            _ => None,
        });
        let places: BTreeMap<ItemId, usize> = order.into_iter().flatten().copied().zip(0..).collect();
        self.items.sort_by_key(|item| (places.get(&item.own.id).copied().unwrap_or(usize::MAX), item.set_up));
    }
}

/// Returns the topics as they read now. One that is reworded during the meeting counts as from the floor, as a vote does.
fn topics(meeting: &ElectionState) -> Vec<Item<'_>> {
    let opening = meeting.entered(Phase::Open).map(|act| act.position);
    let mut items: BTreeMap<ItemId, Item<'_>> = BTreeMap::new();
    for minuted in meeting.proceedings().iter() {
        let Proceeding::Topic(topic) = &minuted.proceeding else { continue };
        let is_reworded = items.get(&topic.id).is_none_or(|item| item.title() != topic.title || item.original != topic.text);
        let item = items.entry(topic.id).or_insert_with(|| Item::new(topic.id, Matter::Topic(topic), minuted.position));
        item.word(Matter::Topic(topic));
        item.is_from_floor |= is_reworded && opening.is_some_and(|opened| opened < minuted.position);
    }
    items.into_values().filter(|item| !meeting.proceedings().is_withdrawn(item.own.id)).collect()
}

fn amendments_by_motion(meeting: &ElectionState) -> BTreeMap<ElectionId, Vec<Moved<'_>>> {
    let mut all: BTreeMap<ElectionId, Vec<Moved<'_>>> = BTreeMap::new();
    for minuted in meeting.proceedings().iter() {
        let Proceeding::Amendment(amendment) = &minuted.proceeding else { continue };
        let is_withdrawn = meeting.proceedings().is_withdrawn(amendment.id);
        all.entry(amendment.motion).or_default().push(Moved {
            amendment,
            own: Business::new(amendment.id),
            status: if is_withdrawn { AmendmentStatus::Withdrawn } else { AmendmentStatus::Pending },
            is_unsettled: false,
            before: "",
            moved_at: minuted.timestamp,
        });
    }
    all
}
