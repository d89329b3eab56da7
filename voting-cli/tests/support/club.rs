//! A club with a server of its own, whose machine can be lost.

use std::path::{Path, PathBuf};

use serde_json::Value;
use voting_cluster::testing::http::get;

use super::bucket::{ACCESS_KEY, Bucket, PLACE};
use super::server::{PASSWORD, SECRETARY, Server};
use super::session::Session;
use super::{Ended, Person, numbered_roll, text};

pub(crate) const MEMBERS: usize = 6;

/// A club's server, its secretary, and the recovery key on paper.
pub(crate) struct Club {
    pub(crate) server: Server,
    pub(crate) secretary: Person,
    pub(crate) key: String,
}

/// An open election, and a link and a device for each member.
pub(crate) struct Election {
    pub(crate) id: String,
    pub(crate) members: Vec<(Person, String)>,
}

impl Election {
    pub(crate) fn vote(&self, member: usize) -> Value {
        let (person, link) = &self.members[member];
        person.json(&["vote", link, "--choice", "Ada", "--yes"])
    }
}

impl Club {
    pub(crate) fn start(backup_settings: &str) -> Self {
        let server = Server::start(backup_settings);
        let key = server.home.json(&["backup", "key", "--config", text(&server.config)]);
        assert_eq!(key["created"], false, "`--init` has made it");
        Self { secretary: server.administrator(SECRETARY), key: key["recovery_key"].as_str().unwrap().to_owned(), server }
    }

    /// Starts a server that waits for its continuous copy in a folder.
    pub(crate) fn with_copy_in(place: &Path) -> Self {
        Self::start(&format!("to = '{}'\nwait = true\n", place.display()))
    }

    pub(crate) fn ask(&self, line: &str) -> Value {
        Session::of(&self.server.url, SECRETARY, PASSWORD).ask(line)
    }

    pub(crate) fn draft(&self, title: &str, rules: &[&str]) -> String {
        let id = self.secretary.draft(title, rules);
        self.secretary.with_stdin(&numbered_roll(MEMBERS), &["voters", "import", "-", "--election", &id]).exits(0);
        self.secretary.json(&["elections", "publish", &id]);
        id
    }

    pub(crate) fn with_members(&self, id: String) -> Election {
        let links = self.ask(&format!("GET /elections/{id}/links"));
        let member = |link: &Value| {
            let link = link["url"].as_str().unwrap();
            (Person::at(link.split_once("/vote/").unwrap().0), link.to_owned())
        };
        Election { members: links["links"].as_array().unwrap().iter().map(member).collect(), id }
    }

    pub(crate) fn open(&self, title: &str) -> Election {
        let id = self.draft(title, &["--open"]);
        self.secretary.json(&["elections", "open", &id]);
        self.with_members(id)
    }

    pub(crate) fn voted(&self, election: &Election) -> Value {
        get(&self.server.url, &format!("/elections/{}", election.id)).unwrap().json()["voted"].clone()
    }

    pub(crate) fn copy_finding(&self) -> Value {
        self.server.home.finding("copy", &["--config", text(&self.server.config)])
    }

    /// Waits until the copy has everything that has happened.
    pub(crate) fn copied(&self) {
        let now = voting_core::seams::Clock::now(&voting_cluster::clock::SystemClock::new());
        let office = voting_cluster::embedded::Identity::load(&self.server.config.with_file_name("data")).unwrap();
        Session::with_token(&self.server.url, &voting_gateway::office::token(&office.genesis, &office.officer, now)).copied();
    }

    /// Kills the server, and deletes everything on its machine.
    pub(crate) fn burn(self) -> Ashes {
        let Self { server, secretary, key } = self;
        let url = server.url.clone();
        drop(server);
        Ashes { new_machine: Person::at(&url), secretary, key }
    }
}

/// What is left of a club whose server has burnt.
pub(crate) struct Ashes {
    pub(crate) new_machine: Person,
    pub(crate) secretary: Person,
    pub(crate) key: String,
}

impl Ashes {
    pub(crate) fn folder(&self) -> PathBuf {
        self.new_machine.path("rebuilt")
    }

    pub(crate) fn recover(&self, bucket: &Bucket, more: &[&str]) -> Ended {
        let (secret, into) = (bucket.secret_file(), self.folder());
        let place = ["--endpoint", &bucket.endpoint, "--access-key-id", ACCESS_KEY, "--secret-key-file", text(&secret)];
        let args = [&["backup", "recover", PLACE, "--into", text(&into)][..], &place, more].concat();
        let ended = self.new_machine.with_stdin(&self.key, &args);
        assert!(!ended.stderr.contains("no accounts and rolls"), "a false alarm: {ended:?}");
        ended
    }

    pub(crate) fn start(self) -> Club {
        let config = self.folder().join("voting.toml");
        let Self { new_machine, secretary, key } = self;
        let server = Server::of(new_machine, config);
        secretary.sign_in(SECRETARY, PASSWORD);
        Club { server, secretary, key }
    }
}

pub(crate) fn copy_folder(from: &Path, to: &Path) {
    assert!(std::process::Command::new("cp").arg("-a").args([from, to]).status().unwrap().success());
}
