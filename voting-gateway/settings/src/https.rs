//! The section `[https]`, with which a server speaks TLS itself.

use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, resolve};

use crate::defaults;

/// HTTPS without a proxy, for the host in `public_url`. Without certificate files, the server obtains its certificate by ACME.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[non_exhaustive]
pub struct HttpsSettings {
    /// The address for HTTPS. The default takes IPv4 too.
    pub listen: SocketAddr,
    /// The address for plain HTTP. It redirects to HTTPS, and answers the certificate authority, which always calls port 80.
    pub redirect: SocketAddr,
    /// Whether you accept the certificate authority's terms of service. ACME needs this.
    pub accept_terms: bool,
    /// The ACME directory of the certificate authority. The default is that of Let's Encrypt.
    pub directory: String,
    /// Further root certificates for reaching a private certificate authority, as PEM.
    pub directory_ca_file: Option<PathBuf>,
    /// Your own certificate, followed by its chain, as PEM. It is read again when it changes.
    pub certificate_file: Option<PathBuf>,
    /// The private key of your own certificate, as PEM.
    pub key_file: Option<PathBuf>,
}

impl Default for HttpsSettings {
    fn default() -> Self {
        Self {
            listen: defaults::HTTPS_LISTEN,
            redirect: defaults::HTTPS_REDIRECT,
            accept_terms: false,
            directory: defaults::ACME_DIRECTORY.to_owned(),
            directory_ca_file: None,
            certificate_file: None,
            key_file: None,
        }
    }
}

impl HttpsSettings {
    /// Checks that these settings can serve a valid `public_url`.
    ///
    /// # Errors
    /// The reason, which names the setting.
    pub fn check(&self, public_url: &str) -> Result<(), String> {
        let Some(place) = public_url.strip_prefix("https://") else {
            return Err("public_url must begin with https://, because there is a section [https]".to_owned());
        };
        match (&self.certificate_file, &self.key_file) {
            (Some(_), Some(_)) => return Ok(()),
            (None, None) => {}
            _ => return Err("https.certificate_file and https.key_file belong together: set both, or neither".to_owned()),
        }
        if !self.accept_terms {
            return Err("https.accept_terms is not set: read the certificate authority's terms and set it to true, or name your \
                        own certificate with https.certificate_file and https.key_file"
                .to_owned());
        }
        if !self.directory.starts_with("https://") {
            return Err(format!("https.directory is `{}`; give an address that begins with https://", self.directory));
        }
        let host = place.split([':', '/']).next().unwrap_or_default();
        let is_address = host.starts_with('[') || host.parse::<IpAddr>().is_ok();
        // A private authority may certify names that the internet does not know.
        if is_address || (self.directory == defaults::ACME_DIRECTORY && !host.contains('.')) {
            return Err(format!("a certificate needs a public name such as vote.example.org, and {public_url} has none"));
        }
        Ok(())
    }

    pub(crate) fn check_and_resolve(&mut self, path: &Path, public_url: &str) -> Result<(), ConfigError> {
        self.check(public_url).map_err(|reason| ConfigError::Setting { path: path.to_owned(), reason })?;
        let files = [&mut self.directory_ca_file, &mut self.certificate_file, &mut self.key_file];
        resolve(path, &mut files.into_iter().flatten().collect::<Vec<_>>());
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_certificate_needs_accepted_terms_and_a_name_or_both_files() {
        let accepted = HttpsSettings { accept_terms: true, ..HttpsSettings::default() };
        let half = HttpsSettings { key_file: Some("key".into()), ..HttpsSettings::default() };
        let own = HttpsSettings { certificate_file: Some("chain".into()), ..half.clone() };
        assert_eq!((accepted.check("https://vote.example.org:8443/voting"), own.check("https://10.0.0.5")), (Ok(()), Ok(())));
        for (settings, url, reason) in [
            (&HttpsSettings::default(), "https://vote.example.org", "accept_terms"),
            (&half, "https://vote.example.org", "belong together"),
            (&own, "http://localhost:8000", "must begin with https://"),
            (&accepted, "https://10.0.0.5:8443", "public name"),
            (&accepted, "https://[::1]", "public name"),
            (&accepted, "https://localhost", "public name"),
        ] {
            assert!(settings.check(url).unwrap_err().contains(reason), "{url}: {reason}");
        }
    }
}
