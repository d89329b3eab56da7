//! The client's own transport, with a tally of the requests that wait for news.

use std::io::Read as _;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_trait::async_trait;
use bytes::Bytes;
use flate2::read::GzDecoder;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use poem::http;
use poem::http::header::{ACCEPT_ENCODING, CONTENT_ENCODING};
use tokio::sync::Semaphore;
use url::Url;
use voting_client::transport::HttpTransport;
use voting_client::{BodyStream, Client, Transport, TransportError};

use crate::SETTLING_TIME;

/// What browsers accept over HTTPS.
const BROWSER_CODINGS: &str = "gzip, deflate, br, zstd";

/// How a phone waits for news.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phone {
    /// As the web application does in a browser: for a compressed response without the proof.
    Page,
    /// As the Rust client does, which verifies the question.
    Program,
}

/// Receives the response to each waiting request in full, and holds it back until [`Self::release`].
pub(crate) struct Probe {
    pub(crate) phone: Phone,
    transport: HttpTransport,
    requests: AtomicUsize,
    bytes: AtomicUsize,
    /// Each has a permit for every waiting request that has come this far.
    waiting: Semaphore,
    received: Semaphore,
    released: Semaphore,
}

impl Probe {
    pub(crate) fn new(url: &str, phone: Phone) -> Arc<Self> {
        Arc::new(Self {
            phone,
            transport: HttpTransport::new(url).unwrap(),
            requests: AtomicUsize::new(0),
            bytes: AtomicUsize::new(0),
            waiting: Semaphore::new(0),
            received: Semaphore::new(0),
            released: Semaphore::new(0),
        })
    }

    pub(crate) fn client(self: &Arc<Self>) -> Client {
        Client::with_transport(Arc::<Self>::clone(self))
    }

    /// The number of requests of any kind so far.
    pub(crate) fn requests(&self) -> usize {
        self.requests.load(Ordering::Relaxed)
    }

    /// Returns when all phones have sent their requests, and the server has had time to take them in.
    pub(crate) async fn until_waiting(&self, phones: usize) {
        take(&self.waiting, phones).await;
        tokio::time::sleep(SETTLING_TIME).await;
    }

    /// Returns the average length of the responses as they were sent, with their headers, once all phones have theirs.
    pub(crate) async fn until_received(&self, phones: usize) -> usize {
        take(&self.received, phones).await;
        self.bytes.swap(0, Ordering::Relaxed) / phones
    }

    pub(crate) fn release(&self, phones: usize) {
        self.released.add_permits(phones);
    }
}

#[async_trait]
impl Transport for Probe {
    async fn send(&self, mut request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        self.requests.fetch_add(1, Ordering::Relaxed);
        if !request.uri().query().is_some_and(|query| query.starts_with("after=")) {
            return self.transport.send(request).await;
        }
        if self.phone == Phone::Page {
            *request.uri_mut() = format!("{}&proof=false", request.uri()).parse().unwrap();
            request.headers_mut().insert(ACCEPT_ENCODING, http::HeaderValue::from_static(BROWSER_CODINGS));
        }
        self.waiting.add_permits(1);
        // A second attempt would spoil the tally.
        let (head, body) = self.transport.send(request).await.expect("a waiting request failed").into_parts();
        let mut pieces: Vec<Bytes> = body.try_collect().await.expect("a response broke off");
        self.bytes.fetch_add(head_bytes(&head.headers) + pieces.iter().map(Bytes::len).sum::<usize>(), Ordering::Relaxed);
        self.received.add_permits(1);
        take(&self.released, 1).await;
        if head.headers.contains_key(CONTENT_ENCODING) {
            let mut text = Vec::new();
            GzDecoder::new(pieces.concat().as_slice()).read_to_end(&mut text).unwrap();
            pieces = vec![text.into()];
        }
        Ok(http::Response::from_parts(head, stream::iter(pieces).map(Ok).boxed()))
    }

    fn url(&self) -> Option<Url> {
        self.transport.url()
    }
}

/// Returns the length of a response's head in HTTP/1.1.
fn head_bytes(headers: &http::HeaderMap) -> usize {
    let lines: usize = headers.iter().map(|(name, value)| name.as_str().len() + ": \r\n".len() + value.len()).sum();
    "HTTP/1.1 200 OK\r\n\r\n".len() + lines
}

async fn take(permits: &Semaphore, count: usize) {
    permits.acquire_many(u32::try_from(count).unwrap()).await.unwrap().forget();
}
