//! Each fault of Redis is named with its remedy, and a healthy Redis has none.

use std::time::Duration;

use ::redis::cmd;
use voting_cluster::redis::{Redis, RedisBackends, RedisFault, slot_of};
use voting_cluster::testing::RedisServers;
use voting_core::seams::{Condition, KeyClass, Store as _, StoreError, StoreKey};

async fn connect(servers: &RedisServers) -> Redis {
    Redis::connect(servers.config("health")).await.unwrap()
}

async fn faults(redis: &Redis) -> Vec<RedisFault> {
    redis.health().await.unwrap().faults
}

#[track_caller]
fn assert_only(faults: &[RedisFault], what: &str, fix: &str, blocks_writes: bool) {
    let [fault] = faults else { panic!("{what}: {faults:#?}") };
    assert!(fault.what.contains(what) && fault.fix.contains(fix) && fault.blocks_writes == blocks_writes, "{fault:#?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_server_that_forgets_or_is_full_is_found_out() {
    let servers = RedisServers::single();
    let set = |settings: &[&str]| servers.ask::<()>(0, cmd("CONFIG").arg("SET").arg(settings));
    let redis = connect(&servers).await;
    let health = redis.health().await.unwrap();
    assert!(health.faults.is_empty() && health.without_replica.len() == 1, "{health:?}");
    servers.ask::<()>(0, cmd("SET").arg("a voter").arg("Ada"));

    set(&["maxmemory", "1"]);
    assert_only(&faults(&redis).await, "MB of memory", "raise maxmemory", true);
    set(&["maxmemory", "0", "maxmemory-policy", "allkeys-lru"]);
    assert_only(&faults(&redis).await, "allkeys-lru", "noeviction", false);

    set(&["maxmemory", "1"]);
    servers.until("an eviction", |servers| servers.ask::<u64>(0, &cmd("DBSIZE")) == 0);
    set(&["maxmemory", "0", "maxmemory-policy", "noeviction"]);
    assert_only(&faults(&redis).await, "has evicted keys (1 so far)", "RESETSTAT", false);
    servers.ask::<()>(0, cmd("CONFIG").arg("RESETSTAT"));

    set(&["appendonly", "no"]);
    assert_only(&faults(&redis).await, "does not persist", "appendonly yes", false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stuck_slot_a_dead_replica_and_an_isolated_master_are_named() {
    let mut servers = RedisServers::cluster(3);
    let redis = connect(&servers).await;
    let found = faults(&redis).await;
    assert!(found.is_empty(), "{found:#?}");
    let slot = slot_of("{roll}");
    let from = servers.master_of_slot(slot);
    let to = servers.masters().into_iter().find(|id| *id != from).unwrap();
    let patient = RedisBackends::connect(servers.config("health")).await.unwrap().store();
    let hasty = RedisBackends::lazy(servers.config("health").with_patience(Duration::from_secs(1))).unwrap().store();
    let key = StoreKey::new("roll", KeyClass::Account, "ada").unwrap();
    patient.put(key.clone(), vec![1], Condition::Absent, None).await.unwrap();
    for (at, state, other) in [(to, "IMPORTING", from), (from, "MIGRATING", to)] {
        let other: String = servers.ask(other, cmd("CLUSTER").arg("MYID"));
        servers.ask::<()>(at, cmd("CLUSTER").arg("SETSLOT").arg(slot).arg(state).arg(other));
    }
    let (found, written) = tokio::join!(faults(&redis), hasty.put(key.clone(), vec![2], Condition::Absent, None));
    assert_only(&found, &format!("migrating slot {slot}"), "--cluster fix", true);
    assert!(matches!(written, Err(StoreError::Unavailable(_))), "the new server must not take it for absent: {written:?}");
    servers.migrate_slot(slot, to);
    patient.put(key, vec![2], Condition::Version(1), None).await.unwrap();

    let replica = servers.replica_of(from);
    servers.kill(replica);
    let address = servers.urls()[replica].replace("redis://", "");
    assert_only(&faults(&redis).await, &format!("{address} is not online"), "start", false);

    // It still answers us, and takes itself for a master.
    servers.cut_off(to);
    servers.until("the others to miss it", |servers| {
        servers.ask::<String>(from, cmd("CLUSTER").arg("NODES")).contains("master,fail ")
    });
    let address = servers.urls()[to].replace("redis://", "");
    let found = faults(&redis).await;
    assert!(found.iter().any(|fault| fault.what.contains(&address) && fault.what.contains("cut off")), "{found:#?}");
}
