//! Watches Redis. Every gateway does so for itself, because a Redis in trouble can neither pass on a report nor grant a lease.

use std::time::Duration;

use tokio::sync::watch;
use tracing::warn;
use voting_cluster::redis::RedisFault;
use voting_cluster::shutdown;
use voting_gateway_base::troubles::{Report, Trouble};

use crate::state::GatewayState;

/// Each look asks every server, from every gateway.
const POLL_INTERVAL: Duration = Duration::from_secs(10);

/// Runs until `stop` becomes true. It ends at once if the network has no Redis.
pub(crate) async fn run(state: GatewayState, mut stop: watch::Receiver<bool>) {
    let watching = async {
        while let Some(health) = state.backend().network.redis_health().await {
            let report = match health {
                Ok(health) => describe(&health.faults),
                Err(error) => Some(Report { detail: error.to_string(), causes: ["silent".to_owned()].into() }),
            };
            let known = state.troubles.reports().remove(&Trouble::Redis).map(|before| before.causes).unwrap_or_default();
            if let Some(report) = &report
                && !report.causes.is_subset(&known)
            {
                warn!("{}", report.detail);
            }
            state.troubles.report(Trouble::Redis, report);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    tokio::select! {
        () = watching => {}
        () = shutdown::requested(&mut stop) => {}
    }
}

fn describe(faults: &[RedisFault]) -> Option<Report> {
    if faults.is_empty() {
        return None;
    }
    let sentences: Vec<_> = faults.iter().map(|fault| format!("{}. To fix it: {}.", fault.what, fault.fix)).collect();
    let causes = faults.iter().flat_map(|fault| fault.causes.iter().cloned()).collect();
    Some(Report { detail: sentences.join(" "), causes })
}
