//! The configuration of a gateway. The defaults suit an election, not a benchmark.

use std::time::Duration;

use voting_core::board::VerifierKey;
use voting_core::election::Trustees;

use crate::callers::Proxies;

/// Configurable limits on connections, request sizes and request rates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Concurrent connections from one address, which may be a hall full of voters. Half of them may be idle.
    pub connections_per_address: usize,
    /// Concurrent connections in total.
    pub connections: usize,
    /// WebSockets in total.
    pub sockets: usize,
    /// WebSockets from one address.
    pub sockets_per_address: usize,
    /// Timeout for receiving a request's header.
    pub header_timeout: Duration,
    /// Timeout for receiving a request's body.
    pub body_timeout: Duration,
    /// Timeout for handling a request.
    pub handler_timeout: Duration,
    /// Bytes of a body, unless the route has its own limit.
    pub body_bytes: usize,
    /// Bytes of a body that carries a ballot: the largest ballot in base64, with room for its readable form.
    pub ballot_body_bytes: usize,
    /// Bytes of an uploaded list of voters.
    pub list_body_bytes: usize,
    /// Failed logins per account and minute.
    pub logins_per_account: u32,
    /// Failed logins per address and minute.
    pub logins_per_address: u32,
    /// Ballots per voter's key and minute.
    pub ballots_per_voter: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connections_per_address: 1_000,
            connections: 2_000,
            sockets: 10_000,
            sockets_per_address: 1_000,
            header_timeout: Duration::from_secs(10),
            body_timeout: Duration::from_secs(15),
            handler_timeout: Duration::from_secs(30),
            body_bytes: 64 * 1024,
            ballot_body_bytes: 192 * 1024,
            list_body_bytes: 4 * 1024 * 1024,
            logins_per_account: 5,
            logins_per_address: 20,
            ballots_per_voter: 10,
        }
    }
}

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
            secure_cookies: true,
            allowed_origins: Vec::new(),
            proxies: Proxies::default(),
            office: "Election office".to_owned(),
            witnesses: Vec::new(),
            trustees: None,
        }
    }
}
