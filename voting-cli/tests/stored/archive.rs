//! What the tests of several releases do with the folders that those left.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use super::{AT, read};
use crate::support::Person;
use crate::support::stored::unpack;

/// One of a release's archives, unpacked on an operator's machine.
pub(super) struct Stored {
    release: &'static str,
    pub(super) operator: Person,
    pub(super) folder: PathBuf,
}

impl Stored {
    pub(super) fn unpack(release: &'static str, archive: &str) -> Self {
        let operator = Person::at(AT);
        let folder = operator.path("stored");
        unpack(&format!("{release}/{archive}.tar.xz"), &folder);
        Self { release, operator, folder }
    }

    pub(super) fn path(&self, name: &str) -> String {
        self.folder.join(name).display().to_string()
    }

    /// Loses the server's folder, and rebuilds it from the continuous copy.
    pub(super) fn recover(&self) {
        let server = self.path("server");
        fs::remove_dir_all(&server).unwrap();
        self.operator.json(&["backup", "recover", &self.path("copy"), "--key-file", &self.path("recovery.key"), "--into", &server]);
    }

    /// Loses all of the server's folder but its keys, and restores a backup.
    pub(super) fn restore(&self, backup: &str) {
        fs::rename(self.path("server"), self.path("lost")).unwrap();
        self.operator.run(&["serve", "--init", &self.path("server"), "--organisation", "Chess Club"]).exits(0);
        fs::rename(self.path("lost/data/identity.json"), self.path("server/data/identity.json")).unwrap();
        self.operator.json(&["backup", "restore", &self.path(backup), "--data", &self.path("server/data")]);
    }

    /// Verifies the first member's receipts without a server, and returns their number.
    pub(super) fn verify_receipts(&self) -> usize {
        fs::rename(self.path("member-1"), self.operator.state_dir()).unwrap();
        self.operator.json(&["receipt", "verify", "--offline"]).as_array().unwrap().len()
    }

    /// Votes with the link that the member got from the release.
    pub(super) fn vote(&self, admin: &Person, title: &str, member: &str, choice: &str) {
        let links: Value = serde_json::from_slice(&read(&format!("{}/links.json", self.release))).unwrap();
        let link = format!("{}{}", admin.url, links[title][member].as_str().unwrap());
        Person::at(&admin.url).line(&format!("vote {link} {choice} --yes")).exits(0).says("Your vote is recorded.");
    }
}

pub(super) fn options(admin: &Person, title: &str) -> Vec<Value> {
    admin.json(&["elections", "results", title])["contests"][0]["options"].as_array().unwrap().clone()
}

pub(super) fn votes(admin: &Person, title: &str) -> Value {
    options(admin, title).iter().map(|option| (option["name"].as_str().unwrap(), option["votes"].clone())).collect()
}
