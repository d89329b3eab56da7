//! Which of a meeting's votes and decisions belong together.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::election::Phase;
use voting_core::entry::{Amendment, Decision, Proceeding};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, Minuted, Position, Proceedings};

/// A meeting with its votes. For the crates of this workspace only.
#[derive(Debug)]
pub struct MeetingRecord<'a> {
    pub(super) meeting: &'a ElectionState,
    /// The meeting's own.
    pub proceedings: &'a Proceedings,
    /// In the order in which they were set up.
    pub votes: Vec<&'a ElectionState>,
    by_id: BTreeMap<ElectionId, &'a ElectionState>,
    /// Each vote, by the id that its successor has or would get.
    by_successor: BTreeMap<ElectionId, &'a ElectionState>,
}

/// What a meeting has done about one item or one amendment.
#[derive(Default)]
pub(super) struct Business<'a> {
    pub(super) votes: Vec<&'a ElectionState>,
    /// The oldest first. Those that were taken back are among them.
    pub(super) decisions: Vec<Declared<'a>>,
}

/// A decision, and the time during which it stood.
pub(super) struct Declared<'a> {
    pub(super) decision: &'a Decision,
    pub(super) minuted: &'a Minuted,
    pub(super) retracted_at: Option<Position>,
}

impl<'a> MeetingRecord<'a> {
    /// Takes the votes in the order in which they were set up.
    pub fn new(meeting: &'a ElectionState, votes: impl IntoIterator<Item = &'a ElectionState>) -> Self {
        let votes: Vec<&ElectionState> = votes.into_iter().collect();
        let by_id = votes.iter().map(|vote| (vote.id(), *vote)).collect();
        let by_successor = votes.iter().map(|vote| (vote.id().successor(), *vote)).collect();
        Self { meeting, proceedings: meeting.proceedings(), votes, by_id, by_successor }
    }

    /// Returns the vote with this id.
    #[must_use]
    pub fn vote(&self, id: ElectionId) -> Option<&'a ElectionState> {
        self.by_id.get(&id).copied()
    }

    /// Returns the amendment that has this id, or whose vote is repeated under it.
    #[must_use]
    pub fn amendment_of(&self, id: ItemId) -> Option<&'a Amendment> {
        self.proceedings.amendment(self.first_id(id))
    }

    /// Returns the vote whose place this one takes.
    pub(super) fn replaced_by(&self, vote: &ElectionState) -> Option<&'a ElectionState> {
        self.by_successor.get(&vote.id()).copied()
    }

    /// Returns the vote that this one repeats, or whose run-off it is.
    pub(super) fn followed_by(&self, vote: &ElectionState) -> Option<&'a ElectionState> {
        self.vote(vote.terms().vote()?.follows?)
    }

    /// Returns the vote from which this one comes, in either way.
    pub(super) fn source_of(&self, vote: &ElectionState) -> Option<&'a ElectionState> {
        self.replaced_by(vote).or_else(|| self.followed_by(vote))
    }

    /// Returns the id of the item or the amendment that a vote is on. Any other id is its own.
    #[must_use]
    pub fn first_id(&self, id: ItemId) -> ItemId {
        let mut first = id.vote();
        // The ledger does not keep drafts from following each other in a circle.
        let mut seen = BTreeSet::from([first]);
        while let Some(source) = self.vote(first).and_then(|vote| self.source_of(vote)) {
            if !seen.insert(source.id()) {
                break;
            }
            first = source.id();
        }
        first.into()
    }

    /// Sorts all votes and decisions by the item or the amendment that they are on.
    pub(super) fn businesses(&self) -> BTreeMap<ItemId, Business<'a>> {
        let mut all: BTreeMap<ItemId, Business<'a>> = BTreeMap::new();
        for &vote in &self.votes {
            all.entry(self.first_id(vote.id().into())).or_default().votes.push(vote);
        }
        let mut retractions = BTreeMap::new();
        for minuted in self.proceedings.iter() {
            if let Proceeding::Retraction { decision, .. } = &minuted.proceeding {
                retractions.insert(*decision, minuted.position);
            }
        }
        for minuted in self.proceedings.iter() {
            let Proceeding::Decision(decision) = &minuted.proceeding else { continue };
            let retracted_at = retractions.get(&minuted.number).copied();
            let declared = Declared { decision, minuted, retracted_at };
            all.entry(self.first_id(decision.subject)).or_default().decisions.push(declared);
        }
        all
    }
}

impl Declared<'_> {
    pub(super) fn stood_at(&self, moment: Position) -> bool {
        self.minuted.position < moment && self.retracted_at.is_none_or(|retracted| moment < retracted)
    }
}

/// Returns when a vote was put to the meeting.
pub(super) fn called_at(vote: &ElectionState) -> Option<Position> {
    Some(vote.vote()?.call()?.position)
}

/// Whether a vote was put to the meeting, and has not been cancelled.
pub(super) fn is_ballot(vote: &ElectionState) -> bool {
    vote.is_called() && vote.phase() != Phase::Cancelled
}
