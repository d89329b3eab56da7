//! Authorities on a transport whose sends are slow to return, as those over a busy or distant Redis are.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::{join_all, select_all};
use tokio::time::{Instant, sleep, sleep_until, timeout, timeout_at};
use voting_cluster::clock::ClockState;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::{EmbeddedConfig, Follower, FollowerSeams, Node, NodeSeams};
use voting_core::election::ElectionDefinition;
use voting_core::entry::Act;
use voting_core::seams::{MessageKind, NodeName, Transport};
use voting_core::testing::definition;

use crate::support::PATIENCE;
use crate::support::clock::TokioClock;
use crate::support::entries::numbered_act;
use crate::support::filter::{Filter, Filtered};
use crate::support::wiring::{Wiring, authority, follower_of, founder};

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

struct Network {
    identity: Identity,
    wiring: Wiring,
    nodes: Vec<Node>,
    gateways: Vec<Follower>,
}

impl Network {
    async fn start(gateway_count: usize, stall: Duration) -> Self {
        let wiring = Wiring::new(Arc::new(TokioClock(Instant::now())));
        let identity = Identity::generate(&EmbeddedConfig::default(), wiring.clock.as_ref()).unwrap();
        let stalled_until = Instant::now() + stall;
        let join = |name| {
            let mut seams = wiring.join(name, Arc::new(MemoryLedger::new()));
            seams.transport = Arc::new(Filtered { inner: seams.transport, filter: Arc::new(Slow { stalled_until }) });
            seams
        };

        let mut nodes = Vec::new();
        for index in 0..identity.authorities.len() {
            nodes.push(Node::start(founder(&identity, index), join(authority(index))).await.unwrap());
        }
        let mut gateways = Vec::new();
        for number in 0..gateway_count {
            let NodeSeams { ledger, transport, clock, .. } = join(NodeName(format!("gateway-{number}")));
            let seams = FollowerSeams { ledger, transport, clock };
            gateways.push(Follower::start(follower_of(&identity.genesis), seams).await.unwrap());
        }
        Self { identity, wiring, nodes, gateways }
    }

    /// Records a new election, and returns how much later than the last authority the last gateway has it.
    async fn lag_of_gateways(&self, election: u8) -> Duration {
        let draft = ElectionDefinition { registrar: self.identity.registrar.public(), ..definition(election, &["Ada", "Bob"]) };
        let entry = numbered_act(&self.identity, draft.id, 1, Act::Define(draft));
        let position = self.wiring.record(&self.nodes[0], &entry).await;
        timeout(PATIENCE, join_all(self.nodes.iter().map(|node| node.replica().reached(position.height)))).await.unwrap();
        let recorded = Instant::now();
        timeout(PATIENCE, join_all(self.gateways.iter().map(|gateway| gateway.replica().reached(position.height)))).await.unwrap();
        recorded.elapsed()
    }

    /// Has 40 peers ask one authority 25 times each. Counts its answers before its first send returns, and after.
    async fn flood(&self, kind: MessageKind, question: &'static [u8], answer: MessageKind) -> [usize; 2] {
        let peers: Vec<_> = (0..40).map(|number| self.wiring.links.join(NodeName(format!("peer-{number}")))).collect();
        let start = Instant::now();
        for _ in 0..25 {
            for peer in &peers {
                peer.send(&authority(0), kind, question.into()).await.unwrap();
            }
            sleep(Duration::from_millis(1)).await;
        }
        let mut answers = [0, 0];
        while let Ok((envelope, ..)) = timeout_at(start + 10 * SEND_TIME, select_all(peers.iter().map(Transport::receive))).await {
            if envelope.unwrap().kind == answer {
                answers[usize::from(start.elapsed() >= SEND_TIME)] += 1;
            }
        }
        answers
    }
}

#[tokio::test(start_paused = true)]
async fn clocks_are_synchronised_after_a_stall_at_the_start() {
    let network = Network::start(2, Duration::from_secs(3)).await;
    for clock in network.nodes.iter().map(Node::clock).chain(network.gateways.iter().map(Follower::clock)) {
        let mut state = clock.state();
        let is_synced = timeout(PATIENCE, state.wait_for(|state| *state == ClockState::Synced)).await.is_ok();
        assert!(is_synced, "{:?}", clock.report());
    }
}

#[tokio::test(start_paused = true)]
async fn a_gateway_does_not_wait_for_the_blocks_of_the_others() {
    let network = Network::start(32, Duration::ZERO).await;
    for election in 1..=20 {
        let lag = network.lag_of_gateways(election).await;
        // The authority may be in the middle of a round, and the gateway in the middle of its own two requests.
        assert!(lag <= 4 * SEND_TIME, "election {election} arrived after {lag:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn requests_for_blocks_are_answered_side_by_side_up_to_a_limit() {
    let network = Network::start(0, Duration::ZERO).await;
    let beyond_the_head = &[1; 8];
    let [at_once, later] = network.flood(MessageKind::Follow, beyond_the_head, MessageKind::Blocks).await;
    assert_eq!(at_once, 16);
    assert!(later > 100, "{later}");
}

#[tokio::test(start_paused = true)]
async fn inquiries_are_answered_side_by_side_up_to_a_limit() {
    let network = Network::start(0, Duration::ZERO).await;
    let about_no_entries = &[0; 13];
    assert_eq!(network.flood(MessageKind::Inquiry, about_no_entries, MessageKind::Response).await, [64, 64]);
}

#[tokio::test(start_paused = true)]
async fn requests_for_the_time_are_answered_side_by_side_up_to_a_limit() {
    let network = Network::start(0, Duration::ZERO).await;
    let request_zero = &[0; 9];
    let answers = network.flood(MessageKind::Clock, request_zero, MessageKind::Clock).await;
    // The other authorities take a few of the turns, and of the places in the queue.
    assert!(answers.iter().all(|count| (240..=256).contains(count)), "{answers:?}");
}
