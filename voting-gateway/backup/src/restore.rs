//! Restores a backup. By default it writes only missing values, and it never deletes any that are in use.
//!
//! The file is read twice: first to verify it, then to write. Each write is an atomic, conditional batch, so gateways can keep
//! running, and repeating an interrupted restore completes it.

use std::path::Path;

use futures_util::future::BoxFuture;
use futures_util::future::try_join_all;
use serde::Serialize;
use voting_cluster::clock::SystemClock;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Clock as _, Condition, Op, Store, StoreError, StoreKey, Versioned};
use voting_core::time::Timestamp;
use voting_gateway_partner::guard::storage as guard;

use super::erased::Erased;
use super::file::Reader;
use super::records::Scope;
use super::{BackupError, Metadata, RecordKind, Summary, blocking, classify, verify};
use crate::accounts::restore_identities;
use crate::mail::backup as mail;
use crate::members::storage as members;
use crate::store::{BUCKETS, was_written};
use crate::{erasure, roll};

/// Values in one write: few enough that a server is busy with it for a few milliseconds only.
const VALUES_PER_WRITE: usize = 200;
/// Bytes in one write, the last value excepted.
const BYTES_PER_WRITE: usize = 1024 * 1024;
/// Attempts to write a batch that conflicts with other writers.
const MAX_ATTEMPTS: u32 = 20;

/// The options of a restore.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Options {
    /// Whether the backup's values replace different values in the store.
    pub overwrite: bool,
    /// Whether to report the changes without writing them.
    pub dry_run: bool,
}

/// The changes that a restore made, or that a dry run would make.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct RestoreSummary {
    /// Values that were absent and were written.
    pub restored: u64,
    /// Values that were there already, the same.
    pub present_same: u64,
    /// Values that were there with other content and were kept.
    pub present_other: u64,
    /// Values that were there with other content and were replaced.
    pub overwritten: u64,
    /// Buckets whose stored number of voters was corrected. Each roll has 16.
    pub counts_corrected: u64,
}

/// Verifies a backup, writes the missing values, and recomputes the rolls' totals. Idempotent. Of a whole server's
/// backup, it restores only the store; see [`Rebuild`](super::Rebuild).
///
/// It leaves out the personal data of the elections that the list beside the file, or the store's read models, know as erased.
///
/// # Errors
/// Before any write: the errors of [`verify`], or [`BackupError::OtherNetwork`]. Later: [`BackupError::Store`], after which
/// calling again resumes.
pub async fn restore(store: &dyn Store, path: &Path, genesis: Digest, options: Options) -> Result<RestoreSummary, BackupError> {
    restore_into(store, None, path, genesis, options).await
}

/// Like [`restore`], for a store whose `data` folder may list further erasures.
pub(super) async fn restore_into(
    store: &dyn Store,
    data: Option<&Path>,
    path: &Path,
    genesis: Digest,
    options: Options,
) -> Result<RestoreSummary, BackupError> {
    let file = path.to_owned();
    let checked = blocking(path, move || verify(&file)).await?;
    let Summary { network, genesis: found, created_at, height, .. } = checked.clone();
    check_network(path, &Metadata { network, genesis: found, created_at, height }, genesis)?;
    restore_verified(store, path, &checked, options, Scope::Store, Erased::listed_for(path, data, genesis)?).await
}

/// Refuses the backup of another network.
pub(super) fn check_network(path: &Path, backup: &Metadata, expected: Digest) -> Result<(), BackupError> {
    if backup.genesis == expected {
        return Ok(());
    }
    Err(BackupError::OtherNetwork { path: path.to_owned(), network: backup.network.clone(), found: backup.genesis, expected })
}

/// Restores a file whose verification gave `checked`.
pub(super) fn restore_verified<'a>(
    store: &'a dyn Store,
    path: &'a Path,
    checked: &'a Summary,
    options: Options,
    scope: Scope,
    mut erased: Erased,
) -> BoxFuture<'a, Result<RestoreSummary, BackupError>> {
    Box::pin(async move {
        // Verification left the file in the page cache, so this needs no blocking thread.
        let mut reader = Reader::open(path)?;
        if !options.dry_run {
            erasure::note_restore(store, SystemClock::new().now()).await?;
        }
        let made = checked.created_at;
        let mut restorer = Restorer { store, options, made, done: RestoreSummary::default(), group: Vec::new(), roll: None };
        let (kept_list, mut has_members) = (if options.overwrite { None } else { members::version(store).await? }, false);
        let mut has_guarded = false;
        while let Some((key, value)) = reader.next()? {
            if erased.covers(store, &key).await? {
                continue;
            }
            if key.tag() == members::TAG {
                has_members = true;
                // The member list is restored whole or not at all.
                if kept_list.as_deref().zip(members::version_of_part(key.path())).is_some_and(|(kept, version)| kept != version) {
                    continue;
                }
            }
            if scope != Scope::Server && key.tag() == guard::TAG {
                if !std::mem::replace(&mut has_guarded, true) && !options.dry_run {
                    guard::note_restore(store, SystemClock::new().now()).await?;
                }
                if classify(key.tag(), key.path()) == Some(RecordKind::GuardRestore) {
                    continue;
                }
            }
            // Beside a newer ledger, a change that was pending long ago would be carried out a second time.
            if scope == Scope::Server || classify(key.tag(), key.path()) != Some(RecordKind::RollChange) {
                restorer.take(key, value).await?;
            }
        }
        restorer.write().await?;
        restorer.enter(None).await?;
        if has_members && !options.dry_run {
            members::tidy(store).await?;
        }
        if reader.summary() != Some(checked) {
            return Err(reader.changed());
        }
        Ok(restorer.done)
    })
}

/// The roll that is being restored.
struct Roll {
    election: ElectionId,
    /// Voters of each bucket that a dry run would have written.
    missing: [u64; 16],
}

struct Restorer<'a> {
    store: &'a dyn Store,
    options: Options,
    /// When the backup was made.
    made: Timestamp,
    done: RestoreSummary,
    /// Values of one tag that are written together.
    group: Vec<(StoreKey, Versioned)>,
    roll: Option<Roll>,
}

impl Restorer<'_> {
    async fn take(&mut self, key: StoreKey, mut value: Versioned) -> Result<(), BackupError> {
        let bytes: usize = self.group.iter().map(|(_, value)| value.value.len()).sum();
        let is_full = self.group.len() >= VALUES_PER_WRITE || bytes >= BYTES_PER_WRITE;
        if is_full || self.group.first().is_some_and(|(first, _)| first.tag() != key.tag()) {
            self.write().await?;
        }
        let kind = classify(key.tag(), key.path());
        if kind == Some(RecordKind::Mailing) {
            value.value = mail::mailing(&value.value, self.made)?;
        }
        let roll = match kind {
            Some(kind @ (RecordKind::Voter | RecordKind::Letters)) => kind.election_in(key.tag(), key.path()),
            _ => None,
        };
        if self.roll.as_ref().map(|roll| roll.election) != roll {
            self.write().await?;
            self.enter(roll).await?;
        }
        self.group.push((key, value));
        // Letter marks get their own batch, so that they do not add to the number of voters.
        if kind == Some(RecordKind::Letters) { self.write().await } else { Ok(()) }
    }

    /// Finishes the current roll and starts the next one.
    async fn enter(&mut self, election: Option<ElectionId>) -> Result<(), BackupError> {
        if self.roll.as_ref().map(|roll| roll.election) == election {
            return Ok(());
        }
        if let Some(Roll { election, missing }) = self.roll.take() {
            for (bucket, missing) in BUCKETS.chars().zip(missing) {
                self.done.counts_corrected += u64::from(self.recount(election, bucket, missing).await?);
            }
        }
        if let Some(election) = election {
            if !self.options.dry_run {
                roll::register(self.store, election).await?;
            }
            self.roll = Some(Roll { election, missing: [0; 16] });
        }
        Ok(())
    }

    async fn recount(&self, election: ElectionId, bucket: char, missing: u64) -> Result<bool, StoreError> {
        if self.options.dry_run {
            roll::miscounted(self.store, election, bucket, missing).await
        } else {
            roll::recount(self.store, election, bucket).await
        }
    }

    /// Writes the group as one batch, and retries on conflict.
    async fn write(&mut self) -> Result<(), BackupError> {
        let group = std::mem::take(&mut self.group);
        let Some((first, _)) = group.first() else { return Ok(()) };
        if !self.options.dry_run && classify(first.tag(), first.path()) == Some(RecordKind::Account) {
            try_join_all(group.iter().map(|(_, account)| restore_identities(self.store, &account.value))).await?;
        }
        for _ in 0..MAX_ATTEMPTS {
            let present = try_join_all(group.iter().map(|(key, _)| self.store.get(key))).await?;
            let (ops, done) = decide(&group, &present, self.options.overwrite);
            let written = if ops.is_empty() || self.options.dry_run { Ok(()) } else { self.store.batch(ops).await };
            if was_written(written)? {
                self.note(first, done);
                return Ok(());
            }
        }
        Err(BackupError::Busy { key: first.clone(), attempts: MAX_ATTEMPTS })
    }

    fn note(&mut self, first: &StoreKey, done: RestoreSummary) {
        self.done.restored += done.restored;
        self.done.present_same += done.present_same;
        self.done.present_other += done.present_other;
        self.done.overwritten += done.overwritten;
        if first.path() == roll::LETTERS_PATH {
            return;
        }
        let bucket = first.tag().chars().last().and_then(|digit| BUCKETS.find(digit));
        let missing = self.roll.as_mut().zip(bucket).and_then(|(roll, bucket)| roll.missing.get_mut(bucket));
        if let Some(missing) = missing {
            *missing += done.restored;
        }
    }
}

/// Returns the writes that a group needs, given the store's current values.
fn decide(group: &[(StoreKey, Versioned)], present: &[Option<Versioned>], overwrite: bool) -> (Vec<Op>, RestoreSummary) {
    let (mut ops, mut done) = (Vec::new(), RestoreSummary::default());
    for ((key, wanted), present) in group.iter().zip(present) {
        let condition = match present {
            None => {
                done.restored += 1;
                Condition::Absent
            }
            Some(present) if present.value == wanted.value => {
                done.present_same += 1;
                continue;
            }
            Some(present) if overwrite => {
                done.overwritten += 1;
                Condition::Version(present.version)
            }
            Some(_) => {
                done.present_other += 1;
                continue;
            }
        };
        ops.push(Op::Put { key: key.clone(), value: wanted.value.clone(), condition, expires_in: None });
    }
    (ops, done)
}

#[cfg(test)]
#[path = "restore_tests.rs"]
mod tests;
