//! Says whose early ballots on an item are set aside, and which of them still bind a proxy's holder.
//!
//! A ballot is bound to its vote. So an early one counts only in its item's first vote, and is lost to whatever takes that vote's
//! place. All of this is read from the ledger, so that no step can forget to record it.

use std::sync::LazyLock;

use voting_api::{SetAsideBy, VoterStanding, VotingStatus};
use voting_core::election::{Contest, Entitlement, Phase};
use voting_core::entry::Wording;
use voting_core::ids::{Digest, Pseudonym};
use voting_core::state::{CountedBallot, ElectionState, LedgerState, Position, VoteState};

use super::item::{Item, candidates, successor_id, was_ended_by_decision};
use super::outline::Outline;
use crate::elections::disclosure::Memo;

/// Counting takes a pass over a vote's voters, and every view of its meeting asks.
static COUNTS: LazyLock<Memo<u64>> = LazyLock::new(Memo::default);

impl<'a> Item<'a> {
    /// Returns the number of early ballots that count or still may, and the number of those that are set aside.
    pub fn early_ballots(&self) -> (u64, u64) {
        let ballots = self.vote().map_or(0, count_early_ballots);
        if self.step_past_first_vote().is_some() { (0, ballots) } else { (ballots, 0) }
    }

    /// Returns the step that has set its early ballots aside, if it had any.
    pub fn set_aside_by(&self) -> Option<SetAsideBy> {
        let step = self.step_past_first_vote()?;
        if count_early_ballots(self.vote()?) > 0 { Some(step) } else { None }
    }

    /// Returns the members whose early ballots are set aside.
    pub fn set_aside_members(&self) -> Vec<Pseudonym> {
        match self.vote() {
            Some(first) if self.step_past_first_vote().is_some() => early_voters(first).collect(),
            _ => Vec::new(),
        }
    }

    /// Whether a member's early ballot binds their holder in `later`, or for `None` in whatever the meeting does next.
    pub fn is_instructed_by(&self, member: &Pseudonym, later: Option<&ElectionState>) -> bool {
        self.instructions(later).is_some_and(|instructions| instructions.bind(member))
    }

    /// Whether any of its early ballots binds a holder, in whatever the meeting does next.
    pub fn binds_holders(&self) -> bool {
        self.instructions(None)
            .is_some_and(|instructions| early_voters(instructions.first).any(|member| instructions.bind(&member)))
    }

    /// Returns the represented members whose holders may not raise a hand for them.
    pub fn instructed_absentees(&self, meeting: &ElectionState) -> Vec<Entitlement> {
        let attendance = meeting.attendance();
        let mut absentees = Vec::new();
        for (member, attendee) in attendance.members() {
            if attendance.is_represented(&member) && self.is_instructed_by(&member, None) {
                absentees.push(attendee.entitlement);
            }
        }
        absentees
    }

    /// Returns what has taken the place of its first vote, or ended that without a result.
    fn step_past_first_vote(&self) -> Option<SetAsideBy> {
        let first = self.vote()?;
        let is_cancelled = first.phase() == Phase::Cancelled;
        if first.is_called() {
            if is_cancelled {
                return Some(SetAsideBy::Cancellation);
            }
            // If every later round was cancelled, the first one stands with its early ballots.
            return self.own.ballots().nth(1).map(|_| SetAsideBy::Repeat);
        }
        let is_replaced = self.own.votes.len() > 1 || self.own.decision().is_some() || was_ended_by_decision(first);
        if self.wording != self.original && (is_replaced || is_cancelled) {
            Some(SetAsideBy::Amendment)
        } else if is_replaced {
            Some(SetAsideBy::Decision)
        } else if is_cancelled {
            Some(SetAsideBy::Cancellation)
        } else {
            None
        }
    }

    fn instructions(&self, later: Option<&ElectionState>) -> Option<Instructions<'a>> {
        let first = self.vote()?;
        if self.wording != self.original {
            return None;
        }
        // Whatever comes next lacks those who have withdrawn from the first vote, or from a cancelled repeat.
        let latest = if self.own.has_ballot() { first } else { self.own.votes.last().copied().unwrap_or(first) };
        let later = later.unwrap_or(latest);
        let mut moments = std::iter::once(None).chain(first.withdrawals().iter().map(|made| Some(made.position)));
        let since = moments.find(|since| offers_the_same(first, *since, later))?;
        Some(Instructions { first, since })
    }
}

/// The early ballots that members cast themselves on a question that is now asked again. Their holders cannot vote for them.
///
/// The authorities know nothing of this. Gateways enforce it, where they take ballots and paper marks.
pub struct Instructions<'a> {
    first: &'a ElectionState,
    /// The withdrawal after which a ballot must have been cast. Earlier voters had a choice that is gone.
    since: Option<Position>,
}

impl<'a> Instructions<'a> {
    /// Returns those that bind the holders in a vote, if it asks an earlier vote's question again.
    pub fn in_vote(state: &'a LedgerState, vote: &ElectionState) -> Option<Self> {
        let term = vote.terms().vote()?;
        let meeting = state.election(term.meeting)?;
        // Every proxy ballot comes by here, and few need the whole agenda.
        let is_successor = || {
            state.votes_of(meeting).any(|other| !other.is_called() && other.voted() > 0 && successor_id(other.id()) == vote.id())
        };
        if term.follows.is_none() && !is_successor() {
            return None;
        }
        let outline = Outline::of(state, meeting);
        match outline.find(vote.id().into())? {
            (item, None) => item.instructions(Some(vote)),
            (_, Some(_)) => None, // nobody votes early on an amendment
        }
    }

    /// Returns those of the vote in which they were cast. The ledger bars a holder's online ballot there, but not their paper.
    pub const fn of_first_vote(first: &'a ElectionState) -> Self {
        Self { first, since: None }
    }

    /// Whether they keep this member's holder from voting for them.
    pub fn bind(&self, member: &Pseudonym) -> bool {
        let Some(ballot) = early_ballot(self.first, member) else { return false };
        self.first.proxy_number(ballot.sequence) == 0 && self.since.is_none_or(|since| since < ballot.position)
    }

    /// Takes the ballots that a holder may not cast in `vote` out of their own standing.
    pub fn restrict(&self, standing: &mut VoterStanding, vote: &ElectionState, meeting: &ElectionState, holder: &Pseudonym) {
        let Some(attendee) = meeting.attendance().member(holder) else { return };
        for member in attendee.holds.iter().filter(|member| self.bind(member)) {
            let held = VoterStanding::for_holder(vote, meeting, member, &|_| true);
            if held.is_some_and(|held| held.status == VotingStatus::CanVote) {
                standing.proxies_left = standing.proxies_left.saturating_sub(1);
            }
        }
    }
}

/// Returns a member's counted ballot, if it was cast before the vote was called.
fn early_ballot(vote: &ElectionState, member: &Pseudonym) -> Option<CountedBallot> {
    let ballot = vote.voter(member)?.counted?;
    let call = vote.vote().and_then(VoteState::call);
    if call.is_none_or(|call| ballot.position < call.position) { Some(ballot) } else { None }
}

fn early_voters(vote: &ElectionState) -> impl Iterator<Item = Pseudonym> {
    vote.online_voices().map(|voice| voice.member).filter(move |member| early_ballot(vote, member).is_some())
}

fn count_early_ballots(vote: &ElectionState) -> u64 {
    let Some(call) = vote.vote().and_then(VoteState::call) else { return vote.voted() };
    if !vote.acts().iter().any(|act| act.phase == Phase::Open && act.position < call.position) {
        return 0;
    }
    // After the call, the number changes only when a ballot stops counting.
    let replaced = vote.ballots().saturating_sub(vote.voted());
    let figures = [call.position.height.0, replaced].map(u64::to_be_bytes);
    let key = Digest::of_parts("voting/early-ballots/v1", &[&vote.id().0, figures.as_flattened()]);
    COUNTS.get(key, || early_voters(vote).count() as u64)
}

/// Whether a later round leaves all the choices that early voters had on one of its questions. Once a candidate has dropped out, an
/// instruction may mean nothing. Those who have won a seat have not dropped out. With `since`, it is about those who voted
/// after that withdrawal.
fn offers_the_same(first: &ElectionState, since: Option<Position>, later: &ElectionState) -> bool {
    // Only the rules say which options are answers, and only the definition who stood when early voting began.
    let mut asked = first.rules().contests.clone();
    for (contest, opened) in asked.iter_mut().zip(&first.definition().contests) {
        contest.withdrawn.clone_from(&opened.withdrawn);
    }
    for made in first.withdrawals().iter().filter(|made| Some(made.position) <= since) {
        if let Some(contest) = asked.get_mut(usize::from(made.contest)) {
            contest.withdrawn.push(made.option);
        }
    }
    let is_asked_again = |contest: &Contest| {
        (0_u16..).zip(&asked).any(|(question, earlier)| {
            let corrected = first.wording(&Wording::Question { question });
            let is_this_one = asked.len() == 1 || earlier.title == contest.title || corrected == Some(contest.title.as_str());
            let seated = usize::from(earlier.seats.saturating_sub(contest.seats));
            is_this_one && choices(contest) + seated >= choices(earlier)
        })
    };
    later.rules().contests.iter().any(is_asked_again)
}

/// Counts a contest's candidates or, if it has none, its answers.
fn choices(contest: &Contest) -> usize {
    match candidates(contest).len() {
        0 => contest.options.len().saturating_sub(contest.withdrawn.len()),
        standing => standing,
    }
}
