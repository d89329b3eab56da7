//! Rebuilds a server whose ledgers are lost, from a backup of the whole server.
//!
//! ```text
//!  prepare:  verify ──▶ ledger and audit log in DATA/restoring ──▶ replay each chain once
//!  finish:   record the restore in each unfinished election ──▶ a ledger per authority ──▶ store ──▶ move into DATA, ledgers last
//! ```
//!
//! The ledgers reach the data folder only once they state that they were restored, so a restored server cannot start in silence.
//! After an interruption the server still refuses to start, and the restore can be repeated. See
//! `docs/adr/0026-a-restore-is-recorded-on-the-ledger.md`.

use std::fs;
use std::io::{self, BufWriter, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};
use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger_set::{self, NewLedgers, Scribe};
use voting_cluster::private;
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical as _;
use voting_core::ids::PartitionId;
use voting_core::seams::{Clock as _, LedgerError, Store};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::time::Timestamp;
use voting_gateway_base::audit::{Record, Trail, head_of};

use super::erased::Erased;
use super::file::Reader;
use super::item::{Extent, Item};
use super::moment::ends_of;
use super::note::{Note, erase_again};
use super::records::Scope;
use super::restore::{check_network, restore_verified};
use super::{AUDIT_FILE, AUDIT_NAME, BackupError, Options, RestoreSummary, ServerSummary, blocking, verify_server};
use crate::durable::sync_folder;

/// The folder in which the files are put together.
const STAGING_FOLDER: &str = "restoring";
/// The file in which a server remembers its last restore.
const RESTORED_FILE: &str = "restored.json";
/// Bytes of blocks in one write to the ledgers. Each write costs a flush.
const BYTES_PER_WRITE: usize = 4 * 1024 * 1024;

/// Where a restore took its data from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Origin {
    Backup,
    /// `waited`: the copy is whole, and the server confirmed only ballots that it has.
    Copy {
        waited: bool,
    },
}

/// The last restore of a server. The continuous copy uses it to tell the restored server from the one that it replaces.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Restored {
    pub(super) at: Timestamp,
    pub(super) from: Origin,
    /// Present after a recovery from the copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) seen: Option<Seen>,
}

/// The state of a copy when a server was recovered from it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Seen {
    pub(super) term: u64,
    /// The name of its newest end, even if the recovery went back to an earlier one.
    pub(super) end: String,
}

impl Restored {
    /// Whether the ledger says that no confirmed ballot is missing.
    pub(super) fn waited(&self) -> bool {
        self.from == Origin::Copy { waited: true }
    }

    pub(super) fn read(data: &Path) -> Result<Option<Self>, BackupError> {
        let path = data.join(RESTORED_FILE);
        match fs::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            read => read.and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)).map(Some).map_err(BackupError::file(&path)),
        }
    }
}

/// The outcome of a [`Rebuild`].
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Rebuilt {
    /// The changes to the store.
    pub store: RestoreSummary,
    /// The unfinished elections, each with the restore as its last act.
    pub elections: Vec<Arc<ElectionState>>,
}

/// A server that is being rebuilt. Dropping it instead of calling [`Rebuild::finish`] leaves the data folder as it was.
pub struct Rebuild {
    file: PathBuf,
    data: PathBuf,
    summary: ServerSummary,
    origin: Origin,
    seen: Option<Seen>,
    identity: Identity,
    erased: Erased,
    // Before `staging`, so that its files are closed before they are deleted.
    scribe: Scribe,
    staging: Staging,
}

impl std::fmt::Debug for Rebuild {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Rebuild").field("file", &self.file).field("data", &self.data).finish_non_exhaustive()
    }
}

impl Rebuild {
    /// Verifies a backup, and replays its ledger for the data folder `data`, which must hold the server's `identity.json`.
    ///
    /// Returns `None` if there is no ledger to restore, because the backup has none or the folder has all its blocks. Then only
    /// [`restore`](super::restore) is left to do.
    ///
    /// # Errors
    /// The errors of [`verify_server`], [`BackupError::OtherNetwork`], or [`BackupError::LedgersInTheWay`].
    pub async fn prepare(file: &Path, data: &Path) -> Result<Option<Self>, BackupError> {
        Self::prepare_from(Origin::Backup, file, data).await
    }

    pub(super) fn prepare_from<'a>(
        origin: Origin,
        file: &'a Path,
        data: &'a Path,
    ) -> BoxFuture<'a, Result<Option<Self>, BackupError>> {
        Box::pin(async move {
            let (identity, path) = (Identity::load(data)?, file.to_owned());
            let reader = Reader::open(file)?;
            let Some(extent) = reader.extent().cloned() else { return Ok(None) };
            check_network(file, reader.metadata(), identity.genesis.digest())?;
            if has_ledgers(data, &identity, &extent).await? {
                return Ok(None);
            }
            let summary = blocking(file, move || verify_server(&path)).await?;
            let erased = Erased::listed_for(file, Some(data), identity.genesis.digest())?;
            let staging = Staging::create(data)?;
            let ledgers = unpack(reader, &summary, &identity, &staging.0).await?;
            let scribe = Scribe::replay(ledgers, identity.authorities.clone()).await?;
            Ok(Some(Self {
                file: file.to_owned(),
                data: data.to_owned(),
                summary,
                origin,
                seen: None,
                identity,
                erased,
                scribe,
                staging,
            }))
        })
    }

    pub(super) fn having_seen(mut self, seen: Seen) -> Self {
        self.seen = Some(seen);
        self
    }

    /// The contents of the backup.
    #[must_use]
    pub const fn summary(&self) -> &ServerSummary {
        &self.summary
    }

    /// Whether the lost server confirmed only ballots that are here.
    #[must_use]
    pub fn waited(&self) -> bool {
        self.origin == Origin::Copy { waited: true }
    }

    /// The elections that are neither published nor cancelled. The restore is recorded in each.
    #[must_use]
    pub fn unfinished(&self) -> Vec<Arc<ElectionState>> {
        let elections = self.scribe.states().flat_map(LedgerState::real_elections);
        elections.filter(|election| !election.phase().is_finished()).cloned().collect()
    }

    /// Records the restore, restores the data folder's `store`, and moves the ledgers into place.
    ///
    /// Erasures that the lists beside the backup and in the data folder name are recorded again, and their data is left out.
    ///
    /// Elections that are scheduled or open, and would close before `vote_until`, stay open until then.
    ///
    /// # Errors
    /// The error of the store or the disk, or [`BackupError::NotRecorded`]. The server cannot start then, and the restore can be repeated.
    pub async fn finish(
        mut self,
        store: &dyn Store,
        options: Options,
        vote_until: Option<Timestamp>,
    ) -> Result<Rebuilt, BackupError> {
        let (at, copied_at) = (SystemClock::new().now(), self.summary.store.created_at);
        if !options.dry_run {
            erase_again(&mut self.scribe, &self.identity, &self.erased.elections, at).await?;
        }
        self.erased.add(Erased::on(&self.scribe.states().collect::<Vec<_>>()));
        let mut elections = self.unfinished();
        if !options.dry_run {
            Note { at, copied_at, waited: self.waited(), vote_until }.record(&mut self.scribe, &self.identity, &elections).await?;
            elections = self.unfinished();
            // Before the store, whose many reading threads would each keep the memory of the blocks that pass through them.
            self.scribe.close().await?;
        }
        let store = restore_verified(store, &self.file, &self.summary.store, options, Scope::Server, self.erased).await?.summary;
        if !options.dry_run {
            let line = Record::new(at, "restored", format!("as of {copied_at}"));
            let restored = Restored { at, from: self.origin, seen: self.seen };
            self.staging.move_into(&self.data, &self.identity, &restored, line)?;
        }
        Ok(Rebuilt { store, elections })
    }
}

/// Whether `data` has ledgers with at least the blocks of `extent`. Ledgers without any block do not count.
async fn has_ledgers(data: &Path, identity: &Identity, extent: &Extent) -> Result<bool, BackupError> {
    let in_the_way = |reason: String| BackupError::LedgersInTheWay { path: data.to_owned(), reason };
    let chains = match ledger_set::open_longest(data, &identity.genesis).await {
        Ok(ledgers) => ends_of(&ledgers).await?,
        Err(error @ LedgerError::Io(_)) => return Err(error.into()),
        Err(error) => return Err(in_the_way(error.to_string())),
    };
    let present = Extent { chains, ..Extent::default() };
    match (present.exceeds(&Extent::default()), extent.exceeds(&present)) {
        (true, true) => Err(in_the_way("they are older than the backup".to_owned())),
        (has_blocks, _) => Ok(has_blocks),
    }
}

/// Writes the ledgers and the audit log of a verified backup into `folder`.
async fn unpack(
    mut reader: Reader<impl io::BufRead>,
    verified: &ServerSummary,
    identity: &Identity,
    folder: &Path,
) -> Result<NewLedgers, BackupError> {
    let (log, mut ledgers) = (folder.join(AUDIT_FILE), NewLedgers::within(folder, &identity.genesis));
    let mut lines = BufWriter::new(private::create_file(&log).map_err(BackupError::file(&log))?);
    for end in &verified.chains {
        ledgers.append(end.chain, Vec::new()).await?; // a chain without blocks needs its files too
    }
    let (mut partition, mut blocks, mut bytes) = (PartitionId::MAIN, Vec::new(), 0);
    while let Some(item) = reader.next_item()? {
        match item {
            Item::Record { .. } => {}
            Item::Audit { line } => writeln!(lines, "{line}").map_err(BackupError::file(&log))?,
            Item::Block { chain, block } => {
                if chain != partition || bytes >= BYTES_PER_WRITE {
                    ledgers.append(partition, std::mem::take(&mut blocks)).await?;
                    (partition, bytes) = (chain, 0);
                }
                bytes += block.len();
                blocks.push(FinalizedBlock::from_canonical(&block).map_err(|_| reader.changed())?);
            }
        }
    }
    if reader.summary() != Some(&verified.store) {
        return Err(reader.changed());
    }
    ledgers.append(partition, blocks).await?;
    lines.flush().and_then(|()| lines.get_ref().sync_all()).map_err(BackupError::file(&log))?;
    let head = reader.extent().map_or("", |extent| &extent.audit_head);
    private::write(&head_of(&log), head.as_bytes()).map_err(BackupError::file(&log))?;
    Ok(ledgers)
}

/// A folder inside the data folder. It is deleted when it is dropped.
struct Staging(PathBuf);

impl Staging {
    fn create(data: &Path) -> Result<Self, BackupError> {
        let staging = Self(data.join(STAGING_FOLDER));
        let _ = fs::remove_dir_all(&staging.0); // left by an interrupted restore; if it stays, its ledgers refuse the first block
        private::create_folder(&staging.0).map_err(BackupError::file(&staging.0))?;
        Ok(staging)
    }

    /// Moves the audit log and the ledgers into `data`. An audit log that has survived there stays, because it is the longer one.
    fn move_into(&self, data: &Path, identity: &Identity, restored: &Restored, line: Record) -> Result<(), BackupError> {
        let put = |name: &Path| {
            let to = data.join(name);
            let _ = fs::remove_dir_all(&to); // the archives of a lost ledger
            fs::rename(self.0.join(name), &to).map_err(BackupError::file(&to))
        };
        let log = data.join(AUDIT_FILE);
        if !log.exists() {
            put(&head_of(Path::new(AUDIT_FILE)))?;
            put(Path::new(AUDIT_FILE))?;
        }
        Trail::open(&log, identity.genesis.digest(), AUDIT_NAME, identity.officer.clone())?.write(vec![line])?;
        let marker = data.join(RESTORED_FILE);
        let written = serde_json::to_vec_pretty(restored).map_err(io::Error::from).and_then(|json| private::write(&marker, &json));
        written.map_err(BackupError::file(&marker))?;
        let names = fs::read_dir(&self.0).and_then(|entries| entries.map(|entry| Ok(entry?.file_name())).collect());
        let mut names: Vec<_> = names.map_err(BackupError::file(&self.0))?;
        // An authority's files go together, so that an interruption leaves at most one ledger incomplete.
        names.sort();
        let authorities = &identity.genesis.epoch.authorities;
        for name in names {
            if authorities.iter().any(|authority| name.to_string_lossy().starts_with(&authority.name)) {
                put(Path::new(&name))?;
            }
        }
        sync_folder(data).map_err(BackupError::file(data))
    }
}

impl Drop for Staging {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0); // the next restore removes it otherwise
    }
}
