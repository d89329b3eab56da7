//! Warns the office of nominees who may no longer stand, or whose labels are not those that they agreed to.

use voting_api::{PostOutcome, VoteDifference};
use voting_core::election::{Charter, Phase};
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::difference;
use voting_gateway_ledger::ledger::members::roll_id;

use super::book::Book;
use super::labels::Kind;
use super::service::Nominations;

impl Nominations {
    /// Returns the sentences for those who stand in the draft of an election or a vote, or in the votes on a meeting's agenda.
    pub async fn nominee_warnings(&self, election: &ElectionState) -> Vec<VoteDifference> {
        // A failure must not hide the draft, which may be where it has to be mended.
        match self.check_nominees(election).await {
            Ok(sentences) => sentences,
            Err(problem) => vec![difference("result-change-not-compared", &[("reason", problem.detail())])],
        }
    }

    async fn check_nominees(&self, election: &ElectionState) -> Result<Vec<VoteDifference>, Problem> {
        let mut sentences = Vec::new();
        let drafts = self.drafts_in(election);
        if drafts.is_empty() {
            return Ok(sentences);
        }
        let Some((book, _)) = self.find(roll_id(election)).await? else { return Ok(sentences) };
        for charter in &drafts {
            sentences.extend(leavers(&book, charter));
            for mismatch in book.compare_labels(charter) {
                let id = match mismatch.kind {
                    Kind::Unseen => "result-change-nominee-unseen-label",
                    Kind::LostSeat => "result-change-nominee-lost-label",
                };
                sentences.push(difference(id, &mismatch.values()));
            }
        }
        Ok(sentences)
    }

    /// Returns the ballots that can still be changed, or asked again after a cancellation.
    fn drafts_in(&self, election: &ElectionState) -> Vec<Charter> {
        let mut drafts = Vec::new();
        if election.is_meeting() && election.phase() <= Phase::Open {
            for vote in self.ledgers.votes_of(election).iter().filter(|vote| vote.phase() == Phase::Draft) {
                drafts.push(vote.charter());
            }
        } else if election.phase() == Phase::Draft || (election.meeting_id().is_some() && election.phase() == Phase::Cancelled) {
            drafts.push(election.charter());
        }
        drafts
    }
}

/// Names the nominees who have left the roll or their group. Until nominations are closed, the office can still refuse them.
fn leavers(book: &Book, charter: &Charter) -> Vec<VoteDifference> {
    let mut sentences = Vec::new();
    let Some(closing) = &book.call.closing else { return sentences };
    for (post, slate) in book.call.posts.iter().zip(&closing.slates).filter(|(post, _)| book.is_on(post, charter)) {
        // Outside a meeting, such a post has left the ballot with its winners.
        let is_filled = post.vote.is_none() && slate.outcome == PostOutcome::Unopposed;
        for nomination in book.of_post(Some(post.number)) {
            let was_admitted = nomination.is_admitted() && nomination.erased.is_none();
            let stands = was_admitted && (is_filled || is_on_ballot(&nomination.name, charter));
            let values = [("title", post.title.as_str()), ("name", nomination.name.as_str())];
            if stands && book.has_left_roll(nomination) {
                sentences.push(difference("result-change-nominee-left", &values));
            } else if stands && book.has_left_groups(nomination) {
                sentences.push(difference("result-change-nominee-left-group", &values));
            }
        }
    }
    sentences
}

/// Looks at every question, because a post may get another title once nominations are closed.
fn is_on_ballot(name: &str, charter: &Charter) -> bool {
    let mut options = charter.definition.contests.iter().flat_map(|contest| &contest.options);
    options.any(|option| is_same_name(&option.name, name))
}
