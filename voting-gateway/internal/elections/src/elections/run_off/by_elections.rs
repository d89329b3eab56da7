//! Finds the elections that were set up for a post's vacant seats, so that no seat is filled twice.
//!
//! Like a run-off's, their ids follow from the first round and the post. An id cannot say who has resigned, so seats are only counted.
//! Another team may have taken one over, so a refusal gives its id, and never its title.

use std::sync::{Arc, LazyLock};

use voting_api::codes::Code;
use voting_api::{OutcomeVerdict, QuestionKind};
use voting_core::election::Phase;
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::keyring::ids::marked;

use super::rounds::{Round, RunOffs};
use crate::elections::disclosure::Memo;
use crate::elections::outcome::unvoted::posts_without_vote;

/// The post that each election fills. An id leads only forwards, so finding that takes a pass over the chain. It never changes.
static POSTS: LazyLock<Memo<Option<(ElectionId, u16)>>> = LazyLock::new(Memo::default);

/// The way out when the server cannot tell who counts towards a post's limits.
pub(in crate::elections) const BY_HAND: &str =
    "create a new election by hand, and give each limit in its rules the seats of today's sitting members as `held`";

/// An election for vacant seats.
pub(in crate::elections) struct ByElection {
    /// The id under which it was set up.
    pub(in crate::elections) id: ElectionId,
    /// It, or what replaces it.
    pub(in crate::elections) current: Arc<ElectionState>,
}

impl RunOffs<'_> {
    /// Returns a post's by-elections that were not deleted, cancelled or rejected, the oldest first, and the id for the next one.
    pub(in crate::elections) fn by_elections(&self, first: ElectionId, post: u16) -> (Vec<ByElection>, Option<ElectionId>) {
        let mut found = Vec::new();
        for attempt in 0..=u16::MAX {
            let id = self.by_election_id(first, post, attempt);
            let Some(original) = self.ledgers.chains().election(id) else { return (found, Some(id)) };
            let last = self.lineage.successors(&original).pop().unwrap_or(original);
            let current = if last.phase() == Phase::Cancelled { self.lineage.replacement(&last) } else { Some(last) };
            if let Some(current) = current.filter(|current| !self.is_rejected(current)) {
                found.push(ByElection { id, current });
            }
        }
        (found, None)
    }

    /// Whether a by-election had only motions, such as one on a sole candidate, and none was carried. Its result has no post to go
    /// on from, so the seats go back.
    fn is_rejected(&self, by_election: &Arc<ElectionState>) -> bool {
        if by_election.phase() != Phase::Published {
            return false;
        }
        (0..=u16::MAX).take(by_election.definition().contests.len()).all(|contest| {
            let outcome = self.settled(by_election, contest).map(|settled| settled.outcome);
            outcome.is_some_and(|outcome| outcome.kind == QuestionKind::Motion && outcome.verdict != OutcomeVerdict::Carried)
        })
    }

    /// Returns the first round and the post whose vacant seats an election is for.
    pub fn post_filled_by(&self, later: &ElectionState) -> Option<(Arc<ElectionState>, u16)> {
        let original = self.lineage.predecessors(later.id()).last().map_or(later.id(), |replaced| replaced.id());
        let state = self.ledgers.chains().of(original).replica.state();
        let key = Digest::of_parts("vacant post", &[self.secret, &original.0]);
        let (first, post) = POSTS.get(key, || self.search_posts(&state, original))?;
        Some((Arc::clone(state.election(first)?), post))
    }

    fn search_posts(&self, state: &LedgerState, by_election: ElectionId) -> Option<(ElectionId, u16)> {
        for first in state.elections().filter(|first| first.phase() == Phase::Published || first.meeting_id().is_some()) {
            for post in (0..=u16::MAX).take(first.definition().contests.len() + posts_without_vote(first).len()) {
                let attempts = (0..=u16::MAX).map(|attempt| self.by_election_id(first.id(), post, attempt));
                if attempts.take_while(|id| state.election(*id).is_some()).any(|id| id == by_election) {
                    return Some((first.id(), post));
                }
            }
        }
        None
    }

    /// Refuses a run-off after this round if its open seats may have gone to a by-election, or one has outdated its limits.
    pub(super) fn check_no_by_election(&self, earlier: ElectionId, contest: u16) -> Result<(), Problem> {
        let Some((first, post)) = self.up_to(earlier, contest).into_iter().next() else { return Ok(()) };
        let (others, _) = self.by_elections(first.id(), post);
        let Some(other) = others.first() else {
            if self.has_had_limits(&first, post) {
                return self.check_held_is_current(&first, post, Code::NoRunOff);
            }
            return Ok(());
        };
        let id =
            if other.current.phase() == Phase::Published { "refusal-by-election-published" } else { "refusal-by-election-pending" };
        Err(Problem::worded(Code::NoRunOff, id, &[("election", &other.current.id().to_string())]))
    }

    /// Returns this question, the one whose vacancy it fills, and so on.
    fn ancestry(&self, vote: &Arc<ElectionState>, post: u16) -> Vec<Round> {
        std::iter::successors(Some((Arc::clone(vote), post)), |(later, _): &Round| self.post_filled_by(later)).collect()
    }

    /// Whether a post has limits here or in an election before. A by-election leaves out a minimum that the sitting members meet.
    pub(in crate::elections) fn has_had_limits(&self, vote: &Arc<ElectionState>, post: u16) -> bool {
        self.ancestry(vote, post).iter().any(|(one, at)| !one.terms().bylaws(usize::from(*at)).limits.is_empty())
    }

    /// Refuses to go on from a vote if the post's members may have changed elsewhere. A vote knows who sat when it was set up, and
    /// who has won its own by-elections, but nothing of any other that came later.
    pub(in crate::elections) fn check_held_is_current(
        &self,
        vote: &Arc<ElectionState>,
        post: u16,
        code: Code,
    ) -> Result<(), Problem> {
        let set_up = |id: ElectionId| self.ledgers.chains().election(id).and_then(|election| entered(&election, Phase::Draft));
        let original = self.lineage.predecessors(vote.id()).last().map_or(vote.id(), |replaced| replaced.id());
        let mut to_visit: Vec<Round> = self.ancestry(vote, post).pop().into_iter().collect();
        while let Some((parent, at)) = to_visit.pop() {
            let (children, _) = self.by_elections(parent.id(), at);
            for child in children {
                if parent.id() != vote.id() && set_up(child.id) > set_up(original) {
                    let detail = format!(
                        "the limits of this post depend on the later election {}, which cannot be counted from here: {BY_HAND}",
                        child.current.id()
                    );
                    return Err(Problem::new(code, detail));
                }
                for question in (0..=u16::MAX).take(child.current.definition().contests.len()) {
                    to_visit.push((Arc::clone(&child.current), question));
                }
            }
        }
        Ok(())
    }

    /// Refuses to announce a by-election that is nothing but several motions. Only one question's seats count as handed over.
    pub(super) fn check_seats_can_be_counted(&self, election: &ElectionState) -> Result<(), Problem> {
        let questions = election.definition().contests.len();
        let has_only_motions = (0..questions).all(|at| election.terms().question(at).is_motion);
        if election.was_announced() || questions < 2 || !has_only_motions || self.post_filled_by(election).is_none() {
            return Ok(());
        }
        let detail = "an election for vacant seats cannot consist of several motions, because they would count as one seat: \
                      put the candidates in one question";
        Err(Problem::new(Code::WrongPhase, detail))
    }

    /// Refuses the replacement of a by-election if another election may have taken its seats while it was cancelled.
    pub(super) fn check_seats_are_still_vacant(&self, election: &ElectionState) -> Result<(), Problem> {
        if election.was_announced() {
            return Ok(());
        }
        // Until it is cancelled, the election that is to be replaced holds the seats.
        let replaced = self.lineage.predecessor(election.id());
        let Some(cancelled) = replaced.and_then(|replaced| entered(&replaced, Phase::Cancelled)) else { return Ok(()) };
        let Some((first, post)) = self.post_filled_by(election) else { return Ok(()) };
        let is_newer = |id: ElectionId| {
            self.ledgers.chains().election(id).is_some_and(|other| entered(&other, Phase::Draft) > Some(cancelled))
        };
        let (all, _) = self.by_elections(first.id(), post);
        // An older one may have been cancelled when this one took its seats, and have come back since.
        let has_come_back =
            |one: &ByElection| one.current.id() != one.id && entered(&one.current, Phase::Scheduled) > Some(cancelled);
        let newer = all.iter().find(|one| is_newer(one.id) || has_come_back(one)).map(|one| one.current.id());
        let newer_run_off = self.after(&first, post).pop().map(|(run_off, _)| run_off.id()).filter(|id| is_newer(*id));
        let Some(other) = newer.or(newer_run_off) else { return Ok(()) };
        let detail = format!(
            "the election {other} was set up or announced for the same post after the cancellation, and may be for the same seats: \
             delete this draft, and fill any seat that is left as a new vacancy"
        );
        Err(Problem::new(Code::WrongPhase, detail))
    }

    /// The secret keeps others from finding the id in advance.
    fn by_election_id(&self, first: ElectionId, post: u16, attempt: u16) -> ElectionId {
        let Digest(hash) =
            Digest::of_parts("voting/vacancy/v1", &[self.secret, &first.0, &attempt.to_be_bytes(), &post.to_be_bytes()]);
        marked(self.secret, PartitionId::of_election(first), std::array::from_fn(|at| hash[at]))
    }
}

/// Returns where in its chain an election entered a phase. All elections for a post share a chain.
fn entered(election: &ElectionState, phase: Phase) -> Option<Position> {
    election.acts().iter().find(|act| act.phase == phase).map(|act| act.position)
}
