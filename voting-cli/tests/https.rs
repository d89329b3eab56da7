//! A server that speaks HTTPS itself, with a certificate from an authority on loopback or from files.

use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::Arc;

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use serde_json::Value;
use time::{Duration, OffsetDateTime};
use tokio_tungstenite::tungstenite;

use crate::support::pebble::{Pebble, Port, curl};
use crate::support::running::Running;
use crate::support::{Person, eventually, nobody};

const HAS_CERTIFICATE: &str = "the certificate for localhost is valid until";
const HAS_NONE: &str = "There is no certificate for localhost: ";

/// A server that `--domain` has set up, and its operator.
struct Club {
    operator: Person,
    config: String,
}

impl Club {
    fn of(pebble: &Pebble) -> Self {
        let operator =
            pebble.environment().iter().fold(Person::at(&nobody()), |person, (name, value)| person.with_env(name, value));
        let folder = operator.path("server");
        operator.line(&format!("serve --init {} {}", folder.display(), pebble.options())).exits(0).says("whose terms you accept");
        Self { operator, config: folder.join("voting.toml").display().to_string() }
    }

    fn start(&self, settings: &[String]) -> Running {
        let mut arguments = vec!["serve", "--config", self.config.as_str(), "--output", "json"];
        arguments.extend(settings.iter().flat_map(|setting| ["--set", setting.as_str()]));
        let mut server = Running::start(&self.operator, &arguments);
        server.started();
        server
    }

    /// Waits until the doctor's finding on the certificate is good, or bad, and returns its text.
    fn doctor_says(&self, is_good: bool) -> String {
        let mut finding = Value::Null;
        eventually("the doctor agrees", || {
            finding = self.operator.finding("certificate", &["--config", &self.config]);
            finding["ok"] == is_good && finding["detail"] != "the server has no valid one yet"
        });
        finding["detail"].as_str().unwrap().to_owned()
    }

    fn stored_certificate(&self) -> PathBuf {
        let entries = std::fs::read_dir(self.operator.path("server/data/https")).unwrap();
        entries.map(|entry| entry.unwrap().path().join("certificate.pem")).find(|path| path.exists()).unwrap()
    }
}

/// Whether the server answers over HTTPS with a certificate that this root has issued.
fn is_served(pebble: &Pebble, root: &str) -> bool {
    curl(&["--fail", "--cacert", root, &format!("{}/version", pebble.public_url())]).is_some()
}

/// Returns a self-signed certificate for ninety days, and its key.
fn self_signed(days_left: i64) -> (String, String) {
    let (key, mut params) = (rcgen::KeyPair::generate().unwrap(), rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap());
    params.not_after = OffsetDateTime::now_utc() + Duration::days(days_left);
    params.not_before = params.not_after - Duration::days(90);
    (params.self_signed(&key).unwrap().pem(), key.serialize_pem())
}

fn open_websocket(pebble: &Pebble) -> tungstenite::Message {
    let mut roots = rustls::RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(pebble.root()).unwrap()).unwrap();
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
    let builder = rustls::ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
    let config = builder.with_safe_default_protocol_versions().unwrap().with_root_certificates(roots).with_no_client_auth();
    let connection = rustls::ClientConnection::new(Arc::new(config), "localhost".try_into().unwrap()).unwrap();
    let stream = rustls::StreamOwned::new(connection, TcpStream::connect(pebble.address(Port::Secure)).unwrap());
    let url = format!("ws://localhost:{}/ws", pebble.port(Port::Secure));
    let (mut socket, _) = tungstenite::client(url, stream).map_err(|error| error.to_string()).unwrap();
    socket.send(tungstenite::Message::text("no greeting")).unwrap();
    socket.read().unwrap()
}

#[test]
fn a_server_obtains_its_certificate_keeps_it_across_a_restart_and_renews_it() {
    let pebble = Pebble::up();
    let club = Club::of(&pebble);
    let mut server = club.start(&[]);
    server.wait_for(HAS_CERTIFICATE);
    assert!(is_served(&pebble, &pebble.root()));
    let answer = open_websocket(&pebble);
    assert!(answer.is_text() || answer.is_close(), "frames pass both ways: {answer:?}");
    let plain = format!("http://{}/app/vote?x=1", pebble.address(Port::Redirect));
    let moved = curl(&["--header", "Host: elsewhere.example", "--write-out", "%{http_code} %{redirect_url}", &plain]);
    assert_eq!(moved, Some(format!("308 {}/app/vote?x=1", pebble.public_url())));
    club.doctor_says(true);
    assert_eq!(club.operator.finding("public_url", &["--config", &club.config])["ok"], true);
    server.stop();

    let mut server = club.start(&[]);
    server.wait_for(HAS_CERTIFICATE);
    assert_eq!(pebble.accounts_and_orders(), (1, 1), "a restart orders nothing");

    // As if seventy days had passed.
    let ((chain, key), stored) = (self_signed(20), club.stored_certificate());
    let (first, aged) = (std::fs::read_to_string(&stored).unwrap(), chain + &key);
    std::fs::write(&stored, &aged).unwrap();
    eventually("it is renewed", || std::fs::read_to_string(&stored).unwrap() != aged && is_served(&pebble, &pebble.root()));
    assert_ne!(std::fs::read_to_string(&stored).unwrap(), first);
    assert_eq!(pebble.accounts_and_orders(), (1, 2));
}

#[test]
fn an_unreachable_authority_is_named_and_stops_neither_commands_nor_an_old_certificate() {
    let mut pebble = Pebble::down();
    std::fs::write(pebble.root(), self_signed(1).0).unwrap(); // clients need at least one root
    let club = Club::of(&pebble);
    let mut server = club.start(&[]);
    assert!(server.wait_for(HAS_NONE).starts_with("the certificate authority cannot be reached"));
    assert!(club.doctor_says(false).contains("cannot be reached"));
    club.operator.run(&["people", "add", "secretary@example.org", "--role", "admin", "--config", &club.config]).exits(0);
    assert!(curl(&[&format!("http://{}/", pebble.address(Port::Redirect))]).unwrap().contains("no certificate yet"));
    server.stop();

    pebble.start();
    let mut server = club.start(&[]);
    server.wait_for(HAS_CERTIFICATE);
    server.stop();

    let (chain, key) = self_signed(20);
    std::fs::write(club.stored_certificate(), format!("{chain}{key}")).unwrap();
    let old = club.operator.write("old.pem", chain);
    pebble.stop();
    let mut server = club.start(&[]);
    assert!(server.wait_for("has not been renewed: ").starts_with("the certificate authority cannot be reached"));
    assert!(is_served(&pebble, &old));
}

#[test]
fn a_closed_port_80_is_named_and_a_restart_does_not_ask_again() {
    let pebble = Pebble::up();
    let club = Club::of(&pebble);
    for _ in 0..2 {
        let mut server = club.start(&[format!("https.redirect={}", pebble.address(Port::Unused))]);
        let said = server.wait_for(HAS_NONE);
        assert!(said.contains("cannot connect to port 80") && said.contains("tries again on"), "{said}");
        server.stop();
    }
    assert_eq!(pebble.accounts_and_orders(), (1, 1));
}

#[test]
fn own_certificate_files_are_read_again_when_they_change() {
    let pebble = Pebble::down();
    let (club, (old, old_key), (new, new_key)) = (Club::of(&pebble), self_signed(60), self_signed(89));
    std::fs::write(pebble.root(), &old).unwrap();
    let write = |name: &str, text: &str| club.operator.write(name, text);
    let (old_root, new_root) = (write("old.pem", &old), write("new.pem", &new));
    let files = [format!("https.certificate_file={}", write("chain", &old)), format!("https.key_file={}", write("key", &old_key))];
    let mut server = club.start(&files);
    assert!(is_served(&pebble, &old_root));

    write("chain", &new);
    server.wait_for("the key does not fit the certificate");
    assert!(is_served(&pebble, &old_root), "half a replacement changes nothing");
    write("key", &new_key);
    eventually("the new one is served", || is_served(&pebble, &new_root));
    club.doctor_says(true);
}

#[test]
fn mistakes_are_explained_before_anything_is_ordered() {
    let pebble = Pebble::up();
    let club = Club::of(&pebble);
    club.operator.run(&["serve", "--config", &club.config, "--set", "https.accept_terms=false"]).exits(2).says("accept_terms");
    let _other_server = TcpListener::bind(pebble.address(Port::Redirect)).unwrap();
    club.operator.run(&["serve", "--config", &club.config]).exits(1).says("stop any other web server");
    let init = |folder: &str, options: &str| {
        club.operator.line(&format!("serve --init {} {options}", club.operator.path(folder).display()))
    };
    init("other", &pebble.options().replace("--domain ", "--domain https://")).exits(2).says("give only the name");
    init("other", &pebble.options().replace("localhost", "127.0.0.1")).exits(2).says("needs a public name");
    // Without a path, no command of the system could run even if the folder were accepted.
    let helpless = Person::at(&nobody()).with_env("PATH", "/nonexistent");
    helpless.line(&format!("serve --init {} --start", club.operator.path("server").display())).exits(1).says("is not empty");
    helpless.line(&format!("serve --init {} --start", helpless.path("new").display())).exits(1).says("leave out --start");
    assert_eq!(pebble.accounts_and_orders(), (0, 0));
}
