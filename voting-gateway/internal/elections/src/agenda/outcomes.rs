//! Gathers the history of each question of an item, and has it [folded](crate::elections::outcome) into one outcome.

use voting_api::{OpenTie, OutcomeWait, QuestionOutcome, RoundStatus};
use voting_core::declared::option_named;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::Wording;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};

use super::business::Business;
use super::item::{Item, Moved};
use super::outline::Outline;
use crate::elections::outcome::{Ballot, Candidate, History, Ruled, Settled, is_run_off, same_question, withdrawn_in};

impl Outline<'_> {
    /// Returns what stands on each question of one of the meeting's votes, whichever round that is.
    pub(super) fn outcomes_of_vote(&self, vote: &ElectionState) -> Vec<QuestionOutcome> {
        let (business, all) = match self.find(vote.id().into()) {
            Some((item, None)) => (&item.own, self.outcomes(item, &self.offered_ties(item))),
            Some((_, Some(moved))) => (&moved.own, self.amendment_outcomes(moved)),
            None => return Vec::new(),
        };
        let mut outcomes = Vec::new();
        for contest in (0..=u16::MAX).take(vote.definition().contests.len()) {
            if let Some(mut outcome) = all.get(usize::from(business.question_of(vote, contest))).cloned() {
                outcome.contest = contest;
                outcomes.push(outcome);
            }
        }
        outcomes
    }

    /// Returns what stands on each question of an item, given its offered `ties`. A topic has none until something is decided on it.
    pub fn outcomes(&self, item: &Item<'_>, ties: &[OpenTie]) -> Vec<QuestionOutcome> {
        (0..item.questions()).map(|question| self.settle(item, question).awaiting(ties)).collect()
    }

    /// Whether a run-off has been called for the seats that the decision with this number left open.
    pub fn has_run_off_after(&self, item: &Item<'_>, decision: u32) -> bool {
        for outcome in self.outcomes(item, &[]) {
            let mut rounds = outcome.rounds.iter().skip_while(|round| round.decision != Some(decision));
            // A repeat would have superseded it.
            let stands = rounds.next().is_some_and(|round| round.status == RoundStatus::Stands);
            if stands && rounds.any(|round| round.is_ballot() && round.status != RoundStatus::Cancelled) {
                return true;
            }
        }
        false
    }

    /// Returns what stands on an amendment, which has one question.
    pub(crate) fn amendment_outcomes(&self, moved: &Moved<'_>) -> Vec<QuestionOutcome> {
        let Some(item) = self.item(moved.amendment.motion.into()) else { return Vec::new() };
        let history = moved.own.history(self.state, item.title(), None, 0);
        vec![Settled::of(&history).awaiting(&self.open_ties(item))]
    }

    /// Returns the first vote of each item, with what stands on each of its questions.
    pub fn settled_votes(&self) -> Vec<(ElectionId, Vec<Settled>)> {
        let mut all = Vec::new();
        for item in &self.items {
            if let Some(vote) = item.vote() {
                all.push((vote.id(), (0..item.questions()).map(|question| self.settle(item, question)).collect()));
            }
        }
        all
    }

    pub(super) fn settle(&self, item: &Item<'_>, question: u16) -> Settled {
        let title = item.vote().and_then(|vote| vote.wording(&Wording::Question { question })).unwrap_or(item.title());
        let decided = item.own.decision().map(|decision| decision.subject.vote());
        let vote = item.own.votes.iter().copied().find(|vote| Some(vote.id()) == decided).or(item.vote());
        let history = item.own.history(self.state, title, vote, question);
        let mut settled = Settled::of(&history);
        if settled.outcome.awaits == Some(OutcomeWait::Vote) {
            let mut restored = winners_if_cancelled(history);
            restored.retain(|winner| !settled.holders.iter().any(|holder| holder.is(winner)));
            settled.hopefuls.extend(restored);
        }
        // A correction outlasts the round in which it was made, even if that was cancelled.
        for holder in &mut settled.holders {
            let Some(name) = item.own.corrected_name(question, holder) else { continue };
            for winner in settled.outcome.winners.iter_mut().filter(|winner| winner.name == holder.name) {
                name.clone_into(&mut winner.name);
            }
            name.clone_into(&mut holder.name);
        }
        settled
    }
}

impl Item<'_> {
    /// Returns the number of questions that it asks.
    pub(super) fn questions(&self) -> u16 {
        match self.vote() {
            Some(vote) => u16::try_from(vote.definition().contests.len()).unwrap_or(u16::MAX),
            None => u16::from(!self.own.decisions.is_empty()),
        }
    }
}

impl<'a> Business<'a> {
    /// Returns the index, in the first vote, of the question that a contest of one of its votes asks.
    pub fn question_of(&self, vote: &ElectionState, contest: u16) -> u16 {
        self.question_after(follows(vote), vote.definition(), contest)
    }

    /// Like [`Self::question_of`], for a vote that may not exist yet.
    pub(super) fn question_after(&self, earlier: Option<ElectionId>, later: &ElectionDefinition, mut contest: u16) -> u16 {
        let mut earlier = earlier;
        let mut later = later;
        for vote in self.votes.iter().rev() {
            if Some(vote.id()) == earlier {
                contest = same_question(vote.definition(), later, contest);
                later = vote.definition();
                earlier = follows(vote);
            }
        }
        contest
    }

    /// Whether a contest's question has been put again in a later vote that was not cancelled.
    pub fn is_put_again(&self, vote: &ElectionState, contest: u16) -> bool {
        let rounds = self.rounds(self.question_of(vote, contest));
        let mut later = rounds.iter().skip_while(|round| round.vote.id() != vote.id()).skip(1);
        later.any(|round| round.vote.phase() != Phase::Cancelled)
    }

    /// Whether a repeat or a decision has taken a vote's place on all of its questions.
    pub(super) fn has_superseded(&self, state: &LedgerState, vote: &ElectionState) -> bool {
        let mut contests = (0..=u16::MAX).take(vote.definition().contests.len());
        contests.all(|contest| self.history(state, "", None, self.question_of(vote, contest)).has_superseded(vote.id()))
    }

    /// Whether the meeting has put a vote's question again by going on from an earlier round. A cancelled vote is also left
    /// behind once its own repeat is over, because that may have had other rules.
    pub fn has_gone_past(&self, vote: &ElectionState) -> bool {
        let mut line = vec![vote.id()];
        for later in self.votes_after(vote.id()) {
            if follows(later).is_some_and(|earlier| line.contains(&earlier)) {
                if vote.phase() == Phase::Cancelled && later.phase().is_finished() {
                    return true;
                }
                line.push(later.id());
            } else if later.is_called() && later.phase() != Phase::Cancelled && self.share_a_question(vote, later) {
                return true;
            }
        }
        false
    }

    /// Whether a vote was for the seats that a casting vote had left open, and that has been taken back.
    pub fn has_lost_its_casting_vote(&self, vote: &ElectionState) -> bool {
        self.decisions.iter().any(|declared| {
            let decision = declared.decision;
            let tied = self.votes.iter().find(|tied| tied.id() == decision.subject.vote());
            let is_its_question = tied.is_some_and(|tied| self.question_of(tied, decision.contest) == self.question_of(vote, 0));
            is_its_question && declared.was_retracted_after_call_of(vote)
        })
    }

    fn share_a_question(&self, one: &ElectionState, other: &ElectionState) -> bool {
        // A later round asks either all questions or only one.
        let is_whole = |vote: &ElectionState| vote.definition().contests.len() > 1;
        is_whole(one) || is_whole(other) || self.question_of(one, 0) == self.question_of(other, 0)
    }

    /// Returns the options of a contest that were withdrawn in a round on its question that has been cancelled.
    pub fn withdrawn_in_cancelled(&self, vote: &ElectionState, contest: u16) -> Vec<u16> {
        let mut withdrawn = Vec::new();
        for round in self.rounds(self.question_of(vote, contest)) {
            if round.vote.phase() == Phase::Cancelled {
                withdrawn.extend(withdrawn_in(vote, contest, round.vote, round.contest));
            }
        }
        withdrawn
    }

    /// Returns the options of a contest that were withdrawn in any round on its question that is over.
    pub fn withdrawn_in_past_rounds(&self, vote: &ElectionState, contest: u16) -> Vec<u16> {
        let mut withdrawn = Vec::new();
        for round in self.rounds(self.question_of(vote, contest)) {
            if round.vote.phase() > Phase::Open {
                withdrawn.extend(withdrawn_in(vote, contest, round.vote, round.contest));
            }
        }
        withdrawn
    }

    /// Returns the last correction of a candidate's name in any round on a question.
    pub fn corrected_name(&self, question: u16, candidate: &Candidate) -> Option<&'a str> {
        self.rounds(question).into_iter().rev().find_map(|Ballot { vote, contest, .. }| {
            let place = Wording::Option { question: contest, option: option_named(vote, contest, &candidate.original)? };
            let made = vote.corrections().iter().rfind(|made| *made.correction.place() == place)?;
            Some(made.correction.corrected())
        })
    }

    /// Returns the votes that were called on one question, the oldest first.
    fn rounds(&self, question: u16) -> Vec<Ballot<'a>> {
        let mut rounds: Vec<Ballot<'a>> = Vec::new();
        for &vote in self.votes.iter().filter(|vote| vote.is_called()) {
            let mut contests = (0..=u16::MAX).take(vote.definition().contests.len());
            let Some(contest) = contests.find(|contest| self.question_of(vote, *contest) == question) else { continue };
            let earlier = rounds.iter().position(|round| Some(round.vote.id()) == follows(vote));
            let is_run_off = earlier.is_some_and(|at| is_run_off(rounds[at].vote, vote, contest));
            rounds.push(Ballot { vote, contest, follows: earlier, is_run_off });
        }
        rounds
    }

    /// `first` is the vote that was set up for it, or the round that a decision has taken the place of.
    fn history<'h>(
        &'h self,
        state: &'h LedgerState,
        title: &'h str,
        first: Option<&'h ElectionState>,
        question: u16,
    ) -> History<'h> {
        let ballots = self.rounds(question);
        let mut decisions = Vec::new();
        for declared in &self.decisions {
            let decision = declared.decision;
            let is_tied = |round: &Ballot<'_>| round.vote.id() == decision.subject.vote() && round.contest == decision.contest;
            let on = if declared.is_on_ballot { ballots.iter().position(is_tied) } else { None };
            if on.is_some() || (!declared.is_on_ballot && question == 0) {
                decisions.push(Ruled { minuted: declared.minuted, decision, on, is_retracted: !declared.stands() });
            }
        }
        History { state, title, question: first.map(|vote| (vote, question)), ballots, decisions }
    }
}

/// Returns those who would or might hold the seats if the round that is under way were cancelled. They may have withdrawn from it.
fn winners_if_cancelled(mut history: History<'_>) -> Vec<Candidate> {
    let under_way = history.ballots.iter().rposition(|round| round.vote.phase() != Phase::Cancelled).unwrap_or(0);
    history.ballots.truncate(under_way);
    history.decisions.retain(|ruled| ruled.on.is_none_or(|tied| tied < under_way));
    let before = Settled::of(&history);
    [before.holders, before.hopefuls].concat()
}

fn follows(vote: &ElectionState) -> Option<ElectionId> {
    vote.terms().vote()?.follows
}
