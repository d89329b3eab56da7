//! The administrator of `voting dev`, who sets up elections. Its own trustees do their part.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::network::Network;
use super::session::Session;
use super::{PATIENCE, Person};

pub(crate) struct Office {
    pub(crate) admin: Person,
}

impl Office {
    pub(crate) fn of(network: &Network) -> Self {
        Self { admin: network.person("admin@example.com", "adminpass") }
    }

    /// Creates a draft between Ada and Bob, and returns its id.
    pub(crate) fn draft(&self, title: &str, options: &[&str]) -> String {
        self.admin.draft(title, options)
    }

    /// Creates and opens an election with this roll, and returns its id.
    pub(crate) fn election(&self, title: &str, options: &[&str], roll: &str) -> String {
        let id = self.draft(title, options);
        self.admin.with_stdin(roll, &["voters", "add", &id, "-"]).exits(0);
        self.open(&id);
        id
    }

    /// Publishes and opens a draft.
    pub(crate) fn open(&self, id: &str) {
        if self.admin.json(&["elections", "publish", id])["phase"] == "ready" {
            self.wait_until(id, |election| election["sealing"]["ceremony"] == "done");
            self.admin.run(&["elections", "publish", id]).exits(0);
        }
        self.admin.run(&["elections", "open", id]).exits(0);
    }

    /// Closes an election and publishes its result, even one that could reveal votes.
    pub(crate) fn close(&self, id: &str) {
        if self.admin.json(&["elections", "close", id, "--wait", "60"])["phase"] != "published" {
            self.admin.run(&["elections", "close", id]).exits(0).says("is published");
        }
    }

    /// Waits until an election, as `voting elections show` prints it, meets a condition.
    pub(crate) fn wait_until(&self, id: &str, condition: impl Fn(&Value) -> bool) {
        let since = Instant::now();
        while !condition(&self.admin.json(&["elections", "show", id])) {
            assert!(since.elapsed() < PATIENCE, "{}", self.admin.json(&["elections", "show", id]));
            std::thread::sleep(Duration::from_millis(100)); // poll interval
        }
    }

    /// Returns the voting links by the voters' labels.
    pub(crate) fn links(&self, id: &str) -> BTreeMap<String, String> {
        self.links_as("admin@example.com", "adminpass", id)
    }

    /// Like [`Self::links`], on a server without the demonstration's accounts.
    pub(crate) fn links_as(&self, email: &str, password: &str, id: &str) -> BTreeMap<String, String> {
        let url = &self.admin.url;
        let page = Session::of(url, email, password).ask(&format!("GET /elections/{id}/links"));
        let link = |link: &Value| {
            (link["label"].as_str().unwrap().to_owned(), format!("{url}/vote/{id}#{}", link["code"].as_str().unwrap()))
        };
        page["links"].as_array().unwrap().iter().map(link).collect()
    }
}
