//! Takes a meeting through its phases. Every step can be repeated, so that a helper can take over from the chair at any point.
//!
//! ```text
//!  draft ─▶ announce ─▶ scheduled ─▶ open ─▶ in session ─▶ close ─▶ closed ─ last vote counted ─▶ published
//!                                      ▲        │             ▲
//!                                      │        ▼             │
//!                                      └─── adjourned ────────┘
//! ```

use voting_api::VoteObstacle;
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::entry::{Act, Proceeding};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, MeetingRefusal, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{adjournments, successor_id, venue};

use super::amendments::AMENDED;
use super::decisions::DECIDED;
use super::order::check_nobody_is_voting;
use super::service::Meetings;
use super::view::obstacle;

/// The public reasons for cancelling votes along with their meeting, or at its end.
const NOT_CALLED: &str = voting_api::ServerReason::NotCalled.as_str();
const TOO_FEW_BALLOTS: &str = voting_api::ServerReason::TooFewBallots.as_str();
const MEETING_CANCELLED: &str = voting_api::ServerReason::MeetingCancelled.as_str();

impl Meetings {
    /// Publishes a meeting, so that its links work. With people as trustees, the first call only starts their ceremony.
    pub async fn announce(&self, id: ElectionId) -> Result<(), Problem> {
        let meeting = self.current(id)?;
        match meeting.phase() {
            Phase::Scheduled | Phase::Open => Ok(()),
            Phase::Draft | Phase::Ready => {
                // The audience of a vote that was taken off the agenda would be certified with every key.
                self.set_audiences(&meeting, &self.audiences_beside(&meeting, &[], None).await?).await?;
                for vote in self.ledgers.votes_of(&meeting) {
                    Box::pin(self.elections.drop_stored_labels(&vote, None)).await?;
                }
                self.elections.publish(&*self.current(id)?, None).await
            }
            _ => Err(Problem::new(Code::WrongPhase, "the meeting is over")),
        }
    }

    /// Begins the session, or resumes it after an adjournment. A meeting that has not been announced is announced first.
    pub async fn open(&self, id: ElectionId) -> Result<(), Problem> {
        self.announce(id).await?;
        let meeting = self.current(id)?;
        match meeting.phase() {
            Phase::Open => self.elections.proceed(id, &|_, now| self.resumption(now)).await,
            Phase::Ready => Err(Problem::new(Code::WrongPhase, "the meeting can be opened once its trustees have made the key")),
            _ => self.elections.open(&meeting).await,
        }
    }

    /// The second call's quorum is meant for a sitting that all members knew of, so that one cannot begin before its time.
    fn resumption(&self, meeting: &ElectionState) -> Result<Option<Proceeding>, Problem> {
        if !meeting.proceedings().is_adjourned() {
            return Ok(None);
        }
        let first_without_quorum = adjournments(meeting).into_iter().find(|adjournment| !adjournment.quorum.met);
        let brings_second_call =
            meeting.proceedings().second_call().is_some() && first_without_quorum.is_some_and(|first| first.resumed_at.is_none());
        if brings_second_call
            && let Some(due) = venue(meeting).starts_at
            && self.ledgers.earliest_now() < due
        {
            let detail = format!(
                "the second call was announced for {due}, and its quorum does not apply before then: wait, or change the time of \
                 the next sitting"
            );
            return Err(Problem::new(Code::TooEarly, detail));
        }
        Ok(Some(Proceeding::Resumption))
    }

    /// Ends the session, and cancels the votes that can have no result. If another still waits for paper or trustees, the scheduler
    /// publishes the meeting after it. With a [held](super::held) vote, the meeting stays closed.
    pub async fn close(&self, id: ElectionId) -> Result<(), Problem> {
        let meeting = self.current(id)?;
        match meeting.phase() {
            Phase::Published => return Ok(()),
            Phase::Open | Phase::Closed => {}
            phase => return Err(Refusal::Phase { phase, action: "closing the meeting" }.into()),
        }
        check_nobody_is_voting(&self.ledgers.chains().of(id).replica.state(), &meeting)?;
        self.cancel_hopeless_votes(id).await?;
        if meeting.phase() == Phase::Open {
            self.ledgers.advance(&meeting, Phase::Closed).await?;
            // Another chair may have added to the agenda meanwhile.
            self.cancel_hopeless_votes(id).await?;
        }
        let closed = self.current(id)?;
        if closed.phase() == Phase::Closed && self.ledgers.votes_of(&closed).iter().all(|vote| vote.phase().is_finished()) {
            self.ledgers.advance(&closed, Phase::Published).await?;
        }
        Ok(())
    }

    async fn cancel_hopeless_votes(&self, id: ElectionId) -> Result<(), Problem> {
        for vote in self.ledgers.votes_of(&*self.current(id)?) {
            if !vote.phase().is_finished() && !vote.is_called() {
                self.end_vote(vote.id(), self.why_not_called(id, &vote)?.to_owned()).await?;
            } else if obstacle(&vote) == Some(VoteObstacle::Ballots) || self.elections.is_refused_for_good(&vote).await? {
                self.end_vote(vote.id(), TOO_FEW_BALLOTS.to_owned()).await?;
            }
        }
        Ok(())
    }

    fn why_not_called(&self, meeting: ElectionId, vote: &ElectionState) -> Result<&'static str, Problem> {
        if self.current(meeting)?.proceedings().decision(vote.id().into(), 0).is_some() {
            return Ok(DECIDED);
        }
        // Calling an amended motion may have been interrupted before it cancelled the original.
        Ok(if self.ledgers.chains().election(successor_id(vote.id())).is_some() { AMENDED } else { NOT_CALLED })
    }

    /// Cancels a meeting and its unfinished votes. Results that are published stay.
    pub async fn cancel(&self, meeting: &ElectionState, reason: String) -> Result<(), Problem> {
        if let Some(title) = self.held_title(meeting) {
            let detail = format!(
                "the figures of `{title}` are held back, and a counted vote cannot be cancelled: close the meeting instead"
            );
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        // A reason that the ledger refuses must not cost the votes.
        let now = self.ledgers.basis(meeting.id());
        match now.refusal_of(&now.act(Act::Cancel { reason: reason.clone() }))? {
            None | Some(Refusal::Meeting(MeetingRefusal::VotesUnfinished)) => {}
            Some(refusal) => return Err(refusal.into()),
        }
        for vote in self.ledgers.votes_of(meeting).iter().filter(|vote| !vote.phase().is_finished()) {
            self.end_vote(vote.id(), MEETING_CANCELLED.to_owned()).await?;
        }
        self.elections.cancel(meeting.id(), reason).await
    }

    /// Deletes the draft of a meeting, with its agenda.
    pub async fn delete_draft(&self, meeting: &ElectionState) -> Result<(), Problem> {
        if !meeting.was_announced() {
            for vote in self.ledgers.votes_of(meeting) {
                self.elections.delete_draft(&vote).await?;
            }
        }
        self.elections.delete_draft(meeting).await
    }
}
