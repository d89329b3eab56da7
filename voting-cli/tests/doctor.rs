//! `voting doctor` names each problem on a server's machine and suggests a fix.

use std::fs;

use serde_json::Value;
use voting_cluster::local::free_ports;

use crate::support::server::Server;
use crate::support::{PATIENCE, Person, Stub, nobody};

fn findings(person: &Person, config: &str) -> Vec<Value> {
    let ended = person.run(&["doctor", "--config", config, "--output", "json"]);
    serde_json::from_str(&ended.stdout).unwrap_or_else(|error| panic!("{error}: {ended:?}"))
}

fn wrong(findings: &[Value]) -> Vec<&str> {
    findings.iter().filter(|finding| finding["ok"] == false).map(|finding| finding["check"].as_str().unwrap()).collect()
}

#[test]
fn whoever_runs_a_server_is_told_what_is_wrong_with_it() {
    let dead = free_ports(1);
    let server = Server::start("");
    let config = server.config.to_str().unwrap();
    // The first backup is made soon after the start.
    let since = std::time::Instant::now();
    while !wrong(&findings(&server.home, config)).is_empty() {
        assert!(since.elapsed() < PATIENCE, "{:#?}", findings(&server.home, config));
    }
    let looked_at: Vec<String> =
        findings(&server.home, config).iter().map(|one| one["check"].as_str().unwrap().to_owned()).collect();
    for check in ["settings", "disk", "public_url", "backups", "server", "ready", "deciding", "versions"] {
        assert!(looked_at.iter().any(|other| other == check), "{check} is missing: {looked_at:?}");
    }

    let settings = fs::read_to_string(&server.config).unwrap();
    let nowhere = server.config.with_file_name("nowhere.toml");
    let mail = format!("[mail]\nserver = \"127.0.0.1\"\nport = {dead}\nsecurity = \"none\"\nsender = \"votes@example.org\"\n");
    let moved = settings.replace("folder = \"backups\"", "folder = \"elsewhere\"");
    let lines = moved.lines().map(|line| {
        if line.starts_with("public_url") { format!("public_url = \"http://localhost:{dead}\"") } else { line.to_owned() }
    });
    fs::write(&nowhere, format!("{}\n{mail}", lines.collect::<Vec<_>>().join("\n"))).unwrap();
    let found = findings(&server.home, nowhere.to_str().unwrap());
    assert_eq!(wrong(&found), ["public_url", "mail", "backups"], "{found:#?}");
    assert!(
        found.iter().all(|finding| finding["ok"] == true || finding["fix"].as_str().is_some_and(|fix| fix.len() > 10)),
        "{found:#?}"
    );

    fs::write(&nowhere, settings.replace("every_hours = 24", "every_hours = 0")).unwrap();
    let found = findings(&Person::at(&nobody()), nowhere.to_str().unwrap());
    assert!(found.iter().any(|finding| finding["detail"].as_str().unwrap().contains("backup.every_hours is 0")), "{found:#?}");
}

#[test]
fn a_server_that_cannot_list_its_chains_is_at_fault_unless_it_is_older_than_chains() {
    let stub = Stub::start();
    let person = Person::at(&stub.url);
    assert_eq!(person.finding("chains", &[]), Value::Null);
    stub.state().broken_path = Some("/network/chains");
    assert_eq!(person.finding("chains", &[])["ok"], false);
}
