//! The server that 2bb13a85 left in the middle of a meeting goes on: from its own folder, its continuous copy and its backup.

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::{AT, read, serve};
use crate::support::Person;
use crate::support::history::finished;
use crate::support::server::{PASSWORD, set_password};
use crate::support::stored::unpack;

struct Club {
    operator: Person,
    folder: PathBuf,
}

impl Club {
    fn unpack() -> Self {
        let operator = Person::at(AT);
        let folder = operator.path("stored");
        unpack("2bb13a85/server.tar.xz", &folder);
        Self { operator, folder }
    }

    fn path(&self, name: &str) -> String {
        self.folder.join(name).display().to_string()
    }

    /// Starts the server, and finishes everything that was under way.
    fn goes_on(&self) {
        let (_server, [admin]) = serve(&self.operator, &self.folder, ["admin"]);
        admin.line("organisation show").exits(0).says("#7a1f3d").says("48 by 64 pixels");
        admin.line("members list").exits(0).says("Fay").says("Adults");

        admin.line("elections show Erased").exits(0).says("Personal data erased");
        assert_eq!((finished(&admin, "Erased"), elected(&admin, "Erased")), (json!(3), json!("Ada")));

        for trustee in ["gus.key", "hal.key", "gus.key"] {
            admin.run(&["trustee", "decrypt", "Ranking", "--key", &self.path(trustee), "--yes"]).exits(0);
        }
        assert_eq!((finished(&admin, "Ranking"), elected(&admin, "Ranking")), (json!(5), json!("Bob")));

        let listed = Person::at(&admin.url).json(&["elections", "list"]).to_string();
        assert!(listed.contains("Ranking") && !listed.contains("Paper"), "it is for members only: {listed}");
        admin.run(&["elections", "files", "Paper", "-o", &self.path("files")]).exits(0);
        assert_eq!(fs::read_dir(self.path("files")).unwrap().count(), 1, "Ada's photo");
        vote(&admin, "Paper", "3", "--choice Bob");
        admin.line("elections close Paper --yes --wait 0").exits(0);
        admin.line("paper settle Paper --yes").exits(0);
        for teller in [&admin, &second_teller(&admin)] {
            teller.line("paper count Paper --votes Ada=0 --votes Bob=1 --yes").exits(0);
        }
        assert_eq!(finished(&admin, "Paper"), 3);
        assert_eq!(votes(&admin, "Paper"), json!({"Ada": 1, "Bob": 2}), "Ben's paper replaces his vote for Ada");

        vote(&admin, "Spring", "1", "--choice For --for Eve");
        vote(&admin, "Spring", "3", "--choice For");
        vote(&admin, "Spring", "4", "--choice Against");
        admin.line("meetings close-vote Spring --wait 60").exits(0).says("5 of 5").says("The motion is carried.");
        assert_eq!(votes(&admin, "Dues"), json!({"For": 2, "Against": 1}));
        assert_eq!(votes(&admin, "Boat"), json!({"For": 3, "Against": 2}));
        admin.line("meetings close Spring").exits(0);
        admin.run(&["export", "Spring", "-o", &self.path("spring.bundle")]).exits(0);
        admin.run(&["verify", &self.path("spring.bundle")]).exits(0).says("Every check holds.");
    }
}

fn second_teller(admin: &Person) -> Person {
    let invited = admin.line("people add teller@example.com --role admin").exits(0).stdout;
    assert_eq!(set_password(&admin.url, invited.lines().last().unwrap()).0, 200);
    let teller = Person::at(&admin.url);
    teller.with_stdin(&format!("{PASSWORD}\n"), &["login", "--email", "teller@example.com"]).exits(0);
    teller
}

/// Votes with the link that the member got from the release.
fn vote(admin: &Person, title: &str, member: &str, choice: &str) {
    let links: Value = serde_json::from_slice(&read("2bb13a85/links.json")).unwrap();
    let link = format!("{}{}", admin.url, links[title][member].as_str().unwrap());
    Person::at(&admin.url).line(&format!("vote {link} {choice} --yes")).exits(0).says("Your vote is recorded.");
}

fn options(admin: &Person, title: &str) -> Vec<Value> {
    admin.json(&["elections", "results", title])["contests"][0]["options"].as_array().unwrap().clone()
}

fn votes(admin: &Person, title: &str) -> Value {
    options(admin, title).iter().map(|option| (option["name"].as_str().unwrap(), option["votes"].clone())).collect()
}

fn elected(admin: &Person, title: &str) -> Value {
    options(admin, title).iter().find(|option| option["elected"] == true).unwrap()["name"].clone()
}

#[test]
fn a_server_that_was_killed_during_a_secret_vote_goes_on() {
    Club::unpack().goes_on();
}

#[test]
fn its_continuous_copy_rebuilds_it() {
    let club = Club::unpack();
    let [server, copy, key] = ["server", "copy", "recovery.key"].map(|name| club.path(name));
    fs::remove_dir_all(&server).unwrap();
    club.operator.json(&["backup", "recover", &copy, "--key-file", &key, "--into", &server]);
    club.goes_on();
}

#[test]
fn its_backup_restores_it() {
    let club = Club::unpack();
    fs::rename(club.path("server"), club.path("lost")).unwrap();
    club.operator.run(&["serve", "--init", &club.path("server"), "--organisation", "Chess Club"]).exits(0);
    fs::rename(club.path("lost/data/identity.json"), club.path("server/data/identity.json")).unwrap();
    club.operator.json(&["backup", "restore", &club.path("server.backup"), "--data", &club.path("server/data")]);
    club.goes_on();
}

#[test]
fn a_members_receipts_hold_without_the_server() {
    let club = Club::unpack();
    fs::rename(club.path("member-1"), club.operator.state_dir()).unwrap();
    assert_eq!(club.operator.json(&["receipt", "verify", "--offline"]).as_array().unwrap().len(), 5);
}
