//! Administration from the server's own machine: whoever can read a gateway's settings and keys may call it as administrator.
//!
//! ```text
//!  settings of a gateway ─┐
//!  settings of a server  ─┴─▶ LocalOffice { address, genesis, key } ─▶ a token for a minute
//! ```

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;

use thiserror::Error;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{ConfigError, GatewaySettings, Overrides, read_genesis, read_key, read_settings_text};
use voting_cluster::embedded::{EmbeddedConfig, Identity};
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::seams::Clock as _;
use voting_gateway_backup::IDENTITY_FILE;
use voting_gateway_settings::ServeSettings;

use crate::backup::Location;
use crate::office;

/// The settings of a process that serves the API.
#[derive(Debug)]
pub enum WebSettings {
    /// A gateway whose authorities run elsewhere.
    Gateway(Box<GatewaySettings>),
    /// A whole server in one process.
    Server(Box<ServeSettings>),
}

/// The address of the gateway on this machine, and the key that it takes for an administrator's.
#[derive(Debug)]
pub struct LocalOffice {
    address: SocketAddr,
    genesis: Genesis,
    officer: SigningKey,
}

/// Why a gateway's keys cannot be loaded.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum LocalOfficeError {
    /// The genesis that the settings name cannot be read.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// A server makes its keys when it first starts.
    #[error("the server has never run: it has no keys yet")]
    NeverRun,
    /// The keys cannot be read, usually because they belong to another user.
    #[error(transparent)]
    Keys(Box<dyn std::error::Error + Send + Sync>),
}

impl WebSettings {
    /// Reads a file of either kind.
    ///
    /// # Errors
    /// The error for the kind that the file appears to be.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        match (GatewaySettings::load(path, overrides), ServeSettings::load(path, overrides)) {
            (Ok(settings), _) => Ok(Self::Gateway(Box::new(settings))),
            (_, Ok(settings)) => Ok(Self::Server(Box::new(settings))),
            (Err(gateway), Err(server)) => {
                let is_gateway = read_settings_text(path).is_ok_and(|text| text.contains("officer_key"));
                Err(if is_gateway { gateway } else { server })
            }
        }
    }

    /// Returns where the process keeps accounts and rolls.
    #[must_use]
    pub fn into_location(self) -> Location {
        match self {
            Self::Gateway(settings) => Location::Redis(settings),
            Self::Server(settings) => Location::Folder(settings.data),
        }
    }
}

impl LocalOffice {
    /// Loads the keys that the settings name.
    ///
    /// # Errors
    /// [`LocalOfficeError`].
    pub fn load(settings: &WebSettings) -> Result<Self, LocalOfficeError> {
        let (listen, genesis, officer) = match settings {
            WebSettings::Gateway(settings) => {
                (settings.listen, read_genesis(&settings.genesis)?, read_key(&settings.officer_key).map_err(unreadable)?)
            }
            WebSettings::Server(settings) => {
                let Identity { genesis, officer, .. } = identity(&settings.data)?;
                (settings.listen, genesis, officer)
            }
        };
        Ok(Self { address: local_address(listen), genesis, officer })
    }

    /// The address at which this machine reaches the gateway.
    #[must_use]
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns an administrator's token that lasts a minute, as a client's [source of tokens](voting_client::Client::with_token_source).
    #[must_use]
    pub fn token(&self) -> String {
        office::token(&self.genesis, &self.officer, SystemClock::new().now())
    }
}

/// Replaces a wildcard listen address with the loopback address.
fn local_address(listen: SocketAddr) -> SocketAddr {
    let ip = match listen.ip() {
        IpAddr::V4(ip) if ip.is_unspecified() => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(ip) if ip.is_unspecified() => Ipv6Addr::LOCALHOST.into(),
        ip => ip,
    };
    SocketAddr::new(ip, listen.port())
}

/// Loads the keys that a server generates at its first start, and generates none.
fn identity(data: &Path) -> Result<Identity, LocalOfficeError> {
    let path = data.join(IDENTITY_FILE);
    match std::fs::metadata(&path) {
        Ok(_) => Identity::load_or_found(data, &EmbeddedConfig::default(), &SystemClock::new()).map_err(unreadable),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Err(LocalOfficeError::NeverRun),
        Err(error) => Err(unreadable(format!("{}: {error}", path.display()))),
    }
}

fn unreadable(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> LocalOfficeError {
    LocalOfficeError::Keys(error.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gateway_that_listens_everywhere_is_reached_on_this_machine() {
        for (listen, expected) in [
            ("0.0.0.0:80", "127.0.0.1:80"),
            ("[::]:81", "[::1]:81"),
            ("10.0.0.7:82", "10.0.0.7:82"),
            ("127.0.0.1:83", "127.0.0.1:83"),
        ] {
            assert_eq!(local_address(listen.parse().unwrap()).to_string(), expected);
        }
    }
}
