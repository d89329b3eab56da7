//! Redis with TLS, a certificate authority of one's own, and the user that the manual describes.

use std::collections::BTreeSet;
use std::time::Duration;

use voting_cluster::redis::{Namespace, RedisBackends, RedisConfig};
use voting_cluster::testing::RedisServers;
use voting_core::seams::{Condition, KeyClass, Store as _, StoreKey};

const MANUAL: &str = include_str!("../../docs/operating/redis.md");

fn documented_user() -> &'static str {
    MANUAL.split("ACL SETUSER ").nth(1).unwrap().split("```").next().unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_server_admits_only_its_user_and_is_trusted_only_by_its_authority() {
    let (without_last_line, _) = documented_user().trim().rsplit_once('\n').unwrap();
    let servers = RedisServers::single_with_tls(without_last_line);
    let redis = RedisBackends::connect(servers.config("voting")).await.unwrap();
    let key = StoreKey::new("roll", KeyClass::Account, "ada").unwrap();
    redis.store().put(key.clone(), vec![7], Condition::Absent, None).await.unwrap();
    assert_eq!(redis.store().get(&key).await.unwrap().unwrap().value, [7]);
    redis.transport("a node".into()).await.expect("its subscriptions work");
    let health = redis.redis().health().await.unwrap();
    assert!(health.faults.is_empty(), "CONFIG is forbidden, and that is no fault: {health:?}");

    let url = servers.urls().remove(0);
    let system_roots = url.split_once('?').unwrap().0.to_owned();
    let cases = [
        (system_roots, "certificate"),
        (url.replace("127.0.0.1", "localhost"), "certificate"),
        (url.replace("PASSWORD", "WRONG-PASSWORD"), "invalid username-password pair"),
        (url.replace("voting:PASSWORD@", ""), "uthentication"),
    ];
    let refusals = cases.map(async |(url, reason)| {
        let config = RedisConfig::new([url], Namespace::new("voting").unwrap()).unwrap().with_patience(Duration::from_secs(2));
        let error = RedisBackends::connect(config).await.unwrap_err().to_string();
        assert!(error.contains(reason) && !error.contains("PASSWORD"), "{reason}: {error}");
    });
    futures_util::future::join_all(refusals).await;
}

/// Some of them run only after a fault, so no election would miss them.
#[test]
fn the_documented_user_may_run_the_commands_of_our_scripts_and_few_others() {
    let sources =
        [include_str!("../src/store/redis.rs"), include_str!("../src/queue/redis.rs"), include_str!("../src/lock/redis.rs")];
    let outside_scripts = "asking cluster eval evalsha info ping ssubscribe sunsubscribe wait";
    let mut needed: BTreeSet<_> = outside_scripts.split(' ').map(str::to_owned).collect();
    for source in sources {
        for call in source.split("call('").skip(1).chain(source.split("= {'").skip(1)) {
            needed.insert(call.split_once('\'').unwrap().0.to_lowercase());
        }
    }
    let rules = documented_user().split_whitespace().filter_map(|rule| rule.strip_prefix('+'));
    let allowed: BTreeSet<_> = rules.map(|rule| rule.split('|').next().unwrap().to_owned()).collect();
    assert_eq!(allowed, needed);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_handshake_goes_on_after_its_caller_has_given_up() {
    let mut servers = RedisServers::single_with_tls(documented_user());
    let redis = voting_cluster::redis::Redis::lazy(servers.config("voting"));
    servers.pause(0);
    assert!(redis.ask_within(&::redis::cmd("PING"), Duration::from_millis(600)).await.is_err());
    servers.resume(0);
    let clients = |servers: &RedisServers| servers.ask::<String>(0, ::redis::cmd("CLIENT").arg("LIST"));
    servers.until("the connection to be made", |servers| clients(servers).contains("user=voting"));
}
