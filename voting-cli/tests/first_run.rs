//! A new server gets its administrator and its continuous copy through the API, without a file being edited.

use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};
use voting_cluster::clock::SystemClock;
use voting_cluster::testing::http::request;
use voting_core::Timestamp;
use voting_core::seams::Clock as _;

use crate::support::bucket::{ACCESS_KEY, Bucket, PLACE, SECRET_KEY};
use crate::support::server::{PASSWORD, SECRETARY, Server, set_password};
use crate::support::session::Session;
use crate::support::{Person, text};

const SET_UP: &str = "PUT /network/copy/setup";

impl Session {
    fn at(server: &Server) -> Self {
        Self::of(&server.url, SECRETARY, PASSWORD)
    }

    fn copy_to(&self, folder: &Path) -> Value {
        self.send(SET_UP, &json!({"place": {"to": folder}}).to_string())
    }
}

#[test]
fn the_welcome_link_makes_one_administrator_within_a_week() {
    let server = Server::start("");
    let data = server.config.with_file_name("data");
    let link_made = |ago: Duration| {
        let at = Timestamp::from_millis(SystemClock::new().now().as_millis() - u64::try_from(ago.as_millis()).unwrap()).unwrap();
        voting_gateway::welcome_link(&data, &server.url, at).unwrap().split_once('#').unwrap().1.to_owned()
    };
    let redeem = |token: &str, email: &str| {
        let body = json!({"token": token, "email": email, "name": "Jo Baker"}).to_string();
        request(&server.url, "POST /auth/welcome", &[], &body).unwrap().json()
    };
    assert_eq!(redeem(&link_made(Duration::from_secs(8 * 24 * 3_600)), SECRETARY)["code"], "invalid_welcome_link");
    let token = link_made(Duration::ZERO);
    for wrong in ["", &token[1..]] {
        assert_eq!(redeem(wrong, SECRETARY)["code"], "invalid_welcome_link");
    }
    assert!(redeem(&token, "no address")["code"].is_string(), "a mistake uses nothing up");
    let link = format!("/app/password#{}", redeem(&token, SECRETARY)["password_token"].as_str().unwrap());
    assert_eq!(set_password(&server.url, &link).0, 200);
    assert_eq!(redeem(&token, "other@example.org")["code"], "invalid_welcome_link");
    assert_eq!(redeem(&link_made(Duration::ZERO), "other@example.org")["code"], "invalid_welcome_link", "there is an account");
    assert_eq!(Session::at(&server).ask("GET /people")["total"], 1);
}

#[test]
fn a_copy_that_an_administrator_sets_up_outlasts_a_restart_and_rebuilds_the_server() {
    let (bucket, server) = (Bucket::start(), Server::start(""));
    let secretary = server.administrator(SECRETARY);
    let session = Session::at(&server);
    let set_up = |secret: &str| {
        let place = json!({"to": PLACE, "endpoint": bucket.endpoint, "access_key_id": ACCESS_KEY});
        session.send(SET_UP, &json!({"place": place, "secret_key": secret}).to_string())
    };
    for wrong in ["", "another secret"] {
        assert_eq!(set_up(wrong)["code"], "invalid_copy_setup");
        assert_eq!(session.ask("GET /network/copy/setup")["source"], "nowhere");
    }
    let key = set_up(SECRET_KEY)["recovery_key"].as_str().unwrap().to_owned();
    assert_eq!(set_up("")["source"], "stored", "the same place keeps its secret key");
    assert_eq!(session.copied(), PLACE, "without a restart");
    let (shown, log) = (session.ask("GET /network/copy/setup").to_string(), server.config.with_file_name("data/audit.jsonl"));
    let log = std::fs::read_to_string(log).unwrap();
    assert!(log.lines().any(|line| line.contains(SET_UP) && line.contains(PLACE)), "{log}");
    assert!([shown, log].iter().all(|text| !text.contains(SECRET_KEY) && !text.contains(&key)));
    let finding = server.home.finding("copy", &["--config", text(&server.config)]).to_string();
    assert!(finding.contains("is up to date"), "{finding}");

    let (doctor, config) = (Person::at(&server.url), server.config.clone());
    let server = server.while_down(|_| assert!(doctor.finding("copy", &["--config", text(&config)]).to_string().contains(PLACE)));
    let id = secretary.json(&["elections", "create", "--title", "Board", "--candidate", "Ada", "--candidate", "Bob"])["id"].clone();
    Session::at(&server).copied();
    let machine = Person::at(&server.url);
    drop(server);

    let (secret, into) = (bucket.secret_file(), machine.path("rebuilt"));
    let place = ["--endpoint", &bucket.endpoint, "--access-key-id", ACCESS_KEY, "--secret-key-file", text(&secret)];
    machine.with_stdin(&key, &[&["backup", "recover", PLACE, "--into", text(&into)][..], &place].concat()).exits(0);
    let server = Server::of(machine, into.join("voting.toml"));
    let session = Session::at(&server);
    assert_eq!(session.ask(&format!("GET /elections/{}", id.as_str().unwrap()))["title"], "Board");
    assert_eq!(session.copied(), PLACE);
    assert_eq!(session.ask("GET /network/copy/setup")["source"], "configuration", "the recovery has written the place down");
    assert_eq!(session.ask("DELETE /network/copy/setup")["code"], "copy_setup_fixed");
}

#[test]
fn a_copy_moves_and_ends_and_its_key_is_shown_once() {
    let server = Server::start("");
    server.administrator(SECRETARY);
    let (session, data) = (Session::at(&server), server.config.with_file_name("data"));
    let (first, second) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    assert!(session.copy_to(first.path())["recovery_key"].is_string());
    for wrong in [&first.path().join("missing"), Path::new("relative"), Path::new(""), Path::new("/a\0b"), &data] {
        assert_eq!(session.copy_to(wrong)["code"], "invalid_copy_setup", "{}", wrong.display());
    }
    assert_eq!(session.copied(), text(first.path()), "a refusal leaves the copy as it is");

    let moved = session.copy_to(second.path());
    assert_eq!((&moved["recovery_key"], &moved["is_on_same_disk"]), (&Value::Null, &json!(true)));
    assert_eq!(session.copied(), text(second.path()));
    assert_eq!(session.ask("DELETE /network/copy/setup")["source"], "nowhere");
    assert_eq!(session.ask("GET /network/copy")["state"], "off");
    assert_eq!(session.copy_to(first.path())["recovery_key"], Value::Null);
    assert_eq!(session.copied(), text(first.path()));

    // As after a restore from a backup file: nobody has been given this key.
    let server = server.while_stopped(|data| std::fs::remove_file(data.join("recovery.key")).unwrap());
    let session = Session::at(&server);
    let state = session.ask("GET /network/copy/setup");
    assert_eq!((&state["source"], &state["place"]["to"]), (&json!("nowhere"), &json!(first.path())));
    let finding = server.home.finding("copy", &["--config", text(&server.config)]);
    assert!(finding["ok"] == false && finding.to_string().contains("copying has stopped"), "{finding}");
    assert!(session.copy_to(first.path())["recovery_key"].is_string());
    assert_eq!(session.copied(), text(first.path()));
}
