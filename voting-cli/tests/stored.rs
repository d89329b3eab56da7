//! Data from earlier versions loads completely and stays usable. `tests/released/1/README.md` describes the data.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use voting_cluster::ledger::RedbLedger;
use voting_cluster::testing::history::Notes;
use voting_cluster::testing::{Deployment, Part};
use voting_core::epoch::Genesis;
use voting_core::seams::Ledger as _;
use voting_core::{Canonical as _, PartitionId};

use crate::support::deployment::{judged, person, voting};
use crate::support::history::{acknowledged, finished, holds};
use crate::support::network::Network;
use crate::support::{Person, nobody};

/// The server address under which Alice's receipts are stored.
const AT: &str = "http://localhost:8123";
/// The number of ballots in the interrupted import.
const BALLOTS: usize = 80;

fn released(name: &str) -> String {
    format!("{}/../tests/released/1/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn read(name: &str) -> Vec<u8> {
    std::fs::read(released(name)).unwrap()
}

fn genesis() -> Genesis {
    Genesis::from_canonical(&read("genesis.bin")).unwrap()
}

fn unpack(archive: &str, to: &Path) {
    assert!(Command::new("python3").args(["-m", "tarfile", "-e", &released(archive)]).arg(to).status().unwrap().success());
}

/// Asserts that `now` contains everything in `then`. Additional fields are allowed.
fn still_says(now: &Value, then: &Value, path: &str) {
    match then {
        Value::Object(fields) => fields.iter().for_each(|(name, then)| still_says(&now[name], then, &format!("{path}.{name}"))),
        Value::Array(items) => {
            assert_eq!(now.as_array().map(Vec::len), Some(items.len()), "{path}");
            items.iter().enumerate().for_each(|(at, then)| still_says(&now[at], then, &format!("{path}[{at}]")));
        }
        _ => assert_eq!(now, then, "{path}"),
    }
}

#[test]
fn a_server_and_its_voters_go_on_from_the_first_version() {
    // Without any server.
    let at_home = Person::at(AT);
    let folder = at_home.path("stored");
    unpack("server.tar.xz", &folder);
    std::fs::rename(folder.join("alice"), at_home.state_dir()).unwrap();
    let receipts = at_home.json(&["receipt", "verify"]);
    assert_eq!(receipts.as_array().unwrap().len(), 3, "{receipts}");
    at_home.json(&["receipt", "verify", &released("receipt.tlog-proof")]);

    let network = Network::on(folder.join("data"));
    let [alice, bob, carol, admin] =
        ["alice", "bob", "carol", "admin"].map(|name| network.person(&format!("{name}@example.com"), &format!("{name}pass")));
    let listed = alice.json(&["elections", "list"]);
    let seen: Vec<_> =
        listed.as_array().unwrap().iter().map(|one| json!([one["title"], one["phase"], one["voted"], one["hasVoted"]])).collect();
    let expected = [
        json!(["Board election", "open", 2, true]),
        json!(["Evening for the weekly meeting", "open", 0, false]),
        json!(["Bicycle shed (sealed)", "open", 1, true]),
        json!(["Old one", "published", 1, true]),
        json!(["Old cancelled", "cancelled", 0, false]),
    ];
    assert!(expected.iter().all(|one| seen.contains(one)) && seen.len() == expected.len(), "{seen:?}");
    let old = bob.json(&["elections", "show", "Old one"]);
    assert_eq!((&old["results"], &old["roll_size"]), (&json!("voters"), &json!(2)), "existing elections keep their rules");
    assert_eq!(bob.json(&["elections", "results", "Old one"])["contests"][0]["options"][0]["votes"], 2, "and Alice her weight");

    // Open, sealed and draft elections all continue to verifiable results.
    bob.json(&["vote", "Board election", "--choice", "1"]);
    bob.json(&["vote", "Bicycle shed", "--choice", "Yes"]);
    carol.json(&["vote", "Bicycle shed", "--choice", "No", "--yes"]); // she began in a browser
    admin.json(&["elections", "publish", "Old draft"]);
    admin.json(&["elections", "open", "Old draft"]);
    alice.json(&["vote", "Old draft", "--choice", "Bob"]);
    for (title, ballots) in [("Board election", 3), ("Bicycle shed", 3), ("Old draft", 1), ("Old one", 1)] {
        assert_eq!(finished(&admin, title), ballots, "{title}");
    }
}

#[test]
fn bundles_of_the_first_version_verify_with_the_same_results() {
    for name in ["open", "sealed"] {
        let report = Person::at(&nobody()).json(&["verify", &released(&format!("{name}.bundle"))]);
        assert_eq!(report["summary"]["counts"]["ballots"], 3);
        still_says(&report["summary"], &serde_json::from_slice(&read(&format!("{name}.json"))).unwrap(), name);
    }
}

#[test]
fn a_receipt_of_the_first_version_proves_its_ballot() {
    let receipt: Value = serde_json::from_slice(&read("receipt.json")).unwrap();
    let proved =
        Person::at(&nobody()).json(&["receipt", "verify", &released("receipt.json"), "--genesis", &released("genesis.bin")]);
    assert!(proved.to_string().contains(receipt["code"].as_str().unwrap()), "{proved}");
}

/// Records in the consensus journal of an authority.
fn journal_of(network: &Path, name: &str) -> usize {
    let ledger = RedbLedger::open(network.join("data").join(name).join("ledger.redb"), genesis().chain_id(PartitionId(0)), name);
    tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(ledger.unwrap().journal()).unwrap().len()
}

/// Covers configurations, keys, ledgers, journals, a gateway's cache and audit log, a backup, and an import's saved progress.
#[test]
fn a_network_of_the_first_version_that_was_killed_in_an_election_finishes_it() {
    let operator = Person::at(&nobody());
    let kept = operator.path("kept");
    unpack("network.tar.xz", &kept); // inspect a copy, because opening a ledger repairs it
    assert!(journal_of(&kept.join("network"), "authority-0") > 0, "it has votes to remember");

    let restore = |network: &Deployment| {
        let (backup, config) = (released("accounts.backup"), network.config(Part::Gateway(0)));
        assert_eq!(operator.json(&["backup", "verify", &backup])["accounts"], 4);
        let restored = operator.json(&["backup", "restore", &backup, "--config", config.to_str().unwrap()]);
        let values = std::fs::read_to_string(&backup).unwrap().lines().count() - 2; // without the header and the trailer
        assert_eq!(restored["restored"], values);
    };
    let mut network = Deployment::start_saved(voting(), |folder| unpack("network.tar.xz", folder), restore);
    let admin = person(&network, 0, "admin@example.com", "adminpass");
    let of_server = std::fs::read_dir(admin.state_dir().join("servers")).unwrap().next().unwrap().unwrap().path();
    std::fs::rename(kept.join("imports"), of_server.join("imports")).unwrap();
    let (before, mut noted) = (acknowledged(&admin).len(), Notes::new());
    assert!((1..BALLOTS).contains(&before), "it was under way: {before}");
    noted.note_all(acknowledged(&admin)).unwrap();

    let file = kept.join("ward.blt").display().to_string();
    let imported = admin.json(&["import", &file, "--title", "Ward", "--wait", "200"]);
    assert_eq!(imported["cast"], BALLOTS - before, "it goes on where it was");
    holds((&network.urls()[0], &genesis().digest().to_string()), &admin, &file, &imported, BALLOTS, &noted);

    // This roll existed only in the backup.
    for step in ["publish", "open"] {
        admin.json(&["elections", step, "Old draft"]);
    }
    person(&network, 0, "bob@example.com", "bobpass").json(&["vote", "Old draft", "--choice", "Ada"]);
    assert_eq!(finished(&admin, "Old draft"), 1);

    network.kill(Part::Gateway(0));
    let audit = network.folder().join("data/audit/gateway-0.jsonl");
    operator.json(&["audit", "verify", audit.to_str().unwrap(), "--genesis", &released("genesis.bin")]);
    noted.note_all(acknowledged(&admin)).unwrap();
    assert_eq!(judged(&mut network, &noted).acknowledged, BALLOTS);
}
