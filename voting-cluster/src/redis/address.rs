//! Reads the servers' addresses, and decides whose certificates are trusted.
//!
//! The certificate authority is part of an address, so that it works wherever one is given: in a file, a flag or the environment.

use std::path::{Path, PathBuf};

use ::redis::{Client, ConnectionAddr, ConnectionInfo, IntoConnectionInfo as _, TlsCertificates, parse_redis_url};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use voting_config::RedisConfigError;

use super::without_password;

/// Returns the servers, and with TLS, the certificate authorities to trust. One address may name them for all.
pub(super) fn parse_all(urls: &[String]) -> Result<(Vec<ConnectionInfo>, Option<TlsCertificates>), RedisConfigError> {
    let mut servers: Vec<ConnectionInfo> = Vec::new();
    let mut authority: Option<(&str, PathBuf)> = None;
    for url in urls {
        let (server, ca_file) = parse(url).map_err(|reason| refusal(url, reason))?;
        if servers.first().is_some_and(|first| uses_tls(first) != uses_tls(&server)) {
            return Err(refusal(url, "either all addresses use TLS, or none does"));
        }
        if let Some(ca_file) = ca_file {
            if authority.as_ref().is_some_and(|(_, earlier)| *earlier != ca_file) {
                return Err(refusal(url, "another address has a different ca_file"));
            }
            authority = Some((url, ca_file));
        }
        servers.push(server);
    }
    if !servers.iter().any(uses_tls) {
        return Ok((servers, None));
    }
    let first = urls.first().ok_or(RedisConfigError::NoServer)?;
    // The driver takes the process's provider, and panics if a program has two and chose neither.
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
    let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
    let (url, source, roots) = match authority {
        Some((url, ca_file)) => (url, format!("the ca_file {}", ca_file.display()), read_authority(&ca_file)),
        None => (first.as_str(), "the system's certificates".to_owned(), system_authorities()),
    };
    let unusable = |reason: String| refusal(url, format!("{source}: {reason}"));
    let certificates = TlsCertificates { client_tls: None, root_cert: Some(roots.map_err(unusable)?) };
    for server in &mut servers {
        let client = Client::build_with_tls(server.clone(), certificates.clone()).map_err(|error| unusable(error.to_string()))?;
        *server = client.get_connection_info().clone();
    }
    Ok((servers, Some(certificates)))
}

pub(super) fn uses_tls(server: &ConnectionInfo) -> bool {
    matches!(server.addr(), ConnectionAddr::TcpTls { .. })
}

/// Returns another server of the same cluster, with the same user and the same TLS settings.
pub(super) fn sibling(server: &ConnectionInfo, host: &str, port: u16) -> ConnectionInfo {
    let host = host.to_owned();
    let address = match server.addr().clone() {
        ConnectionAddr::TcpTls { insecure, tls_params, .. } => ConnectionAddr::TcpTls { host, port, insecure, tls_params },
        _ => ConnectionAddr::Tcp(host, port),
    };
    server.clone().set_addr(address)
}

/// Returns a server and its `ca_file`.
fn parse(text: &str) -> Result<(ConnectionInfo, Option<PathBuf>), String> {
    let text = if text.contains("://") { text.to_owned() } else { format!("redis://{text}") };
    let server = text.as_str().into_connection_info().map_err(|error| error.to_string())?;
    let url = parse_redis_url(&text).ok_or("it is not a URL")?;
    // Otherwise the user and the start of the password would pass for host and port, and be logged as such.
    let has_stray_at = url.query().into_iter().chain(url.fragment()).any(|part| part.contains('@'));
    if has_stray_at && !matches!(server.addr(), ConnectionAddr::Unix(_)) {
        return Err("in a password, write # as %23 and ? as %3F; in a path, write @ as %40".to_owned());
    }
    if uses_tls(&server) && url.fragment().is_some() {
        return Err("certificates are always checked; name your own authority with ?ca_file=/PATH".to_owned());
    }
    let mut ca_file = None;
    for (name, value) in url.query_pairs() {
        if name == "ca_file" {
            ca_file = Some(PathBuf::from(value.as_ref()));
        } else if uses_tls(&server) && name != "protocol" {
            return Err("it has an unknown option; did you mean ca_file?".to_owned());
        }
    }
    if ca_file.is_some() && !uses_tls(&server) {
        return Err("ca_file needs rediss://".to_owned());
    }
    if ca_file.as_deref().is_some_and(Path::is_relative) {
        return Err("ca_file must be an absolute path".to_owned());
    }
    Ok((server, ca_file))
}

fn read_authority(path: &Path) -> Result<Vec<u8>, String> {
    let pem = std::fs::read(path).map_err(|error| error.to_string())?;
    // The driver would accept it, and then trust nobody.
    if CertificateDer::pem_slice_iter(&pem).next().is_none() {
        return Err("it holds no certificate in PEM format".to_owned());
    }
    Ok(pem)
}

/// Returns the system's certificate authorities as PEM. Reading them takes so long that doing it for each connection, as the driver
/// would, keeps a busy machine from ever connecting to a cluster in time.
fn system_authorities() -> Result<Vec<u8>, String> {
    let mut pem = String::new();
    for certificate in rustls_native_certs::load_native_certs().certs {
        // The driver would refuse all of them because of one that it cannot read.
        if rustls::RootCertStore::empty().add(certificate.clone()).is_ok() {
            let text = data_encoding::BASE64.encode(&certificate);
            pem += &format!("-----BEGIN CERTIFICATE-----\n{text}\n-----END CERTIFICATE-----\n");
        }
    }
    if pem.is_empty() {
        return Err("there are none; install them, or add ?ca_file=/PATH".to_owned());
    }
    Ok(pem.into_bytes())
}

fn refusal(url: &str, reason: impl Into<String>) -> RedisConfigError {
    RedisConfigError::Url { url: without_password(url), reason: reason.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_would_weaken_tls_or_leak_a_password_is_refused() {
        let empty = tempfile::NamedTempFile::new().unwrap();
        let cases = [
            ("rediss://u:secret@h:1#insecure".to_owned(), "always checked"),
            ("rediss://u:secret@h:1 redis://u:secret@h:2".to_owned(), "all addresses use TLS"),
            ("redis://u:secret@h:1?ca_file=/ca.pem".to_owned(), "needs rediss://"),
            ("rediss://u:secret@h:1?ca_file=ca.pem".to_owned(), "absolute path"),
            ("rediss://h:1?password=secret".to_owned(), "unknown option"),
            ("rediss://h:1?ca_file=/a.pem rediss://h:2?ca_file=/b.pem".to_owned(), "different ca_file"),
            ("rediss://u:secret@h:1?ca_file=/nowhere/ca.pem".to_owned(), "/nowhere/ca.pem"),
            (format!("rediss://h:1?ca_file={}", empty.path().display()), "no certificate"),
            ("redis://u:12#secret@h:1".to_owned(), "%23"),
            ("redis://u:secret".to_owned(), "is not the address"),
        ];
        for (urls, reason) in cases {
            let urls: Vec<_> = urls.split(' ').map(str::to_owned).collect();
            let error = parse_all(&urls).unwrap_err().to_string();
            assert!(error.contains(reason) && !error.contains("secret"), "{urls:?}: {error}");
        }
    }
}
