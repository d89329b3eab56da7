//! Creates the first administrator and recovers lost access, both on the server and without an account.

use serde_json::{Value, json};
use voting_cluster::testing::{Deployment, Part};

use crate::support::Person;
use crate::support::deployment::voting;
use crate::support::running::Running;
use crate::support::server::{PASSWORD, set_password};

#[test]
fn whoever_has_the_configuration_lets_the_first_administrator_in() {
    let mut network = Deployment::start(voting(), 4, 1);
    let (url, config) = (network.urls()[0].clone(), network.config(Part::Gateway(0)));
    let config = config.to_str().unwrap();
    let somebody = Person::at("http://localhost:1"); // the configuration says where the gateway is
    let add = ["people", "add", "Secretary@example.org", "--role", "admin", "--config", config];

    let told = somebody.run(&add).exits(0).stdout;
    assert!(
        told.starts_with("secretary@example.org (admin) can set a password with this link, which works once within 24 hours:\n"),
        "{told}"
    );
    let first = told.lines().last().unwrap().to_owned();
    assert!(first.starts_with(&format!("{url}/app/password#")), "{told}");
    let public = ["--public-url", "https://vote.example.org/", "--output", "json"];
    let second = somebody.run(&[&add[..], &public].concat()).exits(0).json();
    let second = second["link"].as_str().unwrap();
    assert!(second.starts_with("https://vote.example.org/app/password#"), "{second}");
    assert_eq!(set_password(&url, &first).1["code"], "invalid_setup_link", "there is a newer one");
    let (status, session) = set_password(&url, second);
    assert_eq!((status, &session["user"]["roles"]), (200, &json!(["admin"])));
    assert_eq!(set_password(&url, second).1["code"], "invalid_setup_link", "it is good once");

    // From now on, the administrator can manage accounts remotely.
    let secretary = Person::signed_in_at(&url, "secretary@example.org", PASSWORD);
    secretary.run(&["people", "add", "olga@example.org", "--name", "Olga Ott", "--role", "organiser"]).exits(0);
    let list = ["people", "list", "--search", "example.org", "--output", "json"];
    let listed = |person: &Person, more: &[&str]| {
        let people = person.run(&[&list[..], more].concat()).exits(0).json();
        let named = |person: &Value| format!("{} {} {}", person["name"].as_str().unwrap(), person["roles"], person["invited"]);
        people.as_array().unwrap().iter().map(named).collect::<Vec<_>>()
    };
    assert_eq!(listed(&secretary, &[]), ["Olga Ott [\"organiser\"] true", "Secretary [\"admin\"] false"]);
    secretary.run(&["people", "change", "olga@example.org", "--role", "auditor", "--role", "organiser"]).exits(0);
    assert_eq!(listed(&somebody, &["--config", config])[0], "Olga Ott [\"organiser\",\"auditor\"] true");
    secretary.run(&["people", "remove", "olga@example.org"]).exits(0);
    assert_eq!(listed(&secretary, &[]).len(), 1);
    let gone = secretary.run(&["people", "remove", "olga@example.org"]).exits(3).stderr;
    assert!(gone.contains("nobody has an account with the address olga@example.org"), "{gone}");

    network.kill(Part::Gateway(0));
    let refused = somebody.run(&add).exits(4).stderr;
    assert!(refused.contains("the gateway is not running: nothing answers at 127.0.0.1:"), "{refused}");
    assert!(refused.contains(&format!("voting gateway --config {config}")), "{refused}");
}

#[test]
fn a_server_of_an_organisation_gets_its_first_administrator() {
    let office = Person::at("http://localhost:1");
    let dir = office.path("server");
    let advice =
        office.run(&["serve", "--init", dir.to_str().unwrap(), "--public-url", "https://vote.example.org"]).exits(0).stdout;
    let place = |command: &str| advice.find(command).unwrap_or_else(|| panic!("no `{command}` in {advice}"));
    assert!(place("voting.service /etc/systemd/system/") < place("chown -R voting"), "the service must not own its unit");
    let config = dir.join("voting.toml").display().to_string();
    let (_server, url) = Running::serve(&office, &config);
    let listen = format!("listen=127.0.0.1:{}", url.rsplit(':').next().unwrap());
    let add = ["people", "add", "secretary@example.org", "--role", "admin", "--config", &config, "--set", &listen];
    let told = office.run(&add).exits(0).stdout;
    let link = told.lines().last().unwrap();
    assert!(link.starts_with("https://vote.example.org/app/password#"), "{told}");
    assert_eq!(set_password(&url, link).1["user"]["roles"], json!(["admin"]));
}

#[test]
fn a_configuration_that_says_nothing_is_named() {
    let somebody = Person::at("http://localhost:1");
    let path = somebody.path("voting.toml");
    let list = ["people", "list", "--config", path.to_str().unwrap()];
    somebody.run(&list).exits(2).on_stderr("voting.toml");
    std::fs::write(&path, "officer_key = \"officer.key\"\n").unwrap();
    somebody.run(&list).exits(2).on_stderr("missing");
    let dir = somebody.path("server");
    somebody.run(&["serve", "--init", dir.to_str().unwrap()]).exits(0);
    let never = somebody.run(&["people", "list", "--config", dir.join("voting.toml").to_str().unwrap()]).exits(4).stderr;
    assert!(never.contains("the server has never run") && never.contains("voting serve --config"), "{never}");
}
