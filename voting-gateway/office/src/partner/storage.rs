//! The records about partners in the store.

use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};

use crate::codes::Code;
use crate::problem::Problem;
use crate::store::{Pager, from_json, to_json};

/// The store tag of these records.
pub const TAG: &str = "partner";
/// The invitation that has yet to be accepted.
pub const INVITATION_PATH: &str = "invitation";
pub(super) const PAIRING_PREFIX: &str = "pairing:";
pub(super) const GUARDING_PREFIX: &str = "guarding:";
/// The tag of what this server keeps as a partner, and of the mails that it queues as one, so that one write can change both.
pub const GUARD_TAG: &str = "guard";
/// Begins the records of the pairings in which this server is the partner. They have the tag [`GUARD_TAG`].
pub const GUARDED_HOME_PREFIX: &str = "home:";
/// Records that are read at a time. That of a meeting has a statement for each vote.
const PAGE_LEN: usize = 100;
/// Attempts at a write that conflicts with others.
const MAX_ATTEMPTS: u32 = 20;

/// Whether a path under [`TAG`] is that of one of these records.
pub fn is_record(path: &str) -> bool {
    path == INVITATION_PATH
        || path.starts_with(PAIRING_PREFIX)
        || path.strip_prefix(GUARDING_PREFIX).is_some_and(|election| election.parse::<ElectionId>().is_ok())
}

/// Whether the server with this store is, or has been, the partner of another.
pub async fn guards_others(store: &dyn Store) -> Result<bool, StoreError> {
    Ok(!store.list(GUARD_TAG, KeyClass::Account, GUARDED_HOME_PREFIX, None, 1).await?.is_empty())
}

/// The id may come from a request, and so be anything.
pub(super) fn pairing_key(id: &str) -> Result<StoreKey, Problem> {
    StoreKey::new(TAG, KeyClass::Account, format!("{PAIRING_PREFIX}{id}")).map_err(|_| Code::UnknownPairing.into())
}

pub(super) fn guarding_key(root: ElectionId) -> Result<StoreKey, StoreError> {
    StoreKey::new(TAG, KeyClass::Account, format!("{GUARDING_PREFIX}{root}"))
}

pub(super) struct Storage(pub(super) Arc<dyn Store>);

impl Storage {
    pub(super) async fn find<T: DeserializeOwned>(&self, key: &StoreKey) -> Result<Option<T>, StoreError> {
        self.0.get(key).await?.map(|found| from_json(&found.value)).transpose()
    }

    pub(super) async fn all<T: DeserializeOwned>(
        &self,
        prefix: &str,
        is_wanted: impl Fn(&T) -> bool + Send,
    ) -> Result<Vec<T>, StoreError> {
        let (mut wanted, mut pager) = (Vec::new(), Pager::new(self.0.as_ref(), TAG, prefix).with_page_len(PAGE_LEN));
        while let Some(page) = pager.page().await? {
            for (_, found) in page {
                let record: T = from_json(&found.value)?;
                if is_wanted(&record) {
                    wanted.push(record);
                }
            }
        }
        Ok(wanted)
    }

    /// Stores what `next` makes of a record or of its absence. Returns the record, and whether it had to be written.
    pub(super) async fn update<T: Clone + PartialEq + Serialize + DeserializeOwned>(
        &self,
        key: StoreKey,
        mut next: impl FnMut(Option<T>) -> Result<T, Problem> + Send,
    ) -> Result<(T, bool), Problem> {
        for _ in 0..MAX_ATTEMPTS {
            let found = self.0.get(&key).await?;
            let condition = found.as_ref().map_or(Condition::Absent, |found| Condition::Version(found.version));
            let before: Option<T> = found.map(|found| from_json(&found.value)).transpose()?;
            let after = next(before.clone())?;
            if before.as_ref() == Some(&after) {
                return Ok((after, false));
            }
            let value = to_json(&after)?;
            match self.0.put(key.clone(), value, condition, None).await {
                Ok(()) => return Ok((after, true)),
                Err(StoreError::Conflict { .. }) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }
}
