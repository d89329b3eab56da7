//! Gathers the posts of a finished election or meeting, for [filling their vacancies](voting_gateway_elections::elections::vacancies).

use std::sync::Arc;

use voting_api::OutcomeWait;
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Outline, is_vacant_post};
use voting_gateway_elections::elections::outcome::Settled;
use voting_gateway_elections::elections::vacancies::Post;

use super::service::Meetings;

impl Meetings {
    /// Returns the posts of a published first round or of a meeting that is over, except those that await a further round.
    pub async fn posts(&self, earlier: &Arc<ElectionState>) -> Result<Vec<Post>, Problem> {
        let mut posts = Vec::new();
        for (id, outcomes) in self.settled_votes(earlier) {
            let Some(vote) = self.ledgers.chains().election(id) else { continue };
            posts.extend(self.elections.posts_in(&vote, &outcomes, is_vacant_post(&vote)).await?);
        }
        Ok(posts)
    }

    /// Returns the one of those posts that has this key.
    pub async fn post_with_key(&self, earlier: &Arc<ElectionState>, key: &str) -> Result<Post, Problem> {
        if !is_over(earlier) {
            return Err(Problem::new(Code::WrongPhase, "a vacancy can only follow a published result, or a meeting that is over"));
        }
        let found = self.posts(earlier).await?.into_iter().find(|post| post.key == key);
        found.ok_or_else(|| Problem::worded(Code::InvalidDefinition, "refusal-post-unknown", &[]).about("post"))
    }

    fn settled_votes(&self, earlier: &Arc<ElectionState>) -> Vec<(ElectionId, Vec<Settled>)> {
        if !is_over(earlier) {
            return Vec::new();
        }
        if earlier.is_meeting() {
            let state = self.ledgers.chains().of(earlier.id()).replica.state();
            return Outline::of(&state, earlier).settled_votes();
        }
        let run_offs = self.elections.run_offs();
        let mut outcomes = Vec::new();
        for contest in (0..=u16::MAX).take(earlier.definition().contests.len()) {
            let Some(mut settled) = run_offs.settled(earlier, contest) else { return Vec::new() };
            // The public outcome ignores a draft, but a second election would fill the same seats.
            if run_offs.has_draft(earlier, contest) {
                settled.outcome.awaits = Some(OutcomeWait::Vote);
            }
            outcomes.push(settled);
        }
        vec![(earlier.id(), outcomes)]
    }
}

fn is_over(election: &ElectionState) -> bool {
    if election.is_meeting() {
        return matches!(election.phase(), Phase::Closed | Phase::Tallied | Phase::Published);
    }
    election.phase() == Phase::Published
}
