//! The initial files of `voting serve`, which runs a whole network in one process.
//!
//! ```text
//!  DIR/voting.toml      the settings, each explained
//!  DIR/voting.service   for systemd
//!  DIR/data/            the recovery key; the first start adds keys, ledgers and the store
//! ```

use std::fs;
use std::io::{self, Write as _};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_config::ConfigError;
use voting_gateway_settings::{HttpsSettings, check_public_url};

use super::error::PlanError;
use super::systemd::{SERVER_RULES, Service};

/// The name of the settings file.
const CONFIG_FILE: &str = "voting.toml";
const SERVICE_FILE: &str = "voting.service";
/// The data folder that the template names.
const DATA_FOLDER: &str = "data";
/// `packaging/debian/rules` fills in the same placeholders.
const TEMPLATE: &str = include_str!("serve.toml");
/// The section of the template that a server with its own HTTPS has without the comment signs.
const HTTPS_SECTION: &str = "# [https]\n# accept_terms = true\n";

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
        self.write_files(dir, program, None)
    }

    /// Like [`Self::write`], for a server that obtains its own certificate from the ACME `directory`, or else from Let's Encrypt.
    /// The settings say that the authority's terms are accepted.
    ///
    /// # Errors
    /// [`PlanError`] naming the file or the setting.
    pub fn write_with_acme(&self, dir: &Path, program: &Path, directory: Option<&str>) -> Result<ServerFiles, PlanError> {
        let mut https = HttpsSettings::default();
        https.accept_terms = true;
        if let Some(directory) = directory {
            directory.clone_into(&mut https.directory);
        }
        self.write_files(dir, program, Some(&https))
    }

    fn write_files(&self, dir: &Path, program: &Path, https: Option<&HttpsSettings>) -> Result<ServerFiles, PlanError> {
        fs::create_dir_all(dir).map_err(PlanError::file(dir))?;
        let dir = fs::canonicalize(dir).map_err(PlanError::file(dir))?;
        let files = ServerFiles::within(&dir);
        let config = &files.config;
        let public_url = self.public_url.clone().unwrap_or_else(|| format!("http://localhost:{}", self.listen.port()));
        check_public_url(&public_url)
            .map_err(|reason| ConfigError::Setting { path: config.clone(), reason: format!("public_url {reason}") })?;
        let quoted = |text: &str| toml::Value::String(text.to_owned()).to_string();
        let mut section = HTTPS_SECTION.to_owned();
        if let Some(https) = https {
            https.check(&public_url).map_err(|reason| ConfigError::Setting { path: config.clone(), reason })?;
            section = format!("{}directory = {}\n", section.replace("# ", ""), quoted(&https.directory));
        }
        let text = TEMPLATE
            .replace(HTTPS_SECTION, &section)
            .replace("@LISTEN@", &quoted(&self.listen.to_string()))
            .replace("@PUBLIC_URL@", &quoted(public_url.trim_end_matches('/')))
            .replace("@CONFIG@", &config.display().to_string())
            // Last, because the name may itself contain a placeholder.
            .replace("@ORGANISATION@", &quoted(&self.organisation));
        create(config, &text)?;
        create(&files.service, &files.unit(&self.organisation, program).to_string())?;
        Ok(files)
    }
}

impl ServerFiles {
    /// Returns the paths that the files of a server in `dir` have.
    #[must_use]
    pub fn within(dir: &Path) -> Self {
        Self { config: dir.join(CONFIG_FILE), service: dir.join(SERVICE_FILE) }
    }

    /// Returns the data folder that new settings name.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.config.with_file_name(DATA_FOLDER)
    }

    pub(super) fn unit(&self, organisation: &str, program: &Path) -> Service {
        let dir = self.config.parent().unwrap_or(Path::new(".")).display().to_string();
        let config = self.config.display().to_string();
        Service {
            description: format!("Voting server of {}", organisation.replace(['\n', '\r', '%'], " ")),
            command: vec![program.display().to_string(), "serve".to_owned(), "--config".to_owned(), config],
            folder: dir.clone(),
            writes: dir,
            more: SERVER_RULES,
        }
    }
}

/// Writes a file that must not exist yet.
pub(super) fn create(path: &Path, text: &str) -> Result<(), PlanError> {
    let created = fs::OpenOptions::new().write(true).create_new(true).open(path);
    created.and_then(|mut new| new.write_all(text.as_bytes())).map_err(|source| match source.kind() {
        io::ErrorKind::AlreadyExists => PlanError::Exists(path.to_owned()),
        _ => PlanError::File { path: path.to_owned(), source },
    })
}

#[cfg(test)]
mod tests {
    use voting_gateway_settings::{Overrides, ServeSettings, defaults};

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
        let backup = settings.backup.unwrap();
        assert_eq!(backup.folder, folder.join("backups"));
        assert_eq!((backup.every_hours, backup.keep), (defaults::BACKUP_EVERY_HOURS, defaults::BACKUP_KEEP));
        let service = fs::read_to_string(&files.service).unwrap();
        assert!(service.contains(&format!("ExecStart=/usr/bin/voting serve --config {}", files.config.display())), "{service}");

        let before = fs::read(&files.config).unwrap();
        assert!(matches!(new("Other", None).write(&folder, Path::new("voting")), Err(PlanError::Exists(_))));
        assert_eq!(fs::read(&files.config).unwrap(), before, "nothing is overwritten");
    }

    #[test]
    fn a_server_with_a_domain_keeps_its_https_and_its_low_ports_on_another_machine() {
        let [old, moved] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let (server, program) = (new("Club", Some("https://vote.example.org")), Path::new("/usr/bin/voting"));
        let files = server.write_with_acme(old.path(), program, Some("https://127.0.0.1:1/dir")).unwrap();
        fs::write(old.path().join("roots.pem"), "roots").unwrap();
        let overrides = Overrides::parse(["https.directory_ca_file=roots.pem"]).unwrap();
        let portable = crate::deploy::PortableSettings::collect(&files.config, &overrides).unwrap();
        drop(old);

        let files = ServerFiles::within(moved.path());
        portable.write(&files, program, &voting_gateway_settings::CopySettings::to("/mnt/copy")).unwrap();
        let https = ServeSettings::load(&files.config, &Overrides::default()).unwrap().https.unwrap();
        assert_eq!((https.accept_terms, https.directory.as_str(), https.listen.port()), (true, "https://127.0.0.1:1/dir", 443));
        assert_eq!(fs::read_to_string(https.directory_ca_file.unwrap()).unwrap(), "roots");
        assert!(fs::read_to_string(&files.service).unwrap().contains("\nAmbientCapabilities=CAP_NET_BIND_SERVICE\n"));
    }
}
