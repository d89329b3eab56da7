//! The settings of authorities, and the sections that gateways share with them. `docs/reference/configuration.md` lists them all.
//!
//! Secrets live in separate files; the settings hold only their paths.

use std::collections::BTreeMap;
use std::fmt;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, explain_unknown, layered, load, parse, resolve};
use voting_core::codec::Canonical as _;
use voting_core::crypto::PublicKey;
use voting_core::epoch::Genesis;

use super::defaults;
use crate::clock::ClockConfig;
use crate::redis::{Namespace, RedisConfig, without_password};

/// The `[redis]` section of a configuration.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RedisSettings {
    /// Some or all servers, as `redis://[USER:PASSWORD@]HOST:PORT`. For TLS, write `rediss://`, and add `?ca_file=/PATH` for your own
    /// certificate authority.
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

impl fmt::Debug for RedisSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let servers: Vec<_> = self.servers.iter().map(|url| without_password(url)).collect();
        f.debug_struct("RedisSettings")
            .field("servers", &servers)
            .field("namespace", &self.namespace)
            .field("patience_ms", &self.patience_ms)
            .finish()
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

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

pub(super) fn check_clock(path: &Path, clock: &ClockConfig) -> Result<(), ConfigError> {
    clock.check().map_err(|error| ConfigError::Setting { path: path.to_owned(), reason: error.to_string() })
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
        let mut table = layered(path, overrides, &[])?;
        table.remove("chains"); // another type reads it
        let mut settings: Self = parse(path, table).map_err(|error| explain_unknown::<Self>(error, &[("", &["chains"])]))?;
        resolve(path, &mut [&mut settings.genesis, &mut settings.key, &mut settings.data]);
        // Released versions looked for it in the working directory: a file that is only there is still found.
        if let Some(next_key) = settings.next_key.as_mut().filter(|key| !key.exists() || path.with_file_name(key).exists()) {
            resolve(path, &mut [next_key]);
        }
        check_clock(path, &settings.clock)?;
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

    fn load_bytes(bytes: &[u8]) -> Result<NodeSettings, String> {
        let (_folder, path) = written("");
        std::fs::write(&path, bytes).unwrap();
        NodeSettings::load(&path, &Overrides::default()).map_err(|error| error.to_string())
    }

    /// Settings whose second line has this name.
    fn with_name(name: &[u8]) -> Vec<u8> {
        [b"# Se\xF1or Li\x92s server\r\nname = \"".as_slice(), name, b"\"\r\n".as_slice(), NODE.as_bytes()].concat()
    }

    #[test]
    fn unicode_is_read_with_and_without_a_byte_order_mark() {
        for mark in ["", "\u{feff}"] {
            let text = format!("{mark}name = \"Dvořák 🗳\"\r\n{NODE}");
            let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
            for bytes in [text.into_bytes(), little, big] {
                assert_eq!(load_bytes(&bytes).unwrap().name.as_deref(), Some("Dvořák 🗳"));
            }
        }
    }

    #[test]
    fn windows_1252_is_read_unless_a_setting_is_in_doubt() {
        let settings = load_bytes(&with_name(b"Gr\xF6\xDFe Caf\xE9")).unwrap();
        assert_eq!(settings.name.as_deref(), Some("Größe Café"));
        // Czech, Russian, and UTF-8 in a file that is otherwise not.
        for name in [b"Dvo\xF8\xE1k".as_slice(), b"\xC4\xEE\xED".as_slice(), "Müller".as_bytes()] {
            let reason = load_bytes(&with_name(name)).unwrap_err();
            assert!(reason.contains("line 2") && reason.contains("save it as UTF-8"), "{reason}");
        }
    }

    #[test]
    fn a_damaged_encoding_is_named() {
        let reason = |bytes: &[u8]| load_bytes(bytes).unwrap_err();
        assert!(reason(b"\xFF\xFEa\0b").contains("begins as UTF-16"));
        assert!(reason(b"\xEF\xBB\xBFname = \"\xFC\"").contains("marked as UTF-8"));
        assert!(reason(b"\xFF\xFE\0\0a\0\0\0").contains("not text in UTF-8, UTF-16 or Windows-1252"));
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
    fn no_message_quotes_a_password() {
        let load = |servers: &str| {
            let (_folder, path) = written(&NODE.replace(r#"["redis://one:7000", "redis://two:7000"]"#, servers));
            NodeSettings::load(&path, &Overrides::default())
        };
        let messages = [
            format!("{:?}", load(r#"["rediss://voting:hunter2@one:7000"]"#).unwrap()),
            load(r#""rediss://voting:hunter2@one:7000""#).unwrap_err().to_string(),
            load(r#"[rediss://voting:hunter2@one:7000]"#).unwrap_err().to_string(),
            Overrides::parse(["rediss://voting:hunter2@one:7000"]).unwrap_err().to_string(),
        ];
        for message in messages {
            assert!(message.contains("@one:7000") && !message.contains("hunter2"), "{message}");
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
