//! Describes members and representatives to the door and the office.

use std::collections::BTreeMap;

use voting_api::full::{Fields, MeetingMember};
use voting_api::{ListedHolder, MemberName, MemberStep, Presence, StepChange};
use voting_core::entry::{AttendanceChange, Proceeding};
use voting_core::ids::Pseudonym;
use voting_core::state::{ElectionState, StepRecord};
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::search::{Search, Searchable};
use voting_gateway_rolls::roll::{Company, Participant, Representative};

use super::history::{Mandate, attended, attended_by_sitting, mandates, steps_of};
use super::service::Door;

impl Door {
    /// Returns the first `limit` members who match `search`, sorted by name.
    pub async fn members(
        &self,
        election: &ElectionState,
        search: Option<&str>,
        limit: usize,
    ) -> Result<Vec<MeetingMember>, Problem> {
        let voters = self.rolls.search(election.id(), search, None, limit).await?.voters;
        self.describe_all(election, voters.into_iter().map(Participant::Member).collect()).await
    }

    /// Returns the representatives who match `search`, sorted by name.
    pub async fn representatives(&self, meeting: &ElectionState, search: Option<&str>) -> Result<Vec<MeetingMember>, Problem> {
        let words = Search::of(search.unwrap_or_default());
        let matches = |one: &Representative| {
            words.finds(&[&Searchable::of(&[one.name.as_str(), one.id.as_str(), one.email.as_deref().unwrap_or_default()])])
        };
        let all = self.rolls.representatives(meeting).await?;
        let found: Vec<_> = all.into_iter().filter(matches).map(Participant::Representative).collect();
        self.describe_all(meeting, found).await
    }

    /// Returns the members who have granted a proxy, sorted by name.
    pub async fn grantors(&self, election: &ElectionState) -> Result<Vec<MeetingMember>, Problem> {
        let (id, attendance) = (election.id(), election.attendance());
        let Some(secret) = self.rolls.keyring().load(id).await? else { return Ok(Vec::new()) };
        let has_granted = |label: &str| attendance.member(&secret.pseudonym(label)).is_some_and(|it| it.proxy.is_some());
        let limit = attendance.members().count().max(1);
        let voters = self.rolls.search_among(id, &has_granted, None, None, limit).await?.voters;
        self.describe_all(election, voters.into_iter().map(Participant::Member).collect()).await
    }

    /// Returns how each of these people has attended each sitting, by their labels. It is empty unless the meeting has resumed.
    pub async fn by_sitting(
        &self,
        meeting: &ElectionState,
        people: &[MeetingMember],
    ) -> Result<BTreeMap<String, Vec<Presence>>, Problem> {
        let mut all = BTreeMap::new();
        let has_resumed = meeting.proceedings().iter().any(|minuted| matches!(minuted.proceeding, Proceeding::Resumption));
        if people.is_empty() || !has_resumed {
            return Ok(all);
        }
        let company = self.company(meeting).await?;
        for listed in people {
            if let Some(person) = self.rolls.participant(meeting, &listed.label).await? {
                all.insert(listed.label.clone(), attended_by_sitting(meeting, &company.pseudonym(&person)));
            }
        }
        Ok(all)
    }

    pub(super) async fn describe(
        &self,
        election: &ElectionState,
        company: &Company,
        person: &Participant,
    ) -> Result<MeetingMember, Problem> {
        let (attendance, pseudonym) = (election.attendance(), company.pseudonym(person));
        let status = match (attendance.is_present(&pseudonym), attendance.is_represented(&pseudonym)) {
            (true, _) => Presence::Present,
            (false, true) => Presence::Represented,
            (false, false) => Presence::Absent,
        };
        let (MemberName { label, name }, steps) = (person.listed(), steps_of(election, &pseudonym));
        let mut current = None;
        let mut holders = Vec::new();
        for mandate in mandates(steps) {
            let Some(holder) = self.find(company, &mandate.holder).await? else { continue };
            if mandate.span.until.is_none() {
                current = Some(holder.listed());
            }
            let mut listed = listed_holder(&holder, &mandate);
            listed.declined = self.was_declined(company, &pseudonym, &mandate).await?.then_some(true);
            holders.push(listed);
        }
        let model = Fields::<MeetingMember> {
            label,
            status,
            name,
            weight: if let Participant::Member(voter) = person { voter.weight } else { 0 },
            attended: election.is_meeting().then(|| attended(election, &pseudonym)),
            representative: person.is_representative().then_some(true),
            holds: attendance.member(&pseudonym).map_or(0, |attendee| attendee.holds.len() as u32),
            steps: steps.iter().filter_map(step_model).collect(),
            holder: current,
            holders,
            warnings: Vec::new(),
        };
        Ok(model.build())
    }

    pub(super) async fn was_declined(&self, company: &Company, member: &Pseudonym, mandate: &Mandate) -> Result<bool, Problem> {
        let Some(step) = mandate.revoked_by_office else { return Ok(false) };
        Ok(self.rolls.was_declined(company.election(), member, step).await?)
    }

    async fn describe_all(&self, election: &ElectionState, people: Vec<Participant>) -> Result<Vec<MeetingMember>, Problem> {
        if people.is_empty() {
            return Ok(Vec::new()); // an erased election has no secret either
        }
        let (company, mut described) = (self.company(election).await?, Vec::with_capacity(people.len()));
        for person in &people {
            described.push(self.describe(election, &company, person).await?);
        }
        Ok(described)
    }
}

fn listed_holder(holder: &Participant, mandate: &Mandate) -> ListedHolder {
    let MemberName { label, name } = holder.listed();
    let listed = Fields::<ListedHolder> {
        label,
        name,
        representative: holder.is_representative().then_some(true),
        granted_at: Some(mandate.span.from.to_string()),
        ended_at: mandate.span.until.map(|at| at.to_string()),
        declined: None,
    };
    listed.build()
}

fn step_model(step: &StepRecord) -> Option<MemberStep> {
    let change = match step.change {
        AttendanceChange::Arrive => StepChange::Arrive,
        AttendanceChange::Leave => StepChange::Leave,
        AttendanceChange::Grant { .. } => StepChange::Grant,
        AttendanceChange::Revoke => StepChange::Revoke,
        _ => return None,
    };
    Some(MemberStep { change, at: step.timestamp.to_string(), signed: step.is_signed })
}
