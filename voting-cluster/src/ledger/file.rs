//! A redb file that detects when it was lost, swapped, damaged or rolled back.
//!
//! ```text
//!  PATH            the database
//!  PATH.identity   its owner and its last commit number; locked while open
//!  PATH.wal        the newest commits of a ledger, until the database has them
//! ```
//!
//! * The identity file is flushed when the database is created, before the first commit. If it exists and the database is
//!   missing, empty or unreadable, that is damage, never a fresh start.
//! * Each commit number is written to the database and, once durable, to the identity file. The second write is not flushed,
//!   because losing it is harmless. A database with a lower number than its identity file has lost commits and is refused. This
//!   happens when redb falls back from a damaged commit, or when someone restores an old copy.
//! * A record of the [log](super::log) is a commit like any other, so a log that is missing or cut short is refused too. The first
//!   record after a commit of the database does flush the identity file. So a program that knows no log never opens the database
//!   without it.
//! * Each value has a checksum over table, key and value, verified on every read; redb verifies its own on opening. A redb panic
//!   on a damaged file is caught and reported as damage.
//!
//! `tests/power.rs` runs this file and redb on a simulated [`Disk`], and cuts its power. One promise of redb has no test here:
//! after a disk error, the file must be reopened (`StorageError::PreviousIo`), which takes a restart.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use parking_lot::{Mutex, RwLock};
use redb::{Builder, Database, Durability, ReadTransaction, ReadableDatabase as _, TableDefinition, WriteTransaction};

use super::checksum::{append_checksum, strip_checksum};
use super::disk::{Disk, with_suffix};
use super::error::{FileError, TransactionError, catch_damage, io_error};
use super::identity::{IdentityFile, MAX_IDENTITY_BYTES};
use super::log::Log;

const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta");
const IDENTITY: &str = "identity";
const COMMITS: &str = "commits";

/// What a database is for.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Purpose<'a> {
    /// Whom it belongs to.
    pub(crate) identity: &'a str,
    /// How much of it redb keeps in memory.
    pub(crate) cache_bytes: usize,
    /// Whether its owner uses [`DatabaseFile::append`].
    pub(crate) has_log: bool,
}

/// A database, locked for this process until it is closed or dropped.
#[derive(Debug)]
pub(crate) struct DatabaseFile {
    path: PathBuf,
    cache_bytes: usize,
    /// Each read and write shares the lock; closing waits for them.
    open: RwLock<Option<OpenDatabase>>,
    /// Writes share this lock, and a rewrite has it alone.
    writing: RwLock<()>,
    failed: Mutex<Option<String>>,
}

#[derive(Debug)]
struct OpenDatabase {
    // Before `marker`, which holds the lock: the database is closed first.
    database: Database,
    /// Where a rewrite leaves `database` for the states that are still held.
    replaced: Arc<OnceLock<Database>>,
    log: Mutex<Logged>,
    marker: Mutex<IdentityFile>,
}

/// One state of a database. It can still be read after a rewrite.
pub(crate) struct HeldState {
    transaction: ReadTransaction,
    /// Dropping a database ends its transactions. So a replaced one stays open, without a name, while its states are held.
    _replaced: Arc<OnceLock<Database>>,
}

#[derive(Debug)]
struct Logged {
    log: Log,
    /// The number of the log's last record, while the database lacks it.
    ahead: Option<u64>,
}

/// The payloads of the commits that a crash has left in the log, oldest first. The next [`DatabaseFile::write`] must store them.
pub(crate) type Unsaved = Vec<Vec<u8>>;

impl DatabaseFile {
    /// Opens the database at `path`, or creates it with `create`.
    pub(crate) fn open(
        shared_disk: Arc<dyn Disk>,
        path: &Path,
        Purpose { identity, cache_bytes, has_log }: Purpose<'_>,
        create: impl FnOnce(&WriteTransaction) -> Result<(), TransactionError>,
    ) -> Result<(Self, Unsaved), FileError> {
        let mut log = Log::at(Arc::clone(&shared_disk), with_suffix(path, "wal"), identity);
        let disk = shared_disk.as_ref();
        let mut marker = IdentityFile::open(disk, path)?;
        let exists = disk.exists(path).map_err(|error| io_error(path, &error))?;
        let (named, last_commit) = marker.read()?;
        match &named {
            Some(owner) if owner != identity => return Err(FileError::Foreign(owner.clone())),
            Some(_) if !exists => {
                let marker = marker.path.display();
                return Err(FileError::Damaged(format!("{} is missing, although {marker} says that it was there", path.display())));
            }
            None if !exists && marker.was_written => {
                return Err(FileError::Damaged(format!("{} is damaged, and {} is missing", marker.path.display(), path.display())));
            }
            _ if !exists => {
                // The log of an earlier database of this name would pass for this one's.
                if log.remove().map_err(|error| io_error(log.path(), &error))? {
                    flush_name(disk, path)?;
                }
                Self::create(disk, path, identity, create)?;
            }
            _ => {}
        }
        let database = open_checked(disk, path, cache_bytes)?;
        // Until the log has been read, it counts as ahead, so that closing keeps it.
        let log = Mutex::new(Logged { log, ahead: Some(last_commit) });
        let open = RwLock::new(Some(OpenDatabase { database, replaced: Arc::default(), log, marker: Mutex::new(marker) }));
        let file = Self { path: path.to_owned(), cache_bytes, open, writing: RwLock::new(()), failed: Mutex::new(None) };
        let (owner, saved) = file.read(|tx| {
            let meta = tx.open_table(META)?;
            Ok((read_meta_text(&meta, IDENTITY)?, read_meta_number(&meta, COMMITS)?))
        })?;
        if owner != identity {
            return Err(FileError::Foreign(owner));
        }
        let unsaved = if has_log { file.read_log(saved)? } else { Unsaved::new() };
        let commits = saved + unsaved.len() as u64;
        if commits < last_commit {
            let mut lost = format!("it is at commit {commits}, but was at {last_commit} before: it lost what came after");
            let log = with_suffix(path, "wal");
            if has_log && disk.exists(&log).is_ok_and(|exists| !exists) {
                lost += &format!(
                    ". A crash leaves the newest commits in {}, which is missing: if it was moved, put it back",
                    log.display()
                );
            }
            return Err(file.damaged(lost));
        }
        if named.is_none() {
            // Only a creation that was interrupted leaves a database without its identity file.
            if commits > 0 {
                return Err(file.damaged("its identity file is missing or damaged".to_owned()));
            }
            file.with(|open| open.marker.lock().write_identity(disk, identity))?;
        }
        file.with(|open| {
            open.log.lock().ahead = (commits > saved).then_some(commits);
            Ok(())
        })?;
        Ok((file, unsaved))
    }

    /// Returns the commits that follow number `saved`. Each was flushed before the next was written, so a gap is damage.
    fn read_log(&self, saved: u64) -> Result<Unsaved, FileError> {
        let records = self.with(|open| {
            let Logged { log, .. } = &*open.log.lock();
            log.read().map_err(|error| io_error(log.path(), &error))
        })?;
        let newer = records.into_iter().filter(|record| record.commit > saved).zip(saved + 1..);
        let missing = |commit| self.damaged(format!("commit {commit} is missing from its log"));
        newer.map(|(record, commit)| if record.commit == commit { Ok(record.payload) } else { Err(missing(commit)) }).collect()
    }

    /// Creates the database under a temporary name, so that a crash leaves either nothing or a complete file.
    fn create(
        disk: &dyn Disk,
        path: &Path,
        identity: &str,
        create: impl FnOnce(&WriteTransaction) -> Result<(), TransactionError>,
    ) -> Result<(), FileError> {
        if identity.len() > MAX_IDENTITY_BYTES {
            return Err(FileError::Io(format!("an identity of {} bytes is too long", identity.len())));
        }
        let draft = with_suffix(path, "new");
        catch_damage(path, || write_draft(disk, &draft, (identity, 0), create))?;
        disk.rename(&draft, path).map_err(|error| io_error(path, &error))?;
        flush_name(disk, path)
    }

    /// Replaces the file with a new one that has only what `copy` writes, since redb leaves old values in its free pages. Writes
    /// wait, and reads go on. A crash leaves either file, and both are at the same commit.
    pub(crate) fn rewrite(
        &self,
        disk: &dyn Disk,
        copy: impl FnOnce(&ReadTransaction, &WriteTransaction) -> Result<(), TransactionError>,
    ) -> Result<(), FileError> {
        let _alone = self.writing.write();
        self.check_writable()?;
        let draft = with_suffix(&self.path, "new");
        self.read(|old| {
            let meta = old.open_table(META)?;
            write_draft(disk, &draft, (&read_meta_text(&meta, IDENTITY)?, read_meta_number(&meta, COMMITS)?), |new| copy(old, new))
        })?;
        let database = open_checked(disk, &draft, self.cache_bytes)?;
        let mut open = self.open.write();
        let open = open.as_mut().ok_or_else(|| self.closed())?;
        disk.rename(&draft, &self.path).map_err(|error| io_error(&self.path, &error))?;
        let old = std::mem::replace(&mut open.database, database);
        std::mem::take(&mut open.replaced).get_or_init(|| old);
        // A write to a file whose name is not durable could be lost.
        flush_name(disk, &self.path).inspect_err(|error| *self.failed.lock() = Some(error.to_string()))
    }

    /// Reads one consistent state. Blocks on the disk.
    pub(crate) fn read<T>(&self, read: impl FnOnce(&ReadTransaction) -> Result<T, TransactionError>) -> Result<T, FileError> {
        self.with(|open| catch_damage(&self.path, || read(&open.database.begin_read()?)))
    }

    /// Holds on to the present state for [`Self::read_held`]. This does not delay writes or closing, but no page of that state is
    /// reused meanwhile.
    pub(crate) fn hold(&self) -> Result<HeldState, FileError> {
        self.with(|open| {
            let transaction = catch_damage(&self.path, || open.database.begin_read())?;
            Ok(HeldState { transaction, _replaced: Arc::clone(&open.replaced) })
        })
    }

    /// Reads a state that [`Self::hold`] returned. Blocks on the disk, and fails once the file is closed.
    pub(crate) fn read_held<T>(
        &self,
        held: &HeldState,
        read: impl FnOnce(&ReadTransaction) -> Result<T, TransactionError>,
    ) -> Result<T, FileError> {
        self.with(|_| catch_damage(&self.path, || read(&held.transaction)))
    }

    /// Runs a write transaction and commits it with one flush. Blocks on the disk. It must store all that the log holds.
    ///
    /// `Ok(Err(_))` means that the closure refused and nothing changed. After `Err` the outcome is unknown, and all later writes
    /// fail.
    pub(crate) fn write<T, E>(
        &self,
        write: impl FnOnce(&WriteTransaction) -> Result<Result<T, E>, TransactionError>,
    ) -> Result<Result<T, E>, FileError> {
        self.commit(|open| {
            let written = catch_damage(&self.path, || {
                let mut tx = open.database.begin_write()?;
                tx.set_durability(Durability::Immediate)?;
                let value = match write(&tx)? {
                    Ok(value) => value,
                    Err(refused) => {
                        tx.abort()?;
                        return Ok(Err(refused));
                    }
                };
                let commit = {
                    let mut meta = tx.open_table(META)?;
                    let commit = open.log.lock().ahead.unwrap_or(read_meta_number(&meta, COMMITS)?) + 1;
                    write_meta(&mut meta, COMMITS, &commit.to_le_bytes())?;
                    commit
                };
                tx.commit()?;
                Ok::<_, TransactionError>(Ok((value, commit)))
            })?;
            match written {
                Ok((value, commit)) => {
                    let Logged { log, ahead } = &mut *open.log.lock();
                    log.rewind();
                    *ahead = None;
                    open.marker.lock().write_commit(commit).map(|()| Ok(value))
                }
                Err(refused) => Ok(Err(refused)),
            }
        })
    }

    /// Commits `payload` to the log with one flush, or returns `false` if the log cannot take it. Blocks on the disk, and fails like
    /// [`Self::write`]. A file with a log must have only one writer.
    pub(crate) fn append(&self, payload: &[u8]) -> Result<bool, FileError> {
        self.commit(|open| {
            let Logged { log, ahead } = &mut *open.log.lock();
            let saved = || catch_damage(&self.path, || read_meta_number(&open.database.begin_read()?.open_table(META)?, COMMITS));
            let commit = ahead.map_or_else(saved, Ok)? + 1;
            if !log.append(commit, payload).map_err(|error| io_error(log.path(), &error))? {
                return Ok(false);
            }
            let (is_first, mut marker) = (ahead.replace(commit).is_none(), open.marker.lock());
            marker.write_commit(commit)?;
            if is_first {
                marker.flush()?;
            }
            Ok(true)
        })
    }

    /// Runs a write, unless an earlier one has failed.
    fn commit<T>(&self, write: impl FnOnce(&OpenDatabase) -> Result<T, FileError>) -> Result<T, FileError> {
        let _writing = self.writing.read();
        self.check_writable()?;
        self.with(write).inspect_err(|error| *self.failed.lock() = Some(error.to_string()))
    }

    pub(super) fn check_writable(&self) -> Result<(), FileError> {
        match &*self.failed.lock() {
            Some(reason) => Err(FileError::Io(format!("{}: an earlier write failed: {reason}", self.path.display()))),
            None => Ok(()),
        }
    }

    fn closed(&self) -> FileError {
        FileError::Io(format!("{} is closed", self.path.display()))
    }

    pub(super) fn damaged(&self, what: String) -> FileError {
        FileError::Damaged(format!("{}: {what}", self.path.display()))
    }

    /// Waits for running reads and writes, then closes and unlocks the file.
    pub(crate) fn close(&self) {
        let Some(OpenDatabase { database, log, marker, .. }) = self.open.write().take() else {
            return;
        };
        // Closing writes too; over a damaged file it may panic, and the next opening will report it.
        let _ = catch_unwind(AssertUnwindSafe(move || drop(database)));
        if let Logged { mut log, ahead: None } = log.into_inner() {
            let _ = log.remove(); // if it stays, its records are too old to be read
        }
        drop(marker);
    }

    fn with<T>(&self, run: impl FnOnce(&OpenDatabase) -> Result<T, FileError>) -> Result<T, FileError> {
        match &*self.open.read() {
            Some(open) => run(open),
            None => Err(self.closed()),
        }
    }
}

impl Drop for DatabaseFile {
    fn drop(&mut self) {
        self.close();
    }
}

/// By default, redb does not check a cleanly closed file. The check reads all of it.
fn open_checked(disk: &dyn Disk, path: &Path, cache_bytes: usize) -> Result<Database, FileError> {
    catch_damage(path, || disk.open_database(Builder::new().set_cache_size(cache_bytes).set_check_integrity_on_open(true), path))
}

/// Writes a whole database, with this identity and number of commits.
fn write_draft(
    disk: &dyn Disk,
    path: &Path,
    (identity, commits): (&str, u64),
    fill: impl FnOnce(&WriteTransaction) -> Result<(), TransactionError>,
) -> Result<(), TransactionError> {
    let database = disk.create_database(path)?;
    let mut tx = database.begin_write()?;
    tx.set_durability(Durability::Immediate)?;
    {
        let mut meta = tx.open_table(META)?;
        write_meta(&mut meta, IDENTITY, identity.as_bytes())?;
        write_meta(&mut meta, COMMITS, &commits.to_le_bytes())?;
    }
    fill(&tx)?;
    Ok(tx.commit()?)
}

/// Writes a value of the table `meta`.
fn write_meta(meta: &mut redb::Table<'_, &'static str, &'static [u8]>, key: &str, value: &[u8]) -> Result<(), TransactionError> {
    meta.insert(key, append_checksum("meta", key.as_bytes(), value.to_vec()).as_slice())?;
    Ok(())
}

fn read_meta(meta: &impl redb::ReadableTable<&'static str, &'static [u8]>, key: &str) -> Result<Vec<u8>, TransactionError> {
    let missing = || TransactionError::Damaged(format!("the record `{key}` is missing"));
    let stored = meta.get(key)?.ok_or_else(missing)?;
    Ok(strip_checksum("meta", key.as_bytes(), stored.value())?.to_vec())
}

fn read_meta_text(meta: &impl redb::ReadableTable<&'static str, &'static [u8]>, key: &str) -> Result<String, TransactionError> {
    String::from_utf8(read_meta(meta, key)?).map_err(|_| TransactionError::Damaged(format!("the record `{key}` is not text")))
}

fn read_meta_number(meta: &impl redb::ReadableTable<&'static str, &'static [u8]>, key: &str) -> Result<u64, TransactionError> {
    let bytes = read_meta(meta, key)?.try_into();
    bytes.map(u64::from_le_bytes).map_err(|_| TransactionError::Damaged(format!("the record `{key}` is not a number")))
}

fn flush_name(disk: &dyn Disk, path: &Path) -> Result<(), FileError> {
    disk.flush_name(path).map_err(|error| io_error(path, &error))
}
