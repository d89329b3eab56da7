//! The settings of authorities and gateways. `docs/configuration.md` lists them all.
//!
//! Secrets live in separate files; the settings hold only their paths.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::board::VerifierKey;
use voting_core::codec::Canonical as _;
use voting_core::crypto::PublicKey;
use voting_core::election::{Trustee, Trustees};
use voting_core::epoch::Genesis;

use super::backup::BackupSettings;
use super::defaults;
use super::error::ConfigError;
use super::loader::{Overrides, load, load_without, resolve};
use super::mail::SmtpSettings;
use super::public_url::check_public_url;
use crate::clock::ClockConfig;
use crate::redis::{Namespace, RedisConfig};

/// The `[redis]` section of a configuration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RedisSettings {
    /// Some or all servers, as `redis://[USER:PASSWORD@]HOST:PORT`.
    pub servers: Vec<String>,
    /// The prefix of every key, so that several networks can share one Redis.
    #[serde(default = "defaults::redis_namespace")]
    pub namespace: String,
    /// The timeout of a call including retries, in milliseconds.
    #[serde(default = "defaults::redis_patience_ms")]
    pub patience_ms: u64,
}

impl RedisSettings {
    /// The connection's configuration.
    ///
    /// # Errors
    /// [`ConfigError::Redis`].
    pub fn to_config(&self) -> Result<RedisConfig, ConfigError> {
        let config = RedisConfig::new(&self.servers, Namespace::new(self.namespace.as_str())?)?;
        Ok(config.with_patience(Duration::from_millis(self.patience_ms)))
    }
}

impl Default for RedisSettings {
    fn default() -> Self {
        Self {
            servers: vec![defaults::REDIS_SERVER.to_owned()],
            namespace: defaults::redis_namespace(),
            patience_ms: defaults::redis_patience_ms(),
        }
    }
}

/// The settings that locate a network. Authorities and gateways both have them.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct ClusterSettings {
    /// The genesis of the network.
    pub genesis: PathBuf,
    /// Shared state and the queue.
    pub redis: RedisSettings,
}

/// Direct links of an authority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuthorityLinks {
    /// The address to listen on.
    pub listen: SocketAddr,
    /// Addresses of the other authorities, `HOST:PORT` by name.
    pub addresses: BTreeMap<String, String>,
    /// Public keys of the gateways, by name. Gateways dial in, so they need no address.
    #[serde(default)]
    pub gateways: BTreeMap<String, PublicKey>,
    /// Public keys of authorities that joined or changed their key after the genesis, by name. Their addresses go in `addresses`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub joined: BTreeMap<String, PublicKey>,
}

/// Direct links of a gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GatewayLinks {
    /// The key file with which the gateway authenticates to the authorities.
    pub key: PathBuf,
    /// Addresses of the authorities, `HOST:PORT` by name.
    pub addresses: BTreeMap<String, String>,
    /// Public keys of authorities that joined or changed their key after the genesis, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub joined: BTreeMap<String, PublicKey>,
}

/// Settings of one authority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeSettings {
    /// The genesis of the network.
    pub genesis: PathBuf,
    /// The name of an authority that joined later. Founding authorities are identified by their keys.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The file of the secret key that identifies this authority.
    pub key: PathBuf,
    /// The file of the key that replaces `key` once the change is in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_key: Option<PathBuf>,
    /// The folder of its ledger.
    pub data: PathBuf,
    /// Shared state and the queue.
    pub redis: RedisSettings,
    /// How its clock is synchronised with the other authorities'.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock: ClockConfig,
    /// Shifts the machine's clock by this many milliseconds. For testing only.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock_offset_ms: i64,
    /// Direct links; without them messages go through Redis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub links: Option<AuthorityLinks>,
}

/// Settings of one gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GatewaySettings {
    /// Its name in the network, unique.
    pub name: String,
    /// The genesis of the network.
    pub genesis: PathBuf,
    /// Where blocks are cached; may be deleted at any time.
    pub data: PathBuf,
    /// Address to listen on.
    #[serde(default = "defaults::gateway_listen")]
    pub listen: SocketAddr,
    /// The file of the key that signs officers' acts.
    pub officer_key: PathBuf,
    /// The file of the key that certifies voters.
    pub registrar_key: PathBuf,
    /// The file of the secret that voters' pseudonyms are derived from.
    pub pseudonym_secret: PathBuf,
    /// Whether cookies are marked `Secure`. It may be `false` only on loopback.
    #[serde(default = "defaults::secure_cookies")]
    pub secure_cookies: bool,
    /// Web origins, besides its own, that may call the API from a browser.
    #[serde(default)]
    pub allowed_origins: Vec<String>,
    /// Addresses and networks of the proxies that may report a client's address. The default is loopback.
    #[serde(default = "defaults::trusted_proxies")]
    pub trusted_proxies: Vec<String>,
    /// Whether trusted proxies use the PROXY protocol.
    #[serde(default, skip_serializing_if = "is_default")]
    pub proxy_protocol: bool,
    /// Keys of the witnesses that may co-sign checkpoints: `NAME+ID+KEY`, as `voting witness key` prints them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub witnesses: Vec<VerifierKey>,
    /// The office's trustees: they decrypt elections that name none of their own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trustees: Option<TrusteesSettings>,
    /// Name shown to voters as the creator of elections.
    #[serde(default = "defaults::office")]
    pub office: String,
    /// The maximum number of open connections. Further ones are closed at once.
    #[serde(default = "defaults::gateway_connections")]
    pub connections: usize,
    /// The maximum number of connections from one address. Trusted proxies are exempt.
    #[serde(default = "defaults::connections_per_address")]
    pub connections_per_address: usize,
    /// The maximum number of WebSockets. Further ones are refused.
    #[serde(default = "defaults::sockets")]
    pub sockets: usize,
    /// The maximum number of WebSockets from one address.
    #[serde(default = "defaults::sockets_per_address")]
    pub sockets_per_address: usize,
    /// Whether to create the demo accounts and elections. Their passwords are public.
    #[serde(default)]
    pub demo: bool,
    /// Shared state and the queue.
    pub redis: RedisSettings,
    /// How its clock is synchronised with the authorities'.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock: ClockConfig,
    /// Shifts the machine's clock by this many milliseconds. For testing only.
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock_offset_ms: i64,
    /// Direct links; without them messages go through Redis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub links: Option<GatewayLinks>,
    /// The audit log file. Without it the log is in memory and is lost when the gateway stops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audit_log: Option<PathBuf>,
    /// The public URL of the gateways, optionally with a path. Voting links and links in mails start with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
    /// The outgoing mail server. It requires `public_url`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<SmtpSettings>,
    /// Automatic backups of accounts and rolls; off by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSettings>,
}

/// Settings for mailing links from a machine without a gateway. Other keys are ignored, so a `voting serve` file works too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailingSettings {
    /// The public URL of the server.
    pub public_url: String,
    /// The mail server.
    pub mail: SmtpSettings,
}

impl MailingSettings {
    /// Reads the settings.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut settings: Self = load(path, overrides)?;
        check_and_resolve(path, Some(&settings.public_url), None, Some(&mut settings.mail), None)?;
        Ok(settings)
    }
}

/// The trustees of an office.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrusteesSettings {
    /// The number of trustees needed to decrypt. The default is a majority.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threshold: Option<u16>,
    /// The minimum number of ballots whose sums may be decrypted. The default is [`Trustees::DEFAULT_MIN_BALLOTS`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_ballots: Option<u64>,
    /// The trustees, each with the key that `voting trustee keygen` printed.
    pub members: Vec<Trustee>,
}

impl TrusteesSettings {
    /// Returns the trustees in the form that an election definition uses.
    #[must_use]
    pub fn trustees(&self) -> Trustees {
        Trustees::of(self.members.clone(), self.threshold, self.min_ballots)
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn check_clock(path: &Path, clock: &ClockConfig) -> Result<(), ConfigError> {
    clock.check().map_err(|error| ConfigError::Setting { path: path.to_owned(), reason: error.to_string() })
}

/// Validates the settings that gateways and single servers share, and resolves their paths relative to the file.
pub(super) fn check_and_resolve(
    path: &Path,
    public_url: Option<&str>,
    trustees: Option<&TrusteesSettings>,
    mail: Option<&mut SmtpSettings>,
    backup: Option<&mut BackupSettings>,
) -> Result<(), ConfigError> {
    let wrong = |reason: String| ConfigError::Setting { path: path.to_owned(), reason };
    if let Some(trustees) = trustees {
        trustees.trustees().check().map_err(|error| wrong(format!("trustees: {error}")))?;
    }
    match public_url {
        Some(url) => check_public_url(url).map_err(|reason| wrong(format!("public_url {reason}")))?,
        None if mail.is_some() => return Err(wrong("public_url is missing: links in mails begin with it".to_owned())),
        None => {}
    }
    if let Some(mail) = mail {
        mail.resolve(path.parent().unwrap_or(Path::new(".")));
    }
    if let Some(backup) = backup {
        backup.check().map_err(wrong)?;
        resolve(path, &mut [&mut backup.folder]);
    }
    Ok(())
}

impl ClusterSettings {
    /// Reads them from the settings of an authority or a gateway.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut settings: Self = load(path, overrides)?;
        resolve(path, &mut [&mut settings.genesis]);
        Ok(settings)
    }

    /// Reads the genesis.
    ///
    /// # Errors
    /// [`ConfigError::Genesis`].
    pub fn read_genesis(&self) -> Result<Genesis, ConfigError> {
        read_genesis(&self.genesis)
    }
}

impl NodeSettings {
    /// Reads an authority's settings.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut settings: Self = load_without(path, overrides, &["chains"])?;
        resolve(path, &mut [&mut settings.genesis, &mut settings.key, &mut settings.data]);
        // Released versions looked for it in the working directory: a file that is only there is still found.
        if let Some(next_key) = settings.next_key.as_mut().filter(|key| !key.exists() || path.with_file_name(key).exists()) {
            resolve(path, &mut [next_key]);
        }
        check_clock(path, &settings.clock)?;
        Ok(settings)
    }
}

impl GatewaySettings {
    /// Reads a gateway's settings.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut settings: Self = load_without(path, overrides, &["sign_in", "chains"])?;
        check_clock(path, &settings.clock)?;
        let Self { genesis, data, officer_key, registrar_key, pseudonym_secret, links, .. } = &mut settings;
        resolve(path, &mut [genesis, data, officer_key, registrar_key, pseudonym_secret]);
        if let Some(links) = links {
            resolve(path, &mut [&mut links.key]);
        }
        if let Some(audit_log) = &mut settings.audit_log {
            resolve(path, &mut [audit_log]);
        }
        let GatewaySettings { public_url, trustees, mail, backup, .. } = &mut settings;
        check_and_resolve(path, public_url.as_deref(), trustees.as_ref(), mail.as_mut(), backup.as_mut())?;
        Ok(settings)
    }
}

/// Reads a genesis, as JSON or in its canonical bytes.
///
/// # Errors
/// [`ConfigError::Genesis`] naming the file.
pub fn read_genesis(path: &Path) -> Result<Genesis, ConfigError> {
    let refuse = |reason: String| ConfigError::Genesis { path: path.to_owned(), reason };
    let bytes = std::fs::read(path).map_err(|error| refuse(error.to_string()))?;
    let genesis = match serde_json::from_slice::<Genesis>(&bytes) {
        Ok(genesis) => genesis,
        Err(error) if bytes.first() == Some(&b'{') => return Err(refuse(error.to_string())),
        Err(_) => Genesis::from_canonical(&bytes).map_err(|error| refuse(error.to_string()))?,
    };
    genesis.check().map_err(|error| refuse(error.to_string()))?;
    Ok(genesis)
}

#[cfg(test)]
mod tests {
    use voting_core::testing;

    use super::*;

    const NODE: &str = r#"
        genesis = "genesis.json"
        key = "/keys/a.key"
        data = "data"
        [redis]
        servers = ["redis://one:7000", "redis://two:7000"]
    "#;

    fn written(text: &str) -> (tempfile::TempDir, PathBuf) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("node.toml");
        std::fs::write(&path, text).unwrap();
        (folder, path)
    }

    #[test]
    fn a_file_is_enough_and_paths_are_relative_to_it() {
        let (folder, path) = written(NODE);
        let settings = NodeSettings::load(&path, &Overrides::default()).unwrap();
        assert_eq!(settings.genesis, folder.path().join("genesis.json"));
        assert_eq!(settings.key, Path::new("/keys/a.key"));
        assert_eq!((settings.redis.namespace.as_str(), settings.redis.patience_ms), ("voting", 8_000));
        assert_eq!(settings.redis.to_config().unwrap().addresses(), ["one:7000", "two:7000"]);
    }

    #[test]
    fn overrides_win_lists_included() {
        let (_folder, path) = written(NODE);
        let overrides = Overrides::parse(["redis.namespace=other", "redis.servers=three:1,four:2", "redis.patience_ms = 5"]);
        let settings = NodeSettings::load(&path, &overrides.unwrap()).unwrap();
        assert_eq!(settings.redis.namespace, "other");
        assert_eq!(settings.redis.servers, ["three:1", "four:2"]);
        assert_eq!(settings.redis.patience_ms, 5);
    }

    #[test]
    fn witnesses_of_a_gateway_are_keys_that_fit_their_names() {
        const KEY: &str = "witness.example.org/board+fc1b4a61+BDQA63J5suTQuJ7zT369e4a3fWxpG/30QbNYOnpJGWtF";
        let gateway = |witness: &str| {
            let keys = "officer_key = \"o\"\nregistrar_key = \"r\"\npseudonym_secret = \"p\"\n";
            let (_folder, path) = written(
                &format!("name = \"gateway-0\"\nwitnesses = [\"{witness}\"]\n{keys}{NODE}").replace("key = \"/keys/a.key\"", ""),
            );
            GatewaySettings::load(&path, &Overrides::default())
        };
        assert_eq!(gateway(KEY).unwrap().witnesses[0].to_string(), KEY);
        for (wrong, named) in
            [("witness.example.org", "witnesses"), (&KEY.replace("fc1b", "fc1c"), "id is not that of name and key")]
        {
            let error = gateway(wrong).unwrap_err().to_string();
            assert!(error.contains("node.toml") && error.contains(named), "{error}");
        }
    }

    #[test]
    fn trustees_of_an_office_can_carry_out_a_ceremony() {
        let keys = "name = \"gateway-0\"\nofficer_key = \"o\"\nregistrar_key = \"r\"\npseudonym_secret = \"p\"\n";
        let member =
            |name: &str, key: u64| format!("[[trustees.members]]\nname = \"{name}\"\nkey = \"{}\"\n", testing::key(key).public());
        let gateway = |trustees: &str| {
            let (_folder, path) = written(&format!("{keys}{NODE}{trustees}").replace("key = \"/keys/a.key\"", ""));
            GatewaySettings::load(&path, &Overrides::default())
        };
        let both = format!("{}{}", member("Ann", 1), member("Ben", 2));
        let trustees = gateway(&both).unwrap().trustees.unwrap().trustees();
        assert_eq!((trustees.threshold, trustees.min_ballots, trustees.trustees[1].name.as_str()), (2, 3, "Ben"));
        let trustees =
            gateway(&format!("[trustees]\nthreshold = 1\nmin_ballots = 9\n{both}")).unwrap().trustees.unwrap().trustees();
        assert_eq!((trustees.threshold, trustees.min_ballots), (1, 9));
        assert_eq!(gateway("").unwrap().trustees, None);
        for (wrong, named) in [
            (format!("[trustees]\nthreshold = 3\n{both}"), "trustees: trustees: 3 of 2"),
            (format!("[trustees]\nmin_ballots = 0\n{both}"), "min_ballots"),
            (format!("{}{}", member("Ann", 1), member("Ann", 2)), "two trustees are named `Ann`"),
            (both.replace(&testing::key(2).public().to_string(), "zz"), "key"),
            ("[trustees]\nthreshold = 2\n".to_owned(), "members"),
        ] {
            let error = gateway(&wrong).unwrap_err().to_string();
            assert!(error.contains("node.toml") && error.contains(named), "{named}: {error}");
        }
    }

    #[test]
    fn every_error_names_the_setting() {
        let cases = [
            ("genesis = \"g\"\nkey = \"k\"\ndata = \"d\"\n", "redis"),
            (&NODE.replace("key =", "kee ="), "kee"),
            (&NODE.replace("servers =", "server ="), "server"),
            (&NODE.replace("data = \"data\"", "data = 7.5\nextra = 1"), "extra"),
            ("genesis = ", "line"),
            (&format!("{NODE}\n[clock]\nslew_ppm = 1\n"), "clock.slew_ppm is 1; from twice clock.drift_ppm"),
            (&format!("{NODE}\n[clock]\npoll_seconds = 1\n"), "poll_seconds"),
        ];
        for (text, named) in cases {
            let (_folder, path) = written(text);
            let error = NodeSettings::load(&path, &Overrides::default()).unwrap_err().to_string();
            assert!(error.contains("node.toml") && error.contains(named), "{named}: {error}");
        }
        let (_folder, path) = written(NODE);
        let overrides = Overrides::parse(["redis.patience_ms=soon"]).unwrap();
        let error = NodeSettings::load(&path, &overrides).unwrap_err().to_string();
        assert!(error.contains("patience_ms"), "{error}");
        assert!(Overrides::parse(["x"]).unwrap_err().to_string().contains("`x`"));
        let missing = NodeSettings::load(Path::new("/nowhere/node.toml"), &Overrides::default()).unwrap_err().to_string();
        assert!(missing.contains("/nowhere/node.toml"));
        let settings = RedisSettings { servers: vec![], namespace: "a b".to_owned(), patience_ms: 1 };
        assert!(settings.to_config().unwrap_err().to_string().contains("a b"));
    }
}
