//! Archiving an election, or losing its archive, is invisible to voters and auditors.

use std::time::{Duration, Instant};

use serde_json::Value;
use voting_cluster::testing::http::get;

use crate::support::Person;
use crate::support::network::Network;

fn json(person: &Person, args: &[&str]) -> Value {
    person.run(&[args, &["--output", "json"]].concat()).exits(0).json()
}

fn until(what: &str, holds: impl Fn() -> bool) {
    let end = Instant::now() + Duration::from_secs(60);
    while !holds() {
        assert!(Instant::now() < end, "waited in vain for {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

#[test]
fn a_finished_election_leaves_memory_and_stays_verifiable() {
    let network = Network::durable();
    let (admin, alice) = (network.person("admin@example.com", "adminpass"), network.person("alice@example.com", "alicepass"));
    let code = json(&alice, &["vote", "Board election", "--choice", "1"])["code"].as_str().unwrap().to_owned();
    let id = json(&alice, &["elections", "show", "Board election"])["id"].as_str().unwrap().to_owned();
    let url = network.url.clone();
    let ask = |path: &str| get(&url, path).unwrap();
    let (receipt, proof) = (format!("/ballots/{code}/receipt"), format!("/board/{id}/proof/{code}"));
    let from_memory = ask(&receipt).body;
    assert!(ask("/metrics").body.contains("\nelections_archived 0\n"));

    let result = json(&admin, &["elections", "close", &id]);
    assert_eq!(result["phase"], "published");
    until("the archive", || ask("/metrics").body.contains("\nelections_archived 1\n"));
    let export = |more: &[&str]| {
        let bundle = alice.path("board.bundle").display().to_string();
        let bytes = json(&alice, &[&["export", &id, "-o", &bundle, "--force"], more].concat())["bytes"].as_u64().unwrap();
        assert_eq!(json(&alice, &["verify", &bundle])["summary"]["counts"]["ballots"], 1);
        bytes
    };
    let short = export(&[]);
    let is_as_before = || {
        assert_eq!((ask(&receipt).body, ask(&proof).status), (from_memory.clone(), 200));
        assert_eq!(json(&alice, &["elections", "show", &id])["hasVoted"], true);
        assert_eq!(export(&[]), short, "its bundle does not grow with the ledger");
    };
    json(&alice, &["vote", "Bicycle shed", "--choice", "Yes"]);
    is_as_before();
    assert!(export(&["--to-newest-block"]) > short);

    let network = network.kill_and_restart();
    is_as_before();

    std::fs::remove_dir_all(network.data().join("authority-0.redb.archives")).unwrap();
    let meanwhile = ask(&receipt);
    assert_eq!((meanwhile.status, meanwhile.json()["code"].as_str()), (503, Some("archive_unavailable")), "never `no such ballot`");
    until("the archive to be written anew", || ask(&receipt).status == 200);
    is_as_before();
}
