//! The service that stores and serves files.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::BoxStream;
use futures_util::{StreamExt as _, TryStreamExt as _};
use sha2::{Digest as _, Sha256};
use tokio::sync::Semaphore;
use voting_api::codes::Code;
use voting_api::{FileKind, StoredFile};
use voting_core::election::{Charter, Phase};
use voting_core::entry::Topic;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Clock, Store};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::content;
use super::error::FileError;
use super::jpeg::Jpeg;
use super::named::{Named, named_by, named_in, named_in_topic};
use super::storage::{self, Listed, Record};
use crate::ledger::Ledgers;
use crate::ledger::visibility::is_visible;

/// All files together. They are in every backup and, with Redis, in memory. Simultaneous uploads can exceed it by their own size.
const MAX_TOTAL_BYTES: u64 = 1_000_000_000;
/// What a file counts as at least. This bounds their number, for every upload lists them all.
const MIN_COUNTED_BYTES: u32 = 50_000;
/// How long an upload is kept although no election needs it. An organiser may leave the editor open over a weekend.
const UNUSED_LIFETIME: Duration = Duration::from_hours(7 * 24);

/// Keeps the files that elections name. Whether somebody may upload one is for its callers to check.
pub struct Files {
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    ledgers: Arc<Ledgers>,
    /// Uploads are prepared one at a time, because a photo can take several hundred megabytes to decode.
    preparing: Arc<Semaphore>,
}

/// A stored file, about to be sent.
pub struct Download {
    pub kind: FileKind,
    pub bytes: u32,
    pub body: BoxStream<'static, std::io::Result<Vec<u8>>>,
    /// Every election whose draft or agenda has ever named it.
    pub elections: BTreeSet<ElectionId>,
}

impl Files {
    pub fn new(store: Arc<dyn Store>, clock: Arc<dyn Clock>, ledgers: Arc<Ledgers>) -> Self {
        Self { store, clock, ledgers, preparing: Arc::new(Semaphore::new(1)) }
    }

    /// Checks an upload and stores it. Also deletes the files that are no longer needed.
    pub async fn add(&self, kind: FileKind, upload: Vec<u8>) -> Result<StoredFile, Problem> {
        let (hash, contents) = self.prepare(kind, upload).await?;
        self.add_prepared(kind, hash, &contents).await
    }

    /// Checks an upload, and returns the hash and the bytes that would be stored.
    pub async fn prepare(&self, kind: FileKind, upload: Vec<u8>) -> Result<(Digest, Vec<u8>), Problem> {
        let hashed = move || content::prepare(kind, upload).map(|contents| (Digest(Sha256::digest(&contents).into()), contents));
        self.in_turn(hashed).await
    }

    /// Like [`Self::add`], for contents that have been checked. `hash` must be theirs.
    pub async fn add_prepared(&self, kind: FileKind, hash: Digest, contents: &[u8]) -> Result<StoredFile, Problem> {
        let bytes = contents.len() as u32;
        let kept = self.sweep().await?;
        let sizes = kept.iter().map(|file| file.record.bytes).chain([bytes]);
        let total: u64 = sizes.map(|bytes| u64::from(bytes.max(MIN_COUNTED_BYTES))).sum();
        if total > MAX_TOTAL_BYTES && !kept.iter().any(|file| file.hash == hash) {
            return Err(Code::FilesFull.into());
        }
        storage::write(&*self.store, hash, kind, contents, self.clock.now()).await?;
        Ok(StoredFile { sha256: hash.to_string(), bytes, media_type: kind.media_type().to_owned() })
    }

    /// Re-encodes an uploaded logo, without storing it.
    pub async fn prepare_logo(&self, upload: Vec<u8>) -> Result<Jpeg, Problem> {
        self.in_turn(move || content::prepare_logo(&upload)).await
    }

    /// Prepares an upload on a thread of its own, once the previous one is done.
    async fn in_turn<T: Send + 'static>(
        &self,
        prepare: impl FnOnce() -> Result<T, FileError> + Send + 'static,
    ) -> Result<T, Problem> {
        let permit = Arc::clone(&self.preparing).acquire_owned().await.map_err(Problem::internal)?;
        let prepared = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            prepare()
        });
        // A decoder may panic on a damaged file.
        Ok(prepared.await.unwrap_or(Err(FileError::Damaged))?)
    }

    pub async fn has(&self, hash: Digest) -> Result<bool, Problem> {
        Ok(storage::find(&*self.store, hash).await?.is_some())
    }

    pub async fn download(&self, hash: Digest) -> Result<Download, Problem> {
        let record = storage::find(&*self.store, hash).await?.ok_or(Code::UnknownFile)?;
        let body = storage::read(Arc::clone(&self.store), hash, &record).boxed();
        Ok(Download { kind: record.kind, bytes: record.bytes, body, elections: record.elections })
    }

    /// Copies the files that these elections name from another gateway, the smallest first, up to `max_bytes` in all. Returns
    /// whether it has copied every one.
    pub async fn copy_from(&self, other: &Self, elections: &[Arc<ElectionState>], max_bytes: u64) -> Result<bool, Problem> {
        let named: BTreeSet<Digest> = elections.iter().flat_map(|election| named_by(election)).map(|named| named.hash).collect();
        let (wanted, mut stored, mut total) = (named.len(), Vec::new(), 0);
        for hash in named {
            if let Some(record) = storage::find(&*other.store, hash).await? {
                stored.push((hash, record));
            }
        }
        stored.sort_by_key(|(_, record)| record.bytes);
        stored.retain(|(_, record)| {
            total += u64::from(record.bytes);
            total <= max_bytes
        });
        for (hash, record) in &stored {
            let parts = storage::read(Arc::clone(&other.store), *hash, record).boxed();
            let contents: Vec<u8> = parts.try_concat().await.map_err(Problem::internal)?;
            storage::write(&*self.store, *hash, record.kind, &contents, self.clock.now()).await?;
        }
        Ok(stored.len() == wanted)
    }

    /// Checks that a draft names only stored files of the right kind, and keeps them for it.
    pub async fn keep_for(&self, charter: &Charter) -> Result<(), Problem> {
        self.keep(charter.definition.id, named_in(&charter.terms)).await
    }

    /// Like [`Self::keep_for`], for a topic that is about to go on a meeting's agenda.
    pub async fn keep_for_topic(&self, meeting: ElectionId, topic: &Topic) -> Result<(), Problem> {
        self.keep(meeting, named_in_topic(topic)).await
    }

    async fn keep(&self, election: ElectionId, named: Vec<Named>) -> Result<(), Problem> {
        let claim = |record: Option<Record>| {
            let mut record = record.filter(|record| record.is_complete)?;
            record.elections.insert(election);
            Some(record)
        };
        for Named { field, hash, kind, bytes } in named {
            let reason = match storage::update(&*self.store, hash, &claim).await? {
                None => {
                    let problem = Problem::invalid_field(field, format!("no file with the hash {hash} is stored: upload it first"));
                    return Err(problem.translated("reason-file-gone", &[]));
                }
                Some(stored) if stored.kind != kind => format!("this file is a {}, not a {}", stored.kind.as_str(), kind.as_str()),
                Some(stored) if bytes.is_some_and(|bytes| bytes != stored.bytes) => format!("this file has {} bytes", stored.bytes),
                Some(_) => continue,
            };
            return Err(Problem::invalid_field(field, reason));
        }
        Ok(())
    }

    /// Deletes old files that no election needs. Returns the others.
    ///
    /// The replica may lag, and so miss that a draft names a file. A file therefore stays until every election that ever named it
    /// is known to be unable to name another.
    async fn sweep(&self) -> Result<Vec<Listed>, Problem> {
        let (files, now) = (storage::list(&*self.store).await?, self.ledgers.earliest_now());
        let ledger = self.ledgers.chains().snapshot();
        let shown = ledger.elections().filter(|election| is_visible(election, true));
        let named: BTreeSet<Digest> = shown.flat_map(|election| named_by(election)).map(|named| named.hash).collect();
        let is_settled = |id: &ElectionId| ledger.election(*id).is_some_and(|election| has_final_files(election));
        let mut kept = Vec::new();
        for file in files {
            let is_old = file.record.uploaded_at.saturating_add(UNUSED_LIFETIME) < now;
            let is_unused = is_old && !named.contains(&file.hash) && file.record.elections.iter().all(is_settled);
            if !(is_unused && storage::delete(&*self.store, &file).await?) {
                kept.push(file);
            }
        }
        Ok(kept)
    }
}

fn has_final_files(election: &ElectionState) -> bool {
    match election.phase() {
        Phase::Draft | Phase::Ready => false,
        // A meeting takes new topics until it closes.
        Phase::Scheduled | Phase::Open => !election.is_meeting(),
        _ => true,
    }
}
