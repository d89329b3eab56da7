//! Everything that a [database file](super::file) asks of the operating system, so that tests can cut the power beneath it.

use std::fmt::Debug;
use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::ops::Range;
use std::path::{Path, PathBuf};

use redb::{Builder, Database, DatabaseError};

use crate::{durable, private};

/// The unit in which Linux writes files to the disk.
pub(super) const PAGE_BYTES: usize = 4_096;

/// A file system. Contents survive a power cut once their file is flushed, and names once their folder is.
pub(crate) trait Disk: Debug + Send + Sync {
    fn exists(&self, path: &Path) -> io::Result<bool>;

    /// Creates a database. An earlier file of that name is lost.
    fn create_database(&self, path: &Path) -> Result<Database, DatabaseError>;

    /// Opens a database. An empty file is an error.
    fn open_database(&self, builder: &Builder, path: &Path) -> Result<Database, DatabaseError>;

    /// Opens or creates a file and locks it. Fails with [`io::ErrorKind::WouldBlock`] if it is locked already.
    fn lock(&self, path: &Path) -> io::Result<Box<dyn LockedFile>>;

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()>;

    fn remove(&self, path: &Path) -> io::Result<()>;

    /// Flushes the folder of `path`, so that this name survives a power cut.
    fn flush_name(&self, path: &Path) -> io::Result<()>;
}

/// A small file, locked until it is dropped.
pub(crate) trait LockedFile: Debug + Send {
    /// Returns the first bytes, at most `limit`.
    fn read_start(&mut self, limit: u64) -> io::Result<Vec<u8>>;

    fn write_at(&mut self, start: u64, bytes: &[u8]) -> io::Result<()>;

    /// Fills whole pages, which are to be overwritten one at a time.
    fn write_zeros(&mut self, range: Range<u64>) -> io::Result<()>;

    fn flush_to_disk(&mut self) -> io::Result<()>;
}

/// The machine's file system. Every file that it opens is [private].
#[derive(Debug)]
pub(crate) struct RealDisk;

impl Disk for RealDisk {
    fn exists(&self, path: &Path) -> io::Result<bool> {
        path.try_exists()
    }

    fn create_database(&self, path: &Path) -> Result<Database, DatabaseError> {
        private::create_file(path)?; // redb's own would follow the umask
        Builder::new().create(path)
    }

    fn open_database(&self, builder: &Builder, path: &Path) -> Result<Database, DatabaseError> {
        private::tighten(path);
        builder.open(path)
    }

    fn lock(&self, path: &Path) -> io::Result<Box<dyn LockedFile>> {
        private::tighten(path);
        let file = private::options().read(true).write(true).create(true).truncate(false).open(path)?;
        file.try_lock()?;
        Ok(Box::new(file))
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::rename(from, to)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        fs::remove_file(path)
    }

    fn flush_name(&self, path: &Path) -> io::Result<()> {
        durable::flush_folder(&path.with_file_name(""))
    }
}

impl LockedFile for File {
    fn read_start(&mut self, limit: u64) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.rewind()?;
        self.take(limit).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    fn write_at(&mut self, start: u64, bytes: &[u8]) -> io::Result<()> {
        self.seek(SeekFrom::Start(start))?;
        self.write_all(bytes)
    }

    fn write_zeros(&mut self, range: Range<u64>) -> io::Result<()> {
        self.seek(SeekFrom::Start(range.start))?;
        // Linux would cache one large write as a unit, and mark all of it as changed whenever one of its pages is.
        range.step_by(PAGE_BYTES).try_for_each(|_| self.write_all(&[0; PAGE_BYTES]))
    }

    fn flush_to_disk(&mut self) -> io::Result<()> {
        self.sync_data()
    }
}

pub(super) fn with_suffix(path: &Path, ending: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".");
    name.push(ending);
    name.into()
}
