//! Measures work in a child process, so that set-up does not count towards its memory.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// Runs this program again with a mode and a path. Returns the seconds and bytes of memory that it [`report`]s.
pub(crate) fn in_child_process(word: &str, path: &Path) -> [f64; 2] {
    let ended = Command::new(std::env::current_exe().unwrap()).arg(word).arg(path).output().unwrap();
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    let said = String::from_utf8(ended.stdout).unwrap();
    said.split_whitespace().map(|number| number.parse().unwrap()).collect::<Vec<_>>().try_into().unwrap()
}

/// Prints the elapsed seconds and this process's peak memory in bytes.
pub(crate) fn report(started: Instant) {
    let seconds = started.elapsed().as_secs_f64();
    let status = std::fs::read_to_string("/proc/self/status").expect("a system that tells of memory in /proc");
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
    println!("{seconds} {}", line.trim().trim_end_matches("kB").trim().parse::<u64>().unwrap() * 1_024);
}
