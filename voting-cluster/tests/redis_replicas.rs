//! What cannot be rebuilt waits for a replica, and nothing else does.

use std::sync::Arc;

use ::redis::cmd;
use voting_cluster::redis::RedisBackends;
use voting_cluster::store::RedisStore;
use voting_cluster::testing::{RedisServers, ServerId};
use voting_core::seams::{Condition, KeyClass, Store as _, StoreKey};

const TAG: &str = "{roll}";

async fn store(servers: &RedisServers) -> Arc<RedisStore> {
    let redis = RedisBackends::connect(servers.config("replicas")).await.unwrap();
    redis.redis().await_replicas_for(|key| key.path() == "voter");
    Arc::new(redis.store())
}

async fn put(store: Arc<RedisStore>, path: &str) {
    store.put(StoreKey::new("roll", KeyClass::Account, path).unwrap(), Vec::new(), Condition::Any, None).await.unwrap();
}

fn info(servers: &RedisServers, id: ServerId) -> String {
    servers.ask(id, cmd("INFO").arg("everything"))
}

fn was_asked(servers: &RedisServers, id: ServerId) -> bool {
    info(servers, id).contains("cmdstat_wait:")
}

fn is_waiting(servers: &RedisServers, id: ServerId) -> bool {
    info(servers, id).contains("\nblocked_clients:1")
}

/// Writes a voter again and again, until the condition holds just after a write has returned.
fn write_until(servers: &RedisServers, store: &Arc<RedisStore>, what: &str, condition: impl Fn(&RedisServers) -> bool) {
    let runtime = tokio::runtime::Handle::current();
    tokio::task::block_in_place(|| {
        servers.until(what, |servers| {
            runtime.block_on(put(store.clone(), "voter"));
            condition(servers)
        });
    });
}

/// Pauses the replica, and sees one write wait while another overtakes it. That takes a replica that answered in time just before.
async fn hang_until_a_write_waits(servers: &mut RedisServers, store: &Arc<RedisStore>, master: ServerId, replica: ServerId) {
    for _ in 0..20 {
        put(store.clone(), "voter").await;
        servers.until("the last WAIT to end", |servers| !is_waiting(servers, master));
        servers.pause(replica);
        let waiting = tokio::spawn(put(store.clone(), "voter"));
        servers.until("the master or the writer to move", |servers| is_waiting(servers, master) || waiting.is_finished());
        put(store.clone(), "session").await;
        let was_overtaken = is_waiting(servers, master) && !waiting.is_finished();
        waiting.await.unwrap();
        if was_overtaken {
            return;
        }
        servers.resume(replica);
    }
    panic!("the write does not wait, or others wait behind it");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_that_hangs_delays_one_write_and_holds_up_no_other() {
    let mut servers = RedisServers::cluster(3);
    let store = store(&servers).await;
    let master = servers.master_of(TAG);
    let replica = servers.replica_of(master);
    put(store.clone(), "session").await;
    assert!(!was_asked(&servers, master));
    write_until(&servers, &store, "the master to be asked", |servers| was_asked(servers, master));
    assert_eq!((0..servers.len()).filter(|id| was_asked(&servers, *id)).collect::<Vec<_>>(), [master]);

    // The second round shows that waiting resumes.
    for _ in 0..2 {
        hang_until_a_write_waits(&mut servers, &store, master, replica).await;
        write_until(&servers, &store, "a write to return before its WAIT ends", |servers| is_waiting(servers, master));
        servers.resume(replica);
    }

    // After a failover, the new master is asked. A replica that wakes up with an unanswered ping drops its bus link to the master,
    // and refuses a plain FAILOVER until it has a new one. TAKEOVER needs neither that link nor votes.
    servers.settle();
    servers.until("nobody to suspect the replica", |servers| {
        (0..servers.len()).all(|id| !servers.ask::<String>(id, cmd("CLUSTER").arg("NODES")).contains("fail"))
    });
    servers.ask::<()>(replica, cmd("CLUSTER").arg("FAILOVER").arg("TAKEOVER"));
    servers.until("the roles to be swapped", |servers| info(servers, master).contains("master_link_status:up"));
    write_until(&servers, &store, "the new master to be asked", |servers| was_asked(servers, replica));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_waits_for_a_server_without_a_replica() {
    let servers = RedisServers::single();
    let store = store(&servers).await;
    write_until(&servers, &store, "a marker to be touched", |servers| info(servers, 0).contains("cmdstat_pexpire:"));
    assert!(!was_asked(&servers, 0));
}
