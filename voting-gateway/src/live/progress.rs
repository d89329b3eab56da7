//! Polls the progress of pending ballots that have subscribers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use serde_json::Value;
use tokio::sync::{mpsc, watch};
use tokio::time::{MissedTickBehavior, interval};
use voting_cluster::EntryStatus;
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, BallotHash};

use super::command::Command;
use super::models::{LiveProgress, LiveStage};
use super::payload;
use crate::state::{GatewayState, WeakState};

/// How often to poll.
const POLL_INTERVAL: Duration = Duration::from_millis(150);
/// Timeout for the authorities' replies. A slower authority appears in a later poll.
const INQUIRY_TIMEOUT: Duration = Duration::from_millis(300);
/// Maximum number of ballots per inquiry. The others report only their stage.
const MAX_POLLED_BALLOTS: usize = 4 * voting_cluster::MAX_INQUIRY;

/// Returns a ballot's progress from local data only.
pub(super) fn local(state: &GatewayState, ballot: BallotHash) -> Value {
    show(&epoch_for(state, ballot), ballot, &state.ledgers.ballot_status(ballot), &[])
}

/// Sends the hub the progress of the subscribed ballots.
pub(super) async fn poll(state: WeakState, hub: mpsc::WeakSender<Command>, mut demand: watch::Receiver<BTreeSet<BallotHash>>) {
    let mut tick = interval(POLL_INTERVAL);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        let ballots = match demand.wait_for(|demand| !demand.is_empty()).await {
            Ok(demand) => demand.clone(),
            Err(_) => return, // the hub has ended
        };
        tick.tick().await;
        let (Some(state), Some(hub)) = (state.upgrade(), hub.upgrade()) else { return };
        if hub.send(Command::Ballots(inquire(&state, ballots).await)).await.is_err() {
            return;
        }
    }
}

async fn inquire(state: &GatewayState, ballots: BTreeSet<BallotHash>) -> Vec<(BallotHash, Value)> {
    // Each refusal needs the authorities' heights. Concurrent reviews share an inquiry.
    let reviews = ballots.into_iter().map(|ballot| async move { (ballot, state.ledgers.review_ballot(ballot).await) });
    let statuses = join_all(reviews).await;
    let pending = statuses.iter().filter(|(_, status)| *status == EntryStatus::Pending);
    let submitted =
        pending.filter_map(|(ballot, _)| Some((*ballot, state.ledgers.submitted_ballot(ballot)?))).take(MAX_POLLED_BALLOTS);
    let submitted: Vec<_> =
        submitted.map(|(ballot, at)| (state.ledgers.chains().of(at.election).partition, ballot, at.entry)).collect();
    let asked = state.ledgers.chains().all().into_iter().map(|chain| {
        let own = submitted.iter().filter(|(partition, ..)| *partition == chain.partition);
        let (ballots, entries): (Vec<_>, Vec<_>) = own.map(|(_, ballot, entry)| (*ballot, *entry)).unzip();
        async move { ballots.into_iter().zip(chain.network.holders(&entries, INQUIRY_TIMEOUT).await) }
    });
    let holders: BTreeMap<_, _> = join_all(asked).await.into_iter().flatten().collect();
    let shown = statuses.into_iter().map(|(ballot, status)| {
        let agreed = holders.get(&ballot).map_or(&[][..], Vec::as_slice);
        (ballot, show(&epoch_for(state, ballot), ballot, &status, agreed))
    });
    shown.collect()
}

/// Returns the authorities that decide on a ballot. During a change, its chain may still have the former ones.
fn epoch_for(state: &GatewayState, ballot: BallotHash) -> Arc<Epoch> {
    let chain = state.ledgers.submitted_ballot(&ballot).map(|submitted| state.ledgers.chains().of(submitted.election));
    Arc::clone(chain.as_ref().unwrap_or(state.ledgers.chains().main()).replica.state().epoch())
}

fn show(epoch: &Epoch, ballot: BallotHash, status: &EntryStatus, agreed: &[AuthorityIndex]) -> Value {
    let stage = match status {
        EntryStatus::Unknown => LiveStage::Unknown,
        EntryStatus::Pending => LiveStage::Pending,
        EntryStatus::Final(_) => LiveStage::Final,
        EntryStatus::Refused { .. } => LiveStage::Refused,
    };
    let authorities: Vec<String> = epoch.authorities.iter().map(|authority| authority.name.clone()).collect();
    let agreed = agreed.iter().filter_map(|index| authorities.get(usize::from(index.0)).cloned()).collect();
    payload::json(&LiveProgress { ballot_hash: ballot.to_string(), stage, agreed, authorities, quorum: epoch.quorum })
}
