//! Early ballots. They count only in an item's first vote, and go on binding the holders of proxies when it is asked again.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::election::Precedence;

use super::{Model, Phase, Vote};
use crate::story::{Name, REOPEN, Who};

/// What members have done before an item was first put.
#[derive(Debug, Clone, Default)]
pub(crate) struct Early {
    /// Each member's early ballot, unless a later one has replaced it in the same vote.
    ballots: BTreeMap<Who, EarlyBallot>,
    /// Whether a decision or an amended wording has taken the place of their vote before it was called.
    is_overtaken: bool,
}

#[derive(Debug, Clone)]
struct EarlyBallot {
    caster: Who,
    /// The options that each question offered at the time.
    offered: Vec<Vec<Name>>,
}

impl Model<'_> {
    pub(super) fn note_ballot(&mut self, item: usize, who: Who, caster: Who) {
        let vote = &self.votes[item];
        if vote.phase == Phase::Early {
            let offered = (0..vote.rules.questions.len()).map(|place| vote.standing(place)).collect();
            self.early[item].ballots.insert(who, EarlyBallot { caster, offered });
        } else if self.is_first_vote(item) {
            self.early[item].ballots.remove(&who);
        }
    }

    /// Takes out the early ballots over which a paper ballot wins.
    pub(super) fn settle_early_ballots(&mut self, item: usize) {
        let vote = &self.votes[item];
        if self.is_first_vote(item) && vote.rules.paper == Some(Precedence::PaperWins) {
            self.early[item].ballots.retain(|who, _| !vote.paper.contains_key(who));
        }
    }

    /// Ends a vote that was never called, so that another can take its place.
    pub(super) fn overtake(&mut self, item: usize) {
        self.votes[item].online.clear();
        self.early[item].is_overtaken = true;
    }

    /// Whether an item's latest round is the vote that it was set up with.
    pub(crate) fn is_first_vote(&self, item: usize) -> bool {
        self.earlier[item].is_empty() && !self.early[item].is_overtaken
    }

    /// Returns the number of early ballots that count or still may, and the number of those that are set aside.
    pub(crate) fn early_ballots(&self, item: usize) -> (u64, u64) {
        let early = &self.early[item];
        let is_replaced = self.rounds(item).skip(1).any(|later| later.phase != Phase::Cancelled);
        let ballots = early.ballots.len() as u64;
        if early.is_overtaken || is_replaced || self.first_round(item).phase == Phase::Cancelled {
            (0, ballots)
        } else {
            (ballots, 0)
        }
    }

    /// Whether the chair must confirm that a decision without ballots leaves early voters out. Those whose vote was cancelled after
    /// its call have been promised another, so the chair is asked once more.
    pub(super) fn would_leave_out_early_voters(&self, item: usize) -> bool {
        let (counting, set_aside) = self.early_ballots(item);
        let was_called = !self.early[item].is_overtaken && self.first_round(item).was_called;
        counting > 0 || (set_aside > 0 && was_called && !self.was_ever_decided(item))
    }

    /// Returns the members who have answered this very wording themselves, if a vote still offers a question as they saw it.
    pub(super) fn instructors(&self, item: usize, later: &Vote) -> BTreeSet<Who> {
        let mut members = BTreeSet::new();
        if self.amended_wording(item).is_some() {
            return members;
        }
        for (who, ballot) in &self.early[item].ballots {
            if ballot.caster == *who && offers_the_same(self.first_round(item), ballot, later) {
                members.insert(*who);
            }
        }
        members
    }

    /// Whether a member's early ballot keeps their holder from voting in a later round.
    pub(super) fn is_instructed(&self, item: usize, who: Who) -> bool {
        !self.is_first_vote(item) && self.instructors(item, &self.votes[item]).contains(&who)
    }

    /// Whether a paper ballot would win over a member's own early ballot, in the vote in which they cast it.
    pub(super) fn would_replace_instruction(&self, item: usize, who: Who) -> bool {
        let paper_wins = self.votes[item].rules.paper == Some(Precedence::PaperWins);
        paper_wins && self.is_first_vote(item) && self.early[item].ballots.get(&who).is_some_and(|ballot| ballot.caster == who)
    }

    pub(super) fn first_round(&self, item: usize) -> &Vote {
        self.earlier[item].first().unwrap_or(&self.votes[item])
    }
}

/// Whether a question of the `later` vote has lost no candidate since an early ballot, except those who were elected.
fn offers_the_same(first: &Vote, ballot: &EarlyBallot, later: &Vote) -> bool {
    later.rules.questions.iter().enumerate().any(|(place, question)| {
        let first_place = first.place_of(question.title).unwrap();
        let asked = &first.rules.questions[first_place];
        let choices = |options: &[Name]| options.iter().filter(|name| **name != REOPEN).count();
        choices(&later.standing(place)) + usize::from(asked.seats - question.seats) >= choices(&ballot.offered[first_place])
    })
}
