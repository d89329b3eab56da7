//! Changes while voting is open: two organisers add a forgotten voter, and a voter switches devices.

use crate::support::Person;
use crate::support::network::Network;
use crate::support::server::{PASSWORD, Server};

#[test]
fn two_people_add_who_was_forgotten() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), Person::at(&server.url));
    let link = server.invite("chair@example.org", "organiser");
    chair.with_stdin(PASSWORD, &["login", "--link", &link]).exits(0).says("signed in at").says("chair@example.org");
    let id = secretary.draft("Board 2030", &["--open"]);
    let add = ["voters", "add", &id, "-"];
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n", &add).exits(0);
    secretary.with_stdin("Member no;Name\n17;Ann Lea\n", &add).exits(0).says("17 Ann Lea: name `Ann Lee` → `Ann Lea`");
    secretary.publish_and_open(&id);

    let forgotten = "Member no;Name\n18;Ben Ott\n19;Cleo Oz\n";
    secretary.with_stdin(forgotten, &add).exits(3).on_stderr("wrong_phase").on_stderr("voting voters late");
    let late = ["voters", "late", "Board 2030"];
    secretary.run(&late).exits(0).on_stdout("Nobody has asked");
    let asked = secretary.with_stdin(forgotten, &[&late[..], &["-", "--reason", "Joined in May & June"]].concat()).exits(0).stdout;
    assert!(asked.contains("2 voters: Ben Ott, Cleo Oz") && asked.contains("--agree 1"), "{asked}");
    let alone = secretary.run(&[&late[..], &["--agree", "1"]].concat()).exits(3).stderr;
    assert!(alone.contains("second_person_needed") && alone.contains("ask another organiser"), "{alone}");
    chair.run(&late).exits(3).says("you do not run it").says("voting elections helpers");
    secretary.line("elections helpers Board --add chair@example.org").exits(0).says("<chair@example.org>");
    chair.run(&late).exits(0).on_stdout("Joined in May & June").on_stdout("secretary@example.org");
    chair.run(&[&late[..], &["--agree", "1"]].concat()).exits(0).on_stdout("On the roll now: Ben Ott, Cleo Oz");

    let told = |text: &str| text.contains("2 voters were added") && text.contains("Joined in May & June") && !text.contains("Ben");
    let shown = chair.run(&["elections", "show", &id]).exits(0).stdout;
    assert!(told(&shown) && shown.contains("0 of 3 voters"), "{shown}");
    secretary.line("voters edit Board 18 --email ott@example.org").exits(0).says("their link has not changed");
    secretary.line("voters edit Board 19 --email ott@example.org").exits(0).says("voter 18 has this address too");
    secretary.with_stdin("Member no;Name\n20;Di Ng\n", &[&late[..], &["-", "--reason", "Joined in July"]].concat()).exits(0);
    secretary.run(&["elections", "close", &id]).exits(0).says("a request to add voters is unanswered");
    chair.run(&late).exits(0).says("lapsed");
    secretary.line("elections helpers Board --remove Chair@example.org").exits(0).says("none");
    let bundle = secretary.export(&id);
    let verified = secretary.run(&["verify", &bundle]).exits(0).stdout;
    assert!(told(&verified), "{verified}");
}

#[test]
fn a_late_voters_weight_is_shown_and_warned_of_if_nobody_else_has_it() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    secretary.line("elections create --title Board --candidate Ada --candidate Bob").exits(0);
    secretary.with_stdin("Member no;Name;Votes\n1;Ann;10\n2;Ben;10\n3;Cleo;50\n", &["voters", "add", "Board", "-"]).exits(0);
    secretary.line("elections publish Board").exits(0);
    let asked = secretary.with_stdin("Member no;Name\n4;Di\n", &["voters", "late", "Board", "-", "--reason", "Forgotten"]);
    asked.exits(0).says("Di with a weight of 1.").says("request 1: the weights");
    secretary.line("voters late Board").exits(0).says("Di with a weight of 1");

    secretary.with_stdin("Member no;Name;Votes\n5;Eve;1000\n", &["members", "import", "-"]).exits(0);
    secretary.line("members enrol 5 --election Board --reason Forgotten").exits(0).says("request 2: the weights");
}

#[test]
fn a_ballot_that_was_only_looked_at_binds_nobody_to_a_device() {
    let network = Network::start();
    let alice = || network.person("alice");
    let (phone, laptop) = (alice(), alice());
    let vote = ["vote", "Board election", "--choice"];
    phone.run(&[&vote[..], &["1", "--sign-only"]].concat()).exits(0);
    laptop.run(&[&vote[..], &["2", "--sign-only"]].concat()).exits(0);
    phone.run(&["vote", "Board election"]).exits(3).on_stderr("key_replaced").on_stderr("run the command again with your choices");
    let cast = phone.run(&[&vote[..], &["1", "--output", "json"]].concat()).exits(0).json();
    assert_eq!(cast["new"], true, "the phone goes on with another key: {cast}");
    let late = laptop.run(&[&vote[..], &["2"]].concat()).exits(3).stderr;
    assert!(late.contains("key_replaced") || late.contains("already_voted"), "{late}");
    laptop.run(&[&vote[..], &["2"]].concat()).exits(3).on_stderr("already_voted");
}
