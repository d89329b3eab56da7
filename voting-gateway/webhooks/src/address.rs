//! Decides where webhooks may go. It opens no connection, and looks up no name.
//!
//! An administrator of the elections need not be trusted with the machine's network. So only the operator can allow addresses
//! that the internet does not reach.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use url::Url;

/// Longer URLs are refused by many servers.
const MAX_URL_BYTES: usize = 2_000;

const PRIVATE: &str = "it leads to a private or special address, which needs the server's setting `private_webhooks = true`";
const PLAIN: &str = "it must begin with https://, unless it leads to a private address";

/// Parses an endpoint's URL. The error does not repeat it, because it may hold a secret.
pub(crate) fn parse(text: &str) -> Result<Url, String> {
    if text.len() > MAX_URL_BYTES {
        return Err(format!("it may have at most {MAX_URL_BYTES} bytes"));
    }
    let url = Url::parse(text.trim()).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    let mut url = url.ok_or("it must be a complete address, such as https://club.example/webhook")?;
    url.set_fragment(None); // it is never sent
    Ok(url)
}

/// Returns the part of a URL that may be shown. User, path and query may hold a secret.
pub(crate) fn masked(url: &Url) -> String {
    let has_more = url.path() != "/" || url.query().is_some();
    format!("{}/{}", url.origin().ascii_serialization(), if has_more { "…" } else { "" })
}

/// Checks all the addresses that a URL leads to. One that is not allowed refuses them all.
pub(crate) fn check(url: &Url, addresses: impl IntoIterator<Item = IpAddr>, allows_private: bool) -> Result<(), &'static str> {
    addresses.into_iter().try_for_each(|address| match is_public(address) {
        true if url.scheme() != "https" => Err(PLAIN),
        false if !allows_private => Err(PRIVATE),
        _ => Ok(()),
    })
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
        for (scheme, found, without, with) in [
            ("https", "11.0.0.1 2a00::1", Ok(()), Ok(())),
            ("https", "11.0.0.1 10.0.0.1", Err(PRIVATE), Ok(())),
            ("http", "127.0.0.1 ::1", Err(PRIVATE), Ok(())),
            ("http", "11.0.0.1", Err(PLAIN), Err(PLAIN)),
            ("http", "10.0.0.1 11.0.0.1", Err(PRIVATE), Err(PLAIN)),
        ] {
            let url = parse(&format!("{scheme}://club.example/")).unwrap();
            assert_eq!([false, true].map(|allows| check(&url, addresses(found), allows)), [without, with], "{scheme} {found}");
        }
    }

    #[test]
    fn an_address_has_one_spelling_and_is_shown_without_its_secrets() {
        for disguised in ["http://2130706433/", "http://0x7f.1/", "http://0177.0.0.1/#part"] {
            assert_eq!(parse(disguised).unwrap().as_str(), "http://127.0.0.1/");
        }
        for wrong in ["", "club.example/hook", "ftp://club.example/", "https://", &format!("https://a/{}", "a".repeat(2_000))] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
        let shown = |text: &str| masked(&parse(text).unwrap());
        assert_eq!(shown("https://me:secret@Club.example:8443/secret?secret"), "https://club.example:8443/…");
        assert_eq!(shown("https://club.example"), "https://club.example/");
    }
}
