//! Changes small files and folders so that a power cut leaves either the old state or the new.
//!
//! The gateway's crates use this too. It is no part of the stable interface.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

use serde::Serialize;
use tempfile::NamedTempFile;

/// Replaces the file `name` in `folder` with a private one that holds this JSON.
pub(crate) fn replace_json(folder: &Path, name: &str, value: &impl Serialize) -> io::Result<()> {
    replace(&folder.join(name), &serde_json::to_vec_pretty(value)?)
}

/// Creates or replaces a private file, in a folder that exists. The change survives a power cut.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    swap(path, bytes)?;
    flush_folder(folder_of(path))
}

/// Like [`replace`], but a power cut may bring the old file back until the folder is flushed.
pub fn swap(path: &Path, bytes: &[u8]) -> io::Result<()> {
    // Its name is random, because a command may write the same file as the server. Its mode is 0600.
    let mut file = NamedTempFile::new_in(folder_of(path))?;
    file.as_file_mut().write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}

/// Returns the folder of a file, which is `.` for a bare name.
pub fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Removes the file `name` from `folder` for good.
pub(crate) fn remove(folder: &Path, name: &str) -> io::Result<()> {
    fs::remove_file(folder.join(name))?;
    flush_folder(folder)
}

/// Makes the names in a folder survive a power cut.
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
}
