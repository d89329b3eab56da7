//! What the operator of `voting serve` is told about lost and damaged files, and that following it works.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use crate::support::running::Running;
use crate::support::server::lose_store;
use crate::support::stored::unpack;
use crate::support::{Ended, Person, nobody};

/// The server that ef10e48b left, with seven elections on two chains.
struct Folder {
    operator: Person,
    config: String,
}

impl Folder {
    fn new() -> Self {
        let operator = Person::at(&nobody());
        unpack("ef10e48b/server.tar.xz", &operator.path("stored"));
        Self { config: operator.path("stored/server/voting.toml").display().to_string(), operator }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.operator.path("stored/server/data").join(name)
    }

    fn damage(&self, name: &str) {
        let bytes = fs::read(self.path(name)).unwrap();
        fs::write(self.path(name), &bytes[..bytes.len() / 2]).unwrap();
    }

    /// Starts and stops the server. Returns the number of public elections at its start, and what it said.
    fn run(&self) -> (usize, Ended) {
        let (server, url) = Running::serve(&self.operator, &self.config);
        let listed = voting_cluster::testing::http::get(&url, "/elections").unwrap().json();
        (listed.as_array().unwrap().len(), server.stop())
    }

    fn refusal(&self) -> Ended {
        self.operator.run(&["serve", "--config", &self.config, "--listen", "127.0.0.1:0", "--output", "json"]).exits(1)
    }
}

#[test]
fn the_doctor_finds_damage_in_a_stopped_server_and_changes_nothing() {
    let folder = Folder::new();
    let files = || -> BTreeMap<_, _> {
        let paths = fs::read_dir(folder.path("")).unwrap().map(|entry| entry.unwrap().path());
        paths.map(|path| (path.clone(), fs::read(path).ok())).collect()
    };
    // Its own port, so that the doctor asks no other server.
    let doctor = Person::at(&nobody()).with_env("VOTING__LISTEN", &nobody().replace("http://", ""));
    let examine = || {
        let before = files();
        let finding = doctor.finding("ledgers", &["--config", &folder.config]);
        assert!(files() == before, "the doctor has changed a file");
        finding
    };
    assert_eq!(examine()["ok"], true);

    let (server, _) = Running::serve(&folder.operator, &folder.config);
    assert!(doctor.finding("ledgers", &["--config", &folder.config]).is_null(), "files in use are left alone");
    server.signal("KILL");
    server.end();
    assert_eq!(examine()["ok"], true, "a crash is no damage");

    folder.damage("authority-0.redb");
    fs::remove_file(folder.path("authority-1.redb")).unwrap();
    fs::write(folder.path("authority-2.chain-1.redb"), "").unwrap();
    let finding = examine();
    let detail = finding["detail"].as_str().unwrap();
    for named in ["authority-0.redb", "authority-1.redb is missing", "authority-2.chain-1.redb"] {
        assert!(finding["ok"] == false && detail.contains(named), "{finding}");
    }
    assert!(!detail.contains("authority-3") && !detail.contains("store.redb"), "{finding}");
}

#[test]
fn one_damaged_ledger_heals_with_a_warning() {
    let folder = Folder::new();
    folder.damage("authority-0.redb");
    let (elections, ended) = folder.run();
    assert_eq!(elections, 6, "all but the draft");
    ended.says("authority-0.redb").says("rebuilt from the others").says("damaged-1");
    assert!(!folder.run().1.stderr.contains("rebuilt"));
}

#[test]
fn lost_ledgers_stop_the_start_with_advice() {
    let folder = Folder::new();
    folder.damage("authority-0.redb");
    fs::remove_file(folder.path("authority-1.redb")).unwrap();
    folder.refusal().says("too few ledgers").says("authority-1.redb is missing").says("voting backup create --data");

    folder.damage("authority-2.redb");
    folder.damage("authority-3.redb");
    let marker = folder.path("first-start");
    folder.refusal().says("no usable ledger").says("voting backup restore FILE --data").says(marker.to_str().unwrap());
    fs::write(marker, "").unwrap();
    assert_eq!(folder.run().0, 0);
    assert!(folder.path("damaged-1/authority-3.redb").exists());
}

#[test]
fn a_damaged_store_comes_from_a_backup() {
    let folder = Folder::new();
    folder.damage("store.redb");
    folder.refusal().says("move store.redb and store.redb.identity").says("voting backup restore");
    lose_store(&folder.path(""));
    folder.run().1.says("there are no accounts and rolls");
}
