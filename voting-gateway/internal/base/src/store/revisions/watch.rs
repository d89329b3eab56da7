//! The store as services see it: it raises revisions as they write, and tells which subjects are outdated.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use async_trait::async_trait;
use data_encoding::HEXLOWER;
use futures_util::future::try_join_all;
use parking_lot::Mutex;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey, Versioned};

use super::notebook::Notebook;
use super::revision::Revision;
use super::subject::Subject;
use crate::secrets::random_bytes;
use crate::store::{RecordKind, Stored, delete_where, to_json};

/// The notebook's place in a gateway's data folder.
pub const FOLDER: &str = "revisions";
/// Attempts at a batch. Each one that fails has lost to another writer, so somebody always makes progress.
const MAX_ATTEMPTS: u32 = 100;

pub struct Revisions {
    store: Arc<dyn Store>,
    /// The name under which this process counts its writes.
    writer: String,
    notebook: Notebook,
    /// The subjects that were outdated when they were last checked.
    suspects: Mutex<BTreeSet<Subject>>,
}

/// A subject's revision in the store.
struct Reading {
    revision: Revision,
    unchanged: Condition,
    is_outdated: bool,
}

impl Revisions {
    pub fn new(store: Arc<dyn Store>) -> Self {
        Self { store, writer: random_name(), notebook: Notebook::default(), suspects: Mutex::default() }
    }

    /// Reads the notebook in a gateway's data folder, and leaves it as it is.
    pub fn read_notebook(&self, data: &Path) {
        self.notebook.read(&data.join(FOLDER));
    }

    /// Reads the notebook in a gateway's data folder, and keeps it up to date from now on.
    pub fn keep_notebook(&self, data: &Path) {
        self.read_notebook(data);
        self.notebook.save_in(data.join(FOLDER));
    }

    /// Returns the subjects that this gateway has seen a write of.
    pub fn known(&self) -> Vec<Subject> {
        self.notebook.subjects()
    }

    /// Returns the subjects that were outdated when they were last checked. It does not ask the store.
    pub fn suspects(&self) -> BTreeSet<Subject> {
        self.suspects.lock().clone()
    }

    /// Whether one of [`Self::suspects`] is wanted.
    pub fn suspects_any(&self, is_wanted: impl Fn(&Subject) -> bool) -> bool {
        self.suspects.lock().iter().any(is_wanted)
    }

    /// Returns those of the subjects of which the store has lost a write.
    pub async fn outdated(&self, subjects: &[Subject]) -> Result<Vec<Subject>, StoreError> {
        let readings = try_join_all(subjects.iter().map(|subject| self.read(*subject))).await?;
        let mut outdated = Vec::new();
        let mut seen = Vec::new();
        for (subject, reading) in subjects.iter().zip(readings) {
            if reading.is_outdated {
                outdated.push(*subject);
            }
            seen.push((*subject, reading.revision));
        }
        // This is how a gateway learns of the others' writes.
        self.notebook.note(&seen).await;
        Ok(outdated)
    }

    /// Tells the other gateways, through the store, of the losses that this one has found, and hears of theirs.
    pub async fn exchange(&self) -> Result<(), StoreError> {
        let reports: Vec<(Subject, Revision)> = RecordKind::MissingRevision.list(self.store.as_ref(), &[], |_| true).await?;
        self.notebook.note(&reports).await;
        let reported: BTreeMap<Subject, Revision> = reports.into_iter().collect();
        let mut subjects = self.suspects();
        subjects.extend(reported.keys());
        let subjects = Vec::from_iter(subjects);
        let outdated = self.outdated(&subjects).await?;
        for subject in subjects {
            let key = report_key(subject)?;
            let expected = self.notebook.get(&subject);
            let report = reported.get(&subject);
            if !outdated.contains(&subject) {
                if report.is_some() {
                    self.store.delete(key, Condition::Any).await?;
                }
            } else if report != Some(&expected) {
                self.store.put(key, to_json(&(subject, expected))?, Condition::Any, None).await?;
            }
        }
        Ok(())
    }

    /// Declares that a subject is right as the store has it now, because people have repaired or checked it.
    pub async fn adopt(&self, subject: Subject) -> Result<(), StoreError> {
        let mut expected = self.notebook.get(&subject);
        let repair = |stored: &mut Option<Revision>| {
            expected.merge(&stored.take().unwrap_or_default());
            Ok::<_, StoreError>(stored.insert(expected.after_repair(&self.writer)).clone())
        };
        let revision = Stored::at(self.store.as_ref(), subject.key()?).update(repair).await?;
        self.notebook.note(&[(subject, revision)]).await;
        self.suspects.lock().remove(&subject);
        Ok(())
    }

    /// Drops all that this gateway knows of an election whose records are erased.
    pub async fn forget(&self, election: ElectionId) -> Result<(), StoreError> {
        let id = election.to_string();
        let reports = RecordKind::MissingRevision;
        delete_where(self.store.as_ref(), reports.tag(), reports.prefix(), |key, _| key.path().contains(&id)).await?;
        self.notebook.forget(election).await;
        self.suspects.lock().retain(|subject| subject.election != Some(election));
        Ok(())
    }

    async fn read(&self, subject: Subject) -> Result<Reading, StoreError> {
        // The notebook comes first. Otherwise it could gain a write that was made after the store was read.
        let expected = self.notebook.get(&subject);
        let (revision, unchanged) = Stored::<Revision>::at(self.store.as_ref(), subject.key()?).read().await?;
        let revision = revision.unwrap_or_default();
        let is_outdated = !revision.covers(&expected);
        if is_outdated {
            self.suspects.lock().insert(subject);
        } else {
            self.suspects.lock().remove(&subject);
        }
        Ok(Reading { revision, unchanged, is_outdated })
    }

    /// Returns the subjects that an operation changes in a way that matters.
    async fn changed_by(&self, op: &Op) -> Result<Vec<Subject>, StoreError> {
        let mut subjects = Subject::of_record(op.key());
        if subjects.is_empty() {
            return Ok(subjects);
        }
        let (new, condition) = match op {
            Op::Put { value, condition, .. } => (Some(value.as_slice()), condition),
            Op::Delete { condition, .. } => (None, condition),
        };
        let old = if *condition == Condition::Absent { None } else { self.store.get(op.key()).await? };
        let old = old.as_ref().map(|found| found.value.as_slice());
        subjects.retain(|subject| subject.topic.is_changed_by(old, new));
        Ok(subjects)
    }

    /// Writes a batch together with the next revisions of its subjects.
    async fn write(&self, ops: &[Op], subjects: &BTreeSet<Subject>) -> Result<(), StoreError> {
        let mut attempts = 1;
        loop {
            let mut batch = ops.to_vec();
            let mut raised = Vec::new();
            for subject in subjects {
                let reading = self.read(*subject).await?;
                // Counting on under the same name would soon make up for the lost writes.
                let writer = if reading.is_outdated { random_name() } else { self.writer.clone() };
                let next = reading.revision.after_write(&writer);
                let value = to_json(&next)?;
                batch.push(Op::Put { key: subject.key()?, value, condition: reading.unchanged, expires_in: None });
                raised.push((*subject, next));
            }
            match self.store.batch(batch).await {
                Ok(()) => {
                    self.notebook.note(&raised).await;
                    return Ok(());
                }
                Err(StoreError::Conflict { key, .. }) if Subject::of_revision(&key).is_some() && attempts < MAX_ATTEMPTS => {
                    attempts += 1;
                }
                Err(error) => return Err(error),
            }
        }
    }
}

/// Writers that share a name would miss some losses, but raise no false alarm.
fn random_name() -> String {
    HEXLOWER.encode(&random_bytes::<6>().unwrap_or_default())
}

fn report_key(subject: Subject) -> Result<StoreKey, StoreError> {
    let key = subject.key()?;
    RecordKind::MissingRevision.key(&[&format!("{}:{}", key.tag(), key.path())])
}

#[async_trait]
impl Store for Revisions {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.store.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        let changed = try_join_all(ops.iter().map(|op| self.changed_by(op))).await?;
        let subjects: BTreeSet<Subject> = changed.into_iter().flatten().collect();
        if subjects.is_empty() { self.store.batch(ops).await } else { self.write(&ops, &subjects).await }
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        self.store.list(tag, class, prefix, after, limit).await
    }

    async fn snapshot(&self) -> Result<Option<Arc<dyn Store>>, StoreError> {
        self.store.snapshot().await
    }

    async fn purge(&self) -> Result<bool, StoreError> {
        self.store.purge().await
    }

    async fn close(&self) -> Result<(), StoreError> {
        self.store.close().await
    }
}
