//! Watches Redis. Every gateway does so for itself, because a Redis in trouble can neither pass on a report nor grant a lease.

use std::time::Duration;

use tokio::sync::watch;
use tracing::warn;
use voting_cluster::redis::RedisFault;
use voting_cluster::shutdown;

use crate::state::GatewayState;
use crate::troubles::Trouble;

/// Each look asks every server, from every gateway.
const POLL_INTERVAL: Duration = Duration::from_secs(10);

/// Runs until `stop` becomes true. It ends at once if the network has no Redis.
pub(crate) async fn run(state: GatewayState, mut stop: watch::Receiver<bool>) {
    let watching = async {
        while let Some(health) = state.backend().network.redis_health().await {
            let detail = match health {
                Ok(health) => describe(&health.faults),
                Err(error) => Some(error.to_string()),
            };
            if let Some(detail) = &detail
                && !state.troubles.current().contains_key(&Trouble::Redis)
            {
                warn!("{detail}");
            }
            state.troubles.set(Trouble::Redis, detail);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    tokio::select! {
        () = watching => {}
        () = shutdown::requested(&mut stop) => {}
    }
}

fn describe(faults: &[RedisFault]) -> Option<String> {
    let sentences: Vec<_> = faults.iter().map(|fault| format!("{}. To fix it: {}.", fault.what, fault.fix)).collect();
    if sentences.is_empty() { None } else { Some(sentences.join(" ")) }
}
