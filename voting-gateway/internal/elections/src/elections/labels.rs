//! Keeps labels that no rule needs off the ledger, whoever made the charter: a request, a copy, or an earlier release.

use std::sync::Arc;

use voting_api::EarlierLabel;
use voting_api::published_labels::{drop_unneeded, lost_labels};
use voting_core::election::{Charter, Phase};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::phases::changed_meanwhile;
use super::service::Elections;

/// Returns a charter without the labels that no rule needs. A vote that follows another keeps that one's, which are public already.
pub(super) fn with_needed_labels(charter: Charter) -> Charter {
    if charter.terms.vote().is_some_and(|vote| vote.follows.is_some()) {
        return charter;
    }
    let mut all = charter.terms.all_bylaws().to_vec();
    for (bylaws, contest) in all.iter_mut().zip(&charter.definition.contests) {
        let options: Vec<String> = contest.options.iter().map(|option| option.name.clone()).collect();
        drop_unneeded(bylaws, &options);
    }
    if all.as_slice() == charter.terms.all_bylaws() {
        return charter;
    }
    Charter { definition: charter.definition, terms: charter.terms.with_bylaws(all) }
}

impl Elections {
    /// Returns the labels that would become public only because the bundle has every saved version of a draft, and of a meeting's
    /// votes, even of those that were removed.
    pub async fn earlier_labels(&self, draft: &ElectionState) -> Result<Vec<EarlierLabel>, Problem> {
        let mut earlier = Vec::new();
        let mut announced = Vec::new();
        let votes = self.ledgers.votes_of(draft);
        for election in votes.iter().map(Arc::as_ref).chain([draft]) {
            for version in self.saved_versions(election).await? {
                earlier.extend_from_slice(version.terms.all_bylaws());
            }
            if election.phase() != Phase::Cancelled {
                announced.extend_from_slice(with_needed_labels(election.charter()).terms.all_bylaws());
            }
        }
        Ok(lost_labels(&earlier, &announced))
    }

    /// Saves a draft again if an earlier release has stored it with labels that no rule needs, and then returns its new state.
    /// It must still have the `expected` context, or else that of `draft`.
    pub async fn drop_stored_labels(
        &self,
        draft: &ElectionState,
        expected: Option<Digest>,
    ) -> Result<Option<Arc<ElectionState>>, Problem> {
        // A new definition would discard a ceremony that has begun.
        if draft.phase() != Phase::Draft {
            return Ok(None);
        }
        let charter = with_needed_labels(draft.charter());
        if charter == draft.charter() {
            return Ok(None);
        }
        let id = draft.id();
        let seen = draft.context();
        if expected.is_some_and(|expected| expected != seen) {
            return Err(changed_meanwhile(draft, expected));
        }
        let is_unchanged = |now: Option<&ElectionState>| -> Result<(), Problem> {
            match now {
                Some(now) if now.phase() == Phase::Draft && now.context() == seen => Ok(()),
                Some(now) => Err(changed_meanwhile(now, expected)),
                None => Err(Problem::no_election(id)),
            }
        };
        let context = self.context_of(&charter);
        self.define(charter, &is_unchanged).await?;
        let now = self.ledgers.current(id)?;
        if now.context() == context { Ok(Some(now)) } else { Err(changed_meanwhile(&now, expected)) }
    }
}
