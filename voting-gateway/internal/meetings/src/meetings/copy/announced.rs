//! A meeting as its members were told of it: its place and its agenda at the moment when it opened.
//!
//! Whatever came later belongs to that one day: motions from the floor, amendments, repeats, decisions, a new order.

use std::sync::Arc;

use voting_api::ServerReason;
use voting_core::election::Phase;
use voting_core::entry::{Proceeding, Topic};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, Position};
use voting_gateway_elections::agenda::is_vacant_post;

/// A meeting before its session. One that has not opened is taken as it is now.
pub(super) struct Announced {
    /// It is empty if none was given.
    pub(super) place: String,
    pub(super) items: Vec<Item>,
}

/// An item of that agenda.
pub(super) enum Item {
    Topic(Topic),
    Vote(Arc<ElectionState>),
}

impl Announced {
    pub(super) fn of(meeting: &ElectionState, votes: Vec<Arc<ElectionState>>) -> Self {
        Self::keeping(meeting, votes, &[])
    }

    /// Like [`Self::of`], with the posts that left the agenda because nobody stood for them, unless they were set up again.
    /// `recorded` has those that the nominations' record names. Without that record, as after an erasure, the ledger alone cannot tell a
    /// deleted vacant post from one that the organiser deleted, so both come back with a note.
    pub(super) fn with_vacant_posts(
        meeting: &ElectionState,
        votes: Vec<Arc<ElectionState>>,
        recorded: Option<&[ElectionId]>,
    ) -> Self {
        let mut vacant = Vec::new();
        for (at, vote) in votes.iter().enumerate() {
            let is_set_up_again = votes.iter().skip(at + 1).any(|later| later.definition().title == vote.definition().title);
            if is_vacant_post(vote) && recorded.is_none_or(|ids| ids.contains(&vote.id())) && !is_set_up_again {
                vacant.push(vote.id().into());
            }
        }
        Self::keeping(meeting, votes, &vacant)
    }

    fn keeping(meeting: &ElectionState, votes: Vec<Arc<ElectionState>>, kept: &[ItemId]) -> Self {
        let opening = meeting.entered(Phase::Open).map(|act| act.position);
        let is_early = |position: Position| opening.is_none_or(|opening| position < opening);
        let mut items: Vec<(Position, Item)> = Vec::new();
        for vote in votes {
            let went_with_meeting = vote.cancel_reason() == Some(ServerReason::MeetingCancelled.as_str());
            let is_kept = went_with_meeting || kept.contains(&vote.id().into());
            let was_taken_off = vote.entered(Phase::Cancelled).is_some_and(|act| is_early(act.position)) && !is_kept;
            let set_up = vote.acts().first().map(|act| act.position).filter(|at| is_early(*at) && !was_taken_off);
            items.extend(set_up.map(|at| (at, Item::Vote(vote))));
        }
        let (mut place, mut order) = (String::new(), Vec::new());
        for minuted in meeting.proceedings().iter().take_while(|minuted| is_early(minuted.position)) {
            match &minuted.proceeding {
                Proceeding::Notice(notice) => place.clone_from(&notice.place),
                Proceeding::Order(ids) => order.clone_from(ids),
                Proceeding::Withdrawal(id) => items.retain(|(_, item)| item.id() != *id),
                Proceeding::Topic(topic) => match items.iter_mut().find(|(_, item)| item.id() == topic.id) {
                    Some((_, item)) => *item = Item::Topic(topic.clone()),
                    None => items.push((minuted.position, Item::Topic(topic.clone()))),
                },
                _ => {}
            }
        }
        items.sort_by_cached_key(|(at, item)| (order.iter().position(|id| *id == item.id()).unwrap_or(usize::MAX), *at));
        Self { place, items: items.into_iter().map(|(_, item)| item).collect() }
    }

    /// Whether one of its votes is limited to the audience with this name, or has a condition for it.
    pub(super) fn needs(&self, audience: &str) -> bool {
        let has_condition =
            |vote: &ElectionState| vote.terms().all_bylaws().iter().any(|bylaws| bylaws.groups().contains(&audience));
        self.items.iter().any(|item| matches!(item, Item::Vote(vote) if is_limited_to(vote, audience) || has_condition(vote)))
    }
}

impl Item {
    pub(super) fn id(&self) -> ItemId {
        match self {
            Self::Topic(topic) => topic.id,
            Self::Vote(vote) => vote.id().into(),
        }
    }
}

/// Whether one of a vote's questions is limited to the audience with this name.
pub(super) fn is_limited_to(vote: &ElectionState, audience: &str) -> bool {
    (0..vote.definition().contests.len()).any(|contest| vote.terms().audience_name(contest) == Some(audience))
}
