//! Opens and closes elections on time, has their results certified, and publishes them.
//!
//! It also runs the mail sender, does the server's work as a trustee, watches for the other trustees' turns, delivers
//! webhooks, guards other servers' elections and erases personal data, because these jobs belong on one gateway at a time too.
//!
//! Every step is an officer's act that the ledger accepts once, so concurrent schedulers are harmless. The scheduler has no
//! state: the due steps follow from the replica, the clock and the organisers' orders.

pub(crate) mod alarm;
pub(crate) mod losses;
mod turns;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::sync::watch;
use tracing::{info, warn};
use voting_api::codes::Code;
use voting_cluster::{Chain, shutdown};
use voting_core::election::{Phase, SecrecyLevel, Timing};
use voting_core::entry::{Act, Determination};
use voting_core::ids::ElectionId;
use voting_core::state::{Determined, ElectionState, LedgerState};
use voting_core::time::Timestamp;
use voting_gateway_base::panics::{caught, keep_running};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::disclosure::Disclosure;
use voting_gateway_elections::elections::partnered::is_decrypted_by_servers;
use voting_gateway_elections::elections::preconditions;
use voting_gateway_mailings::mail;

use crate::state::GatewayState;

/// How often to check for due steps.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Runs the scheduler, the mail sender and the server's work as a trustee until `stop` becomes true.
pub async fn run(state: GatewayState, stop: watch::Receiver<bool>) {
    tokio::join!(
        keep_running("trustee", stop.clone(), || state.elections.serve_as_trustee(stop.clone())),
        keep_running("steps", stop.clone(), || run_all_chains(state.clone(), stop.clone())),
        keep_running("erasures", stop.clone(), || state.erasures.run(stop.clone())),
        keep_running("turns", stop.clone(), || turns::run(&state, stop.clone())),
        keep_running("webhooks", stop.clone(), || deliver_webhooks(&state, stop.clone())),
        keep_running("guard", stop.clone(), || guard_others(&state, stop.clone())),
        keep_running("mail", stop.clone(), || mail::run(Arc::clone(&state.mail), stop.clone()))
    );
}

/// A practice must not reach the outside, whatever its store holds.
async fn deliver_webhooks(state: &GatewayState, stop: watch::Receiver<bool>) {
    if state.practice.is_none() {
        Arc::clone(&state.webhooks).run(stop).await;
    }
}

/// A network's store may come from a single server's backup, and have its pairings.
async fn guard_others(state: &GatewayState, stop: watch::Receiver<bool>) {
    if state.check_can_pair().is_ok() {
        Arc::clone(&state.guard).run(stop).await;
    }
}

/// Gives each chain its own loop, so that a chain without a quorum delays no election on another.
async fn run_all_chains(state: GatewayState, stop: watch::Receiver<bool>) {
    let (mut added, mut known, mut loops) = (state.ledgers.chains().added(), BTreeSet::new(), FuturesUnordered::new());
    loop {
        let new = state.ledgers.chains().all().into_iter().filter(|chain| known.insert(chain.partition));
        loops.extend(new.map(|chain| run_due_steps(&state, chain, stop.clone())));
        tokio::select! {
            Ok(()) = added.changed() => {}
            _ = loops.next() => return loops.collect().await, // a loop ends only when all must
        }
    }
}

async fn run_due_steps(state: &GatewayState, chain: Arc<Chain>, mut stop: watch::Receiver<bool>) {
    // A run-off may wait for days, so each reason is logged only once.
    let mut logged = BTreeSet::new();
    loop {
        for (election, step) in due(&chain.replica.state(), state.ledgers.earliest_now()) {
            if step != Step::Enter(Phase::Open) && state.ledgers.ignores_date() {
                continue;
            }
            // A step that panics must not keep the other elections waiting.
            let Some(done) = caught(take(state, election, step)).await else { continue };
            match done {
                Ok(true) => info!(%election, ?step, "carried out on time"),
                Ok(false) => {}
                // A chair's request got there first.
                Err(_) if !due(&chain.replica.state(), state.ledgers.earliest_now()).contains(&(election, step)) => {}
                Err(problem) if problem.is(Code::NoRunOff) => {
                    if logged.insert((election, problem.detail().to_owned())) {
                        warn!(%election, ?step, ?problem, "not carried out; this run-off waits for its organiser");
                    }
                }
                Err(problem) => warn!(%election, ?step, ?problem, "not carried out; it will be tried again"),
            }
        }
        tokio::select! {
            () = tokio::time::sleep(POLL_INTERVAL) => {}
            () = shutdown::requested(&mut stop) => return,
        }
    }
}

/// Takes a step. Returns false if it needs an order or a decision that nobody has given.
pub(crate) async fn take(state: &GatewayState, election: ElectionId, step: Step) -> Result<bool, Problem> {
    match step {
        Step::Enter(Phase::Open) => open(state, election).await?,
        Step::Enter(Phase::Published) => publish(state, election).await?,
        Step::Enter(to) => state.ledgers.act(election, Act::Advance { to }).await?,
        Step::CertifyResult => match state.elections.certify_result(election).await {
            Err(problem) if problem.is(Code::TieOpen) => return Ok(false),
            certified => certified?,
        },
        Step::PublishIfOrdered => {
            if !state.elections.is_publication_ordered(election).await? {
                return Ok(false);
            }
            publish(state, election).await?;
        }
    }
    Ok(true)
}

/// Makes the checks of a request, so it refuses a run-off that would give somebody a second office.
async fn publish(state: &GatewayState, id: ElectionId) -> Result<(), Problem> {
    let election = state.ledgers.current(id)?;
    state.elections.publish_result(&election).await
}

async fn open(state: &GatewayState, id: ElectionId) -> Result<(), Problem> {
    if let Some(election) = state.ledgers.chains().election(id) {
        state.elections.check_countable(&election).await?;
    }
    state.door.carry_proxies_over(id).await?;
    state.ledgers.act(id, Act::Advance { to: Phase::Open }).await
}

/// A step that an election's own rules call for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Enter(Phase),
    CertifyResult,
    /// The count may have finished after the request to close had ended.
    PublishIfOrdered,
}

fn due(snapshot: &LedgerState, now: Timestamp) -> Vec<(ElectionId, Step)> {
    let step =
        |election: &ElectionState| if election.is_meeting() { due_in_meeting(snapshot, election) } else { due_step(election, now) };
    snapshot.elections().filter_map(|election| Some((election.id(), step(election)?))).collect()
}

/// A meeting has no count of its own. It is published after its last vote.
fn due_in_meeting(snapshot: &LedgerState, meeting: &ElectionState) -> Option<Step> {
    let is_over = meeting.phase() == Phase::Closed && snapshot.votes_of(meeting).all(|vote| vote.phase().is_finished());
    is_over.then_some(Step::Enter(Phase::Published))
}

/// Whether a determination is one of those for which a count may have to wait.
const fn comes_before_the_count(made: &Determined) -> bool {
    !matches!(made.determination, Determination::Edition(_) | Determination::Withdrawal { .. })
}

/// Returns the step that is due in an election, if any.
fn due_step(election: &ElectionState, now: Timestamp) -> Option<Step> {
    let definition = election.definition();
    // The request to close cannot count such an election itself, and leaves an order instead.
    let is_counted_later = match definition.secrecy.level() {
        SecrecyLevel::Open => election.paper().is_some() || election.determinations().iter().any(comes_before_the_count),
        _ => is_decrypted_by_servers(definition),
    };
    let is_vote = election.meeting_id().is_some();
    match election.phase() {
        Phase::Closed if election.awaits_final_roll() || election.awaits_paper() => None,
        // Steps are taken one by one, so waiting for this count would keep other elections from opening and closing.
        Phase::Closed if election.is_being_counted() => None,
        // A sealed election is counted as soon as it is decrypted, even without fixed times.
        Phase::Closed if election.definition().secrecy.trustees().is_some() => election.tally().map(|_| Step::CertifyResult),
        Phase::Closed if is_counted_later || is_vote => Some(Step::CertifyResult),
        // A result that would reveal individual votes must be published manually.
        Phase::Tallied if Disclosure::of(election).is_some() => None,
        Phase::Tallied if is_vote => Some(Step::Enter(Phase::Published)),
        Phase::Tallied if definition.timing != Timing::Fixed && is_counted_later => Some(Step::PublishIfOrdered),
        _ if definition.timing != Timing::Fixed => None,
        Phase::Scheduled if now >= definition.opens_at && !preconditions::has_ended(election, now) => {
            Some(Step::Enter(Phase::Open))
        }
        Phase::Open if now >= election.closes_at() => Some(Step::Enter(Phase::Closed)),
        Phase::Closed => Some(Step::CertifyResult),
        Phase::Tallied => Some(Step::Enter(Phase::Published)),
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_core::ballot::Selection;
    use voting_core::codec::Canonical as _;
    use voting_core::election::ElectionDefinition;
    use voting_core::testing::chain::definition;
    use voting_core::testing::sealed::SealedChain;

    use super::*;

    /// A sealed election with fixed times that is counted, and in which voters have marked these options.
    fn counted(marks: &[u16]) -> SealedChain {
        let officers = definition(1, &["Ada", "Bob"]);
        let closes_at = officers.opens_at.saturating_add(Duration::from_secs(600));
        let rules = ElectionDefinition { timing: Timing::Fixed, closes_at, ..officers };
        let mut chain = SealedChain::open(&rules, 1, 1, marks.len() as u64).unwrap();
        let cast: Vec<_> = (0..).zip(marks).map(|(voter, mark)| chain.cast(voter, 1, &[Selection::Marks(vec![*mark])])).collect();
        chain.chain.append(&cast).unwrap();
        while chain.chain.state.timestamp() < closes_at {
            chain.chain.append(&[]).unwrap();
        }
        chain.advance(Phase::Closed).unwrap();
        assert_eq!(due_step(chain.election(), closes_at), None, "nobody knows the sums");
        chain.decrypt(1).unwrap();
        assert_eq!(due_step(chain.election(), closes_at), Some(Step::CertifyResult));
        assert!(chain.election().expect_count(chain.election().lot_seed().unwrap()));
        assert_eq!(due_step(chain.election(), closes_at), None, "other elections' steps do not wait for the count");
        chain.election().finish_count();
        assert_eq!(due_step(chain.election(), closes_at), Some(Step::CertifyResult));
        let report = chain.election().result(chain.election().lot_seed().unwrap()).unwrap().digest();
        let tally = chain.chain.act(chain.id, Act::Tally { report });
        chain.chain.append(&[tally]).unwrap();
        assert_eq!(chain.election().phase(), Phase::Tallied);
        chain
    }

    #[test]
    fn a_result_that_tells_how_people_voted_waits_for_somebody() {
        let due = |marks: &[u16]| due_step(counted(marks).election(), Timestamp::MAX);
        assert_eq!(due(&[0, 0, 0, 0, 0, 0, 0, 0, 0, 1]), Some(Step::Enter(Phase::Published)));
        assert_eq!(due(&[0, 0, 0, 0, 0, 0, 0, 0, 1]), None, "few ballots");
        assert_eq!(due(&[1; 12]), None, "all alike");
    }
}
