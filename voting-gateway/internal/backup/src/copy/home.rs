//! What a server keeps about its copy in its data folder and its store, and how it leaves a copy for another.

use std::path::{Path, PathBuf};
use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tracing::warn;
use voting_cluster::private;
use voting_core::time::Timestamp;
use voting_gateway_office::erasure::copies;

use super::custody::Home;
use super::marks::Mark;
use super::memory::{Fingerprint, Memory, Present};
use super::status::Progress;
use super::{CopyPlan, Place, RecoveryKey, open_place};
use crate::item::Extent;
use crate::{BackupError, Source};

/// The file in which a server remembers how far its copy had got.
const PROGRESS_FILE: &str = "copied.json";
/// A place is often left because it no longer answers.
const FAREWELL_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) struct DataFolder {
    pub(super) data: PathBuf,
    pub(super) source: Source,
    /// What tells the present place from others of its name.
    pub(super) at_host: String,
}

#[async_trait]
impl Home for DataFolder {
    fn recall(&self) -> Result<Memory, BackupError> {
        let mut memory = Memory::load(&self.data)?;
        // A server that has only just been upgraded knows of its copy from here.
        if let Some(known) = Remembered::read(&self.data).filter(|known| known.complete_at.is_some() && memory.is_blank()) {
            memory.know_of(known.location() + &self.at_host);
        }
        Ok(memory)
    }

    fn remember(&self, memory: &Memory) -> Result<(), BackupError> {
        let mut memory = memory.clone();
        memory.running_on = Fingerprint::of(&self.data);
        memory.save(&self.data)
    }

    async fn has_blocks_of(&self, extent: &Extent) -> Result<bool, BackupError> {
        Ok(self.source.moment().await?.has_blocks_of(extent).await?)
    }
}

/// What a copy was known to have. With it, a server that starts while the place is away still hands out the older receipts.
#[derive(Serialize, Deserialize)]
pub(super) struct Remembered {
    /// The place, the key's folder in it, and the last restore. The rest holds only while these stay the same.
    about: (String, String, Option<Timestamp>),
    extent: Extent,
    complete_at: Option<Timestamp>,
}

impl Remembered {
    fn read(data: &Path) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(data.join(PROGRESS_FILE)).ok()?).ok()
    }

    fn about(plan: &CopyPlan, restored_at: Option<Timestamp>) -> (String, String, Option<Timestamp>) {
        (plan.place.name().to_owned(), plan.key.folder(), restored_at)
    }

    fn location(&self) -> String {
        own_folder(&self.about.0, &self.about.1)
    }

    pub(super) fn recall(plan: &CopyPlan, restored_at: Option<Timestamp>) -> Option<Progress> {
        let known = Self::read(&plan.data).filter(|known| known.about == Self::about(plan, restored_at))?;
        Some(Progress { extent: known.extent, complete_at: known.complete_at, ..Progress::default() })
    }

    pub(super) fn write(plan: &CopyPlan, restored_at: Option<Timestamp>, progress: Progress) -> Result<(), BackupError> {
        let (path, Progress { extent, complete_at, .. }) = (plan.data.join(PROGRESS_FILE), progress);
        let json = serde_json::to_vec(&Self { about: Self::about(plan, restored_at), extent, complete_at });
        json.map_err(Into::into).and_then(|json| private::write(&path, &json)).map_err(BackupError::file(&path))
    }
}

fn own_folder(place: &str, folder: &str) -> String {
    format!("{}/{folder}", place.trim_end_matches('/'))
}

/// Names the server's own folder in a place, as a person finds it.
pub(super) fn location_of(plan: &CopyPlan) -> String {
    own_folder(plan.place.name(), &plan.key.folder()) + &at_host(plan)
}

pub(super) fn at_host(plan: &CopyPlan) -> String {
    plan.place.host().map(|host| format!(" at {host}")).unwrap_or_default()
}

/// Whether this data folder was copied from a server that was running, and may still be. By the copy alone, it would look like a
/// restart after a crash, and would stop that server.
pub(super) fn is_clone(data: &Path) -> Result<bool, BackupError> {
    Ok(Memory::load(data)?.running_on.zip(Fingerprint::of(data)).is_some_and(|(before, now)| before.is_unlike(now)))
}

/// Notes that no server runs on this data folder, or on the one that it came from.
pub(crate) fn note_stop(data: &Path) -> Result<(), BackupError> {
    let mut memory = Memory::load(data)?;
    memory.running_on.take().map_or(Ok(()), |_| memory.save(data))
}

/// Names the copy that the server with the data folder `data` has last used, unless it has none. It is for a server that cannot be
/// asked.
#[must_use]
pub fn last_location(data: &Path) -> Option<String> {
    Some(Memory::load(data).ok()?.present?.location)
}

/// Returns the folder to which the server with the data folder `data` has last copied, unless that was a bucket.
pub(crate) fn folder_of_copy(data: &Path) -> Option<String> {
    let address = Memory::load(data).ok()?.present?.address?;
    address.bucket().is_none().then_some(address.to)
}

/// Notes that the server with the data folder `data` copies by this plan from now on, or not at all. `former` is the place that it
/// has used until now, if the caller still has it open.
pub(super) async fn note_place(
    source: &Source,
    data: &Path,
    plan: Option<&CopyPlan>,
    former: Option<&dyn Place>,
) -> Result<(), BackupError> {
    let present = plan.map(|plan| Present { location: location_of(plan), address: plan.address.clone() });
    let location = present.as_ref().map(|present| present.location.clone());
    let mut memory = Memory::load(data)?;
    if memory.present != present {
        if let Some(left) = memory.present.take().filter(|left| Some(&left.location) != location.as_ref()) {
            leave(&left, memory.term_at(&left.location), data, former).await;
        }
        memory.present = present;
        memory.save(data)?;
    }
    // A server that has only just been upgraded knows its last place from here.
    let before = Remembered::read(data).map(|known| known.location());
    let before = before.filter(|before| plan.is_none_or(|plan| *before != own_folder(plan.place.name(), &plan.key.folder())));
    Ok(copies::note(source.backend.store.as_ref(), location, before, source.backend.clock.now()).await?)
}

/// Marks a copy as abandoned, so that a recovery from it does not say that nothing is missing.
async fn leave(left: &Present, term: Option<u64>, data: &Path, open: Option<&dyn Place>) {
    let Some(term) = term else { return };
    let key = RecoveryKey::load(data).ok().flatten().filter(|key| left.location.contains(&key.folder()));
    let reopened = left.address.as_ref().zip(key).and_then(|(address, key)| open_place(address, &key).ok());
    let marking = async {
        let place = open.or(reopened.as_deref())?;
        place.get(&Mark::Term(term).to_string(), 0).await.ok()??;
        place.put(&Mark::Left(term).to_string(), Vec::new()).await.ok()
    };
    if !matches!(tokio::time::timeout(FAREWELL_TIMEOUT, marking).await, Ok(Some(()))) {
        let copy = &left.location;
        warn!(copy, "the former copy could not be marked as abandoned; delete it, or recover from it only with --accept-loss");
    }
}
