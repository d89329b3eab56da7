//! How commands choose their server.

use crate::support::{Ended, Person, Stub};

/// Runs a command with no address in the environment.
fn run(person: &Person, args: &[&str]) -> Ended {
    Ended::of(person.command().env_remove("VOTING_URL").args(args).write_stdin("alicepass\n").output().unwrap())
}

#[test]
fn the_server_of_the_last_login_is_used_until_another_is_named() {
    let (first, second) = (Stub::start(), Stub::start());
    let person = Person::at("http://unused");
    let login = ["login", "--email", "alice@example.com"];
    let server = |args: &[&str]| run(&person, &[&["whoami"], args].concat()).exits(0).stdout;
    run(&person, &[&login[..], &["--url", &first.url]].concat()).exits(0);
    assert!(server(&[]).contains(&first.url));

    // An explicit address takes precedence, for that command only.
    let stranger = run(&person, &["whoami", "--url", &second.url]).exits(3).stderr;
    assert!(stranger.contains(&format!("voting login --email EMAIL --url {}", second.url)), "{stranger}");
    let named = person.command().env("VOTING_URL", &second.url).arg("whoami").output().unwrap();
    assert!(String::from_utf8(named.stderr).unwrap().contains(&second.url));
    assert!(server(&[]).contains(&first.url));

    run(&person, &[&login[..], &["--url", &second.url]].concat()).exits(0);
    assert!(server(&[]).contains(&second.url));
    assert!(server(&["--url", &first.url]).contains(&first.url), "the other session stays");

    // After a logout, receipts and the next login still use the same server.
    assert!(run(&person, &["logout"]).exits(0).stdout.contains(&second.url));
    let signed_out = run(&person, &["whoami"]).exits(3).stderr;
    assert!(signed_out.contains(&second.url) && signed_out.ends_with("voting login --email EMAIL\n"), "{signed_out}");
    assert!(run(&person, &login).exits(0).stdout.contains(&second.url));
}

#[test]
fn a_login_that_fails_changes_nothing() {
    let stub = Stub::start();
    let person = Person::at("http://unused");
    let wrong = ["login", "--email", "alice@example.com", "--url", &stub.url, "--password-file", "/dev/null"];
    run(&person, &wrong).exits(2);
    assert!(!run(&person, &["whoami"]).exits(3).stderr.contains(&stub.url));
}
