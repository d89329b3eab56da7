//! The writes that a subject has had, counted for each writer.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// A version vector. With a single counter, another gateway's writes could make up the number of those that were lost.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revision {
    /// How often the subject has been repaired. A repair settles all earlier writes.
    repairs: u32,
    /// The writes since then, by the random name of each gateway's process.
    writes: BTreeMap<String, u64>,
}

impl Revision {
    /// Whether this has every write of `other`.
    pub fn covers(&self, other: &Self) -> bool {
        if self.repairs != other.repairs {
            return self.repairs > other.repairs;
        }
        other.writes.iter().all(|(writer, count)| self.writes.get(writer).is_some_and(|own| own >= count))
    }

    /// Whether this has every write of `other`, and more.
    pub fn is_ahead_of(&self, other: &Self) -> bool {
        self.covers(other) && self != other
    }

    /// Adds the writes of `other`.
    pub(super) fn merge(&mut self, other: &Self) {
        if other.repairs > self.repairs {
            self.clone_from(other);
        } else if other.repairs == self.repairs {
            for (writer, count) in &other.writes {
                let own = self.writes.entry(writer.clone()).or_default();
                *own = (*own).max(*count);
            }
        }
    }

    pub(super) fn after_write(mut self, writer: &str) -> Self {
        let count = self.writes.entry(writer.to_owned()).or_default();
        *count = count.saturating_add(1);
        self
    }

    pub(super) fn after_repair(&self, writer: &str) -> Self {
        Self { repairs: self.repairs.saturating_add(1), writes: BTreeMap::new() }.after_write(writer)
    }
}
