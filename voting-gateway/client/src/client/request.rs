//! Building and sending a request. [`retry`] repeats it where that is safe.
//!
//! ```text
//!  send ── busy or lost? wait ──▶ confirming ── asked to confirm? ──▶ following ── a job? wait for it ──▶ refreshing
//!       ── 401? renew the session ──▶ exchange
//! ```

mod retry;

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{HeaderValue, Method, StatusCode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use voting_api::uploads::upload_time;
use voting_api::{PASS_HEADER, SignedEntry};
use voting_core::entry::Entry;

use super::response::{Download, Response, transport_error};
use super::{Auth, Client};
use crate::error::{Error, Result};
use crate::notice::Notice;
use crate::transport::TransportError;

/// Slightly more than the gateway's own request timeout of 30 s.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(40);

/// Only these requests carry the secret by which the gateway knows this device. On a ballot, it would name the voter.
const DEVICE_PATHS: [&str; 6] =
    ["/auth/sign-in", "/auth/login", "/auth/second-factor", "/auth/device", "/account/confirm", "/account/password"];

/// A request that is being built. See [`Client::request`].
#[must_use = "a request does nothing until it is sent"]
pub struct Request<'a> {
    client: &'a Client,
    method: Method,
    path: String,
    headers: Vec<(String, String)>,
    /// The body, or why it could not be serialised.
    body: Result<Bytes, String>,
    auth: Auth,
    may_become_job: bool,
    /// Whether to try again with a token if the election or the file is unknown.
    may_be_hidden: bool,
    /// Whether a second attempt is harmless after one that took effect, even on a gateway that ignores idempotency keys.
    is_repeatable: bool,
}

impl<'a> Request<'a> {
    pub(super) fn new(client: &'a Client, method: Method, path: String) -> Self {
        let auth = if method == Method::GET { Auth::IfSignedIn } else { Auth::Required };
        // A gateway that ignores idempotency keys would make a draft of each retry, once the authorities are back.
        let is_repeatable = method != Method::POST || path != "/elections";
        Self {
            client,
            method,
            path,
            headers: Vec::new(),
            body: Ok(Bytes::new()),
            auth,
            may_become_job: false,
            may_be_hidden: false,
            is_repeatable,
        }
    }

    /// Sets whether the request carries a token. The default is [`Auth::IfSignedIn`] for GET, and else [`Auth::Required`].
    pub fn auth(self, auth: Auth) -> Self {
        Self { auth, ..self }
    }

    pub(super) fn or_as_member(self) -> Self {
        Self { may_be_hidden: true, ..self }
    }

    /// Rules out a retry after an attempt that may still take effect, unless the gateway honours idempotency keys.
    pub(crate) fn at_most_once(self) -> Self {
        Self { is_repeatable: false, ..self }
    }

    /// Adds a header.
    pub fn header(mut self, name: impl AsRef<str>, value: impl Into<String>) -> Self {
        self.headers.push((name.as_ref().to_ascii_lowercase(), value.into()));
        self
    }

    /// Waits for as long as the gateway makes progress, and reports it as [`Notice::Progress`]. For routes that take a list.
    pub fn patient(self) -> Self {
        Self { may_become_job: true, ..self.header("prefer", "respond-async") }
    }

    /// Sets a JSON body, as [`json_body`] writes it.
    pub fn json(self, body: &impl Serialize) -> Self {
        let body = without_nulls(body).map(|body| body.to_string().into()).map_err(|error| error.to_string());
        Self { body, ..self.header(CONTENT_TYPE, "application/json") }
    }

    /// Sets a body of any content type.
    pub fn bytes(self, content_type: &str, body: impl Into<Bytes>) -> Self {
        Self { body: Ok(body.into()), ..self.header(CONTENT_TYPE, content_type) }
    }

    /// Sends the request as [`Self::send`] does, and parses the JSON response.
    pub async fn fetch<T: DeserializeOwned>(self) -> Result<T> {
        match self.send().await {
            Err(error) if self.method == Method::GET => Err(error.of_reading()),
            response => response?.json(),
        }
    }

    /// Sends the request, and retries a few times while the gateway is busy.
    ///
    /// An authenticated `POST` gets an `Idempotency-Key`, unless it has one. If the gateway honours keys, it is also repeated after
    /// its answer was lost. Each call is a request of its own, with a new key.
    pub async fn send(&self) -> Result<Response> {
        self.attempts().await.last
    }

    /// Sends a trustee's step, and succeeds if it is recorded, even by an earlier attempt that seemed to fail.
    pub(crate) async fn record(self, entry: &Entry) -> Result<()> {
        match self.json(&SignedEntry::from(entry)).send().await {
            Err(error) if error.has_code("duplicate_ballot") => Ok(()),
            outcome => outcome.map(drop),
        }
    }

    /// Sends the request. Repeats it only after renewing a rejected session, or after the user has confirmed.
    pub async fn send_once(&self) -> Result<Response> {
        match (self.send_following().await, &self.client.confirmer) {
            (Err(error), Some(confirmer)) if error.has_code("confirmation_required") && self.auth != Auth::None => {
                if let Ok(confirm) = confirmer.try_lock() {
                    confirm(Client { confirmer: None, ..self.client.clone() }).await?;
                } else {
                    drop(confirmer.lock().await); // one answer serves all concurrent requests
                }
                self.send_following().await
            }
            (outcome, _) => outcome,
        }
    }

    /// Sends the request once, and leaves the body for the caller to read. It has no limit on size or time.
    pub async fn download(self) -> Result<Download> {
        let token = self.client.bearer(self.auth).await?;
        let started = self.start(token.as_deref()).await;
        match self.member_token(started.as_ref().err()).await {
            Some(token) => self.start(Some(&token)).await,
            None => started,
        }
    }

    /// Returns the token with which to try again, if what was not found may be for members only.
    async fn member_token(&self, error: Option<&Error>) -> Option<String> {
        error.filter(|error| self.may_be_hidden && (error.has_code("unknown_election") || error.has_code("unknown_file")))?;
        self.client.bearer(Auth::IfSignedIn).await.ok()?
    }

    fn send_following(&self) -> BoxFuture<'_, Result<Response>> {
        Box::pin(async move {
            let response = self.send_refreshing().await?;
            if self.may_become_job && response.status == StatusCode::ACCEPTED {
                self.client.follow(response.json()?).await
            } else {
                Ok(response)
            }
        })
    }

    pub(super) async fn send_refreshing(&self) -> Result<Response> {
        let token = self.client.bearer(self.auth).await?;
        match (self.exchange(token.as_deref()).await, token) {
            (Err(Error::Refused(problem)), Some(used)) if problem.status == 401 && !self.client.has_token() => {
                self.exchange(Some(&self.client.refresh(&used).await?)).await
            }
            (outcome, _) => match self.member_token(outcome.as_ref().err()).await {
                Some(token) => self.exchange(Some(&token)).await,
                None => outcome,
            },
        }
    }

    /// Sends the request exactly once, and reads the whole response.
    pub(super) async fn exchange(&self, token: Option<&str>) -> Result<Response> {
        let whole = async { self.start(token).await?.read_all().await };
        let timed_out = |_| transport_error(self.client.address(), TransportError::Lost("timed out".to_owned()));
        tokio::time::timeout(REQUEST_TIMEOUT + upload_time(self.body.as_ref().map_or(0, Bytes::len)), whole)
            .await
            .map_err(timed_out)?
    }

    async fn start(&self, token: Option<&str>) -> Result<Download> {
        let (client, request) = (self.client, self.build(token)?);
        client.notify(Notice::Request { method: &self.method, path: &self.path });
        let response = client.transport.send(request).await.map_err(|error| transport_error(client.address(), error))?;
        Download::accept(client, response).await
    }

    fn build(&self, token: Option<&str>) -> Result<http::Request<Bytes>> {
        let mut request = http::Request::builder().method(&self.method).uri(escape(&self.path)?);
        for (name, value) in &self.headers {
            request = request.header(name, value);
        }
        if let Some(token) = token {
            let mut bearer = HeaderValue::try_from(format!("Bearer {token}")).map_err(invalid)?;
            bearer.set_sensitive(true);
            request = request.header(AUTHORIZATION, bearer);
        }
        if let Some(pass) = &self.client.pass {
            let mut pass = HeaderValue::try_from(pass.as_ref()).map_err(invalid)?;
            pass.set_sensitive(true);
            request = request.header(PASS_HEADER, pass);
        }
        if DEVICE_PATHS.contains(&self.path.as_str()) {
            request = request.header("x-device", self.client.wallet.device_secret()?);
        }
        request.body(self.body.clone().map_err(invalid)?).map_err(invalid)
    }
}

/// Serialises a request without its unset fields. An older gateway rejects a field that it does not know, even if it is null.
pub fn json_body(request: &impl Serialize) -> Result<Value> {
    without_nulls(request).map_err(invalid)
}

fn without_nulls(request: &impl Serialize) -> serde_json::Result<Value> {
    let mut body = serde_json::to_value(request)?;
    remove_nulls(&mut body);
    Ok(body)
}

fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null());
            fields.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        _ => {}
    }
}

/// Percent-encodes what a URI cannot hold. A path may contain what a user has typed.
fn escape(path: &str) -> Result<String> {
    if !path.starts_with('/') {
        return Err(invalid("a path begins with a slash"));
    }
    let url = url::Url::parse(&format!("http://gateway{path}")).map_err(invalid)?;
    Ok(url[url::Position::BeforePath..url::Position::AfterQuery].to_owned())
}

fn invalid(reason: impl ToString) -> Error {
    Error::InvalidRequest { reason: reason.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wallet::MemoryWallet;

    #[test]
    fn unset_fields_are_not_sent() {
        let request = serde_json::json!({ "timing": null, "contests": [{ "order": null, "seats": 1 }] });
        assert_eq!(json_body(&request).unwrap().to_string(), r#"{"contests":[{"seats":1}]}"#);
    }

    #[test]
    fn each_gateway_gets_its_own_secret_and_never_with_a_ballot() {
        let wallet = MemoryWallet::default();
        let secret = |url: &str, path| {
            let client = Client::new(url).unwrap().with_wallet(wallet.clone());
            client.request(Method::POST, path).build(None).unwrap().headers().get("x-device").cloned()
        };
        assert_eq!(secret("http://a", "/auth/sign-in").unwrap(), secret("http://a", "/auth/device").unwrap());
        assert_ne!(secret("http://a", "/auth/sign-in"), secret("http://b", "/auth/sign-in"));
        assert_eq!((secret("http://a", "/votes/1"), secret("http://a", "/auth/link")), (None, None));
    }

    #[test]
    fn a_path_is_escaped_once() {
        assert_eq!(escape("/people/a b?q=é%20x").unwrap(), "/people/a%20b?q=%C3%A9%20x");
        assert!(escape("people").is_err());
    }
}
