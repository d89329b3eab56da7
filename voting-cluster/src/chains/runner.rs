//! Starts a process's part of each chain, as soon as the main chain adds it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};
use tracing::{Instrument as _, error, info_span};
use voting_core::chains::AddedChain;
use voting_core::ids::PartitionId;

use crate::replica::Replica;
use crate::shutdown;

/// The delay before a chain that did not start is tried again.
const RETRY_DELAY: Duration = Duration::from_secs(2);

/// Knows how to start a process's part of a chain.
#[async_trait]
pub(crate) trait ChainStarter: Send + Sync + 'static {
    /// The running part. Dropping it must stop it.
    type Running: Send + Sync + 'static;
    type Error: Display + Send + 'static;

    /// Returns `None` if the process has no part in this chain.
    async fn start(&self, chain: AddedChain) -> Result<Option<Self::Running>, Self::Error>;

    /// Whether a process should start without the chain that failed so.
    fn is_tolerable(_error: &Self::Error) -> bool {
        false
    }
}

type Running<T> = watch::Sender<BTreeMap<PartitionId, T>>;

/// The running parts of the added chains.
pub(crate) struct ChainRunner<T> {
    running: Running<T>,
    stop: watch::Sender<bool>,
    task: JoinHandle<()>,
}

impl<T: Send + Sync + 'static> ChainRunner<T> {
    /// Starts the known chains in parallel, and fails if one of them does so intolerably. A chain that is added later must not stop
    /// the running ones, so each of its failures is tolerated: it is logged, and the start is repeated.
    pub(crate) async fn start<S: ChainStarter<Running = T>>(main: Arc<Replica>, starter: S) -> Result<Self, S::Error> {
        let (starter, known) = (Arc::new(starter), main.state().added_chains().to_vec());
        let mut starting = JoinSet::new();
        for chain in known.iter().copied() {
            let starter = Arc::clone(&starter);
            starting.spawn(async move { (chain.partition, start_one(starter.as_ref(), chain).await) });
        }
        let (mut running, mut settled) = (BTreeMap::new(), BTreeSet::new());
        for (partition, started) in starting.join_all().await {
            if !started.as_ref().is_err_and(S::is_tolerable) {
                running.extend(started?.map(|part| (partition, part)));
                settled.insert(partition);
            }
        }
        let (running, (stop, stopping)) = (Running::new(running), watch::channel(false));
        let task = tokio::spawn(start_later_chains(main, starter, settled, running.clone(), stopping));
        Ok(Self { running, stop, task })
    }

    /// Locks the running parts. Hold the guard briefly.
    pub(crate) fn running(&self) -> watch::Ref<'_, BTreeMap<PartitionId, T>> {
        self.running.borrow()
    }

    /// Waits until at least `count` parts run.
    pub(crate) async fn started(&self, count: usize) {
        let _ = self.running.subscribe().wait_for(|running| running.len() >= count).await; // `self` holds the sender
    }

    /// Starts no more chains, and returns the running parts for the caller to stop.
    pub(crate) async fn finish(self) -> Vec<T> {
        self.stop.send_replace(true);
        let _ = self.task.await; // a panic was already reported
        self.running.send_replace(BTreeMap::new()).into_values().collect()
    }
}

impl<T> std::fmt::Debug for ChainRunner<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_set().entries(self.running.borrow().keys()).finish()
    }
}

async fn start_one<S: ChainStarter>(starter: &S, chain: AddedChain) -> Result<Option<S::Running>, S::Error> {
    starter.start(chain).instrument(info_span!("chain", number = chain.partition.0)).await
}

async fn start_later_chains<S: ChainStarter>(
    main: Arc<Replica>,
    starter: Arc<S>,
    mut known: BTreeSet<PartitionId>,
    running: Running<S::Running>,
    mut stopping: watch::Receiver<bool>,
) {
    let (mut heights, mut starting) = (main.heights(), JoinSet::new());
    loop {
        for chain in main.state().added_chains().iter().filter(|chain| known.insert(chain.partition)) {
            starting.spawn(start_until_it_runs(Arc::clone(&starter), *chain, running.clone()));
        }
        tokio::select! {
            () = shutdown::requested(&mut stopping) => return starting.shutdown().await,
            _ = heights.changed() => {} // `main` holds the sender
        }
    }
}

async fn start_until_it_runs<S: ChainStarter>(starter: Arc<S>, chain: AddedChain, running: Running<S::Running>) {
    loop {
        match start_one(starter.as_ref(), chain).await {
            Ok(part) => return running.send_modify(|running| running.extend(part.map(|part| (chain.partition, part)))),
            Err(error) => error!(chain = %chain.partition, %error, "a chain does not start; that is tried again"),
        }
        tokio::time::sleep(RETRY_DELAY).await;
    }
}
