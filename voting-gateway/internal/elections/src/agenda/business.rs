//! What a meeting has done about one item or one amendment: its votes, and the chair's decisions.

use voting_api::OpenTie;
use voting_core::election::Phase;
use voting_core::entry::Decision;
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, LedgerState, Position, VoteState};
use voting_core::time::Timestamp;

use super::counts::Count;
use super::declared::Declared;

/// The votes and decisions on an item or an amendment, each in their order.
pub struct Business<'a> {
    pub id: ItemId,
    pub votes: Vec<&'a ElectionState>,
    /// Those that were taken back are among them.
    pub decisions: Vec<Declared<'a>>,
}

impl<'a> Business<'a> {
    pub(super) const fn new(id: ItemId) -> Self {
        Self { id, votes: Vec::new(), decisions: Vec::new() }
    }

    pub(super) fn add_decision(&mut self, mut declared: Declared<'a>) {
        if !declared.is_on_ballot {
            declared.subject = self.id;
        }
        self.decisions.push(declared);
    }

    /// Returns its last round, if that differs from the first by a correction, or in being counted by head. A decision in place of
    /// the ballot names that round, because verifiers hold it against the vote that it names.
    pub fn changed_round(&self) -> Option<&'a ElectionState> {
        let first = *self.votes.first()?;
        let last = *self.votes.last()?;
        let is_by_head = |vote: &ElectionState| vote.terms().question(0).is_by_head;
        let mut places = last.corrections().iter().map(|made| made.correction.place());
        let is_corrected = places.any(|place| last.wording(place) != first.wording(place));
        if is_corrected || is_by_head(last) != is_by_head(first) { Some(last) } else { None }
    }

    /// Whether this is its id, or that of one of its votes.
    pub(crate) fn has(&self, id: ItemId) -> bool {
        self.id == id || self.votes.iter().any(|vote| vote.id() == id.vote())
    }

    /// The votes that have been put to the meeting, and were not cancelled.
    pub fn ballots(&self) -> impl Iterator<Item = &'a ElectionState> {
        self.votes.iter().copied().filter(|vote| vote.is_called() && vote.phase() != Phase::Cancelled)
    }

    /// The votes that were set up after this one, cancelled or not.
    pub fn votes_after(&self, earlier: ElectionId) -> impl Iterator<Item = &'a ElectionState> {
        self.votes.iter().copied().skip_while(move |vote| vote.id() != earlier).skip(1)
    }

    pub fn has_ballot(&self) -> bool {
        self.ballots().next().is_some()
    }

    pub fn is_voting(&self) -> bool {
        self.ballots().any(|vote| vote.phase() == Phase::Open)
    }

    /// The decision that stands in place of a ballot.
    pub fn decision(&self) -> Option<&'a Decision> {
        self.standing().find(|declared| !declared.is_on_ballot).map(|declared| declared.decision)
    }

    /// The casting votes that stand on one of its votes.
    pub fn casting_votes(&self, vote: ElectionId) -> impl Iterator<Item = &'a Decision> {
        let on_ballots = self.standing().filter(|declared| declared.is_on_ballot).map(|declared| declared.decision);
        on_ballots.filter(move |decision| decision.subject.vote() == vote)
    }

    pub fn standing(&self) -> impl Iterator<Item = &Declared<'a>> {
        self.decisions.iter().filter(|declared| declared.stands())
    }

    /// Returns the ties in the votes whose outcome is public, unless the question has been put again since. It includes those that
    /// a casting vote has decided, and those whose figures are held.
    pub fn ties(&self, state: &LedgerState) -> Vec<(&'a ElectionState, OpenTie)> {
        let mut ties = Vec::new();
        for vote in self.ballots() {
            for tie in Count::of(state, vote).map(|count| count.ties).unwrap_or_default() {
                if !self.is_put_again(vote, tie.contest) {
                    ties.push((vote, tie));
                }
            }
        }
        ties
    }

    /// Returns the ties that everybody can see in the figures, and that no casting vote has decided.
    pub(super) fn open_ties(&self, state: &LedgerState) -> Vec<OpenTie> {
        let is_open = |(vote, tie): &(&ElectionState, OpenTie)| {
            vote.phase() == Phase::Published && self.casting_votes(vote.id()).all(|decision| decision.contest != tie.contest)
        };
        self.ties(state).into_iter().filter(is_open).map(|(_, tie)| tie).collect()
    }

    /// When a vote on it was called, or a decision recorded.
    pub(super) fn moments(&self) -> impl Iterator<Item = (Position, Timestamp)> {
        let calls = self.votes.iter().filter_map(|vote| vote.vote().and_then(VoteState::call));
        let decisions = self.decisions.iter().map(|declared| (declared.minuted.position, declared.minuted.timestamp));
        calls.map(|call| (call.position, call.timestamp)).chain(decisions)
    }
}
