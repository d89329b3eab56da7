//! The files of scheduled backups: their names, which of them are intact, and which must make room.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use std::{fs, io};

use tracing::warn;
use voting_core::ids::Digest;
use voting_core::time::Timestamp;
use voting_gateway_backup::file::Reader;
use voting_gateway_backup::{Holdings, blocking};

use super::BackupError;

/// Digits of the genesis in a file's name: networks may share a folder.
const GENESIS_DIGITS: usize = 8;
const EXTENSION: &str = ".backup";
/// The newest backups, which stay however close together they are: the very last may have been made just after a mistake.
const RECENT: usize = 3;

/// A backup, and the time in its name.
pub(super) type Dated = (Timestamp, PathBuf);

/// The files in a folder that are named like this network's backups.
#[derive(Default)]
pub(super) struct Listing {
    /// The backups, oldest first.
    pub(super) present: Vec<Dated>,
    /// Files without a backup's header. They may be damaged backups or somebody else's, so they are never deleted.
    pub(super) unreadable: Vec<Dated>,
}

/// Checks backups. It reads an intact one again only if its size or time has changed.
#[derive(Debug)]
pub(super) struct Checker {
    intact: BTreeMap<PathBuf, FileState>,
    /// The contents of one file, usually the newest.
    last: Option<(PathBuf, Arc<Holdings>)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FileState {
    bytes: u64,
    modified: Option<SystemTime>,
}

/// What a file turns out to be that is named like our backups.
#[derive(Debug, PartialEq, Eq)]
enum Found {
    Ours,
    Unreadable,
    Other,
}

impl Checker {
    pub(super) const fn new() -> Self {
        Self { intact: BTreeMap::new(), last: None }
    }

    /// Returns what a backup holds, if it is intact.
    pub(super) async fn holdings(&mut self, path: &Path) -> Result<Arc<Holdings>, BackupError> {
        let known = self.last.take().filter(|(last, _)| last == path);
        if known.is_none() {
            self.intact.remove(path);
        }
        let holdings = match (self.check(path).await?, known) {
            (Some(read), _) => Arc::new(read),
            (None, Some((_, known))) => known,
            (None, None) => unreachable!("a file that is not known is read"),
        };
        self.last = Some((path.to_owned(), Arc::clone(&holdings)));
        Ok(holdings)
    }

    /// Checks a new backup. Older ones are deleted on the strength of it, so its header is not enough.
    pub(super) async fn read_back(&mut self, path: &Path) -> Result<Arc<Holdings>, BackupError> {
        let read = self.holdings(path).await;
        // Each attempt would otherwise leave another damaged file. One that merely cannot be read just now may be good.
        if read.as_ref().is_err_and(|error| !matches!(error, BackupError::File { .. })) {
            let _ = fs::remove_file(path);
        }
        read
    }

    /// Deletes backups until `keep` intact ones are left, and never the one just `made`.
    pub(super) async fn prune(
        &mut self,
        mut older: Vec<Dated>,
        made: Dated,
        keep: usize,
        every: Duration,
    ) -> Result<(), BackupError> {
        older.retain(|(_, path)| *path != made.1);
        self.intact.retain(|path, _| *path == made.1 || older.iter().any(|(_, present)| present == path));
        if older.len() < keep {
            return Ok(());
        }
        let mut kept = Vec::new();
        let mut damaged = Vec::new();
        for backup in &older {
            match self.check(&backup.1).await {
                Ok(_) => kept.push(backup.clone()),
                Err(error) => {
                    warn!(%error, "a backup cannot be used, so it does not count as one of those to keep");
                    damaged.push(backup.clone());
                }
            }
        }
        let newest = made.1.clone();
        kept.push(made);
        let mut surplus = thin_out(&mut kept, keep, every);
        if kept.len() >= keep {
            let is_outdated = |backup: &Dated| kept.iter().all(|kept| backup < kept);
            surplus.extend(damaged.into_iter().filter(is_outdated).map(|(_, path)| path));
        }
        blocking(&newest, move || delete_all(&surplus)).await
    }

    /// Returns what a file holds, or `None` if it is unchanged since it was found intact.
    async fn check(&mut self, path: &Path) -> Result<Option<Holdings>, BackupError> {
        let known = self.intact.remove(path);
        let file = path.to_owned();
        let check = move || {
            let metadata = fs::metadata(&file).map_err(BackupError::file(&file))?;
            let found = FileState { bytes: metadata.len(), modified: metadata.modified().ok() };
            let read = if known == Some(found) { None } else { Some(Reader::open(&file)?.check_sum()?) };
            Ok((found, read))
        };
        let (found, read) = blocking(path, check).await?;
        self.intact.insert(path.to_owned(), found);
        Ok(read)
    }
}

/// Takes the surplus out of `kept`, which is oldest first. A backup goes first if another followed within the same interval, so that
/// one busy day does not displace two weeks.
fn thin_out(kept: &mut Vec<Dated>, keep: usize, every: Duration) -> Vec<PathBuf> {
    let interval_of = |(at, _): &Dated| u128::from(at.as_millis()) / every.max(Duration::from_millis(1)).as_millis();
    let mut surplus = Vec::new();
    while kept.len() > keep.max(1) {
        let mut pairs = kept.iter().zip(kept.iter().skip(1)).take(kept.len().saturating_sub(RECENT.min(keep / 2)));
        let followed = pairs.position(|(one, next)| interval_of(one) == interval_of(next));
        surplus.push(kept.remove(followed.unwrap_or(0)).1);
    }
    surplus
}

fn prefix_of(genesis: Digest) -> String {
    let digest = genesis.to_string();
    format!("voting-{}-", digest.get(..GENESIS_DIGITS).unwrap_or(&digest))
}

/// `voting-1a2b3c4d-20260501T080000Z.backup`: names sort by time.
pub(super) fn name_of(genesis: Digest, at: Timestamp) -> String {
    let seconds = Timestamp::from_millis(at.as_millis() / 1_000 * 1_000).unwrap_or(at);
    format!("{}{}{EXTENSION}", prefix_of(genesis), seconds.to_string().replace(['-', ':'], ""))
}

/// Parses the time in the file name of one of this network's backups.
fn time_of(genesis: Digest, name: &str) -> Option<Timestamp> {
    let text = name.strip_prefix(&prefix_of(genesis))?.strip_suffix(EXTENSION)?;
    let (date, time) = text.split_once('T')?;
    let date = format!("{}-{}-{}", date.get(..4)?, date.get(4..6)?, date.get(6..)?);
    let time = format!("{}:{}:{}", time.get(..2)?, time.get(2..4)?, time.get(4..)?);
    let at: Timestamp = format!("{date}T{time}").parse().ok()?;
    (name_of(genesis, at) == name).then_some(at)
}

pub(super) fn backups_in(folder: &Path, genesis: Digest) -> io::Result<Listing> {
    let mut listing = Listing::default();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let Some(at) = entry.file_name().to_str().and_then(|name| time_of(genesis, name)) else { continue };
        if !entry.file_type()?.is_file() {
            continue;
        }
        match judge(Reader::open(&entry.path()).map(|reader| reader.metadata().genesis), genesis) {
            Found::Ours => listing.present.push((at, entry.path())),
            Found::Unreadable => listing.unreadable.push((at, entry.path())),
            Found::Other => {}
        }
    }
    listing.present.sort();
    Ok(listing)
}

/// Judges a file by the genesis in its header.
fn judge(found: Result<Digest, BackupError>, genesis: Digest) -> Found {
    match found {
        Ok(found) if found == genesis => Found::Ours,
        // One that root has copied back must still expire, or it would keep erased data for ever.
        Err(BackupError::File { source, .. }) if source.kind() == io::ErrorKind::PermissionDenied => Found::Ours,
        Ok(_) | Err(BackupError::File { .. }) => Found::Other,
        Err(_) => Found::Unreadable,
    }
}

/// Deletes as many of the files as it can, and returns the last error.
pub(super) fn delete_all(paths: &[PathBuf]) -> Result<(), BackupError> {
    let mut outcome = Ok(());
    for path in paths {
        if let Err(error) = fs::remove_file(path)
            && error.kind() != io::ErrorKind::NotFound
        {
            outcome = Err(BackupError::file(path)(error));
        }
    }
    outcome
}

#[cfg(test)]
#[path = "folder_tests.rs"]
mod tests;
