//! The HTTP client: timeouts, size limits, session refresh and confirmation. Errors distinguish whether the server may have acted.
//!
//! ```text
//!  connection refused ── Unreachable   the server has seen nothing
//!  cut, timed out     ── Lost          it may have acted
//!  a proxy's 502, 504 ── Lost
//!  4xx, 5xx           ── Refused       it returned an error response
//!  anything else      ── Malformed     the response does not match the API
//! ```

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use reqwest::header::{CONTENT_TYPE, LOCATION, RETRY_AFTER};
use reqwest::{Method, StatusCode, Url};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::sync::Mutex;
use voting_gateway::ProblemBody;
use voting_gateway::api::{self, InvalidField, Refresh, User};

use crate::exit::{CliError, Exit, Result};
use crate::output::Output;
use crate::problem::{Problem, explain_refusal};
use crate::session::{self, Session, now};
use crate::state::{self, ServerDir};
use crate::{address, device};

/// A server that accepts no connection within this time is unreachable.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Slightly more than the gateway's own request timeout of 30 s.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(40);
/// A download has no overall timeout, but must not stall for longer than this.
const READ_TIMEOUT: Duration = Duration::from_secs(60);
/// Largest response held in memory. A list of 100,000 voters takes about 10 MiB.
const MAX_RESPONSE_BYTES: usize = 32 * 1024 * 1024;
/// Number of retries when the server is busy.
const BUSY_RETRIES: u32 = 3;
/// A longer `Retry-After` is reported as an error instead of keeping the user waiting.
const BUSY_WAIT_MAX: Duration = Duration::from_secs(10);
/// The time for which a gateway honours a confirmation.
const CONFIRMATION_TTL: Duration = Duration::from_secs(300);

/// The reason why a request failed.
#[derive(Debug)]
pub(crate) enum CallError {
    /// No connection: the server has seen nothing.
    Unreachable(String),
    /// The request was at least partly sent, but no complete response arrived. The server may have acted.
    Lost(String),
    /// The server returned an error response.
    Refused(Box<Problem>),
    /// The response does not match the API.
    Malformed(String),
    /// A local error occurred before anything was sent.
    Local(CliError),
}

/// Whether a request carries the session's token.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Auth {
    /// Never.
    None,
    /// If a session exists.
    IfSignedIn,
    /// Always. The request fails without a session.
    Required,
    /// Always, and the token must outlive the confirmation that this request earns: a refresh would lose it.
    Confirming,
}

/// A request body.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Body<'a> {
    Empty,
    Json(&'a Value),
    /// Raw bytes with their content type.
    File {
        bytes: &'a [u8],
        kind: &'a str,
    },
}

/// A complete, successful response.
#[derive(Debug)]
pub(crate) struct Response {
    pub(crate) status: StatusCode,
    pub(crate) bytes: Vec<u8>,
    /// The header `Date`, for comparing clocks.
    pub(crate) date: Option<String>,
}

/// Asks the user to confirm the client's session.
pub(crate) type Confirmer = fn(Client, Output) -> BoxFuture<'static, Result<()>>;

/// A client for one server. Its clones share the session.
#[derive(Clone)]
pub(crate) struct Client {
    http: reqwest::Client,
    url: Url,
    dir: ServerDir,
    session: Arc<Mutex<Option<Session>>>,
    /// A token that replaces the session.
    own_token: Option<String>,
    /// Whether that token comes from `VOTING_TOKEN`.
    is_program: bool,
    /// Locked while the user is asked.
    confirmer: Option<Arc<Mutex<Confirmer>>>,
    out: Output,
}

impl Client {
    /// Creates a client and loads its session. Does not connect yet.
    pub(crate) fn new(url: &str, out: Output) -> Result<Self> {
        let url = parse_url(url)?;
        let dir = ServerDir::of(&state::root()?, &url);
        let session = Session::load(&dir)?;
        Self::from_parts(url, dir, session, None, out)
    }

    /// Creates a client that authenticates with `token` and stores nothing.
    pub(crate) fn with_token(url: &str, token: String, out: Output) -> Result<Self> {
        let url = parse_url(url)?;
        let dir = ServerDir::of(&std::env::temp_dir(), &url); // nothing is read or written there
        Self::from_parts(url, dir, None, Some(token), out)
    }

    /// Creates a client that authenticates with a program token, and leaves the stored session alone.
    pub(crate) fn for_program(url: &str, token: String, out: Output) -> Result<Self> {
        let url = parse_url(url)?;
        let dir = ServerDir::of(&state::root()?, &url);
        Ok(Self { is_program: true, ..Self::from_parts(url, dir, None, Some(token), out)? })
    }

    /// Lets the client ask for a confirmation when a request needs one.
    pub(crate) fn with_confirmer(self, confirmer: Confirmer) -> Self {
        Self { confirmer: Some(Arc::new(Mutex::new(confirmer))), ..self }
    }

    fn from_parts(url: Url, dir: ServerDir, session: Option<Session>, own_token: Option<String>, out: Output) -> Result<Self> {
        let session = Arc::new(Mutex::new(session));
        let http = with_tls(reqwest::Client::builder(), &url)
            .connect_timeout(CONNECT_TIMEOUT)
            .read_timeout(READ_TIMEOUT)
            .user_agent(concat!("voting/", env!("CARGO_PKG_VERSION")))
            .redirect(reqwest::redirect::Policy::none()) // never send tokens or ballots to another address
            .no_proxy()
            .tcp_nodelay(true)
            .build()
            .map_err(|error| {
                CliError::failure(
                    format!("the HTTP client cannot start: {}", root_cause(&error)),
                    "for https this machine needs certificates of certification authorities, e.g. the package ca-certificates",
                )
            })?;
        Ok(Self { http, url, dir, session, own_token, is_program: false, confirmer: None, out })
    }

    /// Returns a client for the same server that authenticates with `token` instead of the session.
    pub(crate) fn with_own_token(&self, token: String) -> Self {
        Self { session: Arc::default(), own_token: Some(token), is_program: false, confirmer: None, ..self.clone() }
    }

    /// Returns the server's address without a trailing slash.
    pub(crate) fn address(&self) -> &str {
        self.url.as_str().trim_end_matches('/')
    }

    pub(crate) const fn url(&self) -> &Url {
        &self.url
    }

    pub(crate) const fn dir(&self) -> &ServerDir {
        &self.dir
    }

    /// Returns the current session.
    pub(crate) async fn session(&self) -> Option<Session> {
        self.session.lock().await.clone()
    }

    /// Whether the client authenticates with `VOTING_TOKEN`.
    pub(crate) const fn is_program(&self) -> bool {
        self.is_program
    }

    /// Fails early if there is neither a session nor a token.
    pub(crate) async fn signed_in(&self) -> Result<()> {
        if self.own_token.is_some() { Ok(()) } else { self.user().await.map(drop) }
    }

    /// Returns the person who is signed in, for commands that no program may run.
    pub(crate) async fn user(&self) -> Result<User> {
        if self.is_program {
            let next = "unset VOTING_TOKEN, and sign in with `voting login`";
            return Err(CliError::new(Exit::Refused, "no program token may do this", next).with_code("scope_required"));
        }
        self.session().await.map(|session| session.user).ok_or_else(|| self.not_signed_in())
    }

    /// Parses a response whose body is a session.
    pub(crate) fn session_in(&self, response: &Response) -> Result<Session> {
        Ok(response.session(response.json().map_err(|error| self.explain(error))?)?)
    }

    /// Replaces the session in memory and on disk.
    pub(crate) async fn set_session(&self, session: Option<Session>) -> Result<()> {
        let mut current = self.session.lock().await;
        let _lock = session::lock(&self.dir).await?;
        match &session {
            Some(session) => session.save(&self.dir)?,
            None => Session::remove(&self.dir)?,
        }
        *current = session;
        Ok(())
    }

    /// Sends a GET request and parses the JSON response.
    pub(crate) async fn get<T: DeserializeOwned>(&self, path: &str, auth: Auth) -> Result<T> {
        let response = self.call_with_retries(Method::GET, path, Body::Empty, auth).await;
        response.and_then(|response| response.json()).map_err(|error| match error {
            CallError::Lost(reason) => self.explain(CallError::Unreachable(reason)), // reading changes nothing
            error => self.explain(error),
        })
    }

    /// Sends a GET request and returns the raw body.
    pub(crate) async fn bytes(&self, path: &str, auth: Auth) -> Result<Vec<u8>, CallError> {
        Ok(self.call_with_retries(Method::GET, path, Body::Empty, auth).await?.bytes)
    }

    /// Sends an authenticated POST request and parses the JSON response.
    pub(crate) async fn post<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> Result<T> {
        let response = self.send_json(Method::POST, path, body, Auth::Required).await?;
        response.json().map_err(|error| self.explain(error))
    }

    /// Sends an authenticated DELETE request.
    pub(crate) async fn delete(&self, path: &str) -> Result<()> {
        self.call_with_retries(Method::DELETE, path, Body::Empty, Auth::Required)
            .await
            .map(drop)
            .map_err(|error| self.explain(error))
    }

    /// Sends a JSON body and returns the raw response.
    pub(crate) async fn send_json(&self, method: Method, path: &str, body: &impl Serialize, auth: Auth) -> Result<Response> {
        let body = json_body(body)?;
        self.call_with_retries(method, path, Body::Json(&body), auth).await.map_err(|error| self.explain(error))
    }

    /// Sends a request, and retries a few times while the server is busy.
    pub(crate) async fn call_with_retries(
        &self,
        method: Method,
        path: &str,
        body: Body<'_>,
        auth: Auth,
    ) -> Result<Response, CallError> {
        for _ in 0..BUSY_RETRIES {
            match self.call(method.clone(), path, body, auth).await {
                // This request alone is not idempotent: each retry would become a draft once the authorities are back.
                Err(CallError::Refused(problem)) if method == Method::POST && path == "/elections" && problem.may_take_effect() => {
                    return Err(CallError::Refused(problem));
                }
                Err(CallError::Refused(problem))
                    if problem.is_busy() && problem.retry_after.is_some_and(|wait| wait <= BUSY_WAIT_MAX) =>
                {
                    let wait = problem.retry_after.unwrap_or_default().max(Duration::from_millis(100));
                    self.out.detail(format!("the server is busy; asking again in {} s", wait.as_secs_f32()));
                    tokio::time::sleep(wait).await;
                }
                other => return other,
            }
        }
        self.call(method, path, body, auth).await
    }

    /// Sends a request. Repeats it only after refreshing a rejected token, or after the user has confirmed.
    pub(crate) async fn call(&self, method: Method, path: &str, body: Body<'_>, auth: Auth) -> Result<Response, CallError> {
        match (self.send_refreshing(method.clone(), path, body, auth).await, &self.confirmer) {
            (Err(CallError::Refused(problem)), Some(confirmer))
                if problem.code == "confirmation_required" && auth != Auth::None =>
            {
                if let Ok(confirm) = confirmer.try_lock() {
                    confirm(Self { confirmer: None, ..self.clone() }, self.out).await.map_err(CallError::Local)?;
                } else {
                    drop(confirmer.lock().await); // one answer serves all concurrent requests
                }
                self.send_refreshing(method, path, body, auth).await
            }
            (outcome, _) => outcome,
        }
    }

    async fn send_refreshing(&self, method: Method, path: &str, body: Body<'_>, auth: Auth) -> Result<Response, CallError> {
        let token = self.token(auth).await?;
        match self.send_once(method.clone(), path, body, token.as_deref()).await {
            Err(CallError::Refused(problem)) if problem.status == 401 && token.is_some() && self.own_token.is_none() => {
                self.refresh(token.as_deref().unwrap_or_default()).await?;
                let token = self.session.lock().await.as_ref().map(|session| session.access_token.clone());
                self.send_once(method, path, body, token.as_deref()).await
            }
            other => other,
        }
    }

    /// Starts a download that the caller reads as a stream.
    pub(crate) async fn download(&self, path: &str) -> Result<reqwest::Response> {
        let token = self.token(Auth::IfSignedIn).await.map_err(|error| self.explain(error))?;
        let request = self.request(Method::GET, path, token.as_deref());
        let response = request.send().await.map_err(|error| self.explain(classify(&error)))?;
        if response.status().is_success() { Ok(response) } else { Err(self.explain(refusal(response).await)) }
    }

    /// Converts a failed request into an error for the user.
    pub(crate) fn explain(&self, error: CallError) -> CliError {
        let url = self.address();
        match error {
            CallError::Local(error) => error,
            CallError::Unreachable(reason) => CliError::new(
                Exit::Unreachable,
                format!("no server answers at {url}: {reason}"),
                "check the address (--url or VOTING_URL) and that the server runs; `voting dev` starts one on this machine",
            ),
            CallError::Lost(reason) => CliError::new(
                Exit::Unknown,
                format!("the connection to {url} was lost before the answer came: {reason}"),
                "it is not known whether the request took effect: look with `voting elections list`, then run the command again",
            ),
            CallError::Malformed(reason) => malformed(url, reason),
            CallError::Refused(problem) if self.is_program && problem.code == "session_ended" => CliError::new(
                Exit::Refused,
                format!("{url} does not accept VOTING_TOKEN: it is wrong, has expired, or was revoked"),
                "unset VOTING_TOKEN, sign in, and make a new one with `voting tokens create`",
            )
            .with_code(&problem.code),
            CallError::Refused(problem) => explain_refusal(&problem),
        }
    }

    fn login_commands(&self) -> String {
        format!("voting login{0}, or without a browser: voting login --email EMAIL{0}", address::option(self.address()))
    }

    fn not_signed_in(&self) -> CliError {
        CliError::new(
            Exit::Refused,
            format!("nobody is signed in at {}", self.address()),
            format!("sign in first: {}", self.login_commands()),
        )
    }

    /// Returns the token to send, and refreshes it first if it is about to expire.
    async fn token(&self, auth: Auth) -> Result<Option<String>, CallError> {
        if auth == Auth::None {
            return Ok(None);
        }
        if let Some(token) = &self.own_token {
            return Ok(Some(token.clone()));
        }
        let Some(session) = self.session().await else {
            return if auth == Auth::IfSignedIn { Ok(None) } else { Err(CallError::Local(self.not_signed_in())) };
        };
        let needed_for =
            if auth == Auth::Confirming && session.refresh_token.is_some() { CONFIRMATION_TTL } else { Duration::ZERO };
        if session.is_stale(now().saturating_add(needed_for)) {
            self.refresh(&session.access_token).await?;
        }
        Ok(self.session.lock().await.as_ref().map(|session| session.access_token.clone()))
    }

    /// Replaces an expired token. A refresh token works only once, so this takes a lock that all processes share. If another
    /// process has refreshed first, its tokens are used.
    async fn refresh(&self, used: &str) -> Result<(), CallError> {
        let mut current = self.session.lock().await;
        let _lock = session::lock(&self.dir).await.map_err(CallError::Local)?;
        let stored = Session::load(&self.dir).map_err(CallError::Local)?;
        if let Some(newer) = stored.as_ref().filter(|stored| stored.access_token != used) {
            *current = Some(newer.clone());
            return Ok(());
        }
        let Some(refresh_token) = stored.and_then(|session| session.refresh_token) else {
            *current = None;
            Session::remove(&self.dir).map_err(CallError::Local)?;
            return Err(CallError::Local(self.session_over()));
        };
        let body = json_body(&Refresh { refresh_token: Some(refresh_token) }).map_err(CallError::Local)?;
        match self.send_once(Method::POST, "/auth/refresh", Body::Json(&body), None).await {
            Ok(response) => {
                let session = response.session(response.json()?)?;
                session.save(&self.dir).map_err(CallError::Local)?;
                *current = Some(session);
                Ok(())
            }
            Err(CallError::Refused(problem)) if problem.status == 401 => {
                *current = None;
                Session::remove(&self.dir).map_err(CallError::Local)?;
                Err(CallError::Local(self.session_over()))
            }
            Err(error) => Err(error),
        }
    }

    fn session_over(&self) -> CliError {
        CliError::new(
            Exit::Refused,
            format!("the session at {} has ended", self.address()),
            format!("sign in again: {}", self.login_commands()),
        )
    }

    fn request(&self, method: Method, path: &str, token: Option<&str>) -> reqwest::RequestBuilder {
        self.out.detail(format!("{method} {path}"));
        let request = self.http.request(method, format!("{}{path}", self.address()));
        match token {
            Some(token) => request.bearer_auth(token),
            None => request,
        }
    }

    async fn send_once(&self, method: Method, path: &str, body: Body<'_>, token: Option<&str>) -> Result<Response, CallError> {
        let mut request = self.request(method, path, token).timeout(REQUEST_TIMEOUT);
        if let Some(secret) = device::secret_for(path, &self.dir).map_err(CallError::Local)? {
            request = request.header(device::HEADER, secret);
        }
        let request = match body {
            Body::Empty => request,
            Body::Json(value) => request.json(value),
            Body::File { bytes, kind } => request.header(CONTENT_TYPE, kind).body(bytes.to_vec()),
        };
        let response = request.send().await.map_err(|error| classify(&error))?;
        if !response.status().is_success() {
            return Err(refusal(response).await);
        }
        let date = response.headers().get(reqwest::header::DATE).and_then(|date| date.to_str().ok()).map(str::to_owned);
        Ok(Response { status: response.status(), bytes: read_body(response).await?, date })
    }
}

impl Response {
    /// Converts a session that came with this response.
    pub(crate) fn session(&self, session: api::Session) -> Result<Session, InvalidField> {
        Ok(Session::new(session)?.by_local_clock(self.date.as_deref()))
    }

    /// Parses the body as JSON.
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, CallError> {
        serde_json::from_slice(&self.bytes).map_err(|error| CallError::Malformed(error.to_string()))
    }
}

impl From<InvalidField> for CallError {
    fn from(error: InvalidField) -> Self {
        Self::Malformed(error.to_string())
    }
}

impl From<InvalidField> for CliError {
    fn from(error: InvalidField) -> Self {
        malformed("the server", error)
    }
}

fn malformed(server: &str, reason: impl std::fmt::Display) -> CliError {
    CliError::failure(
        format!("the answer of {server} makes no sense: {reason}"),
        "check that the address is a voting gateway, and that its version fits with `voting doctor`",
    )
}

/// Serializes a request without its unset fields. An older gateway rejects a field that it does not know, even if it is null.
pub(crate) fn json_body(request: &impl Serialize) -> Result<Value> {
    let mut body = serde_json::to_value(request)
        .map_err(|error| CliError::failure(format!("the request cannot be written as JSON: {error}"), "report this"))?;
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

/// Parses and normalises a server address.
pub(crate) fn parse_url(text: &str) -> Result<Url> {
    let wrong = |what: String| CliError::usage(what, "give an address like http://localhost:8000 with --url or VOTING_URL");
    let mut url: Url = text.parse().map_err(|error| wrong(format!("`{text}` is not an address: {error}")))?;
    if !matches!(url.scheme(), "http" | "https") || url.host_str().is_none() {
        return Err(wrong(format!("`{text}` is not an http address")));
    }
    if url.scheme() == "https" && !cfg!(feature = "tls") {
        return Err(wrong("this build of `voting` cannot speak https; it is built without the feature `tls`".to_owned()));
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err(wrong("the address contains a user name or password, which other users of this machine can see".to_owned()));
    }
    url.set_query(None);
    url.set_fragment(None);
    let path = format!("{}/", url.path().trim_end_matches('/'));
    url.set_path(&path);
    Ok(url)
}

/// Sets up TLS with the system's root certificates. They are not loaded for plain HTTP, so a machine without any can still reach
/// its own gateway.
#[cfg(feature = "tls")]
pub(crate) fn with_tls(builder: reqwest::ClientBuilder, url: &Url) -> reqwest::ClientBuilder {
    let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
    if url.scheme() == "https" { builder } else { builder.tls_certs_only([]) }
}

#[cfg(not(feature = "tls"))]
pub(crate) fn with_tls(builder: reqwest::ClientBuilder, _: &Url) -> reqwest::ClientBuilder {
    builder
}

fn classify(error: &reqwest::Error) -> CallError {
    let reason = root_cause(error);
    if error.is_connect() || error.is_builder() { CallError::Unreachable(reason) } else { CallError::Lost(reason) }
}

/// Returns the innermost cause: "connection refused" helps more than "error sending request".
pub(crate) fn root_cause(error: &reqwest::Error) -> String {
    if error.is_timeout() {
        return "timed out".to_owned();
    }
    let mut cause: &dyn std::error::Error = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    cause.to_string()
}

async fn refusal(response: reqwest::Response) -> CallError {
    let status = response.status();
    if let Some(target) = response.headers().get(LOCATION).filter(|_| status.is_redirection()).and_then(|to| to.to_str().ok()) {
        return CallError::Malformed(format!("it redirects to {target:.200}, and redirections are not followed"));
    }
    let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
    let bytes = match read_body(response).await {
        Ok(bytes) => bytes,
        Err(error) => return error,
    };
    let mut problem: ProblemBody = serde_json::from_slice(&bytes).unwrap_or_default();
    if problem.code.is_empty() && matches!(status, StatusCode::BAD_GATEWAY | StatusCode::GATEWAY_TIMEOUT) {
        return CallError::Lost(format!("its proxy says {status}"));
    }
    problem.status = status.as_u16();
    if problem.title.is_empty() {
        status.canonical_reason().unwrap_or("refused").clone_into(&mut problem.title);
    }
    CallError::Refused(Box::new(Problem { body: problem, retry_after: seconds.map(Duration::from_secs) }))
}

async fn read_body(mut response: reqwest::Response) -> Result<Vec<u8>, CallError> {
    let mut bytes = Vec::new();
    while let Some(piece) = response.chunk().await.map_err(|error| CallError::Lost(root_cause(&error)))? {
        if bytes.len() + piece.len() > MAX_RESPONSE_BYTES {
            return Err(CallError::Malformed(format!("it is longer than {MAX_RESPONSE_BYTES} bytes")));
        }
        bytes.extend_from_slice(&piece);
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unset_fields_are_not_sent() {
        let request = serde_json::json!({ "timing": null, "contests": [{ "order": null, "seats": 1 }] });
        assert_eq!(json_body(&request).unwrap().to_string(), r#"{"contests":[{"seats":1}]}"#);
    }

    #[test]
    fn addresses_have_one_spelling() {
        let spell = |text: &str| parse_url(text).map(|url| url.to_string());
        assert_eq!(spell("http://LOCALHOST:8000").unwrap(), "http://localhost:8000/");
        assert_eq!(spell("http://localhost:8000//"), spell("http://localhost:8000"));
        assert_eq!(spell("http://a/b?x=1#y").unwrap(), "http://a/b/");
        for wrong in ["localhost:8000", "ftp://a", "", "http://", "http://me:secret@a/"] {
            assert_eq!(parse_url(wrong).unwrap_err().exit, Exit::Usage, "{wrong}");
        }
    }
}
