//! Decides where a request may go when an administrator has entered its address.
//!
//! An administrator of the elections need not be trusted with the machine's network. So only the operator can allow addresses
//! that the internet does not reach. A name can change, so a connection must go to the very addresses that were checked.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use thiserror::Error;
use tokio::net::lookup_host;
use tokio::time::timeout;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);

/// Where one kind of request may go.
#[derive(Debug, Clone, Copy)]
pub struct Rule {
    pub is_https: bool,
    pub allows_private: bool,
    /// The name of the setting behind `allows_private`.
    pub setting: &'static str,
}

/// Why no request may go to an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum AddressRefusal {
    #[error("its host name cannot be found")]
    NotFound,
    #[error("it leads to a private or special address, which needs the server's setting `{0} = true`")]
    Private(&'static str),
    #[error("it must begin with https://, unless it leads to a private address")]
    Plain,
}

impl Rule {
    /// Looks up the host of a parsed URL, which may be an IP address, and checks all that it leads to.
    pub async fn locate(self, host: &str, port: u16) -> Result<Vec<SocketAddr>, AddressRefusal> {
        let host = host.trim_matches(['[', ']']).to_owned();
        let addresses: Vec<SocketAddr> = match timeout(LOOKUP_TIMEOUT, lookup_host((host, port))).await {
            Ok(Ok(found)) => found.collect(),
            _ => Vec::new(),
        };
        if addresses.is_empty() {
            return Err(AddressRefusal::NotFound);
        }
        self.check(addresses.iter().map(SocketAddr::ip))?;
        Ok(addresses)
    }

    /// One address that is not allowed refuses them all.
    fn check(self, addresses: impl IntoIterator<Item = IpAddr>) -> Result<(), AddressRefusal> {
        addresses.into_iter().try_for_each(|address| match is_public(address) {
            true if !self.is_https => Err(AddressRefusal::Plain),
            false if !self.allows_private => Err(AddressRefusal::Private(self.setting)),
            _ => Ok(()),
        })
    }
}

/// Whether an address is an ordinary one of the internet, and none of those that RFC 6890 and its successors set aside.
fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    let is_special = matches!(
        address.octets(),
        [0 | 224..=255, ..] // this network, multicast, reserved, broadcast
            | [100, 64..=127, ..] // carrier-grade NAT
            | [168, 63, 129, 16] // the host of an Azure machine
            | [192, 0, 0, _] // protocol assignments
            | [192, 88, 99, _] // relays of 6to4
            | [198, 18..=19, ..] // benchmarks
    );
    !(is_special || address.is_private() || address.is_loopback() || address.is_link_local() || address.is_documentation())
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    match address.segments() {
        // NAT64 is how a machine without IPv4 reaches it.
        [0x64, 0xff9b, 0, 0, 0, 0, high, low] => is_public_v4(Ipv4Addr::from((u32::from(high) << 16) | u32::from(low))),
        // Protocol assignments with Teredo, documentation, and 6to4.
        [0x2001, 0..=0x1ff | 0xdb8, ..] | [0x3fff, 0..=0xfff, ..] | [0x2002, ..] => false,
        // Loopback, mapped, local and multicast addresses are all outside this block.
        [first, ..] => (0x2000..=0x3fff).contains(&first),
    }
}

/// Returns the innermost cause of a failed request: "connection refused" helps more than "error sending request".
pub fn root_cause(error: &dyn std::error::Error) -> String {
    error.source().map_or_else(|| error.to_string(), root_cause)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn addresses(texts: &str) -> impl Iterator<Item = IpAddr> {
        texts.split_whitespace().map(|text| text.parse::<IpAddr>().unwrap())
    }

    #[test]
    fn only_ordinary_addresses_are_public() {
        let special = "0.0.0.0 10.1.2.3 100.64.0.0 100.127.255.255 127.0.0.1 127.9.9.9 169.254.0.1 172.16.0.1 172.31.255.255 \
            192.0.0.8 192.0.2.1 192.88.99.1 192.168.1.1 198.19.0.1 198.51.100.1 203.0.113.1 224.0.0.1 255.255.255.255 \
            :: ::1 ::ffff:127.0.0.1 ::ffff:11.0.0.1 ::10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::1 100::1 2001::1 2001:db8::1 \
            2002:a00:1:: 3fff::1 fc00::1 fd12::1 fe80::1 fec0::1 ff02::1";
        let public = "9.255.255.255 11.0.0.1 100.63.255.255 100.128.0.0 172.15.0.1 172.32.0.1 198.20.0.1 223.255.255.1 \
            2001:200::1 2a00::1 64:ff9b::11.0.0.1";
        for address in addresses(special) {
            assert!(!is_public(address), "{address}");
        }
        for address in addresses(public) {
            assert!(is_public(address), "{address}");
        }
    }

    #[test]
    fn private_addresses_need_the_setting_and_public_ones_need_https() {
        let (private, plain) = (Err(AddressRefusal::Private("private")), Err(AddressRefusal::Plain));
        for (is_https, found, without, with) in [
            (true, "11.0.0.1 2a00::1", Ok(()), Ok(())),
            (true, "11.0.0.1 10.0.0.1", private, Ok(())),
            (false, "127.0.0.1 ::1", private, Ok(())),
            (false, "11.0.0.1", plain, plain),
            (false, "10.0.0.1 11.0.0.1", private, plain),
        ] {
            let check = |allows_private| Rule { is_https, allows_private, setting: "private" }.check(addresses(found));
            assert_eq!([false, true].map(check), [without, with], "{is_https} {found}");
        }
    }

    #[tokio::test]
    async fn an_ip_address_is_checked_like_a_name() {
        let rule = Rule { is_https: true, allows_private: false, setting: "private" };
        for host in ["127.0.0.1", "[::1]"] {
            assert_eq!(rule.locate(host, 443).await, Err(AddressRefusal::Private("private")), "{host}");
        }
    }
}
