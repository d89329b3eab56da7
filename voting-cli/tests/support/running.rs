//! A command that is still running.

use std::fs::File;
use std::path::PathBuf;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use serde_json::Value;

use super::history::Arriving;
use super::{Ended, PATIENCE, Person};

/// A child process. Dropping it kills it, like a power cut.
pub(crate) struct Running {
    child: Child,
    stdout: PathBuf,
    stderr: PathBuf,
}

impl Running {
    pub(crate) fn start(person: &Person, args: &[&str]) -> Self {
        let mut command = std::process::Command::new(&person.program);
        command
            .env_clear()
            .env("VOTING_STATE_DIR", person.state_dir())
            .env("VOTING_URL", &person.url)
            .envs(person.env.clone())
            .args(args);
        // Redirect to files, so that a full pipe never blocks the process.
        let (stdout, stderr) = (person.path("running.stdout"), person.path("running.stderr"));
        let file = |path: &PathBuf| File::create(path).unwrap();
        let child = command.stdin(Stdio::null()).stdout(file(&stdout)).stderr(file(&stderr)).spawn().unwrap();
        Self { child, stdout, stderr }
    }

    /// Starts `voting serve` on any free port, and returns it with its address.
    pub(crate) fn serve(operator: &Person, config: &str) -> (Self, String) {
        let mut server = Self::start(operator, &["serve", "--config", config, "--listen", "127.0.0.1:0", "--output", "json"]);
        let url = server.started()["url"].as_str().unwrap().to_owned();
        (server, url)
    }

    /// Waits for the startup message and returns it.
    pub(crate) fn started(&mut self) -> Value {
        self.watch(self.stdout.clone(), |said| serde_json::from_str(said).ok())
    }

    /// Waits for a line on stderr that contains `text`, and returns the rest of that line.
    pub(crate) fn wait_for(&mut self, text: &str) -> String {
        self.watch(self.stderr.clone(), |said| Some(said.split_once(text)?.1.split_once('\n')?.0.trim().to_owned()))
    }

    /// Reads one of its outputs until `find` finds something in it.
    fn watch<T>(&mut self, output: PathBuf, find: impl Fn(&str) -> Option<T>) -> T {
        let since = Instant::now();
        loop {
            let said = std::fs::read_to_string(&output).unwrap();
            if let Some(found) = find(&said) {
                return found;
            }
            assert!(!self.has_ended() && since.elapsed() < PATIENCE, "it says {said:?}");
            std::thread::sleep(Duration::from_millis(20)); // poll interval
        }
    }

    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    /// Whether the process has exited.
    pub(crate) fn has_ended(&mut self) -> bool {
        self.child.try_wait().unwrap().is_some()
    }

    /// Sends the named signal. The process may already have exited.
    pub(crate) fn signal(&self, name: &str) {
        let sent = std::process::Command::new("kill").args([&format!("-{name}"), &self.id().to_string()]).output();
        sent.expect("kill can be run");
    }

    /// Waits for the process to exit.
    pub(crate) fn end(mut self) -> Ended {
        let status = self.child.wait().unwrap();
        let read = |path: &PathBuf| std::fs::read_to_string(path).unwrap();
        Ended { code: status.code().unwrap_or(-1), stdout: read(&self.stdout), stderr: read(&self.stderr) }
    }

    /// Asks the process to end, and asserts that it ends well.
    #[track_caller]
    pub(crate) fn stop(self) -> Ended {
        self.signal("TERM");
        self.end().exits(0)
    }

    /// Waits until the person's import has receipts for this many ballots.
    pub(crate) fn wait_for_receipts(&mut self, person: &Person, ballots: usize) {
        let mut arriving = Arriving::at(person);
        loop {
            let lines = arriving.count();
            if lines >= ballots {
                return;
            }
            assert!(!self.has_ended(), "it ended after {lines} ballots");
            std::thread::sleep(Duration::from_millis(5)); // poll interval
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill(); // it may have ended already
        let _ = self.child.wait();
    }
}
