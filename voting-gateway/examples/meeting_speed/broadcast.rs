//! The least that reaching a hall can cost: a server that holds requests, and answers them all with the same ready-made bytes.
//!
//! It is this program in a process of its own. It knows `GET /prepare/BYTES`, `GET /send`, and waits with any other request.

use std::io::{BufRead as _, BufReader};
use std::net::Ipv4Addr;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use parking_lot::Mutex;
use poem::http::Method;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use voting_client::Client;

use crate::probe::{Phone, Probe};

/// Makes this program the server.
pub(crate) const ARGUMENT: &str = "broadcaster";
/// As long as the gateway's.
const BACKLOG: u32 = 4_096;

/// The running server, which ends when this is dropped.
pub(crate) struct Broadcaster {
    process: Child,
    chair: Client,
    probe: Arc<Probe>,
}

impl Broadcaster {
    pub(crate) fn start() -> Self {
        let mut process = Command::new(std::env::current_exe().unwrap()).arg(ARGUMENT).stdout(Stdio::piped()).spawn().unwrap();
        let url = BufReader::new(process.stdout.take().unwrap()).lines().next().expect("the server ended").unwrap();
        Self { process, chair: Client::new(&url).unwrap(), probe: Probe::new(&url, Phone::Program) }
    }

    /// Returns the time from the request that starts a broadcast until the last phone has all its bytes.
    pub(crate) async fn time(&self, phones: usize, bytes: usize) -> Duration {
        self.chair.get::<()>(&format!("/prepare/{bytes}")).await.unwrap();
        let phone = |client: Client| async move { client.request(Method::GET, "/news?after=0").send().await.unwrap().bytes.len() };
        let waiting: JoinSet<_> = std::iter::repeat_n(self.probe.client(), phones).map(phone).collect();
        self.probe.until_waiting(phones).await;
        let sent = Instant::now();
        let receiving = async {
            self.probe.until_received(phones).await;
            sent.elapsed()
        };
        let ((), time) = tokio::join!(async { self.chair.get::<()>("/send").await.unwrap() }, receiving);
        self.probe.release(phones);
        assert!(waiting.join_all().await.into_iter().all(|length| length == bytes));
        time
    }
}

impl Drop for Broadcaster {
    fn drop(&mut self) {
        let _ = self.process.kill(); // it may have ended already
        let _ = self.process.wait();
    }
}

#[derive(Default)]
struct Responses {
    prepared: Mutex<Bytes>,
    sent: watch::Sender<Bytes>,
}

/// Prints its address, and serves until the process is ended.
pub(crate) async fn serve() {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
    let (listener, responses) = (socket.listen(BACKLOG).unwrap(), Arc::new(Responses::default()));
    println!("http://{}", listener.local_addr().unwrap());
    loop {
        let (stream, _) = listener.accept().await.unwrap();
        tokio::spawn(answer(stream, Arc::clone(&responses)));
    }
}

async fn answer(stream: TcpStream, responses: Arc<Responses>) -> std::io::Result<()> {
    stream.set_nodelay(true)?;
    let (mut stream, mut head) = (tokio::io::BufReader::new(stream), String::new());
    while stream.read_line(&mut head).await? > 0 {
        if !head.ends_with("\r\n\r\n") {
            continue;
        }
        let path = head.split(' ').nth(1).unwrap();
        let response = if let Some(bytes) = path.strip_prefix("/prepare/") {
            *responses.prepared.lock() = response_of(bytes.parse().unwrap());
            response_of(0)
        } else if path == "/send" {
            responses.sent.send_replace(responses.prepared.lock().clone());
            response_of(0)
        } else {
            let mut news = responses.sent.subscribe();
            news.changed().await.unwrap();
            Bytes::clone(&news.borrow())
        };
        stream.write_all(&response).await?;
        head.clear();
    }
    Ok(())
}

fn response_of(bytes: usize) -> Bytes {
    format!("HTTP/1.1 200 OK\r\ncontent-length: {bytes}\r\n\r\n{}", "x".repeat(bytes)).into()
}
