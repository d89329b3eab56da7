//! Runs a command of the program as an operator would, and measures it.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use super::figures::Role;
use super::meter::Used;
use super::process::{times, unnamed_file_bytes};
use crate::error::{BenchError, Result, failed};
use crate::usage::peak_memory;

/// A process's peak goes with it, so growth in its last interval is missed.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(10);
/// A command that uses no processor time for this long has stalled.
const STALL_TIMEOUT: Duration = Duration::from_secs(180);

/// A command that has succeeded.
pub(super) struct Finished {
    pub(super) used: Used,
    /// What it printed, as JSON.
    pub(super) output: Vec<u8>,
}

/// Kills a command that is given up.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill(); // it has usually ended
        let _ = self.0.wait();
    }
}

/// Runs `program` in `folder`, which also gets its output and its state.
pub(super) async fn run(program: &Path, folder: &Path, role: Role, args: &[&str]) -> Result<Finished> {
    let name = format!("`voting {}`", args.join(" "));
    let output = folder.join("command.out");
    let errors = folder.join("command.err");
    let mut command = Command::new(std::path::absolute(program).map_err(failed)?);
    command.args(args).args(["--output", "json"]).current_dir(folder).env("VOTING_STATE_DIR", folder.join("state"));
    command.stdin(Stdio::null());
    command.stdout(File::create(&output).map_err(BenchError::Folder)?);
    command.stderr(File::create(&errors).map_err(BenchError::Folder)?);

    let children_time = || times(std::process::id()).map(|times| times.children).map_err(failed);
    let time_before = children_time()?;
    let mut running = Running(command.spawn().map_err(|error| failed(format!("{name} does not start: {error}")))?);
    let pid = running.0.id();
    let mut used = Used { role, time: Duration::ZERO, peak_memory: 0, unnamed_file_bytes: 0 };
    let mut moved_at = Instant::now();
    let status = loop {
        if let Some(status) = running.0.try_wait().map_err(failed)? {
            break status;
        }
        // A process that has just ended reports no memory.
        used.peak_memory = used.peak_memory.max(peak_memory(pid).unwrap_or(0));
        used.unnamed_file_bytes = used.unnamed_file_bytes.max(unnamed_file_bytes(pid));
        let time = times(pid).map_err(failed)?.own;
        if time > used.time {
            used.time = time;
            moved_at = Instant::now();
        }
        if moved_at.elapsed() > STALL_TIMEOUT {
            return Err(failed(format!("{name} has done nothing for {} s", STALL_TIMEOUT.as_secs())));
        }
        tokio::time::sleep(SAMPLE_INTERVAL).await;
    };
    used.time = children_time()?.saturating_sub(time_before);
    if !status.success() {
        let errors = fs::read_to_string(&errors).map_err(BenchError::Folder)?;
        return Err(failed(format!("{name} ended with {status}: {}", errors.trim())));
    }
    Ok(Finished { used, output: fs::read(&output).map_err(BenchError::Folder)? })
}
