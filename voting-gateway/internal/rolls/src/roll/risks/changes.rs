//! Says what a late voter, a strike or a withdrawal would do to an announced election.

use voting_api::{ChangeRisk, RiskKind};
use voting_core::count::bylaws::{Base, Measure};
use voting_core::election::{Charter, Entitlement, Phase};
use voting_core::entry::StruckVoter;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::folded;

use super::electorate::Electorate;
use super::examination::examine;
use crate::current_charter::standing;
use crate::roll::Voter;
use crate::roll::service::Rolls;
use crate::roll::weights;
use crate::weights::Exposure;

impl Rolls {
    /// Returns the risks of adding voters. In a meeting, those are about the votes that have not been called yet.
    pub async fn risks_of_adding(&self, election: &ElectionState, voters: &[Voter]) -> Result<Vec<ChangeRisk>, Problem> {
        let before = self.electorate(election).await?;
        let mut after = before.clone();
        for voter in voters {
            after.add(Entitlement { weight: voter.weight, audiences: voter.audiences }, 1);
        }
        let charters = if election.is_meeting() {
            let votes = self.ledgers.votes_of(election);
            votes.iter().filter(|vote| !vote.is_called() && vote.phase() <= Phase::Open).map(|vote| standing(vote)).collect()
        } else {
            vec![standing(election)]
        };
        let mut risks = compared(charters, before, after).await?;
        // Somebody who got no link may be on the roll already, under a number or another address.
        let names = self.namesakes.of(self.store.as_ref(), election).await?;
        for Voter { name, .. } in voters {
            if names.count(&folded(name)) > 0 {
                let message = format!(
                    "somebody called `{name}` is on the roll already; if that is the same person, they would get two votes"
                );
                risks.push(ChangeRisk::new(RiskKind::Namesake, name.clone(), message));
            }
        }
        Ok(risks)
    }

    /// Returns the risks of striking voters.
    pub async fn risks_of_striking(&self, election: &ElectionState, voters: &[StruckVoter]) -> Result<Vec<ChangeRisk>, Problem> {
        let before = self.electorate(election).await?;
        let mut after = before.clone();
        let mut takes_out_ballots = false;
        for voter in voters {
            let has_ballot = election.voter(&voter.pseudonym).is_some_and(|record| record.counted.is_some());
            after.remove(election.terms().entitlement(voter.entitlement), has_ballot);
            takes_out_ballots |= has_ballot;
        }
        let mut risks = compared(vec![standing(election)], before, after).await?;
        if takes_out_ballots && election.definition().secrecy.trustees().is_none() {
            let message = "ballots are open, and the ledger shows which are struck: whoever learns who was struck may be able to read \
                           their vote";
            risks.push(ChangeRisk::new(RiskKind::OpenBallot, election.definition().title.clone(), message.to_owned()));
        }
        Ok(risks)
    }

    async fn electorate(&self, election: &ElectionState) -> Result<Electorate, Problem> {
        let mut electorate = Electorate::new(election.terms().audiences());
        let roll = election.roll();
        if election.terms().audiences().is_empty() && roll.weight == Some(roll.voters) {
            electorate.add(Entitlement { weight: 1, audiences: 0 }, roll.voters);
        } else {
            let entitlements = self.weights.entitlements(self.store.as_ref(), election).await?;
            for (&(weight, audiences), &voters) in entitlements.iter() {
                electorate.add(Entitlement { weight, audiences }, voters);
            }
            electorate.remove_struck(election);
        }
        if !election.is_meeting() {
            electorate.add_ballots(election);
        }
        Ok(electorate)
    }
}

/// Returns the risks of withdrawing an option or, with `person`, somebody on a closed list.
pub fn risks_of_withdrawal(election: &ElectionState, contest: u16, option: u16, person: Option<u16>) -> Vec<ChangeRisk> {
    let at = usize::from(contest);
    let before = standing(election);
    let mut after = before.clone();
    if let Some(person) = person {
        after = without_person(after, election, contest, person);
    } else if let Some(asked) = after.definition.contests.get_mut(at) {
        asked.withdrawn.push(option);
    }
    // A withdrawal changes nothing about the voters.
    let nobody = Electorate::default();
    let mut risks = new_or_worse(&examine(&before, &nobody), examine(&after, &nobody));
    let rules = after.rules();
    let Some(asked) = rules.contests.get(at) else { return risks };
    let conditions = after.terms.rules_for(at, asked).conditions();
    let has_fixed_base = conditions.iter().any(|condition| {
        condition.measure == Measure::Votes && !matches!(condition.base(), Some(Base::Cast | Base::ForAndAgainst))
    });
    if has_fixed_base && person.is_none() && election.turnout_of(at).voters > 0 {
        let message = format!(
            "any votes already cast for them are lost, but `{}` needs as many votes as before, so the others may fall short",
            asked.title
        );
        risks.push(ChangeRisk::new(RiskKind::HarderMajority, asked.title.clone(), message));
    }
    risks
}

/// Takes somebody off a closed list of the charter as it stands. `person` is their index as announced.
fn without_person(charter: Charter, election: &ElectionState, contest: u16, person: u16) -> Charter {
    let mut index = person;
    for gone in election.determinations().withdrawn_in(contest) {
        if gone < person {
            index = index.saturating_sub(1);
        }
    }
    let mut all = charter.terms.all_bylaws().to_vec();
    if let Some(bylaws) = all.get_mut(usize::from(contest)) {
        *bylaws = bylaws.without_people(&[index]).into_owned();
    }
    charter.with_bylaws(all)
}

/// Examines each charter with both electorates. The search among weights takes a while, and must not block other requests.
async fn compared(charters: Vec<Charter>, before: Electorate, after: Electorate) -> Result<Vec<ChangeRisk>, Problem> {
    let compare = move || {
        let mut risks = Vec::new();
        // That is worth a warning even if the weights were telling before.
        let singles_somebody_out = !after.unique_weights().is_subset(&before.unique_weights());
        for charter in &charters {
            risks.extend(new_or_worse(&examine(charter, &before), examine(charter, &after)));
            if weights_may_reveal(charter, &after) && (singles_somebody_out || !weights_may_reveal(charter, &before)) {
                let title = &charter.definition.title;
                let message =
                    format!("the weights in `{title}` would add up in so few ways that the result may show how somebody voted");
                risks.push(ChangeRisk::new(RiskKind::RevealingWeights, title.clone(), message));
            }
        }
        risks
    };
    tokio::task::spawn_blocking(compare).await.map_err(Problem::internal)
}

/// Asks what a draft's warning about its weights asks.
fn weights_may_reveal(charter: &Charter, electorate: &Electorate) -> bool {
    let voters = electorate.entitlements();
    let is_weighted = voters.keys().any(|(weight, _)| *weight != 1);
    charter.definition.secrecy.trustees().is_some() && is_weighted && weights::examine(&voters, charter) != Exposure::Hidden
}

/// Keeps the risks that a change brings about or adds to. The others are not its doing.
fn new_or_worse(before: &[ChangeRisk], mut after: Vec<ChangeRisk>) -> Vec<ChangeRisk> {
    let shortfall = |risk: &ChangeRisk| risk.needed.saturating_sub(risk.left);
    after.retain(|risk| {
        let is_same = |old: &&ChangeRisk| old.kind == risk.kind && old.title == risk.title && old.groups == risk.groups;
        before.iter().filter(is_same).all(|old| shortfall(old) < shortfall(risk))
    });
    after
}
