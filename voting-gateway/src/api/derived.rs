//! Routes that show what a new vote would take from an old one, and that fill a vacancy.

use std::sync::Arc;

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{ElectionTemplate, Fields, NewVacancyElection, NextVote, Vacancies, VacancyElection, VoteDifferences};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::derive::quorums_of_heads;
use voting_gateway_elections::elections::vacancies::Post;

use super::agenda::AgendaApi;
use super::elections::refuse_in_meetings;
use super::models::{RepeatVote, RunOffKeep};
use super::run_off::{amendment_title, next_title};
use crate::idempotency::Key;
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

    /// List the posts and their vacant seats
    ///
    /// For those who run the election or meeting. Lists who holds each post after all run-offs, casting votes and by-elections,
    /// including posts that needed no vote. It is empty until the result is published, or the meeting is over. Seats that go to lists,
    /// and posts that await a further round, are left out. A run-off answers for its first round, a vote for its meeting, and a
    /// by-election for the post that it fills.
    #[oai(path = "/elections/:id/vacancies", method = "get", operation_id = "listVacancies")]
    async fn vacancies(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Vacancies>, Problem> {
        let (earlier, only) = self.with_all_posts(headers, &id).await?;
        let mut posts = Vec::new();
        for post in self.0.meetings.posts(&earlier).await? {
            if only.as_ref().is_none_or(|key| *key == post.key) {
                self.check_runs_all(headers, &post).await?;
                posts.push(post.model());
            }
        }
        Ok(Json(Fields::<Vacancies> { posts }.build()))
    }

    /// Fill a vacancy
    ///
    /// For those who run the election or meeting. Creates the draft of an election for a post's vacant seats, and for those of the
    /// winners who have `resigned`. It has no candidates yet, is opened by hand, and has the same team, voters and level of secrecy.
    /// Those who stay count towards the limits, and the open seats keep their names. Only this response has all `differences`.
    /// `resigned` must name everybody who has left so far. While the post has another election `under_way`, the request is refused
    /// with `wrong_phase`.
    #[oai(path = "/elections/:id/vacancies", method = "post", operation_id = "fillVacancy")]
    async fn fill_vacancy(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewVacancyElection>,
    ) -> Result<Json<VacancyElection>, Problem> {
        let (caller, _) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let (earlier, _) = self.with_all_posts(headers, &id).await?;
        let request = body.0;
        let post = self.0.meetings.post_with_key(&earlier, &request.post).await?;
        self.check_runs_all(headers, &post).await?;
        let derive =
            |id: ElectionId| self.0.elections.vacancy_charter(&post, &request.resigned, id, self.0.config.trustees.as_ref());
        let id = match Key::of(headers)? {
            Some(key) => {
                let choose = || -> Result<ElectionId, Problem> {
                    let (derived, _) = derive(post.next_id()?)?;
                    Ok(derived.charter.definition.id)
                };
                self.0.access.first_id_for_key(&caller, &key, &(earlier.id(), request.clone()), choose).await?
            }
            None => post.next_id()?,
        };
        let (mut derived, sources) = derive(id)?;
        // The draft would show the caller who votes in a round that another team has taken over.
        self.check_also_runs(headers, sources.roll.id()).await?;
        self.check_also_runs(headers, sources.groups.id()).await?;
        if self.0.ledgers.chains().election(id).is_none() {
            self.0.rolls.check_copyable(sources.roll.id()).await?;
            self.0.access.copy_team(earlier.id(), id).await?;
        }
        self.0.elections.create_for_vacancy(&earlier, &sources, &mut derived).await?;
        note_about(&format!("election {id}"));
        // The draft may have been deleted, or its team changed, since the first attempt.
        self.0.access.require_manager(headers, &id.to_string()).await?;
        let created = Fields::<VacancyElection> { id: id.to_string(), differences: derived.differences.into_sentences() };
        Ok(Json(created.build()))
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
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let vote = AgendaApi(self.0.clone()).vote_of(&meeting, &vote)?;
        let language = self.0.mail.current().await?.language();
        let meetings = &self.0.meetings;
        let step = step.0.unwrap_or_default();
        let next = match step {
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
        let mut differences = Vec::new();
        if let Some(next) = next {
            differences = next.differences.into_sentences();
            differences.extend(self.0.elections.unanswered_withdrawals(&[&*vote], &charter).await?);
        }
        differences.extend(meetings.notes_before_call(&meeting, &charter));
        if step == NextVote::Open && vote.phase() == Phase::Draft {
            differences.extend(quorums_of_heads(&charter));
        }
        differences.extend(Box::pin(self.0.nominations.nominee_warnings(&vote)).await);
        Ok(Json(Fields::<VoteDifferences> { differences }.build()))
    }
}

impl DerivedApi {
    /// Returns the meeting or the election that first asked the posts, if the caller runs that too. For a by-election, it also
    /// returns the key of its one post.
    async fn with_all_posts(&self, headers: &HeaderMap, id: &str) -> Result<(Arc<ElectionState>, Option<String>), Problem> {
        let (_, election) = self.0.access.require_manager(headers, id).await?;
        let run_offs = self.0.elections.run_offs();
        let mut first = self.0.ledgers.meeting_of(&election);
        let mut key = None;
        if !first.is_meeting() {
            first = run_offs.first_round(first);
            if let Some((vote, post)) = run_offs.post_filled_by(&first) {
                first = self.0.ledgers.meeting_of(&vote);
                key = Some(Post::key_of(vote.id(), post));
            }
        }
        self.check_also_runs(headers, first.id()).await?;
        Ok((first, key))
    }

    async fn check_runs_all(&self, headers: &HeaderMap, post: &Post) -> Result<(), Problem> {
        for id in self.0.elections.private_rounds(post) {
            self.check_also_runs(headers, id).await?;
        }
        Ok(())
    }

    /// Checks access to an election that the request does not name, so a refusal has to.
    async fn check_also_runs(&self, headers: &HeaderMap, id: ElectionId) -> Result<(), Problem> {
        let id = id.to_string();
        match self.0.access.require_manager(headers, &id).await {
            Err(problem) if problem.is(Code::UnknownElection) => {
                Err(Problem::worded(Code::Forbidden, "refusal-vacancy-other-team", &[("election", &id)]))
            }
            checked => checked.map(drop),
        }
    }
}
