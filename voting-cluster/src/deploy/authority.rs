//! One authority as a process.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use tokio::sync::watch;
use tracing::warn;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{Ledger as _, LedgerError};
use voting_core::time::Timestamp;

use super::added_nodes::AddedNodes;
use super::chain_record::{ChainRecord, Past};
use super::chain_settings::ChainSettings;
use super::config::NodeSettings;
use super::error::DeployError;
use super::host::{ChainNode, Host};
use crate::chains::MainChain;
use crate::leadership::Leading;
use crate::ledger::RedbLedger;
use crate::membership::Build;
use crate::node::{Node, NodeError, begin_journal};

/// A running authority, with a node on every chain.
#[derive(Debug)]
pub struct Authority {
    pub(super) host: Arc<Host>,
    genesis: Arc<Genesis>,
    main: ChainNode,
    pub(super) added: AddedNodes,
}

impl Authority {
    /// Starts an authority. Returns once it has recovered from its ledgers and its transports are running.
    ///
    /// # Errors
    /// [`DeployError`] naming the part that failed.
    pub async fn start(settings: &NodeSettings) -> Result<Self, DeployError> {
        Self::start_on(Arc::new(Host::open(settings, &ChainSettings::default())?)).await
    }

    pub(super) fn start_on(host: Arc<Host>) -> BoxFuture<'static, Result<Self, DeployError>> {
        Box::pin(async move {
            let ledger = host.open_ledger(PartitionId::MAIN)?;
            let past = if host.is_first_start() { Past::Marked } else { past_of(&ledger).await.map_err(NodeError::Ledger)? };
            let record = ChainRecord::open(&host.settings.data, host.chains.only.as_ref(), past)?;
            if past == Past::Marked {
                begin_journal(ledger.as_ref()).await.map_err(NodeError::Ledger)?;
                host.end_first_start()?;
            } else if ledger.head().await.map_err(NodeError::Ledger)?.is_none() {
                warn!(
                    name = host.name,
                    "the ledger is empty, and nothing says that this is the first start: what this authority has voted is lost; \
                    it follows, and votes again when a quorum of the others has said how far they are"
                );
            }
            let main = host.start_node(PartitionId::MAIN, Arc::clone(&ledger), None).await?;
            let chain = MainChain::new(Arc::clone(main.node.replica()), ledger);
            let added = AddedNodes::start(&host, chain, record, main.node.clock()).await?;
            Ok(Self { genesis: Arc::clone(&host.genesis), host, main, added })
        })
    }

    /// Publishes this authority's program version in the store until it stops.
    pub fn announce(&mut self, build: Build) {
        self.main.background.spawn(self.host.announce(self.host.name.clone(), build));
    }

    /// Its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.host.name
    }

    /// The genesis of the network.
    #[must_use]
    pub const fn genesis(&self) -> &Arc<Genesis> {
        &self.genesis
    }

    /// Its node on the main chain.
    #[must_use]
    pub const fn node(&self) -> &Node {
        &self.main.node
    }

    /// Watches whether this authority is the coordinator of the main chain.
    #[must_use]
    pub fn leading(&self) -> watch::Receiver<Leading> {
        self.main.leadership.leading()
    }

    /// Stops after the current step is durable.
    ///
    /// # Errors
    /// An earlier fatal error, or an error while closing.
    pub async fn shutdown(self) -> Result<(), DeployError> {
        let added = self.added.shutdown().await;
        self.main.shutdown().await.and(added)
    }
}

async fn past_of(main: &RedbLedger) -> Result<Past, LedgerError> {
    Ok(match main.head().await? {
        Some(head) => main.block(head.height).await?.map_or(Past::Unknown, |last| Past::HasMainLedger(last.block.header.timestamp)),
        None if main.journal().await?.is_empty() => Past::Unknown,
        None => Past::HasMainLedger(Timestamp::default()),
    })
}
