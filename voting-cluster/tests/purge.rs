//! After a purge, no file of a store has a deleted value.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use ::redis::cmd;
use voting_cluster::redis::RedisBackends;
use voting_cluster::store::RedbStore;
use voting_cluster::testing::RedisServers;
use voting_core::Timestamp;
use voting_core::seams::{Condition, KeyClass, ManualClock, Store, StoreKey};

fn key(number: u32) -> StoreKey {
    StoreKey::new(format!("roll{}", number % 8), KeyClass::Account, number.to_string()).unwrap()
}

fn files_with(folder: &Path, text: &str) -> usize {
    let count = |path: &Path| match std::fs::read(path) {
        Ok(bytes) => usize::from(bytes.windows(text.len()).any(|window| window == text.as_bytes())),
        Err(_) if path.is_dir() => files_with(path, text),
        Err(_) => 0,
    };
    std::fs::read_dir(folder).unwrap().map(|entry| count(&entry.unwrap().path())).sum()
}

/// Stores 40 values, then deletes or replaces the first 20.
async fn fill_and_erase(store: &dyn Store, between: impl FnOnce()) {
    for number in 0..40 {
        let name = if number < 20 { "Wilhelmina" } else { "Bartholomew" };
        store.put(key(number), name.into(), Condition::Any, None).await.unwrap();
    }
    between();
    for number in 0..20 {
        match number % 2 {
            0 => store.delete(key(number), Condition::Any).await.unwrap(),
            _ => store.put(key(number), Vec::new(), Condition::Any, None).await.unwrap(),
        }
    }
}

#[tokio::test]
async fn a_snapshot_can_be_read_after_a_purge() {
    let folder = tempfile::tempdir().unwrap();
    let store = RedbStore::open(folder.path().join("store.redb"), Arc::new(ManualClock::default())).unwrap();
    store.put(key(1), "Wilhelmina".into(), Condition::Any, None).await.unwrap();
    let snapshot = store.snapshot().await.unwrap().unwrap();
    store.delete(key(1), Condition::Any).await.unwrap();
    for _ in 0..2 {
        store.purge().await.unwrap();
        assert_eq!(snapshot.get(&key(1)).await.unwrap().unwrap().value, b"Wilhelmina");
    }
    assert_eq!(files_with(folder.path(), "Wilhelmina"), 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_forgets_and_loses_no_write() {
    let folder = tempfile::tempdir().unwrap();
    let clock = Arc::new(ManualClock::new(Timestamp::default()));
    let open = || Arc::new(RedbStore::open(folder.path().join("store.redb"), clock.clone()).unwrap());
    let store = open();
    store.put(key(98), "Wilhelmina".into(), Condition::Any, Some(Duration::from_secs(1))).await.unwrap();
    store.put(key(99), Vec::new(), Condition::Any, Some(Duration::from_secs(3))).await.unwrap();
    let early = store.snapshot().await.unwrap().unwrap();
    fill_and_erase(store.as_ref(), || ()).await;
    clock.advance(Duration::from_secs(2));
    assert_eq!(files_with(folder.path(), "Wilhelmina"), 1);

    let writer = Arc::clone(&store);
    let writes = tokio::spawn(async move {
        for number in 100..150 {
            writer.put(key(number), Vec::new(), Condition::Absent, None).await.unwrap();
        }
    });
    assert_eq!(store.purge().await, Ok(true));
    assert_eq!((files_with(folder.path(), "Wilhelmina"), files_with(folder.path(), "Bartholomew")), (0, 1));
    while !writes.is_finished() {
        store.purge().await.unwrap();
    }
    writes.await.unwrap();
    assert!(!matches!(early.get(&key(98)).await, Ok(None)), "an earlier view stays as it was, or fails");
    drop(early);

    store.close().await.unwrap();
    let store = open();
    for number in (20..40).chain(99..150) {
        assert_eq!(store.get(&key(number)).await.unwrap().unwrap().version, 1);
    }
    assert_eq!(store.get(&key(1)).await.unwrap().unwrap().version, 2);
    clock.advance(Duration::from_secs(1));
    assert_eq!(store.get(&key(99)).await, Ok(None));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_redis_server_forgets() {
    let mut servers = RedisServers::cluster(3);
    let knows_replicas =
        |servers: &RedisServers, id| servers.ask::<String>(id, cmd("CLUSTER").arg("NODES")).matches("slave").count() == 3;
    servers.until("every server to know the replicas", |servers| (0..servers.len()).all(|id| knows_replicas(servers, id)));
    let store = RedisBackends::connect(servers.config("purge")).await.unwrap().store();
    fill_and_erase(&store, || servers.masters().into_iter().for_each(|id| servers.ask::<()>(id, &cmd("SAVE")))).await;
    assert!(files_with(servers.folder(), "Wilhelmina") > 3);
    assert_eq!(store.purge().await, Ok(true));
    assert_eq!(files_with(servers.folder(), "Wilhelmina"), 0);
    assert!(files_with(servers.folder(), "Bartholomew") > 3);

    servers.kill(servers.replicas()[0]);
    assert_eq!(store.purge().await, Ok(false), "a server that is down keeps its files");
}
