//! An authority's nodes on the added chains.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::FutureExt as _;
use parking_lot::Mutex;
use tokio::task::JoinSet;
use tracing::warn;
use voting_core::chains::AddedChain;
use voting_core::seams::{Clock as _, Ledger as _};

use super::chain_record::ChainRecord;
use super::error::DeployError;
use super::host::{ChainNode, Host};
use crate::chains::{ChainRunner, ChainStarter, MainChain};
use crate::clock::{ClockState, SyncedClock};
use crate::node::{NodeError, begin_journal};

/// The nodes that one process runs on added chains.
#[derive(Debug)]
pub(super) struct AddedNodes {
    runner: ChainRunner<ChainNode>,
    _noting_time: JoinSet<()>,
}

struct Starter {
    host: Arc<Host>,
    main: MainChain,
    record: Arc<Mutex<ChainRecord>>,
}

impl AddedNodes {
    /// `clock` is the one that the main chain agrees on.
    pub(super) async fn start(
        host: &Arc<Host>,
        main: MainChain,
        record: ChainRecord,
        clock: &Arc<SyncedClock>,
    ) -> Result<Self, DeployError> {
        let (lacks_time, record) = (record.lacks_time(), Arc::new(Mutex::new(record)));
        let mut noting_time = JoinSet::new();
        if lacks_time {
            noting_time.spawn(note_agreed_time(Arc::clone(&record), Arc::clone(clock)).boxed());
        }
        let runner = ChainRunner::start(Arc::clone(&main.replica), Starter { host: Arc::clone(host), main, record }).await?;
        Ok(Self { runner, _noting_time: noting_time })
    }

    /// Whether one of the nodes has stopped by itself.
    pub(super) fn has_failed(&self) -> bool {
        self.runner.running().values().any(|chain| chain.node.is_finished())
    }

    pub(super) fn clocks(&self) -> Vec<Arc<SyncedClock>> {
        self.runner.running().values().map(|chain| Arc::clone(chain.node.clock())).collect()
    }

    /// Stops all nodes, and returns the first error.
    pub(super) async fn shutdown(self) -> Result<(), DeployError> {
        let mut result = Ok(());
        for chain in self.runner.finish().await {
            result = result.and(chain.shutdown().await);
        }
        result
    }
}

#[async_trait]
impl ChainStarter for Starter {
    type Running = ChainNode;
    type Error = DeployError;

    async fn start(&self, chain: AddedChain) -> Result<Option<ChainNode>, DeployError> {
        if !self.host.chains.runs(chain.partition) {
            return Ok(None);
        }
        let ledger = self.host.open_ledger(chain.partition)?;
        // After a crash between these steps the chain is still new, and the node has not voted.
        if self.record.lock().is_new(&chain) {
            begin_journal(ledger.as_ref()).await.map_err(NodeError::Ledger)?;
        }
        self.record.lock().begin(chain.partition)?;
        if ledger.journal().await.map_err(NodeError::Ledger)?.is_empty() {
            warn!("this authority may have voted on the chain before; it votes again when a quorum has said how far the chain is");
        }
        self.host.start_node(chain.partition, ledger, Some(self.main.clone())).await.map(Some)
    }

    fn is_tolerable(error: &DeployError) -> bool {
        error.is_about_a_port()
    }
}

async fn note_agreed_time(record: Arc<Mutex<ChainRecord>>, clock: Arc<SyncedClock>) {
    let _ = clock.state().wait_for(|state| *state == ClockState::Synced).await; // `clock` holds the sender
    let reading = clock.read();
    if let Err(error) = record.lock().note_time(reading.now.saturating_add(reading.error_bound)) {
        warn!(%error, "until the next start, this authority treats new chains as lost ones");
    }
}
