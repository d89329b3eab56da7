//! The server that 2bb13a85 left in the middle of a meeting goes on: from its own folder, its continuous copy and its backup.

use std::fs;

use serde_json::{Value, json};

use super::archive::{Stored, options, votes};
use super::serve;
use crate::support::Person;
use crate::support::history::finished;
use crate::support::server::{PASSWORD, set_password};

const RELEASE: &str = "2bb13a85";

/// Starts the server, and finishes everything that was under way.
fn goes_on(club: &Stored) {
    let (_server, [admin]) = serve(&club.operator, &club.folder, ["admin"]);
    admin.line("organisation show").exits(0).says("#7a1f3d").says("48 by 64 pixels");
    admin.line("members list").exits(0).says("Fay").says("Adults");

    admin.line("elections show Erased").exits(0).says("Personal data erased");
    assert_eq!((finished(&admin, "Erased"), elected(&admin, "Erased")), (json!(3), json!("Ada")));

    for trustee in ["gus.key", "hal.key", "gus.key"] {
        admin.run(&["trustee", "decrypt", "Ranking", "--key", &club.path(trustee), "--yes"]).exits(0);
    }
    assert_eq!((finished(&admin, "Ranking"), elected(&admin, "Ranking")), (json!(5), json!("Bob")));

    let listed = Person::at(&admin.url).json(&["elections", "list"]).to_string();
    assert!(listed.contains("Ranking") && !listed.contains("Paper"), "it is for members only: {listed}");
    admin.run(&["elections", "files", "Paper", "-o", &club.path("files")]).exits(0);
    assert_eq!(fs::read_dir(club.path("files")).unwrap().count(), 1, "Ada's photo");
    club.vote(&admin, "Paper", "3", "--choice Bob");
    admin.line("elections close Paper --yes --wait 0").exits(0);
    admin.line("paper settle Paper --yes").exits(0);
    for teller in [&admin, &second_teller(&admin)] {
        teller.line("paper count Paper --votes Ada=0 --votes Bob=1 --yes").exits(0);
    }
    assert_eq!(finished(&admin, "Paper"), 3);
    assert_eq!(votes(&admin, "Paper"), json!({"Ada": 1, "Bob": 2}), "Ben's paper replaces his vote for Ada");

    club.vote(&admin, "Spring", "1", "--choice For --for Eve");
    club.vote(&admin, "Spring", "3", "--choice For");
    club.vote(&admin, "Spring", "4", "--choice Against");
    admin.line("meetings close-vote Spring --wait 60").exits(0).says("5 of 5").says("The motion is carried.");
    assert_eq!(votes(&admin, "Dues"), json!({"For": 2, "Against": 1}));
    assert_eq!(votes(&admin, "Boat"), json!({"For": 3, "Against": 2}));
    admin.line("meetings close Spring").exits(0);
    admin.run(&["export", "Spring", "-o", &club.path("spring.bundle")]).exits(0);
    admin.run(&["verify", &club.path("spring.bundle")]).exits(0).says("Every check holds.");
}

fn second_teller(admin: &Person) -> Person {
    let invited = admin.line("people add teller@example.com --role admin").exits(0).stdout;
    assert_eq!(set_password(&admin.url, invited.lines().last().unwrap()).0, 200);
    Person::signed_in_at(&admin.url, "teller@example.com", PASSWORD)
}

fn elected(admin: &Person, title: &str) -> Value {
    options(admin, title).iter().find(|option| option["elected"] == true).unwrap()["name"].clone()
}

#[test]
fn a_server_that_was_killed_during_a_secret_vote_goes_on() {
    goes_on(&Stored::unpack(RELEASE, "server"));
}

#[test]
fn its_continuous_copy_rebuilds_it() {
    let club = Stored::unpack(RELEASE, "server");
    club.recover();
    goes_on(&club);
}

#[test]
fn its_backup_restores_it() {
    let club = Stored::unpack(RELEASE, "server");
    club.restore("server.backup");
    goes_on(&club);
}

#[test]
fn a_members_receipts_hold_without_the_server() {
    assert_eq!(Stored::unpack(RELEASE, "server").verify_receipts(), 5);
}
