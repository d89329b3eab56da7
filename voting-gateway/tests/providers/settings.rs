//! The settings of providers, and the provider of the demonstration.

use std::sync::Arc;

use reqwest::redirect::Policy;
use rustls::pki_types::PrivatePkcs8KeyDer;
use serde_json::{Value, json};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use voting_cluster::clock::SystemClock;
use voting_gateway::demo::DemoProvider;
use voting_gateway::mail::Post;
use voting_gateway::{GatewayState, SignIn, SignInError};

use crate::support::provider::{MockProvider, merged};
use crate::support::site::{ORIGIN, text};
use crate::support::{Gateway, roomy};

fn validate(providers: Value) -> Result<SignIn, SignInError> {
    SignIn::new(&serde_json::from_value(json!({"providers": providers})).unwrap(), Some(ORIGIN))
}

#[test]
fn a_wrong_setting_is_named() {
    let good = json!({"name": "University", "issuer": "http://localhost/realm", "client_id": "voting"});
    validate(json!({"uni": good})).unwrap();
    let empty = tempfile::NamedTempFile::new().unwrap();
    for (setting, value) in [
        ("name", json!("")),
        ("issuer", json!("http://uni.invalid")),
        ("issuer", json!("uni.invalid")),
        ("issuer", json!("https://uni.invalid/?realm=1")),
        ("issuer", json!("https://uni.invalid/.well-known/openid-configuration")),
        ("client_id", json!(" ")),
        ("client_secret_file", json!(empty.path())),
        ("client_secret_file", json!(empty.path().join("missing"))),
        ("ca_file", json!(empty.path())),
        ("admin_groups", json!([""])),
        ("domains", json!(["@example.com"])),
        ("domains", json!(["*.example.com"])),
    ] {
        let error = validate(json!({"uni": merged(good.clone(), json!({setting: value}))})).unwrap_err().to_string();
        assert!(error.starts_with(&format!("sign_in.providers.uni: {setting}")), "{error}");
    }
    assert!(validate(json!({"a/b": good})).unwrap_err().to_string().contains("an id has"));
    assert!(validate(json!({"a": good, "b": good})).unwrap_err().to_string().contains("the same as that of `a`"));
}

#[tokio::test]
async fn a_private_certificate_needs_its_ca_file() {
    let [own, foreign] = [(); 2].map(|()| rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap());
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
    let builder = rustls::ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
    let config = builder.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let key = PrivatePkcs8KeyDer::from(own.signing_key.serialize_der()).into();
    let acceptor = tokio_rustls::TlsAcceptor::from(Arc::new(config.with_single_cert(vec![own.cert.der().clone()], key).unwrap()));
    let (mut provider, listener) = (MockProvider::start().await, TcpListener::bind("127.0.0.1:0").await.unwrap());
    let plain = std::mem::replace(&mut provider.issuer, format!("https://{}", listener.local_addr().unwrap()));
    provider.describe(json!({}));
    tokio::spawn(async move {
        loop {
            let Ok(mut outer) = acceptor.accept(listener.accept().await.unwrap().0).await else { continue };
            let mut inner = TcpStream::connect(plain.trim_start_matches("http://")).await.unwrap();
            tokio::spawn(async move { tokio::io::copy_bidirectional(&mut outer, &mut inner).await });
        }
    });
    for (trusted, works) in [(foreign, false), (own, true)] {
        let (mut settings, file) = (provider.settings(), tempfile::NamedTempFile::new().unwrap());
        std::fs::write(&file, trusted.cert.pem()).unwrap();
        settings.ca_file = Some(file.path().to_owned());
        let outcomes = validate(json!({"uni": settings})).unwrap().check_providers().await;
        assert_eq!(outcomes[0].is_ok(), works, "{outcomes:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_demo_provider_checks_redirect_uri_and_pkce() {
    let (provider, sign_in) = DemoProvider::bind(ORIGIN, Arc::new(SystemClock::new())).await.unwrap();
    let (_stop, stopping) = watch::channel(false);
    tokio::spawn(provider.run(stopping));
    let gateway = Gateway::with_state(|backend| GatewayState::with_sign_in(backend, roomy(), Post::default(), sign_in)).await;
    let browser = reqwest::Client::builder().redirect(Policy::none()).build().unwrap();
    let choose = async |person: &str, (from, to): (&str, &str)| {
        let (_, started) = gateway.post("/auth/providers/demo/start", None, json!({})).await;
        let form = browser.post(text(&started["url"]).replace(from, to)).body(format!("person={person}"));
        let response = form.header("content-type", "application/x-www-form-urlencoded").send().await.unwrap();
        let (_, query) = response.headers().get("location")?.to_str().unwrap().split_once('?').unwrap();
        Some(gateway.post("/auth/providers/finish", None, json!({"ticket": started["ticket"], "query": query})).await.1)
    };
    assert_eq!(choose("olga", ("", "")).await.unwrap()["session"]["user"]["roles"], json!(["voter", "organiser"]));
    assert_eq!(choose("", ("", "")).await.unwrap()["code"], "provider_refused");
    assert_eq!(choose("olga", ("code_challenge=", "code_challenge=x")).await.unwrap()["code"], "provider_refused");
    assert_eq!(choose("olga", ("signed-in", "other")).await, None);
    assert_eq!(choose("olga", ("S256", "plain")).await, None);
    gateway.stop().await;
}
