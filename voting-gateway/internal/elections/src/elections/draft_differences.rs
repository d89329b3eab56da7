//! Tells the organiser of a replacement, a run-off or a by-election how its draft differs from the earlier election, as both stand now.
//! Any draft is also warned of a quorum that would not count as it was set.

use std::collections::BTreeSet;

use voting_api::VoteDifference;
use voting_core::count::bylaws::Limit;
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::visibility::is_listed;

use super::derive::{
    CalledPost, Differences, difference, gone_from_lists, in_every_language, listed, number_of, quorums_of_heads, standing,
};
use super::service::Elections;

/// The largest roll whose groups are compared. That reads all of it, each time that the draft is shown.
const MAX_COMPARED_VOTERS: u64 = 10_000;

impl Elections {
    /// Returns a sentence for each difference. Voters are named only if the caller `may_see_roll`.
    pub async fn draft_differences(&self, draft: &ElectionState, may_see_roll: bool) -> Vec<VoteDifference> {
        if draft.phase() > Phase::Ready || !is_listed(draft) {
            return Vec::new();
        }
        let mut sentences = self.compared_with_earlier(draft, may_see_roll).await;
        match self.added_limits(draft).await {
            Ok(more) => sentences.extend(more),
            Err(problem) => sentences.push(not_compared(&problem)),
        }
        sentences.extend(quorums_of_heads(&draft.charter()));
        sentences
    }

    /// Names the limits that a run-off or a by-election did not inherit. Nothing has counted the sitting members towards those.
    async fn added_limits(&self, draft: &ElectionState) -> Result<Vec<VoteDifference>, Problem> {
        let mut own: Vec<&Limit> = draft.terms().bylaws(0).limits.iter().collect();
        if own.is_empty() {
            return Ok(Vec::new());
        }
        let mut inherited = Vec::new();
        if let Some((first, number)) = self.run_offs().post_filled_by(draft) {
            let posts = CalledPost::all_in(&first, &self.history(&first).await?);
            let Some(post) = posts.get(usize::from(number)) else { return Ok(Vec::new()) };
            inherited.extend_from_slice(post.seat_limits());
            // A maximum of all the post's seats never binds, unless seats elsewhere count towards it.
            own.retain(|limit| limit.at_least > 0 || !limit.held.is_empty() || limit.at_most < Some(post.contest().seats));
        } else if let Some((earlier, contest)) = self.run_offs().earlier_round(draft) {
            inherited.extend_from_slice(&earlier.terms().bylaws(usize::from(contest)).limits);
        } else {
            return Ok(Vec::new());
        }
        let mut labels = BTreeSet::new();
        for limit in own {
            if !inherited.iter().any(|earlier| follows_from(limit, earlier)) {
                labels.insert(limit.label.as_str());
            }
        }
        Ok(labels.into_iter().map(|label| difference("result-change-added-limit", &[("label", label)])).collect())
    }

    async fn compared_with_earlier(&self, draft: &ElectionState, may_see_roll: bool) -> Vec<VoteDifference> {
        let mut sentences = Vec::new();
        if let Some(earlier) = self.rolls.lineage().predecessor(draft.id()) {
            sentences.extend(self.restored_since(&earlier));
            sentences.extend(self.of_replacement(&earlier, draft, may_see_roll).await);
        } else if let Some((first, _)) = self.run_offs().post_filled_by(draft) {
            let earlier = self.ledgers.meeting_of(&first);
            sentences.extend(self.restored_since(&earlier));
            sentences.extend(self.of_by_election(&earlier, draft, may_see_roll).await);
        } else if let Some((earlier, contest)) = self.run_offs().earlier_round(draft) {
            sentences.extend(self.restored_since(&earlier));
            sentences.extend(self.of_run_off(&earlier, contest, draft).await);
        }
        sentences
    }

    /// Warns that a restore may have lost a round that followed this election. Nothing on this server can tell whether it has.
    pub(super) fn restored_since(&self, earlier: &ElectionState) -> Option<VoteDifference> {
        let announcement = earlier.acts().iter().find(|act| act.phase > Phase::Ready)?;
        let state = self.ledgers.chains().of(earlier.id()).replica.state();
        let is_restored = state.restores().any(|restore| restore.position > announcement.position);
        is_restored.then(|| difference("result-change-restored", &[]))
    }

    /// Nothing records who has resigned, so it cannot name those who are still in office.
    async fn of_by_election(&self, earlier: &ElectionState, draft: &ElectionState, may_see_roll: bool) -> Vec<VoteDifference> {
        let mut sentences = vec![difference("result-change-by-election", &[])];
        if !draft.terms().audiences().is_empty() {
            match self.changed_groups(earlier, draft, may_see_roll).await {
                Ok(more) => sentences.extend(more),
                Err(problem) => sentences.push(not_compared(&problem)),
            }
        }
        sentences
    }

    async fn of_run_off(&self, earlier: &ElectionState, contest: u16, draft: &ElectionState) -> Vec<VoteDifference> {
        let mended = self.run_offs().mended(earlier, contest);
        let mut sentences = Differences::of_run_off(&mended.charter_of(earlier), &draft.charter()).into_sentences();
        for correction in &mended.corrections {
            sentences.push(difference("result-change-cancelled-correction", &[("text", correction.corrected())]));
        }
        for name in &mended.withdrawn_strangers {
            sentences.push(difference("result-change-cancelled-withdrawal", &[("name", name)]));
        }
        let cancelled = self.run_offs().last_cancelled(earlier.id(), contest);
        let rounds: Vec<&ElectionState> = [Some(earlier), cancelled.as_deref()].into_iter().flatten().collect();
        match self.unanswered_withdrawals(&rounds, &draft.charter()).await {
            Ok(more) => sentences.extend(more),
            Err(problem) => sentences.push(not_compared(&problem)),
        }
        if cancelled.is_some() {
            sentences.push(match self.cancelled_with_roll(earlier.id(), contest).await {
                Ok(Some(_)) => difference("result-change-cancelled-roll", &[]),
                Ok(None) => difference("result-change-cancelled-roll-lost", &[]),
                Err(problem) => not_compared(&problem),
            });
        }
        sentences
    }

    async fn of_replacement(&self, earlier: &ElectionState, draft: &ElectionState, may_see_roll: bool) -> Vec<VoteDifference> {
        let mut sentences = gone_from_lists(earlier, &draft.charter());
        sentences.extend(Differences::between(&standing(earlier), &draft.charter()).into_sentences());
        // A failure must not hide the draft, which may be where it has to be mended.
        let requests = self.unanswered_withdrawals(&[earlier], &draft.charter()).await;
        let seats = self.missing_seats(earlier, draft).await;
        let groups = self.changed_groups(earlier, draft, may_see_roll).await;
        for found in [requests, seats, groups] {
            match found {
                Ok(more) => sentences.extend(more),
                Err(problem) => sentences.push(not_compared(&problem)),
            }
        }
        sentences
    }

    /// Names the posts that still lack the seats which too few nominees cost them. Both charters agree on those.
    async fn missing_seats(&self, earlier: &ElectionState, draft: &ElectionState) -> Result<Vec<VoteDifference>, Problem> {
        let mut sentences = Vec::new();
        for (title, called) in self.history(earlier).await?.reduced_posts() {
            if draft.definition().contests.iter().any(|contest| contest.title == title && contest.seats < called) {
                sentences.push(difference("result-change-called-seats", &[("title", &title), ("seats", &called.to_string())]));
            }
        }
        Ok(sentences)
    }

    /// A replacement's groups follow the member list, since a wrong list may be the mistake that it mends. So do next year's.
    pub async fn changed_groups(
        &self,
        earlier: &ElectionState,
        draft: &ElectionState,
        may_see_roll: bool,
    ) -> Result<Vec<VoteDifference>, Problem> {
        if earlier.roll_size() > MAX_COMPARED_VOTERS && !draft.terms().audiences().is_empty() {
            return Ok(vec![difference("result-change-groups-follow-list", &[])]);
        }
        let mut sentences = Vec::new();
        for change in self.rolls.group_changes(earlier, draft).await? {
            for (id, voters) in [("result-change-left-group", &change.left), ("result-change-joined-group", &change.joined)] {
                if !voters.is_empty() {
                    sentences.push(about_voters(id, voters, &change.group, may_see_roll));
                }
            }
        }
        Ok(sentences)
    }
}

/// Whether a later round gets such a limit from an earlier one. A minimum for each value becomes one for each that lacks seats.
fn follows_from(limit: &Limit, earlier: &Limit) -> bool {
    let is_for_same_value = earlier.value == limit.value;
    let has_minimum = earlier.at_least > 0 && (is_for_same_value || earlier.value.is_none());
    let has_maximum = earlier.at_most.is_some() && is_for_same_value;
    limit.label == earlier.label && (limit.at_least == 0 || has_minimum) && (limit.at_most.is_none() || has_maximum)
}

fn not_compared(problem: &Problem) -> VoteDifference {
    difference("result-change-not-compared", &[("reason", problem.detail())])
}

fn about_voters(id: &str, voters: &[String], group: &str, may_see_roll: bool) -> VoteDifference {
    let number = number_of(voters.len());
    in_every_language(|language| {
        let names = if may_see_roll {
            listed(voters, language)
        } else {
            let count = language.number(voters.len() as u64);
            language.say("result-change-voters", &[("count", &count), ("number", number)])
        };
        language.say(id, &[("names", &names), ("group", group), ("number", number)])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_for_another_value_or_of_another_kind_is_not_inherited() {
        let acme = Limit::at_most("employer", 1).only_for("Acme");
        assert!(follows_from(&acme, &acme));
        assert!(follows_from(&Limit::at_least("employer", 1).only_for("Acme"), &Limit::at_least("employer", 1)));
        assert!(!follows_from(&acme, &Limit::at_most("employer", 2)));
        assert!(!follows_from(&Limit::at_most("employer", 1).only_for("Globex"), &acme));
        assert!(!follows_from(&Limit::at_most("employer", 1), &acme));
        assert!(!follows_from(&Limit::at_least("employer", 1).only_for("Acme"), &acme));
    }
}
