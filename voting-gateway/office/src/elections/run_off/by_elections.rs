//! Finds the elections that were set up for a post's vacant seats, so that no seat is filled twice.
//!
//! Like a run-off's, their ids follow from the first round and the post. An id cannot say who has resigned, so seats are only counted.

use std::sync::{Arc, LazyLock};

use voting_core::election::Phase;
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::time::Timestamp;

use super::rounds::RunOffs;
use crate::codes::Code;
use crate::elections::disclosure::Memo;
use crate::elections::outcome::unvoted::posts_without_vote;
use crate::keyring::ids::marked;
use crate::problem::Problem;

/// The post that each election fills. An id leads only forwards, so finding that takes a pass over the chain. It never changes.
static POSTS: LazyLock<Memo<Option<(ElectionId, u16)>>> = LazyLock::new(Memo::new);

/// An election for vacant seats.
pub(in crate::elections) struct ByElection {
    /// The id under which it was set up.
    pub(in crate::elections) id: ElectionId,
    /// It, or what replaces it.
    pub(in crate::elections) current: Arc<ElectionState>,
}

impl ByElection {
    /// Returns its title and its id, for a refusal.
    pub(in crate::elections) fn name(&self) -> String {
        name_of(&self.current)
    }
}

impl RunOffs<'_> {
    /// Returns a post's by-elections that were neither deleted nor cancelled, the oldest first, and the id for the next one.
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
    pub(in crate::elections) fn post_filled_by(&self, later: &ElectionState) -> Option<(Arc<ElectionState>, u16)> {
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

    /// Refuses a run-off after this round if its open seats have gone to a by-election.
    pub(super) fn check_no_by_election(&self, earlier: ElectionId, contest: u16) -> Result<(), Problem> {
        let Some((first, post)) = self.up_to(earlier, contest).into_iter().next() else { return Ok(()) };
        let (others, _) = self.by_elections(first.id(), post);
        let Some(other) = others.first() else { return Ok(()) };
        let advice = if other.current.phase() == Phase::Published {
            "if a seat is still open, go on from that result"
        } else {
            "to hold a run-off instead, delete or cancel that one first"
        };
        Err(Problem::new(Code::NoRunOff, format!("the open seats have gone to the election {}: {advice}", other.name())))
    }

    /// Refuses the replacement of a by-election if another election may have taken its seats while it was cancelled.
    pub(super) fn check_seats_are_still_vacant(&self, election: &ElectionState) -> Result<(), Problem> {
        if election.was_announced() {
            return Ok(());
        }
        let Some(original) = self.lineage.predecessors(election.id()).pop() else { return Ok(()) };
        let Some((first, post)) = self.post_filled_by(election) else { return Ok(()) };
        let (all, _) = self.by_elections(first.id(), post);
        let newer = all.into_iter().skip_while(|one| one.id != original.id()).nth(1).map(|one| one.current);
        let last_run_off = self.after(&first, post).pop().map(|(run_off, _)| run_off);
        let newer_run_off = last_run_off.filter(|run_off| announced_at(run_off) > announced_at(&original));
        let Some(other) = newer.or(newer_run_off) else { return Ok(()) };
        let detail = format!(
            "the election {} was set up for the same post later, and may be for the same seats: delete this draft, and fill any seat \
             that is left as a new vacancy",
            name_of(&other)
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

fn name_of(election: &ElectionState) -> String {
    format!("`{}` ({})", election.definition().title, election.id())
}

fn announced_at(election: &ElectionState) -> Option<Timestamp> {
    election.acts().iter().find(|act| act.phase == Phase::Scheduled).map(|act| act.timestamp)
}
