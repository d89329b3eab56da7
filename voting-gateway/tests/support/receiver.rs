//! A receiver of webhooks on loopback, which answers as it is told.

use std::sync::Arc;
use std::sync::atomic::{AtomicU16, Ordering};

use poem::http::{HeaderMap, StatusCode};
use poem::listener::TcpAcceptor;
use poem::{Request, Response};
use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;

use super::PATIENCE;

/// The part of the receiver's URL that must stay secret.
pub(crate) const SECRET_PATH: &str = "hook-of-the-club";

/// One request.
pub(crate) struct Posted {
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<u8>,
}

pub(crate) struct Receiver {
    pub(crate) url: String,
    status: Arc<AtomicU16>,
    requests: mpsc::UnboundedReceiver<Posted>,
    serving: JoinHandle<std::io::Result<()>>,
}

impl Receiver {
    /// Starts one that answers 204. If it is told to redirect, it names itself.
    pub(crate) async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/{SECRET_PATH}", listener.local_addr().unwrap());
        let (status, (sender, requests)) = (Arc::new(AtomicU16::new(204)), mpsc::unbounded_channel());
        let told = Arc::clone(&status);
        let endpoint = poem::endpoint::make(move |request: Request| {
            let (sender, status) = (sender.clone(), StatusCode::from_u16(told.load(Ordering::SeqCst)).unwrap());
            async move {
                let headers = request.headers().clone();
                let body = request.into_body().into_vec().await.unwrap_or_default();
                let _ = sender.send(Posted { headers, body }); // the test may be over
                Response::builder().status(status).header("location", "/elsewhere").finish()
            }
        });
        let server = poem::Server::new_with_acceptor(TcpAcceptor::from_tokio(listener).unwrap());
        Self { url, status, requests, serving: tokio::spawn(server.run(endpoint)) }
    }

    pub(crate) fn answer(&self, status: u16) {
        self.status.store(status, Ordering::SeqCst);
    }

    pub(crate) async fn next(&mut self) -> Posted {
        tokio::time::timeout(PATIENCE, self.requests.recv()).await.expect("a webhook arrives").unwrap()
    }

    /// Takes the requests that have arrived, and returns their `webhook-id`s.
    pub(crate) fn take_ids(&mut self) -> Vec<String> {
        let arrived = std::iter::from_fn(|| self.requests.try_recv().ok());
        arrived.map(|posted| posted.headers["webhook-id"].to_str().unwrap().to_owned()).collect()
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        self.serving.abort();
    }
}
