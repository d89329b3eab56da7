//! Keeps the certificate current, and says when it cannot.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tracing::{info, warn};
use url::Url;
use voting_cluster::shutdown;
use voting_core::Timestamp;
use voting_gateway_base::troubles::{Trouble, Troubles};
use voting_gateway_settings::HttpsSettings;
use zeroize::Zeroizing;

use super::acme::{Acme, OpenChallenge};
use super::certificate::{Certificate, Current};
use super::ports::{self, Tls};
use super::status::{CertificateStatus, readable};
use crate::server::door::Door;

/// How often the files and the date are looked at. Neither needs the network.
const INTERVAL: Duration = Duration::from_secs(2);

/// A server's own HTTPS.
pub(crate) struct Https {
    listen: SocketAddr,
    redirect: SocketAddr,
    /// The public URL without its path.
    origin: String,
    host: String,
    data: PathBuf,
    tls: Arc<Tls>,
    current: Arc<Current>,
    challenge: OpenChallenge,
    /// Together they have the chain and the key.
    files: Vec<PathBuf>,
    /// What the files contained when they were last usable.
    loaded: Zeroizing<Vec<u8>>,
    /// `None` if the operator supplies the files.
    acme: Option<Acme>,
}

impl Https {
    /// Prepares HTTPS without using the network. The operator's own files must be usable now.
    pub(crate) fn new(settings: &HttpsSettings, public_url: &str, data: &Path) -> Result<Self, String> {
        let url = Url::parse(public_url).map_err(|error| format!("{public_url}: {error}"))?;
        let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']).to_owned();
        let (current, challenge) = (Arc::new(Current::default()), OpenChallenge::default());
        let (files, acme) = if let (Some(chain), Some(key)) = (&settings.certificate_file, &settings.key_file) {
            (vec![chain.clone(), key.clone()], None)
        } else {
            let acme = Acme::new(settings, &host, data, Arc::clone(&challenge))?;
            (vec![acme.certificate_file()], Some(acme))
        };
        let mut https = Self {
            listen: settings.listen,
            redirect: settings.redirect,
            origin: url.origin().ascii_serialization(),
            host,
            data: data.to_owned(),
            tls: Arc::new(Tls::new(Arc::clone(&current)).map_err(|error| error.to_string())?),
            current,
            challenge,
            files,
            loaded: Zeroizing::default(),
            acme,
        };
        match https.load() {
            Err(reason) if https.acme.is_none() => Err(reason),
            _ => Ok(https),
        }
    }

    /// Opens both ports. The error has the address that failed.
    pub(crate) async fn open(&self) -> Result<[Door; 2], (SocketAddr, std::io::Error)> {
        let secure = ports::bind(self.listen).await.map_err(|error| (self.listen, error))?;
        let plain = ports::bind(self.redirect).await.map_err(|error| (self.redirect, error))?;
        let redirect = ports::redirect(self.origin.clone(), Arc::clone(&self.current), Arc::clone(&self.challenge));
        Ok([
            Door { listener: secure, handshake: Some(Arc::clone(&self.tls) as _), endpoint: None },
            Door { listener: plain, handshake: None, endpoint: Some(Arc::new(redirect)) },
        ])
    }

    /// Runs until `stop` becomes true.
    pub(crate) async fn keep(mut self, troubles: Arc<Troubles>, mut stop: watch::Receiver<bool>) {
        let (mut reported, mut written) = (CertificateStatus::default(), None);
        let rounds = async {
            loop {
                // Not the ledger's clock, which may be held back: browsers judge a certificate by the real date.
                let status = self.check(voting_client::system::now()).await;
                if status != reported {
                    self.log(&status);
                    troubles.set(Trouble::Certificate, status.problem.clone());
                    reported = status;
                }
                if written.as_ref() != Some(&reported) {
                    written = reported.write(&self.data).is_ok().then(|| reported.clone());
                }
                tokio::time::sleep(INTERVAL).await;
            }
        };
        tokio::select! {
            () = rounds => {}
            () = shutdown::requested(&mut stop) => {}
        }
    }

    /// Takes up changed files, and renews the certificate if it is due.
    async fn check(&mut self, now: Timestamp) -> CertificateStatus {
        let unusable = self.load().err();
        let is_due = |current: &Current| current.get().is_none_or(|certificate| certificate.is_due(now));
        let reason = match &mut self.acme {
            Some(acme) if is_due(&self.current) => {
                acme.renew(now).await;
                let reason = acme.problem();
                let _ = self.load(); // after a failed order, there is nothing new
                reason
            }
            Some(_) => None,
            None => unusable.or_else(|| {
                let is_overdue = self.current.get()?.is_overdue(now);
                is_overdue.then(|| "nothing has replaced the files that https.certificate_file and https.key_file name".to_owned())
            }),
        };
        let (host, expires_at) = (&self.host, self.current.get().map(|certificate| certificate.expires_at));
        let problem = reason.map(|reason| match expires_at {
            None => format!("There is no certificate for {host}: {reason}."),
            Some(end) => {
                let ends = if end > now { "expires" } else { "expired" };
                format!("The certificate for {host} {ends} on {}, and has not been renewed: {reason}.", readable(end))
            }
        });
        CertificateStatus { expires_at, problem }
    }

    /// Reads the files. If they are unusable, as they are halfway through a replacement, the certificate in use stays.
    fn load(&mut self) -> Result<(), String> {
        let mut pem = Zeroizing::new(Vec::new());
        for path in &self.files {
            pem.extend(std::fs::read(path).map_err(|error| format!("{} cannot be read ({error})", path.display()))?);
            pem.push(b'\n');
        }
        if *pem != *self.loaded {
            self.current.set(Certificate::from_pem(&pem, &self.host)?);
            self.loaded = pem;
        }
        Ok(())
    }

    fn log(&self, status: &CertificateStatus) {
        match (&status.problem, status.expires_at) {
            (Some(problem), _) => warn!("{problem}"),
            (None, Some(end)) => info!("the certificate for {} is valid until {}", self.host, readable(end)),
            (None, None) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_certificate_that_nobody_renews_is_a_trouble() {
        let folder = tempfile::tempdir().unwrap();
        let (key, mut params) =
            (rcgen::KeyPair::generate().unwrap(), rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap());
        params.not_after = rcgen::date_time_ymd(2020, 1, 1);
        let file = folder.path().join("both.pem");
        std::fs::write(&file, params.self_signed(&key).unwrap().pem() + &key.serialize_pem()).unwrap();
        let mut settings = HttpsSettings::default();
        (settings.certificate_file, settings.key_file) = (Some(file.clone()), Some(file));
        let https = Https::new(&settings, "https://localhost", folder.path()).unwrap();

        let (troubles, (_running, stop)) = (Arc::new(Troubles::default()), watch::channel(false));
        let keeping = https.keep(Arc::clone(&troubles), stop);
        assert!(futures_util::FutureExt::now_or_never(keeping).is_none(), "it goes on after its first round");
        let problem = CertificateStatus::read(folder.path()).unwrap().problem.unwrap();
        assert!(problem.starts_with("The certificate for localhost expired on 2020-01-01"), "{problem}");
        assert!(format!("{troubles:?}").contains(&problem), "{troubles:?}");
    }
}
