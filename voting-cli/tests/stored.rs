//! Data from earlier versions loads completely and stays usable. The READMEs in `tests/released/` describe the data.

mod archive;
mod of_2bb13a85;
mod of_ffadef18;

use std::path::Path;

use serde_json::{Value, json};
use voting_cluster::ledger::RedbLedger;
use voting_cluster::testing::history::Notes;
use voting_cluster::testing::{Deployment, Part};
use voting_core::epoch::Genesis;
use voting_core::seams::Ledger as _;
use voting_core::{Canonical as _, PartitionId};

use self::archive::Stored;
use crate::support::deployment::{judged, person, voting};
use crate::support::history::{acknowledged, finished, holds};
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::server::{PASSWORD, lose_store};
use crate::support::stored::{released, unpack};
use crate::support::{Person, nobody};

/// The server address under which Alice's receipts are stored.
const AT: &str = "http://localhost:8123";
/// The number of ballots in the interrupted import.
const BALLOTS: usize = 80;

fn read(name: &str) -> Vec<u8> {
    std::fs::read(released(name)).unwrap()
}

fn genesis() -> Genesis {
    Genesis::from_canonical(&read("1/genesis.bin")).unwrap()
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
    let Stored { operator: at_home, folder, .. } = Stored::unpack("1", "server");
    std::fs::rename(folder.join("alice"), at_home.state_dir()).unwrap();
    let receipts = at_home.json(&["receipt", "verify"]);
    assert_eq!(receipts.as_array().unwrap().len(), 3, "{receipts}");
    at_home.json(&["receipt", "verify", &released("1/receipt.tlog-proof")]);

    let network = Network::on(folder.join("data"));
    let [alice, bob, carol, admin] = ["alice", "bob", "carol", "admin"].map(|name| network.person(name));
    let listed = alice.json(&["elections", "list"]);
    let seen: Vec<_> =
        listed.as_array().unwrap().iter().map(|one| json!([one["title"], one["phase"], one["voted"], one["hasVoted"]])).collect();
    let expected = [
        json!(["Board election", "open", 2, true]),
        json!(["Evening for the weekly meeting", "open", 0, false]),
        json!(["Bicycle shed (sealed)", "open", 1, true]),
        json!(["Summer outing (secret)", "open", 0, false]),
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
    admin.publish_and_open("Old draft");
    alice.json(&["vote", "Old draft", "--choice", "Bob"]);
    for (title, ballots) in [("Board election", 3), ("Bicycle shed", 3), ("Old draft", 1), ("Old one", 1)] {
        assert_eq!(finished(&admin, title), ballots, "{title}");
    }
}

#[test]
fn bundles_of_released_versions_verify_with_the_same_results() {
    // A meeting's ballots are counted under its votes.
    for (name, ballots) in [
        ("1/open", 3),
        ("1/sealed", 3),
        ("ef10e48b/sealed", 3),
        ("2bb13a85/sealed", 3),
        ("2bb13a85/meeting", 0),
        ("ffadef18/board", 10),
        ("ffadef18/quirks", 10),
        ("ffadef18/sealed", 5),
        ("ffadef18/paper", 2),
        ("ffadef18/meeting", 0),
    ] {
        let (bundle, then): (_, Value) =
            (released(&format!("{name}.bundle")), serde_json::from_slice(&read(&format!("{name}.json"))).unwrap());
        let pin = if then["genesis_pinned"] == true { vec!["--genesis", then["genesis"].as_str().unwrap()] } else { vec![] };
        let report = Person::at(&nobody()).json(&[vec!["verify", &bundle], pin].concat());
        assert_eq!(report["summary"]["counts"]["ballots"], ballots, "{name}");
        still_says(&report["summary"], &then, name);
    }
}

#[test]
fn a_receipt_of_the_first_version_proves_its_ballot() {
    let receipt: Value = serde_json::from_slice(&read("1/receipt.json")).unwrap();
    let proved =
        Person::at(&nobody()).json(&["receipt", "verify", &released("1/receipt.json"), "--genesis", &released("1/genesis.bin")]);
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
    unpack("1/network.tar.xz", &kept); // inspect a copy, because opening a ledger repairs it
    assert!(journal_of(&kept.join("network"), "authority-0") > 0, "it has votes to remember");

    let restore = |network: &Deployment| {
        let (backup, config) = (released("1/accounts.backup"), network.config(Part::Gateway(0)));
        assert_eq!(operator.json(&["backup", "verify", &backup])["accounts"], 4);
        let restored = operator.json(&["backup", "restore", &backup, "--config", config.to_str().unwrap()]);
        let values = std::fs::read_to_string(&backup).unwrap().lines().count() - 2; // without the header and the trailer
        assert_eq!(restored["restored"], values);
    };
    let mut network = Deployment::start_saved(voting(), |folder| unpack("1/network.tar.xz", folder), restore);
    let admin = person(&network, 0, "admin");
    // A gateway of that release may still be running, and could not read the newer samples.
    let elections = admin.json(&["elections", "list"]).to_string();
    assert!(elections.contains("Bicycle shed") && !elections.contains("Summer outing"), "{elections}");
    assert_eq!(admin.json(&["meetings", "list"]), json!([]));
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
    admin.publish_and_open("Old draft");
    person(&network, 0, "bob").json(&["vote", "Old draft", "--choice", "Ada"]);
    assert_eq!(finished(&admin, "Old draft"), 1);

    network.kill(Part::Gateway(0));
    let audit = network.folder().join("data/audit/gateway-0.jsonl");
    operator.json(&["audit", "verify", audit.to_str().unwrap(), "--genesis", &released("1/genesis.bin")]);
    noted.note_all(acknowledged(&admin)).unwrap();
    assert_eq!(judged(&mut network, &noted).acknowledged, BALLOTS);
}

/// Starts the server that was unpacked into `folder`, and returns it with its address.
fn start(operator: &Person, folder: &Path) -> (Running, String) {
    Running::serve(operator, &config(folder))
}

fn config(folder: &Path) -> String {
    folder.join("server/voting.toml").display().to_string()
}

fn sign_in(url: &str, name: &str) -> Person {
    Person::signed_in_at(url, &format!("{name}@example.com"), PASSWORD)
}

/// Starts the server that was unpacked into `folder`, and signs these people in.
fn serve<const N: usize>(operator: &Person, folder: &Path, names: [&str; N]) -> (Running, [Person; N]) {
    let (server, url) = start(operator, folder);
    (server, names.map(|name| sign_in(&url, name)))
}

#[test]
fn a_server_of_ef10e48b_goes_on_with_its_chains_archives_and_trustees() {
    let Stored { operator: at_home, folder, .. } = Stored::unpack("ef10e48b", "server");
    std::fs::rename(folder.join("alice"), at_home.state_dir()).unwrap();
    assert_eq!(at_home.json(&["receipt", "verify"]).as_array().unwrap().len(), 5);

    let (server, [admin, bob, carol]) = serve(&at_home, &folder, ["admin", "bob", "carol"]);
    assert_eq!(admin.json(&["elections", "show", "Cancelled"])["phase"], "cancelled");
    assert_eq!(bob.json(&["elections", "results", "Finished"])["contests"][0]["options"][0]["votes"], 4);
    admin.publish_and_open("Draft");
    for title in ["Open", "Sealed and open", "On chain 1", "Draft"] {
        bob.json(&["vote", title, "--choice", "Bob"]);
    }
    carol.json(&["vote", "Sealed and open", "--choice", "Ada"]);
    admin.json(&["elections", "close", "Sealed and open"]);
    for trustee in ["ann.key", "ben.key"] {
        admin.json(&["trustee", "decrypt", "Sealed and open", "--key", folder.join(trustee).to_str().unwrap(), "--yes"]);
    }
    for (title, ballots) in [("Open", 2), ("Sealed and open", 3), ("On chain 1", 2), ("Draft", 1), ("Finished", 3)] {
        assert_eq!(finished(&admin, title), ballots, "{title}");
    }
    let ended = server.stop();
    // Only the archives have an older format. They are written anew from the ledger, once.
    let names_file = |line: &&str| line.contains("archive") || line.contains("ledger");
    assert!(ended.stderr.lines().filter(names_file).all(|line| line.contains("no archive of this version")), "{ended:?}");
    let (server, [bob]) = serve(&at_home, &folder, ["bob"]);
    assert_eq!(bob.json(&["elections", "results", "Finished"])["contests"][0]["options"][0]["votes"], 4);
    assert_eq!(server.stop().stderr.lines().find(names_file), None, "all files were usable");
}

#[test]
fn a_backup_of_ef10e48b_brings_back_accounts_and_rolls() {
    let operator = Person::at(&nobody());
    let folder = operator.path("stored");
    unpack("ef10e48b/server.tar.xz", &folder);
    let (data, backup) = (folder.join("server/data"), released("ef10e48b/accounts.backup"));
    lose_store(&data);
    assert_eq!(operator.json(&["backup", "verify", &backup])["voters"], 21);
    operator.json(&["backup", "restore", &backup, "--data", data.to_str().unwrap(), "--yes"]);
    let (_server, [bob]) = serve(&operator, &folder, ["bob"]);
    bob.json(&["vote", "Open", "--choice", "Bob"]);
    assert_eq!(bob.json(&["elections", "show", "Open"])["voted"], 2);
}
