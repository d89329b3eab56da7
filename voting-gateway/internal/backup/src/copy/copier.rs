//! Keeps the copy up to date, as its only owner.
//!
//! ```text
//!  follow:  each second, or at once when somebody waits ─▶ extend the generation ─▶ still the owner? ─▶ confirm
//!  check:   each minute ─▶ still the owner? ─▶ is a piece gone, an election erased, or a day over? ─▶ prepare a generation ─▶ follow
//! ```

use std::convert::Infallible;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use data_encoding::HEXLOWER;
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};
use tracing::{info, warn};
use voting_cluster::shutdown;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::random_bytes;

use super::custody::Custody;
use super::generation::{Generation, Sender};
use super::home::{DataFolder, Remembered, at_host, is_clone, location_of, note_place, note_stop};
use super::listing::Pieces;
use super::marks::Claim;
use super::memory::Consent;
use super::piece::{PieceName, Setup};
use super::tidying::{Chore, Survey};
use super::{CopyError, CopyMonitor, CopyPlan, Place};
use crate::rebuild::Restored;
use crate::{BackupError, IDENTITY_FILE, Source, erased};

/// The time between two looks for changes, and before the first repetition of a failed write.
const FOLLOW_EVERY: Duration = Duration::from_secs(1);
/// The longest time between repetitions. With `wait`, voters are waiting for the next one.
const RETRY_MAX: Duration = Duration::from_secs(8);
/// How long a start waits to learn whether the server may run, and a stop for the last piece.
const PATIENCE: Duration = Duration::from_secs(10);
/// The same for a recovered server, which does not run without the answer.
const LONG_PATIENCE: Duration = Duration::from_secs(120);
/// Providers charge most for listings, so only every so many checks has one, unless there is a reason.
const CHECKS_PER_LISTING: u64 = 15;

/// Writes the continuous copy of a running server.
pub struct Copier {
    plan: CopyPlan,
    sender: Sender,
    custody: Custody,
    monitor: CopyMonitor,
    /// A generation to go on with, which the start or a check has prepared.
    prepared: Mutex<Option<Generation>>,
    /// Whether the copy must be taken again, because it was found to have vanished.
    has_lost_hold: AtomicBool,
}

impl std::fmt::Debug for Copier {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Copier").field(&self.plan).finish()
    }
}

/// What one check of the place tells the next.
#[derive(Default)]
struct Rounds {
    count: u64,
    /// The end that the data folder knows of.
    remembered: Option<PieceName>,
    /// The generation and the erasure for which nothing is left to delete.
    tidied: Option<(u64, Option<Timestamp>)>,
    /// The generation that was last prepared.
    prepared: Option<u64>,
}

impl Copier {
    /// Takes the copy, if this server is the one that it belongs to. Call it before the server takes requests. A place that cannot be
    /// reached is no error: [`Copier::run`] keeps trying.
    ///
    /// # Errors
    /// An error that [is a fork](CopyError::is_fork), [`CopyError::Unchecked`], or [`CopyError::Server`].
    pub async fn start(source: Source, plan: CopyPlan) -> Result<Self, CopyError> {
        let copier = Self::start_with(source, plan, Consent::None).await?;
        copier.note_place(None).await?;
        Ok(copier)
    }

    pub(super) async fn start_with(source: Source, plan: CopyPlan, consent: Consent) -> Result<Self, CopyError> {
        if Consent::given_in(&plan.data) == Consent::None && is_clone(&plan.data)? {
            return Err(CopyError::Cloned);
        }
        let copier = Self::new(source, plan)?;
        let owes_proof = copier.custody.owes_proof()?;
        match timeout(if owes_proof { LONG_PATIENCE } else { PATIENCE }, copier.connect(consent)).await {
            Ok(Ok(generation)) => *copier.prepared.lock() = Some(generation),
            Ok(Err(error)) if error.is_fork() => return Err(error),
            Ok(Err(error)) if owes_proof => return Err(CopyError::Unchecked { reason: error.to_string() }),
            Ok(Err(error)) => copier.note_write(Some(&error)),
            Err(_) if owes_proof => return Err(CopyError::Unchecked { reason: "the place does not answer".to_owned() }),
            Err(_) => {}
        }
        Ok(copier)
    }

    fn new(source: Source, plan: CopyPlan) -> Result<Self, BackupError> {
        let path = plan.data.join(IDENTITY_FILE);
        let setup = Setup { identity: std::fs::read(&path).map_err(BackupError::file(&path))?, settings: plan.settings.clone() };
        let token = random_bytes::<16>().map_err(std::io::Error::other).map_err(BackupError::file(&plan.data))?;
        let (pieces, restored) = (Arc::new(Pieces::new(Arc::clone(&plan.place), &plan.key)), Restored::read(&plan.data)?);
        let restored_at = restored.as_ref().map(|restored| restored.at);
        let claim = Claim { token: HEXLOWER.encode(&token), at: source.backend.clock.now(), restored_at };
        let home = Arc::new(DataFolder { data: plan.data.clone(), source: source.clone(), at_host: at_host(&plan) });
        Ok(Self {
            custody: Custody::new(Arc::clone(&pieces), home, location_of(&plan), claim, restored),
            monitor: CopyMonitor::new(plan.place.name(), plan.wait, Remembered::recall(&plan, restored_at).unwrap_or_default()),
            sender: Sender { source, pieces, setup, waits: plan.wait, restored_at },
            plan,
            prepared: Mutex::default(),
            has_lost_hold: AtomicBool::new(false),
        })
    }

    /// Notes that the server copies to this place from now on, and no longer to `former`.
    pub(super) async fn note_place(&self, former: Option<&dyn Place>) -> Result<(), BackupError> {
        note_place(&self.sender.source, &self.plan.data, Some(&self.plan), former).await
    }

    pub(super) fn place(&self) -> Arc<dyn Place> {
        Arc::clone(&self.plan.place)
    }

    /// Returns a view for `GatewayState::watch_copy`.
    #[must_use]
    pub fn monitor(&self) -> CopyMonitor {
        self.monitor.clone()
    }

    /// Copies until `stop` becomes true, and then once more. Stop the gateway first, so that nothing comes after that.
    ///
    /// # Errors
    /// Only an error that [is a fork](CopyError::is_fork). The server must then stop.
    pub async fn run(self, stop: watch::Receiver<bool>) -> Result<(), CopyError> {
        let mut stopping = stop.clone();
        let overdue = async {
            shutdown::requested(&mut stopping).await;
            sleep(PATIENCE).await;
        };
        let ended = tokio::select! {
            followed = self.follow(stop) => followed,
            fork = self.check_regularly() => Err(fork),
            never = self.note_regularly() => match never {},
            () = overdue => {
                warn!("the last changes did not reach the copy in time; they will after the next start");
                Ok(())
            }
        };
        if let Err(error) = note_stop(&self.plan.data) {
            warn!(%error, "the stop could not be noted");
        }
        ended
    }

    async fn follow(&self, mut stop: watch::Receiver<bool>) -> Result<(), CopyError> {
        let (mut generation, mut pause, mut is_last) = (None, FOLLOW_EVERY, false);
        loop {
            let is_sound = match self.write(&mut generation).await {
                Err(error) if error.is_fork() => return Err(error),
                written => {
                    self.note_write(written.as_ref().err());
                    written.is_ok()
                }
            };
            if is_last {
                if let Err(error) = self.note_last().await {
                    warn!(%error, "the copy's newest piece could not be noted");
                }
                return Ok(());
            }
            pause = if is_sound { FOLLOW_EVERY } else { (pause * 2).min(RETRY_MAX) };
            tokio::select! {
                () = sleep(pause) => {}
                () = self.monitor.0.wanted.notified(), if is_sound => {}
                () = shutdown::requested(&mut stop) => is_last = true,
            }
        }
    }

    async fn write(&self, current: &mut Option<Generation>) -> Result<(), CopyError> {
        let requests = self.monitor.0.requests.load(Ordering::SeqCst);
        let known = self.prepared.lock().take().or(current.take());
        let generation = current.insert(match known.filter(|_| !self.has_lost_hold.load(Ordering::Relaxed)) {
            Some(generation) => generation,
            None => self.connect(Consent::None).await?,
        });
        let complete_at = generation.extend(&self.sender, true).await?;
        self.custody.fence.confirm(generation.last).await.inspect_err(|error| self.heed(error))?;
        self.monitor.0.progress.send_modify(|progress| {
            (progress.extent, progress.complete_at) = (generation.extent.clone(), Some(complete_at));
            progress.answered = requests;
        });
        Ok(())
    }

    fn heed(&self, error: &CopyError) {
        self.has_lost_hold.fetch_or(matches!(error, CopyError::Vanished { .. }), Ordering::Relaxed);
    }

    /// Takes the copy, and finds the generation to go on with.
    async fn connect(&self, consent: Consent) -> Result<Generation, CopyError> {
        let (Sender { source, .. }, data) = (&self.sender, &self.plan.data);
        let taken = self.custody.take(consent.max(Consent::given_in(data))).await;
        if taken.as_ref().err().is_none_or(CopyError::is_fork) {
            Consent::use_up(data);
        }
        let mut found = taken?;
        // An operator may have begun a new audit log.
        if let Some((_, extent)) = &found
            && !source.moment().await?.has_audit_log_of(extent).await?
        {
            found = None;
        }
        self.has_lost_hold.store(false, Ordering::Relaxed);
        let extent = found.as_ref().map(|(_, extent)| extent.clone()).unwrap_or_default();
        self.monitor.0.progress.send_modify(|progress| (progress.extent, progress.check_error) = (extent, None));
        Ok(Generation::after(found, source))
    }

    /// Keeps the place's note of the newest end up to date. Voters don't wait for it, and some providers allow only one write of an
    /// object per second.
    async fn note_regularly(&self) -> Infallible {
        let mut confirmed = self.custody.fence.watch_confirmed();
        loop {
            let newest = *confirmed.borrow_and_update();
            if let Some(newest) = newest
                && self.sender.pieces.note_newest(newest).await.is_err()
            {
                sleep(RETRY_MAX).await; // the next piece or check reports the cause
                continue;
            }
            sleep(newest.map_or(Duration::ZERO, |_| FOLLOW_EVERY)).await;
            let _ = confirmed.changed().await; // the sender lives in `self`
        }
    }

    /// Checks the place until it finds a fork.
    async fn check_regularly(&self) -> CopyError {
        let mut rounds = Rounds::default();
        loop {
            sleep(self.plan.check_every).await;
            let Some(newest) = self.custody.fence.confirmed().filter(|_| !self.has_lost_hold.load(Ordering::Relaxed)) else {
                continue;
            };
            let error = match self.check(newest, &mut rounds).await {
                Err(error) if error.is_fork() => return error,
                checked => checked.err().inspect(|error| self.heed(error)).map(|error| error.to_string()),
            };
            if let Some(error) = &error {
                warn!(error, "the copy could not be checked");
            }
            self.monitor.0.progress.send_modify(|progress| progress.check_error = error);
        }
    }

    async fn check(&self, newest: PieceName, rounds: &mut Rounds) -> Result<(), CopyError> {
        let (Sender { pieces, source, .. }, fence) = (&self.sender, &self.custody.fence);
        if rounds.remembered != Some(newest) {
            self.remember()?;
            rounds.remembered = Some(newest);
        }
        rounds.count += 1;
        let (now, clean_from) = (source.backend.clock.now(), self.end_of_last_erasure());
        let is_tidy = rounds.tidied == Some((newest.generation, clean_from)) && self.monitor.report(now).error.is_none();
        if is_tidy && !rounds.count.is_multiple_of(CHECKS_PER_LISTING) && Consent::given_in(&self.plan.data) == Consent::None {
            return fence.check_successor().await;
        }
        rounds.tidied = None;
        let listing = pieces.list().await?;
        // After the listing, so that nothing in it can be a successor's.
        fence.check().await?;
        Consent::use_up(&self.plan.data);
        match (Survey { now, newest, prepared: rounds.prepared, clean_from, renew_after: self.plan.renew_after }).chore(&listing) {
            Chore::Delete(outdated) => {
                for name in outdated {
                    pieces.place.delete(&name.to_string()).await?;
                }
                rounds.tidied = Some((newest.generation, clean_from));
            }
            Chore::Renew if self.prepared.lock().is_some() => {}
            Chore::Renew => {
                let mut next = Generation::after(None, source);
                next.extend(&self.sender, false).await?;
                rounds.prepared = next.last.map(|last| last.generation);
                *self.prepared.lock() = Some(next);
                self.monitor.0.wanted.notify_one();
            }
        }
        Ok(())
    }

    /// Returns the time from which generations hold no erased data. An erasure gets the time between two checks to finish.
    fn end_of_last_erasure(&self) -> Option<Timestamp> {
        let backend = &self.sender.source.backend;
        let mut states = vec![backend.replica.state()];
        states.extend(backend.network.added_chains().borrow().values().map(|chain| chain.replica.state()));
        let ends = states.iter().flat_map(erased::times).map(|at| at.saturating_add(self.plan.check_every));
        ends.filter(|end| *end <= backend.clock.now()).max()
    }

    fn remember(&self) -> Result<(), BackupError> {
        let progress = self.monitor.0.progress.borrow().clone();
        Remembered::write(&self.plan, self.sender.restored_at, progress)
    }

    /// Notes how far the copy has got, both here and in the place.
    async fn note_last(&self) -> Result<(), CopyError> {
        let Some(newest) = self.custody.fence.confirmed() else { return Ok(()) };
        self.remember()?;
        Ok(self.sender.pieces.note_newest(newest).await?)
    }

    /// Publishes the outcome of a write, and logs it if it differs from the last.
    fn note_write(&self, error: Option<&CopyError>) {
        let error = error.map(ToString::to_string);
        self.monitor.0.progress.send_if_modified(|progress| {
            match (&progress.write_error, &error) {
                (None, Some(error)) => warn!(error, "the copy cannot be written; the server keeps trying"),
                (Some(_), None) => info!("the copy is up to date again"),
                _ => {}
            }
            std::mem::replace(&mut progress.write_error, error) != progress.write_error
        });
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use voting_cluster::{Embedded, EmbeddedConfig};
    use voting_core::ids::ElectionId;
    use voting_core::seams::Condition;
    use voting_gateway_ledger::backend::Backend;
    use voting_gateway_ledger::ledger::copy_progress::CopyProgress as _;

    use super::*;
    use crate::copy::RecoveryKey;
    use crate::copy::folder::Folder;

    #[tokio::test]
    async fn only_a_round_that_begins_after_a_request_secures_the_store() {
        let (folder, place) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let (data, key) = (folder.path().join("data"), RecoveryKey::generate().unwrap());
        let config = EmbeddedConfig { data: Some(data.clone()), authorities: Some(1), ..EmbeddedConfig::default() };
        let network = Embedded::start(config).await.unwrap();
        let mut backend = Backend::of(&network);
        let place = Arc::new(Folder::new(place.path().to_str().unwrap(), &key.folder()));
        let copier = Copier::start(Source::attach(&mut backend), CopyPlan::new(&data, place, key)).await.unwrap();
        let (monitor, mut generation) = (copier.monitor(), None);

        let team = crate::RecordKind::Team.key(&[&ElectionId([1; 16])]).unwrap();
        let (written, secured) = futures_util::future::join(copier.write(&mut generation), async { Some(monitor.secured()) }).await;
        written.unwrap();
        let mut secured = secured.unwrap();
        assert!((&mut secured).now_or_never().is_none(), "that round had begun before");
        assert!(monitor.0.wanted.notified().now_or_never().is_some(), "the copier is woken, although voters do not wait");

        let before = copier.custody.fence.confirmed();
        backend.store.put(team, b"{}".to_vec(), Condition::Absent, None).await.unwrap();
        copier.write(&mut generation).await.unwrap();
        assert!(secured.now_or_never().is_some());
        assert!(copier.custody.fence.confirmed() > before, "the store's change is in a new piece");
        network.shutdown().await.unwrap();
    }
}
