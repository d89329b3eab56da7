//! The work that only one gateway of a network does at a time: deadlines, mail, backups and simulated trustees.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures_util::FutureExt as _;
use tokio::sync::watch;
use tokio::task::JoinSet;
use voting_cluster::leadership::{DEFAULT_LEASE, Leadership};
use voting_cluster::shutdown;
use voting_core::seams::LockManager;
use voting_gateway_backup::erased;

use crate::backup::schedule::{Plan, Schedule};
use crate::backup::{Source, announced};
use crate::state::GatewayState;
use crate::{demo, scheduler};

/// The name of the lease. Gateways of every version must agree on it.
const LEASE: &str = "scheduler";

/// What the gateway on duty does, besides running the scheduler.
#[derive(Default)]
pub(super) struct Duties {
    pub(super) backups: Option<Plan>,
    /// With it, backups hold the whole server and not only its store.
    pub(super) source: Option<Source>,
    /// The data folder, which gets a list of the erased elections.
    pub(super) data: Option<PathBuf>,
    pub(super) simulates_trustees: bool,
}

impl Duties {
    /// Runs until `stopping` becomes true. With `locks`, it works only while it holds the lease.
    pub(super) async fn run(self, state: GatewayState, locks: Option<Arc<dyn LockManager>>, mut stopping: watch::Receiver<bool>) {
        let Some(locks) = locks else { return self.work(&state, stopping).await };
        let (_fitness, fit) = watch::channel(true);
        let leadership = Leadership::run_for(locks, LEASE, DEFAULT_LEASE, fit);
        let mut leading = leadership.leading();
        loop {
            tokio::select! {
                () = shutdown::requested(&mut stopping) => return,
                led = leading.wait_for(|leading| leading.token.is_some()) => if led.is_err() { return },
            }
            let (stop, stopped) = watch::channel(false);
            let relief = async {
                tokio::select! {
                    () = shutdown::requested(&mut stopping) => {}
                    _ = leading.wait_for(|leading| leading.token.is_none()) => {}
                }
                stop.send_replace(true); // each task finishes its current step
            };
            tokio::join!(self.work(&state, stopped), relief);
        }
    }

    async fn work(&self, state: &GatewayState, stop: watch::Receiver<bool>) {
        let mut tasks = JoinSet::new();
        tasks.spawn(scheduler::run(state.clone(), stop.clone()).boxed());
        tasks.spawn(scheduler::alarm::run(state.clone(), self.data.clone(), stop.clone()).boxed());
        if self.simulates_trustees {
            tasks.spawn(demo::run_trustees(state.clone(), stop.clone()).boxed());
        }
        if let Some(data) = self.data.clone() {
            tasks.spawn(erased::keep_list(state.ledgers.clone(), data, stop.clone()).boxed());
        }
        if let Some(plan) = self.backups.clone() {
            let schedule = match self.source.clone() {
                Some(source) => Schedule::of_server(plan, source),
                None => Schedule::new(plan),
            };
            tasks.spawn(schedule.run(state.clone(), stop).boxed());
        } else if state.is_in_network.load(Ordering::Relaxed) {
            tasks.spawn(announced::report_no_backups(state.clone(), stop).boxed());
        }
        // A panic of one task must not end the others, so it is passed on only when all have stopped.
        let mut panic = None;
        while let Some(ended) = tasks.join_next().await {
            panic = panic.or(ended.err().and_then(|error| error.try_into_panic().ok()));
        }
        if let Some(panic) = panic {
            std::panic::resume_unwind(panic);
        }
    }
}
