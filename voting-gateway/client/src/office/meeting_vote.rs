//! The votes of a meeting: describing a new one, and its steps.
//!
//! ```text
//!  on the agenda ─┬──────────── open ───────────▶ called ─ close ─▶ published ─ repeat ─▶ another vote
//!                 └─ open_ahead ─▶ ahead ─ open ──┘
//! ```
//!
//! A secret vote whose figures would show how members voted is not published by `close`. Its figures are *held* until
//! [`MeetingVote::publish`]; [`MeetingVote::announce_verdict`] makes only the outcome public.

use http::Method;
use voting_api::full::{ContestModel, MeetingVote as ShownVote, NewVote, NextVote, VoteDifferences};
use voting_api::{
    Cancel, ForAgainst, NamedBallot, OpenVote, RepeatVote, RunOffKeep, SecrecyWarning, VoteDifference, VoteNames, VoteTime,
};
use voting_core::ElectionId;
use voting_core::election::{Precedence, RevoteRule};

use super::{Election, Question};
use crate::client::{Client, with_query};
use crate::error::Result;

/// A new vote. By default it is called at once, and is secret if the meeting has a key. A [`Question`] converts to one.
#[derive(Debug, Clone)]
#[must_use]
pub struct VoteDraft {
    new: NewVote,
    key: Option<String>,
}

/// A handle on one vote of a meeting, for those who run it.
#[derive(Debug, Clone)]
pub struct MeetingVote {
    client: Client,
    meeting: ElectionId,
    id: ElectionId,
    sets_aside_early_ballots: bool,
}

impl VoteDraft {
    /// Begins a vote with one question, whose title it takes.
    pub fn new(question: impl Into<Question>) -> Self {
        let mut new = NewVote::default();
        new.contests.push(question.into().contest);
        new.into()
    }

    /// Leaves the ballots unsealed, so that the record shows how each member voted.
    pub const fn by_name(mut self) -> Self {
        self.new.secret = Some(false);
        self
    }

    /// Sets when the vote opens.
    pub const fn when(mut self, time: VoteTime) -> Self {
        self.new.when = Some(time);
        self
    }

    /// Allows paper ballots beside online ones, and says which counts if somebody votes both ways.
    pub fn paper(mut self, precedence: Precedence) -> Self {
        self.new.paper = Some(precedence.into());
        self
    }

    /// Sets which of a member's ballots counts. The default is the first.
    pub fn revote(mut self, rule: RevoteRule) -> Self {
        self.new.revote = Some(rule.into());
        self
    }

    /// Returns the name of a candidate who stands alone for one seat, so that nobody could vote against them.
    #[must_use]
    pub fn sole_candidate(&self) -> Option<&str> {
        self.new.sole_candidate()
    }

    /// Puts each [sole candidate](Self::sole_candidate) as a motion, such as `Treasurer: Ada`. Other questions stay as they are.
    pub fn for_against(mut self, words: &ForAgainst) -> Self {
        self.new.put_for_against(words);
        self
    }

    /// Names this draft, so that asking it again returns the same vote. The key has up to 255 visible ASCII characters.
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    /// Returns the idempotency key, if it has one, and the request.
    pub(super) fn into_request(self) -> (Option<String>, NewVote) {
        (self.key, self.new)
    }
}

impl From<NewVote> for VoteDraft {
    fn from(new: NewVote) -> Self {
        Self { new, key: None }
    }
}

impl From<Question> for VoteDraft {
    fn from(question: Question) -> Self {
        Self::new(question)
    }
}

impl MeetingVote {
    pub(super) const fn new(client: Client, meeting: ElectionId, id: ElectionId) -> Self {
        Self { client, meeting, id, sets_aside_early_ballots: false }
    }

    /// Returns a handle that confirms that early ballots are set aside. Without that, cancelling a vote that has any is refused with
    /// `early_ballots`, and so is repeating it or counting it by head.
    #[must_use]
    pub fn setting_aside_early_ballots(&self) -> Self {
        Self { sets_aside_early_ballots: true, ..self.clone() }
    }

    /// The vote's id.
    #[must_use]
    pub const fn id(&self) -> ElectionId {
        self.id
    }

    /// The vote as an election: for its paper ballots, its run-offs and its [recounted result](Election::verdicts).
    #[must_use]
    pub fn election(&self) -> Election {
        Election::new(self.client.clone(), self.id)
    }

    /// Fetches the vote's phase, attendance and turnout, its warning while it is open, and afterwards whether its figures are held.
    pub async fn show_full(&self) -> Result<ShownVote> {
        self.client.meeting_vote(self.meeting, self.id).await
    }

    /// Replaces a vote that has not been opened. It keeps its place on the agenda.
    pub async fn replace_full(&self, draft: impl Into<VoteDraft>) -> Result<ShownVote> {
        self.client.request(Method::PUT, self.path("")).json(&draft.into().new).fetch().await
    }

    /// Fetches the name of a candidate who stands alone for one seat, so that nobody can vote against them.
    pub async fn sole_candidate(&self) -> Result<Option<String>> {
        let vote: voting_api::full::Election = self.client.get_private(format!("/elections/{}", self.id)).await?;
        Ok(vote.contests.iter().find_map(ContestModel::sole_candidate))
    }

    /// Puts each [sole candidate](Self::sole_candidate) as a motion, until the vote is opened. Safe to repeat.
    pub async fn for_against(&self, words: &ForAgainst) -> Result<ShownVote> {
        self.client.post(&self.path("/for-against"), words).await
    }

    /// Calls a vote that is on the agenda or open ahead. That fixes who is entitled, and needs the quorum.
    pub async fn open_full(&self) -> Result<ShownVote> {
        self.client.act(self.path("/open")).await
    }

    /// Like [`Self::open_full`], but returns the handle of the vote that members now have. If the motion has been amended, that is a
    /// new vote on its final wording. Safe to repeat: a vote that has been closed since stays closed.
    pub async fn call(&self) -> Result<Self> {
        let called = match self.open_full().await {
            Err(error) if error.has_code("wrong_phase") => self.as_closed().await?.ok_or(error)?,
            called => called?,
        };
        Ok(Self { id: self.client.parse_id(&called.id)?, ..self.clone() })
    }

    /// Returns this vote, or the one on its amended wording, if that was called and has been closed.
    async fn as_closed(&self) -> Result<Option<ShownVote>> {
        let (meeting, id) = (self.client.meeting_full(self.meeting).await?, self.id.to_string());
        let rounds = meeting.agenda.iter().find(|item| item.votes.first() == Some(&id)).map(|item| item.votes.as_slice());
        let mut votes =
            rounds.unwrap_or(std::slice::from_ref(&id)).iter().filter_map(|id| meeting.votes.iter().find(|vote| vote.id == *id));
        Ok(votes.find(|vote| vote.called_at.is_some()).filter(|vote| vote.closed_at.is_some()).cloned())
    }

    /// Opens a vote that is on the agenda for those who cannot come. It must still be [called](Self::open) in the meeting.
    pub async fn open_ahead_full(&self) -> Result<ShownVote> {
        self.client.post(&self.path("/open"), &OpenVote { ahead: Some(true) }).await
    }

    /// Closes, counts and publishes the vote as far as possible. `waiting_for` says what it lacks, and the phase stays `tallied`
    /// if its figures are [held](ShownVote::held). Safe to repeat.
    pub async fn close_full(&self) -> Result<ShownVote> {
        self.client.act(self.path("/close")).await
    }

    /// Asks what the vote may reveal if it is called now or, once it has been called, if it is repeated now.
    pub async fn warning_before_call(&self) -> Result<SecrecyWarning> {
        let path = format!("/meetings/{}/secrecy-warning", self.meeting);
        self.client.get_private(with_query(&path, &[("vote", Some(&self.id.to_string()))])).await
    }

    /// Gives every member one vote, so that their weights reveal nothing. A vote that has been called is cancelled unread and
    /// called again: use the handle that this returns. Safe to repeat.
    pub async fn count_by_head(&self) -> Result<Self> {
        let next: ShownVote = self.client.act(self.confirmed_path("/by-head")).await?;
        Ok(Self { id: self.client.parse_id(&next.id)?, ..self.clone() })
    }

    /// Makes the outcome of a held vote public, without its figures. Safe to repeat.
    pub async fn announce_verdict(&self) -> Result<ShownVote> {
        self.client.act(self.path("/announce")).await
    }

    /// Publishes the figures of a held vote, whatever they reveal. Safe to repeat.
    pub async fn publish(&self) -> Result<ShownVote> {
        self.client.act(self.path("/publish")).await
    }

    /// Ends the vote without a result. The reason is public.
    pub async fn cancel_full(&self, reason: impl Into<String>) -> Result<ShownVote> {
        self.client.post(&self.confirmed_path("/cancel"), &Cancel { reason: reason.into() }).await
    }

    /// Calls the same vote again, or its run-off.
    pub async fn repeat(&self, keep: RunOffKeep) -> Result<Self> {
        self.follow(RepeatVote { keep, contest: None }).await
    }

    /// Calls the run-off for one of its questions, by index.
    pub async fn run_off(&self, contest: u16, keep: RunOffKeep) -> Result<Self> {
        self.follow(RepeatVote { keep, contest: Some(contest) }).await
    }

    async fn follow(&self, request: RepeatVote) -> Result<Self> {
        let next: ShownVote = self.client.post(&self.confirmed_path("/repeat"), &request).await?;
        Ok(Self { id: self.client.parse_id(&next.id)?, ..self.clone() })
    }

    /// Returns how the vote that a step would call differs from this one, in English. It changes nothing. `keep` and `contest` choose a
    /// run-off, as they do for a repeat.
    pub async fn differences(&self, step: NextVote, keep: RunOffKeep, contest: Option<u16>) -> Result<Vec<VoteDifference>> {
        let step = serde_json::json!(step);
        let keep = serde_json::json!(keep);
        let contest = contest.map(|contest| contest.to_string());
        let query = [("step", step.as_str()), ("keep", keep.as_str()), ("contest", contest.as_deref())];
        Ok(self.client.get_private::<VoteDifferences>(with_query(&self.path("/differences"), &query)).await?.differences)
    }

    /// Returns how each member voted in a finished vote by name.
    pub async fn names(&self) -> Result<Vec<NamedBallot>> {
        Ok(self.client.get_private::<VoteNames>(self.path("/names")).await?.members)
    }

    fn confirmed_path(&self, below: &str) -> String {
        with_query(&self.path(below), &[("set_aside_early_ballots", self.sets_aside_early_ballots.then_some("true"))])
    }

    fn path(&self, below: &str) -> String {
        format!("/meetings/{}/votes/{}{below}", self.meeting, self.id)
    }
}
