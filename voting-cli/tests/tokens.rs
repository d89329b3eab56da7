//! `voting tokens`, and commands that run with `VOTING_TOKEN`.

use crate::support::browser::Browser;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::{Person, Stub};

const CREATE: [&str; 9] = ["elections", "create", "--title", "Board", "--open", "--candidate", "Ada", "--candidate", "Bob"];

fn token(owner: &Person, scope: &str) -> String {
    owner.run(&["tokens", "create", "Script", "--scope", scope, "--days", "1"]).exits(0).stdout.trim().to_owned()
}

/// A machine that has nothing but a token.
fn program(owner: &Person, scope: &str) -> Person {
    Person::at(&owner.url).with_env("VOTING_TOKEN", &token(owner, scope))
}

#[test]
fn programs_run_an_election_each_within_its_scope() {
    let server = Server::start("[sign_in]\nrequire_second_factor = true\n");
    let owner = server.administrator(SECRETARY);
    let factors = Browser::at(&server.url).add_authenticator();
    owner.with_stdin(PASSWORD, &["login", "--email", SECRETARY, "--code", &factors.code]).exits(0);
    let [read, drafts, rolls, run, audit] = ["read", "drafts", "rolls", "run", "audit"].map(|scope| program(&owner, scope));
    let path = |name| owner.path(name).display().to_string();

    assert_eq!(read.json(&["whoami"])["email"], SECRETARY);
    read.run(&CREATE).exits(3).says("scope `drafts`").says("voting tokens create");
    drafts.run(&CREATE).exits(0);
    read.run(&["today"]).exits(0).says("Board").says("Draft").says("voting elections show");
    assert_eq!(read.json(&["today"])["under_way"][0]["kind"], "draft");
    std::fs::write(path("voters.csv"), format!("email\n{SECRETARY}\n")).unwrap();
    rolls.run(&["voters", "add", "Board", &path("voters.csv")]).exits(0);
    crate::support::terminal::typed(&run, &["elections", "publish", "Board"], &[("[y/N]", "y\n")]).exits(0);
    run.run(&["elections", "open", "Board"]).exits(0);
    for forbidden in [&["vote", "Board", "--choice", "Ada"][..], &["account"], &["tokens", "list"], &["people", "list"]] {
        run.run(forbidden).exits(3).says("no program token may do this");
    }
    run.run(&["elections", "close", "Board"]).exits(0);
    read.run(&["elections", "show", "Board"]).exits(0);
    read.run(&["export", "Board", "-o", &path("bundle")]).exits(0);
    read.run(&["board", "copy", "Board", &path("board")]).exits(0);
    read.run(&["doctor"]).says("VOTING_TOKEN acts for");
    audit.run(&["audit", "save", &path("audit")]).exits(0);
}

#[test]
fn a_token_replaces_the_session_leaves_no_trace_and_can_be_revoked() {
    let server = Server::start("");
    let owner = server.administrator(SECRETARY);
    let secret = token(&owner, "audit,mail");
    let machine = Person::at(&server.url).with_env("VOTING_TOKEN", &secret).with_env("RUST_LOG", "trace");
    machine.with_stdin(PASSWORD, &["login", "--email", SECRETARY]).exits(0).says("VOTING_TOKEN");
    machine.run(&CREATE).exits(3).says("scope_required");

    let (report, listed) = (machine.state_dir().join("report.json"), owner.json(&["tokens", "list"]));
    let mut seen = listed.to_string();
    for command in [&["whoami", "-v"][..], &["--help"], &["audit", "show"], &["doctor", "--report", report.to_str().unwrap()]] {
        seen += &format!("{:?}", machine.run(command));
    }
    for file in machine.files("") {
        seen += &String::from_utf8_lossy(&std::fs::read(file).unwrap());
    }
    assert!(report.exists() && !seen.contains(secret.rsplit('_').next().unwrap()));

    let id = listed[0]["id"].as_str().unwrap();
    owner.run(&["tokens", "list"]).exits(0).says(id).says("read, mail, audit");
    assert_eq!(owner.json(&["tokens", "revoke", id])["name"], "Script");
    owner.run(&["tokens", "revoke", id]).exits(3);
    machine.run(&["whoami"]).exits(3).says("does not accept VOTING_TOKEN");
    machine.with_env("VOTING_TOKEN", "").run(&["whoami"]).exits(0);
}

#[test]
fn a_token_goes_only_to_a_server_that_the_user_names() {
    // The stub answers `session_ended` to a token that it did not issue, and has no route for links.
    let stub = Stub::start();
    let person = Person::signed_in(&stub).with_env("VOTING_TOKEN", "voting_a_b");
    person.run(&["whoami"]).exits(3).says("does not accept VOTING_TOKEN");
    person.command().env_remove("VOTING_URL").arg("whoami").assert().code(2);
    let link = format!("{}/vote/{}#7K2QM-9XT4C-0W3GE-1R7ZB", stub.url, stub.definition.id);
    person.run(&["login", "--link", &link]).exits(3).says("no_such_route");
    person.run(&["vote", &link, "--choice", "Ada"]).exits(3).says("no_such_route");

    let mistaken = person.with_env("VOTING_TOKEN", "Bearer voting_a_b").run(&["whoami"]).exits(2);
    assert!(!mistaken.stderr.contains("voting_a_b"));
}
