//! Warns the office of nominees who may no longer stand, or whose labels are not those that they agreed to, once nominations are closed.
//!
//! The record is fixed by then, so their nominations can no longer be refused.

use voting_api::published_labels::is_same;
use voting_api::{PostOutcome, VoteDifference};
use voting_core::count::internal::is_omitted;
use voting_core::election::{Charter, Phase};
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::difference;
use voting_gateway_ledger::ledger::members::roll_id;

use super::book::{Nomination, Post};
use super::reserved::ReservedSeat;
use super::service::Nominations;

impl Nominations {
    /// Returns the sentences for those who still stand in the draft of an election, a meeting or one of its votes.
    pub async fn nominee_warnings(&self, draft: &ElectionState) -> Vec<VoteDifference> {
        if draft.phase() != Phase::Draft {
            return Vec::new();
        }
        // A failure must not hide the draft, which may be where it has to be mended.
        match self.check_nominees(draft).await {
            Ok(sentences) => sentences,
            Err(problem) => vec![difference("result-change-not-compared", &[("reason", problem.detail())])],
        }
    }

    async fn check_nominees(&self, draft: &ElectionState) -> Result<Vec<VoteDifference>, Problem> {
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
                if stands && !is_filled {
                    sentences.extend(compare_labels(post, nomination, &charter));
                }
            }
        }
        Ok(sentences)
    }
}

/// Names the labels that a nominee did not agree to, and the reserved seats whose label they have lost.
fn compare_labels(post: &Post, nomination: &Nomination, charter: &Charter) -> Vec<VoteDifference> {
    let contests = &charter.definition.contests;
    let lists_nominee = |at: &usize| contests[*at].options.iter().any(|option| is_same_name(&option.name, &nomination.name));
    // The post may have got another title since.
    let own = contests.iter().position(|contest| contest.title == post.title);
    let Some(at) = (0..contests.len()).filter(lists_nominee).find(|at| own.is_none_or(|own| own == *at)) else {
        return Vec::new();
    };
    let mut given = Vec::new();
    for candidate in charter.terms.bylaws(at).candidates.iter().filter(|one| is_same_name(&one.name, &nomination.name)) {
        for (label, value) in candidate.labels.iter().filter(|(_, value)| !is_omitted(value)) {
            given.push(format!("{label}={value}"));
        }
    }
    let has = |tags: &[String], tag: &str| tags.iter().any(|own| is_same(own, tag));
    let say = |id: &str, tag: &str| difference(id, &[("title", &contests[at].title), ("name", &nomination.name), ("label", tag)]);
    let mut sentences = Vec::new();
    for tag in &given {
        if !has(nomination.stands_for(), tag) {
            sentences.push(say("result-change-nominee-unseen-label", tag));
        }
    }
    for tag in ReservedSeat::all_in(charter.terms.bylaws(at)).iter().map(ReservedSeat::tag) {
        if has(nomination.stands_for(), &tag) && !has(&given, &tag) {
            sentences.push(say("result-change-nominee-lost-label", &tag));
        }
    }
    sentences
}

/// Looks at every question, because a post may get another title once nominations are closed.
fn is_on_ballot(name: &str, charter: &Charter) -> bool {
    let mut options = charter.definition.contests.iter().flat_map(|contest| &contest.options);
    options.any(|option| is_same_name(&option.name, name))
}
