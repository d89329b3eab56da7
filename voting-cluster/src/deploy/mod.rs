//! Runs authorities and gateways as separate processes: configuration, keys, and the wiring of the backends.
//!
//! ```text
//!  voting node     ─▶ Authority: ledger (redb) · node · messages · queue · leadership · read models
//!  voting gateway  ─▶ GatewayParts: follower with a cache of blocks · queue · store
//!  voting serve    ─▶ ServeSettings: everything in one process, see [`crate::embedded`]
//! ```

mod authority;
mod backup;
mod config;
mod directory;
mod gateway;
mod join;
mod keys;
mod links;
mod mail;
mod migration;
mod plan;
mod serve;

pub use authority::{Authority, DeployError};
pub use backup::BackupSettings;
pub use config::{
    AuthorityLinks, ClusterSettings, ConfigError, GatewayLinks, GatewaySettings, NodeSettings, Overrides, RedisSettings,
    TrusteesSettings, read_genesis,
};
pub use directory::{DirectoryEntry, coordinator_of, handovers_of, heartbeats_of};
pub use gateway::GatewayParts;
pub use join::{Newcomer, NewcomerFiles};
pub use keys::{KeyFileError, generate_key, read_key, write_key};
pub use mail::{MailingSettings, Security, SmtpSettings};
pub use plan::{Messages, NetworkFiles, Plan, PlanError};
pub use serve::{NewServer, ServeSettings, ServerFiles, check_public_url};

/// The former name of [`DirectoryEntry`].
#[deprecated(note = "renamed to `DirectoryEntry`")]
pub type Listed = DirectoryEntry;

/// The former name of [`NewcomerFiles`].
#[deprecated(note = "renamed to `NewcomerFiles`")]
pub type Joining = NewcomerFiles;

/// The former name of [`NetworkFiles`].
#[deprecated(note = "renamed to `NetworkFiles`")]
pub type Written = NetworkFiles;
