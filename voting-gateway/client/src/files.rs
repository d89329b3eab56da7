//! Private files that survive a crash.
//!
//! Files are 0600 and directories 0700. Every file is written under a temporary name, flushed and renamed, so that a crash leaves
//! the old one or the new one.

use std::fs::{self, File, TryLockError};
use std::io::{self, Write as _};
use std::path::Path;
use std::time::Duration;

use crate::error::StorageError;

/// Timeout for a lock that another program holds. It exceeds the default time for which a vote waits.
const LOCK_TIMEOUT: Duration = Duration::from_secs(150);
/// Interval between attempts to take a lock.
const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(50);

type Result<T> = std::result::Result<T, StorageError>;

/// Reads a file; `None` if there is none.
pub fn read(path: &Path) -> Result<Option<Vec<u8>>> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(bytes)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(StorageError::io("read", path, error)),
    }
}

/// Replaces a file atomically and durably.
pub fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    stage(path, bytes)
        .and_then(|file| file.persist(path).map_err(|error| error.error))
        .map_err(|error| StorageError::io("write", path, error))?;
    sync_parent(path)
}

/// Creates a file durably. Returns `false` and changes nothing if it exists.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<bool> {
    let staged = stage(path, bytes).map_err(|error| StorageError::io("write", path, error))?;
    match staged.persist_noclobber(path) {
        Ok(_) => sync_parent(path).map(|()| true),
        Err(error) if error.error.kind() == io::ErrorKind::AlreadyExists => Ok(false),
        Err(error) => Err(StorageError::io("write", path, error.error)),
    }
}

/// Removes a file if it exists.
pub fn remove(path: &Path) -> Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(StorageError::io("remove", path, error)),
        _ => Ok(()),
    }
}

/// Names in a directory, sorted; none if it does not exist.
pub fn list(path: &Path) -> Result<Vec<String>> {
    let entries = match fs::read_dir(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(|error| StorageError::io("list", path, error))?,
    };
    let mut names: Vec<_> = entries.filter_map(|entry| entry.ok()?.file_name().into_string().ok()).collect();
    names.sort();
    Ok(names)
}

/// A lock between processes, held until dropped.
#[derive(Debug)]
pub struct FileLock {
    _file: File,
}

/// Takes a lock, waiting up to 150 seconds.
pub async fn lock(path: &Path) -> Result<FileLock> {
    let waiting = tokio::time::timeout(LOCK_TIMEOUT, async {
        loop {
            if let Some(lock) = try_lock(path)? {
                return Ok(lock);
            }
            tokio::time::sleep(LOCK_POLL_INTERVAL).await;
        }
    });
    waiting.await.unwrap_or_else(|_| Err(StorageError::Locked { path: path.to_owned(), waited: LOCK_TIMEOUT }))
}

/// Takes the lock if it is free.
pub fn try_lock(path: &Path) -> Result<Option<FileLock>> {
    ensure_parent(path).map_err(|error| StorageError::io("create the directory of", path, error))?;
    let mut options = File::options();
    options.create(true).truncate(false).write(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let file = options.open(path).map_err(|error| StorageError::io("open", path, error))?;
    match file.try_lock() {
        Ok(()) => Ok(Some(FileLock { _file: file })),
        Err(TryLockError::WouldBlock) => Ok(None),
        Err(TryLockError::Error(error)) => Err(StorageError::io("lock", path, error)),
    }
}

/// Returns the directory of a file, which is `.` for a bare name.
#[must_use]
pub fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

fn stage(path: &Path, bytes: &[u8]) -> io::Result<tempfile::NamedTempFile> {
    ensure_parent(path)?;
    let mut file = tempfile::NamedTempFile::new_in(parent(path))?; // created 0600
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    Ok(file)
}

fn ensure_parent(path: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(parent(path))
}

/// Makes the rename itself durable.
fn sync_parent(path: &Path) -> Result<()> {
    if !cfg!(unix) {
        return Ok(()); // elsewhere folders cannot be opened as files
    }
    File::open(parent(path))
        .and_then(|directory| directory.sync_all())
        .map_err(|error| StorageError::io("flush the directory of", path, error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_private_whole_and_created_once() {
        let root = tempfile::tempdir().unwrap();
        let path = root.path().join("a/b/key");
        assert!(write_new(&path, b"first").unwrap());
        assert!(!write_new(&path, b"second").unwrap());
        assert_eq!(read(&path).unwrap().unwrap(), b"first");
        write(&path, b"third").unwrap();
        assert_eq!(read(&path).unwrap().unwrap(), b"third");
        assert_eq!(list(&root.path().join("a/b")).unwrap(), ["key"], "nothing staged is left behind");
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt as _;
            assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
            assert_eq!(fs::metadata(root.path().join("a")).unwrap().permissions().mode() & 0o777, 0o700);
        }
    }

    #[test]
    fn a_lock_excludes_until_it_is_dropped() {
        let root = tempfile::tempdir().unwrap();
        let path = root.path().join("lock");
        let held = try_lock(&path).unwrap();
        assert!(held.is_some() && try_lock(&path).unwrap().is_none());
        drop(held);
        assert!(try_lock(&path).unwrap().is_some());
    }
}
