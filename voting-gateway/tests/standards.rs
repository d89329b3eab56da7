//! Conformance to HTTP, WebSocket and the Prometheus format. The gateway relies on these rules:
//!
//! * Histograms grow without upkeep (`metrics-exporter-prometheus`). Counters must exist before their first event (Prometheus,
//!   *Instrumentation*). Help is optional in text format 0.0.4.
//! * Removing a cookie takes the same name and path; `__Host-` needs `Secure` and `Path=/` (RFC 6265 §5.3, 6265bis §4.1.3).
//! * Cross-origin pages need every header and method in `openapi.json`.
//! * 405 lists the methods, `HEAD` states no false length, and `Location` may be relative (RFC 9110 §10.2.1, §8.6, §10.2.2).
//! * Codings ignore case, and `q=0.0` refuses one (RFC 9110 §8.4.1, §12.4.2).
//! * Answering a WebSocket close takes another read (tungstenite). A foreign `Origin` gets 403 (RFC 6455 §10.2).
//!
//! `src/server/` explains forwarding headers, and the timeouts that hyper lacks.

use std::io::{Seek as _, Write as _};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::json;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;
use voting_cluster::queue::MemoryQueue;
use voting_gateway::Config;
use voting_gateway::mail::Post;

use crate::proxies::base64;
use crate::support::live::Client;
use crate::support::{Gateway, key_of, marks, read_all, roomy};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_close_is_answered_and_its_reason_fits_its_frame() {
    let gateway = Gateway::start().await;
    let mut client = Client::hello(gateway.address, None, json!({})).await;
    client.close(1000).await;
    assert_eq!(client.next_or_close().await, Err((1000, String::new())));
    // The close reason quotes the invalid input. In one of these cases, the length limit falls inside a character.
    for first in ["", "x"] {
        let mut client = Client::open(gateway.address, None).await.unwrap();
        client.say(json!({"t": format!("{first}{}", "ä".repeat(200))})).await;
        let (code, reason) = client.next_or_close().await.unwrap_err();
        assert!(code == 4400 && (122..=123).contains(&reason.len()), "{code} {reason}");
    }
    let old = gateway.http.get(gateway.url("/ws")).header("sec-websocket-version", "8").send().await.unwrap();
    assert_eq!(old.status(), 400);
    assert_eq!(old.headers()["sec-websocket-version"], "13");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn browsers_are_told_all_that_they_need() {
    let origin = "https://vote.example";
    let gateway = Gateway::with(Config { allowed_origins: vec![origin.to_owned()], secure_cookies: true, ..roomy() }, |_| {}).await;
    let preflight = gateway.http.request(Method::OPTIONS, gateway.url("/elections/0")).header("origin", origin);
    let granted = preflight.header("access-control-request-method", "PUT").send().await.unwrap();
    let grants = |what: &str, name: &str| {
        let list = granted.headers()[format!("access-control-allow-{what}")].to_str().unwrap();
        assert!(list.split(", ").any(|listed| listed.eq_ignore_ascii_case(name)), "{name} is not among {list}");
    };
    grants("headers", "If-Match");
    let (_, spec) = gateway.get("/openapi.json", None).await;
    for (method, operation) in spec["paths"].as_object().unwrap().values().flat_map(|path| path.as_object().unwrap()) {
        grants("methods", method);
        for header in operation["parameters"].as_array().into_iter().flatten().filter(|parameter| parameter["in"] == "header") {
            grants("headers", header["name"].as_str().unwrap());
        }
    }
    for path in ["/auth/logout", "/auth/logout-everywhere"] {
        let out = gateway.send(Method::POST, path, Some(&gateway.login("alice").await), None).await;
        let cookie: Vec<&str> = out.headers()["set-cookie"].to_str().unwrap().split("; ").collect();
        assert!(["__Host-refresh=", "Secure", "Path=/", "Max-Age=0"].iter().all(|part| cookie.contains(part)), "{cookie:?}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn methods_codings_and_tags_are_as_http_has_them() {
    let gateway = Gateway::start().await;
    for (path, methods) in
        [("/auth/login", "POST"), ("/elections", "GET, HEAD, POST"), ("/", "GET, HEAD"), ("/board/0/cosignatures", "POST")]
    {
        let refused = gateway.send(Method::DELETE, path, None, None).await;
        assert_eq!((refused.status().as_u16(), refused.headers()["allow"].to_str().unwrap()), (405, methods), "{path}");
    }
    for accepted in ["GZip", "br;q=0.0, gzip;q=0.5", "br; Q=0, gzip"] {
        let page = gateway.http.get(gateway.url("/")).header("accept-encoding", accepted).send().await.unwrap();
        assert_eq!(page.headers()["content-encoding"], "gzip", "{accepted}");
        assert!(page.headers()["etag"].as_bytes().starts_with(b"W/\""));
    }
    for path in ["/", "/elections"] {
        let head = gateway.raw(format!("HEAD {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").as_bytes()).await;
        assert!(head.starts_with("HTTP/1.1 200 ") && head.ends_with("\r\n\r\n") && !head.contains("content-length: 0"), "{head}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_sends_too_much_before_reading_still_learns_why() {
    let gateway = Gateway::start().await;
    let body = vec![b' '; 16 << 20]; // larger than the socket buffers
    let head = format!("POST /elections HTTP/1.1\r\nHost: x\r\nContent-Length: {}\r\n\r\n", body.len());
    let mut stream = TcpStream::connect(gateway.address).await.unwrap();
    stream.write_all(&[head.as_bytes(), &body].concat()).await.expect("the connection is not reset");
    let answer = read_all(&mut stream).await;
    assert!(answer.starts_with("HTTP/1.1 413 ") && answer.contains("connection: close"), "{answer}");
    drop(stream);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_that_waits_is_found_below_the_path_of_its_gateway() {
    let gateway = Gateway::start().await;
    let id = gateway.open(&gateway.login("admin").await, |_| {}).await;
    gateway.certify(&id, &gateway.login("alice").await, &key_of(1)).await;
    let ballot = gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await;
    // No authority reads this queue.
    let backend = voting_gateway::Backend {
        queue: Arc::new(MemoryQueue::new(1, Arc::clone(gateway.network.clock()))),
        ..gateway.state.backend().clone()
    };
    let post = Post::new(Some("https://example.org/voting".to_owned()), None, 0);
    let below = voting_gateway::GatewayState::with_post(backend, Config { ballot_wait: Duration::ZERO, ..roomy() }, post);
    let request = poem::Request::builder().method(Method::PUT).uri_str(format!("/voting/votes/{id}"));
    let request = request.content_type("application/json").body(json!({"ballot": base64(&ballot)}).to_string());
    let answer = poem::Endpoint::get_response(&voting_gateway::build(&below), request).await;
    assert_eq!(answer.status(), 202);
    assert_eq!(answer.headers()["location"], format!("/voting/ballots/{}", ballot.hash()));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn prometheus_reads_the_metrics() {
    let gateway = Gateway::start().await;
    gateway.get("/version", None).await;
    let answer = gateway.send(Method::GET, "/metrics", None, None).await;
    assert!(answer.headers()["content-type"].as_bytes().starts_with(b"text/plain; version=0.0.4"));
    let metrics = answer.text().await.unwrap();
    assert!(metrics.contains("\nbackup_failures_total ") && metrics.contains("quantile=\"0.95\""), "{metrics}");
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(metrics.as_bytes()).and_then(|()| file.rewind()).unwrap();
    let checked = Command::new("promtool").args(["check", "metrics"]).stdin(file).output().expect("promtool is installed");
    let said = String::from_utf8_lossy(&checked.stderr);
    assert!(said.lines().all(|line| line.starts_with("clock_") && line.ends_with("no help text")), "{said}");
    gateway.stop().await;
}
