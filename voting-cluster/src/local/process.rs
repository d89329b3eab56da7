//! Processes that a test starts and that never outlive it.
//!
//! Each runs under a small shell that holds a pipe to the test: when the test ends, in whichever way,
//! the pipe closes and the shell kills what it started.

use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process, test_kill_process};

/// A shell script that starts the child, prints its process id, and kills it when the pipe closes. It waits for the child, so no
/// zombie remains.
const SUPERVISOR_SCRIPT: &str = r#"
exec 3>&2 4<&0 </dev/null
"$@" 1>&3 3>&- 4<&- &
child=$!
echo "$child"
exec 1>&3
( read -r _ <&4; kill -9 "$child" ) &
guard=$!
exec 4<&-
wait "$child"
kill "$guard"
"#;

/// How long to wait for a process to exit.
const EXIT_TIMEOUT: Duration = Duration::from_secs(10);
/// How long to wait for a process to pause. A write to a busy disk must finish first.
const PAUSE_TIMEOUT: Duration = Duration::from_secs(60);
/// Lines of a log that a failure shows.
const LOG_TAIL_LINES: usize = 12;

/// Returns the last lines of a log, which say why a process ended.
pub(crate) fn log_tail(path: &Path) -> String {
    let log = std::fs::read_to_string(path).unwrap_or_default();
    let lines: Vec<_> = log.lines().collect();
    lines[lines.len().saturating_sub(LOG_TAIL_LINES)..].join("\n")
}

/// A program to start.
#[derive(Debug)]
pub struct Spawn<'a> {
    /// Its name in messages.
    pub name: String,
    /// The program.
    pub program: &'a Path,
    /// Its arguments.
    pub args: Vec<String>,
    /// Additional environment variables.
    pub env: Vec<(String, String)>,
    /// Where its output goes, appended.
    pub log: &'a Path,
}

/// A running process, or one that was killed.
#[derive(Debug)]
pub struct Process {
    name: String,
    log: PathBuf,
    pid: Pid,
    supervisor: Child,
    _pipe: ChildStdin,
}

impl Process {
    /// Starts a program.
    ///
    /// # Panics
    /// If it cannot be started.
    #[must_use]
    pub fn start(spawn: Spawn<'_>) -> Self {
        let log = File::options().create(true).append(true).open(spawn.log).expect("the log can be written");
        let mut supervisor = Command::new("sh")
            .args(["-c", SUPERVISOR_SCRIPT, "keeper"])
            .arg(spawn.program)
            .args(&spawn.args)
            .envs(spawn.env)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(log)
            .spawn()
            .unwrap_or_else(|error| panic!("{} cannot be started: {error}", spawn.name));
        let pipe = supervisor.stdin.take().expect("stdin is piped");
        let mut pid_line = String::new();
        let output = supervisor.stdout.take().expect("stdout is piped");
        BufReader::new(output).read_line(&mut pid_line).expect("the shell tells the number of its child");
        let number: i32 = pid_line.trim().parse().unwrap_or_else(|_| panic!("{}: the shell said `{pid_line}`", spawn.name));
        let pid = Pid::from_raw(number).expect("a process has a number");
        Self { name: spawn.name, log: spawn.log.to_owned(), pid, supervisor, _pipe: pipe }
    }

    /// The process id.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.pid.as_raw_nonzero().get().unsigned_abs()
    }

    /// Whether the process exists, running or paused.
    #[must_use]
    pub fn is_alive(&mut self) -> bool {
        matches!(self.supervisor.try_wait(), Ok(None)) && test_kill_process(self.pid).is_ok()
    }

    /// Sends SIGKILL and waits for the process to exit.
    ///
    /// # Panics
    /// If it does not end, or had ended before.
    pub fn kill(&mut self) {
        assert!(self.is_alive(), "{} had ended before it was killed\n{}", self.name, log_tail(&self.log));
        self.signal(Signal::KILL);
        self.wait();
    }

    /// Sends SIGTERM and waits for the process to exit.
    ///
    /// # Panics
    /// If it does not end in time.
    pub fn terminate(&mut self) {
        self.signal(Signal::TERM);
        self.wait();
    }

    /// Sends SIGSTOP to simulate a hung machine, and waits until all threads have stopped.
    ///
    /// # Panics
    /// If it is not running, or does not stop.
    pub fn pause(&self) {
        self.signal(Signal::STOP);
        // One thread receives the signal and stops the others. They keep running while it waits for a processor or the disk.
        let started = Instant::now();
        while self.has_running_thread() {
            assert!(started.elapsed() < PAUSE_TIMEOUT, "{} does not stop", self.name);
            std::thread::sleep(Duration::from_millis(1));
        }
    }

    /// Reads the thread states from proc_pid_stat(5). Always `false` on a system without `/proc`.
    fn has_running_thread(&self) -> bool {
        let threads = std::fs::read_dir(format!("/proc/{}/task", self.id())).into_iter().flatten().flatten();
        let mut stats = threads.filter_map(|thread| std::fs::read_to_string(thread.path().join("stat")).ok());
        stats.any(|stat| stat.rsplit_once(") ").is_some_and(|(_, state)| !state.starts_with(['T', 't', 'Z', 'X'])))
    }

    /// Sends SIGCONT.
    ///
    /// # Panics
    /// If it is gone.
    pub fn resume(&self) {
        self.signal(Signal::CONT);
    }

    /// Sends SIGUSR1, which makes an authority step its clock.
    ///
    /// # Panics
    /// If it is gone.
    pub fn notify(&self) {
        self.signal(Signal::USR1);
    }

    fn signal(&self, signal: Signal) {
        kill_process(self.pid, signal)
            .unwrap_or_else(|error| panic!("{} takes no signal: {error}\n{}", self.name, log_tail(&self.log)));
    }

    /// Waits until it has ended by itself.
    ///
    /// # Panics
    /// If it does not end in time.
    pub fn wait(&mut self) {
        let started = Instant::now();
        while self.is_alive() {
            assert!(started.elapsed() < EXIT_TIMEOUT, "{} does not end", self.name);
            std::thread::sleep(Duration::from_millis(5));
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        if self.is_alive() {
            let _ = kill_process(self.pid, Signal::KILL); // also kills a paused process
        }
        let _ = self.supervisor.wait();
    }
}
