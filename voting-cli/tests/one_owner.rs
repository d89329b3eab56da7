//! Two servers come to share a copy, or a copy is not where it was.

use std::path::{Path, PathBuf};

use serde_json::json;
use voting_cluster::local::free_ports;
use voting_cluster::testing::http::get;

use crate::support::club::{Club, copy_folder};
use crate::support::running::Running;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::session::Session;
use crate::support::{Ended, Person, eventually, text};

/// Runs a server that is expected to refuse.
fn refused(machine: &Person, config: &Path) -> Ended {
    machine.run(&["serve", "--config", text(config), "--listen", "127.0.0.1:0"])
}

fn recover(machine: &Person, key: &str, place: &Path, more: &[&str]) -> (Ended, PathBuf) {
    let into = machine.path("rebuilt");
    let args = [&["backup", "recover", text(place), "--into", text(&into)][..], more].concat();
    (machine.with_stdin(key, &args), into.join("voting.toml"))
}

#[test]
fn a_recovery_that_the_old_server_has_outrun_does_not_start_and_does_not_disturb_it() {
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let (election, machine) = (club.open("Board"), Person::at(&club.server.url));
    election.vote(0);
    recover(&machine, &club.key, place.path(), &[]).0.exits(2).says("still running").says("voting backup drill");
    let (recovered, config) = recover(&machine, &club.key, place.path(), &["--replace-running"]);
    recovered.exits(0).says("Every ballot that was confirmed");
    election.vote(1);
    refused(&machine, &config).exits(1).says("this recovery is out of date");
    election.vote(2);

    // Without a look at the copy, it could not know that.
    let away = club.secretary.path("away");
    club.server.stop();
    std::fs::rename(place.path(), &away).unwrap();
    refused(&machine, &config).exits(4).says("must reach its copy");
    std::fs::rename(&away, place.path()).unwrap();
}

#[test]
fn a_server_that_wakes_up_after_it_was_replaced_confirms_nothing() {
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let election = club.open("Board");
    election.vote(0);
    let Club { server, key, .. } = club;
    let config = server.config.clone();
    let home = server.stop();
    let mut old = Running::start(&home, &["serve", "--config", text(&config), "--output", "json"]);
    old.started();
    election.vote(2); // so that it has written all that a start writes
    old.signal("STOP");

    let listen = format!("127.0.0.1:{}", free_ports(1));
    let machine = Person::at(&format!("http://{listen}"));
    let (recovered, config) = recover(&machine, &key, place.path(), &["--replace-running"]);
    recovered.exits(0);
    let mut new = Running::start(&machine, &["serve", "--config", text(&config), "--listen", &listen, "--output", "json"]);
    new.started();
    old.signal("CONT");
    let (member, link) = &election.members[1];
    let late = member.run(&["vote", link, "--choice", "Bob", "--yes", "--wait", "2"]);
    assert!(!late.stdout.contains("Your vote is recorded"), "{late:?}");
    old.end().exits(1).says("this server was replaced");
    assert_eq!(get(&machine.url, &format!("/elections/{}", election.id)).unwrap().json()["voted"], 2);
}

#[test]
fn the_clone_that_starts_second_is_refused_and_the_copy_can_be_claimed_back() {
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let election = club.open("Board");
    let Club { server, secretary, .. } = club;
    let (clone, config) = (secretary.path("clone"), server.config.clone());
    let server = server.while_stopped(|data| copy_folder(data.parent().unwrap(), &clone));
    let clone = clone.join("voting.toml");
    refused(&secretary, &clone).exits(1).says("another server has been using this copy").says("voting backup claim");

    // The operator gives the copy to the clone, and thinks better of it.
    let claim = |config: &Path| drop(secretary.json(&["backup", "claim", "--config", text(config)]));
    let server = server.while_stopped(|_| {
        claim(&clone);
        Server::of(Person::at(&secretary.url), clone.clone()).stop();
        refused(&secretary, &config).exits(1).says("another server has been using this copy");
        claim(&config);
    });
    election.vote(0);
    claim(&clone);
    refused(&secretary, &clone).exits(1).says("the copy has blocks that this server's ledger lacks");
    election.vote(1);
    drop(server);
}

#[test]
fn a_folder_that_was_copied_from_a_running_server_does_not_stop_it() {
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let (election, clone) = (club.open("Board"), club.secretary.path("clone"));
    election.vote(0);
    copy_folder(club.server.config.parent().unwrap(), &clone);
    refused(&club.secretary, &clone.join("voting.toml")).exits(1).says("is a copy of one on which a server was running");
    election.vote(1);
    let _server = club.server.kill_and_restart();
    election.vote(2);
}

#[test]
fn an_empty_mount_point_is_a_fault_and_not_a_copy() {
    let disk = tempfile::tempdir().unwrap();
    let (mount, share) = (disk.path().join("nas"), disk.path().join("share"));
    std::fs::create_dir(&mount).unwrap();
    let club = Club::with_copy_in(&mount);
    let election = club.open("Board");
    election.vote(0);
    let unmount = || std::fs::rename(&mount, &share).and_then(|()| std::fs::create_dir(&mount)).unwrap();
    let assert_pending_until_mounted = |club: &Club, member: usize, cause: &str| {
        let (person, link) = &election.members[member];
        person.run(&["vote", link, "--choice", "Ada", "--yes", "--wait", "1"]).exits(6);
        let finding = club.copy_finding();
        assert!(finding["ok"] == false && finding["detail"].as_str().unwrap().contains(cause), "{finding}");
        std::fs::remove_dir(&mount).expect("nothing is written to the bare mount point");
        std::fs::rename(&share, &mount).unwrap();
        election.vote(member);
    };
    unmount();
    assert_pending_until_mounted(&club, 1, "mount");
    let club = Club { server: club.server.while_stopped(|_| unmount()), ..club };
    assert_pending_until_mounted(&club, 2, "has vanished");
}

#[test]
fn the_browser_turns_waiting_on_and_an_abandoned_copy_promises_nothing() {
    let (club, [first, second]) = (Club::start(""), [(); 2].map(|()| tempfile::tempdir().unwrap()));
    let set_up = |body: serde_json::Value| {
        Session::of(&club.server.url, SECRETARY, PASSWORD).send("PUT /network/copy/setup", &body.to_string())
    };
    assert_eq!(set_up(json!({"place": {"to": first.path()}, "wait": true}))["wait"], true);
    let election = club.open("Board");
    election.vote(0);
    assert_eq!(set_up(json!({"place": {"to": second.path()}}))["wait"], true, "it stays as it was");
    election.vote(1);

    let sheet = club.secretary.path("recovery-key.txt");
    std::fs::write(&sheet, format!("Recovery key: {}\nServer: vote.example.org\n\nKeep them apart.\n", club.key)).unwrap();
    let drill = |place: &Path| club.secretary.run(&["backup", "drill", text(place), "--key-file", text(&sheet)]);
    drill(first.path()).exits(5).says("no longer writes to this copy");
    drill(second.path()).exits(0).says("The drill succeeded").says("has kept up with the server");
    election.vote(2);

    let ashes = club.burn();
    recover(&Person::at(&ashes.secretary.url), &ashes.key, first.path(), &[]).0.exits(0).says("is lost, including ballots");
    recover(&ashes.new_machine, &ashes.key, second.path(), &[]).0.exits(0).says("Every ballot that was confirmed");
    let club = ashes.start();
    assert_eq!((club.voted(&election), &club.ask("GET /network/copy")["waits"]), (json!(3), &json!(true)));
}

#[test]
fn a_copy_that_the_settings_no_longer_name_is_marked_and_a_recovery_can_go_back_in_time() {
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let election = club.open("Board");
    election.vote(0);
    let between = voting_core::seams::Clock::now(&voting_cluster::clock::SystemClock::new()).to_string();
    election.vote(1);
    let config = club.server.config.clone();
    let server = club.server.while_stopped(|_| {
        let settings = std::fs::read_to_string(&config).unwrap();
        std::fs::write(&config, settings.rsplit_once("\nto = ").unwrap().0).unwrap();
    });
    let ashes = Club { server, ..club }.burn();
    ashes.new_machine.with_stdin(&ashes.key, &["backup", "drill", text(place.path())]).exits(5).says("no longer writes");
    recover(&ashes.new_machine, &ashes.key, place.path(), &["--at", "2d ago"]).0.exits(2).says("goes back only to");
    recover(&ashes.new_machine, &ashes.key, place.path(), &["--at", &between]).0.exits(0).says("is lost, including ballots");
    let club = ashes.start();
    assert_eq!(club.voted(&election), 1);
    election.vote(2);
    eventually("the new server has a copy", || club.copy_finding()["ok"] == true);
}
