//! The steps by which an organiser holds an election. The trustees of `voting dev` do their part by themselves.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::{PATIENCE, Person};

impl Person {
    /// Creates and opens an election with this roll, and returns its id.
    pub(crate) fn election(&self, title: &str, options: &[&str], roll: &str) -> String {
        let id = self.draft(title, options);
        self.with_stdin(roll, &["voters", "add", &id, "-"]).exits(0);
        self.open(&id);
        id
    }

    /// Publishes and opens a draft.
    pub(crate) fn open(&self, id: &str) {
        if self.json(&["elections", "publish", id])["phase"] == "ready" {
            self.wait_until(id, |election| election["sealing"]["ceremony"] == "done");
            self.run(&["elections", "publish", id]).exits(0);
        }
        self.run(&["elections", "open", id]).exits(0);
    }

    /// Closes an election and publishes its result, even one that could reveal votes.
    pub(crate) fn close(&self, id: &str) {
        if self.json(&["elections", "close", id, "--wait", "60"])["phase"] != "published" {
            self.run(&["elections", "close", id]).exits(0).says("is published");
        }
    }

    /// Waits until an election, as `voting elections show` prints it, meets a condition.
    pub(crate) fn wait_until(&self, id: &str, condition: impl Fn(&Value) -> bool) {
        let since = Instant::now();
        while !condition(&self.json(&["elections", "show", id])) {
            assert!(since.elapsed() < PATIENCE, "{}", self.json(&["elections", "show", id]));
            std::thread::sleep(Duration::from_millis(100)); // poll interval
        }
    }

    /// Returns the voting links by the voters' labels.
    pub(crate) fn links(&self, id: &str) -> BTreeMap<String, String> {
        let listed = self.json(&["voters", "links", id]);
        let link = |link: &Value| {
            (link["label"].as_str().unwrap().to_owned(), format!("{}/vote/{id}#{}", self.url, link["code"].as_str().unwrap()))
        };
        listed["links"].as_array().unwrap().iter().map(link).collect()
    }
}
