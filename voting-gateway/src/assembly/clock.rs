//! Gives a server on one machine a guarded clock, and keeps watch over it.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;
use tracing::{info, warn};
use voting_api::DateState;
use voting_cluster::clock::{GuardedClock, SystemClock};
use voting_cluster::shutdown;
use voting_core::seams::{Clock, ClockReading};
use voting_gateway_base::troubles::Trouble;

use super::builder::ServerBuilder;
use crate::state::GatewayState;

/// How often to look for a change that must be reported.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How often the trusted moment is saved. After a crash, the server seems to have been off this much longer.
const SAVE_INTERVAL: Duration = Duration::from_mins(5);

impl ServerBuilder {
    /// Puts a guard between the machine's clock and the authorities in this process. A demonstration has nothing to lose.
    pub(super) fn guard_clock(&mut self) -> Option<Arc<GuardedClock>> {
        if self.deployed.is_some() || self.seams.clock.is_some() || (self.config.is_demo && self.machine_clock.is_none()) {
            return None;
        }
        let machine = self.machine_clock.take().unwrap_or_else(|| Arc::new(SystemClock::new()));
        let guard = Arc::new(GuardedClock::new(machine, self.network.data.as_deref()));
        self.seams.clock = Some(Arc::clone(&guard) as _);
        Some(guard)
    }
}

/// The gateway's clock: the authorities' time, but never later than the guard's.
///
/// The authorities' time does not go back with the machine's, so elections would close early after a correction.
pub(super) struct GatewayClock {
    pub(super) agreed: Arc<dyn Clock>,
    pub(super) guard: Arc<GuardedClock>,
}

impl Clock for GatewayClock {
    fn read(&self) -> ClockReading {
        let agreed = self.agreed.read();
        ClockReading { now: agreed.now.min(self.guard.verdict().now), ..agreed }
    }

    fn monotonic(&self) -> Duration {
        self.agreed.monotonic()
    }
}

/// Reports on the date, and saves the trusted moment, until `stop` becomes true.
pub(super) async fn keep_watch(state: GatewayState, guard: Arc<GuardedClock>, mut stop: watch::Receiver<bool>) {
    let (mut known, mut save_at) = (DateState::Trusted, Instant::now());
    loop {
        let status = state.ledgers.date_status();
        let has_changed = std::mem::replace(&mut known, status.state) != status.state;
        match &status.detail {
            Some(detail) if has_changed => warn!("{detail}"),
            None if has_changed => info!(date = %status.machine_time, "the clock is trusted again"),
            _ => {}
        }
        state.troubles.set(Trouble::Clock, if status.needs_help { status.detail } else { None });
        if has_changed || Instant::now() >= save_at {
            save(&guard).await;
            save_at = Instant::now() + SAVE_INTERVAL;
        }
        tokio::select! {
            () = tokio::time::sleep(POLL_INTERVAL) => {}
            () = shutdown::requested(&mut stop) => break,
        }
    }
    save(&guard).await;
}

async fn save(guard: &Arc<GuardedClock>) {
    let guard = Arc::clone(guard);
    if let Ok(Err(error)) = tokio::task::spawn_blocking(move || guard.save()).await {
        warn!(%error, "the trusted time was not saved, so the next start may doubt the date");
    }
}
