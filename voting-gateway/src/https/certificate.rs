//! A certificate with its key, and the place where handshakes find the current one.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::{ClientHello, ParsedCertificate, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use voting_core::Timestamp;
use voting_gateway_base::troubles::is_renewal_overdue;

/// A certificate that fits its key and the server's name.
#[derive(Debug, Clone)]
pub(super) struct Certificate {
    key: Arc<CertifiedKey>,
    lifetime: Duration,
    pub(super) expires_at: Timestamp,
}

impl Certificate {
    /// Reads a chain and its key from one text. The error is worded to follow a colon.
    pub(super) fn from_pem(pem: &[u8], host: &str) -> Result<Self, String> {
        let chain = CertificateDer::pem_slice_iter(pem).collect::<Result<Vec<_>, _>>();
        let chain = chain.map_err(|error| format!("the PEM is damaged ({error})"))?;
        let leaf = chain.first().ok_or("there is no certificate in PEM format")?;
        let key = PrivateKeyDer::from_pem_slice(pem).map_err(|_| "there is no unencrypted private key in PEM format")?;

        let name = ServerName::try_from(host).map_err(|_| format!("{host} is not a valid name"))?;
        let parsed = ParsedCertificate::try_from(leaf).map_err(|error| error.to_string())?;
        rustls::client::verify_server_name(&parsed, &name).map_err(|_| format!("the certificate is not for {host}"))?;
        let (_, details) = x509_parser::parse_x509_certificate(leaf).map_err(|error| error.to_string())?;
        let [from, until] =
            [details.validity().not_before, details.validity().not_after].map(|time| u64::try_from(time.timestamp()).unwrap_or(0));

        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let key = CertifiedKey::from_der(chain.clone(), key, &rustls::crypto::ring::default_provider());
        Ok(Self {
            key: Arc::new(key.map_err(|error| format!("the key does not fit the certificate ({error})"))?),
            lifetime: Duration::from_secs(until.saturating_sub(from)),
            expires_at: Timestamp::from_millis(until.saturating_mul(1_000)).ok_or("its dates are invalid")?,
        })
    }

    /// Whether the last third of its life has begun. Lifetimes are getting shorter, so a fixed number of days would not do.
    pub(super) fn is_due(&self, now: Timestamp) -> bool {
        now.saturating_add(self.lifetime / 3) >= self.expires_at
    }

    /// Whether whoever renews it should have done so by now.
    pub(super) fn is_overdue(&self, now: Timestamp) -> bool {
        is_renewal_overdue(self.lifetime, self.expires_at.since(now))
    }
}

/// The certificate for new connections. Without one, handshakes fail.
#[derive(Debug, Default)]
pub(super) struct Current(Mutex<Option<Certificate>>);

impl Current {
    pub(super) fn get(&self) -> Option<Certificate> {
        self.0.lock().clone()
    }

    pub(super) fn set(&self, certificate: Certificate) {
        *self.0.lock() = Some(certificate);
    }
}

impl ResolvesServerCert for Current {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        self.get().map(|certificate| certificate.key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOST: &str = "vote.example.org";

    /// Returns a certificate for ninety days, and its key.
    fn issue() -> (String, String) {
        let (key, mut params) = (rcgen::KeyPair::generate().unwrap(), rcgen::CertificateParams::new([HOST.to_owned()]).unwrap());
        (params.not_before, params.not_after) = (rcgen::date_time_ymd(2030, 1, 1), rcgen::date_time_ymd(2030, 4, 1));
        (params.self_signed(&key).unwrap().pem(), key.serialize_pem())
    }

    #[test]
    fn a_certificate_is_due_a_month_before_its_end_and_overdue_two_weeks_before() {
        let (chain, key) = issue();
        let certificate = Certificate::from_pem((chain + &key).as_bytes(), HOST).unwrap();
        for (day, expected) in [("03-01", (false, false)), ("03-03", (true, false)), ("03-19", (true, true))] {
            let now = format!("2030-{day}T00:00:00Z").parse().unwrap();
            assert_eq!((certificate.is_due(now), certificate.is_overdue(now)), expected, "{day}");
        }
    }

    #[test]
    fn a_certificate_must_fit_its_key_and_the_name() {
        let ((chain, key), (_, other_key)) = (issue(), issue());
        for (pem, host, reason) in [
            (format!("{chain}{other_key}"), HOST, "does not fit"),
            (format!("{chain}{key}"), "other.example.org", "not for other.example.org"),
            (chain, HOST, "private key"),
            (key, HOST, "no certificate"),
        ] {
            assert!(Certificate::from_pem(pem.as_bytes(), host).unwrap_err().contains(reason), "{reason}");
        }
    }
}
