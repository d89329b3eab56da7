//! `voting webhooks`, and the setting that allows private addresses.

use crate::support::Person;
use crate::support::server::{SECRETARY, Server};

#[test]
fn a_program_adds_tests_and_removes_a_webhook() {
    let server = Server::start("");
    let owner = server.administrator(SECRETARY);
    let token = owner.run(&["tokens", "create", "Script", "--scope", "webhooks"]).exits(0).stdout;
    let program = Person::at(&server.url).with_env("VOTING_TOKEN", token.trim());
    // The server is its own receiver, and knows no such route.
    let receiver = format!("{}/no-receiver", server.url);
    program.run(&["webhooks", "add", &receiver]).exits(3).says("private_webhooks = true");
    let config = server.config.clone();
    let _server = server.while_stopped(|_| {
        let settings = std::fs::read_to_string(&config).unwrap();
        std::fs::write(&config, format!("private_webhooks = true\n{settings}")).unwrap();
    });
    let secret = program.run(&["webhooks", "add", &receiver]).exits(0).stdout;
    assert!(secret.starts_with("whsec_") && secret.lines().count() == 1, "{secret}");
    let listed = program.json(&["webhooks", "list"]);
    let id = listed[0]["id"].as_str().unwrap();
    program.run(&["webhooks", "test", id]).exits(3).says("was not delivered: status 40");
    program.run(&["webhooks", "deliveries", id]).exits(0).says("webhook.test").says("failed");
    assert_ne!(program.run(&["webhooks", "replace-secret", id]).exits(0).stdout, secret);
    program.run(&["webhooks", "remove", id]).exits(0);
    program.run(&["webhooks", "list"]).exits(0).says("no webhooks");
}
