//! The conformance suite for [`BallotQueue`].

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;

use super::{HANG_TIMEOUT, Runtime, SHORT_DELAY, Task, poll_once, task};
use crate::block::EntryBytes;
use crate::entry::MAX_ENTRY_BYTES;
use crate::ids::{EntryHash, Height};
use crate::seams::queue::MAX_DELIVERIES;
use crate::seams::{BallotQueue, Delivery, DeliveryAt, QueueError, SubmitOutcome};

/// Builds the queues under test.
#[async_trait]
pub trait QueueBuilder: Runtime {
    /// Owns the backend's resources for the duration of a case.
    type Guard: Send + Sync;

    /// Builds an empty queue with this capacity.
    async fn build(&self, capacity: usize) -> (Self::Guard, Arc<dyn BallotQueue>);
}

/// Runs every case that all queues must pass. One that keeps heights also runs [`entries_keep_their_heights`].
pub async fn run_all<B: QueueBuilder>(builder: &B) {
    entries_come_out_oldest_first(builder).await;
    what_is_there_is_taken_at_once(builder).await;
    any_entry_comes_out_as_it_went_in(builder).await;
    an_entry_is_queued_once(builder).await;
    many_who_submit_the_same_entry_queue_it_once(builder).await;
    take_waits_no_longer_than_asked(builder).await;
    take_is_woken_by_an_arrival(builder).await;
    every_waiting_consumer_is_woken(builder).await;
    an_entry_goes_to_one_consumer(builder).await;
    acknowledged_entries_are_gone(builder).await;
    abandoned_entries_are_reclaimed(builder).await;
    reclaiming_is_bounded_and_shared(builder).await;
    hopeless_entries_are_given_up(builder).await;
    a_full_queue_refuses_and_loses_nothing(builder).await;
    a_dropped_take_loses_nothing(builder).await;
    senders_and_consumers_need_not_know_of_heights(builder).await;
}

fn entry(n: u64) -> EntryBytes {
    EntryBytes::new(format!("entry {n}").into_bytes())
}

async fn submit(queue: &Arc<dyn BallotQueue>, n: u64) {
    assert_eq!(queue.submit(entry(n)).await, Ok(SubmitOutcome::Queued), "entry {n}");
}

async fn take(queue: &Arc<dyn BallotQueue>, max: usize) -> Vec<Delivery> {
    queue.take("a consumer", max, Duration::ZERO).await.expect("the queue can be read")
}

async fn reclaim(queue: &Arc<dyn BallotQueue>, max: usize, idle: Duration) -> Vec<Delivery> {
    queue.reclaim("another consumer", max, idle).await.expect("the queue can be read")
}

async fn acknowledge(queue: &Arc<dyn BallotQueue>, entries: impl IntoIterator<Item = u64>) {
    let hashes: Vec<_> = entries.into_iter().map(|n| entry(n).hash()).collect();
    queue.acknowledge(&hashes).await.expect("the queue can be written");
}

/// Returns the numbers of waiting and taken entries.
async fn depth(queue: &Arc<dyn BallotQueue>) -> (usize, usize) {
    let depth = queue.depth().await.expect("the queue can be read");
    (depth.waiting, depth.taken)
}

/// The expected deliveries of these entries, all with the same attempt number.
fn deliveries(entries: impl IntoIterator<Item = u64>, attempt: u32) -> Vec<Delivery> {
    entries.into_iter().map(|n| Delivery { hash: entry(n).hash(), entry: entry(n), attempt }).collect()
}

/// Entries are delivered oldest first, in batches of at most the requested size, and the depth reflects this.
pub async fn entries_come_out_oldest_first<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(100).await;
    assert_eq!(take(&queue, 10).await, []);
    for n in 0..7 {
        submit(&queue, n).await;
    }
    assert_eq!(depth(&queue).await, (7, 0));
    assert_eq!(take(&queue, 0).await, []);
    assert_eq!(take(&queue, 3).await, deliveries(0..3, 1));
    assert_eq!(depth(&queue).await, (4, 3));
    assert_eq!(take(&queue, 100).await, deliveries(3..7, 1));
    assert_eq!(take(&queue, 100).await, []);
    assert_eq!(depth(&queue).await, (0, 7));
    assert_eq!(queue.depth().await.map(|depth| (depth.dead, depth.capacity)), Ok((0, 100)));
}

/// A waiting entry is delivered even with a batch size of one and a zero timeout.
pub async fn what_is_there_is_taken_at_once<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(100).await;
    for n in 0..50 {
        submit(&queue, n).await;
        assert_eq!(take(&queue, 1).await, deliveries([n], 1));
    }
}

/// Empty, binary and maximum-size entries round-trip.
pub async fn any_entry_comes_out_as_it_went_in<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    let entries = [vec![], vec![0, 0xff, b'\r', b'\n'], vec![7; MAX_ENTRY_BYTES]].map(EntryBytes::new);
    for entry in &entries {
        assert_eq!(queue.submit(entry.clone()).await, Ok(SubmitOutcome::Queued));
    }
    let taken: Vec<_> = take(&queue, 10).await.into_iter().map(|delivery| (delivery.hash, delivery.entry)).collect();
    assert_eq!(taken, entries.map(|entry| (entry.hash(), entry)));
}

/// A waiting or taken entry is not queued again, but an acknowledged one is.
pub async fn an_entry_is_queued_once<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    submit(&queue, 1).await;
    assert_eq!(queue.submit(entry(1)).await, Ok(SubmitOutcome::Present));
    assert_eq!(depth(&queue).await, (1, 0));
    assert_eq!(take(&queue, 10).await, deliveries([1], 1));
    assert_eq!(queue.submit(entry(1)).await, Ok(SubmitOutcome::Present));
    assert_eq!(depth(&queue).await, (0, 1));
    assert_eq!(take(&queue, 10).await, []);
    acknowledge(&queue, [1]).await;
    submit(&queue, 1).await;
    assert_eq!(take(&queue, 10).await, deliveries([1], 1));
}

/// Exactly one of several concurrent submissions of an entry returns [`SubmitOutcome::Queued`].
pub async fn many_who_submit_the_same_entry_queue_it_once<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(100).await;
    let queued = Arc::new(Mutex::new(0));
    let tasks = (0..16).map(|_| {
        let (queue, queued) = (Arc::clone(&queue), Arc::clone(&queued));
        task(async move {
            for n in 0..20 {
                if queue.submit(entry(n)).await.expect("there is room") == SubmitOutcome::Queued {
                    *queued.lock() += 1;
                }
            }
        })
    });
    builder.together(tasks.collect()).await;
    assert_eq!(*queued.lock(), 20);
    assert_eq!(depth(&queue).await, (20, 0));
}

/// On an empty queue, `take` returns nothing after its timeout.
pub async fn take_waits_no_longer_than_asked<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    assert_eq!(queue.take("a consumer", 5, SHORT_DELAY).await, Ok(Vec::new()));
    submit(&queue, 1).await;
    assert_eq!(queue.take("a consumer", 5, HANG_TIMEOUT).await, Ok(deliveries([1], 1)), "what waits is taken at once");
}

/// A submission wakes a waiting `take` long before its timeout.
pub async fn take_is_woken_by_an_arrival<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    let mut taking = Box::pin(queue.take("a consumer", 5, HANG_TIMEOUT));
    assert_eq!(poll_once(&mut taking).await, None, "there is nothing to take yet");
    builder.pass(SHORT_DELAY).await;
    submit(&queue, 1).await;
    assert_eq!(taking.await, Ok(deliveries([1], 1)));
}

/// Each submission wakes one of several waiting consumers.
pub async fn every_waiting_consumer_is_woken<B: QueueBuilder>(builder: &B) {
    const CONSUMERS: u64 = 5;
    let (_guard, queue) = builder.build(10).await;
    let mut tasks: Vec<Task> = (0..CONSUMERS)
        .map(|n| {
            let queue = Arc::clone(&queue);
            task(async move {
                let taken = queue.take(&format!("consumer {n}"), 1, HANG_TIMEOUT).await.expect("the queue can be read");
                assert_eq!(taken.len(), 1, "consumer {n} was not woken");
            })
        })
        .collect();
    let submitting = Arc::clone(&queue);
    tasks.push(task(async move {
        for n in 0..CONSUMERS {
            submit(&submitting, n).await;
        }
    }));
    builder.together(tasks).await;
    assert_eq!(depth(&queue).await, (0, CONSUMERS as usize));
}

/// Concurrent consumers together receive every entry exactly once.
pub async fn an_entry_goes_to_one_consumer<B: QueueBuilder>(builder: &B) {
    const ENTRIES: u64 = 200;
    let (_guard, queue) = builder.build(ENTRIES as usize).await;
    let taken: Arc<Mutex<Vec<EntryHash>>> = Arc::default();
    let mut tasks: Vec<Task> = (0..4)
        .map(|consumer| {
            let (queue, taken) = (Arc::clone(&queue), Arc::clone(&taken));
            task(async move {
                while taken.lock().len() < ENTRIES as usize {
                    let some =
                        queue.take(&format!("consumer {consumer}"), 7, SHORT_DELAY / 10).await.expect("the queue can be read");
                    assert!(some.len() <= 7 && some.iter().all(|delivery| delivery.attempt == 1));
                    taken.lock().extend(some.iter().map(|delivery| delivery.hash));
                }
            })
        })
        .collect();
    for half in [0..ENTRIES / 2, ENTRIES / 2..ENTRIES] {
        let queue = Arc::clone(&queue);
        tasks.push(task(async move {
            for n in half {
                submit(&queue, n).await;
            }
        }));
    }
    builder.together(tasks).await;
    let taken = taken.lock();
    assert_eq!(taken.len(), ENTRIES as usize);
    assert_eq!(taken.iter().collect::<BTreeSet<_>>().len(), ENTRIES as usize, "an entry was handed out twice");
}

/// Acknowledging removes both waiting and taken entries. Unknown and repeated hashes are ignored.
pub async fn acknowledged_entries_are_gone<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    for n in 0..4 {
        submit(&queue, n).await;
    }
    assert_eq!(take(&queue, 2).await, deliveries(0..2, 1));
    acknowledge(&queue, [0, 2, 99, 0]).await;
    acknowledge(&queue, []).await;
    assert_eq!(depth(&queue).await, (1, 1));
    assert_eq!(take(&queue, 10).await, deliveries([3], 1));
    builder.pass(SHORT_DELAY).await;
    let mut left = reclaim(&queue, 10, SHORT_DELAY).await;
    left.sort_by_key(|delivery| delivery.entry.as_slice().to_vec());
    assert_eq!(left, deliveries([1, 3], 2));
    acknowledge(&queue, [1, 3]).await;
    builder.pass(SHORT_DELAY).await;
    assert_eq!(reclaim(&queue, 10, SHORT_DELAY).await, []);
    assert_eq!(depth(&queue).await, (0, 0));
}

/// Entries can be reclaimed only after the idle time, and reclaiming restarts that time.
pub async fn abandoned_entries_are_reclaimed<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    for n in 0..3 {
        submit(&queue, n).await;
    }
    assert_eq!(take(&queue, 2).await, deliveries(0..2, 1));
    let idle = 4 * SHORT_DELAY;
    for attempt in 2..4 {
        assert_eq!(reclaim(&queue, 10, idle).await, [], "they were taken just now");
        builder.pass(idle).await;
        assert_eq!(reclaim(&queue, 10, idle).await, deliveries(0..2, attempt));
    }
    assert_eq!(depth(&queue).await, (1, 2));
    assert_eq!(take(&queue, 10).await, deliveries([2], 1), "what only waits is not reclaimed");
}

/// The methods with and without heights work on the same entries, so that older and newer programs can share a queue.
pub async fn senders_and_consumers_need_not_know_of_heights<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    assert_eq!(queue.submit_at(entry(1), Height(7)).await, Ok(SubmitOutcome::Queued));
    assert_eq!(queue.submit(entry(1)).await, Ok(SubmitOutcome::Present));
    assert_eq!(take(&queue, 10).await, deliveries([1], 1));
    submit(&queue, 2).await;
    assert_eq!(queue.submit_at(entry(2), Height(7)).await, Ok(SubmitOutcome::Present));
    assert_eq!(queue.take_with_heights("a consumer", 10, Duration::ZERO).await, Ok(vec![delivery_at(2, 1, Height(0))]));
    acknowledge(&queue, [1, 2]).await;
    assert_eq!(depth(&queue).await, (0, 0));
}

/// Every delivery has the height of the submission that queued the entry.
pub async fn entries_keep_their_heights<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    for height in [Height(7), Height(u64::MAX)] {
        assert_eq!(queue.submit_at(entry(1), height).await, Ok(SubmitOutcome::Queued));
        assert_eq!(queue.submit_at(entry(1), Height(8)).await, Ok(SubmitOutcome::Present));
        assert_eq!(queue.take_with_heights("a consumer", 10, Duration::ZERO).await, Ok(vec![delivery_at(1, 1, height)]));
        builder.pass(SHORT_DELAY).await;
        let reclaimed = queue.reclaim_with_heights("another consumer", 10, SHORT_DELAY / 2).await;
        assert_eq!(reclaimed, Ok(vec![delivery_at(1, 2, height)]));
        acknowledge(&queue, [1]).await;
    }
}

fn delivery_at(n: u64, attempt: u32, height: Height) -> DeliveryAt {
    DeliveryAt::new(Delivery { hash: entry(n).hash(), entry: entry(n), attempt }, height)
}

/// Reclaiming returns the longest-idle entries first, up to the limit, and each only once.
pub async fn reclaiming_is_bounded_and_shared<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(10).await;
    let idle = 4 * SHORT_DELAY;
    for n in 0..5 {
        submit(&queue, n).await;
        assert_eq!(take(&queue, 1).await, deliveries([n], 1));
        builder.pass(Duration::from_millis(20)).await;
    }
    builder.pass(idle).await;
    assert_eq!(reclaim(&queue, 0, idle).await, []);
    assert_eq!(reclaim(&queue, 2, idle).await, deliveries(0..2, 2));
    assert_eq!(reclaim(&queue, 10, idle).await, deliveries(2..5, 2));
    assert_eq!(reclaim(&queue, 10, idle).await, []);
}

/// After [`MAX_DELIVERIES`], an entry frees its slot and can be submitted again.
pub async fn hopeless_entries_are_given_up<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(1).await;
    submit(&queue, 1).await;
    assert_eq!(take(&queue, 1).await, deliveries([1], 1));
    for attempt in 2..=MAX_DELIVERIES {
        builder.pass(SHORT_DELAY).await;
        assert_eq!(reclaim(&queue, 1, SHORT_DELAY).await, deliveries([1], attempt));
    }
    assert_eq!(queue.depth().await.map(|depth| depth.dead), Ok(0));
    builder.pass(SHORT_DELAY).await;
    assert_eq!(reclaim(&queue, 1, SHORT_DELAY).await, []);
    assert_eq!(depth(&queue).await, (0, 0));
    assert_eq!(queue.depth().await.map(|depth| depth.dead), Ok(1));
    assert_eq!(take(&queue, 1).await, []);
    submit(&queue, 1).await;
    assert_eq!(take(&queue, 1).await, deliveries([1], 1));
}

/// Waiting and taken entries both use capacity. A full queue still recognizes duplicates.
pub async fn a_full_queue_refuses_and_loses_nothing<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(4).await;
    for n in 0..4 {
        submit(&queue, n).await;
    }
    assert_eq!(take(&queue, 2).await, deliveries(0..2, 1));
    for _ in 0..3 {
        match queue.submit(entry(9)).await {
            Err(QueueError::Full { capacity, retry_after }) => assert!(capacity == 4 && retry_after > Duration::ZERO),
            other => panic!("a full queue says {other:?}"),
        }
    }
    assert_eq!(queue.submit(entry(0)).await, Ok(SubmitOutcome::Present));
    assert_eq!(queue.submit(entry(3)).await, Ok(SubmitOutcome::Present));
    assert_eq!(depth(&queue).await, (2, 2));
    acknowledge(&queue, [0]).await;
    submit(&queue, 9).await;
    assert!(matches!(queue.submit(entry(10)).await, Err(QueueError::Full { .. })));
    assert_eq!(take(&queue, 10).await, deliveries([2, 3, 9], 1));
    builder.pass(SHORT_DELAY).await;
    assert_eq!(reclaim(&queue, 10, SHORT_DELAY).await.len(), 4);
}

/// If `take` is cancelled before or after an entry arrives, the entry is still waiting or can be reclaimed.
pub async fn a_dropped_take_loses_nothing<B: QueueBuilder>(builder: &B) {
    let (_guard, queue) = builder.build(100).await;
    for n in 0..20 {
        let mut dropped = Box::pin(queue.take("a consumer", 5, HANG_TIMEOUT));
        let mut waiting = Box::pin(queue.take("another consumer", 5, HANG_TIMEOUT));
        assert_eq!(poll_once(&mut dropped).await, None);
        assert_eq!(poll_once(&mut waiting).await, None);
        if n % 2 == 0 {
            submit(&queue, n).await;
            drop(dropped);
        } else {
            drop(dropped);
            submit(&queue, n).await;
        }
        // A remote server may have handed the entry to the call that was dropped.
        let mut taken = if depth(&queue).await.0 > 0 { waiting.await.expect("the queue can be read") } else { Vec::new() };
        if taken.is_empty() {
            builder.pass(SHORT_DELAY).await;
            taken = reclaim(&queue, 5, SHORT_DELAY).await;
        }
        assert_eq!(taken.iter().map(|delivery| delivery.hash).collect::<Vec<_>>(), [entry(n).hash()]);
        acknowledge(&queue, [n]).await;
    }
    assert_eq!(depth(&queue).await, (0, 0));
}
