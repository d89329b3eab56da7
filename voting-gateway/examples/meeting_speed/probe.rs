//! The client's own transport, with a tally of the requests that wait for news.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use poem::http;
use tokio::sync::Semaphore;
use url::Url;
use voting_client::transport::HttpTransport;
use voting_client::{BodyStream, Client, Transport, TransportError};

use crate::SETTLING_TIME;

/// Receives the response to each waiting request in full, and holds it back until [`Self::release`].
pub(crate) struct Probe {
    transport: HttpTransport,
    requests: AtomicUsize,
    bytes: AtomicUsize,
    /// Each has a permit for every waiting request that has come this far.
    waiting: Semaphore,
    received: Semaphore,
    released: Semaphore,
}

impl Probe {
    pub(crate) fn new(url: &str) -> Arc<Self> {
        Arc::new(Self {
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

    /// Returns the average length of the responses, once all phones have theirs.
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
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        self.requests.fetch_add(1, Ordering::Relaxed);
        if !request.uri().query().is_some_and(|query| query.starts_with("after=")) {
            return self.transport.send(request).await;
        }
        self.waiting.add_permits(1);
        // A second attempt would spoil the tally.
        let (head, body) = self.transport.send(request).await.expect("a waiting request failed").into_parts();
        let pieces: Vec<Bytes> = body.try_collect().await.expect("a response broke off");
        self.bytes.fetch_add(pieces.iter().map(Bytes::len).sum(), Ordering::Relaxed);
        self.received.add_permits(1);
        take(&self.released, 1).await;
        Ok(http::Response::from_parts(head, stream::iter(pieces).map(Ok).boxed()))
    }

    fn url(&self) -> Option<Url> {
        self.transport.url()
    }
}

async fn take(permits: &Semaphore, count: usize) {
    permits.acquire_many(u32::try_from(count).unwrap()).await.unwrap().forget();
}
