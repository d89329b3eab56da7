//! Certificates and users for Redis servers that accept only TLS.

use std::path::{Path, PathBuf};

/// The password with which the servers reach each other, and with which we look after them.
const ADMIN_PASSWORD: &str = "administrator";

/// What all servers of a group share.
#[derive(Debug)]
pub(super) struct Tls {
    folder: PathBuf,
    user: String,
    password: String,
    rules: Vec<String>,
}

impl Tls {
    /// Writes a certificate authority and a certificate for 127.0.0.1. `acl` is `NAME on >PASSWORD RULES…`.
    #[cfg(feature = "testing")]
    pub(super) fn create(folder: &Path, acl: &str) -> Self {
        use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};

        let new_key = || KeyPair::generate().expect("a key can be generated");
        let mut authority = CertificateParams::default();
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        authority.distinguished_name.push(DnType::CommonName, "Test authority");
        let authority = CertifiedIssuer::self_signed(authority, new_key()).expect("the authority can sign");
        let key = new_key();
        let server = CertificateParams::new(["127.0.0.1".to_owned()]).expect("an address is a valid name");
        let server = server.signed_by(&key, &authority).expect("the authority can sign");
        for (name, pem) in [("ca.pem", authority.pem()), ("server.pem", server.pem()), ("server.key", key.serialize_pem())] {
            std::fs::write(folder.join(name), pem).expect("the folder can be written");
        }
        let mut words = acl.split_whitespace().map(str::to_owned);
        let user = words.next().expect("the user has a name");
        let rules: Vec<_> = words.collect();
        let password = rules.iter().find_map(|rule| rule.strip_prefix('>')).expect("the user has a password").to_owned();
        Self { folder: folder.to_owned(), user, password, rules }
    }

    /// Returns the arguments that make a server listen on `port`, and on a socket in its own folder.
    pub(super) fn args(&self, port: u16, own_folder: &Path) -> Vec<String> {
        let file = |name: &str| self.folder.join(name).display().to_string();
        let settings = [
            ("port", "0".to_owned()),
            ("tls-port", port.to_string()),
            ("tls-cert-file", file("server.pem")),
            ("tls-key-file", file("server.key")),
            ("tls-ca-cert-file", file("ca.pem")),
            ("tls-auth-clients", "no".to_owned()),
            ("tls-cluster", "yes".to_owned()),
            ("tls-replication", "yes".to_owned()),
            ("unixsocket", own_folder.join("socket").display().to_string()),
            ("requirepass", ADMIN_PASSWORD.to_owned()),
            ("masterauth", ADMIN_PASSWORD.to_owned()),
            ("user", self.user.clone()),
        ];
        let settings = settings.into_iter().flat_map(|(name, value)| [format!("--{name}"), value]);
        settings.chain(self.rules.clone()).collect()
    }

    /// Returns the address for clients.
    pub(super) fn url(&self, port: u16) -> String {
        format!("rediss://{}:{}@127.0.0.1:{port}?ca_file={}", self.user, self.password, self.folder.join("ca.pem").display())
    }

    /// Returns the administrator's address. Polling it costs no handshake.
    pub(super) fn admin_url(own_folder: &Path) -> String {
        format!("redis+unix://{}?pass={ADMIN_PASSWORD}", own_folder.join("socket").display())
    }
}
