//! Configuration, key and folder of an authority that joins a network.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_config::{ConfigError, read};
use voting_core::crypto::PublicKey;

use super::config::{AuthorityLinks, NodeSettings};
use super::error::PlanError;
use super::keys::{generate_key, write_key};
use super::plan::{mark_first_start, write_settings};

/// An authority that is about to join.
#[derive(Debug, Clone)]
pub struct Newcomer {
    /// Its name.
    pub name: String,
    /// An existing authority's configuration, used as a template. The new files are written next to it.
    pub like: PathBuf,
    /// Where it accepts direct links, if the network has them.
    pub listen: Option<SocketAddr>,
}

/// The result of [`Newcomer::write`].
#[derive(Debug, Clone)]
pub struct NewcomerFiles {
    /// Its configuration.
    pub config: PathBuf,
    /// Its public key, for the change that makes it an authority.
    pub key: PublicKey,
}

impl Newcomer {
    /// Generates a key and writes it with a configuration, a systemd unit and an empty data folder.
    ///
    /// # Errors
    /// [`PlanError`]; an existing configuration or key is never overwritten.
    pub fn write(&self) -> Result<NewcomerFiles, PlanError> {
        let Self { name, like, listen } = self;
        let refuse = |path: &Path, source: io::Error| PlanError::File { path: path.to_owned(), source };
        let text = read(like).map_err(|error| match error {
            ConfigError::File { source, .. } => refuse(like, source),
            other => PlanError::from(other),
        })?;
        let mut template: toml::Table = toml::from_str(&text).map_err(|error| refuse(like, io::Error::other(error)))?;
        let chains = template.remove("chains");
        let template: NodeSettings = template.try_into().map_err(|error| refuse(like, io::Error::other(error)))?;
        let dir = like.parent().unwrap_or(Path::new("."));
        let config = dir.join(format!("{name}.toml"));
        if config.exists() {
            return Err(refuse(&config, io::ErrorKind::AlreadyExists.into()));
        }
        let links = match (&template.links, listen) {
            (None, _) => None,
            (Some(_), None) => return Err(PlanError::NoListen),
            (Some(links), Some(listen)) => Some(links_from_template(links, like, *listen)),
        };
        let settings = NodeSettings {
            name: Some(name.clone()),
            key: format!("keys/{name}.key").into(),
            next_key: None,
            data: format!("data/{name}").into(),
            links,
            ..template
        };
        let key = generate_key()?;
        write_key(&dir.join(&settings.key), &key)?;
        mark_first_start(&dir.join(&settings.data))?;
        write_settings(dir, name, "node", &WithChains { settings, chains: chains.and_then(shared_chain_settings) })?;
        Ok(NewcomerFiles { config, key: key.public() })
    }
}

#[derive(Serialize)]
struct WithChains {
    #[serde(flatten)]
    settings: NodeSettings,
    chains: Option<toml::Table>,
}

/// Keeps what the template says about the network's ports and addresses. The newcomer runs all chains in one process.
fn shared_chain_settings(chains: toml::Value) -> Option<toml::Table> {
    let mut chains: toml::Table = chains.try_into().ok()?;
    chains.retain(|key, _| !matches!(key, "only" | "link_key"));
    Some(chains)
}

/// Returns the template authority's links, plus one to that authority itself.
fn links_from_template(links: &AuthorityLinks, like: &Path, listen: SocketAddr) -> AuthorityLinks {
    let mut addresses = links.addresses.clone();
    if let Some(name) = like.file_stem().and_then(|name| name.to_str()) {
        addresses.insert(name.to_owned(), links.listen.to_string());
    }
    AuthorityLinks { listen, addresses, ..links.clone() }
}
