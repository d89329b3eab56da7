//! Withdraws from a vote those whom the meeting has [elected to another office](voting_gateway_elections::agenda::office_holders_on).

use voting_api::VoteDifference;
use voting_api::codes::Code;
use voting_core::declared::ELECTED_ELSEWHERE;
use voting_core::election::{Charter, Phase};
use voting_core::entry::{Act, Wording};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::office_holders_on;
use voting_gateway_elections::elections::derive::difference;
use voting_gateway_elections::elections::outcome::{Barred, Candidate};

use super::service::Meetings;

impl Meetings {
    /// Says who would be withdrawn if a vote with this charter were called now.
    pub(super) fn describe_office_holders(&self, charter: &Charter) -> Vec<VoteDifference> {
        let state = self.ledgers.chains().of(charter.definition.id).replica.state();
        let has_early_ballots = state.election(charter.definition.id).is_some_and(|vote| vote.voted() > 0);
        let mut sentences = Vec::new();
        for (_, Barred { candidate, office }) in office_holders_on(&state, charter) {
            sentences.push(difference("result-change-office-holder", &[("name", &candidate.name), ("office", &office)]));
            if has_early_ballots {
                sentences.push(difference("result-early-votes-lapse", &[("name", &candidate.name)]));
            }
        }
        sentences
    }

    /// Refuses a correction that turns a candidate in a running vote into the holder of another office. Members would go on voting for
    /// somebody who cannot win.
    pub(super) fn check_corrected_name(&self, vote: &ElectionState, place: Wording, corrected: &str) -> Result<(), Problem> {
        let Some(meeting) = vote.meeting_id() else { return Ok(()) };
        let (Wording::Option { question, .. } | Wording::Person { question, .. }) = place else { return Ok(()) };
        if !vote.is_called() || vote.phase() != Phase::Open {
            return Ok(());
        }
        let is_renamed = |candidate: &Candidate| vote.original_wording(&place) == Some(candidate.original.as_str());
        let Some(mut candidate) = Candidate::all_in(vote, question).into_iter().find(is_renamed) else { return Ok(()) };
        let shown = std::mem::replace(&mut candidate.name, corrected.trim().to_owned());
        let offices = self.outlined(meeting, |outline| Ok(outline.offices_against(vote, question)))?;
        let Some(Barred { candidate, office }) = offices.barred(&[candidate]).pop() else { return Ok(()) };
        Err(Problem::worded(
            Code::InvalidCorrection,
            "refusal-corrected-holds-office",
            &[("name", &candidate.name), ("office", &office), ("shown", &shown)],
        ))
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
