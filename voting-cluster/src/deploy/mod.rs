//! Runs authorities and gateways as separate processes: configuration, keys, and the wiring of the backends.
//!
//! ```text
//!  voting node     ─▶ AuthorityProcess, for each chain: ledger (redb) · node · messages · queue · leadership · read models
//!  voting gateway  ─▶ GatewayParts: store; for each chain: follower with a cache of blocks · queue
//!  voting serve    ─▶ ServeSettings: everything in one process, see [`crate::embedded`]
//! ```
//!
//! Everything for gateways and for `voting serve` needs the feature `gateways`.

mod added_nodes;
mod authority;
mod chain_record;
mod chain_settings;
mod config;
pub mod defaults;
mod directory;
mod error;
mod host;
mod keys;
mod layout;
mod links;
mod process;
pub mod proposal;
pub mod survey;

#[cfg(feature = "gateways")]
mod followed;
#[cfg(feature = "gateways")]
mod gateway;
#[cfg(feature = "gateways")]
mod gateway_settings;
#[cfg(feature = "gateways")]
mod join;
#[cfg(feature = "gateways")]
mod migration;
#[cfg(feature = "gateways")]
mod plan;
#[cfg(feature = "gateways")]
mod portable;
#[cfg(feature = "gateways")]
mod serve;
#[cfg(feature = "gateways")]
mod systemd;

pub use authority::Authority;
pub use chain_settings::ChainSettings;
pub use config::{AuthorityLinks, ClusterSettings, GatewayLinks, NodeSettings, RedisSettings, read_genesis};
pub use directory::{DirectoryEntry, coordinator_of, handovers_of, heartbeats_of};
pub use error::{DeployError, PlanError};
pub use keys::{KeyFileError, generate_key, read_key, write_key};
pub use process::AuthorityProcess;
#[doc(hidden)]
pub use voting_config::read as read_settings_text;
pub use voting_config::{ConfigError, Overrides};

#[cfg(feature = "gateways")]
pub use self::{
    gateway::GatewayParts,
    gateway_settings::GatewaySettings,
    join::{Newcomer, NewcomerFiles},
    plan::{Messages, NetworkFiles, Plan},
    portable::PortableSettings,
    serve::{NewServer, ServerFiles},
};

// These were released at this path.
#[cfg(feature = "gateways")]
pub use voting_gateway_settings::{
    BackupSettings, BucketAddress, CopySettings, MailingSettings, PartnerSettings, ProviderSettings, Security, ServeSettings,
    ShortLinkSettings, SignInSettings, SmtpSettings, TrusteesSettings, WebhookSettings, check_public_url,
};

#[allow(deprecated)]
pub use crate::deprecated::Listed;
#[cfg(feature = "gateways")]
#[allow(deprecated)]
pub use crate::deprecated::{Joining, Written};
