//! Runs the copier for the stored place, and replaces it when an administrator chooses another.

use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::{Mutex, watch};
use tokio::task::JoinHandle;
use voting_api::{CopySetupSource, CopySetupState, NewCopySetup};
use voting_cluster::deploy::{Overrides, PortableSettings};

use super::control::CopyControl;
use super::record::Record;
use super::trial::{self, invalid};
use crate::backup::Source;
use crate::backup::copy::copier::note_place;
use crate::backup::copy::{Copier, CopyError, CopyPlan, Place, RecoveryKey};
use crate::codes::Code;
use crate::ledger::Ledgers;
use crate::problem::Problem;

/// The settings that a server was started with. They travel with its copy.
#[derive(Debug, Clone)]
pub(crate) struct SettingsFile {
    pub(crate) path: PathBuf,
    pub(crate) overrides: Overrides,
}

#[derive(Default)]
enum Duty {
    #[default]
    Idle,
    Copying {
        stop: watch::Sender<bool>,
        task: JoinHandle<Result<(), CopyError>>,
    },
    /// The server is stopping, or must because of this fork.
    Ended(Option<CopyError>),
}

impl Duty {
    /// Lets a running copier write its last piece.
    async fn finish(&mut self) {
        *self = match std::mem::take(self) {
            Self::Copying { stop, task } => {
                stop.send_replace(true);
                task.await.ok().and_then(Result::err).map_or(Self::Idle, |fork| Self::Ended(Some(fork)))
            }
            other => other,
        };
    }
}

/// The keeper of a server whose configuration names no copy.
pub(crate) struct Keeper {
    source: Source,
    ledgers: Arc<Ledgers>,
    data: PathBuf,
    file: SettingsFile,
    /// Locked for the whole of a change.
    duty: Mutex<Duty>,
}

impl Keeper {
    /// Goes on with the stored copy, if there is one. Call it before the server takes requests.
    ///
    /// # Errors
    /// An error that [is a fork](CopyError::is_fork).
    pub(crate) async fn start(source: Source, ledgers: Arc<Ledgers>, data: PathBuf, file: SettingsFile) -> Result<Self, CopyError> {
        let mut keeper = Self { source, ledgers, data, file, duty: Mutex::default() };
        *keeper.duty.get_mut() = keeper.resume().await?;
        Ok(keeper)
    }

    async fn record(&self) -> Result<Option<Record>, Problem> {
        Ok(Record::load(self.source.backend.store.as_ref(), &self.source.backend.pseudonym_secret).await?)
    }

    async fn save(&self, record: &Record) -> Result<(), Problem> {
        Ok(record.save(self.source.backend.store.as_ref(), &self.source.backend.pseudonym_secret).await?)
    }

    fn plan(&self, place: Arc<dyn Place>, key: RecoveryKey) -> Result<CopyPlan, Problem> {
        let settings = PortableSettings::collect(&self.file.path, &self.file.overrides).map_err(invalid)?;
        Ok(CopyPlan { settings: Some(settings), ..CopyPlan::new(&self.data, place, key) })
    }

    async fn stored_plan(&self) -> Result<Option<CopyPlan>, Problem> {
        let Some(Record { setup: Some(setup), shown_key }) = self.record().await? else { return Ok(None) };
        let key = RecoveryKey::load(&self.data).map_err(Problem::internal)?.filter(|key| key.folder() == shown_key);
        key.map(|key| self.plan(trial::open(&setup, &key)?, key)).transpose()
    }

    /// Starts the copier of the stored place. If it cannot be used, the server runs without: only there can it be mended.
    async fn resume(&self) -> Result<Duty, CopyError> {
        self.ledgers.set_copy(None);
        match self.stored_plan().await {
            Ok(Some(plan)) => return Ok(self.run(Copier::start(self.source.clone(), plan).await?)),
            Ok(None) => {}
            Err(problem) => tracing::warn!(?problem, "the stored set-up of the copy cannot be used"),
        }
        note_place(&self.source, &self.data, None).await?;
        Ok(Duty::Idle)
    }

    fn run(&self, copier: Copier) -> Duty {
        self.ledgers.set_copy(Some(copier.monitor()));
        let (stop, stopping) = watch::channel(false);
        Duty::Copying { stop, task: tokio::spawn(copier.run(stopping)) }
    }

    /// Returns the recovery key, unless an administrator has been given it before.
    async fn set(&self, setup: NewCopySetup) -> Result<Option<String>, Problem> {
        let mut duty = self.duty.lock().await;
        let setup = trial::checked(setup, &self.data)?;
        let (key, _) = RecoveryKey::load_or_generate(&self.data).map_err(Problem::internal)?;
        let place = trial::open(&setup, &key)?;
        trial::try_out(place.as_ref()).await?;
        let plan = self.plan(place, key.clone())?;
        let is_new = self.record().await?.is_none_or(|record| record.shown_key != key.folder());
        Self::pause(&mut duty).await?;
        let started = async {
            let copier = Copier::start(self.source.clone(), plan).await.map_err(invalid)?;
            self.save(&Record { setup: Some(setup), shown_key: key.folder() }).await.map(|()| copier)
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
        self.save(&Record { setup: None, ..record }).await?;
        Self::pause(&mut duty).await?;
        self.ledgers.set_copy(None);
        note_place(&self.source, &self.data, None).await.map_err(Problem::internal)
    }

    async fn pause(duty: &mut Duty) -> Result<(), Problem> {
        duty.finish().await;
        if matches!(duty, Duty::Idle) { Ok(()) } else { Err(Problem::new(Code::CopySetupFixed, "the server is stopping")) }
    }
}

#[async_trait]
impl CopyControl for Keeper {
    async fn state(&self) -> Result<CopySetupState, Problem> {
        let place = self.record().await?.and_then(|record| record.setup).map(|setup| setup.place);
        let source = if self.ledgers.copy_report().is_some() { CopySetupSource::Stored } else { CopySetupSource::Nowhere };
        let is_on_same_disk = place.as_ref().is_some_and(|place| trial::is_on_disk_of(place, &self.data));
        Ok(CopySetupState { source, place, is_on_same_disk, recovery_key: None })
    }

    async fn change(self: Arc<Self>, setup: Option<NewCopySetup>) -> Result<CopySetupState, Problem> {
        let changing = tokio::spawn(async move {
            let recovery_key = match setup {
                Some(setup) => self.set(setup).await?,
                None => self.remove().await.map(|()| None)?,
            };
            Ok(CopySetupState { recovery_key, ..self.state().await? })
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
