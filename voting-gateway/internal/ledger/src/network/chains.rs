//! Watches each chain's queue and progress.

use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::timeout;
use voting_cluster::Chain;
use voting_cluster::membership::{Health, Member};
use voting_core::ids::PartitionId;
use voting_core::time::Timestamp;

use super::service::Monitor;
use crate::ledger::chains::unfinished;
use voting_api::{ChainList, ChainModel};

/// Timeout for reading a queue's depth.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(1);

impl Monitor {
    /// Updates the standstill detectors. Call it about once a second.
    pub(crate) async fn check_standstill(&self) {
        join_all(self.ledgers.chains().all().iter().map(|chain| self.observe(chain))).await;
    }

    async fn observe(&self, chain: &Chain) {
        let depth = timeout(QUEUE_TIMEOUT, chain.queue.depth()).await.ok().and_then(Result::ok);
        let queued = depth.map(|depth| depth.waiting + depth.taken);
        let members = chain.network.members();
        let heartbeats = || members.iter().filter(is_alive).filter_map(|member| member.heartbeat.as_ref());
        let height = heartbeats().map(|heartbeat| heartbeat.height).max().unwrap_or_default().max(chain.replica.state().height());
        // Readiness reports a failed queue. The authorities may still hold entries.
        let is_waiting = queued.is_some_and(|queued| queued > 0) || heartbeats().any(|heartbeat| heartbeat.load.waiting > 0);
        let at = (self.clock.monotonic(), self.clock.now());
        let mut detectors = self.standstills.lock();
        let (detector, last_queued) = detectors.entry(chain.partition).or_default();
        detector.observe(height, is_waiting, at);
        *last_queued = queued;
    }

    /// Returns the start of the longest current standstill on any chain.
    pub(crate) fn undecided_since(&self) -> Option<Timestamp> {
        let now = self.clock.monotonic();
        self.standstills.lock().values().filter_map(|(detector, _)| detector.since(now)).min()
    }

    /// Chooses the chain for a new election: the working one with the fewest unfinished elections. Heartbeats alone do not show
    /// that a chain works, because authorities that may not vote send them too.
    pub fn least_busy_chain(&self) -> PartitionId {
        let now = self.clock.monotonic();
        let stands_still = |chain: &Chain| {
            self.standstills.lock().get(&chain.partition).is_some_and(|(detector, _)| detector.since(now).is_some())
        };
        let working = self.ledgers.chains().all().into_iter().filter(|chain| chain.network.has_quorum() && !stands_still(chain));
        working.min_by_key(|chain| unfinished(&chain.replica.state())).map_or(PartitionId::MAIN, |chain| chain.partition)
    }

    /// Sets each chain's gauges.
    pub fn measure_chains(&self) {
        for chain in self.ledgers.chains().all() {
            let (number, members) = (chain.partition.to_string(), chain.network.members());
            let silent = members.len() - members.iter().filter(is_alive).count();
            metrics::gauge!("chain_height", "chain" => number.clone()).set(chain.replica.state().height().0 as f64);
            metrics::gauge!("chain_authorities_silent", "chain" => number.clone()).set(silent as f64);
            metrics::gauge!("chain_has_quorum", "chain" => number).set(u8::from(chain.network.has_quorum()));
        }
    }

    /// Describes every chain that this gateway follows.
    pub fn chain_list(&self) -> ChainList {
        ChainList { chains: self.ledgers.chains().all().iter().map(|chain| self.chain_model(chain)).collect() }
    }

    fn chain_model(&self, chain: &Chain) -> ChainModel {
        let (state, now) = (chain.replica.state(), self.clock.monotonic());
        let observed = self.standstills.lock().get(&chain.partition).map(|(detector, queued)| (detector.since(now), *queued));
        let (since, queued) = observed.unwrap_or_default();
        ChainModel {
            number: chain.partition.0,
            chain: state.chain().to_string(),
            epoch: state.epoch().number,
            height: state.height().0,
            alive: chain.network.members().iter().filter(is_alive).count() as u16,
            quorum: state.epoch().quorum,
            elections: state.real_elections().count() as u32,
            running: unfinished(&state) as u32,
            waiting: queued.map(|queued| queued as u64),
            undecided_since: since.map(|since| since.to_string()),
        }
    }
}

fn is_alive(member: &&Member) -> bool {
    member.health == Health::Alive
}
