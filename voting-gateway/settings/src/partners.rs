//! Whose partner a server may be. The setting is at the top level of a single server's file.

use std::path::Path;

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, load};

/// The operator's say in pairing. Administrators make the pairings themselves.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PartnerSettings {
    /// Whether this server may guard servers on this machine and on private networks, there also over plain HTTP. Every
    /// administrator can then make it send requests to them.
    #[serde(default)]
    pub private_partners: bool,
}

impl PartnerSettings {
    /// The name of its setting, which the types of the other settings must skip.
    pub const PRIVATE: &str = "private_partners";

    /// Reads it from the file of a server.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        load(path, overrides)
    }
}
