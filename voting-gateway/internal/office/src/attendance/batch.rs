//! Puts the steps of concurrent requests into one act.
//!
//! An election takes one act per block, and a hall fills faster than that. So each election has a queue, and a task that lives
//! while the queue has requests. The task never waits for more: a batch is whatever arrived while the previous act was under way.

use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::{mpsc, oneshot};
use voting_api::codes::Code;
use voting_core::election::Entitlement;
use voting_core::entry::{Act, AttendanceChange, AttendanceStep, CertifiedVoter, MAX_ATTENDANCE_STEPS};
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::vacant_key;
use voting_gateway_ledger::ledger::{Ledgers, Plan};

use super::history::proxy_of;

/// A step that a request asks for.
pub(super) enum Step {
    /// The word of the door or the office. It gets its sequence number when its turn comes.
    Unsigned { member: Pseudonym, change: AttendanceChange },
    /// It counts only as the step with its sequence number.
    Numbered(AttendanceStep),
}

/// A proxy that a step has granted, moved or ended.
#[derive(Debug, Clone, Copy)]
pub(super) struct Handover {
    pub(super) member: Pseudonym,
    pub(super) from: Option<Pseudonym>,
    pub(super) to: Option<Pseudonym>,
}

/// Of several requests for the same change, only the one whose step is recorded gets its handover.
type Outcome = Result<Option<Handover>, Problem>;

/// The queues of all elections that have requests.
pub(super) struct Queues {
    ledgers: Arc<Ledgers>,
    senders: Mutex<HashMap<ElectionId, mpsc::UnboundedSender<Request>>>,
}

struct Request {
    step: Step,
    /// The members whom the step names, in case they need a vacant key.
    members: Vec<(Pseudonym, Entitlement)>,
    outcome: oneshot::Sender<Outcome>,
}

impl Queues {
    pub(super) fn new(ledgers: Arc<Ledgers>) -> Self {
        Self { ledgers, senders: Mutex::default() }
    }

    /// Returns once the step is final, or turns out to change nothing.
    pub(super) async fn take(self: &Arc<Self>, id: ElectionId, step: Step, members: Vec<(Pseudonym, Entitlement)>) -> Outcome {
        let (outcome, told) = oneshot::channel();
        self.enqueue(id, Request { step, members, outcome });
        // A problem carries the id of the request, which the queue's task does not have.
        told.await.map_err(Problem::internal)?.map_err(|problem| Problem::refused(problem.code(), problem.detail().to_owned()))
    }

    fn enqueue(self: &Arc<Self>, id: ElectionId, request: Request) {
        let mut senders = self.senders.lock();
        if senders.get(&id).is_none_or(mpsc::UnboundedSender::is_closed) {
            let (sender, receiver) = mpsc::unbounded_channel(); // the limit on connections bounds it
            senders.insert(id, sender);
            tokio::spawn(Arc::clone(self).drain(id, receiver));
        }
        if let Some(sender) = senders.get(&id) {
            drop(sender.send(request)); // if the task has just died, the request sees its channel close
        }
    }

    async fn drain(self: Arc<Self>, id: ElectionId, mut receiver: mpsc::UnboundedReceiver<Request>) {
        let mut waiting = VecDeque::new();
        loop {
            {
                // Under the lock, no request can slip in between an empty queue and its removal.
                let mut senders = self.senders.lock();
                waiting.extend(std::iter::from_fn(|| receiver.try_recv().ok()));
                if waiting.is_empty() {
                    senders.remove(&id);
                    return;
                }
            }
            let batch = self.admit_newcomers(id, next_batch(&mut waiting)).await;
            let outcomes = self.record(id, &batch).await.unwrap_or_else(|problem| vec![Err(problem); batch.len()]);
            for (request, outcome) in batch.into_iter().zip(outcomes) {
                request.tell(outcome);
            }
        }
    }

    /// Certifies vacant keys for the members who have none. Returns the requests that can go on.
    async fn admit_newcomers(&self, id: ElectionId, batch: Vec<Request>) -> Vec<Request> {
        let Some(election) = self.ledgers.chains().election(id) else { return batch };
        let verdicts = election.sift_attendance(&steps_of(&election, &batch));
        let lacks_key: Vec<_> = verdicts.iter().map(|verdict| is_refused_as(verdict, Code::NotAMember)).collect();
        let named = batch.iter().zip(&lacks_key).filter(|(_, lacks)| **lacks).flat_map(|(request, _)| &request.members);
        let newcomers: BTreeMap<_, _> = named.filter(|(member, _)| election.voter(member).is_none()).copied().collect();
        let Err(problem) = self.certify_vacant(&election, newcomers).await else { return batch };
        let mut others = Vec::new();
        for (request, lacks_key) in batch.into_iter().zip(lacks_key) {
            if lacks_key { request.tell(Err(problem.clone())) } else { others.push(request) }
        }
        others
    }

    async fn certify_vacant(&self, election: &ElectionState, members: BTreeMap<Pseudonym, Entitlement>) -> Result<(), Problem> {
        let mut voters = Vec::new();
        for (pseudonym, entitlement) in members {
            let key = vacant_key(election, &pseudonym)?;
            voters.push(CertifiedVoter { pseudonym, key, weight: entitlement.to_certified() });
        }
        self.ledgers.certify_missing(election.id(), voters).await
    }

    /// Records the acceptable steps in one act, and returns the outcome of each request.
    async fn record(&self, id: ElectionId, batch: &[Request]) -> Result<Vec<Outcome>, Problem> {
        let mut outcomes: Vec<Outcome> = Vec::new();
        self.ledgers
            .ensure(id, &mut |now| {
                let election = now.election()?;
                let votes: Vec<_> = now.state().votes_of(election).map(Arc::as_ref).collect();
                let steps = steps_of(election, batch);
                let verdicts = election.sift_attendance_beside(&steps, &votes);
                let accepted: Vec<_> =
                    steps.iter().zip(&verdicts).filter(|(_, verdict)| verdict.is_ok()).map(|(step, _)| *step).collect();
                outcomes = steps.iter().zip(verdicts).map(|(step, verdict)| outcome(election, step, verdict)).collect();
                Ok(if accepted.is_empty() { Plan::Done } else { Plan::submit(now.act(Act::Attendance(accepted))) })
            })
            .await?;
        Ok(outcomes)
    }
}

impl Request {
    const fn member(&self) -> Pseudonym {
        match &self.step {
            Step::Unsigned { member, .. } => *member,
            Step::Numbered(step) => step.member,
        }
    }

    fn tell(self, outcome: Outcome) {
        drop(self.outcome.send(outcome)); // the caller may have gone
    }
}

/// Takes the oldest requests that fit into one act. A member's second request waits, because its sequence depends on the first.
fn next_batch(waiting: &mut VecDeque<Request>) -> Vec<Request> {
    let mut members = HashSet::new();
    let fits = |request: &Request| members.len() < MAX_ATTENDANCE_STEPS && members.insert(request.member());
    let (batch, later): (Vec<_>, Vec<_>) = waiting.drain(..).partition(fits);
    waiting.extend(later);
    batch
}

fn steps_of(election: &ElectionState, batch: &[Request]) -> Vec<AttendanceStep> {
    let step_of = |request: &Request| match &request.step {
        Step::Unsigned { member, change } => AttendanceStep::new(*member, election.attendance().next_sequence(member), *change),
        Step::Numbered(step) => *step,
    };
    batch.iter().map(step_of).collect()
}

fn is_refused_as(verdict: &Result<(), Refusal>, code: Code) -> bool {
    verdict.as_ref().is_err_and(|refusal| refusal.code() == code.as_str())
}

/// A step succeeds, without being recorded, if what it asks for is already the case.
fn outcome(election: &ElectionState, step: &AttendanceStep, verdict: Result<(), Refusal>) -> Outcome {
    let is_repeated = is_refused_as(&verdict, Code::StepSequence) && is_in_effect(election, &step.member, step.change);
    if is_repeated || is_refused_as(&verdict, Code::NoChange) {
        return Ok(None);
    }
    verdict?;
    let to = match step.change {
        AttendanceChange::Grant { holder } => Some(holder),
        AttendanceChange::Revoke => None,
        _ => return Ok(None),
    };
    Ok(Some(Handover { member: step.member, from: proxy_of(election, &step.member).map(|proxy| proxy.holder), to }))
}

/// Whether a member's attendance or proxy is as `change` would leave it.
pub(super) fn is_in_effect(election: &ElectionState, member: &Pseudonym, change: AttendanceChange) -> bool {
    let is_present = election.attendance().is_present(member);
    let held_by = proxy_of(election, member).map(|proxy| proxy.holder);
    match change {
        AttendanceChange::Arrive => is_present,
        AttendanceChange::Leave => !is_present,
        AttendanceChange::Grant { holder } => held_by == Some(holder),
        AttendanceChange::Revoke => held_by.is_none(),
        _ => false,
    }
}
