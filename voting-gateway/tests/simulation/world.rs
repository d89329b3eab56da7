//! Four authorities and two gateways. As in a network of processes, each gateway follows the authorities with a replica of its own.

use std::sync::Arc;
use std::time::Duration;

use poem::endpoint::BoxEndpoint;
use tokio::sync::watch;
use tokio::time::sleep;
use voting_cluster::clock::ClockConfig;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::store::MemoryStore;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Embedded, EmbeddedConfig, EmbeddedSeams, Follower, FollowerConfig, FollowerSeams};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{Height, PartitionId};
use voting_core::mempool::MAX_HOLD_TIME;
use voting_core::seams::{BallotQueue, Ledger, NodeName, Transport};
use voting_core::state::LedgerState;
use voting_gateway::{Backend, Config, GatewayState, Limits, office, scheduler};

use super::fate::{Dice, Journal, SimulatedClock};
use super::links::{Lag, Late, Link};
use super::queue::{Dealer, authority_name};

const AUTHORITIES: usize = 4;
pub(super) const GATEWAYS: usize = 2;
/// A few blocks; longer than a gateway waits for a block that its client may have seen; longer than an authority holds an entry.
const LAGS_MS: [u64; 4] = [30, 150, 700, 1_300];
/// Longer than the lease on an idempotency key.
const LEASE_END: Duration = Duration::from_secs(31);

pub(super) struct World {
    network: Embedded,
    pub(super) gateways: Vec<Gateway>,
    lags: Vec<Arc<Lag>>,
    queue: Arc<Dealer>,
    store_clock: Arc<SimulatedClock>,
    dice: Dice,
    pub(super) journal: Arc<Journal>,
    _scheduling: watch::Sender<bool>,
}

pub(super) struct Gateway {
    pub(super) endpoint: BoxEndpoint<'static>,
    state: GatewayState,
    follower: Follower,
    lag: Arc<Lag>,
}

impl World {
    /// Starts everything. It stops with the runtime.
    pub(super) async fn start(journal: &Arc<Journal>) -> Self {
        let (clock, store_clock, links) = (Arc::new(SimulatedClock::new()), Arc::new(SimulatedClock::new()), MemoryNetwork::new());
        let lags: Vec<_> = (0..AUTHORITIES).map(|_| Arc::new(Lag::new())).collect();
        let queue = Arc::new(Dealer::new(MemoryQueue::new(100, clock.clone()), &lags, Dice::new(0, "queue"), journal));
        let shared: Arc<dyn BallotQueue> = queue.clone();
        let mut seams = EmbeddedSeams::default();
        seams.clock = Some(clock);
        seams.store = Some(Arc::new(MemoryStore::new(store_clock.clone())));
        seams.queue = Some(Arc::new(move |_: PartitionId| Arc::clone(&shared)));
        seams.transport = Some(Arc::new({
            let (links, lags, journal) = (links.clone(), lags.clone(), Arc::clone(journal));
            move |_: PartitionId, name: NodeName| -> Arc<dyn Transport> {
                let index = (0..AUTHORITIES).find(|index| authority_name(*index) == name.0).unwrap();
                Arc::new(Link::new(links.join(name), &lags[index], &journal))
            }
        }));
        // The others would have to wait out each turn of an authority that lags.
        let config = EmbeddedConfig { authorities: Some(AUTHORITIES), leader: LeaderPolicy::Fixed, ..EmbeddedConfig::default() };
        let network = Embedded::start_on(config, seams).await.unwrap();

        let mut gateways = Vec::new();
        for index in 0..GATEWAYS {
            gateways.push(Gateway::start(format!("gateway-{index}"), &network, &links, journal).await);
        }
        // Only one gateway is on duty at a time.
        let (scheduling, stop) = watch::channel(false);
        tokio::spawn(scheduler::run(gateways[0].state.clone(), stop));
        let (dice, journal) = (Dice::new(0, "lags"), Arc::clone(journal));
        Self { network, gateways, lags, queue, store_clock, dice, journal, _scheduling: scheduling }
    }

    /// Makes the faults from now on depend on `seed` alone.
    pub(super) fn reseed(&self, seed: u64) {
        self.dice.reseed(seed);
        self.queue.dice.reseed(seed);
    }

    /// May let an authority fall behind, and a gateway. The leader and a quorum always keep up.
    pub(super) fn stir(&self) {
        let begin = |name: String, lag: &Lag| {
            let (length, late) = (*self.dice.pick(&LAGS_MS).unwrap(), *self.dice.pick(&Late::ALL).unwrap());
            lag.begin(Duration::from_millis(length), late);
            self.journal.write(&format!("{name} lags for {length} ms: {late:?}"));
        };
        if self.dice.one_in(5) && !self.lags.iter().any(|lag| lag.is_on()) {
            let index = 1 + self.dice.below(AUTHORITIES - 1);
            begin(authority_name(index), &self.lags[index]);
        }
        if self.dice.one_in(6) && !self.gateways.iter().any(|gateway| gateway.lag.is_on()) {
            let index = self.dice.below(GATEWAYS);
            begin(format!("gateway-{index}"), &self.gateways[index].lag);
        }
    }

    /// Ends all lags, and waits until every entry that is still under way has been recorded or dropped.
    pub(super) async fn settle(&self) {
        self.lags.iter().chain(self.gateways.iter().map(|gateway| &gateway.lag)).for_each(|lag| lag.end());
        loop {
            sleep(MAX_HOLD_TIME / 4).await;
            let depth = self.queue.depth().await.unwrap();
            if depth.waiting + depth.taken == 0 {
                return;
            }
        }
    }

    /// Lets the lease of a request that was cut off run out. Simulating that time would cost more than the rest of the run.
    pub(super) fn expire_leases(&self) {
        self.store_clock.skip(LEASE_END);
    }

    /// Returns the newest final state that any authority has.
    pub(super) fn ledger(&self) -> LedgerState {
        self.network.nodes().iter().map(|node| node.replica().state()).max_by_key(LedgerState::height).unwrap()
    }

    pub(super) fn token(&self) -> String {
        let identity = self.network.identity();
        office::token(&identity.genesis, &identity.officer, self.network.clock().now())
    }
}

impl Gateway {
    async fn start(name: String, network: &Embedded, links: &MemoryNetwork, journal: &Arc<Journal>) -> Self {
        let (lag, ledger): (_, Arc<dyn Ledger>) = (Arc::new(Lag::new()), Arc::new(MemoryLedger::new()));
        let genesis = Arc::new(network.identity().genesis.clone());
        let config = FollowerConfig { genesis, partition: PartitionId::MAIN, clock: ClockConfig::default() };
        let transport = Arc::new(Link::new(links.join(NodeName(name.clone())), &lag, journal));
        let seams = FollowerSeams { ledger: Arc::clone(&ledger), transport, clock: Arc::clone(network.clock()) };
        let follower = Follower::start(config, seams).await.unwrap();
        follower.caught_up().await;
        let backend = Backend { replica: Arc::clone(follower.replica()), ledger, ..Backend::of(network) };
        // Rates are measured in real time.
        let limits = Limits { ballots_per_voter: 10_000, ..Limits::default() };
        let state = GatewayState::new(backend, Config { name, limits, ..Config::default() });
        Self { endpoint: voting_gateway::build(&state), state, follower, lag }
    }

    pub(super) fn height(&self) -> Height {
        self.follower.replica().state().height()
    }
}
