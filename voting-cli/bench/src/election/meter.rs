//! Adds up what the processes of each role use within one step, although some start or end meanwhile.

use std::io;
use std::time::Duration;

use super::figures::Role;
use super::process::{reset_peak_memory, times, unnamed_file_bytes};
use crate::error::{BenchError, Result, failed};
use crate::usage::peak_memory;

/// What one process has used within a step.
#[derive(Debug, Clone, Copy)]
pub(super) struct Used {
    pub(super) role: Role,
    pub(super) time: Duration,
    pub(super) peak_memory: u64,
    pub(super) unnamed_file_bytes: u64,
}

/// A running process.
struct Watched {
    role: Role,
    pid: u32,
    /// Its processor time when the step began.
    time_before: Duration,
}

#[derive(Default)]
pub(super) struct Meter {
    running: Vec<Watched>,
    /// The processes that have ended within this step.
    ended: Vec<Used>,
}

impl Meter {
    /// Adds a process. If a step is under way, all its time so far belongs to that.
    pub(super) fn watch(&mut self, role: Role, pid: u32) {
        self.running.push(Watched { role, pid, time_before: Duration::ZERO });
    }

    /// Takes the last reading of a process that is about to be killed.
    pub(super) fn retire(&mut self, pid: u32) -> Result<()> {
        for process in self.running.extract_if(.., |process| process.pid == pid) {
            self.ended.push(Used { unnamed_file_bytes: 0, ..process.used()? });
        }
        Ok(())
    }

    /// Adds a command that has ended.
    pub(super) fn add(&mut self, used: Used) {
        self.ended.push(used);
    }

    pub(super) fn begin_step(&mut self) -> Result<()> {
        self.ended.clear();
        for process in &mut self.running {
            process.time_before = process.time()?;
            reset_peak_memory(process.pid).map_err(|error| process.unreadable(error))?;
        }
        Ok(())
    }

    /// Returns what each process has used since the step began.
    pub(super) fn read(&self) -> Result<Vec<Used>> {
        let mut all = self.ended.clone();
        for process in &self.running {
            all.push(process.used()?);
        }
        Ok(all)
    }
}

impl Watched {
    fn time(&self) -> Result<Duration> {
        let times = times(self.pid).map_err(|error| self.unreadable(error))?;
        // Redis rewrites its log in a child. The client's children have roles of their own.
        Ok(if self.role == Role::Client { times.own } else { times.own + times.children })
    }

    fn used(&self) -> Result<Used> {
        Ok(Used {
            role: self.role,
            time: self.time()?.saturating_sub(self.time_before),
            peak_memory: peak_memory(self.pid).ok_or_else(|| self.unreadable(io::ErrorKind::NotFound.into()))?,
            unnamed_file_bytes: unnamed_file_bytes(self.pid),
        })
    }

    fn unreadable(&self, error: io::Error) -> BenchError {
        failed(format!("the {} process {} has ended, or this is not Linux: {error}", self.role.name(), self.pid))
    }
}
