//! Restores a backup. By default it writes only missing values, and it never deletes any that are in use. A voter or an account
//! that the store has removed since is not missing.
//!
//! The file is read twice: first to verify it, then to write. Each write is an atomic, conditional batch, so gateways can keep
//! running, and repeating an interrupted restore completes it.

mod review;
mod revisions;

use std::path::Path;

use futures_util::future::BoxFuture;
use futures_util::future::try_join_all;
use serde::Serialize;
use voting_api::OutdatedData;
use voting_cluster::clock::SystemClock;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Clock as _, Condition, Op, Store, StoreError, StoreKey, Versioned};
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::restore_identities;
use voting_gateway_base::store::revisions::Subject;
use voting_gateway_base::store::{BUCKETS, was_written};
use voting_gateway_elections::partner::{GUARD_TAG, note_guards_restore};
use voting_gateway_mailings::mail::backup as mail;
use voting_gateway_office::erasure;
use voting_gateway_rolls::members::storage as members;
use voting_gateway_rolls::roll;

use self::revisions::{Outcome, Subjects};
use super::erased::Erased;
use super::file::Reader;
use super::records::Scope;
use super::{BackupError, Metadata, RecordKind, Summary, blocking, classify, verify};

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
    /// Values that were there with other content and were kept, or that the store has removed since the backup.
    pub present_other: u64,
    /// Values that were there with other content and were replaced.
    pub overwritten: u64,
    /// Buckets whose stored number of voters was corrected. Each roll has 16.
    pub counts_corrected: u64,
}

impl RestoreSummary {
    const fn count(&mut self, outcome: Outcome) {
        match outcome {
            Outcome::Restored => self.restored += 1,
            Outcome::Same => self.present_same += 1,
            Outcome::Kept | Outcome::LeftOut => self.present_other += 1,
            Outcome::Overwritten => self.overwritten += 1,
        }
    }
}

/// What a restore has done, and what it could not bring back.
#[doc(hidden)] // for the command line
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct RestoreReport {
    pub summary: RestoreSummary,
    /// The number of records that stay away, because they were removed after the backup.
    pub left_out: u64,
    /// What is still older than the gateway has seen it. A dry run cannot tell.
    pub outdated: Vec<OutdatedData>,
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
    Ok(restore_reporting(store, None, path, genesis, options).await?.summary)
}

/// Like [`restore`], with a full report, for a store whose `data` folder may list further erasures.
pub(super) async fn restore_reporting(
    store: &dyn Store,
    data: Option<&Path>,
    path: &Path,
    genesis: Digest,
    options: Options,
) -> Result<RestoreReport, BackupError> {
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
) -> BoxFuture<'a, Result<RestoreReport, BackupError>> {
    Box::pin(async move {
        // Verification left the file in the page cache, so this needs no blocking thread.
        let mut reader = Reader::open(path)?;
        if !options.dry_run {
            erasure::note_restore(store, SystemClock::new().now()).await?;
        }
        let made = checked.created_at;
        let mut restorer = Restorer::new(store, options, made);
        let kept_list = if options.overwrite { None } else { members::version(store).await? };
        let mut has_members = false;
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
            if scope != Scope::Server && key.tag() == GUARD_TAG {
                if !std::mem::replace(&mut has_guarded, true) && !options.dry_run {
                    note_guards_restore(store, SystemClock::new().now()).await?;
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
        restorer.subjects.finish(store, options, &mut restorer.done).await?;
        Ok(RestoreReport { summary: restorer.done, left_out: restorer.left_out, outdated: Vec::new() })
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
    subjects: Subjects,
    left_out: u64,
}

impl<'a> Restorer<'a> {
    fn new(store: &'a dyn Store, options: Options, made: Timestamp) -> Self {
        let done = RestoreSummary::default();
        Self { store, options, made, done, group: Vec::new(), roll: None, subjects: Subjects::default(), left_out: 0 }
    }

    async fn take(&mut self, key: StoreKey, mut value: Versioned) -> Result<(), BackupError> {
        if let Some(subject) = Subject::of_revision(&key) {
            if !self.options.dry_run {
                relist(self.store, &key).await?;
            }
            return Ok(self.subjects.hold_back(self.store, subject, &value.value).await?);
        }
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
        Ok(())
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
            if !self.options.dry_run {
                roll::renew_stamp(self.store, election).await?;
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
        if !self.options.dry_run {
            try_join_all(group.iter().map(|(key, _)| relist(self.store, key))).await?;
        }
        for _ in 0..MAX_ATTEMPTS {
            let present = try_join_all(group.iter().map(|(key, _)| self.store.get(key))).await?;
            let mut ops = Vec::new();
            let mut outcomes = Vec::new();
            for ((key, wanted), present) in group.iter().zip(&present) {
                let outcome = self.decide(key, wanted, present.as_ref()).await?;
                if matches!(outcome, Outcome::Restored | Outcome::Overwritten) {
                    let condition = present.as_ref().map_or(Condition::Absent, |present| Condition::Version(present.version));
                    ops.push(Op::Put { key: key.clone(), value: wanted.value.clone(), condition, expires_in: None });
                }
                outcomes.push(outcome);
            }
            let written = if ops.is_empty() || self.options.dry_run { Ok(()) } else { self.store.batch(ops).await };
            if was_written(written)? {
                for (((key, wanted), present), outcome) in group.iter().zip(&present).zip(outcomes) {
                    self.subjects.note(key, &wanted.value, present.as_ref().map(|found| found.value.as_slice()), outcome);
                    self.note(key, outcome);
                }
                return Ok(());
            }
        }
        Err(BackupError::Busy { key: first.clone(), attempts: MAX_ATTEMPTS })
    }

    /// Decides what becomes of one of the backup's values, given the store's current one.
    async fn decide(&mut self, key: &StoreKey, wanted: &Versioned, present: Option<&Versioned>) -> Result<Outcome, StoreError> {
        let is_store_ahead = self.subjects.is_store_ahead(self.store, key).await?;
        Ok(match present {
            None if is_store_ahead && !self.options.overwrite => Outcome::LeftOut,
            None => Outcome::Restored,
            Some(present) if present.value == wanted.value => Outcome::Same,
            Some(_) if self.options.overwrite => Outcome::Overwritten,
            Some(_) => Outcome::Kept,
        })
    }

    fn note(&mut self, key: &StoreKey, outcome: Outcome) {
        self.done.count(outcome);
        self.left_out += u64::from(outcome == Outcome::LeftOut);
        if outcome != Outcome::Restored || key.path() == roll::LETTERS_PATH {
            return;
        }
        let bucket = key.tag().chars().last().and_then(|digit| BUCKETS.find(digit));
        let missing = self.roll.as_mut().zip(bucket).and_then(|(roll, bucket)| roll.missing.get_mut(bucket));
        if let Some(missing) = missing {
            *missing += 1;
        }
    }
}

/// Writes a record again if no listing shows it. Redis keeps each tag's index in a key of its own, which it may have evicted.
async fn relist(store: &dyn Store, key: &StoreKey) -> Result<(), StoreError> {
    let Some(found) = store.get(key).await? else { return Ok(()) };
    let listed = store.list(key.tag(), key.class(), key.path(), None, 1).await?;
    if listed.first().is_none_or(|(first, _)| first != key) {
        was_written(store.put(key.clone(), found.value, Condition::Version(found.version), None).await)?;
    }
    Ok(())
}

#[cfg(test)]
#[path = "restore_tests.rs"]
mod tests;
