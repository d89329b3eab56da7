//! The network, and the set-up of the continuous copy.

use serde::{Deserialize, Serialize};
use voting_core::{ChainId, Digest};

use crate::models::declare::with_views;
use crate::models::fields::{InvalidField, invalid_as_default, parse, valid};
use crate::models::first_run::debug_without_fields;
use crate::models::{AuthorityModel, CopyPlace, CopySetupSource, DemoAccount, NewSealing};

with_views! {
    /// The network.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct Network {
        /// Name.
        pub network: String,
        /// Name of this gateway.
        #[serde(default)]
        pub gateway: String,
        /// Id of the main chain.
        #[serde(deserialize_with = "valid::<ChainId, _>")]
        pub chain: String,
        /// Digest of the genesis. Clients should pin it.
        pub genesis: String,
        /// Number of the current epoch. It grows with each change of the authorities.
        #[serde(default)]
        pub epoch: u32,
        /// The authorities.
        #[serde(default)]
        pub authorities: Vec<AuthorityModel>,
        /// Number of authorities that form a quorum.
        pub quorum: u16,
        /// Number of dishonest authorities that the network tolerates safely.
        #[serde(default)]
        pub byzantine_safe: u16,
        /// Number of authorities that may be down without stopping the network.
        #[serde(default)]
        pub down_tolerated: u16,
        /// Height of the last finalized block.
        #[serde(default)]
        pub height: u64,
        /// Hash of that block.
        pub head: Option<String>,
        /// View of that block.
        pub view: Option<u64>,
        /// The default trustees for elections that name none, if any are configured.
        #[serde(default, deserialize_with = "invalid_as_default")]
        pub trustees: Option<NewSealing>,
        /// The demo accounts. Present only in demo mode.
        #[serde(default, deserialize_with = "invalid_as_default")]
        pub demo: Option<Vec<DemoAccount>>,
        /// Whether all authorities run on the server that answers. Their signatures are then one operator's word. `false` does not prove
        /// that they have different operators.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default)]
        added pub single_server: bool,
    }

    /// A request to set up the continuous copy.
    #[derive(Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    added #[derive(Default)]
    pub struct NewCopySetup {
        /// Where it goes.
        pub place: CopyPlace,
        /// The bucket's secret key. No response contains it. It can be left out while the place stays the same.
        pub secret_key: Option<String>,
        /// Whether a ballot is confirmed only once it is in the stored place. A request without it changes nothing; at first it is off.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub wait: Option<bool>,
    }

    /// How the continuous copy is set up.
    #[derive(Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CopySetupState {
        /// Who has set it up.
        pub source: CopySetupSource,
        /// The place that an administrator has chosen. With the source `nowhere`, it came back with a backup and must be saved again.
        pub place: Option<CopyPlace>,
        /// Whether that place is a folder on the disk of the server's data, and would be lost with it.
        pub is_on_same_disk: bool,
        /// The key that opens the copy. Only the response to the server's first set-up has it.
        pub recovery_key: Option<String>,
        /// Whether a ballot is confirmed only once it is in the stored place. A request without it changes nothing; at first it is off.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub wait: Option<bool>,
    }

    released {
        debug_without_fields!(NewCopySetup, CopySetupState);
    }
}

impl Network {
    /// Parses the digest of the genesis.
    pub fn genesis(&self) -> Result<Digest, InvalidField> {
        parse("genesis", &self.genesis)
    }
}

impl released::Network {
    /// Parses the digest of the genesis.
    pub fn genesis(&self) -> Result<Digest, InvalidField> {
        parse("genesis", &self.genesis)
    }
}

impl CopySetupState {
    /// Creates a state without a place.
    #[must_use]
    pub fn new(source: CopySetupSource) -> Self {
        Self { source, place: None, is_on_same_disk: false, recovery_key: None, wait: None }
    }
}

debug_without_fields!(NewCopySetup, CopySetupState);
