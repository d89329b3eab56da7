//! The service that publishes the progress and the response of jobs.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinHandle;
use voting_api::codes::Code;
use voting_api::{Job, JobResponse};
use voting_core::seams::store::MAX_VALUE_BYTES;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};

use super::activity::Activity;
use crate::problem::Problem;
use crate::secrets::random_bytes;
use crate::store::{from_json, to_json};

/// Jobs of one gateway at a time. Nobody waits on a connection for them, so nothing else bounds their number.
const MAX_JOBS: usize = 16;
/// How often a job's progress is written to the store.
const PUBLISH_INTERVAL: Duration = Duration::from_millis(500);
/// A job is forgotten this long after its end, or after its gateway's. Its response may name members.
const RECORD_TTL: Duration = Duration::from_secs(120);
/// Attempts to store a response, which outlast the failover of a Redis node.
const MAX_ATTEMPTS: usize = 30;
/// Random bytes in an id.
const ID_BYTES: usize = 16;

/// The requests that go on in the background.
pub struct Jobs {
    store: Arc<dyn Store>,
    slots: Arc<Semaphore>,
}

/// The stored state of a job.
#[derive(Serialize, Deserialize)]
struct Record {
    /// The id of the account that may see it.
    owner: String,
    steps: (u64, u64),
    /// The response's status, and the number of values that hold its body.
    ended: Option<(u16, usize)>,
}

/// Writes the state of one job.
struct Publisher {
    store: Arc<dyn Store>,
    id: String,
    owner: String,
    activity: Arc<Activity>,
}

impl Jobs {
    pub fn new(store: Arc<dyn Store>) -> Self {
        Self { store, slots: Arc::new(Semaphore::new(MAX_JOBS)) }
    }

    /// Reserves room for a job, if there is any.
    pub fn slot(&self) -> Option<OwnedSemaphorePermit> {
        Arc::clone(&self.slots).try_acquire_owned().ok()
    }

    /// Makes a job of a running request, which ends with a status and a body.
    pub async fn adopt(&self, owner: String, activity: Arc<Activity>, work: JoinHandle<(u16, Vec<u8>)>) -> Result<Job, Problem> {
        let id = HEXLOWER.encode(&random_bytes::<ID_BYTES>().map_err(Problem::internal)?);
        let (done, of) = activity.steps();
        let publisher = Publisher { store: Arc::clone(&self.store), id: id.clone(), owner, activity };
        // The work goes on, and this is the code that says so.
        publisher.publish(None).await.map_err(|_| Code::Timeout)?;
        tokio::spawn(publisher.accompany(work));
        Ok(Job { id, done, of, response: None })
    }

    /// Returns a job that this account has started.
    pub async fn find(&self, id: &str, account: &str) -> Result<Job, Problem> {
        if id.len() != 2 * ID_BYTES || !id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(Code::UnknownJob.into());
        }
        let found = self.store.get(&key(id, None)?).await?.ok_or(Code::UnknownJob)?;
        let Record { owner, steps: (done, of), ended } = from_json(&found.value)?;
        if owner != account {
            return Err(Code::UnknownJob.into());
        }
        let mut job = Job { id: id.to_owned(), done, of, response: None };
        if let Some((status, parts)) = ended {
            let mut body = Vec::new();
            for part in 0..parts {
                body.extend(self.store.get(&key(id, Some(part))?).await?.ok_or(Code::UnknownJob)?.value);
            }
            job.response = Some(JobResponse { status, body: String::from_utf8(body).map_err(Problem::internal)? });
        }
        Ok(job)
    }
}

impl Publisher {
    /// Publishes the progress of `work`, and then its response.
    async fn accompany(self, mut work: JoinHandle<(u16, Vec<u8>)>) {
        let ended = loop {
            match tokio::time::timeout(PUBLISH_INTERVAL, &mut work).await {
                Ok(ended) => break ended,
                Err(_) => drop(self.publish(None).await), // the next one makes up for a failure
            }
        };
        let Ok((status, body)) = ended else { return };
        for _ in 0..MAX_ATTEMPTS {
            if self.publish_response(status, &body).await.is_ok() {
                return;
            }
            tokio::time::sleep(PUBLISH_INTERVAL).await;
        }
    }

    async fn publish_response(&self, status: u16, body: &[u8]) -> Result<(), StoreError> {
        for (part, bytes) in body.chunks(MAX_VALUE_BYTES).enumerate() {
            self.store.put(key(&self.id, Some(part))?, bytes.to_vec(), Condition::Any, Some(RECORD_TTL)).await?;
        }
        self.publish(Some((status, body.len().div_ceil(MAX_VALUE_BYTES)))).await
    }

    async fn publish(&self, ended: Option<(u16, usize)>) -> Result<(), StoreError> {
        let record = Record { owner: self.owner.clone(), steps: self.activity.steps(), ended };
        self.store.put(key(&self.id, None)?, to_json(&record)?, Condition::Any, Some(RECORD_TTL)).await
    }
}

/// Returns the key of a job's record, or of a part of its response.
fn key(id: &str, part: Option<usize>) -> Result<StoreKey, StoreError> {
    StoreKey::new(format!("job:{id}"), KeyClass::Ephemeral, part.map_or_else(|| "state".to_owned(), |part| format!("part:{part}")))
}
