//! Walks the records of one kind, or the whole table for a backup or an erasure.

use std::collections::{BTreeMap, BTreeSet};

use serde::de::DeserializeOwned;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError, StoreKey};

use super::keys::{BUCKET, BUCKETS, ELECTION, Parts};
use super::kinds::{Backup, Erasure, RecordKind};
use super::pager::{Pager, delete_all, delete_where};
use super::stored::from_json;

impl RecordKind {
    /// Returns a pager for each tag, over the records whose keys begin with `parts`.
    pub fn pagers<'a>(self, store: &'a dyn Store, parts: Parts<'_>) -> Vec<Pager<'a>> {
        let pager = |(tag, prefix): (String, String)| Pager::new(store, tag, prefix).with_page_len(self.page_len());
        self.sections(parts).into_iter().map(pager).collect()
    }

    /// Returns the values that `is_wanted` accepts, of the records whose keys begin with `parts`.
    pub async fn list<T: DeserializeOwned>(
        self,
        store: &dyn Store,
        parts: Parts<'_>,
        is_wanted: impl Fn(&T) -> bool,
    ) -> Result<Vec<T>, StoreError> {
        let mut wanted = Vec::new();
        for mut pager in self.pagers(store, parts) {
            while let Some(page) = pager.page().await? {
                for (_, found) in page {
                    let value: T = from_json(&found.value)?;
                    if is_wanted(&value) {
                        wanted.push(value);
                    }
                }
            }
        }
        Ok(wanted)
    }

    /// Returns the elections that the paths of this kind's records name.
    pub async fn elections(self, store: &dyn Store) -> Result<BTreeSet<ElectionId>, StoreError> {
        let mut elections = BTreeSet::new();
        for mut pager in self.pagers(store, &[]) {
            while let Some(page) = pager.page().await? {
                for (key, _) in page {
                    let election = self.election_in(key.tag(), key.path());
                    elections.insert(election.ok_or_else(|| StoreError::Damaged(format!("{key} names no election")))?);
                }
            }
        }
        Ok(elections)
    }

    /// Deletes the records whose keys begin with `parts`, and returns their number.
    pub async fn delete_all(self, store: &dyn Store, parts: Parts<'_>) -> Result<u64, StoreError> {
        let mut deleted = 0;
        for (tag, prefix) in self.sections(parts) {
            deleted += delete_all(store, &tag, &prefix).await?;
        }
        Ok(deleted)
    }

    /// Returns the tags and path prefixes of the keys that begin with `parts`.
    fn sections(self, parts: Parts<'_>) -> Vec<(String, String)> {
        let (tag, prefix) = self.fill(parts);
        let Some(stem) = tag.strip_suffix(BUCKET) else { return vec![(tag, prefix)] };
        BUCKETS.chars().map(|bucket| (format!("{stem}{bucket}"), prefix.clone())).collect()
    }
}

/// Returns pagers over the records of the `included` classes, in ascending order of their keys, as a backup's format demands.
pub fn backed_up<'a>(store: &'a dyn Store, elections: &BTreeSet<ElectionId>, included: &[Backup]) -> Vec<Pager<'a>> {
    let is_included = |kind: &RecordKind| included.contains(&kind.backup());
    let mut page_lens = BTreeMap::new();
    for kind in RecordKind::ALL.iter().copied().filter(is_included) {
        // Reading a whole tag takes fewer requests, and shows up any record there that this program does not know.
        let is_whole = RecordKind::ALL.iter().filter(|other| other.tag() == kind.tag()).all(is_included);
        let sections: Vec<_> = if kind.tag().contains(ELECTION) {
            elections.iter().flat_map(|election| kind.sections(&[election])).collect()
        } else {
            kind.sections(&[])
        };
        for (tag, prefix) in sections {
            let prefix = if is_whole { String::new() } else { prefix };
            let page_len = page_lens.entry((tag, prefix)).or_insert(usize::MAX);
            *page_len = kind.page_len().min(*page_len);
        }
    }
    page_lens.into_iter().map(|((tag, prefix), len)| Pager::new(store, tag, prefix).with_page_len(len)).collect()
}

/// Carries out one step of an election's erasure, and returns the number of deleted records.
pub async fn erase(store: &dyn Store, election: ElectionId, step: Erasure) -> Result<u64, StoreError> {
    let id = election.to_string();
    let names_it = |key: &StoreKey, value: &[u8]| key.path().contains(&id) || String::from_utf8_lossy(value).contains(&id);
    let mut deleted = 0;
    for kind in RecordKind::ALL {
        if kind.erasure() != step {
            continue;
        }
        if kind.row().tag.contains(ELECTION) || kind.row().path.contains(ELECTION) {
            deleted += kind.delete_all(store, &[&election]).await?;
            continue;
        }
        for (tag, prefix) in kind.sections(&[]) {
            deleted += delete_where(store, &tag, &prefix, names_it).await?;
        }
    }
    Ok(deleted)
}
