//! Warns the office of nominees who have left the roll, or the groups that may stand, since nominations closed.
//!
//! The record is fixed by then, so their nominations can no longer be refused.

use voting_api::{PostOutcome, VoteDifference};
use voting_core::election::{Charter, Phase};
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::difference;
use voting_gateway_ledger::ledger::members::roll_id;

use super::service::Nominations;

impl Nominations {
    /// Returns a sentence for each of them who still stands in the draft of an election, a meeting or one of its votes.
    pub async fn departed_nominees(&self, draft: &ElectionState) -> Vec<VoteDifference> {
        if draft.phase() != Phase::Draft {
            return Vec::new();
        }
        // A failure must not hide the draft, which may be where it has to be mended.
        match self.name_departed(draft).await {
            Ok(sentences) => sentences,
            Err(problem) => vec![difference("result-change-not-compared", &[("reason", problem.detail())])],
        }
    }

    async fn name_departed(&self, draft: &ElectionState) -> Result<Vec<VoteDifference>, Problem> {
        let mut sentences = Vec::new();
        let Some((book, _)) = self.find(roll_id(draft)).await? else { return Ok(sentences) };
        let Some(closing) = &book.call.closing else { return Ok(sentences) };
        for (post, slate) in book.call.posts.iter().zip(&closing.slates) {
            if draft.meeting_id().is_some() && post.vote != Some(draft.id()) {
                continue;
            }
            let Some(charter) = self.charter_of(&book, post) else { continue };
            // Outside a meeting, such a post has left the ballot with its winners.
            let is_filled = post.vote.is_none() && slate.outcome == PostOutcome::Unopposed;
            for nomination in book.of_post(Some(post.number)) {
                let was_admitted = nomination.is_admitted() && nomination.erased.is_none();
                let stands = was_admitted && (is_filled || is_on_ballot(&nomination.name, &charter));
                let values = [("title", post.title.as_str()), ("name", nomination.name.as_str())];
                if stands && book.has_left_roll(nomination) {
                    sentences.push(difference("result-change-nominee-left", &values));
                } else if stands && book.has_left_groups(nomination) {
                    sentences.push(difference("result-change-nominee-left-group", &values));
                }
            }
        }
        Ok(sentences)
    }
}

/// Looks at every question, because a post may get another title once nominations are closed.
fn is_on_ballot(name: &str, charter: &Charter) -> bool {
    let mut options = charter.definition.contests.iter().flat_map(|contest| &contest.options);
    options.any(|option| is_same_name(&option.name, name))
}
