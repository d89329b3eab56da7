//! `voting login` through the browser, and with a second factor.

use crate::support::browser::{self, Browser, OPENED};
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::server::{PASSWORD, SECRETARY, Server, lose_store};
use crate::support::terminal::typed;
use crate::support::{Ended, Person, Stub, nobody};

const LOGIN: [&str; 3] = ["login", "--email", SECRETARY];

fn start(settings: &str) -> (Server, Browser, Person) {
    let server = Server::start(settings);
    server.administrator(SECRETARY);
    let (browser, person) = (Browser::at(&server.url), browser::install(Person::at(&server.url)));
    (server, browser, person)
}

fn login(person: &Person, more: &[&str]) -> Ended {
    person.with_stdin(PASSWORD, &[&LOGIN, more].concat())
}

#[test]
fn a_terminal_opens_the_browser_and_a_script_only_on_request() {
    let (_server, browser, person) = start("");
    person.run(&["login"]).exits(2).says("--email");
    browser.approve(&person, || typed(&person, &["login"], &[])).exits(0).says(SECRETARY);
    assert_eq!(person.json(&["whoami"])["email"], SECRETARY);
    assert_eq!(person.json(&["logout"])["revoked"], true);

    // The browser is still signed in.
    let forced = browser.approve(&person, || person.run(&["login", "--browser", "--quiet", "--output", "json"]));
    assert_eq!(forced.exits(0).json()["email"], SECRETARY);
}

#[test]
fn waiting_survives_an_outage_and_ends_with_a_denial_or_with_the_code() {
    let (server, browser, person) = start("");
    let ask = || {
        let mut running = Running::start(&person, &["login", "--no-browser"]);
        (running.wait_for("code:"), running)
    };
    let (code, running) = ask();
    browser.decide(&code, false);
    running.end().exits(3).says("denied in the browser");
    person.run(&["whoami"]).exits(3);

    let (code, mut running) = ask();
    let server = server.while_down(|_| drop(running.wait_for("still trying")));
    browser.decide(&code, true);
    running.end().exits(0);

    // A gateway answers alike for a request that it has lost and for one that has expired.
    let (_, running) = ask();
    let _server = server.while_down(lose_store);
    running.end().exits(3).says("the code has expired");
    assert!(!person.path(OPENED).exists());
}

#[test]
fn a_second_factor_is_given_or_typed() {
    let (_server, browser, person) = start("");
    let factors = browser.add_authenticator();
    login(&person, &["--code", &factors.code]).exits(0);
    login(&person, &["--code", &factors.code]).exits(3).says("wrong_code").says("each code works once");
    login(&person, &["--output", "json"]).exits(3).says("second_factor_required").says("--code");

    let (password, recovery) = (format!("{PASSWORD}\n"), format!("{}\n", factors.recovery[0].to_lowercase()));
    let answers = [("Password of", password.as_str()), ("Code from", "12\n"), ("Code from", &recovery)];
    typed(&person, &LOGIN, &answers).exits(0).says("This code is wrong");
    assert_eq!(person.json(&["account"])["recovery_codes"], 9);
}

#[test]
fn an_account_with_only_a_passkey_is_offered_the_browser() {
    let (_server, browser, person) = start("");
    browser.add_passkey("Phone");
    let answers = [("Password of", &*format!("{PASSWORD}\n")), ("your passkey in the browser", "\n")];
    browser.approve(&person, || typed(&person, &LOGIN, &answers)).exits(0);
    person.run(&["account"]).exits(0).says("Phone");
}

#[test]
fn a_member_with_only_a_provider_signs_in_confirms_and_signs_out_here_alone() {
    let network = Network::start();
    let (browser, max) = (Browser::through_provider(&network.url, "max"), browser::install(Person::at(&network.url)));
    let admin = network.person("admin");
    let signed_in = browser.approve(&max, || max.run(&["login", "--browser"]));
    let id = max.json(&["whoami"])["id"].as_str().unwrap().to_owned();
    browser.approve(&max, || typed(&max, &["account", "confirm"], &[])).exits(0);
    let account = max.run(&["account"]).says("Demo University").says("1001");
    for ended in [signed_in, account, max.run(&["whoami"]), admin.run(&["people", "list"]).says(&id), max.run(&["logout"])] {
        assert!(!ended.exits(0).says("Max").stdout.contains(".invalid"));
    }
    assert_eq!(browser.send("GET /account/sessions", None).as_array().unwrap().len(), 1);
    admin.run(&["people", "reset-factors", &id]).exits(0);
}

#[test]
fn a_required_factor_survives_a_restore_until_the_operator_resets_it() {
    let (server, browser, person) = start("[sign_in]\nrequire_second_factor = true\n");
    login(&person, &[]).exits(0);
    person.run(&["people", "list"]).exits(3).says("second_factor_missing").says("voting account");
    person.run(&["account"]).exits(0).says("required").says("/app/account");
    let factors = browser.add_authenticator();

    let server = server.while_down(|data| {
        let (file, folder) = (person.path("backup").display().to_string(), data.to_str().unwrap());
        person.run(&["backup", "create", "--data", folder, "-o", &file]).exits(0);
        lose_store(data);
        person.run(&["backup", "restore", &file, "--data", folder]).exits(0);
    });
    login(&person, &["--code", &factors.code]).exits(0);
    login(&person, &["--code", &factors.recovery[0]]).exits(0);
    login(&person, &[]).exits(3);

    let reset = ["people", "reset-factors", SECRETARY, "--config", server.config.to_str().unwrap()];
    typed(&person, &reset[..3], &[("[y/N]", "n\n")]).exits(2);
    person.run(&["people", "list"]).exits(0);
    assert_eq!(server.home.json(&reset)["email"], SECRETARY);
    person.run(&["whoami"]).exits(3);
    login(&person, &[]).exits(0);
}

#[test]
fn a_known_machine_signs_in_while_wrong_passwords_slow_others_down() {
    let (server, _, person) = start("");
    login(&person, &[]).exits(0);
    person.run(&["logout"]).exits(0);
    let wrong = serde_json::json!({"email": SECRETARY, "password": "wrong"}).to_string();
    let status = || voting_cluster::testing::http::request(&server.url, "POST /auth/login", &[], &wrong).unwrap().status;
    assert!((0..100).any(|_| status() == 429));
    assert!(!login(&person, &["--verbose"]).exits(0).stderr.contains("busy"));
}

#[test]
fn an_older_gateway_takes_only_passwords() {
    Person::signed_in(&Stub::start()).run(&["login", "--no-browser"]).exits(3).says("older gateway").says("--email");
}

#[test]
fn ways_of_signing_in_exclude_each_other() {
    for line in ["--browser --no-browser", "--browser --email a", "--no-browser --link a", "--browser --code 1", "--code 1"] {
        let args: Vec<_> = std::iter::once("login").chain(line.split(' ')).collect();
        Person::at(&nobody()).run(&args).exits(2).says("Usage:");
    }
}
