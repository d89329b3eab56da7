//! Turns the requests of the door, the office, members and holders into steps.

use voting_api::codes::Code;
use voting_api::full::MeetingMember;
use voting_api::{DoorRequest, NewProxy};
use voting_core::election::Entitlement;
use voting_core::entry::{AttendanceChange, AttendanceStep};
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Company, Participant};

use super::batch::{Step, is_in_effect};
use super::history::proxy_of;
use super::service::Door;

/// How often a refusal is tried again because the member has taken a step at the same moment.
const MAX_DECLINE_ATTEMPTS: usize = 3;

impl Door {
    /// Checks a member or a representative in or out, on the word of the door.
    pub async fn pass(
        &self,
        meeting: &ElectionState,
        named: DoorRequest,
        change: AttendanceChange,
    ) -> Result<MeetingMember, Problem> {
        let person = match (named.label, named.code) {
            (Some(label), None) => self.rolls.participant_named(meeting, &label).await?,
            (None, Some(code)) => self.rolls.participant_by_code(meeting.id(), &code).await??,
            _ => return Err(Problem::new(Code::InvalidRequest, "give either `label` or `code`")),
        };
        let company = self.company(meeting).await?;
        self.vouch(meeting, &company, &person, change, None).await
    }

    /// Records a written proxy, or its revocation.
    pub async fn set_proxy(&self, election: &ElectionState, proxy: NewProxy) -> Result<MeetingMember, Problem> {
        let member = self.rolls.participant_named(election, &proxy.member).await?;
        member.member()?;
        let holder = match &proxy.holder {
            Some(holder) => Some(self.rolls.participant_named(election, holder).await?),
            None => None,
        };
        let company = self.company(election).await?;
        let change = match &holder {
            Some(holder) => AttendanceChange::Grant { holder: company.pseudonym(holder) },
            None => AttendanceChange::Revoke,
        };
        self.vouch(election, &company, &member, change, holder.as_ref()).await
    }

    /// Records a step that `signer` has signed.
    pub async fn take_signed(&self, election: &ElectionState, signer: &Participant, step: AttendanceStep) -> Result<(), Problem> {
        let id = election.id();
        if !step.verify(self.ledgers.chains().of(id).replica.state().chain(), id) {
            return Err(Problem::new(Code::InvalidSignature, "the signature does not match the step and its key"));
        }
        self.check_holder_is_done(election, &step.member, step.change)?;
        let (company, mut holder) = (self.company(election).await?, None);
        // A repetition must succeed even if the office has chosen a holder whom the member could not.
        if let AttendanceChange::Grant { holder: chosen } = &step.change
            && !is_in_effect(election, &step.member, step.change)
        {
            let member = signer.member()?;
            let found = self.find(&company, chosen).await?.filter(|found| company.may_choose(&member.label, found));
            holder = Some(found.ok_or(Code::UnknownVoter)?);
        }
        self.take(election, &company, Step::Numbered(step), None, holder.as_ref()).await
    }

    /// Ends the proxy with this number at the wish of its holder. A ballot that they have cast under it stays.
    ///
    /// It is allowed during a vote: nobody can make a holder cast a ballot, and the member is better off knowing at once.
    pub async fn decline(&self, id: ElectionId, holder: &Participant, number: u32) -> Result<(), Problem> {
        for _ in 0..MAX_DECLINE_ATTEMPTS {
            let election = self.ledgers.current(id)?;
            let company = self.company(&election).await?;
            let member = election.attendance().grantor(number).ok_or(Code::NotTheHolder)?;
            let Some(proxy) = proxy_of(&election, &member).filter(|proxy| proxy.number == number) else { return Ok(()) };
            if proxy.holder != company.pseudonym(holder) {
                return Err(Code::NotTheHolder.into());
            }
            // The sequence number keeps it from ending a proxy that the member grants meanwhile.
            let step = AttendanceStep::new(member, election.attendance().next_sequence(&member), AttendanceChange::Revoke);
            election.check_attendance(&[step])?;
            self.rolls.note_declined(id, &member, step.sequence).await?;
            match self.queues.take(id, Step::Numbered(step), Vec::new()).await {
                Err(problem) if problem.is(Code::StepSequence) => continue,
                Err(problem) => return Err(problem),
                Ok(None) => {}
                Ok(Some(handover)) => {
                    self.tell_holders(&company, handover).await;
                    self.tell_of_refusal(&company, &member, holder, number).await;
                }
            }
            return Ok(());
        }
        Err(Code::StepSequence.into())
    }

    /// Records a step without a signature, and describes whom it is about.
    async fn vouch(
        &self,
        election: &ElectionState,
        company: &Company,
        person: &Participant,
        change: AttendanceChange,
        holder: Option<&Participant>,
    ) -> Result<MeetingMember, Problem> {
        let member = company.pseudonym(person);
        if !is_in_effect(election, &member, change) {
            self.check_holder_is_done(election, &member, change)?;
            self.take(election, company, Step::Unsigned { member, change }, Some(person), holder).await?;
        }
        let now = self.ledgers.current(election.id())?;
        let mut described = self.describe(&now, company, person).await?;
        described.warnings = self.warnings_for(&now, company, person).await?;
        Ok(described)
    }

    /// Records a step, and tells the holders whom it affects. `person` and `holder` may be new to the ledger.
    async fn take(
        &self,
        election: &ElectionState,
        company: &Company,
        step: Step,
        person: Option<&Participant>,
        holder: Option<&Participant>,
    ) -> Result<(), Problem> {
        let mut members = Vec::new();
        for named in [person, holder] {
            let Some(named) = named else { continue };
            members.extend(self.prepare(election, company, named).await?);
        }
        match self.queues.take(election.id(), step, members).await {
            Ok(Some(handover)) => self.tell_holders(company, handover).await,
            Ok(None) => {}
            Err(problem) if problem.is(Code::ProxyCap) && holder.is_some_and(|holder| company.is_chair(holder)) => {
                let detail = "the limit on proxies applies to the chair too, who cannot hold another; choose somebody else";
                return Err(problem.reworded(detail.to_owned()));
            }
            Err(problem) => return Err(problem),
        }
        Ok(())
    }

    /// Admits a representative to the ledger. For a member, it returns what the queue needs to certify a vacant key.
    async fn prepare(
        &self,
        election: &ElectionState,
        company: &Company,
        person: &Participant,
    ) -> Result<Option<(Pseudonym, Entitlement)>, Problem> {
        let pseudonym = company.pseudonym(person);
        match person {
            Participant::Member(voter) => {
                self.rolls.check_entitled(election, &voter.label).await?;
                Ok(Some((pseudonym, self.rolls.entitlement(election, voter))))
            }
            Participant::Representative(representative) => {
                if election.proceedings().representative(&pseudonym).is_none() {
                    self.rolls.check_entry(election.id(), &representative.label()).await?;
                }
                self.elections.admit_representative(election.id(), pseudonym).await.map(|()| None)
            }
        }
    }
}
