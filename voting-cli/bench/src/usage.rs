//! Measures what this process and the processes that it has started take from the machine.

use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::Duration;

use sysinfo::{Pid, ProcessRefreshKind, ProcessesToUpdate, System};

use crate::error::{BenchError, Result, failed};

/// The unit of `st_blocks`, whatever the file system's own is.
pub(crate) const BLOCK_BYTES: u64 = 512;

/// The use of the machine so far.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Usage {
    /// The processor time of this process.
    pub(crate) own_time: Duration,
    /// The processor time of all its descendants.
    pub(crate) server_time: Duration,
    /// Their resident bytes.
    pub(crate) server_memory: u64,
    /// The sum of their highest resident bytes, on Linux.
    pub(crate) server_peak_memory: Option<u64>,
    /// The bytes that the files in the server's folder occupy.
    pub(crate) disk: u64,
}

impl Usage {
    pub(crate) fn now(folder: &Path) -> Result<Self> {
        let mut system = System::new().map_err(failed)?;
        let what = ProcessRefreshKind::nothing().without_tasks().with_cpu().with_memory();
        system.refresh_processes_specifics(ProcessesToUpdate::All, true, what);
        let own = Pid::from_u32(std::process::id());
        let mut usage = Self { disk: occupied(folder).map_err(BenchError::Folder)?, ..Self::default() };
        for (pid, process) in system.processes() {
            let time = Duration::from_millis(process.accumulated_cpu_time());
            if *pid == own {
                usage.own_time = time;
            } else if std::iter::successors(process.parent(), |pid| system.process(*pid)?.parent()).any(|pid| pid == own) {
                usage.server_time += time;
                usage.server_memory += process.memory();
                if let Some(peak) = peak_memory(pid.as_u32()) {
                    *usage.server_peak_memory.get_or_insert(0) += peak;
                }
            }
        }
        Ok(usage)
    }
}

pub(crate) fn peak_memory(pid: u32) -> Option<u64> {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let kibibytes = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB"))?;
    Some(kibibytes.trim().parse::<u64>().ok()? * 1024)
}

/// Counts blocks instead of lengths, because a database lengthens its file ahead of use.
pub(crate) fn occupied(path: &Path) -> io::Result<u64> {
    let found = match path.symlink_metadata() {
        // The servers create and delete files meanwhile.
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(0),
        found => found?,
    };
    if !found.is_dir() {
        return Ok(found.blocks() * BLOCK_BYTES);
    }
    path.read_dir()?.map(|entry| occupied(&entry?.path())).sum()
}
