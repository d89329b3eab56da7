//! The configuration of a gateway. The defaults suit an election, not a benchmark.

use std::time::Duration;

use voting_core::board::VerifierKey;
use voting_core::election::Trustees;
use voting_gateway_settings::defaults;

use crate::server::proxies::Proxies;

pub use voting_gateway_base::limits::Limits;

/// Configuration of a gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Config {
    /// The commit that the program was built from, if that is known.
    pub commit: Option<&'static str>,
    /// The name of this gateway.
    pub name: String,
    /// Whether this is a demonstration, whose accounts and passwords are shown to everyone.
    pub is_demo: bool,
    /// Limits on callers.
    pub limits: Limits,
    /// How long to wait for a ballot to be recorded before responding with 202.
    pub ballot_wait: Duration,
    /// How long to wait for an officer's act or a certification to become final.
    pub act_wait: Duration,
    /// Whether cookies are marked `Secure`; only a demo on loopback does without.
    pub secure_cookies: bool,
    /// Web origins, besides its own, that may call the API from a browser.
    pub allowed_origins: Vec<String>,
    /// The proxies that are trusted to report the client's address.
    pub proxies: Proxies,
    /// Name shown to voters as the creator of elections made here.
    pub office: String,
    /// Keys of the witnesses whose cosignatures the boards accept.
    pub witnesses: Vec<VerifierKey>,
    /// The default trustees, for elections that name none. Without them, each election must name its own trustees or choose open
    /// ballots.
    pub trustees: Option<Trustees>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            commit: None,
            name: "gateway".to_owned(),
            is_demo: false,
            limits: Limits::default(),
            ballot_wait: Duration::from_secs(5),
            act_wait: Duration::from_secs(15),
            secure_cookies: defaults::SECURE_COOKIES,
            allowed_origins: Vec::new(),
            proxies: Proxies::default(),
            office: defaults::OFFICE.to_owned(),
            witnesses: Vec::new(),
            trustees: None,
        }
    }
}
