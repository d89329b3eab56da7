//! Keeps looking for changes that the store has lost. Every gateway does this, because each has seen other writes.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tracing::{debug, warn};
use voting_cluster::shutdown;

use crate::outdated::{self, Loss};
use crate::problem::Problem;
use crate::state::GatewayState;
use crate::troubles::Trouble;

/// The shortest pause between two surveys. A gateway learns of another's writes, and of its findings, within about this time.
const MIN_PAUSE: Duration = Duration::from_secs(2);
const MAX_PAUSE: Duration = Duration::from_secs(30);
/// With many elections, the pause is this many times as long as a survey, so that surveys stay a small part of the work.
const PAUSE_FACTOR: u32 = 50;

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

/// Surveys until `stop` becomes true. A single server's store cannot go back while it runs, so that stops once all is well.
pub(crate) async fn run(state: GatewayState, mut stop: watch::Receiver<bool>) {
    let surveys = async {
        loop {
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
