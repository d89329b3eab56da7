//! Describes the members to the door and the office, and writes the attendance sheet.

use voting_api::full::MeetingMember;
use voting_api::{MemberName, MemberStep, Presence, Scale, StepChange};
use voting_core::entry::AttendanceChange;
use voting_core::state::{ElectionState, StepRecord};

use super::service::Door;
use crate::problem::Problem;
use crate::roll::Voter;
use crate::table::table;

impl Door {
    /// Returns the first `limit` members who match `search`, sorted by name.
    pub async fn members(
        &self,
        election: &ElectionState,
        search: Option<&str>,
        limit: usize,
    ) -> Result<Vec<MeetingMember>, Problem> {
        self.describe_all(election, self.rolls.search(election.id(), search, None, limit).await?.voters).await
    }

    /// Returns the members who have granted a proxy, sorted by name.
    pub async fn grantors(&self, election: &ElectionState) -> Result<Vec<MeetingMember>, Problem> {
        let (id, attendance) = (election.id(), election.attendance());
        let Some(secret) = self.rolls.keyring().load(id).await? else { return Ok(Vec::new()) };
        let has_granted = |label: &str| attendance.member(&secret.pseudonym(label)).is_some_and(|it| it.proxy.is_some());
        let limit = attendance.members().count().max(1);
        self.describe_all(election, self.rolls.search_among(id, &has_granted, None, None, limit).await?.voters).await
    }

    pub(super) async fn describe(&self, election: &ElectionState, voter: Voter) -> Result<MeetingMember, Problem> {
        let (attendance, member) = (election.attendance(), self.rolls.secret(election.id()).await?.pseudonym(&voter.label));
        let attendee = attendance.member(&member);
        let holder = match attendee.and_then(|attendee| attendee.proxy.as_ref()) {
            Some(proxy) => self.labels.voter(election.id(), &proxy.holder).await?,
            None => None,
        };
        let steps = attendee.into_iter().flat_map(|attendee| attendee.steps.iter());
        let status = match attendee {
            Some(attendee) if attendee.is_present => Presence::Present,
            _ if attendance.is_represented(&member) => Presence::Represented,
            _ => Presence::Absent,
        };
        let mut model = MeetingMember::new(voter.label, status);
        model.name = voter.name;
        model.weight = voter.weight;
        model.holder = holder.map(|Voter { label, name, .. }| MemberName { label, name });
        model.holds = attendee.map_or(0, |attendee| attendee.holds.len() as u32);
        model.steps = steps.filter_map(step_model).collect();
        Ok(model)
    }

    async fn describe_all(&self, election: &ElectionState, voters: Vec<Voter>) -> Result<Vec<MeetingMember>, Problem> {
        let mut members = Vec::with_capacity(voters.len());
        for voter in voters {
            members.push(self.describe(election, voter).await?);
        }
        Ok(members)
    }
}

/// Formats the attendance sheet as CSV.
pub fn sheet(members: Vec<MeetingMember>, scale: Scale) -> String {
    let row = |member: MeetingMember| {
        let times = |change: StepChange| {
            let times = member.steps.iter().filter(|step| step.change == change).map(|step| step.at.as_str());
            times.collect::<Vec<_>>().join(" ")
        };
        let (arrived, left) = (times(StepChange::Arrive), times(StepChange::Leave));
        let status = match member.status {
            Presence::Present => "present",
            Presence::Represented => "represented",
            Presence::Absent => "absent",
        };
        let (holder, holder_name) = member.holder.map(|holder| (holder.label, holder.name)).unwrap_or_default();
        let (weight, holds) = (scale.format(member.weight), member.holds.to_string());
        [member.label, member.name, weight, status.to_owned(), arrived, left, holder, holder_name, holds]
    };
    let headings = ["label", "name", "weight", "status", "arrived", "left", "holder", "holder_name", "proxies_held"];
    // Without the byte order mark, Excel garbles names that are not ASCII.
    format!("\u{feff}{}", table(headings, members.into_iter().map(row)))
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
