//! Restores lost accounts and rolls from a backup: on a Redis Cluster while the network runs, and in the folder of a stopped
//! network.

use std::path::Path;

use serde_json::Value;
use voting_cluster::testing::http::request;
use voting_cluster::testing::{Deployment, Part};
use voting_core::Canonical as _;

use crate::support::deployment::{person, voting};
use crate::support::network::Network;
use crate::support::server::lose_store;
use crate::support::session::Session;
use crate::support::{Ended, Person, assert_owner_only, numbered_roll, text};

/// Matches the Redis keys, in every namespace, of data that exists only in the store.
const ACCOUNT_KEYS: &str = "*:account:*";

/// Deletes all that a restore brings back, and returns the number of keys. A gateway keeps writing notes about such a loss.
fn delete_data(network: &Deployment) -> usize {
    let tags = ["accounts", "roll", "teams", "secrets", "trustee", "retention"];
    tags.iter().map(|tag| network.servers.delete(&format!("*{{{tag}{ACCOUNT_KEYS}"))).sum()
}

fn login(url: &str, name: &str) -> u16 {
    let body = format!(r#"{{"email":"{name}@example.com","password":"{name}pass"}}"#);
    request(url, "POST /auth/login", &[], &body).unwrap().status
}

/// Returns how many values were restored, already identical, different but left unchanged, and overwritten.
fn numbers(ended: &Ended) -> [u64; 4] {
    let json = ended.json();
    ["restored", "present_same", "present_other", "overwritten"].map(|name| json[name].as_u64().unwrap())
}

/// Counts the revisions in a backup, which come on top of the data.
fn revisions_in(file: &Path) -> u64 {
    std::fs::read_to_string(file).unwrap().matches(r#""path":"@revision"#).count() as u64
}

/// A draft with a roll of its own.
fn draft(admin: &Person, voters: usize) -> String {
    let id = admin.draft("Draft", &["--open"]);
    admin.with_stdin(&numbered_roll(voters), &["voters", "import", "-", "--election", &id]).exits(0);
    id
}

/// Fetches a roll's voters as an administrator.
fn roll(url: &str, election: &str) -> Value {
    let session = Session::of(url, "admin@example.com", "adminpass");
    let answer = session.request(&format!("GET /elections/{election}/voters?limit=1000"), "");
    assert_eq!(answer.status, 200, "{answer:?}");
    answer.json()
}

/// Alice signs in, votes in the first election, and holds a receipt that proves it.
fn alice_votes(alice: &Person) {
    let elections = alice.json(&["elections", "list"]);
    let id = elections[0]["id"].as_str().unwrap();
    let shown = alice.json(&["elections", "show", id]);
    let choice = shown["contests"][0]["options"][0]["name"].as_str().unwrap().to_owned();
    alice.run(&["vote", id, "--choice", &choice, "--yes"]).exits(0);
    let receipts = alice.json(&["receipt", "verify"]);
    assert_eq!(receipts[0]["ballot_checked"], true, "{receipts}");
}

#[test]
fn a_store_that_lost_all_accounts_is_restored_while_the_network_runs() {
    let network = Deployment::start(voting(), 4, 1);
    let (url, config) = (network.urls()[0].clone(), network.config(Part::Gateway(0)));
    let config = text(&config);
    let admin = person(&network, 0, "admin");
    let draft = draft(&admin, 120);
    let before = roll(&url, &draft);
    assert_eq!(before["voters"].as_array().unwrap().len(), 120);

    let file = admin.path("accounts.backup");
    let create = ["backup", "create", "--config", config, "-o", text(&file), "--output", "json"];
    let made = admin.run(&create).exits(0).json();
    // Four accounts, four demo rolls of three voters, and the draft's roll. The backup also has its organisers, its secret and the server's key.
    assert_eq!((&made["accounts"], &made["rolls"], &made["voters"]), (&4.into(), &6.into(), &135.into()), "{made}");
    assert_eq!(made["genesis"], network.genesis().digest().to_string());
    assert!(made["height"].as_u64().unwrap() > 0, "{made}");
    assert_owner_only(&file);
    admin.run(&create).exits(2); // it is not overwritten
    assert_eq!(admin.json(&["backup", "verify", text(&file)]), made);

    let restore = ["backup", "restore", text(&file), "--config", config, "--output", "json"];
    let records = 144 + revisions_in(&file);
    assert_eq!(numbers(&admin.run(&restore).exits(0)), [0, records, 0, 0], "nothing is missing yet");
    let deleted = network.servers.delete(ACCOUNT_KEYS);
    println!("{deleted} keys of Redis were deleted");
    assert!(deleted >= 144 + 16, "values, and what lists them: {deleted}");
    assert_eq!(delete_data(&network), 0);
    assert_eq!(login(&url, "alice"), 401, "the fault took place");
    assert_eq!(admin.run(&["whoami"]).code, 3, "sessions are gone too");
    admin.run(&[&create[..], &["--force"]].concat()).exits(1).says("the store has lost all accounts and rolls");

    // A damaged file is refused with a line number, before anything is written.
    let damaged = admin.path("damaged.backup");
    let mut bytes = std::fs::read(&file).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    std::fs::write(&damaged, &bytes).unwrap();
    admin.run(&["backup", "restore", text(&damaged), "--config", config]).exits(5).on_stderr("damaged.backup: line ");
    assert_eq!(admin.run(&["backup", "verify", text(&damaged)]).code, 5);
    assert_eq!(delete_data(&network), 0, "nothing was written");

    let dry = admin.run(&[&restore[..], &["--dry-run"]].concat()).exits(0);
    assert_eq!(numbers(&dry), [records, 0, 0, 0]);
    assert_eq!(delete_data(&network), 0, "a dry run writes nothing");
    let restored = admin.run(&restore).exits(0);
    println!("{}", restored.stdout);
    assert_eq!(numbers(&restored), [records, 0, 0, 0]);
    assert_eq!(numbers(&admin.run(&restore).exits(0)), [0, records, 0, 0], "a second restore finds everything there");
    assert_eq!(admin.run(&restore).json()["counts_corrected"], 0);

    alice_votes(&person(&network, 0, "alice"));
    assert_eq!(roll(&url, &draft), before);
    let admin = person(&network, 0, "admin");
    admin.run(&["elections", "publish", &draft]).exits(0);
    let shown = admin.json(&["elections", "show", &draft]);
    assert_eq!(shown["roll_size"], 120, "the count of the roll is that of its voters: {shown}");
    // A new backup has the same content as the original.
    let again = admin.path("again.backup");
    let again = admin.json(&["backup", "create", "--config", config, "-o", text(&again)]);
    assert_eq!((&again["accounts"], &again["voters"]), (&made["accounts"], &made["voters"]));
}

#[test]
fn a_new_network_backs_up_each_announcement_and_one_without_backups_is_warned() {
    let mut network = Deployment::start(voting(), 4, 2);
    let parts = [Part::Gateway(0), Part::Gateway(1)];
    let paths = parts.map(|part| network.config(part));
    let config = text(&paths[0]);
    let admin = person(&network, 1, "admin");
    let id = draft(&admin, 7);
    // On a busy machine, the backup can take longer than an announcement waits.
    if admin.run(&["elections", "announce", &id]).exits(0).stderr.contains("no backup") {
        network.until("the announcement to be backed up", |_| admin.json(&["elections", "show", &id])["lacks_backup"].is_null());
    }
    let folder = network.folder().join("data/backups");
    let files = std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path());
    let file = files.filter(|path| path.extension().is_some_and(|ending| ending == "backup")).max().unwrap();
    let made = admin.json(&["backup", "verify", text(&file)]);
    assert_eq!((&made["accounts"], &made["voters"]), (&4.into(), &22.into()), "{made}");
    let [restored, _, other, _] =
        numbers(&admin.run(&["backup", "restore", text(&file), "--config", config, "--output", "json"]).exits(0));
    assert_eq!((restored, other), (0, 0));

    // Neither gateway has a file now, as on a machine that has never been on duty.
    std::fs::rename(&folder, admin.path("moved")).unwrap();
    let findings = paths.each_ref().map(|path| admin.finding("backups", &["--config", text(path)]));
    assert!(findings.iter().any(|finding| finding["ok"] == true), "{findings:?}");

    // A command that reaches only Redis knows what the ledger expects.
    assert!(network.servers.delete("*{secrets}*") > 0);
    let by_hand = admin.path("by-hand.backup");
    admin.run(&["backup", "create", "--config", config, "-o", text(&by_hand)]).exits(1).says("the secret of `Draft`");
    assert!(!by_hand.exists());

    for (part, path) in parts.into_iter().zip(&paths) {
        let settings = std::fs::read_to_string(path).unwrap();
        std::fs::write(path, settings.split_once("[backup]").unwrap().0).unwrap();
        network.kill(part);
    }
    for (number, part) in parts.into_iter().enumerate() {
        network.restart(part);
        network.until_ready(number);
    }
    admin.run(&["elections", "announce", &draft(&admin, 3)]).exits(0).says("no backup has its keys and roll");
    let meeting = admin.json(&["meetings", "create", "--title", "Assembly"])["id"].as_str().unwrap().to_owned();
    admin.with_stdin("email\nann@example.org\n", &["voters", "import", "-", "--election", &meeting]).exits(0);
    admin.run(&["meetings", "announce", &meeting]).exits(0).says("no backup has its keys and roll");
    admin.run(&["today"]).exits(0).says("Backups are off on gateway-1");
    let finding = admin.finding("backups", &["--config", config]);
    assert!(finding["ok"] == false && finding["detail"].as_str().unwrap().contains("Backups are off on gateway-0"), "{finding}");

    let keeps_none = ["gateway", "--config", config, "--set", "backup.folder=backups", "--set", "backup.keep=0"];
    admin.run(&keeps_none).exits(2).says("backup.keep is 0");
}

#[test]
fn the_store_of_a_network_in_one_process_is_restored_when_it_does_not_run() {
    let network = Network::durable();
    let alice = network.person("alice");
    let file = alice.path("accounts.backup");
    let data = network.data();
    let create = ["backup", "create", "--data", text(&data), "-o", text(&file), "--output", "json"];
    alice.run(&create).exits(1).on_stderr("stop it first");

    let stopped = network.stopped();
    let made = alice.run(&create).exits(0).json();
    assert_eq!((&made["accounts"], &made["voters"]), (&4.into(), &15.into()), "{made}");
    lose_store(&data);
    alice.run(&[&create[..], &["--force"]].concat()).exits(2); // nothing to back up, and the file stays
    let restore = ["backup", "restore", text(&file), "--data", text(&data), "--output", "json"];
    assert_eq!(numbers(&alice.run(&restore).exits(0)), [21 + revisions_in(&file), 0, 0, 0]);
    assert_eq!(numbers(&alice.run(&restore).exits(0)), [0, 21 + revisions_in(&file), 0, 0]);

    alice.run(&restore[..5]).exits(0).says("erases nothing for the next 24 hours");

    // A backup of another network is refused.
    let other = Network::durable();
    let other_data = other.data();
    let _other = other.stopped();
    alice.run(&["backup", "restore", text(&file), "--data", text(&other_data)]).exits(2).on_stderr("line 1 names the network");
    alice.run(&["backup", "restore", text(&file), "--data", "/nowhere"]).exits(2);

    let network = stopped.start();
    alice_votes(&network.person("alice"));
}
