//! Periodic backups, made by the gateway that runs the scheduler.
//!
//! The files in the folder and the clock determine whether one is due, so a restart or a new leader makes no extra backup. A
//! failure is logged, added to the metrics, reported to the administrators as a trouble, and retried. It never stops the gateway.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{fmt, fs, io};

use tokio::sync::watch;
use tracing::{info, warn};
use voting_cluster::clock::Doubt;
use voting_cluster::{private, shutdown};
use voting_core::codec::Canonical as _;
use voting_core::election::Phase;
use voting_core::ids::Digest;
use voting_core::time::Timestamp;

use super::file::Reader;
use super::{BackupError, Metadata, Source, Summary, blocking, create, erased};
use crate::elections::custody::server_in;
use crate::state::GatewayState;
use crate::troubles::{Trouble, shared};

/// How often to check whether a backup is due.
const POLL_INTERVAL: Duration = Duration::from_secs(30);
/// Time from a first failure to the next attempt; it doubles with each further failure.
const RETRY_FIRST: Duration = Duration::from_secs(60);
/// Longest time to the next attempt: a disk that has room again is noticed within the hour.
const RETRY_MAX: Duration = Duration::from_secs(3_600);
/// Digits of the genesis in a file's name: networks may share a folder.
const GENESIS_DIGITS: usize = 8;
/// Time for an erasure to delete everything, counted from its record on the ledger. Earlier backups may hold some of the data.
const ERASURE_TAKES: Duration = Duration::from_secs(60);
/// How long a backup with erased data may stay, however many are to be kept: a month is the usual deadline for deleting on request.
const ERASED_DATA_STAYS: Duration = Duration::from_hours(30 * 24);
const EXTENSION: &str = ".backup";
/// The troubles that a schedule reports.
const TROUBLES: [Trouble; 2] = [Trouble::Backup, Trouble::OldBackups];

/// The folder, interval and retention of periodic backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    /// The folder; made if it is missing.
    pub folder: PathBuf,
    /// Time from one backup to the next.
    pub every: Duration,
    /// How many to keep, at least 1.
    pub keep: usize,
}

/// A [`Plan`] being carried out.
#[derive(Debug)]
pub struct Schedule {
    plan: Plan,
    /// Without it, only the store is backed up.
    server: Option<Source>,
    failures: u32,
    /// Monotonic time of the next attempt after a failure.
    not_before: Duration,
    /// The last file that was found intact, so that it is not read again at every poll.
    intact: Option<FileState>,
}

#[derive(Debug, PartialEq, Eq)]
struct FileState {
    path: PathBuf,
    bytes: u64,
    modified: Option<SystemTime>,
}

/// Makes backups of the store until `stop` becomes true.
pub async fn run(state: GatewayState, plan: Plan, stop: watch::Receiver<bool>) {
    Schedule::new(plan).run(state, stop).await;
}

/// Whether an unfinished election with a secret or a key in the store was published since a backup, and at least a second ago. Files
/// are named after their second, so the next backup then has another name, and a time after the publication.
fn has_key_since(state: &GatewayState, since: Timestamp, now: Timestamp) -> bool {
    state.ledgers.chains().snapshot().elections().any(|election| {
        let published = election.acts().iter().find(|act| act.phase == Phase::Scheduled);
        !election.phase().is_finished()
            && (state.rolls.keyring().is_own(election.id()) || server_in(election.definition()).is_some())
            && published.is_some_and(|act| since <= act.timestamp && now.since(act.timestamp) >= Duration::from_secs(1))
    })
}

impl Schedule {
    /// Creates a schedule for backups of the store.
    #[must_use]
    pub const fn new(plan: Plan) -> Self {
        Self { plan, server: None, failures: 0, not_before: Duration::ZERO, intact: None }
    }

    /// Creates a schedule for backups of a whole server.
    #[must_use]
    pub fn of_server(plan: Plan, source: Source) -> Self {
        Self { server: Some(source), ..Self::new(plan) }
    }

    /// Makes backups, and lists the erased elections beside them, until `stop` becomes true.
    pub async fn run(self, state: GatewayState, stop: watch::Receiver<bool>) {
        let list = erased::keep_list(state.ledgers.clone(), self.plan.folder.clone(), stop.clone());
        tokio::join!(list, self.make_regularly(state, stop));
    }

    async fn make_regularly(mut self, state: GatewayState, mut stop: watch::Receiver<bool>) {
        loop {
            let step = async {
                self.run_if_due(&state).await;
                tokio::time::sleep(POLL_INTERVAL).await;
            };
            tokio::select! {
                () = step => {} // a cancelled backup leaves no file behind
                () = shutdown::requested(&mut stop) => break,
            }
        }
        // From now on, only the next gateway on duty knows how the backups are doing.
        for trouble in TROUBLES {
            state.troubles.set(trouble, None);
        }
    }

    /// Makes a backup if one is due, then deletes the oldest surplus ones. Returns `None` if none was due.
    pub async fn run_if_due(&mut self, state: &GatewayState) -> Option<Result<Summary, BackupError>> {
        let clock = &state.backend().clock;
        // Backups are named and deleted by their dates, so they wait for a doubt that ends within minutes.
        if matches!(state.ledgers.doubt(), Some(Doubt::Restarted | Doubt::Jumped)) {
            return None;
        }
        let done = if clock.monotonic() < self.not_before { None } else { self.attempt(state).await };
        // A whole server has no other gateway to tell, and a write to its full disk would break its store.
        if self.server.is_none() {
            share_troubles(state).await;
        }
        done
    }

    async fn attempt(&mut self, state: &GatewayState) -> Option<Result<Summary, BackupError>> {
        let clock = &state.backend().clock;
        let done = self.make_if_due(state, clock.now()).await;
        match &done {
            Ok(made) => {
                if let Some(made) = made {
                    info!(accounts = made.accounts, voters = made.voters, bytes = made.bytes, "a backup was made");
                }
                state.troubles.set(Trouble::Backup, None);
                self.failures = 0;
            }
            Err(error) => {
                let wait = retry_after(self.failures);
                warn!(%error, "no backup was made; it will be tried again in {} s", wait.as_secs());
                metrics::counter!("backup_failures_total").increment(1);
                self.report(state, Trouble::Backup, "The backup failed", error);
                self.failures = self.failures.saturating_add(1);
                self.not_before = clock.monotonic().saturating_add(wait);
            }
        }
        done.transpose()
    }

    /// In a network, the report names the gateway, so that the operator knows which machine to look at.
    fn report(&self, state: &GatewayState, trouble: Trouble, what: &str, cause: &dyn fmt::Display) {
        let place = if self.server.is_none() { format!(" on {}", state.config.name) } else { String::new() };
        state.troubles.set(trouble, Some(format!("{what}{place}: {cause}")));
    }

    async fn make_if_due(&mut self, state: &GatewayState, now: Timestamp) -> Result<Option<Summary>, BackupError> {
        let backend = state.backend();
        let (genesis, folder) = (backend.genesis.digest(), self.plan.folder.clone());
        let Listing { present, unreadable } = blocking(&self.plan.folder, move || {
            private::create_folder(&folder).and_then(|()| backups_in(&folder, genesis)).map_err(BackupError::file(&folder))
        })
        .await?;
        // Ignore future dates, which come from a wrong clock, and a server's older backups that lack its ledger.
        let is_enough = |path: &Path| self.server.is_none() || Reader::open(path).is_ok_and(|reader| reader.extent().is_some());
        let mut newest = None;
        if let Some((at, path)) = present.iter().rfind(|(at, path)| *at <= now && is_enough(path)) {
            match self.check_intact(path).await {
                Ok(()) => newest = Some(*at),
                Err(error) => warn!(%error, "the newest backup cannot be used, so a new one is due"),
            }
        }
        if let Some(newest) = newest {
            report_last_success(newest);
        }
        // A whole server loses ledger and keys together. But ledgers on other machines outlive the store, and then need their keys.
        let lacks_key = |newest| self.server.is_none() && has_key_since(state, newest, now);
        let erasures: Vec<_> = state.ledgers.chains().snapshot().states().flat_map(erased::times).collect();
        let ends = || erasures.iter().map(|at| at.saturating_add(ERASURE_TAKES));
        // Files are named after their second.
        let predates_erasure = |newest| ends().any(|end| newest < end && now.since(end) >= Duration::from_secs(1));
        let surely = state.ledgers.earliest_now().min(now);
        let overdue: Vec<_> = ends().filter(|end| surely.since(*end) >= ERASED_DATA_STAYS).collect();
        self.delete_erased(state, &present, &unreadable, newest, &overdue).await;
        if newest.is_some_and(|newest| now.since(newest) < self.plan.every && !lacks_key(newest) && !predates_erasure(newest)) {
            return Ok(None);
        }
        let path = self.plan.folder.join(name_of(genesis, now));
        let made = match &self.server {
            Some(source) => source.moment().await?.write(&path, false).await?.store,
            None => back_up_store(state, now, &path).await?,
        };
        if let Err(error) = self.check_intact(&path).await {
            // Each attempt would otherwise leave another damaged file. One that merely cannot be read just now may be good.
            if !matches!(error, BackupError::File { .. }) {
                let _ = fs::remove_file(&path);
            }
            return Err(error);
        }
        report_last_success(now);
        if state.ledgers.doubt().is_some() {
            return Ok(Some(made)); // the older backups may be the way back
        }
        let (folder, keep) = (self.plan.folder.clone(), self.plan.keep);
        let pruned = blocking(&self.plan.folder, move || prune(&folder, genesis, keep, &path));
        if let Err(error) = pruned.await {
            warn!(%error, "old backups were not deleted");
        }
        Ok(Some(made))
    }

    /// Older backups are deleted on the strength of this one, so its header is not enough.
    async fn check_intact(&mut self, path: &Path) -> Result<(), BackupError> {
        let known = self.intact.take();
        let path = path.to_owned();
        let check = move || {
            let metadata = fs::metadata(&path).map_err(BackupError::file(&path))?;
            let found = FileState { path, bytes: metadata.len(), modified: metadata.modified().ok() };
            if known.as_ref() != Some(&found) {
                Reader::open(&found.path)?.check_sum()?;
            }
            Ok(found)
        };
        self.intact = Some(blocking(&self.plan.folder, check).await?);
        Ok(())
    }

    /// Deletes the backups from before the `overdue` erasures, and reports any that stay. They go only once there is a newer one.
    async fn delete_erased(
        &self,
        state: &GatewayState,
        present: &[(Timestamp, PathBuf)],
        unreadable: &[(Timestamp, PathBuf)],
        newest: Option<Timestamp>,
        overdue: &[Timestamp],
    ) {
        const WHAT: &str = "Backups with erased data were not deleted";
        let mut expired = Vec::new();
        let mut is_one_kept = false;
        for (at, path) in present {
            if overdue.iter().any(|end| at < end && newest >= Some(*end)) {
                expired.push(path.clone());
            } else if overdue.iter().any(|end| at < end) {
                is_one_kept = true;
            }
        }
        if let Err(error) = blocking(&self.plan.folder, move || delete_all(&expired)).await {
            warn!(%error, "backups with erased data were not deleted");
            self.report(state, Trouble::OldBackups, WHAT, &error);
        } else if is_one_kept {
            self.report(state, Trouble::OldBackups, WHAT, &format!("there is no newer backup in {}", self.plan.folder.display()));
        } else if let Some((_, path)) = unreadable.iter().find(|(at, _)| overdue.iter().any(|end| at < end)) {
            let cause =
                format!("{} is named like a backup but cannot be read as one, so check it and delete it yourself", path.display());
            self.report(state, Trouble::OldBackups, WHAT, &cause);
        } else {
            state.troubles.set(Trouble::OldBackups, None);
        }
    }
}

/// Returns what the gateway on duty has reported. A failing store is only logged, so that it hides no other trouble.
pub(crate) async fn shared_troubles(state: &GatewayState) -> BTreeMap<Trouble, String> {
    shared::read(state.backend().store.as_ref()).await.unwrap_or_else(|error| {
        warn!(%error, "the report on the backups could not be read");
        BTreeMap::new()
    })
}

async fn share_troubles(state: &GatewayState) {
    let mut troubles = state.troubles.current();
    troubles.retain(|trouble, _| TROUBLES.contains(trouble));
    if let Err(error) = shared::write(state.backend().store.as_ref(), &troubles).await {
        warn!(%error, "the other gateways could not be told how the backups are doing");
    }
}

async fn back_up_store(state: &GatewayState, now: Timestamp, to: &Path) -> Result<Summary, BackupError> {
    let (backend, snapshot) = (state.backend(), state.ledgers.chains().snapshot());
    let (network, genesis) = (backend.genesis.network.clone(), backend.genesis.digest());
    let metadata = Metadata { network, genesis, created_at: now, height: Some(backend.replica.state().height()) };
    let elections: Vec<_> = snapshot.elections().map(|election| election.id()).collect();
    create(backend.store.as_ref(), &metadata, elections, to, false).await
}

/// Sets the gauge for alerts: `time() - max(backup_last_success_timestamp_seconds)` over all gateways.
#[allow(clippy::cast_precision_loss, reason = "milliseconds of this age fit")]
fn report_last_success(at: Timestamp) {
    metrics::gauge!("backup_last_success_timestamp_seconds").set(at.as_millis() as f64 / 1_000.0);
}

fn retry_after(failures: u32) -> Duration {
    RETRY_FIRST.saturating_mul(2u32.saturating_pow(failures)).min(RETRY_MAX)
}

fn prefix_of(genesis: Digest) -> String {
    let digest = genesis.to_string();
    format!("voting-{}-", digest.get(..GENESIS_DIGITS).unwrap_or(&digest))
}

/// `voting-1a2b3c4d-20260501T080000Z.backup`: names sort by time.
fn name_of(genesis: Digest, at: Timestamp) -> String {
    let seconds = Timestamp::from_millis(at.as_millis() / 1_000 * 1_000).unwrap_or(at);
    format!("{}{}{EXTENSION}", prefix_of(genesis), seconds.to_string().replace(['-', ':'], ""))
}

/// Parses the time in the file name of one of this network's backups.
fn time_of(genesis: Digest, name: &str) -> Option<Timestamp> {
    let text = name.strip_prefix(&prefix_of(genesis))?.strip_suffix(EXTENSION)?;
    let (date, time) = text.split_once('T')?;
    let (year, month, day) = (date.get(..4)?, date.get(4..6)?, date.get(6..)?);
    let (hour, minute, second) = (time.get(..2)?, time.get(2..4)?, time.get(4..)?);
    let at: Timestamp = format!("{year}-{month}-{day}T{hour}:{minute}:{second}").parse().ok()?;
    (name_of(genesis, at) == name).then_some(at)
}

/// The files in a folder that are named like this network's backups.
#[derive(Default)]
struct Listing {
    /// The backups, oldest first.
    present: Vec<(Timestamp, PathBuf)>,
    /// Files without a backup's header. They may be damaged backups or somebody else's, so they are never deleted.
    unreadable: Vec<(Timestamp, PathBuf)>,
}

fn backups_in(folder: &Path, genesis: Digest) -> io::Result<Listing> {
    let mut listing = Listing::default();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let Some(at) = entry.file_name().to_str().and_then(|name| time_of(genesis, name)) else { continue };
        if !entry.file_type()?.is_file() {
            continue;
        }
        let found = Reader::open(&entry.path()).map(|reader| reader.metadata().genesis);
        if found.as_ref().is_err_and(|error| !matches!(error, BackupError::File { .. })) {
            listing.unreadable.push((at, entry.path()));
        } else if is_ours(found, genesis) {
            listing.present.push((at, entry.path()));
        }
    }
    listing.present.sort();
    Ok(listing)
}

/// Judges a file that is named like our backups by the genesis in its header.
fn is_ours(found: Result<Digest, BackupError>, genesis: Digest) -> bool {
    match found {
        Ok(found) => found == genesis,
        // One that root has copied back must still expire, or it would keep erased data for ever.
        Err(BackupError::File { source, .. }) => source.kind() == io::ErrorKind::PermissionDenied,
        Err(_) => false,
    }
}

/// Deletes the backups that are older than the last `keep` intact ones, and never the one just made.
fn prune(folder: &Path, genesis: Digest, keep: usize, made: &Path) -> Result<(), BackupError> {
    let present = backups_in(folder, genesis).map_err(BackupError::file(folder))?.present;
    if present.len() <= keep {
        return Ok(());
    }
    let mut intact = 1;
    let mut surplus = Vec::new();
    for (_, path) in present.into_iter().rev().filter(|(_, path)| path != made) {
        if intact >= keep {
            surplus.push(path);
            continue;
        }
        match Reader::open(&path).and_then(Reader::check_sum) {
            Ok(()) => intact += 1,
            Err(error) => warn!(%error, "a backup cannot be used, so an older one is kept"),
        }
    }
    delete_all(&surplus)
}

/// Deletes as many of the files as it can, and returns the last error.
fn delete_all(paths: &[PathBuf]) -> Result<(), BackupError> {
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
#[path = "schedule_tests.rs"]
mod tests;
