//! Periodic backups, made by the gateway that runs the scheduler.
//!
//! The files in the folder and the clock determine whether a regular one is due. In a network, an extra one follows each announcement
//! and the changes to an announced roll, and a gateway makes one when it comes on duty during an election.
//!
//! A store that has lost data is not backed up. That and any other failure is logged, added to the metrics, reported to the
//! administrators as a trouble, and retried. It never stops the gateway.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tracing::{info, warn};
use voting_cluster::clock::Doubt;
use voting_cluster::{private, shutdown};
use voting_core::codec::Canonical as _;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_backup::expected::{Earlier, Expected};
use voting_gateway_backup::file::Reader;
use voting_gateway_backup::report::Report;
use voting_gateway_backup::{Holdings, blocking, create_if, erased};
use voting_gateway_base::troubles::{Trouble, shared};

use super::announced::{QUICK_INTERVAL, await_news, publish, running_elections};
use super::folder::{Checker, Dated, Listing, backups_in, delete_all, name_of};
use super::marks::Marks;
use super::{BackupError, Metadata, Source, Summary};
use crate::state::GatewayState;

/// Files are named after their second.
const LEAST_GAP: Duration = Duration::from_secs(1);
/// The least time from a backup to one that is made for a changed roll, so that a busy help desk causes few.
const CHANGES_GAP: Duration = Duration::from_mins(2);
/// Time from a first failure to the next attempt; it doubles with each further failure.
const RETRY_FIRST: Duration = Duration::from_secs(60);
/// Longest time to the next attempt: a disk that has room again is noticed within the hour.
const RETRY_MAX: Duration = Duration::from_secs(3_600);
/// Time for an erasure to delete everything, counted from its record on the ledger. Earlier backups may hold some of the data.
const ERASURE_TAKES: Duration = Duration::from_secs(60);
/// How long a backup with erased data may stay, however many are to be kept: a month is the usual deadline for deleting on request.
const ERASED_DATA_STAYS: Duration = Duration::from_hours(30 * 24);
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
    /// How the store looked at the last attempt. A restore or an announcement need not wait for the next.
    tried: Option<Marks>,
    /// Whether the store was found to have lost data. Only a new backup shows that it is whole again.
    has_lost_data: bool,
    checker: Checker,
    /// The time of the newest backup in the folder.
    newest: Option<Timestamp>,
    made: Option<Made>,
}

/// The last backup that this schedule has made.
#[derive(Debug)]
struct Made {
    path: PathBuf,
    /// How the store looked just before it.
    marks: Marks,
    saved: BTreeSet<ElectionId>,
}

/// The newest intact backup in the folder.
struct LastGood {
    at: Timestamp,
    path: PathBuf,
    holdings: Arc<Holdings>,
    /// If not, a newer one is damaged.
    is_newest: bool,
}

/// Makes backups of the store until `stop` becomes true.
pub async fn run(state: GatewayState, plan: Plan, stop: watch::Receiver<bool>) {
    Schedule::new(plan).run(state, stop).await;
}

impl Schedule {
    /// Creates a schedule for backups of the store.
    #[must_use]
    pub const fn new(plan: Plan) -> Self {
        Self {
            plan,
            server: None,
            failures: 0,
            not_before: Duration::ZERO,
            tried: None,
            has_lost_data: false,
            checker: Checker::new(),
            newest: None,
            made: None,
        }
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
                let running = running_elections(&state);
                self.run_if_due(&state).await;
                if self.failures == 0 && running.iter().any(|election| self.is_new(*election)) {
                    tokio::time::sleep(QUICK_INTERVAL).await;
                } else {
                    await_news(&state, &running).await;
                }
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

    /// Makes a backup if one is due, then deletes the surplus ones. Returns `None` if none was due.
    pub async fn run_if_due(&mut self, state: &GatewayState) -> Option<Result<Summary, BackupError>> {
        let backend = state.backend();
        // Backups are named and deleted by their dates, so they wait for a doubt that ends within minutes.
        if matches!(state.ledgers.doubt(), Some(Doubt::Restarted | Doubt::Jumped)) {
            return None;
        }
        let expected = Expected::of(&state.ledgers, state.rolls.keyring());
        let marks = Marks::read(backend.store.as_ref(), &expected, backend.clock.now()).await;
        let has_changed = marks.as_ref().is_ok_and(|marks| self.tried.as_ref() != Some(marks));
        let may_try = has_changed || backend.clock.monotonic() >= self.not_before;
        let done = if may_try { self.attempt(state, &expected, marks).await } else { None };
        // A whole server has no other gateway to tell, and a write to its full disk would break its store.
        if self.server.is_none() {
            share_troubles(state).await;
            let mut report = Report::new(&state.config.name, &expected);
            report.newest = self.newest;
            report.is_stalled = self.failures > 0;
            report.saved = self.made.as_ref().map(|made| made.saved.clone()).unwrap_or_default();
            publish(state, &report).await;
        }
        done
    }

    async fn attempt(
        &mut self,
        state: &GatewayState,
        expected: &Expected,
        marks: Result<Marks, StoreError>,
    ) -> Option<Result<Summary, BackupError>> {
        let clock = &state.backend().clock;
        self.tried = marks.as_ref().ok().cloned();
        let done = self.make_if_due(state, expected, marks).await;
        match &done {
            // It was too soon after the newest backup to find out.
            Ok(None) if self.has_lost_data => self.not_before = Duration::ZERO,
            Ok(made) => {
                if let Some(made) = made {
                    info!(accounts = made.accounts, voters = made.voters, bytes = made.bytes, "a backup was made");
                }
                state.troubles.set(Trouble::Backup, None);
                self.failures = 0;
                self.not_before = Duration::ZERO;
                self.has_lost_data = false;
            }
            Err(error) => {
                let wait = retry_after(self.failures);
                warn!(%error, "no backup was made; it will be tried again in {} s", wait.as_secs());
                metrics::counter!("backup_failures_total").increment(1);
                if let BackupError::DataLost { remedy, .. } = error {
                    self.has_lost_data = true;
                    self.report(state, Trouble::Backup, "Backups have stopped", &format!("{error}. To resume them, {remedy}"));
                } else {
                    self.report(state, Trouble::Backup, "The backup failed", error);
                }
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

    async fn make_if_due(
        &mut self,
        state: &GatewayState,
        expected: &Expected,
        marks: Result<Marks, StoreError>,
    ) -> Result<Option<Summary>, BackupError> {
        let now = state.backend().clock.now();
        let genesis = state.backend().genesis.digest();
        let folder = self.plan.folder.clone();
        let Listing { present, unreadable } = blocking(&self.plan.folder, move || {
            private::create_folder(&folder).and_then(|()| backups_in(&folder, genesis)).map_err(BackupError::file(&folder))
        })
        .await?;
        let last_good = self.last_good(&present, now).await;
        let newest = last_good.as_ref().filter(|good| good.is_newest);
        self.set_newest(newest.map(|newest| newest.at));
        // Names sort by time.
        self.made.take_if(|made| newest.is_none_or(|newest| newest.path < made.path));

        let erasures = state.ledgers.chains().snapshot().states().flat_map(erased::times).collect::<Vec<_>>();
        let ends: Vec<_> = erasures.iter().map(|at| at.saturating_add(ERASURE_TAKES)).collect();
        let surely = state.ledgers.earliest_now().min(now);
        let overdue: Vec<_> = ends.iter().copied().filter(|end| surely.since(*end) >= ERASED_DATA_STAYS).collect();
        self.delete_erased(state, &present, &unreadable, self.newest, &overdue).await;

        let predates_erasure = |at: Timestamp| ends.iter().any(|end| at < *end && now.since(*end) >= LEAST_GAP);
        let current = newest.filter(|newest| now.since(newest.at) < self.plan.every && !predates_erasure(newest.at));
        let marks = match (marks, current) {
            (Ok(marks), Some(current)) if !self.is_extra_due(current, expected, &marks, now) => return Ok(None),
            // A store that is away for a moment has not made any backup fail yet.
            (Err(_), Some(_)) if self.failures == 0 => return Ok(None),
            (marks, _) => marks?,
        };

        let path = self.plan.folder.join(name_of(genesis, now));
        let earlier = last_good.as_ref().map(|good| Earlier { path: &good.path, at: good.at, holdings: &good.holdings });
        let check = |held: &Holdings| expected.without_erased(&state.ledgers).check(held, earlier, marks.restored_at, now);
        let summary = match &self.server {
            Some(source) => source.moment().await?.write_if(&path, false, check).await?.store,
            None => back_up_store(state, now, &path, check).await?,
        };
        let holdings = self.checker.read_back(&path).await?;
        self.made = Some(Made { path: path.clone(), marks, saved: expected.saved_in(&holdings) });
        self.set_newest(Some(now));
        // While the date is in doubt, or the store has gone back in time, the older backups may be the way back.
        if state.ledgers.doubt().is_none()
            && !state.troubles.current().contains_key(&Trouble::Outdated)
            && let Err(error) = self.checker.prune(present, (now, path), self.plan.keep, self.plan.every).await
        {
            warn!(%error, "old backups were not deleted");
        }
        Ok(Some(summary))
    }

    /// Ignores future dates, which come from a wrong clock, and a server's older backups that lack its ledger.
    async fn last_good(&mut self, present: &[Dated], now: Timestamp) -> Option<LastGood> {
        let mut is_newest = true;
        for (at, path) in present.iter().rev() {
            if *at > now || (self.server.is_some() && !Reader::open(path).is_ok_and(|reader| reader.extent().is_some())) {
                continue;
            }
            match self.checker.holdings(path).await {
                Ok(holdings) => return Some(LastGood { at: *at, path: path.clone(), holdings, is_newest }),
                Err(error) => warn!(%error, "a backup cannot be used, so a new one is due"),
            }
            is_newest = false;
        }
        None
    }

    /// Whether to make a backup before the next regular one. If the store seems to have lost data, the attempt finds out.
    fn is_extra_due(&self, newest: &LastGood, expected: &Expected, marks: &Marks, now: Timestamp) -> bool {
        let age = now.since(newest.at);
        let has_lost_secrets = expected.has_secrets() && newest.holdings.has_secrets() && !marks.has_secrets;
        if self.has_lost_data || has_lost_secrets || expected.running().any(|election| self.is_new(election)) {
            return age >= LEAST_GAP;
        }
        let Some(made) = self.made.as_ref().filter(|_| self.server.is_none()) else { return false };
        let has_changed = marks.rolls.iter().any(|(election, roll)| made.marks.rolls.get(election) != Some(roll));
        has_changed && age >= CHANGES_GAP
    }

    /// Whether an announcement still awaits its backup. A whole server makes none, because it loses ledger and keys together.
    fn is_new(&self, election: ElectionId) -> bool {
        self.server.is_none() && self.made.as_ref().is_none_or(|made| !made.marks.rolls.contains_key(&election))
    }

    /// Also sets the gauge for alerts: `time() - max(backup_last_success_timestamp_seconds)` over all gateways.
    #[allow(clippy::cast_precision_loss, reason = "milliseconds of this age fit")]
    fn set_newest(&mut self, newest: Option<Timestamp>) {
        self.newest = newest;
        if let Some(at) = newest {
            metrics::gauge!("backup_last_success_timestamp_seconds").set(at.as_millis() as f64 / 1_000.0);
        }
    }

    /// Deletes the backups from before the `overdue` erasures, and reports any that stay. They go only once there is a newer one.
    async fn delete_erased(
        &self,
        state: &GatewayState,
        present: &[Dated],
        unreadable: &[Dated],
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

async fn back_up_store(
    state: &GatewayState,
    now: Timestamp,
    to: &Path,
    check: impl FnOnce(&Holdings) -> Result<(), BackupError> + Send,
) -> Result<Summary, BackupError> {
    let backend = state.backend();
    let snapshot = state.ledgers.chains().snapshot();
    let network = backend.genesis.network.clone();
    let genesis = backend.genesis.digest();
    let metadata = Metadata { network, genesis, created_at: now, height: Some(backend.replica.state().height()) };
    let elections: Vec<_> = snapshot.elections().map(|election| election.id()).collect();
    create_if(backend.store.as_ref(), &metadata, elections, to, false, check).await
}

fn retry_after(failures: u32) -> Duration {
    RETRY_FIRST.saturating_mul(2u32.saturating_pow(failures)).min(RETRY_MAX)
}

#[cfg(test)]
#[path = "schedule_tests.rs"]
mod tests;
