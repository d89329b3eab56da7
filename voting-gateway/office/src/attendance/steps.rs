//! Turns the requests of the door, the office and members into steps.

use voting_api::full::MeetingMember;
use voting_api::{DoorRequest, NewProxy};
use voting_core::election::Entitlement;
use voting_core::entry::{AttendanceChange, AttendanceStep};
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::ElectionState;

use super::batch::{Step, is_in_effect};
use super::service::Door;
use crate::codes::Code;
use crate::problem::Problem;
use crate::roll::Voter;

impl Door {
    /// Checks a member in or out, on the word of the door.
    pub async fn pass(
        &self,
        meeting: &ElectionState,
        named: DoorRequest,
        change: AttendanceChange,
    ) -> Result<MeetingMember, Problem> {
        let found = match (named.label, named.code) {
            (Some(label), None) => self.rolls.by_label(meeting.id(), &label).await?,
            (None, Some(code)) => self.rolls.by_code(meeting.id(), &code).await?,
            _ => return Err(Problem::new(Code::InvalidRequest, "give either `label` or `code`")),
        };
        let member = found.map_err(|(code, detail)| Problem::new(code, detail))?;
        self.vouch(meeting, member, change, None).await
    }

    /// Records a written proxy, or its revocation.
    pub async fn set_proxy(&self, election: &ElectionState, proxy: NewProxy) -> Result<MeetingMember, Problem> {
        let member = self.labelled(election.id(), &proxy.member).await?;
        let Some(holder) = proxy.holder else { return self.vouch(election, member, AttendanceChange::Revoke, None).await };
        let holder = self.on_ledger(election, &self.labelled(election.id(), &holder).await?).await?;
        self.vouch(election, member, AttendanceChange::Grant { holder: holder.0 }, Some(holder)).await
    }

    /// Records a step that a member has signed.
    pub async fn take_signed(&self, election: &ElectionState, step: AttendanceStep) -> Result<(), Problem> {
        let id = election.id();
        if !step.verify(self.ledgers.chains().of(id).replica.state().chain(), id) {
            return Err(Problem::new(Code::InvalidSignature, "the signature does not match the step and its key"));
        }
        self.check_holder_is_done(election, &step.member, step.change)?;
        let mut members = Vec::new();
        if let AttendanceChange::Grant { holder } = &step.change
            && election.voter(holder).is_none()
        {
            let holder = self.labels.voter(id, holder).await?;
            members.push(self.on_ledger(election, &holder.ok_or(Code::UnknownVoter)?).await?);
        }
        self.queues.take(id, Step::Signed(step), members).await
    }

    /// Records a step without the member's signature.
    async fn vouch(
        &self,
        election: &ElectionState,
        voter: Voter,
        change: AttendanceChange,
        holder: Option<(Pseudonym, Entitlement)>,
    ) -> Result<MeetingMember, Problem> {
        let (member, entitlement) = self.on_ledger(election, &voter).await?;
        if !is_in_effect(election, &member, change) {
            self.check_holder_is_done(election, &member, change)?;
            let members = std::iter::once((member, entitlement)).chain(holder).collect();
            self.queues.take(election.id(), Step::Unsigned { member, change }, members).await?;
        }
        self.describe(self.election(election.id())?.as_ref(), voter).await
    }

    async fn labelled(&self, id: ElectionId, label: &str) -> Result<Voter, Problem> {
        self.rolls.by_label(id, label).await?.map_err(|(code, detail)| Problem::new(code, detail))
    }

    pub(super) async fn on_ledger(&self, election: &ElectionState, voter: &Voter) -> Result<(Pseudonym, Entitlement), Problem> {
        Ok((self.rolls.secret(election.id()).await?.pseudonym(&voter.label), self.rolls.entitlement(election, voter)))
    }
}
