//! An OpenID Connect provider for demonstrations. Anybody can sign in as any of its people.

use std::io;
use std::net::Ipv4Addr;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::{BASE64, BASE64URL_NOPAD};
use lru::LruCache;
use openidconnect::core::{CoreEdDsaPrivateSigningKey, CoreJwsSigningAlgorithm};
use openidconnect::{CsrfToken, PrivateSigningKey as _};
use parking_lot::Mutex;
use poem::error::InternalServerError;
use poem::http::StatusCode;
use poem::listener::TcpAcceptor;
use poem::web::{Data, Form, Html, Json, Query, Redirect};
use poem::{EndpointExt as _, Error, Result, Route, Server, get, handler, post};
use serde::Deserialize;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use tokio::net::TcpListener;
use tokio::sync::watch;
use url::Url;
use voting_cluster::shutdown;
use voting_core::seams::Clock;
use voting_core::time::Timestamp;
use voting_gateway_accounts::auth::providers::provider::{Provider, SIGNED_IN_PATH, SIGNED_OUT_PATH};
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_settings::ProviderSettings;

use crate::sign_in::SignIn;

/// Only a name. The port changes with every start, and stored accounts must keep their issuer.
const ISSUER: &str = "https://demo-university.invalid";
const CLIENT_ID: &str = "voting";
const ORGANISERS: &str = "election-office";
/// Lifetime of codes and ID tokens.
const LIFETIME: Duration = Duration::from_secs(60);
const MAX_CODES: NonZeroUsize = NonZeroUsize::new(1_000).expect("not zero");
/// The DER encoding of an Ed25519 private key, up to its 32 bytes (RFC 8410).
const KEY_PREFIX: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

/// Subject, name, description and further claims.
type Person = (&'static str, &'static str, &'static str, fn() -> Value);

const PEOPLE: [Person; 4] = [
    ("alice", "Alice Adams", "On the rolls of the demonstration", || json!({"email": "alice@example.com"})),
    ("erin", "Erin Evans", "On no roll", || json!({"email": "erin@example.com"})),
    ("olga", "Olga Olsen", "An organiser, through her group", || json!({"email": "olga@example.com", "groups": [ORGANISERS]})),
    ("max", "Max Meyer", "Has only the member number 1001", || json!({"member_number": 1001})),
];

/// The provider "Demo University", on a loopback port of its own.
pub struct DemoProvider {
    acceptor: TcpAcceptor,
    university: Arc<University>,
}

impl std::fmt::Debug for DemoProvider {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("DemoProvider").field(&self.university.url).finish()
    }
}

struct University {
    url: String,
    gateway_url: String,
    clock: Arc<dyn Clock>,
    key: CoreEdDsaPrivateSigningKey,
    codes: Mutex<LruCache<String, (AuthorizationRequest, Person, Timestamp)>>,
}

impl DemoProvider {
    /// Takes a free port. Also returns the settings with which the gateway at `public_url` uses the provider.
    ///
    /// # Errors
    /// If no port is free, or `public_url` is no URL.
    pub async fn bind(public_url: &str, clock: Arc<dyn Clock>) -> io::Result<(Self, SignIn)> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let (url, gateway_url) = (format!("http://{}", listener.local_addr()?), public_url.trim_end_matches('/').to_owned());
        let mut settings = ProviderSettings::default();
        settings.name = "Demo University".to_owned();
        settings.issuer = ISSUER.to_owned();
        settings.client_id = CLIENT_ID.to_owned();
        settings.member_claim = Some("member_number".to_owned());
        settings.organiser_groups = vec![ORGANISERS.to_owned()];
        let mut sign_in = SignIn::default();
        sign_in.0.contact = Some("admin@example.com".to_owned());
        sign_in.0.providers.push(Provider::new("demo", &settings, &url, public_url).map_err(io::Error::other)?);

        let der = [KEY_PREFIX, &random_bytes::<32>().map_err(io::Error::other)?].concat();
        let pem = format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", BASE64.encode(&der));
        let key = CoreEdDsaPrivateSigningKey::from_ed25519_pem(&pem, None).map_err(io::Error::other)?;
        let university = Arc::new(University { url, gateway_url, clock, key, codes: Mutex::new(LruCache::new(MAX_CODES)) });
        Ok((Self { acceptor: TcpAcceptor::from_tokio(listener)?, university }, sign_in))
    }

    /// Serves until `stop` becomes true.
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let routes = Route::new()
            .at("/.well-known/openid-configuration", get(metadata))
            .at("/keys", get(keys))
            .at("/authorize", get(page).post(choose))
            .at("/token", post(token))
            .at("/logout", get(logout))
            .data(self.university);
        tokio::select! {
            outcome = Server::new_with_acceptor(self.acceptor).run(routes) => tracing::warn!(?outcome, "the demo provider stopped"),
            () = shutdown::requested(&mut stop) => {}
        }
    }
}

#[derive(Deserialize)]
struct AuthorizationRequest {
    response_type: String,
    client_id: String,
    redirect_uri: String,
    state: String,
    nonce: String,
    code_challenge: String,
    code_challenge_method: String,
}

impl AuthorizationRequest {
    fn check(&self, university: &University) -> Result<()> {
        let is_registered =
            self.client_id == CLIENT_ID && self.redirect_uri.strip_prefix(&university.gateway_url) == Some(SIGNED_IN_PATH);
        if is_registered && self.response_type == "code" && self.code_challenge_method == "S256" {
            return Ok(());
        }
        Err(Error::from_string("This client, redirect URI or flow is not registered.", StatusCode::BAD_REQUEST))
    }
}

#[derive(Deserialize)]
struct Choice {
    person: String,
}

#[derive(Deserialize)]
struct TokenRequest {
    code: String,
    code_verifier: String,
    redirect_uri: String,
}

#[handler]
fn metadata(university: Data<&Arc<University>>) -> Json<Value> {
    let url = &university.url;
    Json(json!({
        "issuer": ISSUER,
        "authorization_endpoint": format!("{url}/authorize"),
        "token_endpoint": format!("{url}/token"),
        "jwks_uri": format!("{url}/keys"),
        "end_session_endpoint": format!("{url}/logout"),
        "authorization_response_iss_parameter_supported": true,
    }))
}

#[handler]
fn keys(university: Data<&Arc<University>>) -> Json<Value> {
    Json(json!({"keys": [university.key.as_verification_key()]}))
}

#[handler]
fn page(university: Data<&Arc<University>>, request: Query<AuthorizationRequest>) -> Result<Html<String>> {
    request.check(&university)?;
    let buttons = PEOPLE.map(|(subject, name, description, _)| {
        format!(r#"<button name="person" value="{subject}"><b>{name}</b> <small>{description}</small></button>"#)
    });
    Ok(Html(include_str!("provider.html").replace("<!-- people -->", &buttons.concat())))
}

#[handler]
fn choose(university: Data<&Arc<University>>, request: Query<AuthorizationRequest>, choice: Form<Choice>) -> Result<Redirect> {
    request.check(&university)?;
    let parameters = [("state", request.state.as_str()), ("iss", ISSUER)];
    let mut back = Url::parse_with_params(&request.redirect_uri, parameters).map_err(InternalServerError)?;
    if let Some(person) = PEOPLE.into_iter().find(|(subject, ..)| *subject == choice.person) {
        let code = CsrfToken::new_random().into_secret();
        back.query_pairs_mut().append_pair("code", &code);
        university.codes.lock().put(code, (request.0, person, university.clock.now()));
    } else {
        back.query_pairs_mut().append_pair("error", "access_denied");
    }
    Ok(Redirect::see_other(back))
}

#[handler]
fn token(university: Data<&Arc<University>>, form: Form<TokenRequest>) -> Result<(StatusCode, Json<Value>)> {
    let challenge = BASE64URL_NOPAD.encode(&Sha256::digest(form.code_verifier.as_bytes()));
    let granted = university.codes.lock().pop(&form.code).filter(|(request, _, at)| {
        request.code_challenge == challenge
            && request.redirect_uri == form.redirect_uri
            && university.clock.now().since(*at) < LIFETIME
    });
    let Some((request, (subject, name, _, details), at)) = granted else {
        return Ok((StatusCode::BAD_REQUEST, Json(json!({"error": "invalid_grant"}))));
    };
    let seconds = at.as_millis() / 1_000;
    let mut claims = json!({
        "iss": ISSUER, "aud": CLIENT_ID, "sub": subject, "nonce": request.nonce, "name": name, "email_verified": true,
        "iat": seconds, "auth_time": seconds, "exp": seconds + LIFETIME.as_secs(),
    });
    for (claim, value) in details().as_object().into_iter().flatten() {
        claims[claim] = value.clone();
    }
    let message = [json!({"alg": "EdDSA"}), claims].map(|part| BASE64URL_NOPAD.encode(part.to_string().as_bytes())).join(".");
    let signature = university.key.sign(&CoreJwsSigningAlgorithm::EdDsa, message.as_bytes()).map_err(InternalServerError)?;
    let id_token = format!("{message}.{}", BASE64URL_NOPAD.encode(&signature));
    Ok((StatusCode::OK, Json(json!({"token_type": "Bearer", "access_token": "unused", "id_token": id_token}))))
}

/// The provider keeps no sessions, so it only sends the browser back.
#[handler]
fn logout(university: Data<&Arc<University>>) -> Redirect {
    Redirect::see_other(format!("{}{SIGNED_OUT_PATH}", university.gateway_url))
}
