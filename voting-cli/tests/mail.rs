//! `kill -9` while thousands of mails go out, through a real mail server.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;
use voting_gateway::testing::smtp::MailServer;

use crate::support::numbered_roll;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::session::Session;

/// `make soak` builds for release, and has the larger numbers.
const VOTERS: usize = if cfg!(debug_assertions) { 800 } else { 5_000 };
const KILLS: usize = if cfg!(debug_assertions) { 3 } else { 8 };
/// A wait that reaches this timeout indicates a stall.
const PATIENCE: Duration = Duration::from_secs(240);

/// Returns the section `[mail]` for this server.
pub(crate) fn section(server: &MailServer) -> String {
    let settings = server.settings();
    let path = |path: &Option<std::path::PathBuf>| path.as_ref().unwrap().display().to_string();
    format!(
        "[mail]\nserver = \"localhost\"\nport = {}\nsecurity = \"starttls\"\nuser = \"{}\"\npassword_file = \"{}\"\nca_file = \"{}\"\n\
         sender = \"Club <votes@example.org>\"\nper_minute = 60000\n",
        settings.port.unwrap(),
        settings.user.as_ref().unwrap(),
        path(&settings.password_file),
        path(&settings.ca_file),
    )
}

#[test]
fn killed_at_any_moment_everybody_gets_one_mail_and_at_most_the_one_under_way_comes_twice() {
    let server = MailServer::start();
    let mut club = Server::start(&section(&server));
    let admin = club.administrator(SECRETARY);
    let created = ["elections", "create", "--title", "Members", "--open", "--candidate", "Ada", "--output", "json"];
    let id = admin.run(&created).exits(0).json()["id"].as_str().unwrap().to_owned();
    admin.with_stdin(&numbered_roll(VOTERS), &["voters", "import", "-", "--election", &id]).exits(0);
    admin.run(&["elections", "publish", &id]).exits(0);
    let mailings = format!("/elections/{id}/mailings");
    Session::of(&club.url, SECRETARY, PASSWORD).fetch(&format!("POST {mailings}"), r#"{"kind": "invitation"}"#);

    for kill in 1..=KILLS {
        let taken = server.wait_for(kill * VOTERS / (KILLS + 1)).len();
        club = club.kill_and_restart();
        println!("killed after {taken} mails");
        assert!(taken < VOTERS, "it was over before it was killed");
    }
    let started = std::time::Instant::now();
    let session = Session::of(&club.url, SECRETARY, PASSWORD);
    let mailing = loop {
        let mailing = session.fetch(&format!("GET {mailings}/1?limit=1"), "")["mailing"].clone();
        if mailing["state"] == "done" {
            break mailing;
        }
        assert!(started.elapsed() < PATIENCE, "{mailing}");
        std::thread::sleep(Duration::from_millis(100));
    };
    assert_eq!(mailing["counts"]["sent"], VOTERS, "{mailing}");

    let mut times: BTreeMap<String, usize> = BTreeMap::new();
    for mail in server.taken() {
        *times.entry(mail.to).or_default() += 1;
    }
    assert!(times.remove(SECRETARY).is_some(), "the command line was a new device");
    let twice = times.values().filter(|times| **times == 2).count();
    println!("{} voters have their mail, {twice} of them twice after {KILLS} kills", times.len());
    assert_eq!(times.len(), VOTERS);
    assert!(times.values().all(|times| *times <= 2) && twice <= KILLS, "{twice} came twice");
}

#[test]
fn the_command_line_says_why_mail_is_paused() {
    let server = MailServer::start();
    let club = Server::start(&format!("{}per_day = 1\n", section(&server)));
    let admin = club.administrator(SECRETARY);
    for address in ["ann@example.org", "ben@example.org"] {
        admin.run(&["people", "add", address, "--role", "organiser"]).exits(0);
    }
    let started = std::time::Instant::now();
    let status = loop {
        let status = admin.run(&["mail", "status"]).exits(0).stdout;
        if status.contains("paused: the limit per day is reached") {
            break status;
        }
        assert!(started.elapsed() < PATIENCE, "{status}");
    };
    assert!(status.contains("1 of 1 mails") && status.contains("next try"), "{status}");
    let club = club.kill_and_restart();
    assert_eq!(Session::of(&club.url, SECRETARY, PASSWORD).ask("GET /mail/status")["quota"], json!({"per_day": 1, "used": 1}));
    admin.run(&["mail", "resume"]).exits(0);
    let test = admin.run(&["mail", "test"]);
    assert!(test.code != 0 && test.stderr.contains("no mail was sent: the limit per day is reached"), "{}", test.stderr);
}
