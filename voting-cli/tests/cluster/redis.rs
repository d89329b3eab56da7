//! A network on Redis as people run it: with TLS and a user of its own, a replica that lags, and memory that runs out.

use ::redis::cmd;
use serde_json::Value;
use voting_cluster::testing::{Deployment, Part, RedisServers};

use crate::support::Person;
use crate::support::deployment::{person, voting};

const MANUAL: &str = include_str!("../../../docs/operating/redis.md");
const ROLL: &str = "Member no;Name\n1;Ann\n2;Ben\n3;Cleo\n4;Dan\n5;Eve\n6;Finn\n";

fn doctor(network: &Deployment, check: &str) -> Value {
    Person::at(&network.urls()[0]).finding(check, &["--config", network.config(Part::Gateway(0)).to_str().unwrap()])
}

/// Returns the `HOST:PORT` of a server with TLS.
fn address(servers: &RedisServers, id: usize) -> String {
    servers.urls()[id].split(['@', '?']).nth(1).unwrap().to_owned()
}

#[test]
fn a_secret_election_over_tls_survives_a_failover_to_a_lagging_replica() {
    let user = MANUAL.split("ACL SETUSER ").nth(1).unwrap().split("```").next().unwrap();
    let mut network = Deployment::start_on_redis(voting(), RedisServers::cluster_with_tls(3, user), 1);
    network.until("the doctor to reach every server", |network| doctor(network, "redis")["detail"] == "6 servers are online");
    let admin = person(&network, 0, "admin");
    admin.line("elections create --title Treasurer --candidate Ada --candidate Bob").exits(0).says("secret");
    admin.with_stdin(ROLL, &["voters", "add", "Treasurer", "-"]).exits(0);
    admin.publish_and_open("Treasurer");
    let id = admin.json(&["elections", "show", "Treasurer"])["id"].as_str().unwrap().to_owned();
    let links: Vec<_> = admin.links(&id).into_values().collect();
    let vote = |voter: usize, choice: &str| Person::at(&admin.url).run(&["vote", &links[voter], "--choice", choice]);
    vote(0, "Ada").exits(0);
    vote(1, "Bob").exits(0);

    // The shard with the only key to the ballots stops replicating.
    let master = network.servers.master_of("{trustee}");
    let replica = network.servers.replica_of(master);
    let commands: String = network.servers.ask(master, cmd("INFO").arg("commandstats"));
    assert!(commands.contains("cmdstat_wait:"), "the gateway asked for no acknowledgement");
    // However long it lags, it may take over.
    network.servers.ask::<()>(replica, cmd("CONFIG").arg(&["SET", "masterauth", "wrong", "cluster-replica-validity-factor", "0"]));
    network.servers.ask::<()>(master, cmd("CLIENT").arg(&["KILL", "TYPE", "replica"]));
    network.servers.ask::<()>(master, cmd("SET").arg("{trustee}:late").arg(1));
    vote(2, "Ada").exits(0);
    vote(3, "Bob").exits(0);
    let lagging = address(&network.servers, replica);
    let cut_off = format!("Redis at {lagging} is not online, or is cut off from the other servers");
    network.until("the doctor to name the replica", |network| doctor(network, "redis")["detail"] == cut_off);

    network.servers.kill(master);
    network.servers.until("the replica to take over", |servers| servers.masters().contains(&replica));
    network.servers.settle();
    assert!(!network.servers.ask::<bool>(replica, cmd("EXISTS").arg("{trustee}:late")), "the replica did not lag");
    network.until_ready(0);
    vote(4, "Ada").exits(0);
    vote(5, "Ada").exits(0);
    vote(2, "Bob").exits(3).says("already_voted");

    let admin = person(&network, 0, "admin");
    admin.line("elections close Treasurer --wait 60").exits(0).says("is tallied");
    let results = admin.json(&["elections", "results", "Treasurer"]);
    let options = &results["contests"][0]["options"];
    assert_eq!(
        [&options[0]["name"], &options[0]["votes"], &options[1]["votes"]].map(Value::to_string),
        ["\"Ada\"", "4", "2"],
        "{results}"
    );
    let bundle = admin.export("Treasurer");
    assert_eq!(admin.json(&["verify", &bundle])["secrecy"], "secret");

    // A new key goes to the new master, which has no replica.
    admin.line("elections create --title Secretary --candidate Ada --candidate Bob").exits(0);
    admin.with_stdin(ROLL, &["voters", "add", "Secretary", "-"]).exits(0);
    admin.line("elections publish Secretary").exits(0);
    network.until("a warning about the new master", |network| {
        network.log(Part::Gateway(0)).lines().any(|line| line.contains("go on without a replica") && line.contains(&lagging))
    });
    for part in (0..4).map(Part::Authority).chain([Part::Gateway(0)]) {
        let log = network.log(part);
        assert!(!log.contains("PASSWORD") && !log.contains("NOPERM"), "{part:?}: {log}");
    }
}

#[test]
fn full_memory_is_a_trouble_and_is_not_blamed_on_the_authorities() {
    let network = Deployment::start_on_redis(voting(), RedisServers::single(), 1);
    let admin = person(&network, 0, "admin");
    let today = || admin.json(&["today"])["needs"].to_string();
    assert!(!today().contains("Redis"), "{}", today());

    network.servers.ask::<()>(0, cmd("CONFIG").arg(&["SET", "maxmemory", "1"]));
    network.until("the heartbeats to expire", |network| doctor(network, "authorities")["ok"] == false);
    let authorities = doctor(&network, "authorities");
    assert!(authorities["fix"].as_str().unwrap().starts_with("fix Redis first"), "{authorities}");
    assert!(doctor(&network, "redis")["fix"].as_str().unwrap().contains("raise maxmemory"));
    network.until("the trouble to be shown", |_| today().contains("raise maxmemory"));
}

#[test]
fn the_remedy_for_eviction_brings_back_an_evicted_index() {
    let network = Deployment::start_on_redis(voting(), RedisServers::single(), 1);
    let admin = person(&network, 0, "admin");
    let config = network.config(Part::Gateway(0)).display().to_string();
    let file = admin.path("accounts.backup").display().to_string();
    admin.run(&["backup", "create", "--config", &config, "-o", &file]).exits(0);
    let is_listed = || admin.line("people list").exits(0).stdout.contains("alice@example.com");
    assert!(network.servers.delete("*:{accounts:?}:account:{paths}") > 0 && !is_listed());
    admin.run(&["backup", "restore", &file, "--config", &config, "--overwrite"]).exits(0);
    assert!(is_listed());
}
