//! Teams: the organiser and the helpers of each election.
//!
//! A team is stored before its election is defined, so a crash can leave a team without an election, but never a draft that its
//! organiser cannot see. Live updates cannot wait for the store, so they use a cache.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::RwLock;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use tokio::time::Instant;
use voting_api::HelperDuty;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Store, StoreError};
use voting_gateway_accounts::accounts::{Account, Role};
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::revisions::{Revisions, Subject};
use voting_gateway_base::store::{Pager, RecordKind, Stored, from_json};

/// Maximum age of the cache before a refresh reloads it.
const CACHE_TTL: Duration = Duration::from_secs(1);

/// The people of one election, by the addresses of their accounts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    /// The election's creator, unless that was the office.
    pub organiser: Option<String>,
    /// Further organisers who run it.
    #[serde(default)]
    pub helpers: BTreeSet<String>,
    /// Helpers who have one duty, and do not run it. They are kept apart, so that an older gateway gives them no rights at all.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub duties: BTreeMap<String, HelperDuty>,
    /// Whether the election is hidden from outsiders, if somebody has chosen that.
    #[serde(default, rename = "members_only", skip_serializing_if = "Option::is_none")]
    pub is_members_only: Option<bool>,
    /// The first request with the idempotency key that leads to this record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub creation: Option<Creation>,
    /// Present if the election was set up to replace another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replacement: Option<ReplacementOrder>,
}

/// What an organiser has asked for when setting up a replacement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplacementOrder {
    /// The public reason with which the earlier election is cancelled.
    pub reason: String,
    /// Whether the earlier election's links stay out.
    pub has_new_links: bool,
}

/// A request to create an election, as far as its repetitions need to know it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Creation {
    pub election: ElectionId,
    /// The digest of the request's body.
    pub request: Digest,
}

impl Team {
    /// Returns a hash of the members, for `If-Match`.
    pub fn version(&self) -> String {
        let mut content: Vec<String> = self.organiser.iter().chain(&self.helpers).cloned().collect();
        for (email, duty) in &self.duties {
            content.push(format!("{email} {duty:?}"));
        }
        sha256_hex(&content.join("\n"))[..16].to_owned()
    }

    /// Whether this person runs the election. A helper with one duty does not.
    pub fn has(&self, email: &str) -> bool {
        self.organiser.as_deref() == Some(email) || self.helpers.contains(email)
    }

    /// Returns the addresses of the helpers who have this duty.
    pub fn on_duty(&self, duty: HelperDuty) -> Vec<String> {
        self.duties.iter().filter(|(_, own)| **own == duty).map(|(email, _)| email.clone()).collect()
    }
}

fn record(store: &dyn Store, election: ElectionId) -> Result<Stored<'_, Team>, StoreError> {
    Ok(Stored::at(store, RecordKind::Team.key(&[&election])?))
}

pub async fn find(store: &dyn Store, election: ElectionId) -> Result<Team, StoreError> {
    Ok(record(store, election)?.get().await?.unwrap_or_default())
}

pub async fn all(store: &dyn Store) -> Result<BTreeMap<ElectionId, Team>, StoreError> {
    let mut teams = BTreeMap::new();
    let mut records = Pager::new(store, RecordKind::Team.tag(), RecordKind::Team.prefix());
    while let Some(page) = records.page().await? {
        for (key, found) in &page {
            let election = RecordKind::Team.election_in(key.tag(), key.path());
            let election = election.ok_or_else(|| StoreError::Damaged(format!("{key} names no election")))?;
            teams.insert(election, from_json(&found.value)?);
        }
    }
    Ok(teams)
}

/// A cache of all teams.
#[derive(Default)]
pub struct Teams {
    /// Tells which teams are outdated. An anonymous reader's empty cache needs none.
    revisions: Option<Arc<Revisions>>,
    cached: RwLock<Arc<BTreeMap<ElectionId, Team>>>,
    /// The time of the last reload. Writers hold this lock too, so that a reload cannot undo a write.
    read_at: Mutex<Option<Instant>>,
}

impl std::fmt::Debug for Teams {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Teams")
    }
}

impl Teams {
    pub fn new(revisions: Arc<Revisions>) -> Self {
        Self { revisions: Some(revisions), ..Self::default() }
    }

    /// Whether the cached team of an election includes `account`, and was up to date when it was last checked.
    pub fn has(&self, election: ElectionId, account: &Account) -> bool {
        account.roles.contains(&Role::Organiser)
            && self.cached().get(&election).is_some_and(|team| team.has(&account.email))
            && !self.seems_outdated(election)
    }

    fn seems_outdated(&self, election: ElectionId) -> bool {
        let team = Subject::of_team(election);
        self.revisions.as_ref().is_some_and(|revisions| revisions.suspects_any(|subject| *subject == team))
    }

    /// Returns the elections whose cached team includes `account`.
    pub fn of(&self, account: &Account) -> BTreeSet<ElectionId> {
        let cached = self.cached();
        cached.keys().copied().filter(|election| self.has(*election, account)).collect()
    }

    fn cached(&self) -> Arc<BTreeMap<ElectionId, Team>> {
        Arc::clone(&self.cached.read())
    }

    fn replace(&self, teams: BTreeMap<ElectionId, Team>) {
        *self.cached.write() = Arc::new(teams);
    }

    /// Reloads the cache if it is stale.
    pub async fn refresh(&self, store: &dyn Store) -> Result<(), StoreError> {
        let mut read_at = self.read_at.lock().await;
        if read_at.is_none_or(|at| at.elapsed() >= CACHE_TTL) {
            self.replace(all(store).await?);
            *read_at = Some(Instant::now());
        }
        Ok(())
    }

    /// Updates an election's team and returns it. Returns `None` if `change` returns false.
    pub async fn change(
        &self,
        store: &dyn Store,
        election: ElectionId,
        change: impl Fn(&mut Team) -> bool + Send + Sync,
    ) -> Result<Option<Team>, StoreError> {
        let _guard = self.read_at.lock().await;
        let apply = |stored: &mut Option<Team>| {
            let mut team = stored.clone().unwrap_or_default();
            if !change(&mut team) {
                return Ok::<_, StoreError>(None);
            }
            *stored = Some(team.clone());
            Ok(Some(team))
        };
        let Some(team) = record(store, election)?.update(apply).await? else { return Ok(None) };
        let mut cached = BTreeMap::clone(&self.cached());
        cached.insert(election, team.clone());
        self.replace(cached);
        Ok(Some(team))
    }
}
