//! Watches for elections that are waiting for a trustee or an organiser, and has those people mailed.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tracing::warn;
use voting_cluster::shutdown;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::trustees::may_wait_for_people;

use crate::state::GatewayState;

/// The shortest and the longest pause between two looks.
const PAUSE_RANGE: (Duration, Duration) = (Duration::from_millis(500), Duration::from_secs(30));
/// A pause is this many times as long as the look before it, so that thousands of abandoned drafts cannot keep the store busy.
const PAUSE_FACTOR: u32 = 10;

/// Runs until `stop` becomes true.
pub(super) async fn run(state: &GatewayState, mut stop: watch::Receiver<bool>) {
    loop {
        let begun = Instant::now();
        look(state).await;
        tokio::select! {
            () = sleep(begun.elapsed().saturating_mul(PAUSE_FACTOR).clamp(PAUSE_RANGE.0, PAUSE_RANGE.1)) => {}
            () = shutdown::requested(&mut stop) => return,
        }
    }
}

async fn look(state: &GatewayState) {
    let waiting: Vec<_> = state.ledgers.chains().snapshot().elections().filter(|one| may_wait_for_people(one)).cloned().collect();
    // If the store fails, the mail sender reports it.
    if waiting.is_empty() || !state.mail.can_send().await.unwrap_or(false) {
        return;
    }
    for election in waiting {
        let team = async {
            let mut team = state.access.team(election.id()).await?;
            team.helpers.extend(team.organiser);
            Ok::<_, Problem>(Vec::from_iter(team.helpers))
        };
        if let Err(problem) = state.mail.queue_turns(&election, team).await {
            warn!(election = %election.id(), ?problem, "mails to trustees cannot be queued; it will be tried again");
        }
    }
}
