//! Runs the conformance suites on the Redis backends, against a six-server cluster and a single server.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use ::redis::cmd;
use async_trait::async_trait;
use voting_cluster::queue::{QueueLayout, RedisQueue};
use voting_cluster::redis::RedisBackends;
use voting_cluster::testing::RedisServers;
use voting_cluster::transport::RedisTransport;
use voting_core::block::EntryBytes;
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, LockManager, MessageKind, NodeName, Store, StoreError, SubmitOutcome, Transport};
use voting_core::testing::conformance::lock::LockBuilder;
use voting_core::testing::conformance::queue::QueueBuilder;
use voting_core::testing::conformance::store::StoreBuilder;
use voting_core::testing::conformance::transport::TransportBuilder;
use voting_core::testing::conformance::{lock, queue, store, transport};

use crate::support::runtime::OnTokio;
use crate::support::wire::{TRIES, Wire, calls_of, lose_the_reply, scripts_run};
use crate::support::{PATIENCE, until};

/// Builds backends in a namespace of their own on servers that all cases share.
struct Redis {
    servers: RedisServers,
    buckets: u16,
    built: AtomicU32,
}

impl Redis {
    fn on(servers: RedisServers) -> OnTokio<Self> {
        OnTokio::new(Self { servers, buckets: 1, built: AtomicU32::new(0) })
    }

    async fn backends(&self) -> RedisBackends {
        let number = self.built.fetch_add(1, Ordering::Relaxed);
        RedisBackends::connect(self.servers.config(&format!("case{number}"))).await.expect("the servers answer")
    }
}

#[async_trait]
impl StoreBuilder for OnTokio<Redis> {
    type Guard = RedisBackends;

    async fn build(&self) -> (RedisBackends, Arc<dyn Store>) {
        let backends = self.backend.backends().await;
        let store = Arc::new(backends.store());
        (backends, store)
    }

    async fn open(&self, backends: &RedisBackends) -> Option<Result<Arc<dyn Store>, StoreError>> {
        Some(Ok(Arc::new(backends.store())))
    }
}

#[async_trait]
impl QueueBuilder for OnTokio<Redis> {
    type Guard = RedisBackends;

    async fn build(&self, capacity: usize) -> (RedisBackends, Arc<dyn BallotQueue>) {
        let backends = self.backend.backends().await;
        let layout = QueueLayout { partition: PartitionId(0), buckets: self.backend.buckets, capacity };
        let queue: RedisQueue = backends.queue(layout, None);
        (backends, Arc::new(queue))
    }
}

#[async_trait]
impl LockBuilder for OnTokio<Redis> {
    type Guard = RedisBackends;

    async fn build(&self) -> (RedisBackends, Arc<dyn LockManager>) {
        let backends = self.backend.backends().await;
        let locks = backends.locks().expect("randomness");
        (backends, Arc::new(locks))
    }
}

#[async_trait]
impl TransportBuilder for OnTokio<Redis> {
    type Guard = Vec<Arc<RedisTransport>>;

    async fn build(&self, nodes: usize) -> (Self::Guard, Vec<Arc<dyn Transport>>) {
        let backends = self.backend.backends().await;
        let mut ends = Vec::new();
        for n in 0..nodes {
            // Give each node its own connection, as separate processes would have.
            let own = RedisBackends::connect(backends.redis().config().clone()).await.expect("the servers answer");
            ends.push(Arc::new(own.transport(NodeName(format!("a{n}"))).await.expect("messages are heard")));
        }
        let network = ends.iter().map(|end| Arc::clone(end) as Arc<dyn Transport>).collect();
        (ends, network)
    }

    async fn close(&self, ends: &Self::Guard, name: &NodeName) {
        for end in ends.iter().filter(|end| end.name() == name) {
            end.close();
        }
    }

    fn inbox_messages(&self) -> Option<usize> {
        None
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn the_backends_on_a_cluster_conform() {
    let redis = Redis::on(RedisServers::cluster(3));
    assert_eq!(redis.backend.servers.masters().len(), 3);
    tokio::join!(store::run_all(&redis), queue::run_all(&redis), lock::run_all(&redis), transport::run_all(&redis));
    queue::entries_keep_their_heights(&redis).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn the_backends_on_a_single_server_conform() {
    let redis = Redis::on(RedisServers::single());
    tokio::join!(store::run_all(&redis), queue::run_all(&redis), lock::run_all(&redis), transport::run_all(&redis));
    queue::entries_keep_their_heights(&redis).await;
}

/// The cases that hold for any number of buckets. Order and capacity apply only per bucket.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_queue_of_several_buckets_conforms_but_for_its_order() {
    let mut redis = Redis::on(RedisServers::cluster(3));
    redis.backend.buckets = 8;
    queue::what_is_there_is_taken_at_once(&redis).await;
    queue::an_entry_is_queued_once(&redis).await;
    queue::many_who_submit_the_same_entry_queue_it_once(&redis).await;
    queue::take_waits_no_longer_than_asked(&redis).await;
    queue::take_is_woken_by_an_arrival(&redis).await;
    queue::every_waiting_consumer_is_woken(&redis).await;
    queue::hopeless_entries_are_given_up(&redis).await;
    queue::a_dropped_take_loses_nothing(&redis).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_consumer_that_can_wait_polls_only_the_buckets_with_news() {
    const SERVER: usize = 0;
    const BUCKETS: u16 = 8;
    const ENTRIES: u8 = 40;
    let redis = OnTokio::new(Redis { servers: RedisServers::single(), buckets: BUCKETS, built: AtomicU32::new(0) });
    let (_guard, queue) = QueueBuilder::build(&redis, 1_000).await;
    assert_eq!(queue.take("a consumer", 10, Duration::ZERO).await, Ok(Vec::new()));
    redis.backend.servers.ask::<()>(SERVER, cmd("CONFIG").arg("RESETSTAT"));

    let began = std::time::Instant::now();
    for number in 0..ENTRIES {
        queue.submit(EntryBytes::new(vec![number])).await.unwrap();
        assert_eq!(queue.take("a consumer", 80, PATIENCE).await.unwrap().len(), 1);
    }
    let polls = calls_of(&redis.backend.servers, SERVER, "xreadgroup");
    // Each bucket is also polled twice a second, and once more when its subscription begins.
    let regular = u64::from(BUCKETS) * 2 * (began.elapsed().as_secs() + 2);
    assert!(polls <= u64::from(ENTRIES) + regular, "{polls} polls");
}

/// The reply to a poll is lost. The retry gets the same entries, so they need not wait to be reclaimed.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn entries_whose_delivery_is_lost_on_the_way_are_delivered_by_the_same_call() {
    const SERVER: usize = 0;
    let redis = Redis::on(RedisServers::single());
    let (_guard, queue) = QueueBuilder::build(&redis, 100).await;
    for attempt in 1.. {
        // Create the consumer group and load the script.
        assert_eq!(queue.take("a consumer", 10, Duration::ZERO).await, Ok(Vec::new()));
        let entries: Vec<_> = (0..3).map(|n| EntryBytes::new(vec![attempt, n])).collect();
        for entry in &entries {
            assert_eq!(queue.submit(entry.clone()).await, Ok(SubmitOutcome::Queued));
        }
        redis.backend.servers.ask::<()>(SERVER, cmd("CONFIG").arg("RESETSTAT"));
        let (mut sleeper, mut cutter) = (Wire::to(&redis.backend.servers, SERVER), Wire::to(&redis.backend.servers, SERVER));
        let (taking, queue_too) = (&mut None, Arc::clone(&queue));
        lose_the_reply(&mut sleeper, &mut cutter, || {
            *taking = Some(tokio::spawn(async move { queue_too.take("a consumer", 10, Duration::ZERO).await }));
        })
        .await;
        let taken = taking.take().unwrap().await.unwrap().expect("the queue can be read");
        let runs = scripts_run(&redis.backend.servers, SERVER);
        assert_eq!(taken.iter().map(|delivery| delivery.entry.clone()).collect::<Vec<_>>(), entries);
        assert!(taken.iter().all(|delivery| delivery.attempt == 1));
        queue.acknowledge(&taken.iter().map(|delivery| delivery.hash).collect::<Vec<_>>()).await.unwrap();
        assert_eq!(queue.depth().await.map(|depth| (depth.waiting, depth.taken)), Ok((0, 0)));
        if runs >= 2 {
            println!("the script ran {runs} times for one delivery, at attempt {attempt}");
            break;
        }
        assert!(usize::from(attempt) < TRIES, "no call came in while the server was busy");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transport_outlives_its_backends_and_unsubscribes_when_it_is_dropped() {
    const SERVER: usize = 0;
    let redis = Redis::on(RedisServers::single());
    let (guard, ends) = TransportBuilder::build(&redis, 2).await;
    // Each of the four subscriptions tests itself once a second, for as long as it lives.
    redis.backend.servers.ask::<()>(SERVER, cmd("CONFIG").arg("RESETSTAT"));
    until("two rounds of echoes", || calls_of(&redis.backend.servers, SERVER, "spublish") >= 8).await;
    ends[0].send(ends[1].name(), MessageKind::Status, "hello".into()).await.unwrap();
    assert_eq!(tokio::time::timeout(PATIENCE, ends[1].receive()).await.unwrap().unwrap().bytes, "hello");

    drop((guard, ends));
    let channels = || redis.backend.servers.ask::<Vec<String>>(SERVER, cmd("PUBSUB").arg("SHARDCHANNELS"));
    until("the subscriptions to end", || channels().is_empty()).await;
}
