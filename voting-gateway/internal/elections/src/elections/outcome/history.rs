//! All that was done about one question, and which of it still counts.

use voting_api::{RoundKind, RoundStatus};
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::{Decision, Manner};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState, Minuted, Record, VoteState};

use super::counted::Counted;

/// The rounds on one question.
pub struct History<'a> {
    pub(crate) state: &'a LedgerState,
    pub(crate) title: &'a str,
    /// The election and the contest that first asked it. A topic, or a matter from the floor, has none.
    pub(crate) question: Option<(&'a ElectionState, u16)>,
    /// The votes that put it to the voters, the oldest first. Cancelled ones are among them.
    pub(crate) ballots: Vec<Ballot<'a>>,
    /// The chair's decisions, the oldest first.
    pub(crate) decisions: Vec<Ruled<'a>>,
}

/// A round by ballots.
pub struct Ballot<'a> {
    pub(crate) vote: &'a ElectionState,
    /// The index of the question in that vote.
    pub(crate) contest: u16,
    /// The index of the earlier round that it follows.
    pub(crate) follows: Option<usize>,
    /// Whether it is for the seats that that round left open. Otherwise it takes that round's place.
    pub(crate) is_run_off: bool,
}

/// A decision that the chair has declared.
pub struct Ruled<'a> {
    pub(crate) minuted: &'a Minuted,
    pub(crate) decision: &'a Decision,
    /// The index of the round whose tie it decides. `None` if it takes the place of a ballot.
    pub(crate) on: Option<usize>,
    pub(crate) is_retracted: bool,
}

/// One of the [`History`]'s ballots or decisions, by its index.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Ballot(usize),
    Decision(usize),
}

impl<'a> History<'a> {
    /// Returns ballots and decisions together, in the order in which they happened.
    pub(super) fn steps(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        let mut decisions = self.decisions.iter().enumerate().peekable();
        for (at, ballot) in self.ballots.iter().enumerate() {
            let called = ballot.vote.vote().and_then(VoteState::call).map(|call| call.position);
            while let Some((earlier, _)) = decisions.next_if(|(_, ruled)| Some(ruled.minuted.position) < called) {
                steps.push(Step::Decision(earlier));
            }
            steps.push(Step::Ballot(at));
        }
        steps.extend(decisions.map(|(at, _)| Step::Decision(at)));
        steps
    }

    /// Returns the decision that stands on the tie of a round or, without one, in place of all ballots.
    pub(super) fn ruling(&self, on: Option<usize>) -> Option<(usize, &Ruled<'a>)> {
        self.decisions.iter().enumerate().rfind(|(_, ruled)| ruled.on == on && !ruled.is_retracted)
    }

    /// Returns the indexes of the ballots that count, the oldest first: the last that was not cancelled, and those whose open seats it
    /// is for.
    pub(super) fn counting(&self) -> Vec<usize> {
        if self.ruling(None).is_some() {
            return Vec::new();
        }
        let Some(mut at) = self.ballots.iter().rposition(|ballot| ballot.vote.phase() != Phase::Cancelled) else {
            return Vec::new();
        };
        let mut counting = vec![at];
        while let Some(earlier) = self.ballots[at].follows {
            if self.ballots[at].is_run_off {
                counting.push(earlier);
            }
            at = earlier;
        }
        counting.reverse();
        counting
    }

    /// Whether a vote is one of its rounds, and another round or a decision has taken its place.
    pub(crate) fn has_superseded(&self, vote: ElectionId) -> bool {
        let round = self.ballots.iter().position(|ballot| ballot.vote.id() == vote);
        round.is_some_and(|at| self.status(Step::Ballot(at), &self.counting()) == RoundStatus::Superseded)
    }

    /// `counting` is what [`Self::counting`] returns.
    pub(super) fn status(&self, step: Step, counting: &[usize]) -> RoundStatus {
        match step {
            Step::Ballot(at) => match self.ballots[at].vote.phase() {
                Phase::Cancelled => RoundStatus::Cancelled,
                _ if !counting.contains(&at) => RoundStatus::Superseded,
                _ if is_public(self.state, self.ballots[at].vote) => RoundStatus::Stands,
                Phase::Tallied => RoundStatus::Held,
                _ => RoundStatus::Pending,
            },
            Step::Decision(at) if self.decisions[at].is_retracted => RoundStatus::Cancelled,
            Step::Decision(at) if self.decisions[at].on.is_some_and(|tied| !counting.contains(&tied)) => RoundStatus::Superseded,
            Step::Decision(_) => RoundStatus::Stands,
        }
    }
}

/// Whether a vote's result is public: with its figures, or because the chair has announced it.
pub fn is_public(state: &LedgerState, vote: &ElectionState) -> bool {
    match vote.phase() {
        Phase::Published => true,
        Phase::Tallied => state.find_record(vote.id(), &Record::VerdictOnly).is_some(),
        _ => false,
    }
}

impl Ballot<'_> {
    pub(super) const fn kind(&self) -> RoundKind {
        match self.follows {
            None => RoundKind::Ballot,
            Some(_) if self.is_run_off => RoundKind::RunOff,
            Some(_) => RoundKind::Repeat,
        }
    }
}

impl Ruled<'_> {
    pub(super) const fn kind(&self) -> RoundKind {
        match self.decision.manner {
            Manner::Unopposed => RoundKind::Unopposed,
            Manner::CastingVote => RoundKind::CastingVote,
            _ => RoundKind::Hands,
        }
    }
}

/// Returns the index of the question in a meeting's vote that a contest of the vote that follows it asks again. The ledger sees to it
/// that both have the same words.
pub fn same_question(earlier: &ElectionDefinition, later: &ElectionDefinition, contest: u16) -> u16 {
    if later.contests.len() == earlier.contests.len() {
        return contest;
    }
    let Some(again) = later.contests.get(usize::from(contest)) else { return contest };
    for (at, first) in (0..=u16::MAX).zip(&earlier.contests) {
        if first.title == again.title && again.options.iter().all(|option| first.options.contains(option)) {
            return at;
        }
    }
    contest
}

/// Whether a meeting's vote is for the seats that the one which it follows has left open. The ledger does not say: it is if it asks
/// less, and none of the winners stands again.
pub fn is_run_off(earlier: &ElectionState, later: &ElectionState, contest: u16) -> bool {
    if earlier.phase() != Phase::Published {
        return false;
    }
    let at = same_question(earlier.definition(), later.definition(), contest);
    let Some(first) = earlier.rules().contests.get(usize::from(at)) else { return false };
    let Some(again) = later.rules().contests.get(usize::from(contest)) else { return false };
    let is_on_ballot = |option: u16| first.options.get(usize::from(option)).is_some_and(|entry| again.options.contains(entry));
    let mut standing = (0..=u16::MAX).take(first.options.len()).filter(|option| !first.withdrawn.contains(option));
    let asks_less =
        later.rules().contests.len() < earlier.rules().contests.len() || again.seats < first.seats || !standing.all(is_on_ballot);
    asks_less && Counted::of(earlier, at).is_some_and(|counted| !counted.seats.iter().any(|seat| is_on_ballot(seat.position())))
}
