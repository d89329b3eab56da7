//! Finds the elections that were set up for a post's vacant seats, so that no seat is filled twice.
//!
//! A post's elections form one line: its first election, and then its by-elections, each with its run-offs. Only the last may be
//! unfinished, so each knows every winner before it. A by-election's id follows from the post's first round, like a run-off's.
//! Another team may have taken one over, so a refusal gives its id, and never its title.

use std::sync::{Arc, LazyLock};

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::keyring::ids::{despite_restores, marked};

use super::rounds::RunOffs;
use crate::elections::disclosure::Memo;
use crate::elections::outcome::unvoted::posts_without_vote;
use crate::elections::outcome::{Barred, Candidate, Offices};

/// The post that each election fills. An id leads only forwards, so finding that takes a pass over the chain. It never changes.
static POSTS: LazyLock<Memo<Option<(ElectionId, u16)>>> = LazyLock::new(Memo::default);

/// An election for vacant seats.
pub(in crate::elections) struct ByElection {
    /// The id under which it was set up.
    pub(in crate::elections) id: ElectionId,
    /// It, or what replaces it.
    pub(in crate::elections) current: Arc<ElectionState>,
}

impl RunOffs<'_> {
    /// Returns a post's by-elections that were not deleted or cancelled, the oldest first, and the id for the next one.
    pub(in crate::elections) fn by_elections(&self, first: ElectionId, post: u16) -> (Vec<ByElection>, Option<ElectionId>) {
        let mut found = Vec::new();
        for attempt in 0..=u16::MAX {
            let id = self.by_election_id(first, post, attempt);
            let Some(original) = self.ledgers.chains().election(id) else { return (found, Some(id)) };
            let last = self.lineage.successors(&original).pop().unwrap_or(original);
            let current = if last.phase() == Phase::Cancelled { self.lineage.replacement(&last) } else { Some(last) };
            if let Some(current) = current {
                found.push(ByElection { id, current });
            }
        }
        (found, None)
    }

    /// Returns the first round and the post whose vacant seats an election is for.
    pub fn post_filled_by(&self, later: &ElectionState) -> Option<(Arc<ElectionState>, u16)> {
        let original = self.lineage.original(later.id());
        let state = self.ledgers.chains().of(original).replica.state();
        let key = Digest::of_parts("vacant post", &[self.secret, &original.0]);
        let (first, post) = POSTS.get(key, || self.search_posts(&state, original))?;
        Some((Arc::clone(state.election(first)?), post))
    }

    fn search_posts(&self, state: &LedgerState, by_election: ElectionId) -> Option<(ElectionId, u16)> {
        for first in state.elections().filter(|first| first.phase() == Phase::Published || first.meeting_id().is_some()) {
            for post in posts_of(first) {
                let attempts = (0..=u16::MAX).map(|attempt| self.by_election_id(first.id(), post, attempt));
                if attempts.take_while(|id| state.election(*id).is_some()).any(|id| id == by_election) {
                    return Some((first.id(), post));
                }
            }
        }
        None
    }

    /// Refuses a run-off after this round if a later by-election has taken its open seats.
    pub(super) fn check_no_by_election(&self, earlier: ElectionId, contest: u16) -> Result<(), Problem> {
        let Some((election, question)) = self.up_to(earlier, contest).into_iter().next() else { return Ok(()) };
        let (first, post) = self.post_filled_by(&election).unwrap_or_else(|| (Arc::clone(&election), question));
        let (all, _) = self.by_elections(first.id(), post);
        let next = all.iter().position(|one| one.current.id() == election.id()).map_or(0, |own| own + 1);
        let Some(other) = all.get(next) else { return Ok(()) };
        let id =
            if other.current.phase() == Phase::Published { "refusal-by-election-published" } else { "refusal-by-election-pending" };
        Err(Problem::worded(Code::NoRunOff, id, &[("election", &other.current.id().to_string())]))
    }

    /// Refuses to announce a by-election whose winners could not be told, or whose seats and sitting members may be out of date.
    /// It also waits for the vote on another office that one of its candidates may win.
    pub(super) fn check_by_election(&self, election: &ElectionState) -> Result<(), Problem> {
        if election.was_announced() {
            return Ok(());
        }
        let Some((first_round, _)) = self.up_to(election.id(), 0).into_iter().next() else { return Ok(()) };
        let Some((first, post)) = self.post_filled_by(&first_round) else { return Ok(()) };
        if !elects_people_to_one_post(election) {
            return Err(Problem::worded(Code::WrongPhase, "refusal-by-election-one-question", &[]));
        }
        // Those who hold another office may stand, because nothing records whether they have resigned from it.
        let mut offices = self.offices_against(first.id(), post);
        self.add_other_vacancies(&mut offices, &first, post);
        if let Some(Barred { candidate, office }) = offices.awaited(&Candidate::all_in(election, 0)) {
            let values = [("name", candidate.name.as_str()), ("office", office.as_str())];
            return Err(Problem::worded(Code::WrongPhase, "refusal-run-off-awaited", &values));
        }
        if first_round.id() != election.id() {
            // A run-off's own checks keep it up to date.
            return Ok(());
        }
        let original = self.lineage.original(election.id());
        let set_up = self.ledgers.chains().election(original).and_then(|original| entered(&original, Phase::Draft));
        for other in self.later_rounds(&first, post) {
            if self.lineage.original(other.id()) == original {
                continue;
            }
            let published = entered(&other, Phase::Published);
            if published.is_none() || published > set_up {
                let other = other.id().to_string();
                return Err(Problem::worded(Code::WrongPhase, "refusal-by-election-overtaken", &[("election", &other)]));
            }
        }
        Ok(())
    }

    /// Adds the announced by-elections for all other posts of an election or meeting that allows only one office somewhere.
    /// Which pairs of posts the rule joined cannot always be told afterwards, and waiting for a result does no harm.
    fn add_other_vacancies(&self, offices: &mut Offices, first: &Arc<ElectionState>, post: u16) {
        if !self.has_one_office(first) {
            return;
        }
        for vote in self.held_with(first) {
            for other in posts_of(&vote) {
                if vote.id() != first.id() || other != post {
                    self.add_by_elections(offices, vote.id(), other);
                }
            }
        }
    }

    pub(super) fn add_by_elections(&self, offices: &mut Offices, first: ElectionId, post: u16) {
        let (by_elections, _) = self.by_elections(first, post);
        for later in by_elections {
            if later.current.was_announced()
                && let Some(office) = self.settled(&later.current, 0)
            {
                offices.add(office);
            }
        }
    }

    /// The rule stands on the later of two questions, but a by-election can break it for either.
    pub(in crate::elections) fn has_one_office(&self, first: &Arc<ElectionState>) -> bool {
        self.held_with(first).iter().any(|vote| vote.terms().all_bylaws().iter().any(|bylaws| bylaws.one_office))
    }

    /// Returns all votes of a vote's meeting, or else the election alone.
    fn held_with(&self, first: &Arc<ElectionState>) -> Vec<Arc<ElectionState>> {
        let Some(id) = first.meeting_id() else { return vec![Arc::clone(first)] };
        let state = self.ledgers.chains().of(id).replica.state();
        let Some(meeting) = state.election(id) else { return Vec::new() };
        state.votes_of(meeting).cloned().collect()
    }

    /// Returns all of a post's rounds after the first, drafts too, except those within a meeting.
    pub(in crate::elections) fn later_rounds(&self, first: &ElectionState, post: u16) -> Vec<Arc<ElectionState>> {
        let mut rounds = if first.meeting_id().is_some() { Vec::new() } else { self.run_offs_after(first.id(), post) };
        let (by_elections, _) = self.by_elections(first.id(), post);
        for ByElection { current, .. } in by_elections {
            let run_offs = self.run_offs_after(current.id(), 0);
            rounds.push(current);
            rounds.extend(run_offs);
        }
        rounds
    }

    /// Returns the same rounds as far as they were announced, the oldest first. It includes those that were then cancelled or
    /// replaced, because a voter who was struck or added there stays so.
    pub(in crate::elections) fn announced_rounds(&self, first: &ElectionState, post: u16) -> Vec<Arc<ElectionState>> {
        let mut rounds = self.later_rounds(first, post);
        let mut cancelled = Vec::new();
        if first.meeting_id().is_none() {
            cancelled.extend(self.last_cancelled(first.id(), post));
        }
        for round in &rounds {
            cancelled.extend(self.last_cancelled(round.id(), 0));
        }
        for attempt in 0..=u16::MAX {
            let Some(original) = self.ledgers.chains().election(self.by_election_id(first.id(), post, attempt)) else { break };
            let successors = self.lineage.successors(&original);
            cancelled.extend([original].into_iter().chain(successors).filter(|version| version.phase() == Phase::Cancelled));
        }
        // Like a new run-off, it does without the changes in a cancelled round whose roll is gone.
        cancelled.retain(|round| self.ledgers.erased_at(round.id()).is_none());
        rounds.extend(cancelled);
        rounds.retain(|round| round.was_announced());
        rounds.sort_by_key(|round| entered(round, Phase::Draft));
        rounds
    }

    /// Returns the round of a by-election that has no published result yet.
    pub(in crate::elections) fn unfinished_round(&self, by_election: &Arc<ElectionState>) -> Option<ElectionId> {
        let last = self.run_offs_after(by_election.id(), 0).pop().unwrap_or_else(|| Arc::clone(by_election));
        if last.phase() == Phase::Published { None } else { Some(last.id()) }
    }

    /// Returns the run-offs that follow a contest, including one that is still a draft.
    fn run_offs_after(&self, election: ElectionId, contest: u16) -> Vec<Arc<ElectionState>> {
        std::iter::successors(self.of(election, contest), |earlier| self.of(earlier.id(), 0)).collect()
    }

    /// The secret keeps others from finding the id in advance.
    fn by_election_id(&self, first: ElectionId, post: u16, attempt: u16) -> ElectionId {
        let Digest(hash) =
            Digest::of_parts("voting/vacancy/v1", &[self.secret, &first.0, &attempt.to_be_bytes(), &post.to_be_bytes()]);
        let plain = marked(self.secret, PartitionId::of_election(first), std::array::from_fn(|at| hash[at]));
        despite_restores(self.secret, self.ledgers, plain)
    }
}

/// Returns the numbers of a first round's questions, and of the posts that left its ballot.
fn posts_of(first: &ElectionState) -> impl Iterator<Item = u16> {
    (0..=u16::MAX).take(first.definition().contests.len() + posts_without_vote(first).len())
}

fn elects_people_to_one_post(election: &ElectionState) -> bool {
    let [contest] = election.definition().contests.as_slice() else { return false };
    let terms = election.terms();
    let has_people = !terms.question(0).is_motion && !Candidate::all_in(election, 0).is_empty();
    has_people && !terms.bylaws(0).apportions(contest) && posts_without_vote(election).is_empty()
}

/// Returns where in its chain an election entered a phase. All elections for a post share a chain.
fn entered(election: &ElectionState, phase: Phase) -> Option<Position> {
    election.entered(phase).map(|act| act.position)
}
