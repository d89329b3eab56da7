//! Refuses conditions that a roll would turn into something that nobody meant, or that would cost a question its result.

use std::collections::BTreeMap;

use voting_api::codes::Code;
use voting_api::{ChangeRisk, GroupDisclosure, GroupRisk, RiskKind, Scale};
use voting_core::count::bylaws::{Base, Condition};
use voting_core::election::{Charter, Entitlement, Phase};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::assign::each_voter;
use super::risks::{Electorate, examine};
use super::scales::stored_scale;
use super::service::Rolls;
use crate::weights;

/// The number of voters with each set of audiences.
type Classes = BTreeMap<u32, u64>;

impl Rolls {
    /// Names those on the roll of `owner` whom the groups of a secret election's conditions set apart, if they are fewer than `least`.
    pub async fn small_classes(
        &self,
        owner: &ElectionState,
        election: &ElectionState,
        least: u64,
    ) -> Result<Vec<GroupDisclosure>, Problem> {
        let (terms, mut found) = (election.terms(), Vec::new());
        let has_group_sums = terms.further_sums().any(|sum| sum.has_votes && sum.audience.is_some());
        if !has_group_sums || election.definition().secrecy.trustees().is_none() || election.phase() > Phase::Open {
            return Ok(found);
        }
        let mut sizes = Classes::new();
        each_voter(self.store.as_ref(), owner.id(), |voter, _| *sizes.entry(voter.audiences).or_default() += 1).await?;
        for contest in 0..election.definition().contests.len() {
            let voters = sizes.iter().map(|(&audiences, &voters)| (Entitlement { weight: 1, audiences }, voters));
            let Some(classes) = weights::Classes::of(terms, contest, voters) else { continue };
            found.extend(classes.small(classes.sizes(), least, GroupRisk::Few));
        }
        Ok(found)
    }

    /// Checks the conditions of an election that is about to be announced, or of a meeting's agenda. Its voters must be assigned, unless
    /// `planned` says what they will be entitled to.
    pub(super) async fn check_all_conditions(
        &self,
        election: &ElectionState,
        planned: Option<&[Entitlement]>,
    ) -> Result<(), Problem> {
        self.check_conditions_among(election, &election.charter(), planned).await?;
        for vote in self.ledgers.votes_of(election).iter().filter(|vote| vote.phase() == Phase::Draft) {
            self.check_conditions_among(election, &vote.charter(), planned).await?;
        }
        Ok(())
    }

    /// Checks a charter's conditions against the roll of `owner`: the election itself, or the meeting of a vote.
    pub async fn check_conditions(&self, owner: &ElectionState, charter: &Charter) -> Result<(), Problem> {
        self.check_conditions_among(owner, charter, None).await
    }

    async fn check_conditions_among(
        &self,
        owner: &ElectionState,
        charter: &Charter,
        planned: Option<&[Entitlement]>,
    ) -> Result<(), Problem> {
        let store = self.store.as_ref();
        if let Some((contest, condition)) = first_in_plain_votes(charter)
            && stored_scale(store, owner.id()).await?.is_some_and(|scale| scale != Scale::WHOLE)
        {
            let values = [("title", title(charter, contest))];
            let problem = Problem::worded(Code::InvalidDefinition, "refusal-decimal-weights", &values);
            return Err(problem.about(&format!("contests[{contest}].rules.conditions[{condition}].needs")));
        }
        let least = charter.definition.secrecy.trustees().map_or(0, |trustees| trustees.min_ballots);
        if least <= 1 || !charter.terms.further_sums().any(|sum| sum.has_votes && sum.audience.is_some()) {
            return Ok(());
        }
        let mut electorate = Electorate::new(owner.terms().audiences());
        if let Some(planned) = planned {
            for entitlement in planned {
                electorate.add(*entitlement, 1);
            }
        } else {
            each_voter(store, owner.id(), |voter, _| {
                electorate.add(Entitlement { weight: voter.weight, audiences: voter.audiences }, 1)
            })
            .await?;
        }
        check_groups_suffice(&examine(charter, &electorate), "Change the groups, or set up the election with a lower `min_ballots`")
    }
}

/// Returns the indexes of the first condition whose bar is a figure in the ledger's units, and of its contest. The ledger does not
/// know that 2500 of those may be 25 votes.
fn first_in_plain_votes(charter: &Charter) -> Option<(usize, usize)> {
    charter.definition.contests.iter().enumerate().find_map(|(at, contest)| {
        let rules = charter.terms.rules_for(at, contest);
        let is_in_units =
            |condition: &Condition| !rules.counts_heads(condition) && matches!(condition.base(), None | Some(Base::RootOfEntitled));
        Some((at, rules.bylaws.conditions.iter().position(is_in_units)?))
    })
}

/// Refuses a roll on which one ballot from a small group would cost a question its result. `remedy` says what to do instead.
pub(super) fn check_groups_suffice(risks: &[ChangeRisk], remedy: &str) -> Result<(), Problem> {
    match risks.iter().find(|risk| risk.kind == RiskKind::SmallGroup) {
        Some(risk) => {
            let problem = Problem::new(Code::AudienceTooSmall, format!("{}. {remedy}", risk.message));
            Err(problem.translated("reason-small-group", &[("title", &risk.title), ("least", &risk.needed.to_string())]))
        }
        None => Ok(()),
    }
}

fn title(charter: &Charter, contest: usize) -> &str {
    charter.definition.contests.get(contest).map_or("", |contest| contest.title.as_str())
}
