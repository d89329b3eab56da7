//! The settings of short links, which servers and gateways share.

use std::path::Path;

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, layered, parse};

/// Settings of the links with which an application sends its members to vote.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ShortLinkSettings {
    /// The addresses to which a short link may lead back, such as `https://club.example/members`. Each also allows what is below it.
    #[serde(default)]
    pub return_urls: Vec<String>,
}

impl ShortLinkSettings {
    /// The name of the setting. It is a list, like those in [`LISTS`](crate::LISTS).
    pub const RETURN_URLS: &'static str = "return_urls";

    /// Reads them from the file of a server or a gateway. The other settings of that file have their own types.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        parse(path, layered(path, overrides, &[Self::RETURN_URLS])?)
    }
}
