//! Moves and withdraws amendments, and puts them and the amended motion to the vote.
//!
//! ```text
//!  motion ─ amendment ─┬─ rejected or withdrawn ─▶ the motion's own vote, with its early ballots
//!                      └─ carried ───────────────▶ a successor with the new wording; the motion's own vote is cancelled
//! ```
//!
//! Ballots are bound to a wording. So an amended motion is never its own vote again, and no early ballot counts for another text.

use voting_api::codes::Code;
use voting_api::{AgendaKind, AmendmentBallot, AmendmentModel, AmendmentStatus, NewAmendment, ServerReason, VoteTime};
use voting_core::count::RequiredMajority;
use voting_core::election::{Charter, Contest, MAX_TEXT_BYTES, MAX_TITLE_BYTES, Phase, Question, Secrecy, VoteOf};
use voting_core::entry::{Amendment, Proceeding};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, Refusal};
use voting_core::text::check_line;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Item, Moved, Outline, amendment_model, successor_id};
use voting_gateway_elections::elections::derive::{Derived, Start, derive};

use super::order::{
    check_nobody_is_voting, check_not_being_amended, check_open, check_sitting, check_undecided, invalid, item_id, out_of_order,
    passage,
};
use super::service::Meetings;

/// The public reason for cancelling the vote on a motion's original wording.
pub(super) const AMENDED: &str = ServerReason::Amended.as_str();

impl Meetings {
    /// Moves an amendment, unless the meeting has one with this id, or another chair has just moved the same.
    pub async fn move_amendment(&self, meeting: ElectionId, id: ItemId, new: &NewAmendment) -> Result<AmendmentModel, Problem> {
        let (motion, wording) = (item_id(&new.motion)?, passage("wording", &new.wording, MAX_TEXT_BYTES)?);
        if wording.is_empty() {
            return Err(invalid("wording", "refusal-amendment-empty", &[]));
        }
        self.elections
            .proceed(meeting, &|state, now| {
                let outline = Outline::of(state, now);
                let item = outline.item(motion).ok_or(Code::NoItem)?;
                if outline.find(id).is_some() || item.pending().is_some_and(|moved| moved.amendment.wording == wording) {
                    return Ok(None);
                }
                check_sitting(now)?;
                check_amendable(item)?;
                if wording == item.wording {
                    return Err(invalid("wording", "refusal-amendment-unchanged", &[]));
                }
                Ok(Some(Proceeding::Amendment(Amendment::new(id, motion.vote(), wording.clone()))))
            })
            .await?;
        self.outlined(meeting, |outline| {
            let all = &outline.item(motion).ok_or(Code::NoItem)?.amendments;
            let own = all.iter().find(|moved| moved.own.id == id);
            let moved = own.or_else(|| all.iter().rfind(|moved| moved.amendment.wording == wording));
            Ok(amendment_model(outline, moved.ok_or(Code::NoItem)?))
        })
    }

    /// Withdraws an amendment that the meeting has not voted on.
    pub async fn withdraw_amendment(&self, meeting: ElectionId, id: &str) -> Result<(), Problem> {
        let id = item_id(id)?;
        self.elections
            .proceed(meeting, &|state, now| {
                let outline = Outline::of(state, now);
                let (_, moved) = find_amendment(&outline, id)?;
                if moved.status == AmendmentStatus::Withdrawn {
                    return Ok(None);
                }
                check_open(now)?;
                check_undecided(&moved.own)?;
                if moved.own.is_voting() {
                    check_nobody_is_voting(state, now)?;
                }
                if moved.own.has_ballot() {
                    return Err(out_of_order("refusal-amendment-voted-move", &[]));
                }
                Ok(Some(Proceeding::Withdrawal(moved.own.id)))
            })
            .await
    }

    /// Calls the vote on an amendment, or again if that was cancelled, and returns its id. `title` makes its title from the motion's
    /// and the amendment's number.
    pub async fn open_amendment_vote(
        &self,
        meeting: &ElectionState,
        id: &str,
        ballot: AmendmentBallot,
        title: impl FnOnce(&str, usize) -> String,
    ) -> Result<ElectionId, Problem> {
        let next = self.derive_amendment_vote(meeting, item_id(id)?, ballot, title)?;
        self.call_derived(meeting, next.charter).await
    }

    /// Returns the vote that [`Self::open_amendment_vote`] would call on a motion's pending amendment.
    pub fn derive_pending_amendment(
        &self,
        meeting: &ElectionState,
        motion: ElectionId,
        title: impl FnOnce(&str, usize) -> String,
    ) -> Result<Derived, Problem> {
        let id = self.outlined(meeting.id(), |outline| {
            let pending = outline.item(motion.into()).and_then(Item::pending);
            pending.map(|moved| moved.own.id).ok_or_else(|| out_of_order("refusal-no-amendment", &[]))
        })?;
        self.derive_amendment_vote(meeting, id, AmendmentBallot::default(), title)
    }

    fn derive_amendment_vote(
        &self,
        meeting: &ElectionState,
        id: ItemId,
        ballot: AmendmentBallot,
        title: impl FnOnce(&str, usize) -> String,
    ) -> Result<Derived, Problem> {
        if ballot.secret == Some(true) && meeting.definition().secrecy == Secrecy::Open {
            return Err(Problem::invalid_field("secret", "this meeting has no key, so its votes are by name"));
        }
        self.outlined(meeting.id(), |outline| {
            let (item, moved) = find_amendment(outline, id)?;
            let motion = item.vote().ok_or(Code::NoItem)?;
            match moved.own.ballots().last() {
                Some(vote) if vote.phase() == Phase::Open => return derive(motion, Start::Amendment, |_| Ok(vote.charter())),
                Some(_) => return Err(out_of_order("refusal-amendment-voted-repeat", &[])),
                None => check_open(outline.meeting)?,
            }
            let cancelled = moved.own.votes.last();
            let number = item.amendments.iter().take_while(|earlier| earlier.own.id != moved.own.id).count() + 1;
            let title = cancelled.map_or_else(|| title(item.title(), number), |vote| question_title(vote));
            derive(motion, Start::Amendment, |of_motion| {
                let mut charter = amendment_charter(meeting, of_motion, moved.amendment, title, ballot);
                if let Some(cancelled) = cancelled {
                    charter.definition.id = self.elections.repetition_id(cancelled.id()).ok_or(Code::NoRunOff)?;
                    charter.terms = charter.terms.with_vote(VoteOf { meeting: meeting.id(), follows: Some(cancelled.id()) });
                }
                Ok(charter)
            })
        })
    }

    /// Returns the vote that takes the place of `vote`, if it has one or needs one.
    pub fn successor_of(&self, meeting: ElectionId, vote: &ElectionState) -> Result<Option<Derived>, Problem> {
        self.outlined(meeting, |outline| {
            let Some(item) = outline.item(vote.id().into()).filter(|_| !vote.is_called()) else { return Ok(None) };
            check_undecided(&item.own)?;
            let has_successor = item.own.votes.len() > 1 || (item.is_waiting() && item.needs_successor());
            if !has_successor {
                return Ok(None);
            }
            derive(vote, Start::Corrected, |charter| Ok(successor_charter(charter, item))).map(Some)
        })
    }

    /// Calls a vote's successor, and then cancels the vote. In that order, a refusal costs no early ballots.
    pub(super) async fn call_successor(
        &self,
        meeting: &ElectionState,
        vote: ElectionId,
        successor: Charter,
    ) -> Result<ElectionId, Problem> {
        let id = successor.definition.id;
        self.create_vote(meeting, successor, VoteTime::Now).await?;
        self.end_vote(vote, AMENDED.to_owned()).await?;
        match self.current(id)?.phase() {
            Phase::Open => Ok(id),
            phase => Err(Refusal::Phase { phase, action: "opening the vote" }.into()),
        }
    }
}

fn find_amendment<'o, 'a>(outline: &'o Outline<'a>, id: ItemId) -> Result<(&'o Item<'a>, &'o Moved<'a>), Problem> {
    outline.find(id).and_then(|(item, moved)| Some((item, moved?))).ok_or_else(|| Code::NoItem.into())
}

fn check_amendable(item: &Item<'_>) -> Result<(), Problem> {
    let title = item.title();
    if item.kind() != AgendaKind::Motion {
        return Err(out_of_order("refusal-amend-no-motion", &[("title", title)]));
    }
    check_undecided(&item.own)?;
    if !item.is_waiting() || item.vote().is_some_and(|vote| vote.phase().is_finished()) {
        return Err(out_of_order("refusal-amend-too-late", &[("title", title)]));
    }
    check_not_being_amended(item)
}

fn question_title(vote: &ElectionState) -> String {
    vote.definition().contests.first().map(|contest| contest.title.clone()).unwrap_or_default()
}

/// An amendment is a plain motion, whatever majority and conditions its motion needs. The same members vote on it, with the same weights.
fn amendment_charter(
    meeting: &ElectionState,
    mut charter: Charter,
    amendment: &Amendment,
    title: String,
    ballot: AmendmentBallot,
) -> Charter {
    let voters_of_motion = charter.terms.weighing(0);
    let audiences = charter.terms.audiences().to_vec();
    let paper = ballot.paper.map(Into::into).or(charter.terms.paper());
    let is_secret = ballot.secret.unwrap_or(charter.definition.secrecy != Secrecy::Open);
    charter.definition.id = amendment.id.vote();
    charter.definition.contests = vec![Contest::motion(title.clone(), ["For", "Against"])];
    charter.definition.title = title;
    charter.definition.secrecy = if is_secret { meeting.definition().secrecy.clone() } else { Secrecy::Open };
    charter.terms = charter.terms.with_paper(paper).with_nominations(None);
    let question = Question {
        is_motion: true,
        text: amendment.wording.clone(),
        majority: Some(RequiredMajority::SIMPLE),
        ..Question::from(voters_of_motion)
    };
    charter.with_questions(audiences, vec![question]).with_bylaws(Vec::new())
}

/// Returns a vote's charter with its item's present wording.
fn successor_charter(mut charter: Charter, item: &Item<'_>) -> Charter {
    charter.definition.id = successor_id(charter.definition.id);
    if item.wording == item.original {
        return charter;
    }
    let mut question = charter.terms.question(0).clone();
    // If the title was the wording, the old one must not head the ballot.
    let is_title = question.text.is_empty() && check_line(item.wording, MAX_TITLE_BYTES).is_ok();
    match charter.definition.contests.first_mut().filter(|_| is_title) {
        Some(contest) => {
            if charter.definition.title == contest.title {
                charter.definition.title = item.wording.to_owned();
            }
            contest.title = item.wording.to_owned();
        }
        None => question.text = item.wording.to_owned(),
    }
    let audiences = charter.terms.audiences().to_vec();
    charter.with_questions(audiences, vec![question])
}
