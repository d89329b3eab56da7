//! Routes for the votes of a meeting.

use std::sync::Arc;

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::full::{MeetingVote, NewContest, NewElection, NewVote};
use voting_core::election::{Charter, Phase, Question, Secrecy};
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::limits::MAX_UNCONFIRMED_VOTERS;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_elections::elections::preconditions::check_draft;
use voting_gateway_ledger::ledger::visibility::unknown_election;
use voting_gateway_meetings::meetings::{Planned, check_on_agenda, why_fixed};
use voting_gateway_rolls::roll::audience::listed;
use voting_gateway_rolls::roll::{Audience, AudienceBuilder};

use super::elections::ElectionsApi;
use super::models::{Cancel, NewAudience, OpenVote, RepeatVote, SecrecyRule, SecrecyWarning, VoteNames, VoteTime};
use super::own_rules::{Venue, check_not_dropped, groups_of, requested_file};
use super::run_off::next_title;
use crate::idempotency::Key;
use crate::state::GatewayState;

pub(crate) struct AgendaApi(pub(super) GatewayState);

/// A vote was set up.
#[derive(ApiResponse)]
enum CreateResponse {
    /// Set up.
    #[oai(status = 201)]
    Created(Json<MeetingVote>),
}

#[OpenApi]
impl AgendaApi {
    /// Create a vote
    ///
    /// For those who run the meeting. By default it is called at once, which fixes who is entitled. That needs the quorum, and no
    /// other vote in progress. The agenda of an announced meeting is public. `DELETE /elections/{vote}` takes an item off it.
    ///
    /// A question's `audience` is one of the meeting's, given by its name or by its groups and exceptions. While the meeting is a
    /// draft, a new one is added to it.
    #[oai(path = "/meetings/:id/votes", method = "post", operation_id = "createVote")]
    async fn create(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewVote>) -> Result<CreateResponse, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let new = body.0;
        let (when, chain) = (new.when.unwrap_or_default(), PartitionId::of_election(meeting.id()));
        if when != VoteTime::Later {
            check_confirmed(&caller, &meeting)?;
        }
        let known = self.audiences_beside(&meeting, &new, None).await?;
        let id = match Key::of(headers)? {
            Some(key) => {
                let check = |id| self.charter(id, &meeting, new.clone(), &known).map(drop);
                // Stored keys have the digest of the fields in alphabetical order.
                self.0.access.id_for_key(&caller, &key, &(meeting.id(), serde_json::json!(new)), chain, check).await?
            }
            None => ElectionId::on_chain(chain, random_bytes().map_err(Problem::internal)?),
        };
        if self.0.ledgers.chains().election(id).is_none() {
            let are_labels_agreed = new.labels_agreed;
            let (charter, audiences) = self.charter(id, &meeting, new, &known)?;
            self.0.nominations.check_agreed(&meeting, None, &charter, are_labels_agreed).await?;
            self.0.meetings.create_vote(&*self.sharing(meeting, &audiences).await?, charter, when).await?;
        }
        note_about(&format!("vote {id}"));
        Ok(CreateResponse::Created(self.show(id)?))
    }

    /// Replace a vote
    ///
    /// For those who run the meeting, until the vote is opened, amended or decided. It keeps its id and its place on the
    /// agenda. If its title or its questions change while the meeting is in session, it counts as from the floor.
    #[oai(path = "/meetings/:id/votes/:vote", method = "put", operation_id = "replaceVote")]
    async fn replace(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        body: Json<NewVote>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let (before, new) = (self.vote_of(&meeting, &vote)?, body.0);
        check_on_agenda(&before)?;
        if new.when.is_some_and(|when| when != VoteTime::Later) {
            return Err(Problem::invalid_field("when", "a vote that is replaced stays on the agenda: open it afterwards"));
        }
        let id = before.id();
        let are_labels_agreed = new.labels_agreed;
        let (meeting, charter) = self.replacement(meeting, id, new).await?;
        self.0.nominations.check_agreed(&meeting, Some(&before.charter()), &charter, are_labels_agreed).await?;
        self.0.meetings.replace_vote(&meeting, &before, charter).await?;
        note_about(&format!("vote {id}"));
        self.show(id)
    }

    /// Open or call a vote
    ///
    /// For those who run the meeting. Calls a vote that is on the agenda or open ahead. With `ahead`, it only opens the vote for
    /// ballots, which every member may then cast.
    ///
    /// If the motion has been amended, the response is a new vote on its final wording. The vote on the original wording is cancelled,
    /// and its early ballots do not count.
    #[oai(path = "/meetings/:id/votes/:vote/open", method = "post", operation_id = "openVote")]
    async fn open(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        body: Json<OpenVote>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (meeting, vote) = self.chaired(headers, &id, &vote).await?;
        let id = self.0.meetings.open_vote(&meeting, &vote, body.ahead.unwrap_or(false)).await?;
        self.0.mail.tell_of_set_aside(id).await;
        self.show(id)
    }

    /// Close a vote
    ///
    /// For those who run the meeting. Also decrypts, counts and publishes it, even if it is unanimous. A secret vote is `held`
    /// instead if fewer than three people voted, or if weights would reveal a vote; closing it again does not publish it. If it has
    /// to wait for paper or for trustees, `waiting_for` says so, and the gateway finishes later by itself. A secret vote in which
    /// nobody voted is cancelled. With a partner of release 0.1.3, closing is refused with `too_few_people` while one or two people
    /// have cast all of a question's three or more ballots. The result is at `/elections/{vote}/results`.
    #[oai(path = "/meetings/:id/votes/:vote/close", method = "post", operation_id = "closeVote")]
    async fn close(&self, headers: &HeaderMap, id: Path<String>, vote: Path<String>) -> Result<Json<MeetingVote>, Problem> {
        let (_, vote) = self.chaired(headers, &id, &vote).await?;
        self.0.meetings.close_vote(vote.id()).await?;
        self.show(vote.id())
    }

    /// Announce the outcome of a held vote
    ///
    /// For those who run the meeting. The meeting's `verdicts` and its minutes then say what was decided, without any figure. The
    /// vote stays `tallied`, and can still be published.
    #[oai(path = "/meetings/:id/votes/:vote/announce", method = "post", operation_id = "announceVerdict")]
    async fn announce(&self, headers: &HeaderMap, id: Path<String>, vote: Path<String>) -> Result<Json<MeetingVote>, Problem> {
        let (_, vote) = self.chaired(headers, &id, &vote).await?;
        self.0.meetings.announce_verdict(&vote).await?;
        self.show(vote.id())
    }

    /// Publish the figures of a held vote
    ///
    /// For those who run the meeting. `discloses` in `GET /elections/{vote}` tells them what the figures reveal.
    #[oai(path = "/meetings/:id/votes/:vote/publish", method = "post", operation_id = "publishVote")]
    async fn publish(&self, headers: &HeaderMap, id: Path<String>, vote: Path<String>) -> Result<Json<MeetingVote>, Problem> {
        let (_, vote) = self.chaired(headers, &id, &vote).await?;
        self.0.meetings.publish_vote(&vote).await?;
        self.show(vote.id())
    }

    /// Check what a secret vote may reveal
    ///
    /// For those who run the meeting. Examines the members who would be entitled if the vote were called now. Without `vote`, it
    /// is about a new motion. Once a vote is called, everybody sees its `warning`.
    #[oai(path = "/meetings/:id/secrecy-warning", method = "get", operation_id = "getSecrecyWarning")]
    async fn warning(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The id of a vote that is still to be called, or of one that is to be repeated.
        vote: Query<Option<String>>,
        /// The name of the meeting's audience that a new motion is limited to.
        audience: Query<Option<String>>,
        /// Whether a new motion is counted by head.
        by_head: Query<Option<bool>>,
    ) -> Result<Json<SecrecyWarning>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let vote = vote.as_deref().map(|vote| self.vote_of(&meeting, vote)).transpose()?;
        let planned = match vote.as_deref() {
            Some(vote) => Planned::Vote(vote),
            None => {
                let question = Question { is_by_head: by_head.unwrap_or(false), ..Question::default() };
                Planned::Motion { audience: audience.as_deref(), question }
            }
        };
        Ok(Json(self.0.meetings.warning_before(&meeting, planned).await?))
    }

    /// Count a vote by head
    ///
    /// For those who run the meeting. Gives every member one vote, whatever their weight. A vote on the agenda is changed. One that
    /// has been called is cancelled unread and called again, so members vote again; the response is the new vote.
    #[oai(path = "/meetings/:id/votes/:vote/by-head", method = "post", operation_id = "countVoteByHead")]
    async fn by_head(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        /// Confirms that the vote's early ballots are set aside. Without it, a vote that has any is refused with `early_ballots`.
        set_aside_early_ballots: Query<Option<bool>>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (meeting, vote) = self.chaired(headers, &id, &vote).await?;
        let id = self.0.meetings.count_by_head(&meeting, &vote, set_aside_early_ballots.0 == Some(true)).await?;
        self.0.mail.tell_of_set_aside(id).await;
        note_about(&format!("vote {id}"));
        self.show(id)
    }

    /// Cancel a vote
    ///
    /// For those who run the meeting. The reason is public.
    #[oai(path = "/meetings/:id/votes/:vote/cancel", method = "post", operation_id = "cancelVote")]
    async fn cancel(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        /// Confirms that the vote's early ballots are set aside. Without it, a vote that has any is refused with `early_ballots`.
        set_aside_early_ballots: Query<Option<bool>>,
        body: Json<Cancel>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (_, vote) = self.chaired(headers, &id, &vote).await?;
        if !vote.phase().is_finished() {
            self.0.meetings.check_may_cancel(&vote)?;
            self.0.meetings.check_early_ballots(&vote, set_aside_early_ballots.0 == Some(true))?;
        }
        self.0.meetings.cancel_vote(vote.id(), body.0.reason).await?;
        self.0.mail.tell_of_set_aside(vote.id()).await;
        self.show(vote.id())
    }

    /// Repeat a vote, or call its run-off
    ///
    /// For those who run the meeting, once the vote is published, held or cancelled. `GET /elections/{vote}/run-off` lists the run-offs on
    /// offer; if there are none, `all` asks the same again. The new vote is called at once. Repeating the request returns it, unless
    /// it was cancelled.
    #[oai(path = "/meetings/:id/votes/:vote/repeat", method = "post", operation_id = "repeatVote")]
    async fn repeat(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        vote: Path<String>,
        /// Confirms that the vote's early ballots are set aside. Without it, a vote that has any is refused with `early_ballots`.
        set_aside_early_ballots: Query<Option<bool>>,
        body: Json<RepeatVote>,
    ) -> Result<Json<MeetingVote>, Problem> {
        let (meeting, earlier) = self.chaired(headers, &id, &vote).await?;
        if earlier.phase() >= Phase::Tallied {
            self.0.meetings.check_early_ballots(&earlier, set_aside_early_ballots.0 == Some(true))?;
        }
        let language = self.0.mail.current().await?.language();
        let title = |subject: &str| next_title(&earlier.definition().title, subject, language);
        let id = self.0.meetings.repeat_vote(&meeting, &earlier, body.0, title).await?;
        self.0.mail.tell_of_set_aside(id).await;
        note_about(&format!("vote {id}"));
        self.show(id)
    }

    /// List how each member voted
    ///
    /// For those who run the meeting, once a vote by name is published. Paper ballots are not listed.
    #[oai(path = "/meetings/:id/votes/:vote/names", method = "get", operation_id = "listVoteNames")]
    async fn names(&self, headers: &HeaderMap, id: Path<String>, vote: Path<String>) -> Result<Json<VoteNames>, Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let named = self.0.meetings.names(&meeting, &*self.vote_of(&meeting, &vote)?).await?;
        let members: Vec<_> = named.into_iter().filter_map(|member| member.into_online_ballot()).collect();
        if members.len() > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        Ok(Json(VoteNames { members }))
    }
}

impl AgendaApi {
    /// Returns a meeting and one of its votes, if the caller may now act on them.
    async fn chaired(
        &self,
        headers: &HeaderMap,
        id: &str,
        vote: &str,
    ) -> Result<(Arc<ElectionState>, Arc<ElectionState>), Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(headers, id).await?;
        check_confirmed(&caller, &meeting)?;
        let vote = self.vote_of(&meeting, vote)?;
        Ok((meeting, vote))
    }

    pub(super) fn vote_of(&self, meeting: &ElectionState, id: &str) -> Result<Arc<ElectionState>, Problem> {
        let vote = self.0.ledgers.election(id, true)?;
        if vote.meeting_id() == Some(meeting.id()) { Ok(vote) } else { Err(unknown_election(id)) }
    }

    fn show(&self, id: ElectionId) -> Result<Json<MeetingVote>, Problem> {
        self.0.meetings.vote(id).map(Json)
    }

    async fn audiences_beside(
        &self,
        meeting: &ElectionState,
        new: &NewVote,
        replaced: Option<ElectionId>,
    ) -> Result<Vec<Audience>, Problem> {
        let requested: Vec<_> = new.contests.iter().flat_map(requested_audiences).collect();
        // A vote for everyone must not depend on the store's record of audiences, which a restore may have lost.
        if requested.is_empty() && why_fixed(meeting).is_some() {
            return Ok(Vec::new());
        }
        self.0.meetings.audiences_beside(meeting, &requested, replaced).await
    }

    /// Returns the charter that is to replace a vote's, and the meeting once it has the audiences for that.
    pub(super) async fn replacement(
        &self,
        meeting: Arc<ElectionState>,
        vote: ElectionId,
        mut new: NewVote,
    ) -> Result<(Arc<ElectionState>, Charter), Problem> {
        let before = self.0.meetings.current(vote)?;
        check_not_dropped(&before, &new.contests)?;
        self.0.nominations.keep_open(&before, &mut new.contests).await?;
        let known = self.audiences_beside(&meeting, &new, Some(vote)).await?;
        let (charter, audiences) = self.charter(vote, &meeting, new, &known)?;
        let charter = self.0.nominations.keep_record(&before, charter).await?;
        Ok((self.sharing(meeting, &audiences).await?, charter))
    }

    /// Returns the meeting once it has the audiences that its agenda is about to need.
    async fn sharing(&self, meeting: Arc<ElectionState>, audiences: &[Audience]) -> Result<Arc<ElectionState>, Problem> {
        if why_fixed(&meeting).is_some() {
            return Ok(meeting);
        }
        self.0.meetings.set_audiences(&meeting, audiences).await?;
        self.0.meetings.current(meeting.id())
    }

    /// Returns the charter that a request asks for, and the audiences that the meeting needs: the `known` ones, and any new ones.
    fn charter(
        &self,
        id: ElectionId,
        meeting: &ElectionState,
        new: NewVote,
        known: &[Audience],
    ) -> Result<(Charter, Vec<Audience>), Problem> {
        let NewVote { title, contests, secret, paper, revote, .. } = new;
        let secrecy = &meeting.definition().secrecy;
        if secret == Some(true) && *secrecy == Secrecy::Open {
            return Err(Problem::invalid_field("secret", "this meeting has no key, so its votes are by name"));
        }
        if contests.iter().any(|contest| contest.motion == Some(true) && contest.nominated == Some(true)) {
            return Err(Problem::invalid_field("contests", "a meeting needs no place for motions: each becomes a vote of its own"));
        }
        let first = contests.first().ok_or_else(|| Problem::invalid_field("contests", "a vote needs a question"))?;
        let title = title.filter(|title| !title.trim().is_empty()).unwrap_or_else(|| first.title.clone());
        let venue = Venue::Meeting { has_casting_vote: meeting.proceedings().procedure().has_casting_vote };
        let mut new = NewElection::default();
        new.title = title;
        new.contests = Some(contests);
        new.revote = revote;
        new.secrecy = Some(SecrecyRule::Open);
        new.paper = paper;
        let builder = AudienceBuilder::shared(known.to_vec());
        let (mut charter, audiences) = ElectionsApi(self.0.clone()).requested_charter(id, new, None, builder, venue)?;
        let new_audience = |at: usize| {
            let is_new = |name: &&str| known.iter().all(|audience| audience.name != *name);
            if charter.terms.question(at).audience.is_some_and(|index| usize::from(index) >= known.len()) {
                Some(format!("contests[{at}].audience"))
            } else {
                charter.terms.bylaws(at).groups().iter().any(is_new).then(|| format!("contests[{at}].groups"))
            }
        };
        if let Some((field, why)) = (0..charter.definition.contests.len()).find_map(new_audience).zip(why_fixed(meeting)) {
            let problem = Problem::invalid_field(field, format!("{why}, and {}", listed(known)));
            return Err(problem.translated("reason-audiences-fixed", &[]));
        }
        if secret != Some(false) {
            charter.definition.secrecy = secrecy.clone();
        }
        let charter = meeting.vote_charter(charter);
        check_draft(&charter)?;
        Ok((charter, audiences))
    }
}

/// Returns the audience of a contest and the groups of its conditions. Rules that cannot be read are refused later.
fn requested_audiences(contest: &NewContest) -> Vec<NewAudience> {
    let groups = requested_file(0, contest).map(|file| groups_of(contest, &file.bylaws)).unwrap_or_default();
    contest.audience.iter().cloned().chain(groups).collect()
}

/// Asks for a second factor only outside a sitting. Opening or resuming the meeting took one, and a hall must not wait for the next.
pub(super) fn check_confirmed(caller: &Caller, meeting: &ElectionState) -> Result<(), Problem> {
    let is_sitting = meeting.phase() == Phase::Open && !meeting.proceedings().is_adjourned();
    if is_sitting { Ok(()) } else { caller.check_confirmed() }
}
