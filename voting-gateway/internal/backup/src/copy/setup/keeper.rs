//! Runs the copier for the stored place, and replaces it when an administrator chooses another.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use async_trait::async_trait;
use tokio::sync::{Mutex, watch};
use tokio::task::JoinHandle;
use voting_api::codes::Code;
use voting_api::full::{self, CopySetupState, Fields};
use voting_api::{CopySetupSource, NewCopySetup};
use voting_cluster::deploy::{Overrides, PortableSettings};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Ledgers;

use super::control::CopyControl;
use super::record::Record;
use super::trial::{self, invalid};
use crate::Source;
use crate::copy::home::note_place;
use crate::copy::memory::Consent;
use crate::copy::status::Progress;
use crate::copy::{Copier, CopyError, CopyMonitor, CopyPlan, Place, RecoveryKey};

/// The error of a copy that is set up, and that no copier runs for.
const STOPPED: &str = "copying has stopped, as it does after a restore from a backup file; save it again under Settings → Backup";

/// The settings that a server was started with. They travel with its copy.
#[derive(Debug, Clone)]
pub struct SettingsFile {
    pub path: PathBuf,
    pub overrides: Overrides,
}

#[derive(Default)]
enum Duty {
    #[default]
    Idle,
    Copying {
        stop: watch::Sender<bool>,
        task: JoinHandle<Result<(), CopyError>>,
        place: Arc<dyn Place>,
    },
    /// The server is stopping, or must because of this fork.
    Ended(Option<CopyError>),
}

impl Duty {
    /// Lets a running copier write its last piece.
    async fn finish(&mut self) {
        *self = match std::mem::take(self) {
            Self::Copying { stop, task, .. } => {
                stop.send_replace(true);
                task.await.ok().and_then(Result::err).map_or(Self::Idle, |fork| Self::Ended(Some(fork)))
            }
            other => other,
        };
    }
}

/// The keeper of a server whose configuration names no copy.
pub struct Keeper {
    source: Source,
    ledgers: Arc<Ledgers>,
    data: PathBuf,
    file: SettingsFile,
    /// Locked for the whole of a change.
    duty: Mutex<Duty>,
    is_copying: AtomicBool,
}

impl Keeper {
    /// Goes on with the stored copy, if there is one. Call it before the server takes requests.
    ///
    /// # Errors
    /// An error that [is a fork](CopyError::is_fork).
    pub async fn start(source: Source, ledgers: Arc<Ledgers>, data: PathBuf, file: SettingsFile) -> Result<Self, CopyError> {
        let mut keeper = Self { source, ledgers, data, file, duty: Mutex::default(), is_copying: AtomicBool::new(false) };
        *keeper.duty.get_mut() = keeper.resume().await?;
        Ok(keeper)
    }

    async fn record(&self) -> Result<Option<Record>, Problem> {
        Ok(Record::load(self.source.backend.store.as_ref(), &self.source.backend.pseudonym_secret).await?)
    }

    async fn save(&self, record: &Record) -> Result<(), Problem> {
        Ok(record.save(self.source.backend.store.as_ref(), &self.source.backend.pseudonym_secret).await?)
    }

    fn plan(&self, setup: &NewCopySetup, wait: bool, key: RecoveryKey) -> Result<CopyPlan, Problem> {
        let settings = PortableSettings::collect(&self.file.path, &self.file.overrides).map_err(invalid)?;
        let address = Some(trial::settings_of(&setup.place)).filter(|address| address.bucket().is_none());
        Ok(CopyPlan { settings: Some(settings), wait, address, ..CopyPlan::new(&self.data, trial::open(setup, &key)?, key) })
    }

    fn stored_plan(&self, setup: &NewCopySetup, record: &Record) -> Result<Option<CopyPlan>, Problem> {
        let key = RecoveryKey::load(&self.data).map_err(Problem::internal)?.filter(|key| key.folder() == record.shown_key);
        key.map(|key| self.plan(setup, record.wait, key)).transpose()
    }

    /// Starts the copier of the stored place. If it cannot be used, the server runs without, and calls its copy failing: only there
    /// can it be mended.
    async fn resume(&self) -> Result<Duty, CopyError> {
        let warn = |problem: Problem| tracing::warn!(?problem, "the stored set-up of the copy cannot be used");
        let (record, mut stopped) = (self.record().await.map_err(warn).ok().flatten(), None);
        if let Some(record @ Record { setup: Some(setup), .. }) = &record {
            if let Ok(Some(plan)) = self.stored_plan(setup, record).map_err(warn) {
                return Ok(self.run(Copier::start(self.source.clone(), plan).await?));
            }
            tracing::warn!(place = setup.place.to, "{STOPPED}");
            let progress = Progress { write_error: Some(STOPPED.to_owned()), ..Progress::default() };
            stopped = Some(CopyMonitor::new(&setup.place.to, record.wait, progress));
        }
        note_place(&self.source, &self.data, None, None).await?;
        self.is_copying.store(false, Ordering::Relaxed);
        self.ledgers.set_copy(stopped.map(|monitor| Arc::new(monitor) as _));
        Ok(Duty::Idle)
    }

    fn run(&self, copier: Copier) -> Duty {
        self.is_copying.store(true, Ordering::Relaxed);
        self.ledgers.set_copy(Some(Arc::new(copier.monitor())));
        let (stop, stopping) = watch::channel(false);
        Duty::Copying { stop, place: copier.place(), task: tokio::spawn(copier.run(stopping)) }
    }

    /// Returns the recovery key, unless an administrator has been given it before.
    async fn set(&self, mut setup: NewCopySetup, wait: Option<bool>) -> Result<Option<String>, Problem> {
        let mut duty = self.duty.lock().await;
        let record = self.record().await?;
        let wait = wait.unwrap_or_else(|| record.as_ref().is_some_and(|record| record.wait));
        if let Some(stored) = record.as_ref().and_then(|record| record.setup.as_ref()) {
            trial::keep_secret_of(stored, &mut setup);
        }
        let setup = trial::checked(setup, &self.data)?;
        let (key, _) = RecoveryKey::load_or_generate(&self.data).map_err(Problem::internal)?;
        let plan = self.plan(&setup, wait, key.clone())?;
        trial::try_out(plan.place.as_ref()).await?;
        let is_new = record.is_none_or(|record| record.shown_key != key.folder());
        let former = Self::pause(&mut duty).await?;
        let started = async {
            let copier = Copier::start_with(self.source.clone(), plan, Consent::BeginAnew).await.map_err(invalid)?;
            self.save(&Record { setup: Some(setup), shown_key: key.folder(), wait }).await?;
            copier.note_place(former.as_deref()).await.map_err(Problem::internal).map(|()| copier)
        };
        match started.await {
            Ok(copier) => *duty = self.run(copier),
            Err(problem) => {
                *duty = self.resume().await.unwrap_or_else(|error| Duty::Ended(Some(error)));
                return Err(problem);
            }
        }
        Ok(is_new.then(|| key.to_string()))
    }

    async fn remove(&self) -> Result<(), Problem> {
        let mut duty = self.duty.lock().await;
        let Some(record) = self.record().await? else { return Ok(()) };
        self.save(&Record { setup: None, wait: false, ..record }).await?;
        let former = Self::pause(&mut duty).await?;
        // Before any ballot is confirmed without the copy.
        let noted = note_place(&self.source, &self.data, None, former.as_deref()).await;
        self.is_copying.store(false, Ordering::Relaxed);
        self.ledgers.set_copy(None);
        noted.map_err(Problem::internal)
    }

    /// Returns the place that was copied to.
    async fn pause(duty: &mut Duty) -> Result<Option<Arc<dyn Place>>, Problem> {
        let former = if let Duty::Copying { place, .. } = duty { Some(Arc::clone(place)) } else { None };
        duty.finish().await;
        if matches!(duty, Duty::Idle) { Ok(former) } else { Err(Problem::new(Code::CopySetupFixed, "the server is stopping")) }
    }
}

#[async_trait]
impl CopyControl for Keeper {
    async fn state(&self) -> Result<CopySetupState, Problem> {
        let (place, wait) = self.record().await?.and_then(|record| Some((record.setup?.place, record.wait))).unzip();
        let source = if self.is_copying.load(Ordering::Relaxed) { CopySetupSource::Stored } else { CopySetupSource::Nowhere };
        let is_on_same_disk = place.as_ref().is_some_and(|place| trial::is_on_disk_of(place, &self.data));
        let state = Fields::<CopySetupState> { source, place, is_on_same_disk, wait, recovery_key: None };
        Ok(state.build())
    }

    async fn change(self: Arc<Self>, setup: Option<full::NewCopySetup>) -> Result<CopySetupState, Problem> {
        let changing = tokio::spawn(async move {
            let recovery_key = match setup {
                Some(setup) => {
                    let wait = setup.wait;
                    self.set(setup.into(), wait).await?
                }
                None => self.remove().await.map(|()| None)?,
            };
            let mut state = self.state().await?;
            state.recovery_key = recovery_key;
            Ok(state)
        });
        changing.await.map_err(Problem::internal)?
    }

    fn has_failed(&self) -> bool {
        self.duty.try_lock().is_ok_and(|duty| match &*duty {
            Duty::Idle => false,
            Duty::Copying { task, .. } => task.is_finished(),
            Duty::Ended(fork) => fork.is_some(),
        })
    }

    async fn stop(&self) -> Option<CopyError> {
        let mut duty = self.duty.lock().await;
        duty.finish().await;
        if let Duty::Ended(fork) = std::mem::replace(&mut *duty, Duty::Ended(None)) { fork } else { None }
    }
}
