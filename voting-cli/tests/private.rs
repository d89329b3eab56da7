//! Only their owner can use the files and folders of a server, whatever the umask.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use voting_cluster::testing::http::get;
use voting_cluster::testing::{Deployment, Part};

use crate::support::deployment::voting;
use crate::support::running::Running;
use crate::support::stored::unpack;
use crate::support::{Person, nobody, tree};

/// Returns a user whose `voting` runs with the umask 000.
fn careless() -> Person {
    let mut person = Person::at(&nobody());
    let script = person.path("careless");
    // Another process writes it. A child that a parallel test forks would inherit the open file, which could then not be run.
    let text = format!("#!/bin/sh\numask 000\nexec '{}' \"$@\"\n", voting().display());
    let mut write = std::process::Command::new("sh");
    assert!(write.args(["-c", r#"printf %s "$1" > "$0" && chmod 700 "$0""#]).arg(&script).arg(text).status().unwrap().success());
    person.program = script;
    person
}

/// Asserts that everything in a folder is private, and that names with these endings are among it.
fn assert_private(folder: &Path, endings: &[&str]) {
    let paths = tree(folder);
    for ending in endings {
        assert!(paths.iter().any(|path| path.to_str().unwrap().ends_with(ending)), "no {ending} in {paths:#?}");
    }
    let is_open = |path: &&PathBuf| fs::metadata(path).is_ok_and(|found| found.permissions().mode() & 0o077 != 0);
    assert_eq!(paths.iter().filter(is_open).collect::<Vec<_>>(), [] as [&PathBuf; 0]);
}

fn open_to_all(folder: &Path) {
    tree(folder).iter().for_each(|path| fs::set_permissions(path, fs::Permissions::from_mode(0o777)).unwrap());
}

const OF_ONE_SERVER: [&str; 7] =
    ["identity.json", "store.redb", "-3.redb.identity", ".chain-1.redb", ".archive", "audit.jsonl", "audit.jsonl.head"];

#[test]
fn a_new_server_makes_everything_private() {
    let operator = careless();
    let data = operator.path("new/data");
    let mut server =
        Running::start(&operator, &["dev", "--port", "0", "--chains", "2", "--data", data.to_str().unwrap(), "--output", "json"]);
    let url = server.started()["url"].as_str().unwrap().to_owned();
    let admin = Person::of_demo(&url, "admin");
    admin.json(&["elections", "cancel", "Board election", "--reason", "To be archived"]);
    let since = std::time::Instant::now();
    while !tree(&data).iter().any(|path| path.extension().is_some_and(|ending| ending == "archive")) {
        assert!(since.elapsed() < crate::support::PATIENCE && get(&url, "/readyz").is_some(), "nothing is archived");
    }
    server.stop();
    assert_private(&operator.path("new"), &OF_ONE_SERVER);
}

#[test]
fn an_existing_server_is_tightened_at_its_start() {
    let operator = careless();
    unpack("ef10e48b/server.tar.xz", &operator.path("stored"));
    let (config, data) = (operator.path("stored/server/voting.toml"), operator.path("stored/server/data"));
    open_to_all(&data);
    let _server = Running::serve(&operator, config.to_str().unwrap());
    assert_private(&data, &OF_ONE_SERVER);
}

#[test]
fn authorities_and_gateways_keep_their_files_private() {
    let operator = careless();
    let mut network = Deployment::start(&operator.program, 1, 1);
    let folders = [("authority-0", "chains.json"), ("gateway-0", "blocks.redb"), ("audit/gateway-0.jsonl", "jsonl")]
        .map(|(name, ending)| (network.folder().join("data").join(name), ending));
    folders.iter().for_each(|(folder, ending)| assert_private(folder, &[ending]));

    let parts = [Part::Authority(0), Part::Gateway(0)];
    parts.into_iter().for_each(|part| network.kill(part));
    folders.iter().for_each(|(folder, _)| open_to_all(folder));
    parts.into_iter().for_each(|part| network.restart(part));
    network.until("the gateway", |network| get(&network.urls()[0], "/readyz").is_some_and(|answer| answer.status == 200));
    folders.iter().for_each(|(folder, ending)| assert_private(folder, &[ending]));
}
