//! Temporary disk storage for verifying elections that do not fit in memory.

use std::fmt;
use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt as _;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Path, PathBuf};

use parking_lot::RwLock;
use redb::{Builder, Database, ReadOnlyTable, ReadableDatabase as _, StorageBackend, TableDefinition};
use voting_core::seams::Scratch;
use voting_core::seams::scratch::Record;

/// The size of redb's page cache. The operating system caches the rest of the file if it can.
const CACHE_BYTES: usize = 32 << 20;

/// A database in an unnamed file. The first write creates it, and it disappears when the process ends, even in a crash.
#[derive(Default)]
pub struct ScratchFile {
    folder: Option<PathBuf>,
    opened: RwLock<Option<OpenDatabase>>,
}

struct OpenDatabase {
    database: Database,
    /// Snapshots of the tables after the last write, by table number.
    tables: Vec<Table>,
}

type Table = ReadOnlyTable<&'static [u8], &'static [u8]>;

impl fmt::Debug for ScratchFile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ScratchFile").field("folder", &self.folder).finish_non_exhaustive()
    }
}

// Callers may use it across `catch_unwind`, which `parking_lot` locks alone would forbid.
impl UnwindSafe for ScratchFile {}
impl RefUnwindSafe for ScratchFile {}

impl ScratchFile {
    /// Places the file in `folder` instead of `$TMPDIR` or `/var/tmp`.
    pub fn within(folder: impl Into<PathBuf>) -> Self {
        Self { folder: Some(folder.into()), opened: RwLock::default() }
    }

    fn open(&self) -> io::Result<OpenDatabase> {
        // Avoid `/tmp`, which is often in memory.
        let large = std::env::var_os("TMPDIR").is_none().then_some(Path::new("/var/tmp"));
        let file = match (&self.folder, large) {
            (Some(folder), _) => tempfile::tempfile_in(folder),
            (None, Some(large)) => tempfile::tempfile_in(large).or_else(|_| tempfile::tempfile()),
            (None, None) => tempfile::tempfile(),
        };
        let database = Builder::new().set_cache_size(CACHE_BYTES).create_with_backend(UnflushedFile(file?)).map_err(io_error)?;
        Ok(OpenDatabase { database, tables: Vec::new() })
    }

    fn read_table<T: Default>(&self, table: u32, read: impl FnOnce(&Table) -> Result<T, redb::StorageError>) -> io::Result<T> {
        let opened = self.opened.read();
        let table = opened.as_ref().and_then(|opened| opened.tables.get(table as usize));
        table.map_or_else(|| Ok(T::default()), |table| read(table).map_err(io_error))
    }
}

impl Scratch for ScratchFile {
    fn get(&self, table: u32, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        self.read_table(table, |table| Ok(table.get(key)?.map(|value| value.value().to_vec())))
    }

    fn put(&self, table: u32, records: &mut dyn Iterator<Item = Record>) -> io::Result<()> {
        let mut opened = self.opened.write();
        let opened = match opened.as_mut() {
            Some(opened) => opened,
            None => opened.insert(self.open()?),
        };
        opened.put(table as usize, records).map_err(io_error)
    }

    fn scan(&self, table: u32, from: &[u8], most: usize) -> io::Result<Vec<Record>> {
        self.read_table(table, |table| {
            let records = table.range(from..)?.take(most);
            records.map(|record| record.map(|(key, value)| (key.value().to_vec(), value.value().to_vec()))).collect()
        })
    }
}

impl OpenDatabase {
    fn put(&mut self, table: usize, records: &mut dyn Iterator<Item = Record>) -> Result<(), redb::Error> {
        let names: Vec<String> = (0..self.tables.len().max(table + 1)).map(|number| number.to_string()).collect();
        let definition = |name| TableDefinition::<&[u8], &[u8]>::new(name);
        self.tables.clear(); // redb cannot reuse pages while a snapshot is open
        let written = self.database.begin_write()?;
        for (number, name) in names.iter().enumerate() {
            let mut opened = written.open_table(definition(name))?;
            if number == table {
                for (key, value) in &mut *records {
                    opened.insert(key.as_slice(), value.as_slice())?;
                }
            }
        }
        written.commit()?;
        let read = self.database.begin_read()?;
        self.tables = names.iter().map(|name| read.open_table(definition(name))).collect::<Result<_, _>>()?;
        Ok(())
    }
}

/// Converts a redb error, preserving an underlying I/O error.
fn io_error(error: impl Into<redb::Error>) -> io::Error {
    match error.into() {
        redb::Error::Io(error) => error,
        other => io::Error::other(other),
    }
}

/// A file that is never flushed: nobody reads it after this process.
#[derive(Debug)]
struct UnflushedFile(File);

impl StorageBackend for UnflushedFile {
    fn len(&self) -> io::Result<u64> {
        Ok(self.0.metadata()?.len())
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> io::Result<()> {
        self.0.read_exact_at(out, offset)
    }

    fn set_len(&self, len: u64) -> io::Result<()> {
        self.0.set_len(len)
    }

    fn sync_data(&self) -> io::Result<()> {
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> io::Result<()> {
        self.0.write_all_at(data, offset)
    }
}
