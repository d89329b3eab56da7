//! Irreversible actions prompt at a terminal, but not in a script.

use serde_json::Value;

use crate::support::network::Network;
use crate::support::terminal::typed;
use crate::support::{Person, Stub};

const TITLE: &str = "Board 2030";
const QUESTION: &str = "[y/N] ";

fn phase(person: &Person) -> Value {
    person.json(&["elections", "show", TITLE])["phase"].clone()
}

#[test]
fn steps_that_nobody_takes_back_say_what_is_at_stake_and_ask() {
    let network = Network::start();
    let admin = network.person("admin");
    let create = ["elections", "create", "--title", TITLE, "--open", "--candidate", "Ada", "--closes", "2031-05-08T12:00:00Z"];
    admin.run(&create).exits(0);
    admin.with_stdin("email\nalice@example.com\nbob@example.com\n", &["voters", "import", "-", "--election", TITLE]).exits(0);

    // Each step's arguments, with the phases before and after it.
    let steps: [(&[&str], &str, &str); 3] = [
        (&["elections", "publish", TITLE], "draft", "scheduled"),
        (&["elections", "open", TITLE], "scheduled", "open"),
        (&["elections", "close", TITLE], "open", "published"),
    ];
    for (step, before, after) in steps {
        let voted = if before == "open" {
            network.person("alice").run(&["vote", TITLE, "--choice", "Ada"]).exits(0);
            "1 of 2 voters has voted"
        } else {
            "0 of 2 voters have voted"
        };
        for no in ["\n", "n\n", "\u{4}"] {
            let seen = typed(&admin, step, &[(QUESTION, no)]).exits(2).stdout;
            for fact in [TITLE, voted, "on Thursday 8 May 2031", "the election stays as it is"] {
                assert!(seen.contains(fact), "{step:?} does not say {fact:?}:\n{seen}");
            }
            assert_eq!(phase(&admin), before);
        }
        typed(&admin, step, &[(QUESTION, "y\n")]).exits(0);
        assert_eq!(phase(&admin), after);
    }
}

#[test]
fn yes_and_a_script_do_without_a_question() {
    let network = Network::start();
    let admin = network.person("admin");
    let cancel = |title: &str| ["elections", "cancel", title, "--reason", "The candidate withdrew."].map(str::to_owned);
    for title in ["Board election", "Evening for the weekly meeting"] {
        let cancel = cancel(title);
        let mut line: Vec<&str> = cancel.iter().map(String::as_str).collect();
        if title == "Board election" {
            typed(&admin, &line, &[(QUESTION, "\n")]).exits(2).on_stdout("no result");
            line.push("--yes");
            assert!(!typed(&admin, &line, &[]).exits(0).stdout.contains(QUESTION));
        } else {
            admin.run(&line).exits(0);
        }
    }
}

#[test]
fn a_ballot_is_cast_after_a_yes() {
    let stub = Stub::start();
    let person = Person::signed_in(&stub);
    let vote = ["vote", "Test", "--choice", "Ada"];
    let seen = typed(&person, &vote, &[(QUESTION, "\n")]).exits(2).stdout;
    assert!(seen.contains("Who?: Ada") || seen.contains("Ada\n"), "{seen}");
    assert!(seen.contains("no ballot was cast") && stub.ballots_received().is_empty(), "{seen}");
    typed(&person, &vote, &[(QUESTION, "Y\n")]).exits(0);
    assert_eq!(stub.ballots_received().len(), 1);

    // A terminal shows local time; a script gets a machine-readable timestamp.
    let again = ["vote", "Test", "--choice", "Bob"];
    person.run(&again).exits(3).on_stderr("Z, and in this election");
    let refused = typed(&person, &again, &[]).exits(3).stdout;
    assert!(refused.contains("you voted at ") && !refused.contains("Z, and in this election"), "{refused}");
}

#[test]
fn a_terminal_that_tells_no_size_gets_whole_lines() {
    let stub = Stub::start();
    let person = Person::signed_in(&stub);
    let seen = typed(&person, &["elections", "list"], &[]).exits(0).stdout;
    assert!(seen.lines().any(|line| line.contains("Test") && line.contains("open")), "{seen}");

    // A terminal shows a short prefix of the id; a script gets the full id.
    let id = stub.definition.id.to_string();
    assert!(seen.contains(&id[..8]) && !seen.contains(&id), "{seen}");
    assert!(person.run(&["elections", "list"]).exits(0).stdout.contains(&id));
}

#[test]
fn who_is_too_early_hears_at_once_until_when() {
    let network = Network::start();
    let admin = network.person("admin");
    let times = ["--timing", "fixed", "--starts", "2031-05-01T12:00:00Z", "--closes", "2031-05-08T12:00:00Z"];
    let create = ["elections", "create", "--title", TITLE, "--open", "--candidate", "Ada"];
    admin.run(&[&create[..], &times].concat()).exits(0);
    admin.with_stdin("email\nalice@example.com\n", &["voters", "import", "-", "--election", TITLE]).exits(0);
    admin.run(&["elections", "publish", TITLE]).exits(0);
    let refused = admin.run(&["elections", "open", TITLE]).exits(3).stderr;
    assert!(refused.contains("too_early") && refused.contains("2031-05-01T12:00:00Z"), "{refused}");
    assert!(refused.contains("opens and closes by itself"), "{refused}");
    typed(&admin, &["elections", "open", TITLE, "--yes"], &[]).exits(3).on_stdout("12:00 UTC on Thursday 1 May 2031");
}

#[test]
fn an_election_that_is_run_by_hand_has_no_dates() {
    let network = Network::start();
    let admin = network.person("admin");
    let created = admin.run(&["elections", "create", "--title", TITLE, "--open", "--candidate", "Ada"]).exits(0).stdout;
    assert_eq!(created.matches("by hand").count(), 2, "{created}");
    let listed = admin.run(&["elections", "list"]).exits(0).stdout;
    assert!(listed.lines().any(|line| line.contains(TITLE) && line.contains("by hand")), "{listed}");
    let asked = typed(&admin, &["elections", "cancel", TITLE, "--reason", "A test."], &[(QUESTION, "n\n")]).exits(2).stdout;
    assert!(!asked.contains("to end"), "{asked}");

    let file = admin.write("election.json", r#"{"title": "Shed", "candidates": ["Yes", "No"], "secrecy": "open"}"#);
    let from_file = admin.run(&["elections", "create", "--file", &file]).exits(0).stdout;
    assert_eq!(from_file.matches("by hand").count(), 2, "{from_file}");
}
