//! Routes for a meeting's notice and agenda, its amendments, its decisions without ballots, and adjournments.

use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use serde::Serialize;
use tracing::warn;
use voting_api::full::MeetingVote;
use voting_core::ids::{ElectionId, ItemId};
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;

use super::agenda::check_confirmed;
use super::meetings::{MeetingResponse, MeetingsApi};
use super::models::{
    AgendaItem, AgendaOrder, AmendmentBallot, AmendmentModel, DecisionModel, MeetingNotice, NewAdjournment, NewAmendment,
    NewDecision, NewFloor, NewTopic, NoticeChange, Retraction,
};
use super::run_off::amendment_title;
use crate::access::as_meeting;
use crate::idempotency::Key;
use crate::state::GatewayState;

pub(crate) struct ProceedingsApi(pub(super) GatewayState);

/// A topic was added.
#[derive(ApiResponse)]
enum TopicResponse {
    /// It is on the agenda.
    #[oai(status = 201)]
    Created(Json<AgendaItem>),
}

/// An amendment was moved.
#[derive(ApiResponse)]
enum AmendmentResponse {
    /// It is before the meeting.
    #[oai(status = 201)]
    Created(Json<AmendmentModel>),
}

/// A decision was recorded.
#[derive(ApiResponse)]
enum DecisionResponse {
    /// It is on the ledger.
    #[oai(status = 201)]
    Created(Json<DecisionModel>),
}

#[OpenApi]
impl ProceedingsApi {
    /// Get a meeting's notice
    ///
    /// For everybody who may see the meeting. It has the time, the place, and the agenda with all wordings, candidates and papers.
    #[oai(path = "/meetings/:id/notice", method = "get", operation_id = "getMeetingNotice")]
    async fn notice(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<MeetingNotice>, Problem> {
        let caller = self.0.access.caller(headers).await?;
        let meeting = as_meeting(self.0.access.election_for(caller.as_ref(), &id).await?)?;
        self.0.meetings.notice(meeting.id()).map(Json)
    }

    /// Change a meeting's time or place
    ///
    /// For those who run the meeting, until it opens. Members who have been invited get a mail, unless `tell_members` is false.
    /// Links, proxies and early ballots stay valid. `GET /elections/{id}` keeps the time that was first announced, which is signed.
    #[oai(path = "/meetings/:id/notice", method = "put", operation_id = "changeMeetingNotice")]
    async fn change_notice(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NoticeChange>,
    ) -> Result<MeetingResponse, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        if meeting.was_announced() {
            check_confirmed(&caller, &meeting)?;
        }
        self.0.meetings.change_notice(meeting.id(), &body.0).await?;
        self.tell_members(meeting.id(), body.tell_members).await;
        self.show(meeting.id()).await
    }

    /// Add a topic
    ///
    /// For those who run the meeting, until it closes. A topic is an item that is no vote, such as a report. It goes to the end of
    /// the agenda.
    #[oai(path = "/meetings/:id/topics", method = "post", operation_id = "addTopic")]
    async fn add_topic(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewTopic>) -> Result<TopicResponse, Problem> {
        let (meeting, id) = self.with_new_id(headers, &id, &body.0).await?;
        let item = self.0.meetings.add_topic(meeting, id, &body.0).await?;
        note_about(&format!("item {id}"));
        Ok(TopicResponse::Created(Json(item)))
    }

    /// Replace a topic
    ///
    /// For those who run the meeting, unless the topic is decided. It keeps its id and its place. If its title or its text changes
    /// once the meeting has opened, it counts as from the floor.
    #[oai(path = "/meetings/:id/topics/:item", method = "put", operation_id = "replaceTopic")]
    async fn replace_topic(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        item: Path<String>,
        body: Json<NewTopic>,
    ) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.replace_topic(meeting, &item, &body.0).await?;
        self.show(meeting).await
    }

    /// Remove a topic
    ///
    /// For those who run the meeting, until the topic is taken up. The API hides it, but it remains on the ledger.
    #[oai(path = "/meetings/:id/topics/:item", method = "delete", operation_id = "removeTopic")]
    async fn remove_topic(&self, headers: &HeaderMap, id: Path<String>, item: Path<String>) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.remove_topic(meeting, &item).await?;
        self.show(meeting).await
    }

    /// Order the agenda
    ///
    /// For those who run the meeting, until it closes. Items that are added later go to the end.
    #[oai(path = "/meetings/:id/agenda", method = "put", operation_id = "orderAgenda")]
    async fn order(&self, headers: &HeaderMap, id: Path<String>, body: Json<AgendaOrder>) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.order_agenda(meeting, &body.0).await?;
        self.show(meeting).await
    }

    /// Take up an item
    ///
    /// For those who run the meeting, during a sitting. Phones and the projector show the item as the meeting's `floor`. Calling a
    /// vote or moving an amendment needs no such step.
    #[oai(path = "/meetings/:id/floor", method = "put", operation_id = "setFloor")]
    async fn set_floor(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewFloor>) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.set_floor(meeting, body.item.as_deref()).await?;
        self.show(meeting).await
    }

    /// Move an amendment
    ///
    /// For those who run the meeting, during a sitting. The motion must not have been called. It has one pending amendment at a
    /// time, and cannot be put or decided meanwhile. Decide the amendment by a ballot or with a decision, or withdraw it.
    #[oai(path = "/meetings/:id/amendments", method = "post", operation_id = "moveAmendment")]
    async fn amend(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewAmendment>) -> Result<AmendmentResponse, Problem> {
        let (meeting, id) = self.with_new_id(headers, &id, &body.0).await?;
        let amendment = self.0.meetings.move_amendment(meeting, id, &body.0).await?;
        note_about(&format!("amendment {}", amendment.id));
        Ok(AmendmentResponse::Created(Json(amendment)))
    }

    /// Call a vote on an amendment
    ///
    /// For those who run the meeting. Those who may vote on the motion vote on it, and it needs more than half of the votes cast.
    /// The vote is closed like any other. If it is cancelled, this calls another.
    #[oai(path = "/meetings/:id/amendments/:item/open", method = "post", operation_id = "openAmendmentVote")]
    async fn open_amendment_vote(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        item: Path<String>,
        body: Json<AmendmentBallot>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let language = self.0.mail.current().await?.language();
        let title = |motion: &str, number: usize| amendment_title(motion, number, language);
        let id = self.0.meetings.open_amendment_vote(&meeting, &item, body.0, title).await?;
        note_about(&format!("vote {id}"));
        self.0.meetings.vote(id).map(Json)
    }

    /// Withdraw an amendment
    ///
    /// For those who run the meeting, until the amendment is voted on or decided. It stays in the record.
    #[oai(path = "/meetings/:id/amendments/:item/withdraw", method = "post", operation_id = "withdrawAmendment")]
    async fn withdraw(&self, headers: &HeaderMap, id: Path<String>, item: Path<String>) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.withdraw_amendment(meeting, &item).await?;
        self.show(meeting).await
    }

    /// Record a decision without ballots
    ///
    /// For those who run the meeting, during a sitting. It needs the quorum, and no vote in progress. The ledger records it as the
    /// chair's word. If the same decision stands already, the response is that one.
    ///
    /// A casting vote on a ballot needs one of the agenda's `ties`. It changes no count: the vote's result lists it as
    /// `casting_votes`. If the figures are held, the outcome must have been announced, and the casting vote shows that they are tied.
    #[oai(path = "/meetings/:id/decisions", method = "post", operation_id = "recordDecision")]
    async fn decide(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewDecision>) -> Result<DecisionResponse, Problem> {
        let (meeting, id) = self.with_new_id(headers, &id, &body.0).await?;
        let decision = self.0.meetings.decide(meeting, id, &body.0).await?;
        if let Ok(vote) = decision.subject.parse() {
            self.0.mail.tell_of_set_aside(vote).await;
        }
        note_about(&format!("decision {}", decision.number));
        Ok(DecisionResponse::Created(Json(decision)))
    }

    /// Take back a decision
    ///
    /// For those who run the meeting, until it closes. The decision and the reason stay in the record, and the item can be dealt with
    /// again. Early ballots that were set aside stay so. A decision on an amendment is final once its motion has been put.
    #[oai(path = "/meetings/:id/decisions/:number/retract", method = "post", operation_id = "retractDecision")]
    async fn retract(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<Retraction>,
    ) -> Result<MeetingResponse, Problem> {
        let meeting = self.chaired(headers, &id).await?;
        self.0.meetings.retract(meeting, number.0, &body.reason).await?;
        self.show(meeting).await
    }

    /// Adjourn a meeting
    ///
    /// For those who run the meeting, when no vote is in progress. Everybody is checked out. Links, proxies and early ballots stay
    /// valid, and `POST /meetings/{id}/open` resumes the meeting. Until then, this route moves its date. Members who have been
    /// invited get a mail, unless `tell_members` is false.
    #[oai(path = "/meetings/:id/adjourn", method = "post", operation_id = "adjournMeeting")]
    async fn adjourn(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewAdjournment>) -> Result<MeetingResponse, Problem> {
        let meeting = as_meeting(self.0.access.require_confirmed_manager(headers, &id).await?.1)?.id();
        self.0.meetings.adjourn(meeting, &body.0).await?;
        self.tell_members(meeting, body.tell_members).await;
        self.show(meeting).await
    }
}

impl ProceedingsApi {
    /// Returns the id of a meeting that the caller runs. It asks for no second factor: opening the meeting took one, and before that
    /// these routes only edit the agenda.
    async fn chaired(&self, headers: &HeaderMap, id: &str) -> Result<ElectionId, Problem> {
        Ok(self.0.access.require_meeting_manager(headers, id).await?.1.id())
    }

    /// Like [`Self::chaired`], with the id for what the request adds to the meeting.
    async fn with_new_id(
        &self,
        headers: &HeaderMap,
        id: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<(ElectionId, ItemId), Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, id).await?;
        Ok((meeting.id(), self.0.access.new_item_id(&caller, Key::of(headers)?.as_ref(), meeting.id(), body)?))
    }

    /// The change is on the ledger by now, so a failure to mail must not make it look undone. Repeating the request tries again.
    async fn tell_members(&self, meeting: ElectionId, is_wanted: Option<bool>) {
        if is_wanted.unwrap_or(true)
            && let Err(problem) = self.0.mail.tell_of_new_time_or_place(meeting).await
        {
            warn!(%meeting, ?problem, "the members were not told of the new time or place");
        }
    }

    async fn show(&self, id: ElectionId) -> Result<MeetingResponse, Problem> {
        MeetingsApi(self.0.clone()).show(id).await
    }
}
