//! Keeps the copy up to date, and makes sure that only one history of the ledger is ever written to it.
//!
//! ```text
//!  follow:  each second, or at once when a voter waits ─▶ extend the generation
//!  check:   each minute ─▶ has another server taken over? is a piece gone, an election erased, or a day over? ─▶ prepare a generation ─▶ follow
//! ```

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::{Notify, watch};
use tokio::time::{sleep, timeout};
use tracing::{info, warn};
use voting_cluster::deploy::PortableSettings;
use voting_cluster::{private, shutdown};
use voting_core::time::Timestamp;

use super::generation::{Generation, Sender};
use super::listing::{Listing, Pieces};
use super::piece::{End, PieceName, Setup};
use super::status::{Progress, Shared};
use super::{CopyError, CopyMonitor, Place, RecoveryKey};
use crate::backup::item::Extent;
use crate::backup::rebuild::{Origin, Restored};
use crate::backup::{BackupError, IDENTITY_FILE, Source, erased};
use crate::erasure::copies;

/// The time between two looks for changes, and before the first repetition of a failed write.
const FOLLOW_EVERY: Duration = Duration::from_secs(1);
/// The longest time between repetitions. With `wait`, voters are waiting for the next one.
const RETRY_MAX: Duration = Duration::from_secs(8);
/// How long a start waits to learn whether the server may run, and a stop for the last piece.
const PATIENCE: Duration = Duration::from_secs(10);
/// The file in which a server remembers how far its copy had got.
const PROGRESS_FILE: &str = "copied.json";

/// How a server is copied.
#[derive(Clone)]
#[non_exhaustive]
pub struct CopyPlan {
    /// The server's data folder.
    pub data: PathBuf,
    /// Where the copy goes.
    pub place: Arc<dyn Place>,
    /// The key that encrypts it.
    pub key: RecoveryKey,
    /// Whether ballots are confirmed only once they are in the copy. The default is `false`.
    pub wait: bool,
    /// The settings that a recovery brings back, if the server has a file of them.
    pub settings: Option<PortableSettings>,
    /// The time between checks of the place. The default is a minute.
    pub check_every: Duration,
    /// The time after which changes are replaced by a new generation. The default is a day.
    pub renew_after: Duration,
}

impl CopyPlan {
    /// Creates a plan with the defaults.
    #[must_use]
    pub fn new(data: &Path, place: Arc<dyn Place>, key: RecoveryKey) -> Self {
        let (check_every, renew_after) = (Duration::from_secs(60), Duration::from_secs(24 * 3_600));
        Self { data: data.to_owned(), place, key, wait: false, settings: None, check_every, renew_after }
    }
}

impl std::fmt::Debug for CopyPlan {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CopyPlan").field("place", &self.place.name()).field("wait", &self.wait).finish_non_exhaustive()
    }
}

/// What a copy was known to have. With it, a server that starts while the place is away still hands out the older receipts.
#[derive(Serialize, Deserialize)]
struct Remembered {
    /// The place, the key's folder in it, and the last restore. The rest holds only while these stay the same.
    about: (String, String, Option<Timestamp>),
    extent: Extent,
    complete_at: Option<Timestamp>,
}

/// Writes the continuous copy of a running server.
pub struct Copier {
    plan: CopyPlan,
    sender: Sender,
    restored: Option<Restored>,
    monitor: CopyMonitor,
    /// A generation to go on with, which the start or a check has prepared.
    prepared: Mutex<Option<Generation>>,
    /// The newest end that this process has written.
    newest: Mutex<Option<PieceName>>,
}

impl std::fmt::Debug for Copier {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Copier").field(&self.plan).finish()
    }
}

impl Copier {
    /// Compares the server with its copy. Call it before the server takes requests. A place that cannot be reached is no error:
    /// [`Copier::run`] keeps trying.
    ///
    /// # Errors
    /// An error that [is a fork](CopyError::is_fork), or [`CopyError::Server`].
    pub async fn start(source: Source, plan: CopyPlan) -> Result<Self, CopyError> {
        let path = plan.data.join(IDENTITY_FILE);
        let setup = Setup { identity: std::fs::read(&path).map_err(BackupError::file(&path))?, settings: plan.settings.clone() };
        let restored = Restored::read(&plan.data)?;
        let (pieces, restored_at) =
            (Pieces::new(Arc::clone(&plan.place), &plan.key), restored.as_ref().map(|restored| restored.at));
        let sender = Sender { source, pieces, setup, waits: plan.wait, restored_at };
        let (place, progress) = (plan.place.name().to_owned(), watch::Sender::new(recall(&plan, restored_at).unwrap_or_default()));
        let monitor = CopyMonitor(Arc::new(Shared { place, waits: plan.wait, progress, wanted: Notify::new() }));
        let copier = Self { plan, sender, restored, monitor, prepared: Mutex::default(), newest: Mutex::default() };
        match timeout(PATIENCE, copier.connect()).await {
            Ok(Ok(generation)) => *copier.prepared.lock() = Some(generation),
            Ok(Err(error)) if error.is_fork() => return Err(error),
            Ok(Err(error)) => copier.note_write(Some(&error)),
            Err(_) => {}
        }
        note_place(&copier.sender.source, &copier.plan.data, Some(&copier.plan)).await?;
        Ok(copier)
    }

    /// Returns a view for [`GatewayState::watch_copy`](crate::GatewayState::watch_copy).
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
        tokio::select! {
            followed = self.follow(stop) => followed,
            fork = self.check_regularly() => Err(fork),
            () = overdue => {
                warn!("the last changes did not reach the copy in time; they will after the next start");
                Ok(())
            }
        }
    }

    async fn follow(&self, mut stop: watch::Receiver<bool>) -> Result<(), CopyError> {
        let (mut generation, mut pause, mut is_last) = (None, FOLLOW_EVERY, false);
        loop {
            let written = self.write(&mut generation).await;
            self.note_write(written.as_ref().err());
            let is_sound = match written {
                Err(error) if error.is_fork() => return Err(error),
                written => written.is_ok(),
            };
            if is_last {
                if let Err(error) = self.note_newest().await {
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
        let known = self.prepared.lock().take().or(current.take());
        let generation = current.insert(match known {
            Some(generation) => generation,
            None => self.connect().await?,
        });
        let complete_at = generation.extend(&self.sender, true).await?;
        *self.newest.lock() = generation.last;
        self.monitor.0.progress.send_modify(|progress| {
            (progress.extent, progress.complete_at) = (generation.extent.clone(), Some(complete_at));
        });
        Ok(())
    }

    /// Finds the generation to go on with. A copy that is not whole, or is that of the server before a restore, gets a new one.
    async fn connect(&self) -> Result<Generation, CopyError> {
        let listing = self.sender.pieces.list().await?;
        let found = self.compare(&listing, None).await?;
        let whole = found.filter(|(name, _)| listing.ends().next() == Some(*name) && listing.path_to(*name).is_ok());
        let extent = whole.as_ref().map(|(_, extent)| extent.clone()).unwrap_or_default();
        self.monitor.0.progress.send_modify(|progress| progress.extent = extent);
        Ok(Generation::after(whole, &self.sender.source))
    }

    /// Compares this server with the newest readable end after `own`. Returns that end if this server can go on from it.
    async fn compare(&self, listing: &Listing, own: Option<PieceName>) -> Result<Option<(PieceName, Extent)>, CopyError> {
        for name in listing.ends().take_while(|name| Some(*name) > own) {
            let Ok(End { at, extent, restored_at, .. }) = self.sender.pieces.read_end(name).await? else { continue };
            if let Some(at) = restored_at.filter(|_| restored_at > self.sender.restored_at) {
                return Err(CopyError::Replaced { at });
            }
            if let Some(restored) = self.restored.as_ref().filter(|restored| Some(restored.at) > restored_at) {
                // The copy is that of the lost server. Restoring an older file instead was most likely a mistake.
                let is_better = restored.from == Origin::Backup && extent.exceeds(&restored.extent);
                return if is_better { Err(CopyError::Behind { at }) } else { Ok(None) };
            }
            let moment = self.sender.source.moment().await?;
            if !moment.has_blocks_of(&extent).await.map_err(BackupError::Ledger)? {
                return Err(CopyError::Behind { at });
            }
            return Ok(moment.has_audit_log_of(&extent).await?.then_some((name, extent)));
        }
        Ok(None)
    }

    /// Checks the place until it finds a fork.
    async fn check_regularly(&self) -> CopyError {
        let mut noted = None;
        loop {
            sleep(self.plan.check_every).await;
            let Some(newest) = *self.newest.lock() else { continue };
            let error = match self.check(newest, noted != Some(newest)).await {
                Err(error) if error.is_fork() => return error,
                checked => checked.err().map(|error| error.to_string()),
            };
            match &error {
                Some(error) => warn!(error, "the copy could not be checked"),
                None => noted = Some(newest),
            }
            self.monitor.0.progress.send_modify(|progress| progress.check_error = error);
        }
    }

    async fn check(&self, newest: PieceName, has_moved: bool) -> Result<(), CopyError> {
        let Sender { pieces, source, .. } = &self.sender;
        let listing = pieces.list().await?;
        self.compare(&listing, Some(PieceName { number: u64::MAX, ..newest })).await?;
        if has_moved {
            self.note_newest().await?;
        }
        let path = listing.path_to(newest).inspect_err(|damage| warn!(%damage, "the copy is being written again"));
        let age = source.backend.clock.now().since(PieceName { number: newest.generation, ..newest }.time());
        let has_changes = |path: &[PieceName]| path.iter().filter(|name| name.is_end).nth(1).is_some();
        // The server that this one replaced may have begun a generation before it noticed. A recovery would take that one.
        let is_overtaken = listing.ends().next().map(|end| end.generation) > self.newest.lock().map(|own| own.generation);
        let clean_from = self.end_of_last_erasure();
        let is_clean = |generation| clean_from.is_none_or(|from| PieceName { number: generation, ..newest }.time() >= from);
        if !is_overtaken && is_clean(newest.generation) && path.is_ok_and(|path| age < self.plan.renew_after || !has_changes(&path))
        {
            for name in listing.outdated(newest.generation, is_clean) {
                pieces.place.delete(&name.to_string()).await?;
            }
        } else if self.prepared.lock().is_none() {
            let mut next = Generation::after(None, source);
            next.extend(&self.sender, false).await?;
            *self.prepared.lock() = Some(next);
            self.monitor.0.wanted.notify_one();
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

    /// Notes how far the copy has got, both here and in the place.
    async fn note_newest(&self) -> Result<(), CopyError> {
        let Some(newest) = *self.newest.lock() else { return Ok(()) };
        let Progress { extent, complete_at, .. } = self.monitor.0.progress.borrow().clone();
        let (path, remembered) = (
            self.plan.data.join(PROGRESS_FILE),
            Remembered { about: about(&self.plan, self.sender.restored_at), extent, complete_at },
        );
        let written = serde_json::to_vec(&remembered).map_err(Into::into).and_then(|json| private::write(&path, &json));
        written.map_err(BackupError::file(&path))?;
        Ok(self.sender.pieces.set_latest(newest).await?)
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

/// Notes that the server with the data folder `data` copies by this plan from now on, or not at all.
pub(super) async fn note_place(source: &Source, data: &Path, plan: Option<&CopyPlan>) -> Result<(), BackupError> {
    let own_folder = |place: &str, folder: &str| format!("{}/{folder}", place.trim_end_matches('/'));
    let present = plan.map(|plan| own_folder(plan.place.name(), &plan.key.folder()));
    // A server that has only just been upgraded knows its last place from here.
    let before = remembered(data).map(|known| own_folder(&known.about.0, &known.about.1));
    let before = before.filter(|before| Some(before) != present.as_ref());
    let host = plan.and_then(|plan| plan.place.host()).map(|host| format!(" at {host}")).unwrap_or_default();
    let backend = &source.backend;
    Ok(copies::note(backend.store.as_ref(), present.map(|folder| folder + &host), before, backend.clock.now()).await?)
}

fn remembered(data: &Path) -> Option<Remembered> {
    serde_json::from_slice(&std::fs::read(data.join(PROGRESS_FILE)).ok()?).ok()
}

fn about(plan: &CopyPlan, restored_at: Option<Timestamp>) -> (String, String, Option<Timestamp>) {
    (plan.place.name().to_owned(), plan.key.folder(), restored_at)
}

fn recall(plan: &CopyPlan, restored_at: Option<Timestamp>) -> Option<Progress> {
    let known = remembered(&plan.data)?;
    let progress = Progress { extent: known.extent, complete_at: known.complete_at, ..Progress::default() };
    (known.about == about(plan, restored_at)).then_some(progress)
}
