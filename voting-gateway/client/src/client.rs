//! The client: one gateway, one wallet, and one way to authenticate.

mod credentials;
mod job;
mod request;
mod response;

use std::fmt;
use std::sync::Arc;

use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use http::Method;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::Mutex;
use url::Url;
use voting_core::Digest;

pub use self::credentials::Auth;
pub use self::request::{Request, json_body};
pub use self::response::{Download, Response};
use crate::error::{Error, Result};
use crate::notice::Notice;
use crate::transport::{Below, HttpTransport, Transport};
use crate::wallet::{MemoryWallet, ServerWallet, Wallet};

/// The address of a gateway whose transport has none.
const EMBEDDED: &str = "http://embedded/";

type TokenSource = dyn Fn() -> String + Send + Sync;
type Confirmer = dyn Fn(Client) -> BoxFuture<'static, Result<()>> + Send + Sync;
type Listener = dyn Fn(Notice<'_>) + Send + Sync;

/// A client for one gateway. Clones are cheap, and share the connections and the wallet.
#[derive(Clone)]
pub struct Client {
    transport: Arc<dyn Transport>,
    url: Arc<Url>,
    wallet: ServerWallet,
    /// The digest that the genesis must have.
    pub(crate) expected_genesis: Option<Digest>,
    /// Replaces the session in the wallet.
    token: Option<Arc<TokenSource>>,
    /// Shows a members-only election.
    pass: Option<Arc<str>>,
    /// Locked while the user is asked.
    confirmer: Option<Arc<Mutex<Box<Confirmer>>>>,
    listener: Option<Arc<Listener>>,
}

impl Client {
    /// Creates a client for the gateway at an `http` or `https` address, with a wallet in memory. Does not connect yet.
    pub fn new(url: impl AsRef<str>) -> Result<Self> {
        Ok(Self::with_transport(Arc::new(HttpTransport::new(url.as_ref())?)))
    }

    /// Creates a client whose requests go through `transport`, with a wallet in memory.
    #[must_use]
    pub fn with_transport(transport: Arc<dyn Transport>) -> Self {
        let url = transport.url().unwrap_or_else(|| EMBEDDED.parse().expect("the constant is an address"));
        let wallet = ServerWallet::new(MemoryWallet::default(), &url);
        Self {
            transport,
            url: Arc::new(url),
            wallet,
            expected_genesis: None,
            token: None,
            pass: None,
            confirmer: None,
            listener: None,
        }
    }

    /// Creates a client for the gateway at `path` below this one. It has a wallet in memory, and none of this one's credentials.
    pub(crate) fn below(&self, path: String) -> Self {
        Self::with_transport(Arc::new(Below::new(Arc::clone(&self.transport), self.url().clone(), path)))
    }

    /// Keeps the genesis, the session, keys and ballots in `wallet`.
    #[must_use]
    pub fn with_wallet(self, wallet: impl Wallet) -> Self {
        Self { wallet: ServerWallet::new(wallet, &self.url), ..self }
    }

    /// Authenticates with a bearer token, such as a program token, and leaves the wallet's session alone.
    #[must_use]
    pub fn with_token(self, token: impl Into<String>) -> Self {
        let token = token.into();
        self.with_token_source(move || token.clone())
    }

    /// Like [`Self::with_token`], for tokens that expire quickly: `source` is called for each request.
    #[must_use]
    pub fn with_token_source(self, source: impl Fn() -> String + Send + Sync + 'static) -> Self {
        Self { token: Some(Arc::new(source)), confirmer: None, ..self }
    }

    /// Sends a pass with every request, to read one members-only election without an account. A [`ViewingLink`](crate::ViewingLink)
    /// has one.
    #[must_use]
    pub fn with_pass(self, pass: impl AsRef<str>) -> Self {
        Self { pass: Some(pass.as_ref().into()), ..self }
    }

    /// Calls `confirm` when the gateway wants the person who signed in to prove that it is still them, then repeats the request.
    ///
    /// `confirm` gets a client on which to call [`Self::confirm`]. One call serves all concurrent requests.
    #[must_use]
    pub fn on_confirmation<F>(self, confirm: impl Fn(Self) -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<()>> + Send + 'static,
    {
        let confirmer: Box<Confirmer> = Box::new(move |client| confirm(client).boxed());
        Self { confirmer: Some(Arc::new(Mutex::new(confirmer))), ..self }
    }

    /// Calls `listener` with each [`Notice`]. It must not block.
    #[must_use]
    pub fn on_notice(self, listener: impl Fn(Notice<'_>) + Send + Sync + 'static) -> Self {
        Self { listener: Some(Arc::new(listener)), ..self }
    }

    /// The gateway's address, with a trailing slash.
    #[must_use]
    pub fn url(&self) -> &Url {
        &self.url
    }

    /// The gateway's address, without a trailing slash.
    #[must_use]
    pub fn address(&self) -> &str {
        self.url.as_str().trim_end_matches('/')
    }

    /// Puts the gateway's address before a link that is only a path. A gateway without a public URL gives such links.
    pub fn complete_link(&self, link: &mut String) {
        if link.starts_with('/') {
            link.insert_str(0, self.address());
        }
    }

    /// What the wallet holds for this gateway.
    #[must_use]
    pub const fn wallet(&self) -> &ServerWallet {
        &self.wallet
    }

    /// Whether the client authenticates with a token instead of the wallet's session.
    #[must_use]
    pub const fn has_token(&self) -> bool {
        self.token.is_some()
    }

    /// Reads a resource, as the signed-in user if there is one. `path` begins with a slash.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        self.request(Method::GET, path).fetch().await
    }

    /// Sends an authenticated POST request with a JSON body. An empty response parses as `()`.
    pub async fn post<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> Result<T> {
        self.request(Method::POST, path).json(body).fetch().await
    }

    /// Sends an authenticated PUT request with a JSON body. An empty response parses as `()`.
    pub async fn put<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> Result<T> {
        self.request(Method::PUT, path).json(body).fetch().await
    }

    /// Sends an authenticated DELETE request.
    pub async fn delete(&self, path: &str) -> Result<()> {
        self.request(Method::DELETE, path).send().await.map(drop)
    }

    /// Starts a request that needs more: a header, a file as its body, or no token.
    ///
    /// ```no_run
    /// # use voting_client::api::{Election, NewElection};
    /// # async fn create(client: voting_client::Client, draft: NewElection) -> voting_client::Result<Election> {
    /// client.request(http::Method::POST, "/elections").header("idempotency-key", "board-2026").json(&draft).fetch().await
    /// # }
    /// ```
    pub fn request(&self, method: Method, path: impl Into<String>) -> Request<'_> {
        Request::new(self, method, path.into())
    }

    /// Starts a request that carries no token.
    pub(crate) fn anonymous(&self, method: Method, path: impl Into<String>) -> Request<'_> {
        self.request(method, path).auth(Auth::None)
    }

    /// Starts a request that carries a token only if it finds nothing without one, because its election is for members only.
    pub(crate) fn discreet(&self, method: Method, path: impl Into<String>) -> Request<'_> {
        self.anonymous(method, path).or_as_member()
    }

    /// Reads a resource that nobody may see without a session or a token.
    pub(crate) async fn get_private<T: DeserializeOwned>(&self, path: impl Into<String>) -> Result<T> {
        self.request(Method::GET, path).auth(Auth::Required).fetch().await
    }

    /// Fetches all pages of a list. `split` returns a page's items, and where the next page begins if there is one.
    pub(crate) async fn get_pages<P: DeserializeOwned, T>(
        &self,
        path: &str,
        query: &[(&str, Option<&str>)],
        split: fn(P) -> (Vec<T>, Option<String>),
    ) -> Result<Vec<T>> {
        let mut all = Vec::new();
        let mut after: Option<String> = None;
        loop {
            let mut parameters = query.to_vec();
            parameters.push(("after", after.as_deref()));
            let page_path = with_query(path, &parameters);
            let (items, next) = split(self.get_private(page_path).await?);
            all.extend(items);
            if next.is_none() {
                return Ok(all);
            }
            after = next;
        }
    }

    /// Posts to a route that takes no parameters.
    pub(crate) async fn act<T: DeserializeOwned>(&self, path: impl Into<String>) -> Result<T> {
        self.request(Method::POST, path).bytes("application/json", "{}").fetch().await
    }

    /// The error for a response of this gateway that does not match the API.
    pub fn malformed(&self, reason: impl fmt::Display) -> Error {
        Error::Malformed { server: self.address().to_owned(), reason: reason.to_string() }
    }

    /// Switches a connection to another protocol.
    #[cfg(feature = "live")]
    pub(crate) async fn upgrade(&self, request: http::Request<bytes::Bytes>) -> Result<Box<dyn crate::transport::Socket>> {
        self.transport.upgrade(request).await.map_err(|error| response::transport_error(self.address(), error))
    }

    pub(crate) fn notify(&self, notice: Notice<'_>) {
        if let Some(listener) = &self.listener {
            listener(notice);
        }
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client").field("address", &self.address()).finish_non_exhaustive()
    }
}

/// Makes one segment of a path, whatever the label. An empty one, or dots, would name the whole list instead.
pub(crate) fn segment(label: &str) -> String {
    let label = if label.contains(char::is_alphanumeric) { label.trim() } else { "-" };
    utf8_percent_encode(label, NON_ALPHANUMERIC).to_string()
}

/// Appends a query to a path. Parameters without a value are left out.
pub(crate) fn with_query(path: &str, parameters: &[(&str, Option<&str>)]) -> String {
    let given = parameters.iter().filter_map(|(name, value)| Some((*name, (*value)?)));
    let query = url::form_urlencoded::Serializer::new(String::new()).extend_pairs(given).finish();
    if query.is_empty() { path.to_owned() } else { format!("{path}?{query}") }
}
