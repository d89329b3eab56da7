//! Writes the files of a new network: keys, genesis, configurations and systemd units.
//!
//! ```text
//!  DIR/genesis.json            the genesis, identical on every machine
//!  DIR/keys/NAME.key           secret keys (mode 0600): each goes to its own machine only
//!  DIR/NAME.toml               configuration of each authority and gateway
//!  DIR/data/NAME/first-start   says that an authority has never voted
//!  DIR/systemd/voting-NAME.service
//! ```

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use voting_core::crypto::SigningKey;
use voting_core::epoch::{Genesis, LeaderPolicy, QuorumRule};
use voting_core::seams::Clock;
use voting_gateway_settings::BackupSettings;

use super::config::{AuthorityLinks, GatewayLinks, NodeSettings, RedisSettings, is_default};
use super::defaults;
use super::error::PlanError;
use super::gateway_settings::GatewaySettings;
use super::keys::{KeyFileError, generate_key, write_key};
use super::layout::FIRST_START;
use super::systemd::{Service, with_writable};
use crate::clock::ClockConfig;
use crate::embedded::{EmbeddedConfig, Identity};

/// The content of the first-start marker.
const FIRST_START_TEXT: &str = "\
The key of this authority has never voted. It removes this file at its first start. Never put it back: an authority that has
lost its ledger must not take it for a new one.
";

/// The parameters of a new network.
#[derive(Debug, Clone)]
pub struct Plan {
    /// Name of the network.
    pub network: String,
    /// Number of authorities.
    pub authorities: usize,
    /// Number of gateways.
    pub gateways: usize,
    /// How many authorities make a quorum.
    pub quorum: QuorumRule,
    /// How leaders are chosen.
    pub leader: LeaderPolicy,
    /// The Redis connection.
    pub redis: RedisSettings,
    /// The port of the first gateway. The others use the following ports.
    pub port: u16,
    /// How messages travel.
    pub messages: Messages,
    /// Whether the gateways set up the demonstration.
    pub demo: bool,
}

/// How messages between nodes travel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Messages {
    /// Over direct links: the first authority listens on this port of this machine, the others on the next ones.
    Direct {
        /// The first port.
        port: u16,
    },
    /// Through Redis.
    Redis,
}

/// The files that a [`Plan`] wrote.
#[derive(Debug, Clone)]
pub struct NetworkFiles {
    /// The genesis of the network.
    pub genesis: Genesis,
    /// Configurations of the authorities, in the order of the epoch.
    pub nodes: Vec<PathBuf>,
    /// Configurations of the gateways.
    pub gateways: Vec<PathBuf>,
}

impl Plan {
    /// Generates keys and writes all files into an empty folder.
    ///
    /// # Errors
    /// [`PlanError`] naming the parameter or the file.
    pub fn write(&self, dir: &Path, clock: &dyn Clock) -> Result<NetworkFiles, PlanError> {
        self.write_network(dir, &GatewayChoices::default(), || self.generate_keys(clock), |_, _| Ok(()))
    }

    /// Generates the keys and the genesis of a new network.
    fn generate_keys(&self, clock: &dyn Clock) -> Result<Identity, PlanError> {
        let config = EmbeddedConfig {
            network: self.network.clone(),
            authorities: Some(self.authorities),
            quorum: Some(self.quorum),
            leader: self.leader,
            ..EmbeddedConfig::default()
        };
        Identity::generate_with(&config, clock, || generate_key().map_err(PlanError::Key))
    }

    /// `fill` writes the initial content of each authority's data folder.
    pub(super) fn write_network(
        &self,
        dir: &Path,
        choices: &GatewayChoices,
        network_keys: impl FnOnce() -> Result<Identity, PlanError>,
        fill: impl Fn(&str, &Path) -> Result<(), PlanError>,
    ) -> Result<NetworkFiles, PlanError> {
        if self.gateways == 0 || self.gateways > 100 {
            return Err(PlanError::Gateways(self.gateways));
        }
        self.redis.to_config()?;
        fs::create_dir_all(dir).map_err(PlanError::file(dir))?;
        if fs::read_dir(dir).map_err(PlanError::file(dir))?.next().is_some() {
            return Err(PlanError::NotEmpty(dir.to_owned()));
        }
        let (keys, services) = (dir.join("keys"), dir.join("systemd"));
        for folder in [&keys, &services] {
            fs::create_dir(folder).map_err(PlanError::file(folder))?;
        }
        let Identity { genesis, authorities, officer, registrar, pseudonym_secret } = network_keys()?;
        let names = genesis.epoch.authorities.iter().map(|authority| authority.name.clone());
        let authorities: Vec<_> = names.zip(authorities).collect();
        let pseudonyms = SigningKey::from_seed(pseudonym_secret);
        let office =
            [("officer", officer), ("registrar", registrar), ("pseudonyms", pseudonyms)].map(|(name, key)| (name.to_owned(), key));
        let office_name = genesis.network.clone();
        let gateways = (0..self.gateways).map(|n| named_key(format!("gateway-{n}"))).collect::<Result<Vec<_>, _>>()?;
        let linked = gateways.iter().filter(|_| matches!(self.messages, Messages::Direct { .. }));
        for (name, key) in authorities.iter().chain(&office).chain(linked) {
            write_key(&keys.join(format!("{name}.key")), key)?;
        }
        let path = dir.join("genesis.json");
        let json =
            serde_json::to_vec_pretty(&genesis).map_err(|error| PlanError::File { path: path.clone(), source: error.into() })?;
        fs::write(&path, json).map_err(PlanError::file(&path))?;

        let mut written = NetworkFiles { genesis, nodes: Vec::new(), gateways: Vec::new() };
        let addresses = |except: &str| -> BTreeMap<String, String> {
            let others = authorities.iter().enumerate().filter(|(_, (name, _))| name != except);
            others.filter_map(|(n, (name, _))| Some((name.clone(), self.messages.address(n)?.to_string()))).collect()
        };
        for (n, (name, _)) in authorities.iter().enumerate() {
            let links = self.messages.address(n).map(|listen| AuthorityLinks {
                listen,
                addresses: addresses(name),
                gateways: gateways.iter().map(|(name, key)| (name.clone(), key.public())).collect(),
                joined: BTreeMap::new(),
            });
            let settings = NodeSettings {
                genesis: "genesis.json".into(),
                name: None,
                key: format!("keys/{name}.key").into(),
                next_key: None,
                data: format!("data/{name}").into(),
                redis: self.redis.clone(),
                clock: ClockConfig::default(),
                clock_offset_ms: 0,
                links,
            };
            written.nodes.push(write_settings(dir, name, "node", &settings)?);
            let data = dir.join(&settings.data);
            fs::create_dir_all(&data).map_err(PlanError::file(&data))?;
            fill(name, &data)?;
            if fs::read_dir(&data).map_err(PlanError::file(&data))?.next().is_none() {
                mark_first_start(&data)?;
            }
        }
        for (number, (name, _)) in gateways.iter().enumerate() {
            let port = self.port.wrapping_add(number as u16);
            let links = self.messages.address(0).map(|_| GatewayLinks {
                key: format!("keys/{name}.key").into(),
                addresses: addresses(""),
                joined: BTreeMap::new(),
            });
            let settings = GatewaySettings {
                name: name.clone(),
                genesis: "genesis.json".into(),
                data: format!("data/{name}").into(),
                listen: ([127, 0, 0, 1], port).into(),
                officer_key: "keys/officer.key".into(),
                registrar_key: "keys/registrar.key".into(),
                pseudonym_secret: "keys/pseudonyms.key".into(),
                secure_cookies: !self.demo,
                allowed_origins: Vec::new(),
                trusted_proxies: defaults::TRUSTED_PROXIES.map(str::to_owned).into(),
                proxy_protocol: false,
                witnesses: Vec::new(),
                trustees: None,
                office: office_name.clone(),
                connections: defaults::GATEWAY_CONNECTIONS,
                connections_per_address: defaults::CONNECTIONS_PER_ADDRESS,
                sockets: defaults::SOCKETS,
                sockets_per_address: defaults::SOCKETS_PER_ADDRESS,
                demo: self.demo,
                redis: self.redis.clone(),
                clock: ClockConfig::default(),
                clock_offset_ms: 0,
                links,
                audit_log: Some(format!("data/audit/{name}.jsonl").into()),
                public_url: None,
                mail: None,
                backup: Some(choices.backup.clone()),
            };
            let file = GatewayFile { private_webhooks: choices.private_webhooks, settings };
            written.gateways.push(write_settings(dir, name, "gateway", &file)?);
            if choices.backup.folder.is_absolute() {
                allow_writing(&service_of(dir, name), &choices.backup.folder)?;
            }
        }
        Ok(written)
    }
}

/// The gateways' settings that a network takes over from the server that it replaces.
pub(super) struct GatewayChoices {
    pub(super) backup: BackupSettings,
    pub(super) private_webhooks: bool,
}

impl Default for GatewayChoices {
    fn default() -> Self {
        // The services may write only to `data`.
        let backup = BackupSettings {
            folder: "data/backups".into(),
            every_hours: voting_gateway_settings::defaults::BACKUP_EVERY_HOURS,
            keep: voting_gateway_settings::defaults::BACKUP_KEEP,
        };
        Self { backup, private_webhooks: false }
    }
}

/// A gateway's file, with the setting that has a type of its own.
#[derive(serde::Serialize)]
struct GatewayFile {
    #[serde(skip_serializing_if = "is_default")]
    private_webhooks: bool,
    #[serde(flatten)]
    settings: GatewaySettings,
}

impl Messages {
    /// Where an authority listens for direct links.
    fn address(self, authority: usize) -> Option<SocketAddr> {
        match self {
            Self::Direct { port } => Some(([127, 0, 0, 1], port.wrapping_add(authority as u16)).into()),
            Self::Redis => None,
        }
    }
}

fn named_key(name: String) -> Result<(String, SigningKey), KeyFileError> {
    Ok((name, generate_key()?))
}

/// Creates the data folder of an authority that has never voted, with the first-start marker in it.
pub(super) fn mark_first_start(data: &Path) -> Result<(), PlanError> {
    let marker = data.join(FIRST_START);
    fs::create_dir_all(data).map_err(|source| PlanError::File { path: data.to_owned(), source })?;
    fs::write(&marker, FIRST_START_TEXT).map_err(|source| PlanError::File { path: marker, source })
}

fn service_of(dir: &Path, name: &str) -> PathBuf {
    dir.join("systemd").join(format!("voting-{name}.service"))
}

/// Lets a service write to one more folder.
fn allow_writing(service: &Path, folder: &Path) -> Result<(), PlanError> {
    let unit = fs::read_to_string(service).map_err(PlanError::file(service))?;
    fs::write(service, with_writable(&unit, &folder.to_string_lossy())).map_err(PlanError::file(service))
}

/// Writes a configuration and its service; returns the path of the configuration.
pub(super) fn write_settings<T: serde::Serialize>(
    dir: &Path,
    name: &str,
    command: &str,
    settings: &T,
) -> Result<PathBuf, PlanError> {
    let path = dir.join(format!("{name}.toml"));
    let refuse = |path: &Path, source: io::Error| PlanError::File { path: path.to_owned(), source };
    let text = toml::to_string_pretty(settings).map_err(|error| refuse(&path, io::Error::other(error)))?;
    // Only an address of Redis is likely to have this sign, and it then has a password.
    let has_password = text.contains('@');
    let text = format!(
        "# Every setting can also come from the environment (VOTING__REDIS__NAMESPACE)\n\
         # or from the command line (--set redis.namespace=NAME).\n\n{text}"
    );
    let written = if has_password { crate::private::write(&path, text.as_bytes()) } else { fs::write(&path, text) };
    written.map_err(|source| refuse(&path, source))?;
    let service = service_of(dir, name);
    let unit = Service {
        description: format!("Voting {name}"),
        command: ["/usr/local/bin/voting", command, "--config", &format!("/etc/voting/{name}.toml")].map(str::to_owned).into(),
        folder: "/etc/voting".to_owned(),
        writes: "/etc/voting/data".to_owned(),
        more: "",
    };
    fs::write(&service, unit.to_string()).map_err(|source| refuse(&service, source))?;
    Ok(path)
}
