//! The server of an organisation, in a process of its own.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use voting_cluster::local::free_ports;
use voting_cluster::testing::http::request;

use super::running::Running;
use super::{Person, nobody};

pub(crate) const SECRETARY: &str = "secretary@example.org";
/// The password of all test accounts.
pub(crate) const PASSWORD: &str = "correct horse battery staple";

/// Sets a password with a setup link. Returns the response's status and body.
pub(crate) fn set_password(url: &str, link: &str) -> (u16, Value) {
    let token = link.trim().split_once("/app/password#").unwrap().1;
    let answer = request(url, "POST /auth/password", &[], &json!({"token": token, "password": PASSWORD}).to_string()).unwrap();
    (answer.status, answer.json())
}

/// Deletes the accounts and rolls in a data folder.
pub(crate) fn lose_store(data: &Path) {
    for name in ["store.redb", "store.redb.identity"] {
        std::fs::remove_file(data.join(name)).unwrap();
    }
}

/// A server that is set up as in production, and killed on drop.
pub(crate) struct Server {
    pub(crate) url: String,
    pub(crate) config: PathBuf,
    /// The user who operates the server.
    pub(crate) home: Person,
    running: Running,
}

impl Server {
    /// Starts a server with additional settings.
    pub(crate) fn start(more: &str) -> Self {
        let home = Person::at(&nobody());
        let dir = home.path("server");
        let listen = format!("127.0.0.1:{}", free_ports(1));
        home.run(&["serve", "--init", dir.to_str().unwrap(), "--listen", &listen]).exits(0);
        let config = dir.join("voting.toml");
        let settings = std::fs::read_to_string(&config).unwrap();
        std::fs::write(&config, format!("{settings}\n{more}")).unwrap();
        let running = Self::run(&home, &config);
        Self { url: format!("http://{listen}"), config, home, running }
    }

    /// Starts the server whose settings exist already. It listens at the address of `home`.
    pub(crate) fn of(home: Person, config: PathBuf) -> Self {
        let running = Self::run(&home, &config);
        Self { url: home.url.clone(), config, home, running }
    }

    /// Stops the process gracefully, and returns its operator, who owns its folder.
    pub(crate) fn stop(self) -> Person {
        self.running.stop();
        self.home
    }

    /// Waits until the process ends by itself.
    pub(crate) fn end(self) -> (Person, super::Ended) {
        (self.home, self.running.end())
    }

    /// Waits for a line of the log that contains `text`, and returns the rest of that line.
    pub(crate) fn logged(&mut self, text: &str) -> String {
        self.running.wait_for(text)
    }

    /// Like [`Self::while_down`], but stops the process gracefully.
    pub(crate) fn while_stopped(self, work: impl FnOnce(&Path)) -> Self {
        let (url, config) = (self.url.clone(), self.config.clone());
        let home = self.stop();
        work(&config.with_file_name("data"));
        Self { url, ..Self::of(home, config) }
    }

    fn run(home: &Person, config: &Path) -> Running {
        let mut running = Running::start(home, &["serve", "--config", config.to_str().unwrap(), "--output", "json"]);
        running.started();
        running
    }

    /// Kills the process and starts another in its place.
    pub(crate) fn kill_and_restart(self) -> Self {
        self.while_down(|_| ())
    }

    /// Kills the process, calls `work` with its data folder, and starts another.
    pub(crate) fn while_down(self, work: impl FnOnce(&Path)) -> Self {
        let Self { url, config, home, running } = self;
        drop(running);
        work(&config.with_file_name("data"));
        let running = Self::run(&home, &config);
        Self { url, config, home, running }
    }

    /// Adds an account with `--config`, and returns the link that sets its password.
    pub(crate) fn invite(&self, email: &str, role: &str) -> String {
        let invited = self.home.json(&["people", "add", email, "--role", role, "--config", self.config.to_str().unwrap()]);
        let (_, token) = invited["link"].as_str().unwrap().split_once('#').unwrap();
        format!("{}/app/password#{token}", self.url)
    }

    /// Creates an administrator, and signs them in.
    pub(crate) fn administrator(&self, email: &str) -> Person {
        assert_eq!(set_password(&self.url, &self.invite(email, "admin")).0, 200);
        Person::signed_in_at(&self.url, email, PASSWORD)
    }
}
