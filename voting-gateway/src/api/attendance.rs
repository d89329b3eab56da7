//! Routes for attendance and proxies: those of the door and the office, and those of members.

use std::slice;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::{Json, PlainText};
use poem_openapi::{ApiResponse, Enum, OpenApi, ResponseContent};
use voting_api::codes::Code;
use voting_api::full::{Fields, Holder, Holders, MeetingMember, MeetingMembers, Standing};
use voting_core::crypto::Signature;
use voting_core::entry::{AttendanceChange, AttendanceStep};
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::limits::MAX_UNCONFIRMED_VOTERS;
use voting_gateway_base::problem::Problem;
use voting_gateway_office::attendance::{hide_times, sheet, without_times};
use voting_gateway_rolls::roll::Participant;

use super::models::{DoorRequest, HelperDuty, NewProxy, NewRepresentative, SignedStep, StepChange};
use super::voters::parse_key;
use crate::access::duties::outside_duty;
use crate::accounts::Account;
use crate::state::GatewayState;

pub(crate) struct AttendanceApi(pub(super) GatewayState);

/// The format of a list of members.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "lowercase")]
enum MembersFormat {
    Json,
    Csv,
}

#[derive(ResponseContent)]
enum MembersContent {
    Json(Json<MeetingMembers>),
    #[oai(content_type = "text/csv; charset=utf-8")]
    Csv(PlainText<String>),
}

/// A list of members.
#[derive(ApiResponse)]
enum MembersResponse {
    /// The members, or the attendance sheet.
    #[oai(status = 200)]
    Listed(MembersContent),
}

/// Generated clients read one content type of an operation, so the sheet also has an operation of its own.
#[derive(ResponseContent)]
enum SheetContent {
    #[oai(content_type = "text/csv; charset=utf-8")]
    Csv(PlainText<String>),
}

#[derive(ApiResponse)]
enum SheetResponse {
    /// The attendance sheet.
    #[oai(status = 200)]
    Made(SheetContent),
}

/// A member has named somebody who is not a member.
#[derive(ApiResponse)]
enum NamedResponse {
    /// The person, who holds no proxy until the member grants one.
    #[oai(status = 201)]
    Named(Json<Holder>),
}

#[OpenApi]
impl AttendanceApi {
    /// List a meeting's members
    ///
    /// For those who run the meeting or work its door. Sorted by name. A search returns at most 200 members. Without one, it returns
    /// them all. Representatives who are not members are listed apart. Whoever only works the door gets no times and no sheet.
    #[oai(path = "/meetings/:id/members", method = "get", operation_id = "listMeetingMembers")]
    async fn members(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// Words that must all occur in the label, the name or the e-mail address.
        q: Query<Option<String>>,
        /// `csv` returns the attendance sheet. Default: `json`.
        format: Query<Option<MembersFormat>>,
        /// `false` leaves out all steps and their times, which match the ledger's and so give each member's pseudonym. `status`
        /// then says who attended at any time. Keep only such a list after an erasure. Default: `true`.
        times: Query<Option<bool>>,
    ) -> Result<MembersResponse, Problem> {
        let search = q.as_deref().filter(|search| !search.trim().is_empty());
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let is_sheet = format.0 == Some(MembersFormat::Csv);
        if is_sheet && !self.0.access.runs(&caller, meeting.id()).await? {
            return Err(outside_duty(HelperDuty::Door));
        }
        let list = self.attendance_list(&caller, &meeting, search, times.0).await?;
        Ok(MembersResponse::Listed(if is_sheet {
            MembersContent::Csv(self.as_sheet(&meeting, list).await?)
        } else {
            MembersContent::Json(Json(list))
        }))
    }

    /// Download the attendance sheet
    ///
    /// For those who run the meeting. Lists all members and representatives, as `members?format=csv` does.
    #[oai(path = "/meetings/:id/attendance.csv", method = "get", operation_id = "getAttendanceSheet")]
    async fn attendance_sheet(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// `false` leaves out all steps and their times, as in the list of members. Default: `true`.
        times: Query<Option<bool>>,
    ) -> Result<SheetResponse, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let list = self.attendance_list(&caller, &meeting, None, times.0).await?;
        Ok(SheetResponse::Made(SheetContent::Csv(self.as_sheet(&meeting, list).await?)))
    }

    /// Check a member in
    ///
    /// For those who run the meeting or work its door, while it is open. The member need not have used their link. A representative
    /// is checked in the same way. It is safe to repeat.
    #[oai(path = "/meetings/:id/check-in", method = "post", operation_id = "checkIn")]
    async fn check_in(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<DoorRequest>,
    ) -> Result<Json<MeetingMember>, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let mut person = self.0.door.pass(&meeting, body.0, AttendanceChange::Arrive).await?;
        self.hide_times_from_door(&caller, &meeting, slice::from_mut(&mut person)).await?;
        Ok(Json(person))
    }

    /// Check a member out
    ///
    /// For those who run the meeting or work its door, while it is open. The member stays entitled in a vote that is already called.
    /// It is safe to repeat.
    #[oai(path = "/meetings/:id/check-out", method = "post", operation_id = "checkOut")]
    async fn check_out(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<DoorRequest>,
    ) -> Result<Json<MeetingMember>, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let mut person = self.0.door.pass(&meeting, body.0, AttendanceChange::Leave).await?;
        self.hide_times_from_door(&caller, &meeting, slice::from_mut(&mut person)).await?;
        Ok(Json(person))
    }

    /// List proxies
    ///
    /// For those who run the meeting or election, and for the door. Lists the members who have granted a proxy, sorted by name, and
    /// warns of proxies under which nobody will vote.
    #[oai(path = "/elections/:id/proxies", method = "get", operation_id = "listProxies")]
    async fn proxies(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<MeetingMembers>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let election = self.0.ledgers.meeting_of(&election);
        let mut members = self.0.door.grantors(&election).await?;
        self.hide_times_from_door(&caller, &election, &mut members).await?;
        if members.len() > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        let mut list = listed(members);
        list.warnings = self.0.door.all_warnings(&election).await?;
        Ok(Json(list))
    }

    /// Record a written proxy
    ///
    /// For those who run the meeting or election, from its announcement until it closes. The proxy replaces the member's earlier
    /// one. Without a `holder`, that one is revoked. Ballots that its holder has already cast stay. While a holder has yet to
    /// cast the member's ballot in a called vote, a new holder is refused with 409 `proxy_in_use`. Holders are told by mail. It
    /// is safe to repeat. Whoever only works the door may do this too.
    #[oai(path = "/elections/:id/proxies", method = "post", operation_id = "setProxy")]
    async fn set_proxy(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewProxy>) -> Result<Json<MeetingMember>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let election = self.0.ledgers.meeting_of(&election);
        election.terms().proxies().ok_or(Code::NoProxies)?;
        let mut member = self.0.door.set_proxy(&election, body.0).await?;
        self.hide_times_from_door(&caller, &election, slice::from_mut(&mut member)).await?;
        Ok(Json(member))
    }

    /// Get a member's standing
    ///
    /// For those on the roll of a meeting or of an election with proxies, and for representatives. Says whether they are checked
    /// in, whose proxies they hold, and which ballots they may cast now.
    #[oai(path = "/elections/:id/me", method = "get", operation_id = "getStanding")]
    async fn standing(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Standing>, Problem> {
        let (election, person) = self.participant(headers, &id).await?;
        Ok(Json(self.0.door.standing(election.id(), &person).await?))
    }

    /// Find a holder for one's proxy
    ///
    /// For those on the roll of a meeting or election with proxies. Returns at most ten other people. Without `q`, these are the
    /// chair, if they take proxies, and the outsiders whom the caller has named.
    #[oai(path = "/elections/:id/holders", method = "get", operation_id = "listHolders")]
    async fn holders(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// At least two letters of a name, a name with its distinction as in `Kim Lund (17)`, or a member's whole address or number.
        q: Query<Option<String>>,
    ) -> Result<Json<Holders>, Problem> {
        let (election, member) = self.participant(headers, &id).await?;
        election.terms().proxies().ok_or(Code::NoProxies)?;
        let members = self.0.door.holders(&election, &member, q.as_deref()).await?;
        Ok(Json(Fields::<Holders> { members }.build()))
    }

    /// Name somebody who is not a member as one's holder
    ///
    /// For the members of a meeting whose rules have `outside_holders`. No other member can find or choose this person. Grant
    /// them the proxy next: only then are they mailed their link. A member can name three people, and the same name and address
    /// again add nobody.
    #[oai(path = "/elections/:id/me/representatives", method = "post", operation_id = "nameRepresentative")]
    async fn name_outsider(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewRepresentative>,
    ) -> Result<NamedResponse, Problem> {
        let (meeting, member) = self.participant(headers, &id).await?;
        Ok(NamedResponse::Named(Json(self.0.door.name_outsider(&meeting, &member, &body.0).await?)))
    }

    /// Decline a proxy
    ///
    /// For its holder. The office records the revocation, and the member is told. Ballots that the holder has cast stay. In a
    /// called vote, only the member can then cast theirs. It is safe to repeat.
    #[oai(path = "/elections/:id/me/proxies/:number/decline", method = "post", operation_id = "declineProxy")]
    async fn decline(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<Standing>, Problem> {
        let (election, holder) = self.participant(headers, &id).await?;
        self.0.door.decline(election.id(), &holder, number.0).await?;
        Ok(Json(self.0.door.standing(election.id(), &holder).await?))
    }

    /// Check in or out, or grant or revoke a proxy
    ///
    /// For those on the roll of a meeting, or of an election with proxies. The step is signed with the member's certified key.
    /// A representative can only check in and out. It is safe to repeat. After 409 `step_sequence`, get the standing and sign the
    /// step again.
    #[oai(path = "/elections/:id/attendance", method = "post", operation_id = "takeAttendanceStep")]
    async fn step(&self, headers: &HeaderMap, id: Path<String>, body: Json<SignedStep>) -> Result<Json<Standing>, Problem> {
        let (election, person) = self.participant(headers, &id).await?;
        let step = parse_step(self.0.rolls.pseudonym(election.id(), &person.label())?, &body)?;
        self.0.door.take_signed(&election, &person, step).await?;
        Ok(Json(self.0.door.standing(election.id(), &person).await?))
    }
}

impl AttendanceApi {
    /// The times of a member's steps lead to their pseudonym, and so to their votes by name. Working the door needs none.
    async fn hide_times_from_door(
        &self,
        caller: &Caller,
        meeting: &ElectionState,
        people: &mut [MeetingMember],
    ) -> Result<(), Problem> {
        if self.0.access.runs(caller, meeting.id()).await? {
            return Ok(());
        }
        for person in people {
            hide_times(person);
        }
        Ok(())
    }

    /// Returns those of a meeting's members and representatives whom `search` finds.
    async fn attendance_list(
        &self,
        caller: &Caller,
        meeting: &Arc<ElectionState>,
        search: Option<&str>,
        times: Option<bool>,
    ) -> Result<MeetingMembers, Problem> {
        let limit = match search {
            Some(_) => MAX_UNCONFIRMED_VOTERS,
            None => usize::try_from(self.0.rolls.len(meeting.id()).await?).map_err(Problem::internal)?.max(1),
        };
        if limit > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        let mut list = listed(self.0.door.members(meeting, search, limit).await?);
        list.representatives = self.0.door.representatives(meeting, search).await?;
        self.hide_times_from_door(caller, meeting, &mut list.members).await?;
        self.hide_times_from_door(caller, meeting, &mut list.representatives).await?;
        if times == Some(false) {
            (list.members, list.representatives) = (without_times(list.members), without_times(list.representatives));
        }
        Ok(list)
    }

    async fn as_sheet(&self, meeting: &Arc<ElectionState>, mut list: MeetingMembers) -> Result<PlainText<String>, Problem> {
        list.members.append(&mut list.representatives);
        let by_sitting = self.0.door.by_sitting(meeting, &list.members).await?;
        Ok(PlainText(sheet(list.members, &by_sitting, self.0.rolls.units(meeting).await.scale())))
    }

    /// Returns the meeting or the election with proxies, and the member or representative who calls.
    async fn participant(&self, headers: &HeaderMap, id: &str) -> Result<(Arc<ElectionState>, Participant), Problem> {
        let account = self.0.access.signed_in(headers).await?.account;
        let election = self.0.ledgers.meeting_of(&self.0.ledgers.election(id, false)?);
        if !election.terms().have_attendance() {
            return Err(Code::NoProxies.into());
        }
        let (_, person) = participant_in(&self.0, &election, account).await?;
        Ok((election, person))
    }
}

/// Returns the member or representative behind an account, with their pseudonym.
pub(super) async fn participant_in(
    state: &GatewayState,
    election: &ElectionState,
    mut account: Account,
) -> Result<(Pseudonym, Participant), Problem> {
    state.access.identify(&mut account, election).await?;
    let pseudonym = state.access.pseudonym_of(&account, election.id()).ok_or(Code::NotOnRoll)?;
    let person = state.door.caller(election, &pseudonym, account.label_in(election.id())).await?;
    Ok((pseudonym, person))
}

fn listed(members: Vec<MeetingMember>) -> MeetingMembers {
    let list = Fields::<MeetingMembers> { members, representatives: Vec::new(), warnings: Vec::new() };
    list.build()
}

fn parse_step(member: Pseudonym, step: &SignedStep) -> Result<AttendanceStep, Problem> {
    let invalid = |detail: &str| Problem::new(Code::InvalidRequest, detail);
    let change = match (step.change, &step.holder) {
        (StepChange::Grant, Some(holder)) => {
            AttendanceChange::Grant { holder: holder.parse().map_err(|_| invalid("`holder` is not a pseudonym"))? }
        }
        (StepChange::Grant, None) => return Err(invalid("a grant needs a `holder`")),
        (_, Some(_)) => return Err(invalid("only a grant has a `holder`")),
        (StepChange::Arrive, None) => AttendanceChange::Arrive,
        (StepChange::Leave, None) => AttendanceChange::Leave,
        (StepChange::Revoke, None) => AttendanceChange::Revoke,
    };
    let signature = HEXLOWER.decode(step.signature.as_bytes()).ok().and_then(|bytes| bytes.try_into().ok());
    let signature = Signature(signature.ok_or_else(|| invalid("`signature` is not 128 hexadecimal digits"))?);
    Ok(AttendanceStep { member, sequence: step.sequence, change, signed: Some((parse_key(&step.key)?, signature)) })
}
