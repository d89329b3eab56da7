//! Records what the chair declares decided without ballots, and takes it back.
//!
//! A vote that is decided in this way stays on the agenda until the meeting closes, so that a retraction restores it. One that is
//! open ahead is cancelled at once, or members would go on voting in it.

use parking_lot::Mutex;
use voting_api::codes::Code;
use voting_api::{DecisionModel, NewDecision, ServerReason};
use voting_core::election::Phase;
use voting_core::entry::{MAX_REASON_BYTES, Proceeding};
use voting_core::ids::{ElectionId, ItemId};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Declared, Outline};

use super::declaration::{Declaration, Finding};
use super::order::{check_open, check_unsettled, line_within, out_of_order};
use super::service::Meetings;

/// The public reason for cancelling a vote whose item is decided.
pub(super) const DECIDED: &str = ServerReason::DecidedWithoutBallot.as_str();

impl Meetings {
    /// Records a decision, unless the same one stands. A matter from the floor gets the id `new_id`.
    pub async fn decide(&self, meeting: ElectionId, new_id: ItemId, new: &NewDecision) -> Result<DecisionModel, Problem> {
        let declaration = Declaration::of(new, new_id)?;
        // The subject and the question that the plan found last.
        let found = Mutex::new((new_id, 0));
        let outcome = self
            .elections
            .proceed(meeting, &|state, now| {
                let Finding { decision, is_recorded } = declaration.examine(&Outline::of(state, now))?;
                *found.lock() = (decision.subject, decision.contest);
                Ok((!is_recorded).then_some(Proceeding::Decision(decision)))
            })
            .await;
        if let Err(problem) = outcome {
            return Err(self.with_advice(meeting, problem).await);
        }
        let (subject, contest) = found.into_inner();
        let vote = self.ledgers.chains().election(subject.vote());
        if vote.is_some_and(|vote| vote.meeting_id() == Some(meeting) && vote.phase() == Phase::Open && !vote.is_called()) {
            self.end_vote(subject.vote(), DECIDED.to_owned()).await?;
        }
        self.outlined(meeting, |outline| {
            let business = outline.business(subject).ok_or(Code::NoItem)?;
            let declared = business.decisions.iter().rfind(|it| it.decision.subject == subject && it.decision.contest == contest);
            Ok(declared.ok_or(Code::NoItem)?.model())
        })
    }

    /// Takes back the decision with this number, unless the meeting has built on it. It stays in the record.
    pub async fn retract(&self, meeting: ElectionId, number: u32, reason: &str) -> Result<(), Problem> {
        let reason = line_within("reason", reason, MAX_REASON_BYTES)?;
        self.elections
            .proceed(meeting, &|state, now| {
                let all = Declared::all(state, now);
                let declared = all.iter().find(|declared| declared.minuted.number == number).ok_or(Code::NoItem)?;
                if !declared.stands() {
                    return Ok(None);
                }
                check_open(now)?;
                let outline = Outline::of(state, now);
                match outline.find(declared.decision.subject) {
                    Some((item, Some(moved))) => check_unsettled(item, moved)?,
                    Some((item, None)) if outline.has_run_off_after(item, number) => {
                        return Err(out_of_order("refusal-retract-after-run-off", &[]));
                    }
                    _ => {}
                }
                Ok(Some(Proceeding::Retraction { decision: number, reason: reason.clone() }))
            })
            .await
    }

    /// Adds to the ledger's refusal for a missed quorum what the chair can do about it.
    async fn with_advice(&self, meeting: ElectionId, problem: Problem) -> Problem {
        let Some(meeting) = self.ledgers.chains().election(meeting).filter(|_| problem.code() == "inquorate") else {
            return problem;
        };
        let problem = self.in_votes(&meeting, problem).await;
        let detail = format!("{}; check in those who are here, or adjourn", problem.detail());
        problem.reworded(detail)
    }
}
