//! The route that lets members vote against a candidate who stands alone.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{ContestModel, MeetingVote, NewContest, NewVote};
use voting_core::election::Secrecy;
use voting_core::state::ElectionState;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_meetings::meetings::check_on_agenda;

use super::agenda::AgendaApi;
use super::models::ForAgainst;
use crate::state::GatewayState;

pub(crate) struct SoleCandidateApi(pub(super) GatewayState);

#[OpenApi]
impl SoleCandidateApi {
    /// Put a sole candidate as For or Against
    ///
    /// For those who run the meeting, until the vote is opened. Each question with one candidate for one seat becomes a motion, such
    /// as `Treasurer: Ada`, with the same majority, audience, text and documents. An announced item stays one, even during the
    /// session. A vote that has a motion and no sole candidate stays as it is, so it is safe to repeat.
    #[oai(path = "/meetings/:id/votes/:vote/for-against", method = "post", operation_id = "putForAgainst")]
    async fn for_against(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        body: Json<ForAgainst>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let agenda = AgendaApi(self.0.clone());
        let before = agenda.vote_of(&meeting, &vote)?;
        check_on_agenda(&before)?;
        let mut new = request_for(&before);
        if new.sole_candidate().is_some() {
            new.put_for_against(&body.0);
            let (meeting, charter) = agenda.replacement(meeting, before.id(), new).await?;
            self.0.meetings.recast_vote(&meeting, &before, charter).await?;
            note_about(&format!("vote {}", before.id()));
            self.0.meetings.vote(before.id()).map(Json)
        } else if new.contests.iter().any(|contest| contest.motion == Some(true)) {
            self.0.meetings.vote(before.id()).map(Json)
        } else {
            let id = if before.terms().have_bylaws() { "refusal-not-alone-or-rules" } else { "refusal-not-alone" };
            Err(Problem::worded(Code::OutOfOrder, id, &[]))
        }
    }
}

/// Returns the request that would set up this vote.
fn request_for(vote: &ElectionState) -> NewVote {
    let mut new = NewVote::default();
    new.title = Some(vote.definition().title.clone());
    new.contests = ContestModel::all(vote).iter().map(NewContest::from).collect();
    new.secret = Some(vote.definition().secrecy != Secrecy::Open);
    new.paper = vote.terms().paper().map(Into::into);
    new.revote = Some(vote.definition().revote.into());
    new
}
