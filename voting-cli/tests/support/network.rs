//! A whole network in a process of its own.

use std::path::PathBuf;

use voting_cluster::EmbeddedConfig;
use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::testing::deployment::read_record;
use voting_cluster::testing::history::{Record, Violation};
use voting_core::epoch::Genesis;

use super::running::Running;
use super::{Person, nobody, text};

/// A network in a process of its own, stopped when dropped.
pub(crate) struct Network {
    // Before the setup, so that the process ends before its folder is deleted.
    running: Running,
    pub(crate) url: String,
    pub(crate) genesis: String,
    setup: Setup,
}

/// All that starts a network, or starts it again at the same address.
pub(crate) struct Setup {
    home: Person,
    data: Option<PathBuf>,
    port: String,
    options: Vec<String>,
}

impl Setup {
    pub(crate) fn start(mut self) -> Network {
        let mut args = vec!["dev", "--port", self.port.as_str(), "--output", "json"];
        args.extend(self.options.iter().map(String::as_str));
        match &self.data {
            Some(data) => args.extend(["--data", text(data)]),
            None => args.push("--ephemeral"),
        }
        let mut running = Running::start(&self.home, &args);
        let started = running.started();
        let url = started["url"].as_str().unwrap().to_owned();
        url.rsplit_once(':').unwrap().1.clone_into(&mut self.port);
        Network { running, url, genesis: started["genesis"].as_str().unwrap().to_owned(), setup: self }
    }

    fn new() -> Self {
        Self { home: Person::at(&nobody()), data: None, port: "0".to_owned(), options: Vec::new() }
    }
}

impl Network {
    /// Starts a network that stores nothing on disk.
    pub(crate) fn start() -> Self {
        Setup::new().start()
    }

    /// A network that can be killed and started again.
    pub(crate) fn durable() -> Self {
        Self::durable_with(&[])
    }

    /// Like [`Self::durable`], with further options of `voting dev`.
    pub(crate) fn durable_with(options: &[&str]) -> Self {
        let mut setup = Setup::new();
        setup.data = Some(setup.home.path("network"));
        setup.options = options.iter().map(|option| (*option).to_owned()).collect();
        setup.start()
    }

    /// Starts a network from an existing data folder.
    pub(crate) fn on(data: PathBuf) -> Self {
        Setup { data: Some(data), ..Setup::new() }.start()
    }

    /// Kills the process and starts another with the same data at the same address.
    pub(crate) fn kill_and_restart(self) -> Self {
        self.stopped().start()
    }

    /// Kills the process. Its data stays for as long as the result does.
    pub(crate) fn stopped(self) -> Setup {
        drop(self.running);
        self.setup
    }

    /// Returns the process id.
    pub(crate) fn process(&self) -> u32 {
        self.running.id()
    }

    /// Returns a signed-in user of the demonstration.
    pub(crate) fn person(&self, name: &str) -> Person {
        Person::of_demo(&self.url, name)
    }

    /// Returns the data folder of a durable network.
    pub(crate) fn data(&self) -> PathBuf {
        self.setup.data.clone().unwrap()
    }

    /// Returns the genesis and the keys of a durable network.
    pub(crate) fn identity(&self) -> Identity {
        Identity::load_or_found(&self.data(), &EmbeddedConfig::default(), &SystemClock::new()).unwrap()
    }

    /// Kills the process, and reads what its authorities have on disk.
    pub(crate) fn records(self) -> (Genesis, Result<Vec<Record>, Violation>) {
        let data = self.data();
        let genesis = self.identity().genesis;
        let _stopped = self.stopped();
        let names = genesis.epoch.authorities.iter().map(|authority| authority.name.as_str());
        let records = names.map(|name| read_record(&data.join(format!("{name}.redb")), &genesis, name)).collect();
        (genesis, records)
    }
}
