//! The settings and initial files of `voting serve`, which runs a whole network in one process.
//!
//! ```text
//!  DIR/voting.toml      the settings, each explained
//!  DIR/voting.service   for systemd
//!  DIR/data/            made at the first start
//! ```

use std::fs;
use std::io::{self, Write as _};
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_core::board::VerifierKey;

use super::backup::BackupSettings;
use super::config::{ConfigError, Overrides, TrusteesSettings, check_and_resolve, load, proxies_here, resolve};
use super::mail::SmtpSettings;
use super::plan::{PlanError, Service};

/// The name of the settings file.
const CONFIG_FILE: &str = "voting.toml";
const TEMPLATE: &str = include_str!("serve.toml");

/// Settings of a server that runs the whole network by itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ServeSettings {
    /// The name of the organisation, as shown to voters.
    pub organisation: String,
    /// The public URL of the server, optionally with a path.
    pub public_url: String,
    /// The address to listen on.
    pub listen: SocketAddr,
    /// The folder for ledgers, accounts, rolls and keys.
    pub data: PathBuf,
    /// Addresses and networks of the proxies that may report a client's address. The default is loopback.
    #[serde(default = "proxies_here")]
    pub trusted_proxies: Vec<String>,
    /// Whether trusted proxies use the PROXY protocol.
    #[serde(default)]
    pub proxy_protocol: bool,
    /// The maximum number of open connections.
    #[serde(default = "default_connections")]
    pub connections: usize,
    /// The maximum number of WebSockets.
    #[serde(default = "default_sockets")]
    pub sockets: usize,
    /// Keys of the witnesses that may co-sign checkpoints.
    #[serde(default)]
    pub witnesses: Vec<VerifierKey>,
    /// The office's trustees: they decrypt elections that name none of their own.
    #[serde(default)]
    pub trustees: Option<TrusteesSettings>,
    /// The outgoing mail server.
    #[serde(default)]
    pub mail: Option<SmtpSettings>,
    /// Backups of accounts and rolls.
    #[serde(default)]
    pub backup: Option<BackupSettings>,
}

fn default_connections() -> usize {
    4_096
}

fn default_sockets() -> usize {
    10_000
}

impl ServeSettings {
    /// Reads the settings of a server.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut settings: Self = load(path, overrides)?;
        resolve(path, &mut [&mut settings.data]);
        let Self { public_url, trustees, mail, backup, .. } = &mut settings;
        check_and_resolve(path, Some(public_url), trustees.as_ref(), mail.as_mut(), backup.as_mut())?;
        Ok(settings)
    }

    /// Whether people reach the server over TLS.
    #[must_use]
    pub fn is_secure(&self) -> bool {
        self.public_url.starts_with("https://")
    }
}

/// Checks that `url` has a host, at most a plain path, and uses HTTPS unless the host is loopback.
///
/// # Errors
/// The reason, worded to follow the name of the setting.
pub fn check_public_url(url: &str) -> Result<(), String> {
    let example = "as https://vote.example.org";
    let place = match (url.strip_prefix("https://"), url.strip_prefix("http://")) {
        (Some(place), _) => place,
        (_, Some(place)) if is_loopback(place) => place,
        (_, Some(_)) => {
            return Err(format!(
                "begins with http://, and browsers make ballots on secure pages only: give one with https://, {example}"
            ));
        }
        _ => return Err(format!("is `{url}`; give the whole address, {example}")),
    };
    let place = place.strip_suffix('/').unwrap_or(place);
    let (host, path) = place.split_once('/').map_or((place, None), |(host, path)| (host, Some(path)));
    let is_host = |byte: u8| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte);
    let is_segment = |segment: &str| {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
        !segment.is_empty() && segment.bytes().all(is_plain) && !matches!(segment, "." | "..")
    };
    if host.is_empty() || !host.bytes().all(is_host) || path.is_some_and(|path| !path.split('/').all(is_segment)) {
        return Err(format!("is `{url}`; give scheme, host and at most a plain path, {example} or https://example.org/voting"));
    }
    if path == Some("app") {
        return Err(format!("is `{url}`, and /app has pages of its own; choose another path, as https://example.org/voting"));
    }
    Ok(())
}

/// Whether `HOST[:PORT][/PATH]` names a loopback host.
fn is_loopback(place: &str) -> bool {
    let host = place.split('/').next().unwrap_or_default();
    let name = host
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'))
        .map_or_else(|| host.split(':').next().unwrap_or_default(), |(address, _)| address);
    name == "localhost" || name.ends_with(".localhost") || name.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

/// A server to be set up.
#[derive(Debug, Clone)]
pub struct NewServer {
    /// The name of the organisation that holds the elections.
    pub organisation: String,
    /// The public URL. The default is `http://localhost:PORT`.
    pub public_url: Option<String>,
    /// The address to listen on.
    pub listen: SocketAddr,
}

/// The files of a new server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServerFiles {
    /// The settings.
    pub config: PathBuf,
    /// The service for systemd.
    pub service: PathBuf,
}

impl NewServer {
    /// Writes the files of a new server. It never overwrites a file.
    ///
    /// # Errors
    /// [`PlanError`] naming the file or the setting.
    pub fn write(&self, dir: &Path, program: &Path) -> Result<ServerFiles, PlanError> {
        let file = |path: &Path| {
            let path = path.to_owned();
            move |source| PlanError::File { path, source }
        };
        fs::create_dir_all(dir).map_err(file(dir))?;
        let dir = fs::canonicalize(dir).map_err(file(dir))?;
        let (config, service) = (dir.join(CONFIG_FILE), dir.join("voting.service"));
        let public_url = self.public_url.clone().unwrap_or_else(|| format!("http://localhost:{}", self.listen.port()));
        check_public_url(&public_url)
            .map_err(|reason| ConfigError::Setting { path: config.clone(), reason: format!("public_url {reason}") })?;
        let quoted = |text: &str| toml::Value::String(text.to_owned()).to_string();
        let text = TEMPLATE
            .replace("@LISTEN@", &quoted(&self.listen.to_string()))
            .replace("@PUBLIC_URL@", &quoted(public_url.trim_end_matches('/')))
            .replace("@CONFIG@", &config.display().to_string())
            // Last, because the name may itself contain a placeholder.
            .replace("@ORGANISATION@", &quoted(&self.organisation));
        let unit = Service {
            description: format!("Voting server of {}", self.organisation.replace(['\n', '\r', '%'], " ")),
            command: vec![program.display().to_string(), "serve".to_owned(), "--config".to_owned(), config.display().to_string()],
            folder: dir.display().to_string(),
            writes: dir.display().to_string(),
        };
        for (path, text) in [(&config, text), (&service, unit.to_string())] {
            let created = fs::OpenOptions::new().write(true).create_new(true).open(path);
            created.and_then(|mut new| new.write_all(text.as_bytes())).map_err(|source| match source.kind() {
                io::ErrorKind::AlreadyExists => PlanError::Exists(path.clone()),
                _ => PlanError::File { path: path.clone(), source },
            })?;
        }
        Ok(ServerFiles { config, service })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn new(organisation: &str, public_url: Option<&str>) -> NewServer {
        let public_url = public_url.map(str::to_owned);
        NewServer { organisation: organisation.to_owned(), public_url, listen: ([127, 0, 0, 1], 8000).into() }
    }

    #[test]
    fn what_is_written_for_a_new_server_is_read_by_it() {
        let folder = tempfile::tempdir().unwrap();
        let name = "Chess \"Club\" @LISTEN@ 2026";
        let files = new(name, Some("https://vote.example.org/")).write(folder.path(), Path::new("/usr/bin/voting")).unwrap();
        let settings = ServeSettings::load(&files.config, &Overrides::default()).unwrap();
        let folder = fs::canonicalize(folder.path()).unwrap();
        assert_eq!((settings.organisation.as_str(), settings.public_url.as_str()), (name, "https://vote.example.org"));
        assert_eq!((&settings.data, settings.is_secure()), (&folder.join("data"), true));
        assert_eq!(settings.backup.unwrap().folder, folder.join("backups"));
        let service = fs::read_to_string(&files.service).unwrap();
        assert!(service.contains(&format!("ExecStart=/usr/bin/voting serve --config {}", files.config.display())), "{service}");

        let before = fs::read(&files.config).unwrap();
        assert!(matches!(new("Other", None).write(&folder, Path::new("voting")), Err(PlanError::Exists(_))));
        assert_eq!(fs::read(&files.config).unwrap(), before, "nothing is overwritten");
    }

    #[test]
    fn people_reach_a_server_over_tls_except_on_its_own_machine() {
        for url in [
            "https://vote.example.org",
            "https://vote.example.org:8443",
            "http://localhost:8000",
            "http://127.0.0.1",
            "http://[::1]:80/",
            "https://example.org/voting",
            "https://example.org/vote/",
            "https://example.org/~club/elections-2026",
            "http://localhost:8000/voting",
        ] {
            assert_eq!(check_public_url(url), Ok(()), "{url}");
        }
        let cases = [
            ("http://vote.example.org", "secure pages only"),
            ("http://localhost.example.org", "secure pages only"),
            ("vote.example.org", "whole address"),
            ("http://example.org/localhost", "secure pages only"),
            ("https://vote.example.org?x", "plain path"),
            ("https://example.org/voting?x", "plain path"),
            ("https://example.org/a//b", "plain path"),
            ("https://example.org/a/../b", "plain path"),
            ("https://example.org/app", "pages of its own"),
            ("https://", "plain path"),
            ("https:///voting", "plain path"),
        ];
        for (url, reason) in cases {
            assert!(check_public_url(url).unwrap_err().contains(reason), "{url}");
        }
    }
}
