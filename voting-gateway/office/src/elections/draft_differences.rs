//! Tells the organiser of a replacement or a run-off how its draft differs from the earlier election, as both stand now.

use voting_core::election::Phase;
use voting_core::state::ElectionState;

use super::derive::{Differences, listed, standing};
use super::service::Elections;
use crate::ledger::visibility::is_listed;
use crate::problem::Problem;

/// The largest roll whose groups are compared. That reads all of it, each time that the draft is shown.
const MAX_COMPARED_VOTERS: u64 = 10_000;

impl Elections {
    /// Returns a sentence for each difference. Voters are named only if the caller `may_see_roll`.
    pub async fn draft_differences(&self, draft: &ElectionState, may_see_roll: bool) -> Vec<String> {
        if draft.phase() > Phase::Ready || !is_listed(draft) {
            return Vec::new();
        }
        let replaced = self.rolls.lineage().predecessor(draft.id());
        let earlier_round = || self.run_offs().earlier_round(draft).map(|(earlier, _)| earlier);
        let Some(earlier) = replaced.clone().or_else(earlier_round) else { return Vec::new() };
        let mut sentences = Differences::between(&standing(&earlier), &draft.charter()).into_sentences();
        if replaced.is_some() {
            // A failure must not hide the draft, which may be where it has to be mended.
            for found in [self.missing_seats(&earlier, draft).await, self.changed_groups(&earlier, draft, may_see_roll).await] {
                match found {
                    Ok(more) => sentences.extend(more),
                    Err(problem) => sentences.push(format!("Not everything could be compared: {}.", problem.detail())),
                }
            }
        }
        sentences
    }

    /// Names the posts that still lack the seats which too few nominees cost them. Both charters agree on those.
    async fn missing_seats(&self, earlier: &ElectionState, draft: &ElectionState) -> Result<Vec<String>, Problem> {
        let mut sentences = Vec::new();
        for (title, called) in self.history(earlier).await?.reduced_posts() {
            if draft.definition().contests.iter().any(|contest| contest.title == title && contest.seats < called) {
                sentences.push(format!(
                    "“{title}”: Nominations were called for {called} seats. Raise the number if you add candidates."
                ));
            }
        }
        Ok(sentences)
    }

    /// A replacement's groups follow the member list, since a wrong list may be the mistake that it mends.
    async fn changed_groups(
        &self,
        earlier: &ElectionState,
        draft: &ElectionState,
        may_see_roll: bool,
    ) -> Result<Vec<String>, Problem> {
        if earlier.roll_size() > MAX_COMPARED_VOTERS && !draft.terms().audiences().is_empty() {
            return Ok(vec![
                "The groups follow today's member list. Anybody who has left a group loses their vote in it.".to_owned(),
            ]);
        }
        let mut sentences = Vec::new();
        for change in self.rolls.group_changes(earlier, draft).await? {
            let lost =
                (&change.left, "no longer", "Their vote on its questions is lost, unless you change the group or the member list.");
            let gained = (&change.joined, "now", "They have a vote on its questions.");
            for (voters, when, consequence) in [lost, gained] {
                let who = match voters.len() {
                    0 => continue,
                    _ if may_see_roll => listed(voters),
                    1 => "One voter".to_owned(),
                    several => format!("{several} voters"),
                };
                let verb = if voters.len() == 1 { "is" } else { "are" };
                sentences.push(format!("{who} {verb} {when} in the group “{}”. {consequence}", change.group));
            }
        }
        Ok(sentences)
    }
}
