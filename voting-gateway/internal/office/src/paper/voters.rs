//! Describes the roll to the office: who has voted how, and which ballot paper each voter needs.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use voting_api::{PaperFilter, PaperVersion, PaperVoter, PaperVoterPage};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::Voter;

use super::service::{Paper, paper_of};

impl Paper {
    /// Returns a page of the voters who pass the filter and match `search`, sorted by name.
    pub async fn voters(
        &self,
        election: &ElectionState,
        filter: PaperFilter,
        search: Option<&str>,
        after: Option<&str>,
        limit: usize,
    ) -> Result<PaperVoterPage, Problem> {
        let (id, paper) = (roll_id(election), paper_of(election)?);
        let secret = self.rolls.secret(id).await?;
        let is_shown = |label: &str| match filter {
            PaperFilter::All => !election.determinations().is_struck(&secret.pseudonym(label)),
            PaperFilter::Marked => paper.is_marked(&secret.pseudonym(label)),
            PaperFilter::SetAside => election.is_paper_set_aside(&secret.pseudonym(label)),
        };
        let page = self.rolls.search_among(id, &is_shown, search, after, limit).await?;
        Ok(PaperVoterPage { found: page.found, voters: self.describe(election, page.voters)?, next: page.next })
    }

    /// Returns one version of the ballot paper for each combination of questions that voters have, the most common first.
    pub async fn versions(&self, election: &ElectionState) -> Result<Vec<PaperVersion>, Problem> {
        paper_of(election)?;
        let mut versions = BTreeMap::<Vec<u16>, PaperVersion>::new();
        let mut reader = self.rolls.reader(roll_id(election));
        while let Some(voters) = reader.batch().await? {
            for voter in &voters {
                if self.rolls.is_struck(election, &voter.label).await? {
                    continue;
                }
                let (contests, weight) = (self.contests_of(election, voter), Some(voter.weight));
                let version = versions.entry(contests.clone()).or_insert(PaperVersion { contests, voters: 0, weight });
                version.voters += 1;
                version.weight = version.weight.filter(|common| *common == voter.weight);
            }
        }
        let mut versions: Vec<_> = versions.into_values().filter(|version| !version.contests.is_empty()).collect();
        versions.sort_by_key(|version| Reverse(version.voters));
        Ok(versions)
    }

    pub(super) fn describe(&self, election: &ElectionState, voters: Vec<Voter>) -> Result<Vec<PaperVoter>, Problem> {
        let paper = paper_of(election)?;
        let secret = self.rolls.keyring().loaded(roll_id(election))?;
        let describe = |voter: Voter| {
            let pseudonym = secret.pseudonym(&voter.label);
            let has_ballot = election.voter(&pseudonym).is_some_and(|record| record.counted.is_some());
            PaperVoter {
                contests: self.contests_of(election, &voter),
                marked: paper.is_marked(&pseudonym),
                voted_online: has_ballot || paper.has_replaced_ballot(&pseudonym),
                set_aside: election.is_paper_set_aside(&pseudonym),
                label: voter.label,
                name: voter.name,
                weight: voter.weight,
            }
        };
        Ok(voters.into_iter().map(describe).collect())
    }

    fn contests_of(&self, election: &ElectionState, voter: &Voter) -> Vec<u16> {
        let entitlement = self.rolls.entitlement(election, voter);
        let all = (0..).zip(&election.definition().contests).map(|(contest, _)| contest);
        all.filter(|contest: &u16| election.terms().may_answer(usize::from(*contest), entitlement)).collect()
    }
}
