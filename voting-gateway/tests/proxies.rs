//! Behind a proxy, limits apply per client and leave room for a hall full of voters.
//! A PROXY header is never guessed (PROXY protocol §2).

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use voting_core::testing::key;
use voting_gateway::{Config, Limits, Proxies};

use crate::support::live::Client;
use crate::support::{Gateway, PATIENCE, marks, roomy};

const HALL: &str = "198.51.100.7";

async fn behind_a_proxy(limits: Limits) -> Gateway {
    let proxies = Proxies::at(["127.0.0.1"]).unwrap();
    Gateway::with(Config { limits, proxies, ..roomy() }, |_| {}).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn limits_are_for_each_caller_and_not_for_the_proxy() {
    let limits = Limits { logins_per_address: 2, sockets_per_address: 1, connections_per_address: 1, ..roomy().limits };
    let gateway = behind_a_proxy(limits).await;
    let fail = async |caller: &str, email: &str| {
        let body = json!({"email": email, "password": "wrong"});
        let request = gateway.http.post(gateway.url("/auth/login")).header("x-forwarded-for", caller).json(&body);
        request.send().await.unwrap().status().as_u16()
    };
    assert_eq!((fail(HALL, "a@example.com").await, fail(HALL, "b@example.com").await), (401, 401));
    assert_eq!(fail(HALL, "c@example.com").await, 429);
    // Prepending a forged address does not avoid the limit.
    assert_eq!(fail(&format!("203.0.113.9, {HALL}"), "d@example.com").await, 429);
    assert_eq!(fail("203.0.113.9", "e@example.com").await, 401);
    // One IPv6 subscriber can use any address in a /64.
    assert_eq!((fail("2001:db8::1", "f@example.com").await, fail("2001:db8::2", "g@example.com").await), (401, 401));
    assert_eq!((fail("2001:db8::3", "h@example.com").await, fail("2001:db8:0:1::3", "i@example.com").await), (429, 401));

    // The proxy's connections are unlimited, and each client behind it gets one WebSocket.
    let _first = Client::for_caller(gateway.address, HALL).await.unwrap();
    assert!(Client::for_caller(gateway.address, HALL).await.is_err());
    let _second = Client::for_caller(gateway.address, "203.0.113.9").await.unwrap();
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hall_of_500_voters_behind_one_address_can_vote() {
    hall_votes(behind_a_proxy(Limits::default()).await).await;
    // All connections come from the hall's address, as they do with the PROXY protocol.
    hall_votes(Gateway::with(Config { limits: Limits::default(), ..roomy() }, |_| {}).await).await;
}

async fn hall_votes(gateway: Gateway) {
    const VOTERS: usize = 500;
    let admin = gateway.login("admin").await;
    let numbers = 1_000..1_000 + VOTERS as u64;
    let keys: Vec<_> = numbers.clone().map(key).collect();
    let id = gateway.open_with_keys(&admin, numbers).await;
    // Everybody has the page of the election open, with its live connection, before the first one votes.
    let mut open = Vec::new();
    for _ in 0..VOTERS {
        let mut client = Client::for_caller(gateway.address, HALL).await.unwrap();
        client.say(json!({"t": "hello"})).await;
        assert_eq!(client.next().await["t"], "welcome");
        open.push(client);
    }
    let ask = async |method: Method, path: &str, body: &Value| {
        let request = gateway.http.request(method, gateway.url(path)).header("x-forwarded-for", HALL);
        let answer = request.json(body).send().await.unwrap();
        let (status, text) = (answer.status(), answer.text().await.unwrap());
        assert!(status.is_success(), "{text}");
        status
    };
    let votes = keys.iter().map(async |key| {
        ask(Method::POST, "/auth/link", &json!({"code": voting_gateway::proofs::proof(id.parse().unwrap(), key)})).await;
        let body = json!({"ballot": base64(&gateway.ballot(&id, key, 1, marks(&[0])).await)});
        while ask(Method::PUT, &format!("/votes/{id}"), &body).await == 202 {}
    });
    futures_util::future::join_all(votes).await;
    assert_eq!(gateway.counts(&id).0, VOTERS as u64);
    drop(open);
    gateway.stop().await;
}

pub(crate) fn base64(ballot: &voting_core::ballot::SignedBallot) -> String {
    use base64::Engine as _;
    use voting_core::Canonical as _;
    base64::engine::general_purpose::STANDARD.encode(ballot.to_canonical())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_proxy_can_begin_connections_with_the_address_of_the_caller() {
    let proxies = Proxies::at(["127.0.0.1"]).unwrap().with_proxy_protocol(true);
    let limits =
        Limits { logins_per_address: 1, connections_per_address: 2, header_timeout: Duration::from_millis(300), ..roomy().limits };
    let gateway = Gateway::with(Config { limits, proxies, ..roomy() }, |_| {}).await;
    let body = r#"{"email":"a@example.com","password":"wrong"}"#;
    let login = format!(
        "POST /auth/login HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    );
    let fail = async |caller: &str| {
        let answer = gateway.raw(format!("PROXY TCP4 {caller} 203.0.113.1 4711 443\r\n{login}").as_bytes()).await;
        answer.split(' ').nth(1).unwrap_or_default().to_owned()
    };
    assert_eq!((fail(HALL).await.as_str(), fail(HALL).await.as_str(), fail("203.0.113.9").await.as_str()), ("401", "429", "401"));
    assert_eq!(gateway.raw(login.as_bytes()).await, "", "who does not say whose connection it is gets no answer");
    assert_eq!(gateway.raw(b"PROXY TCP4 198.").await, "");
    // With the PROXY protocol, the connection limit applies per client. These connections stay open, waiting for a body.
    let open = async |caller: &str| {
        let mut stream = TcpStream::connect(gateway.address).await.unwrap();
        let request = "POST /auth/login HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n";
        stream.write_all(format!("PROXY TCP4 {caller} 203.0.113.1 4711 443\r\n{request}").as_bytes()).await.unwrap();
        let mut first = [0; 12];
        let answers = tokio::time::timeout(PATIENCE, stream.read_exact(&mut first)).await.unwrap().is_ok();
        answers.then_some(stream)
    };
    for (caller, is_proxy) in [("198.51.100.8", false), ("127.0.0.1", true)] {
        let three = [open(caller).await, open(caller).await, open(caller).await];
        assert_eq!(three.map(|stream| stream.is_some()), [true, true, is_proxy], "{caller}");
    }
    gateway.stop().await;
}
