//! A store for one process: accounts in a redb file, everything else in memory.
//!
//! The other key classes may be lost by definition, so flushing them would gain nothing. A mixed batch is still atomic: it is
//! checked, committed and applied in memory while the in-memory rows are locked.

use std::fmt;
use std::ops::{Bound, Deref};
use std::path::Path;
use std::sync::{Arc, Weak};
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use redb::{ReadTransaction, ReadableTable, TableDefinition, WriteTransaction};
use voting_core::Timestamp;
use voting_core::seams::store::MAX_LIST;
use voting_core::seams::{Clock, KeyClass, Op, Store, StoreError, StoreKey, Versioned};

use super::rows::Rows;
use super::rules::{Decision, check_batch, decide_all, read_only};
use crate::ledger::checksum::{append_checksum, strip_checksum};
use crate::ledger::disk::{Disk, RealDisk};
use crate::ledger::error::{FileError, TransactionError};
use crate::ledger::file::{DatabaseFile, HeldState, Purpose};

/// Expired accounts removed per write. This is more than one write can add, so they never accumulate.
const SWEPT_PER_WRITE: usize = 2 * voting_core::seams::store::MAX_BATCH_OPS;
/// A read of up to this many bytes stays on the calling thread. It takes microseconds from the page cache, and never waits for a
/// write; handing it to another thread would cost several times as much.
const MAX_QUICK_BYTES: usize = 16 * 1024;
/// The size of redb's page cache. Rolls and member lists are read in no particular order.
const CACHE_BYTES: usize = 64 * 1024 * 1024;
/// Identifies the file as a store.
const IDENTITY: &str = "a store of accounts";

/// Checksummed [`Account`]s by tag and path.
const ACCOUNTS: TableDefinition<'_, (&str, &str), &[u8]> = TableDefinition::new("accounts");
/// When accounts expire: milliseconds since 1970, tag, path.
const ENDS: TableDefinition<'_, (u64, &str, &str), ()> = TableDefinition::new("ends");

impl From<FileError> for StoreError {
    fn from(error: FileError) -> Self {
        match error {
            FileError::Damaged(what) => Self::Damaged(what),
            FileError::Foreign(owner) => Self::Damaged(format!("the file belongs to {owner}, not to a store")),
            FileError::Io(why) => Self::Unavailable(why),
        }
    }
}

/// A value on disk. Its expiry is wall time, which survives a restart.
struct Account {
    version: u64,
    ends_at: Option<Timestamp>,
    value: Vec<u8>,
}

impl Account {
    const NO_END: u64 = u64::MAX;

    fn end_millis(&self) -> u64 {
        self.ends_at.map_or(Self::NO_END, Timestamp::as_millis)
    }

    fn is_alive(&self, now: Timestamp) -> bool {
        self.ends_at.is_none_or(|end| now < end)
    }

    fn encode(&self, key: (&str, &str)) -> Vec<u8> {
        let mut bytes = self.version.to_le_bytes().to_vec();
        bytes.extend_from_slice(&self.end_millis().to_le_bytes());
        bytes.extend_from_slice(&self.value);
        append_checksum("accounts", &key_bytes(key), bytes)
    }

    fn decode(key: (&str, &str), stored: &[u8]) -> Result<Self, TransactionError> {
        let bytes = strip_checksum("accounts", &key_bytes(key), stored)?;
        let split = bytes.split_first_chunk().and_then(|(version, rest)| Some((version, rest.split_first_chunk()?)));
        let (version, (end, value)) =
            split.ok_or_else(|| TransactionError::Damaged(format!("the account {key:?} is too short")))?;
        Ok(Self {
            version: u64::from_le_bytes(*version),
            ends_at: Timestamp::from_millis(u64::from_le_bytes(*end)), // none for NO_END
            value: value.to_vec(),
        })
    }
}

/// Encodes a key unambiguously: neither tag nor path contains a brace.
fn key_bytes((tag, path): (&str, &str)) -> Vec<u8> {
    format!("{{{tag}}}{path}").into_bytes()
}

/// Accounts on disk, durable once a write returns; all other classes in memory.
pub struct RedbStore {
    clock: Arc<dyn Clock>,
    shared: Arc<Shared>,
}

struct Shared {
    file: DatabaseFile,
    rows: Mutex<Rows>,
}

/// The current time: wall time for the file, monotonic time for the rows in memory.
#[derive(Clone, Copy)]
struct Now {
    wall: Timestamp,
    monotonic: Duration,
}

impl RedbStore {
    /// Opens or creates the store at a path. Reads and checks the whole file.
    ///
    /// # Errors
    /// [`StoreError::Damaged`] if the file is corrupt or not a store,
    /// [`StoreError::Unavailable`] if it is open elsewhere or the disk fails.
    pub fn open(path: impl AsRef<Path>, clock: Arc<dyn Clock>) -> Result<Self, StoreError> {
        Self::open_on(Arc::new(RealDisk), path.as_ref(), clock)
    }

    pub(crate) fn open_on(disk: Arc<dyn Disk>, path: &Path, clock: Arc<dyn Clock>) -> Result<Self, StoreError> {
        let purpose = Purpose { identity: IDENTITY, cache_bytes: CACHE_BYTES, has_log: false };
        let (file, _) = DatabaseFile::open(disk, path, purpose, |tx| {
            tx.open_table(ACCOUNTS)?;
            tx.open_table(ENDS)?;
            Ok(())
        })?;
        Ok(Self { clock, shared: Arc::new(Shared { file, rows: Mutex::default() }) })
    }

    fn now(&self) -> Now {
        Now { wall: self.clock.now(), monotonic: self.clock.monotonic() }
    }

    /// Lists the accounts that are stored in `span`, on this thread if they are few and small.
    async fn read(&self, span: Span<&str>, now: Timestamp) -> Result<Listed, StoreError> {
        tokio::task::consume_budget().await; // a loop of quick reads must let other tasks run
        if let Some(found) = self.shared.file.read(|tx| span.read_within(tx, now, MAX_QUICK_BYTES))? {
            return Ok(found);
        }
        let span = span.owned();
        self.blocking(move |shared| Ok(shared.file.read(|tx| span.read(tx, now))?)).await
    }

    /// Runs disk I/O on a blocking thread.
    async fn blocking<T: Send + 'static>(
        &self,
        run: impl FnOnce(&Shared) -> Result<T, StoreError> + Send + 'static,
    ) -> Result<T, StoreError> {
        let shared = Arc::clone(&self.shared);
        let ran = tokio::task::spawn_blocking(move || run(&shared)).await;
        ran.map_err(|error| StoreError::Unavailable(error.to_string()))?
    }
}

#[async_trait]
impl Store for RedbStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        let now = self.now();
        if key.class() != KeyClass::Account {
            return Ok(self.shared.rows.lock().get(key, now.monotonic));
        }
        Ok(self.read(Span::of(key), now.wall).await?.pop().map(|(_, found)| found))
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        check_batch(&ops)?;
        let now = self.now();
        if ops.iter().all(|op| op.key().class() != KeyClass::Account) {
            return self.shared.write_rows(ops, now.monotonic);
        }
        self.blocking(move |shared| shared.write_accounts(ops, now)).await
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        let (now, limit) = (self.now(), limit.min(MAX_LIST));
        if class != KeyClass::Account {
            return Ok(self.shared.rows.lock().list((tag, class), prefix, after, limit, now.monotonic));
        }
        self.read(Span { tag, prefix, after, limit, is_exact: false }, now.wall).await
    }

    async fn snapshot(&self) -> Result<Option<Arc<dyn Store>>, StoreError> {
        let held = self.blocking(|shared| Ok(shared.file.hold()?)).await?;
        Ok(Some(Arc::new(Snapshot { shared: Arc::downgrade(&self.shared), held: Arc::new(held), at: self.clock.now() })))
    }

    async fn purge(&self) -> Result<bool, StoreError> {
        let now = self.clock.now();
        self.blocking(move |shared| Ok(shared.file.rewrite(&RealDisk, |old, new| copy_live_accounts(old, new, now))?)).await?;
        Ok(true)
    }

    async fn close(&self) -> Result<(), StoreError> {
        self.blocking(|shared| {
            shared.file.close();
            Ok(())
        })
        .await
    }
}

impl fmt::Debug for RedbStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedbStore").field("file", &self.shared.file).finish_non_exhaustive()
    }
}

/// The accounts of one moment. It does not keep the file open.
#[derive(Clone)]
struct Snapshot {
    shared: Weak<Shared>,
    held: Arc<HeldState>,
    at: Timestamp,
}

impl Snapshot {
    /// Reads on a blocking thread.
    async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&ReadTransaction) -> Result<T, TransactionError> + Send + 'static,
    ) -> Result<T, StoreError> {
        let shared = self.shared.upgrade().ok_or_else(|| StoreError::Unavailable("the store is closed".to_owned()))?;
        let held = Arc::clone(&self.held);
        let ran = tokio::task::spawn_blocking(move || shared.file.read_held(&held, read)).await;
        Ok(ran.map_err(|error| StoreError::Unavailable(error.to_string()))??)
    }
}

#[async_trait]
impl Store for Snapshot {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        if key.class() != KeyClass::Account {
            return Ok(None);
        }
        let (key, at) = (key.clone(), self.at);
        let account = self.read(move |tx| live_account(&tx.open_table(ACCOUNTS)?, &key, at)).await?;
        Ok(account.map(|account| Versioned { value: account.value, version: account.version }))
    }

    async fn batch(&self, _ops: Vec<Op>) -> Result<(), StoreError> {
        Err(read_only())
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        if class != KeyClass::Account {
            return Ok(Vec::new());
        }
        let (span, at) = (Span { tag, prefix, after, limit: limit.min(MAX_LIST), is_exact: false }.owned(), self.at);
        self.read(move |tx| span.read(tx, at)).await
    }

    async fn snapshot(&self) -> Result<Option<Arc<dyn Store>>, StoreError> {
        Ok(Some(Arc::new(self.clone())))
    }
}

impl Shared {
    /// A batch without accounts.
    fn write_rows(&self, ops: Vec<Op>, now: Duration) -> Result<(), StoreError> {
        let mut rows = self.rows.lock();
        let decisions = decide_all(&ops, |key| Ok::<_, StoreError>(rows.version(key, now)))??;
        rows.apply(ops.into_iter().zip(decisions), now);
        Ok(())
    }

    /// A batch with accounts, and perhaps others.
    fn write_accounts(&self, ops: Vec<Op>, now: Now) -> Result<(), StoreError> {
        let is_account = |op: &Op| op.key().class() == KeyClass::Account;
        // Only a mixed batch makes readers of the in-memory rows wait for the disk.
        let mut rows = if ops.iter().all(is_account) { None } else { Some(self.rows.lock()) };
        let decisions = self.file.write(|tx| {
            let decisions = {
                let accounts = tx.open_table(ACCOUNTS)?;
                decide_all(&ops, |key| match &rows {
                    Some(rows) if key.class() != KeyClass::Account => Ok(rows.version(key, now.monotonic)),
                    _ => Ok::<_, TransactionError>(live_account(&accounts, key, now.wall)?.map(|account| account.version)),
                })?
            };
            let decisions = match decisions {
                Ok(decisions) => decisions,
                Err(refused) => return Ok(Err(refused)),
            };
            sweep(tx, now.wall)?;
            for (op, decision) in ops.iter().zip(&decisions).filter(|(op, _)| is_account(op)) {
                apply_account(tx, op, *decision, now.wall)?;
            }
            Ok(Ok(decisions))
        })??;
        if let Some(rows) = &mut rows {
            rows.apply(ops.into_iter().zip(decisions).filter(|(op, _)| !is_account(op)), now.monotonic);
        }
        Ok(())
    }
}

fn apply_account(tx: &WriteTransaction, op: &Op, decision: Decision, now: Timestamp) -> Result<(), TransactionError> {
    let key = (op.key().tag(), op.key().path());
    if decision == Decision::Skip {
        return Ok(());
    }
    remove_account(tx, key)?;
    let (Decision::Write(version), Op::Put { value, expires_in, .. }) = (decision, op) else { return Ok(()) };
    let ends_at = expires_in.map(|after| now.saturating_add(after));
    let account = Account { version, ends_at, value: value.clone() };
    tx.open_table(ACCOUNTS)?.insert(key, account.encode(key).as_slice())?;
    if ends_at.is_some() {
        tx.open_table(ENDS)?.insert((account.end_millis(), key.0, key.1), ())?;
    }
    Ok(())
}

fn remove_account(tx: &WriteTransaction, key: (&str, &str)) -> Result<(), TransactionError> {
    let removed = match tx.open_table(ACCOUNTS)?.remove(key)? {
        Some(stored) => Account::decode(key, stored.value())?,
        None => return Ok(()),
    };
    if removed.ends_at.is_some() {
        tx.open_table(ENDS)?.remove((removed.end_millis(), key.0, key.1))?;
    }
    Ok(())
}

fn copy_live_accounts(old: &ReadTransaction, new: &WriteTransaction, now: Timestamp) -> Result<(), TransactionError> {
    let (mut accounts, mut ends) = (new.open_table(ACCOUNTS)?, new.open_table(ENDS)?);
    for row in old.open_table(ACCOUNTS)?.iter()? {
        let (key, stored) = row?;
        let ((tag, path), stored) = (key.value(), stored.value());
        let account = Account::decode((tag, path), stored)?;
        if account.is_alive(now) {
            accounts.insert((tag, path), stored)?;
            if account.ends_at.is_some() {
                ends.insert((account.end_millis(), tag, path), ())?;
            }
        }
    }
    Ok(())
}

/// Removes accounts that have expired.
fn sweep(tx: &WriteTransaction, now: Timestamp) -> Result<(), TransactionError> {
    let mut due = Vec::new();
    for row in tx.open_table(ENDS)?.range(..(now.as_millis() + 1, "", ""))?.take(SWEPT_PER_WRITE) {
        let (end, _) = row?;
        let (_, tag, path) = end.value();
        due.push((tag.to_owned(), path.to_owned()));
    }
    due.iter().try_for_each(|(tag, path)| remove_account(tx, (tag, path)))
}

fn live_account(
    table: &impl ReadableTable<(&'static str, &'static str), &'static [u8]>,
    key: &StoreKey,
    now: Timestamp,
) -> Result<Option<Account>, TransactionError> {
    let key = (key.tag(), key.path());
    let Some(stored) = table.get(key)? else { return Ok(None) };
    Ok(Some(Account::decode(key, stored.value())?).filter(|account| account.is_alive(now)))
}

type Listed = Vec<(StoreKey, Versioned)>;

/// The accounts that a read asks for.
#[derive(Clone, Copy)]
struct Span<Text> {
    tag: Text,
    prefix: Text,
    after: Option<Text>,
    limit: usize,
    /// Whether the prefix is the whole path.
    is_exact: bool,
}

impl<'a> Span<&'a str> {
    fn of(key: &'a StoreKey) -> Self {
        Self { tag: key.tag(), prefix: key.path(), after: None, limit: 1, is_exact: true }
    }

    fn owned(self) -> Span<String> {
        let Self { tag, prefix, after, limit, is_exact } = self;
        Span { tag: tag.to_owned(), prefix: prefix.to_owned(), after: after.map(str::to_owned), limit, is_exact }
    }
}

impl<Text: Deref<Target = str>> Span<Text> {
    fn read(&self, tx: &ReadTransaction, now: Timestamp) -> Result<Listed, TransactionError> {
        Ok(self.read_within(tx, now, usize::MAX)?.unwrap_or_default())
    }

    /// Returns `None` as soon as the accounts take more than `max_bytes`.
    fn read_within(&self, tx: &ReadTransaction, now: Timestamp, max_bytes: usize) -> Result<Option<Listed>, TransactionError> {
        let (tag, prefix, after) = (&*self.tag, &*self.prefix, self.after.as_deref());
        let from =
            after.filter(|after| *after >= prefix).map_or(Bound::Included((tag, prefix)), |after| Bound::Excluded((tag, after)));
        let to = if self.is_exact { Bound::Included((tag, prefix)) } else { Bound::Unbounded };
        let (table, mut found, mut bytes) = (tx.open_table(ACCOUNTS)?, Vec::new(), 0usize);
        let mut rows = table.range((from, to))?;
        while found.len() < self.limit
            && let Some((key, stored)) = rows.next().transpose()?
        {
            let (row_tag, path) = key.value();
            if row_tag != tag || !path.starts_with(prefix) {
                break;
            }
            bytes = bytes.saturating_add(stored.value().len());
            if bytes > max_bytes {
                return Ok(None);
            }
            let account = Account::decode((tag, path), stored.value())?;
            if account.is_alive(now) {
                let key =
                    StoreKey::new(tag, KeyClass::Account, path).map_err(|error| TransactionError::Damaged(error.to_string()))?;
                found.push((key, Versioned { value: account.value, version: account.version }));
            }
        }
        Ok(Some(found))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::FutureExt as _;
    use redb::ReadableTableMetadata as _;
    use voting_core::seams::{Condition, ManualClock};

    #[test]
    fn a_small_read_needs_no_other_thread_and_does_not_wait_for_a_write() {
        let (folder, runtime) = (tempfile::tempdir().unwrap(), tokio::runtime::Runtime::new().unwrap());
        let store = RedbStore::open(folder.path().join("store.redb"), Arc::new(ManualClock::default())).unwrap();
        let key = |path: &str| StoreKey::new("accounts", KeyClass::Account, path).unwrap();
        for (path, bytes) in [("ada", 10), ("adam", MAX_QUICK_BYTES)] {
            runtime.block_on(store.put(key(path), vec![7; bytes], Condition::Any, None)).unwrap();
        }
        // Outside the runtime, a blocking thread is not to be had.
        let quickly = |path| store.get(&key(path)).now_or_never().unwrap().unwrap().map(|found| found.value.len());
        let meanwhile = store.shared.file.write(|_| Ok(Ok::<_, ()>(["ad", "ada"].map(quickly))));
        assert_eq!(meanwhile, Ok(Ok([None, Some(10)])));
        let both = runtime.block_on(store.list("accounts", KeyClass::Account, "ad", None, 10)).unwrap();
        assert_eq!(both.iter().map(|(_, found)| found.value.len()).collect::<Vec<_>>(), [10, MAX_QUICK_BYTES]);
    }

    #[tokio::test]
    async fn expired_accounts_leave_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let clock = Arc::new(ManualClock::new(Timestamp::default()));
        let store = RedbStore::open(folder.path().join("store.redb"), Arc::clone(&clock) as Arc<dyn Clock>).unwrap();
        let put = |n: u64, expires_in| {
            let key = StoreKey::new("accounts", KeyClass::Account, n.to_string()).unwrap();
            store.put(key, Vec::new(), Condition::Any, expires_in)
        };
        for n in 0..20 {
            put(n, Some(Duration::from_secs(10 + n % 2))).await.unwrap();
        }
        put(0, None).await.unwrap(); // cancels its expiry
        clock.advance(Duration::from_secs(10));
        put(20, None).await.unwrap();
        let lengths = store.shared.file.read(|tx| Ok((tx.open_table(ACCOUNTS)?.len()?, tx.open_table(ENDS)?.len()?)));
        assert_eq!(lengths, Ok((12, 10)), "ten end later, two never");
    }
}
