//! Takes a meeting's votes through their phases. A step that another chair has just taken counts as done.
//!
//! ```text
//!  on the agenda ─▶ open ahead ─▶ called ─▶ closed ─▶ tallied ─▶ published ─▶ repeat
//! ```
//!
//! A vote can begin at any of the first three.

use voting_api::codes::Code;
use voting_api::{VoteDifference, VoteTime};
use voting_core::election::{Charter, Phase, Secrecy};
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{exception_to_casting_vote, keeping_origin};
use voting_gateway_elections::elections::derive::difference;
use voting_gateway_elections::elections::phases::Publish;
use voting_gateway_ledger::ledger::{ActCheck, Plan};

use super::audiences::{is_still, sharing};
use super::guards::check_may_open;
use super::order::out_of_order;
use super::service::Meetings;

impl Meetings {
    /// Says what the chair should know before calling a vote with this charter: who is left out, and where there is no casting vote.
    pub fn notes_before_call(&self, meeting: &ElectionState, charter: &Charter) -> Vec<VoteDifference> {
        let mut notes = self.describe_office_holders(charter);
        for (at, contest) in charter.definition.contests.iter().enumerate() {
            if let Some(id) = exception_to_casting_vote(meeting, contest, charter.terms.bylaws(at)) {
                notes.push(difference(id, &[("title", &contest.title)]));
            }
        }
        notes
    }

    /// Sets up a vote, unless it exists. A sealed charter gets the meeting's trustees and key.
    pub async fn create_vote(&self, meeting: &ElectionState, charter: Charter, when: VoteTime) -> Result<(), Problem> {
        let id = charter.definition.id;
        let exists = || self.ledgers.chains().election(id).is_some();
        if exists() {
            return Ok(());
        }
        let charter = fitted(meeting, charter)?;
        self.check_conditions(meeting, &charter).await?;
        let is_new = |before: Option<&ElectionState>| before.map_or(Ok(()), |_| Err(Code::ChangedMeanwhile.into()));
        let outcome = match when {
            VoteTime::Later => self.elections.define(charter, &is_new).await,
            VoteTime::Now | VoteTime::Ahead => self.open_with(meeting, charter, when == VoteTime::Ahead, &is_new).await,
        };
        if exists() { Ok(()) } else { outcome }
    }

    /// Replaces a vote that is on the agenda. It keeps its id and its place.
    pub async fn replace_vote(&self, meeting: &ElectionState, vote: &ElectionState, new: Charter) -> Result<(), Problem> {
        self.redefine(meeting, vote, new, false).await
    }

    /// Like [`Self::replace_vote`], for a charter that puts the same subject in another way. An announced item stays one.
    pub async fn recast_vote(&self, meeting: &ElectionState, vote: &ElectionState, new: Charter) -> Result<(), Problem> {
        self.replace_vote(meeting, vote, same_subject(meeting, vote, new)).await
    }

    /// Like [`Self::replace_vote`]. If the new charter `keeps_wording`, the vote may have amendments.
    pub(super) async fn redefine(
        &self,
        meeting: &ElectionState,
        vote: &ElectionState,
        new: Charter,
        keeps_wording: bool,
    ) -> Result<(), Problem> {
        let is_waiting = |now: Option<&ElectionState>| {
            check_on_agenda(now.unwrap_or(vote))?;
            self.check_may_edit(vote, keeps_wording)
        };
        let new = fitted(meeting, new)?;
        self.check_conditions(meeting, &new).await?;
        self.elections.define(new, &is_waiting).await
    }

    /// Checks a vote's conditions against the roll. Until that is fixed, the announcement of the meeting does.
    async fn check_conditions(&self, meeting: &ElectionState, vote: &Charter) -> Result<(), Problem> {
        if meeting.was_announced() { Box::pin(self.rolls.check_conditions(meeting, vote)).await } else { Ok(()) }
    }

    /// Like [`Self::recast_vote`], for a charter that is made from the vote's own. It is refused if that has changed since.
    pub async fn revise_vote(&self, meeting: &ElectionState, vote: &ElectionState, new: Charter) -> Result<(), Problem> {
        let is_unchanged = is_still(vote);
        let check = |now: Option<&ElectionState>| is_unchanged(now).and_then(|()| self.check_may_edit(vote, true));
        self.elections.define(fitted(meeting, same_subject(meeting, vote, new))?, &check).await
    }

    /// Opens a vote that is on the agenda, or calls one that is open ahead. Returns the id of the vote that members now have: for an
    /// [amended](super::amendments) motion, that is another one.
    pub async fn open_vote(&self, meeting: &ElectionState, vote: &ElectionState, is_ahead: bool) -> Result<ElectionId, Problem> {
        match self.successor_of(meeting.id(), vote)? {
            Some(_) if is_ahead => Err(out_of_order("refusal-no-early-ballots", &[])),
            Some(successor) => self.call_successor(meeting, vote.id(), successor.charter).await,
            None => self.open_unchanged(meeting, vote, is_ahead).await.map(|()| vote.id()),
        }
    }

    async fn open_unchanged(&self, meeting: &ElectionState, vote: &ElectionState, is_ahead: bool) -> Result<(), Problem> {
        let id = vote.id();
        let is_done = |now: &ElectionState| now.phase() == Phase::Open && (is_ahead || now.is_called());
        let outcome = match vote.phase() {
            _ if is_done(vote) => Ok(()),
            Phase::Draft => self.open_with(meeting, fitted(meeting, vote.charter())?, is_ahead, &is_still(vote)).await,
            Phase::Open => self.act_now(meeting, &vote.charter(), Act::CallVote, &|_| Ok(())).await,
            phase => Err(Refusal::Phase { phase, action: "opening the vote" }.into()),
        };
        if is_done(&*self.current(id)?) { Ok(()) } else { outcome }
    }

    async fn open_with(
        &self,
        meeting: &ElectionState,
        charter: Charter,
        is_ahead: bool,
        check: &ActCheck<'_>,
    ) -> Result<(), Problem> {
        self.elections.prepare(&charter).await?;
        let Charter { definition, terms } = charter.clone();
        if definition.secrecy != Secrecy::Open {
            self.elections.check_countable(meeting).await?;
        }
        Box::pin(self.elections.choose_edition_of_vote(meeting.id(), &charter)).await?;
        self.act_now(meeting, &charter, Act::OpenVote { definition, terms, is_ahead }, check).await
    }

    /// Carries out an act that opens or calls a vote, unless the authorities would hold it back in the hope of more members. The
    /// chair would wait for nothing, or be surprised by a vote that opens later.
    async fn act_now(&self, meeting: &ElectionState, charter: &Charter, act: Act, check: &ActCheck<'_>) -> Result<(), Problem> {
        let is_ahead = matches!(act, Act::OpenVote { is_ahead: true, .. });
        let mut early: Option<Refusal> = None;
        let outcome = self
            .ledgers
            .ensure(charter.definition.id, &mut |now| {
                check(now.find())?;
                check_may_open(now.state(), charter, is_ahead)?;
                let entry = now.act(act.clone());
                // This replica may lag, so the authorities judge the rest.
                early = now.refusal_of(&entry)?.filter(|refusal| !refusal.is_permanent());
                Ok(if early.is_some() { Plan::Done } else { Plan::submit(entry) })
            })
            .await;
        match early {
            Some(Refusal::EmptyRoll) => Err(Problem::new(Code::EmptyRoll, "nobody has checked in, so nobody could vote")),
            Some(Refusal::SealedWeight { weight, most, .. }) => {
                let scale = self.rolls.units(meeting).await.scale();
                let (weight, most) = (scale.format(weight), scale.format(most));
                let detail = format!(
                    "the members have {weight} votes, but this secret vote allows at most {most}: lower the highest score, or hold it by name"
                );
                Err(Problem::new(Code::SealedWeight, detail))
            }
            Some(refusal) => Err(refusal.into()),
            None => match outcome {
                Err(problem) if problem.code() == "inquorate" => Err(self.in_votes(meeting, problem).await),
                Ok(()) => Box::pin(self.withdraw_office_holders(charter.definition.id)).await,
                outcome => outcome,
            },
        }
    }

    /// Restates the refusal for a missed quorum in votes. The ledger knows only its whole units.
    pub(super) async fn in_votes(&self, meeting: &ElectionState, inquorate: Problem) -> Problem {
        let scale = self.rolls.units(meeting).await.scale();
        match self.current(meeting.id()).ok().and_then(|now| now.quorum()) {
            Some(quorum) if !quorum.is_met() && quorum.counted.voters >= quorum.needed.voters => {
                let (needed, counted) = (scale.format(quorum.needed.weight), scale.format(quorum.counted.weight));
                inquorate.reworded(format!("the meeting has no quorum: it needs {needed} votes, and has {counted}"))
            }
            _ => inquorate,
        }
    }

    /// Closes a vote, and publishes its result unless that is [held](super::held). If it needs paper or trustees, the scheduler
    /// does the rest.
    pub async fn close_vote(&self, id: ElectionId) -> Result<(), Problem> {
        let before = self.current(id)?;
        // A secret vote without ballots is cancelled when it closes.
        let is_done = |now: &ElectionState| now.phase().is_finished() && now.closed_height().is_some();
        if is_done(&before) {
            return Ok(());
        }
        // The call may have been cut short before it got this far.
        Box::pin(self.withdraw_office_holders(id)).await?;
        // A second request may be another chair's, or a retry, so it is no consent to publish.
        let outcome = self.elections.close(&before, Publish::UnlessRevealing).await;
        if is_done(&*self.current(id)?) { Ok(()) } else { outcome }
    }

    /// Ends a vote without a result, at the chair's request.
    pub async fn cancel_vote(&self, id: ElectionId, reason: String) -> Result<(), Problem> {
        self.check_may_cancel(&*self.current(id)?)?;
        self.end_vote(id, reason).await
    }

    /// Cancels a vote, whatever the proceedings say of it.
    pub(super) async fn end_vote(&self, id: ElectionId, reason: String) -> Result<(), Problem> {
        let is_cancelled = || self.ledgers.chains().election(id).is_some_and(|vote| vote.phase() == Phase::Cancelled);
        let outcome = if is_cancelled() { Ok(()) } else { self.elections.cancel(id, reason).await };
        if is_cancelled() { Ok(()) } else { outcome }
    }
}

/// Refuses a vote that can no longer be changed.
pub fn check_on_agenda(vote: &ElectionState) -> Result<(), Problem> {
    match vote.phase() {
        Phase::Draft => Ok(()),
        _ => Err(Problem::new(Code::WrongPhase, "a vote cannot be changed once it has been opened or cancelled")),
    }
}

/// Keeps a vote from counting as from the floor under a new charter. Until its meeting opens, the ledger sees to that.
pub(super) fn same_subject(meeting: &ElectionState, vote: &ElectionState, new: Charter) -> Charter {
    if meeting.phase() == Phase::Open { keeping_origin(vote, new) } else { new }
}

/// Gives a vote the key and the audiences that its meeting has now.
fn fitted(meeting: &ElectionState, charter: Charter) -> Result<Charter, Problem> {
    sharing(meeting.vote_charter(charter), meeting.terms().audiences())
}
