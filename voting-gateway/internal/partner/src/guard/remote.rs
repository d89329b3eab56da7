//! The requests to one home.
//!
//! An administrator has pasted its address. So every connection goes to addresses that were checked, no proxy is used, no redirect is
//! followed, and every answer is bounded in size and time. Only an answer that home's office has signed is believed.

use std::time::Duration;

use parking_lot::Mutex;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::header::CONTENT_TYPE;
use reqwest::redirect::Policy;
use reqwest::{Client, RequestBuilder, Response};
use serde::Serialize;
use serde::de::DeserializeOwned;
use thiserror::Error;
use tokio::sync::OnceCell;
use tokio::time::{Instant, timeout};
use voting_api::ProblemBody;
use voting_api::codes::Code;
use voting_client::transport::{parse_url, root_cause, with_tls};
use voting_client::trust::decode_genesis;
use voting_core::codec::Canonical as _;
use voting_core::crypto::{Signature, SigningKey};
use voting_core::epoch::Genesis;
use voting_core::ids::Digest;
use voting_gateway_base::outbound::Rule;
use voting_gateway_base::secrets::random_bytes;

use crate::text::line;
use crate::wire::{self, HOLD, MAX_ANSWER_BYTES, SIGNATURE_HEADER};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The pause between probes of a silent connection. They find a lost one long before a request times out.
const PROBE_EVERY: Duration = Duration::from_secs(3);
const PROBES: u32 = 3;
/// How often to find out who answers at the address, while requests fail.
const IDENTIFY_EVERY: Duration = Duration::from_secs(30);
/// The part of an error that is kept. A server and its certificate can put their own words into it.
const MAX_ERROR_BYTES: usize = 300;

/// How long an answer may take to begin and to arrive, and how large it may be.
#[derive(Clone, Copy)]
struct Bounds {
    head: Duration,
    body: Duration,
    bytes: usize,
}

/// For a genesis, an error, or a list of elections.
const SMALL: Bounds =
    Bounds { head: HOLD.saturating_add(Duration::from_secs(5)), body: Duration::from_secs(10), bytes: 512 * 1024 };
/// For blocks and rolls. Home may first have to verify a mix, and gives up on a request after 45 seconds.
const LARGE: Bounds = Bounds { head: Duration::from_secs(50), body: Duration::from_mins(2), bytes: MAX_ANSWER_BYTES };

/// Why a request to home has failed. As text, it is a clause that can follow "but".
#[derive(Debug, Error)]
pub(super) enum RemoteError {
    #[error("it cannot be reached: {0}")]
    Unreachable(String),
    #[error("it does not know this pairing")]
    UnknownPairing,
    #[error("another server now answers at that address")]
    OtherServer,
    #[error("its answer does not bear its signature")]
    Unsigned,
    /// Nobody has signed this.
    #[error("it answers: {detail}")]
    Refused { code: Option<Code>, detail: String },
    #[error("its answer cannot be read: {0}")]
    Malformed(String),
}

/// A home whose genesis is known.
pub(super) struct Remote {
    server: Server,
    genesis: Genesis,
    key: SigningKey,
    /// When the genesis at the address was last looked at, and whether it was another.
    identified: Mutex<Option<(Instant, bool)>>,
}

/// Whichever server answers at an address.
struct Server {
    url: String,
    allows_private: bool,
    client: OnceCell<Client>,
}

/// Checks a name's addresses whenever a connection is opened, because they may have changed.
struct CheckedNames(Rule);

impl Remote {
    pub(super) fn new(url: &str, genesis: Genesis, key: SigningKey, allows_private: bool) -> Self {
        Self { server: Server::new(url, allows_private), genesis, key, identified: Mutex::default() }
    }

    /// Fetches the genesis that the server at an address claims to have.
    pub(super) async fn genesis_at(url: &str, allows_private: bool) -> Result<Genesis, RemoteError> {
        Server::new(url, allows_private).genesis().await
    }

    /// Sends a request to one of the paths in [`wire`]. It may be dropped at any time, and home may then still act on it.
    pub(super) async fn ask<Q: Serialize + Sync, A: DeserializeOwned>(&self, path: &str, request: &Q) -> Result<A, RemoteError> {
        let body = serde_json::to_vec(request).map_err(unreachable)?;
        let answer = match self.exchange(path, body).await {
            Err(error @ (RemoteError::UnknownPairing | RemoteError::Unsigned)) => {
                return Err(if self.is_another().await { RemoteError::OtherServer } else { error });
            }
            answer => answer?,
        };
        serde_json::from_slice(&answer).map_err(malformed)
    }

    async fn exchange(&self, path: &str, body: Vec<u8>) -> Result<Vec<u8>, RemoteError> {
        let nonce = Digest(random_bytes().map_err(unreachable)?);
        let header = wire::sign_request(&self.key, nonce, self.genesis.digest(), path, &body);
        let client = self.server.client().await?;
        let request = client
            .post(format!("{}{path}", self.server.url))
            .header(CONTENT_TYPE, "application/json")
            .header(SIGNATURE_HEADER, header.as_str())
            .body(body);
        let (answer, signature) = send(request, if path == wire::FOLLOW { LARGE } else { SMALL }).await?;
        let (signature, Digest(signed)) = (signature.ok_or(RemoteError::Unsigned)?, wire::answer_digest(&header, &answer));
        let is_signed = self.genesis.officers.iter().any(|officer| officer.key.verify(&signed, &signature));
        if is_signed { Ok(answer) } else { Err(RemoteError::Unsigned) }
    }

    /// Whether the server at home's address has another genesis.
    async fn is_another(&self) -> bool {
        let known = *self.identified.lock();
        if let Some((_, is_another)) = known.filter(|(at, _)| at.elapsed() < IDENTIFY_EVERY) {
            return is_another;
        }
        let is_another = self.server.genesis().await.is_ok_and(|found| found != self.genesis);
        *self.identified.lock() = Some((Instant::now(), is_another));
        is_another
    }
}

impl Server {
    fn new(url: &str, allows_private: bool) -> Self {
        Self { url: url.to_owned(), allows_private, client: OnceCell::new() }
    }

    async fn genesis(&self) -> Result<Genesis, RemoteError> {
        let request = self.client().await?.get(format!("{}/genesis", self.url));
        let (bytes, _) = send(request, SMALL).await?;
        decode_genesis(&bytes).map_err(|_| malformed("it is not that of a voting server"))
    }

    async fn client(&self) -> Result<&Client, RemoteError> {
        self.client.get_or_try_init(|| self.build_client()).await
    }

    async fn build_client(&self) -> Result<Client, RemoteError> {
        let url = parse_url(&self.url).map_err(unreachable)?;
        let rule = Rule { is_https: url.scheme() == "https", allows_private: self.allows_private, setting: "private_partners" };
        // An IP address never gets to the resolver.
        rule.locate(url.host_str().unwrap_or_default(), 0).await.map_err(unreachable)?;
        // Reading the system's root certificates blocks.
        let built = tokio::task::spawn_blocking(move || {
            with_tls(Client::builder(), &url)
                .dns_resolver(CheckedNames(rule))
                .no_proxy()
                .redirect(Policy::none())
                .http1_only()
                .connect_timeout(CONNECT_TIMEOUT)
                .tcp_nodelay(true)
                .tcp_keepalive(PROBE_EVERY)
                .tcp_keepalive_interval(PROBE_EVERY)
                .tcp_keepalive_retries(PROBES)
                .user_agent(concat!("voting/", env!("CARGO_PKG_VERSION")))
                .build()
        });
        built.await.map_err(unreachable)?.map_err(lost)
    }
}

impl Resolve for CheckedNames {
    fn resolve(&self, name: Name) -> Resolving {
        let rule = self.0;
        Box::pin(async move {
            // The client puts the address's port in place of 0.
            let found: Addrs = Box::new(rule.locate(name.as_str(), 0).await?.into_iter());
            Ok::<_, Box<dyn std::error::Error + Send + Sync>>(found)
        })
    }
}

/// Returns the body of a successful response, and the signature that came with it.
async fn send(request: RequestBuilder, bounds: Bounds) -> Result<(Vec<u8>, Option<Signature>), RemoteError> {
    let response = timeout(bounds.head, request.send()).await.map_err(|_| unreachable("timed out"))?.map_err(lost)?;
    let status = response.status();
    let signature = response.headers().get(SIGNATURE_HEADER).and_then(|value| wire::parse_signature(value.to_str().ok()?));
    let bounds = if status.is_success() { bounds } else { SMALL };
    let body = timeout(bounds.body, read(response, bounds.bytes)).await.map_err(|_| unreachable("timed out"))??;
    if status.is_success() {
        return Ok((body, signature));
    }
    let problem: ProblemBody = serde_json::from_slice(&body).unwrap_or_default();
    Err(match problem.code() {
        Some(Code::UnknownPairing) => RemoteError::UnknownPairing,
        _ if status.is_redirection() => unreachable("it redirects to another address"),
        _ if problem.detail.is_empty() => unreachable(format!("the address gives the error {status}")),
        code => RemoteError::Refused { code, detail: clause(problem.detail) },
    })
}

async fn read(mut response: Response, max_bytes: usize) -> Result<Vec<u8>, RemoteError> {
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(lost)? {
        if body.len() + chunk.len() > max_bytes {
            return Err(malformed("it is too large"));
        }
        body.extend_from_slice(&chunk);
    }
    Ok(body)
}

fn clause(text: impl ToString) -> String {
    line(&text.to_string(), MAX_ERROR_BYTES).trim_end_matches('.').to_owned()
}

fn unreachable(cause: impl ToString) -> RemoteError {
    RemoteError::Unreachable(clause(cause))
}

fn malformed(cause: impl ToString) -> RemoteError {
    RemoteError::Malformed(clause(cause))
}

fn lost(error: reqwest::Error) -> RemoteError {
    unreachable(root_cause(&error.without_url()))
}

#[cfg(test)]
#[path = "remote_tests.rs"]
mod tests;
