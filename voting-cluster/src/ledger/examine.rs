//! Looks for damage in the files of a stopped server, by opening them as a start would, but on a [`ReadOnlyDisk`].

use std::path::{Path, PathBuf};
use std::sync::Arc;

use voting_core::chains::MAX_CHAINS;
use voting_core::ids::PartitionId;

use super::disk::{Disk as _, with_suffix};
use super::error::FileError;
use super::file::{DatabaseFile, Purpose};
use super::file_name;
use super::read_only::ReadOnlyDisk;

/// The file is read once, in order.
const CACHE_BYTES: usize = 2 * 1024 * 1024;

/// Returns a sentence for each damaged or missing database in `folder` whose name has one of these stems, in any chain. Returns
/// `None` if a server is using them. It changes nothing, and reads every file in full.
#[must_use]
pub fn find_damage(folder: &Path, stems: &[&str]) -> Option<Vec<String>> {
    let mut paths = Vec::new();
    for stem in stems {
        for partition in (0..MAX_CHAINS).map(PartitionId) {
            let path = folder.join(file_name(stem, partition));
            if partition == PartitionId::MAIN || path.exists() || was_created(&path) {
                paths.push(path);
            }
        }
    }
    if is_any_in_use(&paths) {
        return None;
    }
    let faults = paths.iter().filter_map(|path| examine(path).err()).collect();
    // Holding the locks would keep a server from starting. So one may have started, and changed the files under us.
    if is_any_in_use(&paths) { None } else { Some(faults) }
}

/// An interrupted creation leaves an empty identity file.
fn was_created(path: &Path) -> bool {
    with_suffix(path, "identity").metadata().is_ok_and(|file| file.len() > 0)
}

fn is_any_in_use(paths: &[PathBuf]) -> bool {
    let is_locked = |path: &PathBuf| {
        ReadOnlyDisk.lock(&with_suffix(path, "identity")).is_err_and(|error| error.kind() == std::io::ErrorKind::WouldBlock)
    };
    paths.iter().any(is_locked)
}

fn examine(path: &Path) -> Result<(), String> {
    if !path.try_exists().map_err(|error| format!("{}: {error}", path.display()))? {
        return Err(format!("{} is missing", path.display()));
    }
    let open = |identity: &str| {
        let purpose = Purpose { identity, cache_bytes: CACHE_BYTES, has_log: true };
        DatabaseFile::open(Arc::new(ReadOnlyDisk), path, purpose, |_| Ok(())).map(drop)
    };
    // Nobody has the empty name, so the first attempt tells us the owner.
    let opened = match open("") {
        Err(FileError::Foreign(owner)) => open(&owner),
        other => other,
    };
    opened.map_err(|error| match error {
        FileError::Foreign(owner) => format!("{} belongs to another owner: {owner}", path.display()),
        other => other.to_string(),
    })
}
