//! The default values of a gateway's settings, including the connection limits.
//!
//! A test compares them with `docs/reference/configuration.md`.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

/// The HTTP port of a gateway or a single server.
pub const PORT: u16 = 8000;
/// `listen` of a gateway: all interfaces.
pub const GATEWAY_LISTEN: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::UNSPECIFIED), PORT);
/// `secure_cookies`: browsers send cookies over TLS only.
pub const SECURE_COOKIES: bool = true;
/// `trusted_proxies`: those on the same machine.
pub const TRUSTED_PROXIES: [&str; 2] = ["127.0.0.0/8", "::1"];
/// `office`: the name shown as the creator of elections.
pub const OFFICE: &str = "Election office";

/// `connections` of a gateway: open HTTP connections.
pub const GATEWAY_CONNECTIONS: usize = 2_000;
/// `connections` of a single server, which has no other gateway to share the load.
pub const SERVER_CONNECTIONS: usize = 4_096;
/// `connections_per_address`: enough for a hall of voters behind one address.
pub const CONNECTIONS_PER_ADDRESS: usize = 1_000;
/// `sockets`: open WebSockets, which do not count as connections.
pub const SOCKETS: usize = 10_000;
/// `sockets_per_address`: enough for a hall of voters behind one address.
pub const SOCKETS_PER_ADDRESS: usize = 1_000;

/// `https.listen`: all interfaces.
pub const HTTPS_LISTEN: SocketAddr = SocketAddr::new(IpAddr::V6(Ipv6Addr::UNSPECIFIED), 443);
/// `https.redirect`: all interfaces.
pub const HTTPS_REDIRECT: SocketAddr = SocketAddr::new(IpAddr::V6(Ipv6Addr::UNSPECIFIED), 80);
/// `https.directory`: Let's Encrypt.
pub const ACME_DIRECTORY: &str = "https://acme-v02.api.letsencrypt.org/directory";

/// `backup.every_hours`: one backup a day.
pub const BACKUP_EVERY_HOURS: u32 = 24;
/// `backup.keep`: two weeks of daily backups.
pub const BACKUP_KEEP: usize = 14;

/// `#[serde(default = "…")]` takes a function, not a constant.
#[doc(hidden)]
pub mod functions {
    use super::*;

    pub fn gateway_listen() -> SocketAddr {
        GATEWAY_LISTEN
    }

    pub fn secure_cookies() -> bool {
        SECURE_COOKIES
    }

    pub fn trusted_proxies() -> Vec<String> {
        TRUSTED_PROXIES.map(str::to_owned).into()
    }

    pub fn office() -> String {
        OFFICE.to_owned()
    }

    pub fn gateway_connections() -> usize {
        GATEWAY_CONNECTIONS
    }

    pub fn server_connections() -> usize {
        SERVER_CONNECTIONS
    }

    pub fn connections_per_address() -> usize {
        CONNECTIONS_PER_ADDRESS
    }

    pub fn sockets() -> usize {
        SOCKETS
    }

    pub fn sockets_per_address() -> usize {
        SOCKETS_PER_ADDRESS
    }

    pub fn backup_every_hours() -> u32 {
        BACKUP_EVERY_HOURS
    }

    pub fn backup_keep() -> usize {
        BACKUP_KEEP
    }
}
