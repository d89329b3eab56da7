//! `voting serve` in a process of its own, with an administrator.

use std::fmt::Display;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};
use voting_client::{Auth, Client};
use voting_cluster::deploy::NewServer;
use voting_cluster::local::{Process, Spawn, free_ports};

pub(crate) const ADMINISTRATOR: &str = "admin@example.org";
pub(crate) const PASSWORD: &str = "correct horse battery staple";
/// Far more than a new server needs, even on one core.
const START_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A server that runs until this is dropped.
pub(crate) struct Served {
    pub(crate) url: String,
    /// The administrator's first access token.
    #[allow(dead_code, reason = "only `office_speed` uses it")]
    pub(crate) token: String,
    process: Process,
    _folder: TempDir,
}

impl Served {
    /// Starts a new server behind the command `wrapper`, which may be empty. A wrapper must replace itself with the server, as
    /// `taskset` does. `settings` are added to the default ones.
    pub(crate) async fn start(wrapper: &[String], settings: &str) -> Self {
        let (program, folder) = (program(), tempfile::tempdir().unwrap());
        let listen = SocketAddr::from(([127, 0, 0, 1], free_ports(1)));
        let new = NewServer { organisation: "Measured".to_owned(), public_url: None, listen };
        let config = new.write(folder.path(), &program).unwrap().config;
        std::fs::write(&config, std::fs::read_to_string(&config).unwrap() + "\n" + settings).unwrap();
        let serve = [program.display().to_string(), "serve".to_owned(), "--config".to_owned(), config.display().to_string()];
        let mut args = [wrapper, serve.as_slice()].concat();
        let (first, log) = (PathBuf::from(args.remove(0)), config.with_extension("log"));
        let process = Process::start(Spawn { name: "the server".to_owned(), program: &first, args, env: Vec::new(), log: &log });

        let url = format!("http://{listen}");
        let client = Client::new(&url).unwrap();
        let ready = async {
            while client.request(Method::GET, "/readyz").send_once().await.is_err() {
                sleep(POLL_INTERVAL).await;
            }
        };
        let is_ready = timeout(START_TIMEOUT, ready).await.is_ok();
        assert!(is_ready, "the server does not start: {}", std::fs::read_to_string(&log).unwrap_or_default());
        let token = add_administrator(&client, &program, &config).await;
        Self { url, token, process, _folder: folder }
    }

    pub(crate) fn process_id(&self) -> u32 {
        self.process.id()
    }
}

/// Returns the first number after `name:` in `/proc/PROCESS/FILE`.
pub(crate) fn process_figure(process: impl Display, file: &str, name: &str) -> u64 {
    let path = format!("/proc/{process}/{file}");
    let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path} cannot be read: {error}"));
    let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
    let number = value.and_then(|value| value.trim().split(|c: char| !c.is_ascii_digit()).next()?.parse().ok());
    number.unwrap_or_else(|| panic!("{path} has no figure {name}"))
}

/// Returns the path of `voting`, in the same build as this example.
pub(crate) fn program() -> PathBuf {
    let program = std::env::current_exe().unwrap().parent().and_then(Path::parent).unwrap().join("voting");
    assert!(program.is_file(), "{} is missing: `cargo build --release --bin voting` makes it", program.display());
    program
}

/// Returns the access token that setting the password gives.
async fn add_administrator(client: &Client, program: &Path, config: &Path) -> String {
    let mut command = Command::new(program);
    command.args(["people", "add", ADMINISTRATOR, "--role", "admin", "--output", "json", "--config"]).arg(config);
    let ended = command.output().unwrap();
    assert!(ended.status.success(), "no administrator can be added: {}", String::from_utf8_lossy(&ended.stderr));
    let invited: Value = serde_json::from_slice(&ended.stdout).unwrap();
    let (_, token) = invited["link"].as_str().unwrap().split_once('#').unwrap();
    let request = client.request(Method::POST, "/auth/password").auth(Auth::None);
    let session: Value = request.json(&json!({"token": token, "password": PASSWORD})).fetch().await.unwrap();
    session["access_token"].as_str().unwrap().to_owned()
}
