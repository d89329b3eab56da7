//! Routes that set up, run and follow meetings.

use std::collections::BTreeSet;

use poem::Request;
use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::types::ToJSON as _;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::full::{Fields, Meeting, MeetingList, NewElection, NewMeeting};
use voting_core::election::Charter;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::limits::MAX_MEETING_WAIT;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::visibility::is_visible;
use voting_gateway_meetings::meetings::{Interest, QuestionForm, declared_beside, needs_proceedings, with_audiences};
use voting_gateway_rolls::roll::AudienceBuilder;

use super::called_vote;
use super::elections::ElectionsApi;
use super::meeting_json::{GZIP, MeetingJson};
use super::models::{SecrecyRule, TimingRule};
use super::own_rules::Venue;
use super::paging::{Paging, chronological};
use super::sealing::name_partner;
use crate::access::as_meeting;
use crate::accounts::Role;
use crate::backup::announced::await_backup;
use crate::content_coding::accepts;
use crate::idempotency::Key;
use crate::server::slots::Seat;
use crate::state::GatewayState;

pub(crate) struct MeetingsApi(pub(super) GatewayState);

/// A meeting was set up.
#[derive(ApiResponse)]
enum CreateResponse {
    /// Set up, as a draft.
    #[oai(status = 201)]
    Created(MeetingJson),
}

/// A meeting.
#[derive(ApiResponse)]
pub(super) enum MeetingResponse {
    /// The meeting as it is now.
    #[oai(status = 200)]
    Ok(MeetingJson),
}

#[OpenApi]
impl MeetingsApi {
    /// List meetings
    ///
    /// Lists every announced meeting that the caller may see. Organisers also see their own drafts, and administrators see all drafts.
    #[oai(path = "/meetings", method = "get", operation_id = "listMeetings")]
    async fn list(
        &self,
        headers: &HeaderMap,
        /// The `next` of the page before.
        after: Query<Option<String>>,
        /// The most meetings on a page, up to 1,000. Without this and `after`, the response has them all.
        limit: Query<Option<usize>>,
    ) -> Result<Json<MeetingList>, Problem> {
        let paging = Paging::or_all(after.as_deref(), limit.0)?;
        let caller = self.0.access.caller(headers).await?;
        let run = self.0.access.run_by(caller.as_ref()).await?;
        let (state, mut shown) = (self.0.ledgers.chains().snapshot(), BTreeSet::new());
        let visible: Vec<_> = state.elections().filter(|one| one.is_meeting() && is_visible(one, run.has(one.id()))).collect();
        for meeting in visible {
            if run.has(meeting.id()) || self.0.access.admits(caller.as_ref(), meeting).await? {
                shown.insert(meeting.id());
            }
        }
        let (mut meetings, next) = paging.cut(self.0.meetings.list(|meeting| shown.contains(&meeting.id())), |meeting| {
            let start = meeting.opened_at.as_ref().or(meeting.starts_at.as_ref()).and_then(|time| time.parse().ok());
            chronological(start.unwrap_or(Timestamp::MAX), &meeting.title, &meeting.id)
        });
        for model in &mut meetings {
            let meeting = self.0.meetings.current(model.id.parse().map_err(Problem::internal)?)?;
            model.units = self.0.rolls.units(&meeting).await;
        }
        Ok(Json(Fields::<MeetingList> { meetings, next }.build()))
    }

    /// Create a meeting
    ///
    /// For organisers and administrators. It starts as a draft. Its roll, links, mail, helpers and trustees are managed like an
    /// election's, under `/elections/{id}`. So is deleting its draft, or cancelling it.
    #[oai(path = "/meetings", method = "post", operation_id = "createMeeting")]
    async fn create(&self, headers: &HeaderMap, body: Json<NewMeeting>) -> Result<CreateResponse, Problem> {
        let caller = self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        let (mut new, chain) = (body.0, self.0.monitor.least_busy_chain());
        name_partner(&self.0, new.partner, &mut new.secrecy, &mut new.trustees).await?;
        let audiences = declared_beside(Vec::new(), new.audiences.as_deref().unwrap_or_default())?;
        let (place, rules) = (new.place.as_deref(), new.rules);
        let check = |id| self.charter(id, &new, None).and_then(|_| needs_proceedings(place, rules)).map(drop);
        let id = match Key::of(headers)? {
            Some(key) => self.0.access.id_for_key(&caller, &key, &new, chain, check).await?,
            None => self.0.rolls.keyring().new_id(chain)?,
        };
        if self.0.ledgers.chains().election(id).is_none() {
            let charter = with_audiences(self.charter(id, &new, None)?, &audiences);
            charter.check()?;
            self.0.meetings.check_place_and_rules(id, place, rules).await?;
            self.0.access.set_organiser(id, &caller).await?;
            if new.members_only == Some(true) {
                self.0.access.hide_new(id).await?;
            }
            self.0.elections.create(charter, &audiences).await?;
        }
        // The draft may have been deleted since the first attempt.
        self.0.access.election_for(Some(&caller), &id.to_string()).await?;
        self.0.meetings.complete_draft(id, place, rules).await?;
        Ok(CreateResponse::Created(self.json(id).await?))
    }

    /// Get a meeting, or wait for it to change
    ///
    /// An announced meeting is public, unless it is for members only. With `after`, the request waits up to 25 s for a later change to the meeting's phase, its
    /// notice, its agenda or its votes' phases, and then returns the meeting either way. A whole hall may do so from one address.
    #[oai(path = "/meetings/:id", method = "get", operation_id = "getMeeting")]
    async fn get(
        &self,
        request: &Request,
        id: Path<String>,
        /// The `height` of the last response.
        after: Query<Option<u64>>,
        /// Whether a change of attendance or turnout also ends the wait, after a quarter of a second at the earliest.
        turnout: Query<Option<bool>>,
        /// Whether a member or a representative also gets `question`, if a vote is being held that was called later than `after`.
        /// It saves them all other requests before they can see and verify that vote. Without it in the response, make those.
        question: Query<Option<bool>>,
        /// Whether `question` has what it takes to verify the vote, as it does by default. If not, its `proof` is empty, and it has
        /// no `charter`.
        proof: Query<Option<bool>>,
    ) -> Result<MeetingResponse, Problem> {
        // A hall keeps thousands of these futures, so what comes before and after the wait is boxed.
        let id = Box::pin(self.admit(request, &id)).await?;
        if let Some(after) = after.0 {
            let interest = if turnout.unwrap_or(false) { Interest::Turnout } else { Interest::Agenda };
            tokio::select! {
                biased;
                changed = self.0.meetings.feeds.changed(id, after, interest) => changed?,
                () = tokio::time::sleep(MAX_MEETING_WAIT) => {}
                () = self.0.live.stopping() => {}
                // A phone that is locked and unlocked asks again, and must not leave a request behind each time.
                () = Seat::abandoned(request.extensions().get()) => {}
            }
        }
        let mut json = if question.unwrap_or(false) {
            let form = if proof.unwrap_or(true) { QuestionForm::Proven } else { QuestionForm::Lean };
            Box::pin(self.json_with_question(request.headers(), id, after.0, form)).await?
        } else {
            Box::pin(self.json(id)).await?
        };
        json.is_compressed = accepts(request.headers(), GZIP);
        Ok(MeetingResponse::Ok(json))
    }

    /// Replace a meeting's draft
    ///
    /// For those who run the meeting, until it is announced. Its roll and its agenda stay.
    #[oai(path = "/meetings/:id", method = "put", operation_id = "replaceMeeting")]
    async fn replace(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewMeeting>) -> Result<MeetingResponse, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let mut body = body.0;
        name_partner(&self.0, body.partner, &mut body.secrecy, &mut body.trustees).await?;
        let charter = self.charter(meeting.id(), &body, Some(&meeting))?;
        let audiences = match &body.audiences {
            Some(declared) => self.0.meetings.declaring(&meeting, declared).await?,
            None => self.0.meetings.audiences_beside(&meeting, &[], None).await?,
        };
        let (place, rules) = (body.place.as_deref(), body.rules);
        self.0.meetings.check_place_and_rules(meeting.id(), place, rules).await?;
        self.0.meetings.replace_draft(&meeting, charter, &audiences).await?;
        self.0.meetings.set_place_and_rules(meeting.id(), place, rules).await?;
        if let Some(is_members_only) = body.members_only {
            self.0.access.set_members_only(&meeting, is_members_only).await?;
        }
        self.show(meeting.id()).await
    }

    /// Announce a meeting
    ///
    /// For those who run the meeting. Fixes its rules and its roll. Links then work, proxies can be granted, and votes can be opened
    /// ahead. If it has trustees, the first call starts their key ceremony, and a second call after it announces the meeting.
    /// With a partner, one call does both, as when publishing an election.
    ///
    /// In a network, the call waits up to ten seconds for a backup. Without one, `GET /elections/{id}` has `lacks_backup`.
    #[oai(path = "/meetings/:id/announce", method = "post", operation_id = "announceMeeting")]
    async fn announce(&self, headers: &HeaderMap, id: Path<String>) -> Result<MeetingResponse, Problem> {
        let id = self.confirmed(headers, &id).await?;
        self.0.meetings.announce(id).await?;
        await_backup(&self.0, id).await;
        self.show(id).await
    }

    /// Open a meeting
    ///
    /// For those who run the meeting. Members can then check in, and votes can be called. A draft is announced first. An
    /// adjourned meeting is resumed.
    #[oai(path = "/meetings/:id/open", method = "post", operation_id = "openMeeting")]
    async fn open(&self, headers: &HeaderMap, id: Path<String>) -> Result<MeetingResponse, Problem> {
        let id = self.confirmed(headers, &id).await?;
        let was_announced = self.0.meetings.current(id)?.was_announced();
        self.0.meetings.open(id).await?;
        if !was_announced {
            await_backup(&self.0, id).await;
        }
        self.show(id).await
    }

    /// Close a meeting
    ///
    /// For those who run the meeting, when no vote is in progress, and also while it is adjourned. Cancels the votes that
    /// were never called, even if they have ballots from ahead of the meeting. The meeting is published as soon as its last vote is.
    /// While the figures of a vote are held, it stays closed.
    #[oai(path = "/meetings/:id/close", method = "post", operation_id = "closeMeeting")]
    async fn close(&self, headers: &HeaderMap, id: Path<String>) -> Result<MeetingResponse, Problem> {
        let id = self.confirmed(headers, &id).await?;
        self.0.meetings.close(id).await?;
        self.show(id).await
    }
}

impl MeetingsApi {
    async fn confirmed(&self, headers: &HeaderMap, id: &str) -> Result<ElectionId, Problem> {
        Ok(as_meeting(self.0.access.require_confirmed_manager(headers, id).await?.1)?.id())
    }

    pub(super) async fn show(&self, id: ElectionId) -> Result<MeetingResponse, Problem> {
        Ok(MeetingResponse::Ok(self.json(id).await?))
    }

    async fn json(&self, id: ElectionId) -> Result<MeetingJson, Problem> {
        let meeting = self.0.meetings.current(id)?;
        let units = self.0.rolls.units(&meeting).await;
        let view = self.0.meetings.feeds.view(id)?;
        Ok(MeetingJson { meeting: view.json(units, Meeting::to_json_string), question: None, is_compressed: false })
    }

    /// Adds the question, if its vote was called after the height `seen`.
    async fn json_with_question(
        &self,
        headers: &HeaderMap,
        id: ElectionId,
        seen: Option<u64>,
        form: QuestionForm,
    ) -> Result<MeetingJson, Problem> {
        let (view, meeting) = (self.0.meetings.feeds.view(id)?, self.0.meetings.current(id)?);
        let units = self.0.rolls.units(&meeting).await;
        let question = match view.called_after(seen) {
            Some(vote) => called_vote::pieces(&self.0, headers, &meeting, vote, units, form).await,
            None => None,
        };
        Ok(MeetingJson { meeting: view.json(units, Meeting::to_json_string), question, is_compressed: false })
    }

    /// Lets a caller follow a meeting. It returns only the id, because a request that waits must not keep an old state in memory.
    async fn admit(&self, request: &Request, id: &str) -> Result<ElectionId, Problem> {
        // Only a draft needs a session.
        let meeting = match self.0.ledgers.election(id, false) {
            Ok(public) => public,
            Err(_) => self.0.access.election_for(self.0.access.caller(request.headers()).await?.as_ref(), id).await?,
        };
        let meeting = as_meeting(meeting)?;
        if let Some(seat) = request.extensions().get::<Seat>().filter(|_| !meeting.phase().is_finished()) {
            seat.move_to_hall();
        }
        Ok(meeting.id())
    }

    fn charter(&self, id: ElectionId, new: &NewMeeting, before: Option<&ElectionState>) -> Result<Charter, Problem> {
        let NewMeeting { title, description, starts_at, quorum, proxies, trustees, secrecy, .. } = new.clone();
        if let Some(Err(error)) = starts_at.as_deref().map(str::parse::<Timestamp>) {
            return Err(Problem::invalid_field("starts_at", error));
        }
        let quorum = quorum.unwrap_or_default().quorum();
        let quorum = quorum.map_err(|error| Problem::invalid_at("quorum", error.to_string()).translated("reason-quorum", &[]))?;
        let mut new = NewElection::default();
        new.title = title;
        new.description = description;
        new.start_date = starts_at.unwrap_or_default();
        // An election needs a contest. `into_meeting` replaces it.
        new.candidates = Some(vec!["Present".to_owned()]);
        new.timing = Some(TimingRule::Officer);
        // The office's trustees would have to be in the hall for every secret vote, so they are not the default here.
        new.secrecy = secrecy.or_else(|| trustees.is_none().then_some(SecrecyRule::Secret));
        new.sealing = trustees;
        new.proxies = proxies;
        let charter =
            ElectionsApi(self.0.clone()).requested_charter(id, new, before, AudienceBuilder::new(&[]), Venue::Election)?.0;
        let charter = charter.into_meeting(quorum);
        charter.check()?;
        Ok(charter)
    }
}
