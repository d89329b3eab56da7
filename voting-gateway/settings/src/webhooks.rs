//! Where webhooks may go. The setting is at the top level of a server's or a gateway's file.

use std::path::Path;

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, load};

/// The operator's say in webhooks. Administrators add the webhooks themselves.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WebhookSettings {
    /// Whether webhooks may go to this machine and to private networks, there also over plain HTTP. Every administrator can then
    /// make the server send requests to them.
    #[serde(default)]
    pub private_webhooks: bool,
}

impl WebhookSettings {
    /// The name of its setting, which the types of the other settings must skip.
    pub const PRIVATE: &str = "private_webhooks";

    /// Reads it from the file of a server or a gateway.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        load(path, overrides)
    }
}
