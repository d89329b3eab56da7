//! An OpenID Connect provider that says whatever a test tells it to.

use std::collections::HashMap;
use std::sync::Arc;

use data_encoding::BASE64URL_NOPAD;
use openidconnect::PrivateSigningKey as _;
use openidconnect::core::{CoreHmacKey, CoreJwsSigningAlgorithm};
use p256::ecdsa::signature::Signer as _;
use p256::ecdsa::{Signature, SigningKey};
use parking_lot::Mutex;
use poem::http::StatusCode;
use poem::listener::TcpAcceptor;
use poem::{Request, Response, Server};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use voting_cluster::deploy::ProviderSettings;

pub(crate) const CLIENT: &str = "voting";
pub(crate) const DISCOVERY: &str = "/.well-known/openid-configuration";

pub(crate) type Fields = HashMap<String, String>;

#[derive(Clone)]
pub(crate) enum Reply {
    Body(u16, String),
    Redirect(&'static str),
    Silence,
}

pub(crate) struct MockProvider {
    pub(crate) issuer: String,
    script: Arc<Mutex<Script>>,
}

#[derive(Default)]
struct Script {
    replies: HashMap<&'static str, Reply>,
    requests: HashMap<String, Vec<Fields>>,
}

impl MockProvider {
    /// Starts a provider that publishes key 1. It ends with the test's runtime.
    pub(crate) async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let provider = Self { issuer: format!("http://{}", listener.local_addr().unwrap()), script: Arc::default() };
        let script = Arc::clone(&provider.script);
        let endpoint = poem::endpoint::make(move |request| respond(Arc::clone(&script), request));
        tokio::spawn(Server::new_with_acceptor(TcpAcceptor::from_tokio(listener).unwrap()).run(endpoint));
        provider.describe(json!({}));
        provider.publish_key(1);
        provider
    }

    pub(crate) fn settings(&self) -> ProviderSettings {
        let settings = json!({
            "name": "University", "issuer": self.issuer, "client_id": CLIENT, "member_claim": "number",
            "organiser_groups": ["office"], "admin_groups": ["it"], "domains": ["Example.com"],
        });
        serde_json::from_value(settings).unwrap()
    }

    /// Publishes a discovery document, with `changes`.
    pub(crate) fn describe(&self, changes: Value) {
        let at = |path| format!("{}/{path}", self.issuer);
        let document = json!({
            "issuer": self.issuer, "authorization_endpoint": at("authorize"), "token_endpoint": at("token"), "jwks_uri": at("keys"),
            "userinfo_endpoint": at("userinfo"), "end_session_endpoint": at("logout"),
            "authorization_response_iss_parameter_supported": true,
        });
        self.serve(DISCOVERY, &merged(document, changes));
    }

    /// Publishes one key for [`sign`], and the symmetric key `secret`, which nobody may trust.
    pub(crate) fn publish_key(&self, number: u8) {
        let point = key(number).verifying_key().to_sec1_point(false);
        let [x, y] = [1..33, 33..65].map(|range| BASE64URL_NOPAD.encode(&point.as_bytes()[range]));
        let public = json!({"kty": "EC", "crv": "P-256", "kid": number.to_string(), "x": x, "y": y});
        self.serve("/keys", &json!({"keys": [public, {"kty": "oct", "k": BASE64URL_NOPAD.encode(b"secret")}]}));
    }

    pub(crate) fn issue(&self, id_token: &str) {
        self.serve("/token", &json!({"token_type": "Bearer", "access_token": "access", "id_token": id_token}));
    }

    pub(crate) fn serve(&self, path: &'static str, body: &Value) {
        self.reply(path, Reply::Body(200, body.to_string()));
    }

    pub(crate) fn reply(&self, path: &'static str, reply: Reply) {
        self.script.lock().replies.insert(path, reply);
    }

    /// Returns the form fields and the `authorization` header of each request to a path.
    pub(crate) fn requests(&self, path: &str) -> Vec<Fields> {
        self.script.lock().requests.get(path).cloned().unwrap_or_default()
    }
}

async fn respond(script: Arc<Mutex<Script>>, mut request: Request) -> Response {
    let mut fields: Fields = url::form_urlencoded::parse(&request.take_body().into_vec().await.unwrap()).into_owned().collect();
    fields.extend(request.header("authorization").map(|value| ("authorization".to_owned(), value.to_owned())));
    script.lock().requests.entry(request.uri().path().to_owned()).or_default().push(fields);
    let reply = script.lock().replies.get(request.uri().path()).cloned();
    match reply.unwrap_or(Reply::Body(404, String::new())) {
        Reply::Body(status, body) => {
            Response::builder().status(status.try_into().unwrap()).content_type("application/json").body(body)
        }
        Reply::Redirect(path) => Response::builder().status(StatusCode::TEMPORARY_REDIRECT).header("location", path).finish(),
        Reply::Silence => std::future::pending().await,
    }
}

fn key(number: u8) -> SigningKey {
    SigningKey::from_slice(&[number; 32]).unwrap()
}

fn jwt(header: &Value, claims: &Value, signature: impl FnOnce(&[u8]) -> Vec<u8>) -> String {
    let message = [header, claims].map(|part| BASE64URL_NOPAD.encode(part.to_string().as_bytes())).join(".");
    format!("{message}.{}", BASE64URL_NOPAD.encode(&signature(message.as_bytes())))
}

pub(crate) fn sign(claims: &Value, number: u8) -> String {
    jwt(&json!({"alg": "ES256", "kid": number.to_string()}), claims, |message| {
        let signature: Signature = key(number).sign(message);
        signature.to_bytes().to_vec()
    })
}

/// Overwrites the fields of an object. Null removes a field.
pub(crate) fn merged(mut object: Value, mut changes: Value) -> Value {
    let fields = object.as_object_mut().unwrap();
    fields.append(changes.as_object_mut().unwrap());
    fields.retain(|_, value| !value.is_null());
    object
}

pub(crate) fn query_of(url: &str) -> Fields {
    url::Url::parse(url).unwrap().query_pairs().into_owned().collect()
}

/// Returns tokens with these claims that key 1 has not signed.
pub(crate) fn forgeries(claims: &Value) -> [String; 6] {
    let hmac = |message: &[u8]| CoreHmacKey::new("secret").sign(&CoreJwsSigningAlgorithm::HmacSha256, message).unwrap();
    [
        sign(claims, 2),
        jwt(&json!({"alg": "ES256", "kid": "1"}), claims, |_| vec![1; 64]),
        jwt(&json!({"alg": "none"}), claims, |_| Vec::new()),
        jwt(&json!({"alg": "HS256"}), claims, hmac),
        "a.b.c".to_owned(),
        String::new(),
    ]
}
