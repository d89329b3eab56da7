//! Teams: the organiser and the helpers of each election.
//!
//! A team is stored before its election is defined, so a crash can leave a team without an election, but never a draft that its
//! organiser cannot see. Live updates cannot wait for the store, so they use a cache.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use poem::http::HeaderMap;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use tokio::time::Instant;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::state::ElectionState;

use crate::accounts::{Account, Role, from_json, hashed, to_json};
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::{Caller, GatewayState, is_visible, unknown_election};
use crate::walk::Walk;

/// The store tag of all teams. They are few, and are listed together.
pub(crate) const TAG: &str = "teams";
/// The prefix of a team's path in the store.
pub(crate) const PATHS: &str = "election:";
/// Maximum age of the cache before a refresh reloads it.
const FRESH: Duration = Duration::from_secs(1);
/// Attempts to update a team during concurrent writes.
const ATTEMPTS: usize = 8;

/// The people of one election, by the addresses of their accounts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Team {
    /// The election's creator, unless that was the office.
    pub(crate) organiser: Option<String>,
    /// Further organisers who run it.
    #[serde(default)]
    pub(crate) helpers: BTreeSet<String>,
}

impl Team {
    /// Returns a hash of the members, for `If-Match`.
    pub(crate) fn version(&self) -> String {
        let content = [self.organiser.as_slice(), &self.helpers.iter().cloned().collect::<Vec<_>>()].concat();
        hashed(&content.join("\n"))[..16].to_owned()
    }

    pub(crate) fn has(&self, email: &str) -> bool {
        self.organiser.as_deref() == Some(email) || self.helpers.contains(email)
    }
}

fn key_of(election: ElectionId) -> Result<StoreKey, StoreError> {
    StoreKey::new(TAG, KeyClass::Account, format!("{PATHS}{election}"))
}

/// Parses the election id in a team's path.
pub(crate) fn parse_path(path: &str) -> Option<ElectionId> {
    path.strip_prefix(PATHS)?.parse().ok()
}

async fn find(store: &dyn Store, election: ElectionId) -> Result<Team, StoreError> {
    let found = store.get(&key_of(election)?).await?;
    Ok(found.map(|found| from_json(&found.value)).transpose()?.unwrap_or_default())
}

async fn all(store: &dyn Store) -> Result<BTreeMap<ElectionId, Team>, StoreError> {
    let (mut teams, mut records) = (BTreeMap::new(), Walk::new(store, TAG, PATHS));
    while let Some(page) = records.page().await? {
        for (key, found) in &page {
            let election = parse_path(key.path()).ok_or_else(|| StoreError::Damaged(format!("{key} names no election")))?;
            teams.insert(election, from_json(&found.value)?);
        }
    }
    Ok(teams)
}

/// A cache of all teams.
#[derive(Debug, Default)]
pub(crate) struct Teams {
    known: RwLock<Arc<BTreeMap<ElectionId, Team>>>,
    /// The time of the last reload. Writers hold this lock too, so that a reload cannot undo a write.
    read_at: Mutex<Option<Instant>>,
}

impl Teams {
    /// Whether the cached team of an election includes `account`.
    pub(crate) fn has(&self, election: ElectionId, account: &Account) -> bool {
        account.roles.contains(&Role::Organiser) && self.known().get(&election).is_some_and(|team| team.has(&account.email))
    }

    /// Returns the elections whose cached team includes `account`.
    pub(crate) fn of(&self, account: &Account) -> BTreeSet<ElectionId> {
        let known = self.known();
        known.keys().copied().filter(|election| self.has(*election, account)).collect()
    }

    fn known(&self) -> Arc<BTreeMap<ElectionId, Team>> {
        Arc::clone(&self.known.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn replace(&self, teams: BTreeMap<ElectionId, Team>) {
        *self.known.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(teams);
    }

    /// Reloads the cache if it is stale.
    pub(crate) async fn look(&self, store: &dyn Store) -> Result<(), StoreError> {
        let mut read_at = self.read_at.lock().await;
        if read_at.is_none_or(|at| at.elapsed() >= FRESH) {
            self.replace(all(store).await?);
            *read_at = Some(Instant::now());
        }
        Ok(())
    }

    /// Updates an election's team and returns it. Returns `None` if `change` returns false.
    async fn change(
        &self,
        store: &dyn Store,
        election: ElectionId,
        change: impl Fn(&mut Team) -> bool + Send + Sync,
    ) -> Result<Option<Team>, StoreError> {
        let _alone = self.read_at.lock().await;
        let key = key_of(election)?;
        for attempt in 1.. {
            let found = store.get(&key).await?;
            let (mut team, condition) = match &found {
                Some(found) => (from_json::<Team>(&found.value)?, Condition::Version(found.version)),
                None => (Team::default(), Condition::Absent),
            };
            if !change(&mut team) {
                return Ok(None);
            }
            match store.put(key.clone(), to_json(&team)?, condition, None).await {
                Err(StoreError::Conflict { .. }) if attempt < ATTEMPTS => {} // another gateway changed it at the same time
                Err(error) => return Err(error),
                Ok(()) => {
                    let mut known = BTreeMap::clone(&self.known());
                    known.insert(election, team.clone());
                    self.replace(known);
                    return Ok(Some(team));
                }
            }
        }
        unreachable!("the last attempt returns")
    }
}

impl GatewayState {
    /// Reads an election's team from the store.
    pub(crate) async fn team(&self, election: ElectionId) -> Result<Team, Problem> {
        Ok(find(self.backend.store.as_ref(), election).await?)
    }

    /// Stores the caller as the organiser of an election that is about to be created.
    pub(crate) async fn entrust(&self, election: ElectionId, caller: &Caller) -> Result<(), Problem> {
        let organiser = Some(caller.account.email.clone()).filter(|email| !email.is_empty());
        let change = |team: &mut Team| {
            team.organiser.clone_from(&organiser);
            true
        };
        self.teams.change(self.backend.store.as_ref(), election, change).await?;
        Ok(())
    }

    /// Replaces an election's helpers, if the team still has the `expected` version.
    pub(crate) async fn set_helpers(
        &self,
        election: ElectionId,
        expected: Option<&str>,
        helpers: &BTreeSet<String>,
    ) -> Result<Team, Problem> {
        let change = |team: &mut Team| {
            let is_expected = expected.is_none_or(|expected| expected == team.version());
            team.helpers.clone_from(helpers);
            is_expected
        };
        let changed = self.teams.change(self.backend.store.as_ref(), election, change).await?;
        let detail = "somebody else has changed meanwhile who helps: look at it, then say it again";
        changed.ok_or_else(|| Problem::new(Code::ChangedMeanwhile, detail))
    }

    /// Whether the caller runs an election.
    pub(crate) async fn runs(&self, caller: &Caller, election: ElectionId) -> Result<bool, Problem> {
        if caller.is(Role::Admin) {
            return Ok(true);
        }
        Ok(caller.is(Role::Organiser) && self.team(election).await?.has(&caller.account.email))
    }

    /// Returns the elections that the caller runs.
    pub(crate) async fn run_by(&self, caller: Option<&Caller>) -> Result<Run, Problem> {
        match caller {
            Some(caller) if caller.is(Role::Admin) => Ok(Run::All),
            Some(caller) if caller.is(Role::Organiser) => {
                let teams = all(self.backend.store.as_ref()).await?;
                let own = teams.into_iter().filter(|(_, team)| team.has(&caller.account.email));
                Ok(Run::Some(own.map(|(election, _)| election).collect()))
            }
            _ => Ok(Run::Some(BTreeSet::new())),
        }
    }

    /// Requires that the caller runs the election, and returns both. Other organisers get 404.
    pub(crate) async fn manages(&self, headers: &HeaderMap, id: &str) -> Result<(Caller, Arc<ElectionState>), Problem> {
        let caller = self.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        let election = self.election(id, true)?;
        if self.runs(&caller, election.id()).await? { Ok((caller, election)) } else { Err(unknown_election(id)) }
    }

    /// Returns an election if the caller may see it. Only those who run a draft see it.
    pub(crate) async fn election_for(&self, caller: Option<&Caller>, id: &str) -> Result<Arc<ElectionState>, Problem> {
        let election = self.election(id, true)?;
        let is_public = is_visible(&election, false);
        match caller {
            _ if is_public => Ok(election),
            Some(caller) if self.runs(caller, election.id()).await? => Ok(election),
            _ => Err(unknown_election(id)),
        }
    }
}

/// The elections that somebody runs.
pub(crate) enum Run {
    All,
    Some(BTreeSet<ElectionId>),
}

impl Run {
    pub(crate) fn has(&self, election: ElectionId) -> bool {
        match self {
            Self::All => true,
            Self::Some(own) => own.contains(&election),
        }
    }
}
