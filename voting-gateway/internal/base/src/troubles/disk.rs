//! How much room the data folder has left.

use std::path::Path;

/// A disk is nearly full once less than a tenth of it is free. On a large disk, this much is still plenty.
const PLENTY_BYTES: u64 = 2_000_000_000;
/// With less than this, the next write may fail and stop the server.
const LAST_BYTES: u64 = 20_000_000;

/// The size of a disk and what is free of it, in bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Space {
    pub free: u64,
    pub total: u64,
}

impl Space {
    /// Measures the disk that holds `folder`. What is reserved for root does not count as free.
    #[cfg(unix)]
    pub fn of(folder: &Path) -> Option<Self> {
        let disk = rustix::fs::statvfs(folder).ok()?;
        let space = Self { free: disk.f_bavail.saturating_mul(disk.f_frsize), total: disk.f_blocks.saturating_mul(disk.f_frsize) };
        (space.total > 0).then_some(space) // some file systems report no size
    }

    #[cfg(not(unix))]
    pub fn of(_folder: &Path) -> Option<Self> {
        None
    }

    pub const fn is_full(self) -> bool {
        self.free < LAST_BYTES
    }

    /// Describes the shortage, if there is one.
    pub fn shortage(self, folder: &Path) -> Option<String> {
        let is_short = self.is_full() || self.free < PLENTY_BYTES.min(self.total / 10);
        let (megabytes, gigabytes) = (self.free / 1_000_000, self.total as f64 / 1e9);
        is_short.then(|| format!("Only {megabytes} MB of {gigabytes:.1} GB are free on the disk that holds {}.", folder.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GB: u64 = 1_000_000_000;

    #[test]
    fn the_warning_comes_before_the_disk_is_full_and_spares_large_disks() {
        let shortage = |free, total| Space { free, total }.shortage(Path::new("/data"));
        assert_eq!(shortage(GB / 2, 10 * GB).unwrap(), "Only 500 MB of 10.0 GB are free on the disk that holds /data.");
        assert_eq!((shortage(GB, 10 * GB), shortage(3 * GB, 1_000 * GB)), (None, None));
        assert!(shortage(GB, 1_000 * GB).is_some());
        assert!(!Space { free: GB / 2, total: 10 * GB }.is_full());
    }

    #[cfg(unix)]
    #[test]
    fn a_real_folder_is_measured() {
        let folder = tempfile::tempdir().unwrap();
        let space = Space::of(folder.path()).unwrap();
        assert!(0 < space.free && space.free <= space.total, "{space:?}");
        assert_eq!(Space::of(&folder.path().join("missing")), None);
    }
}
