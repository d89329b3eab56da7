//! A gateway with a provider, and the steps of a browser between them.

use std::ops::Deref;
use std::time::Duration;

use serde_json::{Value, json};
use voting_cluster::deploy::ProviderSettings;
use voting_core::seams::Clock as _;

use crate::support::provider::{CLIENT, MockProvider, merged, query_of, sign};
use crate::support::site::{Site, access, text};

pub(super) const INVALID: &str = "invalid_provider_response";

pub(super) struct Campus {
    site: Site,
    /// Has the id `uni`.
    pub(super) provider: MockProvider,
    /// Has the id `other`.
    pub(super) other: MockProvider,
}

/// A sign-in whose browser is at the provider.
pub(super) struct Visit {
    pub(super) url: String,
    /// The claims of the ID token that waits for it.
    pub(super) claims: Value,
    /// The request that finishes it.
    pub(super) body: Value,
}

impl Deref for Campus {
    type Target = Site;

    fn deref(&self) -> &Site {
        &self.site
    }
}

/// Returns the claims of a person with a verified address, with `changes`.
pub(super) fn person(name: &str, changes: Value) -> Value {
    merged(json!({"sub": name, "email": format!("{name}@example.com"), "email_verified": true}), changes)
}

pub(super) fn plain(name: &str) -> Value {
    person(name, json!({}))
}

impl Campus {
    pub(super) async fn start() -> Self {
        Self::with(|_| {}).await
    }

    pub(super) async fn with(change: impl FnOnce(&mut ProviderSettings)) -> Self {
        Self::requiring_factor(false, change).await
    }

    pub(super) async fn requiring_factor(is_required: bool, change: impl FnOnce(&mut ProviderSettings)) -> Self {
        let (provider, other) = (MockProvider::start().await, MockProvider::start().await);
        let site = Site::with(|settings| {
            settings.require_second_factor = is_required;
            settings.providers.insert("other".to_owned(), other.settings());
            change(settings.providers.entry("uni".to_owned()).or_insert(provider.settings()));
        });
        Self { site: site.await, provider, other }
    }

    pub(super) async fn stop(self) {
        self.site.stop().await;
    }

    pub(super) fn seconds(&self) -> u64 {
        self.clock.now().as_millis() / 1_000
    }

    pub(super) fn pass(&self, seconds: u64) {
        self.clock.advance(Duration::from_secs(seconds));
    }

    /// Starts a sign-in, and prepares the provider's responses.
    pub(super) async fn visit_at(&self, id: &str, request: Value, person: Value) -> Visit {
        let (provider, now) = (if id == "uni" { &self.provider } else { &self.other }, self.seconds());
        let started = self.call(&format!("POST /auth/providers/{id}/start"), "", request).await.unwrap();
        let url = text(&started["url"]);
        let nonce = &query_of(&url)["nonce"];
        let honest = json!({"iss": provider.issuer, "aud": CLIENT, "nonce": nonce, "iat": now, "auth_time": now, "exp": now + 60});
        let claims = merged(honest, person);
        provider.issue(&sign(&claims, 1));
        provider.serve("/userinfo", &json!({"sub": claims["sub"]}));
        let query = format!("code=c&state={}&iss={}", text(&started["state"]), provider.issuer);
        Visit { url, claims, body: json!({"ticket": started["ticket"], "query": query}) }
    }

    pub(super) async fn visit(&self, person: Value) -> Visit {
        self.visit_at("uni", json!({}), person).await
    }

    pub(super) async fn finish(&self, visit: &Visit) -> Result<Value, String> {
        self.call("POST /auth/providers/finish", "", visit.body.clone()).await
    }

    pub(super) async fn step(&self, person: Value) -> Result<Value, String> {
        self.finish(&self.visit(person).await).await
    }

    /// Signs in, and returns the access token.
    pub(super) async fn enter(&self, person: Value) -> String {
        access(&self.step(person).await.unwrap()["session"])
    }

    /// Signs in, and returns the user.
    pub(super) async fn user(&self, person: Value) -> Value {
        self.step(person).await.unwrap()["session"]["user"].take()
    }

    /// Signs in, and returns the cookie's value as a session's `refresh_token`.
    pub(super) async fn cookie(&self, person: Value) -> Value {
        let body = Some(self.visit(person).await.body);
        let response = self.send(reqwest::Method::POST, "/auth/providers/finish", None, body).await;
        json!({"refresh_token": response.headers()["set-cookie"].to_str().unwrap().split(['=', ';']).nth(1)})
    }

    pub(super) async fn renew(&self, session: &Value) -> Result<Value, String> {
        self.call("POST /auth/refresh", "", json!({"refresh_token": session["refresh_token"]})).await
    }

    pub(super) async fn is_signed_in(&self, token: &str) -> bool {
        self.request("GET /auth/me", token).await.is_ok()
    }
}
