//! Publishes each process's version, so that an upgrade misses no machine.
//!
//! Versions go in the store because older peers would reject a changed heartbeat encoding. They are unsigned: use them for
//! display only.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::{MissedTickBehavior, interval};
use tracing::debug;
use voting_core::ids::{Digest, PartitionId};
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};

const WRITE_INTERVAL: Duration = Duration::from_secs(1);
/// Outlasts a stored heartbeat, so an authority that just died is not mistaken for one too old to report a version.
const ANNOUNCEMENT_TTL: Duration = Duration::from_secs(10);
const PREFIX: &str = "version:";
/// More processes than any network has.
const MAX_LISTED: usize = 1_000;

/// The version and commit of a program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Build {
    /// Its version, as `0.1.0`.
    pub version: String,
    /// Its commit, where that is known.
    #[serde(default)]
    pub commit: Option<String>,
}

impl Build {
    /// Whether its version has lower numbers than the other's. Commits have no order.
    #[must_use]
    pub fn is_older_than(&self, other: &Self) -> bool {
        self.numbers().lt(other.numbers())
    }

    fn numbers(&self) -> impl Iterator<Item = u64> {
        self.version.split(['.', '-', '+']).take(3).map_while(|number| number.parse().ok())
    }
}

impl fmt::Display for Build {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.commit {
            Some(commit) => write!(f, "{} ({commit})", self.version),
            None => f.write_str(&self.version),
        }
    }
}

/// The name and version of a running authority or gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Announcement {
    /// Its name in the network.
    pub name: String,
    /// Its program.
    pub build: Build,
}

impl Announcement {
    /// Refreshes the announcement in the store until the future is dropped.
    pub async fn keep(self, store: Arc<dyn Store>, partition: PartitionId) {
        let mut tick = interval(WRITE_INTERVAL);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tick.tick().await;
            if let Err(error) = self.write(store.as_ref(), partition).await {
                debug!(%error, "the version was not noted in the store");
            }
        }
    }

    /// Returns the announcements that have not expired, sorted by name.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn all(store: &dyn Store, partition: PartitionId) -> Result<Vec<Self>, StoreError> {
        let listed = store.list(&tag(partition), KeyClass::Ephemeral, PREFIX, None, MAX_LISTED).await?;
        let mut all: Vec<Self> = listed.iter().filter_map(|(_, found)| serde_json::from_slice(&found.value).ok()).collect();
        all.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(all)
    }

    async fn write(&self, store: &dyn Store, partition: PartitionId) -> Result<(), StoreError> {
        // The name is hashed, because it may contain characters that keys do not allow.
        let name = Digest::of_parts("voting/process-name/v1", &[self.name.as_bytes()]);
        let key = StoreKey::new(tag(partition), KeyClass::Ephemeral, format!("{PREFIX}{name}"))?;
        let bytes = serde_json::to_vec(self).map_err(|error| StoreError::Damaged(error.to_string()))?;
        store.put(key, bytes, Condition::Any, Some(ANNOUNCEMENT_TTL)).await
    }
}

fn tag(partition: PartitionId) -> String {
    format!("members:{}", partition.0)
}
