//! Reads what one process uses from Linux's `/proc`. Other ways cannot reset a peak, or give the time of children that have ended.

use std::os::unix::fs::MetadataExt as _;
use std::time::Duration;
use std::{fs, io};

use crate::usage::BLOCK_BYTES;

/// The unit of proc_pid_stat(5), which is the same on every architecture that Rust supports.
const TICK: Duration = Duration::from_millis(10);
/// The number of fields between a process's name and its four times.
const FIELDS_BEFORE_TIMES: usize = 11;

/// Processor time so far.
#[derive(Debug, Clone, Copy)]
pub(super) struct Times {
    pub(super) own: Duration,
    /// That of the children which the process has waited for.
    pub(super) children: Duration,
}

pub(super) fn times(pid: u32) -> io::Result<Times> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    parse_times(&stat).ok_or_else(|| io::Error::other(format!("/proc/{pid}/stat has no times")))
}

fn parse_times(stat: &str) -> Option<Times> {
    let mut fields = stat.rsplit_once(") ")?.1.split(' ').skip(FIELDS_BEFORE_TIMES);
    let mut next = || Some(TICK * fields.next()?.parse::<u32>().ok()?);
    Some(Times { own: next()? + next()?, children: next()? + next()? })
}

/// Lowers the peak of the resident memory to its present size.
pub(super) fn reset_peak_memory(pid: u32) -> io::Result<()> {
    fs::write(format!("/proc/{pid}/clear_refs"), "5")
}

/// Returns the bytes of the open files that have no name, and so are in no folder. Large elections spill to such files.
pub(super) fn unnamed_file_bytes(pid: u32) -> u64 {
    // Descriptors close at any moment, and then occupy nothing.
    let descriptors = fs::read_dir(format!("/proc/{pid}/fd")).into_iter().flatten().flatten();
    let files = descriptors.filter_map(|descriptor| fs::metadata(descriptor.path()).ok());
    files.filter(|file| file.is_file() && file.nlink() == 0).map(|file| file.blocks() * BLOCK_BYTES).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_found_behind_any_name() {
        let times = parse_times("7 (a) b) S 1 7 7 0 -1 4194304 90 0 0 0 100 50 20 5 20 0 1").unwrap();
        assert_eq!(times.own, Duration::from_millis(1_500));
        assert_eq!(times.children, Duration::from_millis(250));
    }
}
