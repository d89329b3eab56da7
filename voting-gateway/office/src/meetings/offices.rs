//! Withdraws from a vote those whom the meeting has [elected to another office](crate::agenda::office_holders_on).

use voting_api::VoteDifference;
use voting_core::election::{Charter, Phase};
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

use super::service::Meetings;
use crate::agenda::office_holders_on;
use crate::current_charter::ELECTED_ELSEWHERE;
use crate::elections::derive::difference;
use crate::elections::outcome::Barred;
use crate::problem::Problem;

impl Meetings {
    /// Says who would be withdrawn if a vote with this charter were called now.
    pub(super) fn describe_office_holders(&self, charter: &Charter) -> Vec<VoteDifference> {
        let state = self.ledgers.chains().of(charter.definition.id).replica.state();
        let mut sentences = Vec::new();
        for (_, Barred { candidate, office }) in office_holders_on(&state, charter) {
            sentences.push(difference("result-change-office-holder", &[("name", &candidate.name), ("office", &office)]));
        }
        sentences
    }

    /// It follows from the vote's own rules, so it needs no second person. It is safe to repeat.
    pub(super) async fn withdraw_office_holders(&self, id: ElectionId) -> Result<(), Problem> {
        let holders = {
            let state = self.ledgers.chains().of(id).replica.state();
            let running = state.election(id).filter(|vote| vote.is_called() && vote.phase() == Phase::Open);
            running.map(|vote| office_holders_on(&state, &vote.charter()))
        };
        for (contest, barred) in holders.unwrap_or_default() {
            let Some(option) = barred.candidate.option else { continue };
            let is_withdrawn = |vote: &ElectionState| {
                vote.rules().contests.get(usize::from(contest)).is_some_and(|rules| rules.withdrawn.contains(&option))
            };
            let reason = format!("{ELECTED_ELSEWHERE}{}”", barred.office);
            self.ledgers.act_unless(id, Act::Withdraw { contest, option, reason }, &is_withdrawn).await?;
        }
        Ok(())
    }
}
