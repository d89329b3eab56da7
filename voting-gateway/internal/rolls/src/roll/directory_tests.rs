//! Tests of what the cache of directories reads and keeps.

use tokio::time::sleep;
use voting_cluster::store::MemoryStore;
use voting_core::seams::{Condition, ManualClock};
use voting_gateway_base::store::to_json;

use super::*;
use crate::roll::{add, voter_key};

const ELECTION: ElectionId = ElectionId([1; 16]);

/// The labels "a", "b" and "c" are in different buckets.
async fn roll_of(labels: &[&str]) -> MemoryStore {
    let store = MemoryStore::new(Arc::new(ManualClock::default()));
    let voters: Vec<Voter> = labels.iter().copied().map(Voter::new).collect();
    add(&store, ELECTION, &voters).await.unwrap();
    store
}

/// Writes a voter, but not their bucket's total. They appear only if that bucket is read again.
async fn slip_in(store: &MemoryStore, label: &str) {
    let value = to_json(&Voter::new(label)).unwrap();
    store.put(voter_key(ELECTION, label).unwrap(), value, Condition::Any, None).await.unwrap();
}

async fn labels(directories: &Directories, store: &MemoryStore) -> String {
    directories.get(store, ELECTION).await.unwrap().entries().map(|(label, ..)| label).collect()
}

#[tokio::test]
async fn only_a_changed_bucket_is_read_again() {
    let store = roll_of(&["b"]).await;
    let directories = Directories::default();
    assert_eq!(labels(&directories, &store).await, "b");
    slip_in(&store, "c").await;
    add(&store, ELECTION, &[Voter::new("a")]).await.unwrap();
    assert_eq!(labels(&directories, &store).await, "ab");
}

#[tokio::test]
async fn a_directory_that_is_refreshed_equals_a_new_one() {
    let store = roll_of(&[]).await;
    let directories = Directories::default();
    for number in 0..50 {
        add(&store, ELECTION, &[Voter::new(number.to_string())]).await.unwrap();
        let refreshed = directories.get(&store, ELECTION).await.unwrap();
        let new = Directories::default().get(&store, ELECTION).await.unwrap();
        assert_eq!(refreshed.people(), new.people());
    }
}

#[tokio::test]
async fn an_outdated_directory_is_not_kept() {
    let store = roll_of(&["b"]).await;
    let directories = Directories::default();
    let outdated = directories.get(&store, ELECTION).await.unwrap();
    add(&store, ELECTION, &[Voter::new("a")]).await.unwrap();
    assert_eq!(labels(&directories, &store).await, "ab");
    assert_eq!(Arc::strong_count(&outdated), 1);
}

#[tokio::test]
async fn a_forgotten_directory_leaves_memory_at_once() {
    let store = roll_of(&["b"]).await;
    let directories = Directories::default();
    let directory = Arc::downgrade(&directories.get(&store, ELECTION).await.unwrap());
    assert_eq!(directory.strong_count(), 1);
    directories.forget(ELECTION);
    assert_eq!(directory.strong_count(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_directory_is_kept_while_it_is_used_but_not_for_ever() {
    let store = roll_of(&["b"]).await;
    let directories = Directories::default();
    let pause = IDLE_TTL - Duration::from_secs(1);
    assert_eq!(labels(&directories, &store).await, "b");
    slip_in(&store, "c").await;
    for _ in 0..MAX_AGE.as_secs() / pause.as_secs() {
        sleep(pause).await;
        assert_eq!(labels(&directories, &store).await, "b");
    }
    sleep(pause).await;
    assert_eq!(labels(&directories, &store).await, "bc");
    sleep(2 * IDLE_TTL).await;
    assert!(directories.0.lock().is_empty());
}
