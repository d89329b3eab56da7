//! Redis addresses, namespace and timeout.

use std::fmt;
use std::time::Duration;

#[cfg(feature = "redis")]
use ::redis::{ConnectionInfo, TlsCertificates};
use voting_config::{MAX_NAMESPACE_BYTES, RedisConfigError};

/// The default timeout of a call, including retries. It outlasts a failover with a node timeout of two seconds.
pub const DEFAULT_PATIENCE: Duration = Duration::from_secs(8);

/// The prefix of every key and channel, so that several networks can share one Redis.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Namespace(String);

impl Namespace {
    /// Validates a namespace: letters, digits, `-` and `_`, up to [`MAX_NAMESPACE_BYTES`].
    ///
    /// # Errors
    /// [`RedisConfigError::Namespace`].
    pub fn new(text: impl Into<String>) -> Result<Self, RedisConfigError> {
        let text = text.into();
        let usable = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_');
        if text.is_empty() || text.len() > MAX_NAMESPACE_BYTES || !usable {
            return Err(RedisConfigError::Namespace(text.chars().take(40).collect()));
        }
        Ok(Self(text))
    }

    /// The namespace as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Namespace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The configuration of a Redis connection.
#[derive(Clone)]
pub struct RedisConfig {
    #[cfg(feature = "redis")]
    pub(super) servers: Vec<ConnectionInfo>,
    #[cfg(not(feature = "redis"))]
    servers: Vec<std::convert::Infallible>,
    /// With TLS, the certificate authorities to trust.
    #[cfg(feature = "redis")]
    pub(super) certificates: Option<TlsCertificates>,
    /// The prefix of every key and channel.
    pub namespace: Namespace,
    /// The timeout of a call, including retries.
    pub patience: Duration,
}

impl RedisConfig {
    /// Parses the URLs of a single server, or of some or all servers of a cluster. Cluster mode is detected on connecting.
    ///
    /// `rediss://` uses TLS with the system's certificate authorities, or with the one in `?ca_file=/PATH`, which is read now.
    ///
    /// # Errors
    /// [`RedisConfigError`] naming the address that cannot be read.
    pub fn new<S: AsRef<str>>(urls: impl IntoIterator<Item = S>, namespace: Namespace) -> Result<Self, RedisConfigError> {
        let urls: Vec<_> = urls.into_iter().map(|url| url.as_ref().to_owned()).collect();
        if urls.is_empty() {
            return Err(RedisConfigError::NoServer);
        }
        Self::parse(&urls, namespace)
    }

    #[cfg(feature = "redis")]
    fn parse(urls: &[String], namespace: Namespace) -> Result<Self, RedisConfigError> {
        let (servers, certificates) = super::address::parse_all(urls)?;
        Ok(Self { servers, certificates, namespace, patience: DEFAULT_PATIENCE })
    }

    #[cfg(not(feature = "redis"))]
    fn parse(_: &[String], _: Namespace) -> Result<Self, RedisConfigError> {
        Err(RedisConfigError::NotBuilt)
    }

    /// Sets the timeout of a call.
    #[must_use]
    pub fn with_patience(mut self, patience: Duration) -> Self {
        self.patience = patience;
        self
    }

    /// Sets the namespace.
    #[must_use]
    pub fn with_namespace(mut self, namespace: Namespace) -> Self {
        self.namespace = namespace;
        self
    }

    /// Host and port of each server, without any password.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        #[cfg(feature = "redis")]
        return self.servers.iter().map(|server| server.addr().to_string()).collect();
        #[cfg(not(feature = "redis"))]
        Vec::new()
    }
}

impl fmt::Debug for RedisConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisConfig")
            .field("servers", &self.addresses())
            .field("namespace", &self.namespace)
            .field("patience", &self.patience)
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn namespace() -> Namespace {
        Namespace::new("test").unwrap()
    }

    #[test]
    fn servers_are_read_from_urls_or_addresses() {
        let config = RedisConfig::new(["redis://127.0.0.1:7000", "localhost:7001", "redis://u:secret@h:1"], namespace()).unwrap();
        assert_eq!(config.addresses(), ["127.0.0.1:7000", "localhost:7001", "h:1"]);
        assert!(!format!("{config:?}").contains("secret"));
    }

    #[test]
    fn what_cannot_be_read_is_named_without_its_password() {
        assert_eq!(RedisConfig::new([""; 0], namespace()).unwrap_err(), RedisConfigError::NoServer);
        for url in ["http://user:secret@host", "redis://user:secret@host:port", "user:secret@host:99999999"] {
            let error = RedisConfig::new([url], namespace()).unwrap_err().to_string();
            assert!(error.contains("@host") && !error.contains("secret"), "{error}");
        }
    }

    #[test]
    fn namespaces_hold_no_structure() {
        for bad in ["", "a b", "a:b", "{a}", "ä", &"x".repeat(MAX_NAMESPACE_BYTES + 1)] {
            assert!(Namespace::new(bad).is_err(), "{bad}");
        }
        assert_eq!(Namespace::new("a-B_1").unwrap().as_str(), "a-B_1");
    }
}
