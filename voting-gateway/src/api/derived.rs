//! Routes that show what a new vote would take from an old one, without setting it up.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::full::{ElectionTemplate, NextVote, VoteDifferences};

use super::agenda::AgendaApi;
use super::elections::refuse_in_meetings;
use super::meetings::as_meeting;
use super::models::{RepeatVote, RunOffKeep};
use super::run_off::{amendment_title, next_title};
use crate::problem::Problem;
use crate::state::GatewayState;

pub(crate) struct DerivedApi(pub(super) GatewayState);

#[OpenApi]
impl DerivedApi {
    /// Get an election as a template
    ///
    /// For those who run the election, in any phase and after its erasure too. Returns its texts and questions for a new election:
    /// corrected, and without withdrawn candidates. Each post for which nominations were called has its seats again, and waits for new
    /// nominees, even if it left the ballot as vacant or unopposed. `differences` lists all of this. A program token gets no
    /// `audiences`.
    #[oai(path = "/elections/:id/template", method = "get", operation_id = "getTemplate")]
    async fn template(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ElectionTemplate>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_in_meetings(&election, "copy the meeting with `POST /meetings/{id}/copy`")?;
        let mut template = self.0.elections.template(&election).await?;
        // Audiences may name voters, and this route needs no scope for rolls.
        if caller.is_program() {
            template.audiences.clear();
        }
        Ok(Json(template))
    }

    /// See how the next vote would differ
    ///
    /// For those who run the meeting. Compares a vote with the one that a step would call at once, and changes nothing.
    #[oai(path = "/meetings/:id/votes/:vote/differences", method = "get", operation_id = "getVoteDifferences")]
    async fn differences(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        /// The step. Default: `repeat`.
        step: Query<Option<NextVote>>,
        /// For `repeat`, the candidates who stand again. Default: `all`.
        keep: Query<Option<RunOffKeep>>,
        /// For `repeat`, the index of the contest that needs a run-off.
        contest: Query<Option<u16>>,
    ) -> Result<Json<VoteDifferences>, Problem> {
        let meeting = as_meeting(self.0.access.require_manager(headers, &id).await?.1)?;
        let vote = AgendaApi(self.0.clone()).vote_of(&meeting, &vote)?;
        let language = self.0.mail.current().await?.language();
        let meetings = &self.0.meetings;
        let next = match step.0.unwrap_or_default() {
            NextVote::ByHead => Some(meetings.derive_by_head(&meeting, &vote)?),
            NextVote::Open => meetings.successor_of(meeting.id(), &vote)?,
            NextVote::Amendment => {
                let title = |motion: &str, number: usize| amendment_title(motion, number, language);
                Some(meetings.derive_pending_amendment(&meeting, vote.id(), title)?)
            }
            _ => {
                let request = RepeatVote { keep: keep.0.unwrap_or(RunOffKeep::All), contest: contest.0 };
                let title = |subject: &str| next_title(&vote.definition().title, subject, language);
                Some(meetings.derive_repeat(&meeting, &vote, request, title)?)
            }
        };
        let charter = next.as_ref().map_or_else(|| vote.charter(), |next| next.charter.clone());
        let mut found = VoteDifferences::default();
        found.differences = next.map(|next| next.differences.into_sentences()).unwrap_or_default();
        found.differences.extend(meetings.notes_before_call(&meeting, &charter));
        Ok(Json(found))
    }
}
