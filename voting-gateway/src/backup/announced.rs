//! Sees to it that an announcement in a network is backed up, or that its organiser is warned.
//!
//! The ledgers outlive the store, and then need the election's secret, key and roll. Any gateway can announce, but only the one on duty
//! makes backups. That one sees the announcement on the ledger, and answers with a [`Report`] in the store.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};
use tracing::warn;
use voting_cluster::shutdown;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_backup::erased;
use voting_gateway_backup::expected::{Expected, is_running};
use voting_gateway_backup::report::Report;
use voting_gateway_base::troubles::Trouble;

use crate::state::GatewayState;

/// How often the gateway on duty looks at the store and its folder, and reports.
pub(super) const POLL_INTERVAL: Duration = Duration::from_secs(30);
/// How often to look while an organiser may be waiting.
pub(super) const QUICK_INTERVAL: Duration = Duration::from_millis(200);
/// How long an announcement waits for its backup. It must fit into the request's timeout.
const ANNOUNCEMENT_WAIT: Duration = Duration::from_secs(10);

/// Waits until an election that has just been announced is in a backup, or it is clear that this will take longer.
pub(crate) async fn await_backup(state: &GatewayState, id: ElectionId) {
    if !state.ledgers.chains().election(id).is_some_and(|election| needs_backup(state, &election)) {
        return;
    }
    let store = state.backend().store.as_ref();
    let waiting = async {
        while !matches!(Report::read(store).await, Ok(Some(report)) if report.has_dealt_with(id)) {
            sleep(QUICK_INTERVAL).await;
        }
    };
    let _ = timeout(ANNOUNCEMENT_WAIT, waiting).await; // `lacks_backup` then warns
}

/// Whether the loss of the store would be the end of an announced election.
pub(crate) async fn lacks_backup(state: &GatewayState, election: &ElectionState) -> Result<bool, StoreError> {
    if !needs_backup(state, election) {
        return Ok(false);
    }
    let report = Report::read(state.backend().store.as_ref()).await?;
    Ok(report.is_none_or(|report| !report.saved.contains(&election.id())))
}

/// A whole server loses its ledger and its store together.
fn needs_backup(state: &GatewayState, election: &ElectionState) -> bool {
    state.is_in_network.load(Ordering::Relaxed) && is_running(&state.ledgers, election)
}

/// Tells the administrators that this gateway of a network makes no backups.
pub(crate) fn warn_of_no_backups(state: &GatewayState) {
    let detail = format!(
        "Backups are off on {}, so elections cannot be counted if Redis loses its data. Add the section [backup] with \
         folder = \"data/backups\" to its configuration, and restart it",
        state.config.name
    );
    warn!("{detail}");
    state.troubles.set(Trouble::Backup, Some(detail));
}

/// Reports for a gateway on duty that makes no backups, until `stop` becomes true.
pub(crate) async fn report_no_backups(state: GatewayState, mut stop: watch::Receiver<bool>) {
    loop {
        let step = async {
            let running = running_elections(&state);
            publish(&state, &Report::new(&state.config.name, &Expected::of(&state.ledgers, state.rolls.keyring()))).await;
            await_news(&state, &running).await;
        };
        tokio::select! {
            () = step => {}
            () = shutdown::requested(&mut stop) => return,
        }
    }
}

pub(super) async fn publish(state: &GatewayState, report: &Report) {
    if let Err(error) = report.write(state.backend().store.as_ref()).await {
        warn!(%error, "the other gateways could not be told which elections are backed up");
    }
}

pub(super) fn running_elections(state: &GatewayState) -> BTreeSet<ElectionId> {
    let snapshot = state.ledgers.chains().snapshot();
    snapshot.elections().filter(|election| is_running(&state.ledgers, election)).map(|election| election.id()).collect()
}

/// Waits until the next poll is due, or an election has been announced, has finished or has been erased.
pub(super) async fn await_news(state: &GatewayState, running: &BTreeSet<ElectionId>) {
    let next_poll = Instant::now() + POLL_INTERVAL;
    let erasures = || state.ledgers.chains().snapshot().states().flat_map(erased::times).count();
    let known_erasures = erasures();
    while Instant::now() < next_poll && running_elections(state) == *running && erasures() == known_erasures {
        sleep(QUICK_INTERVAL).await;
    }
}
