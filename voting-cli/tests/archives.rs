//! Archiving an election, or losing its archive, is invisible to voters and auditors.

use voting_cluster::testing::http::get;

use crate::support::eventually;
use crate::support::network::Network;

#[test]
fn a_finished_election_leaves_memory_and_stays_verifiable() {
    let network = Network::durable();
    let (admin, alice) = (network.person("admin"), network.person("alice"));
    let code = alice.json(&["vote", "Board election", "--choice", "1"])["code"].as_str().unwrap().to_owned();
    let id = alice.json(&["elections", "show", "Board election"])["id"].as_str().unwrap().to_owned();
    let url = network.url.clone();
    let ask = |path: &str| get(&url, path).unwrap();
    let (receipt, proof) = (format!("/ballots/{code}/receipt"), format!("/board/{id}/proof/{code}"));
    let from_memory = ask(&receipt).body;
    assert!(ask("/metrics").body.contains("\nelections_archived 0\n"));

    let result = admin.json(&["elections", "close", &id]);
    assert_eq!(result["phase"], "published");
    eventually("the archive is written", || ask("/metrics").body.contains("\nelections_archived 1\n"));
    let export = |more: &[&str]| {
        let bundle = alice.path("board.bundle").display().to_string();
        let bytes = alice.json(&[&["export", &id, "-o", &bundle, "--force"], more].concat())["bytes"].as_u64().unwrap();
        assert_eq!(alice.json(&["verify", &bundle])["summary"]["counts"]["ballots"], 1);
        bytes
    };
    let short = export(&[]);
    let is_as_before = || {
        assert_eq!((ask(&receipt).body, ask(&proof).status), (from_memory.clone(), 200));
        assert_eq!(alice.json(&["elections", "show", &id])["hasVoted"], true);
        assert_eq!(export(&[]), short, "its bundle does not grow with the ledger");
    };
    alice.json(&["vote", "Bicycle shed", "--choice", "Yes"]);
    is_as_before();
    assert!(export(&["--to-newest-block"]) > short);

    let network = network.kill_and_restart();
    is_as_before();

    std::fs::remove_dir_all(network.data().join("authority-0.redb.archives")).unwrap();
    let meanwhile = ask(&receipt);
    assert_eq!((meanwhile.status, meanwhile.json()["code"].as_str()), (503, Some("archive_unavailable")), "never `no such ballot`");
    eventually("the archive is written anew", || ask(&receipt).status == 200);
    is_as_before();
}
