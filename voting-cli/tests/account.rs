//! `voting account`, and the confirmation that any command may ask for.

use serde_json::{Value, json};

use crate::support::Person;
use crate::support::browser::{self, Browser};
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::terminal::typed;

/// A command that needs a confirmation.
const GUARDED: [&str; 5] = ["tokens", "create", "Script", "--scope", "read"];

/// Lets the stored access token expire in `seconds`, and returns it. The refresh that follows loses the confirmation.
fn expire_in(person: &Person, seconds: i64) -> String {
    let file = &person.files("session.json")[0];
    let mut session: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
    let then = chrono::Utc::now() + chrono::TimeDelta::seconds(seconds);
    session["expires_at"] = json!(then.to_rfc3339_opts(chrono::SecondsFormat::Secs, true));
    std::fs::write(file, session.to_string()).unwrap();
    session["access_token"].to_string()
}

#[test]
fn a_password_confirms_an_account_without_a_second_factor() {
    let server = Server::start("");
    let person = server.administrator(SECRETARY);
    expire_in(&person, 0);
    person.run(&GUARDED).exits(3).says("voting account confirm").says("voting tokens");
    let wrong = ("current password", "wrong\n");
    typed(&person, &GUARDED, &[wrong; 3]).exits(3).says("wrong_password");
    typed(&person, &GUARDED, &[("current password", &format!("{PASSWORD}\n"))]).exits(0);
    assert_eq!(person.json(&["tokens", "list"]).as_array().unwrap().len(), 1);

    let short_lived = expire_in(&person, 120);
    assert_eq!(person.with_stdin(PASSWORD, &["account", "confirm", "--output", "json"]).exits(0).json()["confirmed"], true);
    person.run(&GUARDED).exits(0);
    assert_ne!(expire_in(&person, 0), short_lived, "the confirmation would have ended with this token");
}

#[test]
fn a_code_or_the_browser_confirms_and_the_command_goes_on() {
    let server = Server::start("");
    let person = browser::install(server.administrator(SECRETARY));
    let browser = Browser::at(&server.url);
    let factors = browser.add_authenticator();
    browser.approve(&person, || person.run(&["login", "--browser"])).exits(0);
    let add = ["people", "add", "ada@example.org", "--role", "organiser"];
    person.run(&add).exits(3).says("confirmation_required");
    typed(&person, &add, &[("Code from", &format!("{}\n", factors.code))]).exits(0).says("/app/password#");

    expire_in(&person, 0);
    let reset = ["people", "reset-factors", "ada@example.org", "--yes"];
    browser.approve(&person, || typed(&person, &reset, &[("Code from", "\n")])).exits(0).says("no longer has a second factor");

    expire_in(&person, 0);
    person.with_stdin(PASSWORD, &["account", "confirm"]).exits(2).says("--code");
    person.run(&["account", "confirm", "--code", &factors.recovery[0]]).exits(0);
    person.run(&GUARDED).exits(0);

    expire_in(&person, 0);
    browser.approve(&person, || person.run(&["account", "confirm", "--browser"])).exits(0);
    person.run(&GUARDED).exits(0);
}

#[test]
fn a_new_password_keeps_only_this_machine_signed_in() {
    let server = Server::start("");
    let (person, other) = (server.administrator(SECRETARY), Person::at(&server.url));
    let (login, change, new) = (["login", "--email", SECRETARY], ["account", "password"], "zwölf Boxkämpfer jagen 東京\n");
    other.with_stdin(PASSWORD, &login).exits(0);
    person.with_stdin("short", &change).exits(3).says("15 characters");
    typed(&person, &change, &[("New password", new), ("again", "another\n")]).exits(2).says("differ");
    other.run(&["whoami"]).exits(0);

    typed(&person, &change, &[("New password", new), ("again", new)]).exits(0);
    expire_in(&person, 0);
    person.run(&["whoami"]).exits(0);
    other.run(&["whoami"]).exits(3);
    other.with_stdin(PASSWORD, &login).exits(3);
    other.with_stdin(new, &login).exits(0);
}

#[test]
fn sessions_are_listed_and_ended_one_by_one() {
    let server = Server::start("");
    let (person, other) = (server.administrator(SECRETARY), Person::at(&server.url));
    other.with_stdin(PASSWORD, &["login", "--email", SECRETARY]).exits(0);
    let [here, there] = [&person, &other].map(|person| {
        let sessions = person.json(&["account", "sessions"]);
        sessions.as_array().unwrap().iter().find(|session| session["current"] == true).unwrap()["id"].as_str().unwrap().to_owned()
    });
    person.run(&["account", "sessions"]).exits(0).says("voting (this one)").says(&there);
    assert_eq!(person.json(&["account", "end-session", &there])["id"], there);
    other.run(&["whoami"]).exits(3);
    person.run(&["account", "end-session", &there]).exits(3).says("voting account sessions");
    person.run(&["account", "end-session", &here]).exits(0).says("signed out");
    assert!(person.files("session.json").is_empty());
}
