//! Sets up, starts and stops `voting serve`, and migrates it to separate machines.

use std::path::Path;

use serde_json::Value;
use voting_cluster::testing::http::request;
use voting_cluster::testing::{Deployment, Part};
use voting_core::Canonical as _;

use crate::support::deployment::voting;
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::server::Server;
use crate::support::{Person, nobody, text};

#[test]
fn a_server_is_set_up_started_and_stopped_like_any_service() {
    let person = Person::at(&nobody());
    let dir = person.path("server");
    let init = ["serve", "--init", text(&dir), "--organisation", "Chess Club", "--listen", "127.0.0.1:0", "--output", "json"];
    let files = person.run(&init).exits(0).json();
    let config = files["config"].as_str().unwrap().to_owned();
    assert!(Path::new(files["service"].as_str().unwrap()).exists());
    assert!(person.run(&init).exits(1).stderr.contains("is there already"), "nothing is overwritten");

    let serve = ["serve", "--config", &config, "--output", "json"];
    let mut genesis = Vec::new();
    for _ in 0..2 {
        let mut server = Running::start(&person, &serve);
        let started = server.started();
        let url = started["url"].as_str().unwrap();
        assert_eq!(request(url, "GET /elections", &[], "").unwrap().json(), Value::Array(Vec::new()), "no demonstration");
        let admin = r#"{"email":"admin@example.com","password":"adminpass"}"#;
        assert_eq!(request(url, "POST /auth/login", &[], admin).unwrap().status, 401, "nobody has a password that everyone knows");
        let network = request(url, "GET /network", &[], "").unwrap().json();
        assert_eq!((&network["network"], &network["trustees"]), (&Value::from("Chess Club"), &Value::Null), "{network}");
        genesis.push(started["genesis"].clone());
        server.stop();
    }
    assert_eq!(genesis[0], genesis[1], "it goes on where it stopped");

    let insecure = person.run(&[&serve[..], &["--set", "public_url=http://vote.example.org"]].concat()).exits(2);
    assert!(insecure.stderr.contains("public_url begins with http://"), "{insecure:?}");
}

#[test]
fn what_one_process_has_kept_goes_on_in_processes_of_their_own() {
    let one = Network::durable();
    let alice = one.person("alice");
    let admin = one.person("admin");
    alice.run(&["vote", "Board election", "--choice", "Ada Lovelace", "--yes"]).exits(0);
    admin.run(&["elections", "close", "Board election", "--yes"]).exits(0);
    let data = one.data();
    let refused = admin.run(&["cluster", "init", text(&admin.path("early")), "--from", text(&data)]).exits(1);
    assert!(refused.stderr.contains("stop `voting serve` first"), "it still runs: {refused:?}");

    let genesis = one.genesis.clone();
    let stopped = one.stopped();
    let backup = data.join("for-network.backup");
    let many = Deployment::start_moved(voting(), &data, 1);
    assert_eq!(many.genesis().digest().to_string(), genesis);
    let config = many.config(Part::Gateway(0));
    admin.run(&["backup", "restore", text(&backup), "--config", text(&config), "--yes"]).exits(0);

    let bob = crate::support::deployment::person(&many, 0, "bob");
    bob.run(&["vote", "Evening for the weekly meeting", "--choice", "Monday", "--yes"]).exits(0);
    let result = bob.json(&["elections", "results", "Board election"]);
    let winner = &result["contests"][0]["options"][0];
    assert_eq!((&winner["name"], &winner["votes"]), (&Value::from("Ada Lovelace"), &Value::from(1)), "{result}");
    alice.run(&["receipt", "verify"]).exits(0);

    admin.run(&["dev", "--port", "0", "--data", text(&data)]).exits(1).on_stderr("was moved to");
    drop(stopped); // also deletes its folder
}

#[test]
fn a_server_that_was_off_for_years_has_its_date_confirmed_on_its_own_machine() {
    let long_ago = |data: &Path| std::fs::write(data.join("clock.json"), r#"{"trusted":"2020-01-01T00:00:00Z"}"#).unwrap();
    let mut server = Server::start("").while_stopped(long_ago);
    let config = text(&server.config).to_owned();
    assert!(server.logged("ahead of the last time that the server trusted").contains("voting clock confirm"));
    assert_eq!(server.home.finding("date", &["--config", &config])["ok"], false);
    assert_eq!(server.home.json(&["clock", "status", "--config", &config])["state"], "unconfirmed");

    assert_eq!(server.home.json(&["clock", "confirm", "--config", &config])["state"], "trusted");
    let server = server.while_stopped(|_| ());
    assert_eq!(server.home.json(&["clock", "status", "--config", &config])["state"], "trusted", "the confirmation is kept");
}
