//! Authorities on a transport whose sends are slow to return, as those over a busy or distant Redis are.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use voting_cluster::clock::ClockState;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::node::NoHooks;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{EmbeddedConfig, Follower, FollowerConfig, FollowerSeams, Node, NodeConfig, NodeSeams};
use voting_core::ids::PartitionId;
use voting_core::seams::Clock;

use crate::support::PATIENCE;
use crate::support::clock::TokioClock;
use crate::support::filter::{Filter, Filtered};

/// The longest that a send over Redis waits for its reply.
const SEND_TIME: Duration = Duration::from_millis(50);

struct Slow {
    /// Messages pile up until then.
    stalled_until: Instant,
}

#[async_trait]
impl Filter for Slow {
    async fn after_send(&self) {
        sleep(SEND_TIME).await;
    }

    async fn before_receive(&self) {
        if Instant::now() < self.stalled_until {
            sleep_until(self.stalled_until).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn clocks_are_synchronised_after_a_stall_at_the_start() {
    let clock: Arc<dyn Clock> = Arc::new(TokioClock(Instant::now()));
    let identity = Identity::generate(&EmbeddedConfig::default(), clock.as_ref()).unwrap();
    let (genesis, network) = (Arc::new(identity.genesis), MemoryNetwork::new());
    let queue = Arc::new(MemoryQueue::new(10, Arc::clone(&clock)));
    let stalled_until = Instant::now() + Duration::from_secs(3);
    let join = |name: &str| Arc::new(Filtered { inner: network.join(name.into()), filter: Arc::new(Slow { stalled_until }) });

    let mut nodes = Vec::new();
    for (authority, key) in genesis.epoch.authorities.iter().zip(identity.authorities) {
        let seams = NodeSeams {
            ledger: Arc::new(MemoryLedger::new()),
            queue: Arc::clone(&queue) as _,
            transport: join(&authority.name),
            clock: Arc::clone(&clock),
            hooks: Arc::new(NoHooks),
        };
        let config = NodeConfig { first_start: true, ..NodeConfig::new(Arc::clone(&genesis), key) };
        nodes.push(Node::start(config, seams).await.unwrap());
    }
    let mut gateways = Vec::new();
    for name in ["gateway-0", "gateway-1"] {
        let config = FollowerConfig { genesis: Arc::clone(&genesis), partition: PartitionId::MAIN, clock: Default::default() };
        let seams = FollowerSeams { ledger: Arc::new(MemoryLedger::new()), transport: join(name), clock: Arc::clone(&clock) };
        gateways.push(Follower::start(config, seams).await.unwrap());
    }

    for clock in nodes.iter().map(Node::clock).chain(gateways.iter().map(Follower::clock)) {
        let mut state = clock.state();
        let is_synced = timeout(PATIENCE, state.wait_for(|state| *state == ClockState::Synced)).await.is_ok();
        assert!(is_synced, "{:?}", clock.report());
    }
}
