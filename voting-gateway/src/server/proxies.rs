//! Finds the client's address behind trusted proxies.
//!
//! ```text
//!  voter ──▶ proxy ──▶ proxy ──▶ gateway          X-Forwarded-For: text sent by the voter, the voter, the first proxy
//!                     (peer)                                       ◀── read from the end, as far as proxies are trusted
//! ```
//!
//! Proxies append to the header, after any text from the client, so a client cannot spoof its address. `Forwarded` (RFC 7239) is
//! read only if `X-Forwarded-For` is absent: most proxies write the latter and pass the former on unchanged.

use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::str::FromStr as _;
use std::sync::Once;
use std::{fmt, io};

use ipnet::IpNet;
use poem::http::header::FORWARDED;
use poem::http::{HeaderMap, HeaderName};
use ppp::{HeaderResult, PartialResult as _, v1, v2};
use thiserror::Error;
use tokio::io::{AsyncRead, AsyncReadExt as _};
use voting_gateway_base::limits::MAX_PROXY_HEADER_BYTES;

const X_FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// Maximum length of a header line in version 1 of the PROXY protocol.
const MAX_LINE_BYTES: usize = 107;

/// The proxies that are trusted to report the client's address.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Proxies {
    networks: Vec<IpNet>,
    /// Whether their connections begin with a PROXY protocol header.
    uses_proxy_protocol: bool,
}

/// The text is neither an IP address nor a network in CIDR notation.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("`{0}` is not an address or a network: write it like 10.0.0.5, 10.0.0.0/8 or 2001:db8::/32")]
pub struct ParseProxyError(String);

impl Proxies {
    /// Parses the proxies' addresses or networks.
    ///
    /// # Errors
    /// [`ParseProxyError`] names the first that is neither.
    pub fn at(networks: impl IntoIterator<Item = impl AsRef<str>>) -> Result<Self, ParseProxyError> {
        let network = |text: &str| {
            let text = text.trim();
            let network = IpNet::from_str(text).or_else(|_| text.parse().map(|address: IpAddr| address.to_canonical().into()));
            network.map_err(|_| ParseProxyError(text.chars().take(60).collect()))
        };
        let networks = networks.into_iter().map(|text| network(text.as_ref())).collect::<Result<_, _>>()?;
        Ok(Self { networks, uses_proxy_protocol: false })
    }

    /// Sets whether connections from these proxies begin with a PROXY protocol header.
    #[must_use]
    pub fn with_proxy_protocol(self, uses_proxy_protocol: bool) -> Self {
        Self { uses_proxy_protocol, ..self }
    }

    /// Whether `address` belongs to a trusted proxy.
    #[must_use]
    pub fn include(&self, address: IpAddr) -> bool {
        let address = address.to_canonical();
        self.networks.iter().any(|network| network.contains(&address))
    }

    /// Whether a connection from `peer` begins with a PROXY protocol header.
    pub(crate) fn sends_proxy_header(&self, peer: IpAddr) -> bool {
        self.uses_proxy_protocol && self.include(peer)
    }

    /// Returns the client's address: the nearest hop, starting at `peer`, that is not a trusted proxy.
    pub(crate) fn caller(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        static STRANGER: Once = Once::new();
        let mut caller = peer.to_canonical();
        if !self.include(caller) {
            if headers.contains_key(X_FORWARDED_FOR) || headers.contains_key(FORWARDED) {
                STRANGER.call_once(|| {
                    tracing::warn!(%caller, "somebody passes requests on and is not among `trusted_proxies`: whoever comes so counts as one caller");
                });
            }
            return caller;
        }
        for hop in forwarded(headers) {
            // A proxy that hides its client is treated as the client.
            let Some(address) = hop else { break };
            caller = address;
            if !self.include(caller) {
                break;
            }
        }
        caller
    }
}

/// Returns the addresses in the forwarding headers, nearest first, with `None` for each invalid one.
fn forwarded(headers: &HeaderMap) -> Vec<Option<IpAddr>> {
    // Decode lossily: invalid bytes from the client must not hide the address that a proxy appended.
    let lines = |name| headers.get_all(name).iter().rev().map(|line| String::from_utf8_lossy(line.as_bytes())).collect::<Vec<_>>();
    if headers.contains_key(X_FORWARDED_FOR) {
        return lines(X_FORWARDED_FOR).iter().flat_map(|line| line.rsplit(',')).map(address).collect();
    }
    let hop = |element: &str| {
        let pairs = rsplit_unquoted(element, ';');
        let asked_by =
            pairs.into_iter().filter_map(|pair| pair.split_once('=')).find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
        address(asked_by.1.trim().trim_matches('"'))
    };
    lines(FORWARDED).iter().flat_map(|line| rsplit_unquoted(line, ',')).map(hop).collect()
}

/// Splits `text` at separators outside quotation marks, last part first.
///
/// It scans from the end, because an unclosed quote from the client would otherwise swallow the parts that proxies appended.
fn rsplit_unquoted(text: &str, separator: char) -> Vec<&str> {
    let (mut parts, mut end, mut is_quoted) = (Vec::new(), text.len(), false);
    for (at, c) in text.char_indices().rev() {
        if c == '"' && !(is_quoted && text[..at].ends_with('\\')) {
            is_quoted = !is_quoted;
        } else if c == separator && !is_quoted {
            parts.push(&text[at + c.len_utf8()..end]);
            end = at;
        }
    }
    parts.push(&text[..end]);
    parts
}

/// Parses an address with an optional port. The port may be obfuscated as `_name`.
fn address(text: &str) -> Option<IpAddr> {
    let text = text.split_once(":_").map_or(text, |(address, _)| address).trim();
    let alone = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    let address = alone.parse().or_else(|_| text.parse().map(|with_port: SocketAddr| with_port.ip()));
    address.ok().map(|address: IpAddr| address.to_canonical())
}

/// Returns the address that limits apply to. For IPv6 this is the /64 network, in which a client can pick any address.
pub(crate) fn limit_key(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() & !u128::from(u64::MAX)).into(),
        address => address,
    }
}

/// Reads a PROXY protocol header. Returns the client's address and any bytes read after the header.
///
/// There is no address if the proxy connects on its own behalf.
pub(crate) async fn read_proxy_header(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<(Option<IpAddr>, Vec<u8>)> {
    let wrong = |what: &dyn fmt::Display| io::Error::new(io::ErrorKind::InvalidData, format!("no PROXY header: {what}"));
    let mut read = Vec::with_capacity(256);
    loop {
        if stream.read_buf(&mut read).await? == 0 || read.len() > MAX_PROXY_HEADER_BYTES {
            return Err(wrong(&"the connection has none"));
        }
        // The parser rejects some incomplete lines, so wait for the end of the line.
        let is_begun = read.starts_with(b"P") && read.len() < MAX_LINE_BYTES && !read.contains(&b'\n');
        let header = HeaderResult::parse(&read);
        if is_begun || header.is_incomplete() {
            continue;
        }
        let (caller, length) = match header {
            HeaderResult::V1(Ok(header)) => (source_v1(header.addresses), header.header.len()),
            HeaderResult::V2(Ok(header)) if header.command == v2::Command::Local => (None, header.len()),
            HeaderResult::V2(Ok(header)) => (source_v2(header.addresses), header.len()),
            HeaderResult::V1(Err(error)) => return Err(wrong(&error)),
            HeaderResult::V2(Err(error)) => return Err(wrong(&error)),
        };
        return Ok((caller, read.split_off(length)));
    }
}

const fn source_v1(addresses: v1::Addresses) -> Option<IpAddr> {
    match addresses {
        v1::Addresses::Tcp4(addresses) => Some(IpAddr::V4(addresses.source_address)),
        v1::Addresses::Tcp6(addresses) => Some(IpAddr::V6(addresses.source_address)),
        v1::Addresses::Unknown => None,
    }
}

const fn source_v2(addresses: v2::Addresses) -> Option<IpAddr> {
    match addresses {
        v2::Addresses::IPv4(addresses) => Some(IpAddr::V4(addresses.source_address)),
        v2::Addresses::IPv6(addresses) => Some(IpAddr::V6(addresses.source_address)),
        v2::Addresses::Unspecified | v2::Addresses::Unix(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A request may have bytes beyond ASCII, which `parse` would refuse.
    fn value(line: &str) -> poem::http::HeaderValue {
        poem::http::HeaderValue::from_bytes(line.as_bytes()).unwrap()
    }

    fn caller(peer: &str, lines: &[(&str, &str)]) -> String {
        let proxies = Proxies::at(["127.0.0.0/8", "::1", "10.0.0.5"]).unwrap();
        let lines = lines.iter().map(|(name, line)| (name.parse().unwrap(), value(line)));
        proxies.caller(peer.parse().unwrap(), &lines.collect()).to_string()
    }

    #[test]
    fn proxies_are_believed_as_far_as_they_are_trusted() {
        let xff = "x-forwarded-for";
        for (peer, lines, expected) in [
            ("127.0.0.1", &[(xff, "198.51.100.7")][..], "198.51.100.7"),
            ("::ffff:127.0.0.1", &[(xff, "198.51.100.7")], "198.51.100.7"),
            // The proxy appends to the client's text.
            ("127.0.0.1", &[(xff, "203.0.113.1, 198.51.100.7")], "198.51.100.7"),
            ("127.0.0.1", &[(xff, "203.0.113.1"), (xff, "198.51.100.7")], "198.51.100.7"),
            ("127.0.0.1", &[(xff, "203.0.113.1, 198.51.100.7, 10.0.0.5")], "198.51.100.7"),
            ("127.0.0.1", &[(xff, "10.0.0.5")], "10.0.0.5"),
            ("203.0.113.9", &[(xff, "198.51.100.7")], "203.0.113.9"),
            ("127.0.0.1", &[(xff, "198.51.100.7, nobody")], "127.0.0.1"),
            ("127.0.0.1", &[(xff, "198.51.100.7:4711")], "198.51.100.7"),
            ("::1", &[(xff, "[2001:db8::7]:4711")], "2001:db8::7"),
            ("::1", &[], "::1"),
            ("::1", &[(xff, "ä, 198.51.100.7")], "198.51.100.7"),
            ("::1", &[("forwarded", r#"for=203.0.113.1;by=", for=198.51.100.7"#)], "198.51.100.7"),
            ("::1", &[("forwarded", r#"for=198.51.100.7;host="a\",for=203.0.113.1;b=\\""#)], "198.51.100.7"),
            ("::1", &[("forwarded", r#"for="[2001:db8::7]:_hidden""#)], "2001:db8::7"),
            ("::1", &[("forwarded", r#"for=203.0.113.1, For="[2001:db8::7]:47";by="a,b;c"; proto=https"#)], "2001:db8::7"),
            ("::1", &[("forwarded", "for=198.51.100.7;proto=https, for=unknown")], "::1"),
            ("::1", &[("forwarded", "for=203.0.113.1"), (xff, "198.51.100.7")], "198.51.100.7"),
        ] {
            assert_eq!(caller(peer, lines), expected, "{peer} {lines:?}");
        }
        assert_eq!(
            Proxies::at(["10.0.0.0/33"]).unwrap_err().to_string().split(':').next(),
            Some("`10.0.0.0/33` is not an address or a network")
        );
        assert_eq!(Proxies::default().caller([127, 0, 0, 1].into(), &HeaderMap::new()).to_string(), "127.0.0.1");
    }

    #[test]
    fn a_home_has_one_address_however_many_it_takes() {
        let limit_key = |text: &str| limit_key(text.parse().unwrap()).to_string();
        assert_eq!(limit_key("2001:db8:1:2:3:4:5:6"), limit_key("2001:db8:1:2::1"));
        assert_ne!(limit_key("2001:db8:1:3::1"), limit_key("2001:db8:1:2::1"));
        assert_eq!(
            (limit_key("198.51.100.7"), limit_key("::ffff:198.51.100.7")),
            ("198.51.100.7".to_owned(), "198.51.100.7".to_owned())
        );
    }

    #[tokio::test]
    async fn a_connection_can_begin_with_its_caller() {
        let text = b"PROXY TCP4 198.51.100.7 203.0.113.1 4711 443\r\nGET / ".as_slice();
        let bytes = [v2::PROTOCOL_PREFIX, &[0x21, 0x11, 0, 12, 198, 51, 100, 7, 203, 0, 113, 1, 1, 2, 3, 4], b"GET / "].concat();
        for header in [text, &bytes] {
            // It may come in any number of pieces.
            for at in 1..header.len() - 6 {
                let mut pieces = header[..at].chain(&header[at..]);
                let (caller, mut rest) = read_proxy_header(&mut pieces).await.unwrap();
                pieces.read_to_end(&mut rest).await.unwrap();
                assert_eq!((caller, rest.as_slice()), (Some([198, 51, 100, 7].into()), &b"GET / "[..]), "{at}");
            }
        }
        assert_eq!(read_proxy_header(&mut &b"PROXY UNKNOWN\r\nx"[..]).await.unwrap(), (None, b"x".to_vec()));
        for wrong in [&b"GET / HTTP/1.1\r\nHost: x\r\n\r\n"[..], b"PROXY TCP4 1 2 3 4\r\n", b"", b"PROXY TCP4", &[b'P'; 9_000]] {
            assert!(read_proxy_header(&mut &wrong[..]).await.is_err(), "{wrong:?}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 500, ..ProptestConfig::default() })]

        /// Whatever callers write, the address that a trusted proxy adds behind it is theirs.
        #[test]
        fn nobody_passes_for_somebody_else(written in "[ -~ä]{0,60}", v4: [u8; 4]) {
            let caller = IpAddr::from(v4);
            let proxies = Proxies::at(["::1"]).unwrap();
            for (name, line) in [(X_FORWARDED_FOR, format!("{written}, {caller}")), (FORWARDED, format!("{written}, for={caller}"))] {
                let headers = [(name, value(&line))].into_iter().collect();
                prop_assert_eq!(proxies.caller([0, 0, 0, 0, 0, 0, 0, 1].into(), &headers), caller);
            }
            let headers = [(FORWARDED, value(&written)), (FORWARDED, format!("for={caller}").parse().unwrap())].into_iter().collect();
            prop_assert_eq!(proxies.caller([0, 0, 0, 0, 0, 0, 0, 1].into(), &headers), caller);
        }
    }
}
