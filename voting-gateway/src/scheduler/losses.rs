//! Keeps looking for changes that the store has lost. Every gateway does this, because each has seen other writes.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tracing::{debug, warn};
use voting_cluster::shutdown;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::troubles::Trouble;
use voting_gateway_office::outdated::{self, Loss};

use crate::state::GatewayState;

/// The shortest pause between two surveys. A gateway learns of another's writes, and of its findings, within about this time.
const MIN_PAUSE: Duration = Duration::from_secs(2);
const MAX_PAUSE: Duration = Duration::from_secs(30);
/// With many elections, the pause is this many times as long as a survey, so that surveys stay a small part of the work.
const PAUSE_FACTOR: u32 = 50;
/// Finished elections admit nobody, and there may be thousands.
const MIN_FINISHED_PAUSE: Duration = Duration::from_secs(60);

/// Returns what is outdated now, and raises or ends the trouble.
pub(crate) async fn survey(state: &GatewayState) -> Result<Vec<Loss>, Problem> {
    let losses = Box::pin(outdated::survey(&state.rolls, &state.ledgers)).await?;
    let summary = outdated::summary(&losses);
    if summary.is_some() && !state.troubles.current().contains_key(&Trouble::Outdated) {
        warn!(losses = losses.len(), "the store has lost recent changes; `voting repair` says what to do");
    }
    state.troubles.set(Trouble::Outdated, summary);
    Ok(losses)
}

/// Checks the finished elections, for the next [`survey`] to report.
pub(crate) async fn survey_finished(state: &GatewayState) -> Result<(), Problem> {
    Box::pin(outdated::survey_finished(&state.rolls, &state.ledgers)).await
}

/// Surveys until `stop` becomes true. A single server's store cannot go back while it runs, so that stops once all is well.
pub(crate) async fn run(state: GatewayState, mut stop: watch::Receiver<bool>) {
    let surveys = async {
        let mut finished_due = Instant::now();
        loop {
            let now = Instant::now();
            if now >= finished_due && survey_finished(&state).await.is_ok() {
                finished_due = now + now.elapsed().saturating_mul(PAUSE_FACTOR).max(MIN_FINISHED_PAUSE);
            }
            let began = Instant::now();
            match survey(&state).await {
                Ok(losses) if losses.is_empty() && !state.is_in_network.load(Ordering::Relaxed) => return,
                Ok(_) => {}
                Err(problem) => debug!(code = problem.code(), "cannot check whether the store has lost changes"),
            }
            sleep(began.elapsed().saturating_mul(PAUSE_FACTOR).clamp(MIN_PAUSE, MAX_PAUSE)).await;
        }
    };
    tokio::select! {
        () = surveys => {}
        () = shutdown::requested(&mut stop) => {}
    }
}
