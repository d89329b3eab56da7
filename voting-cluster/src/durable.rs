//! Changes small files and folders so that a power cut leaves either the old state or the new.
//!
//! The gateway's crates use this too. It is no part of the stable interface.

use std::collections::BTreeMap;
use std::fs::{self, DirEntry, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use parking_lot::Mutex;
use serde::Serialize;
use tempfile::NamedTempFile;

const DRAFT_PREFIX: &str = ".voting-draft-";
/// No write takes this long, so an older draft belongs to a process that was killed.
const MAX_DRAFT_AGE: Duration = Duration::from_hours(1);

/// When this process last searched each folder for abandoned drafts. Some are large, and are written to under a lock.
static SWEPT: Mutex<BTreeMap<PathBuf, Instant>> = Mutex::new(BTreeMap::new());

/// Replaces the file `name` in `folder` with a private one that holds this JSON.
pub(crate) fn replace_json(folder: &Path, name: &str, value: &impl Serialize) -> io::Result<()> {
    replace(&folder.join(name), &serde_json::to_vec_pretty(value)?)
}

/// Creates or replaces a private file, in a folder that exists. The change survives a power cut.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    swap(path, bytes)?;
    flush_folder(&path.with_file_name(""))
}

/// Like [`replace`], but a power cut may bring the old file back until the folder is flushed.
pub fn swap(path: &Path, bytes: &[u8]) -> io::Result<()> {
    // Its name is random, because a command may write the same file as the server. Its mode is 0600.
    let mut file = NamedTempFile::with_prefix_in(DRAFT_PREFIX, path.with_file_name(""))?;
    if is_sweep_due(path.with_file_name("")) {
        let _ = remove_abandoned_drafts(&file); // what stays only wastes space
    }
    file.as_file_mut().write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}

/// Once is not enough: a server that restarts at once finds its last draft still too young.
fn is_sweep_due(folder: PathBuf) -> bool {
    let mut swept = SWEPT.lock();
    let is_due = swept.get(&folder).is_none_or(|last| last.elapsed() > MAX_DRAFT_AGE);
    if is_due {
        swept.insert(folder, Instant::now());
    }
    is_due
}

/// Removes the drafts that killed processes have left beside a new one.
fn remove_abandoned_drafts(new: &NamedTempFile) -> io::Result<()> {
    // The folder may be on a share, which has its own clock.
    let now = new.as_file().metadata()?.modified()?;
    for entry in fs::read_dir(new.path().with_file_name(""))? {
        let _ = entry.and_then(|entry| remove_if_abandoned(&entry, now)); // the others can still go
    }
    Ok(())
}

fn remove_if_abandoned(entry: &DirEntry, now: SystemTime) -> io::Result<()> {
    let is_draft = entry.file_name().to_string_lossy().starts_with(DRAFT_PREFIX);
    if is_draft && now.duration_since(entry.metadata()?.modified()?).is_ok_and(|age| age > MAX_DRAFT_AGE) {
        fs::remove_file(entry.path())?;
    }
    Ok(())
}

/// Removes the file `name` from `folder` for good.
pub(crate) fn remove(folder: &Path, name: &str) -> io::Result<()> {
    fs::remove_file(folder.join(name))?;
    flush_folder(folder)
}

/// Makes the names in a folder survive a power cut. The folder of a bare file name is empty, and means the current one.
pub fn flush_folder(folder: &Path) -> io::Result<()> {
    if !cfg!(unix) {
        return Ok(()); // elsewhere folders cannot be opened as files
    }
    File::open(if folder.as_os_str().is_empty() { Path::new(".") } else { folder })?.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replaced_file_is_private_and_leaves_nothing_beside_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        fs::write(&path, "the older token").unwrap();
        replace(&path, b"new").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"new");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
        #[cfg(unix)]
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&fs::metadata(&path).unwrap()) & 0o777, 0o600);
    }

    #[test]
    fn the_first_write_removes_abandoned_drafts_and_nothing_else() {
        let folder = tempfile::tempdir().unwrap();
        let create = |name: &str, age: Duration| {
            let path = folder.path().join(name);
            let file = File::create(&path).unwrap();
            file.set_modified(file.metadata().unwrap().modified().unwrap() - age).unwrap();
            path
        };
        let abandoned = create(".voting-draft-abandoned", 2 * MAX_DRAFT_AGE);
        let in_use = create(".voting-draft-in-use", Duration::ZERO);
        let other = create("key", 2 * MAX_DRAFT_AGE);
        replace(&folder.path().join("token"), b"new").unwrap();
        assert!(!abandoned.exists());
        assert!(in_use.exists());
        assert!(other.exists());
        let later = create(".voting-draft-later", 2 * MAX_DRAFT_AGE);
        replace(&folder.path().join("token"), b"newer").unwrap();
        assert!(later.exists(), "the folder is listed only once");
    }

    #[cfg(unix)]
    #[test]
    fn a_draft_that_cannot_be_removed_does_not_save_the_others() {
        let folder = tempfile::tempdir().unwrap();
        for number in 0..20 {
            let path = folder.path().join(format!("{DRAFT_PREFIX}{number}"));
            // Not even root can remove a folder as if it were a file.
            if number % 2 == 0 {
                fs::create_dir(&path).unwrap();
            } else {
                fs::write(&path, "").unwrap();
            }
            File::open(&path).unwrap().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        }
        replace(&folder.path().join("token"), b"new").unwrap();
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 11);
    }
}
