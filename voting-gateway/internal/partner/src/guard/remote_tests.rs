use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpListener;
use voting_core::testing::TestChain;

use super::*;

/// A response's status with any further headers, and its body.
type Reply = (String, Vec<u8>);

/// Serves `genesis` on loopback, and passes the signature header of any other request to `reply`. Returns the address.
async fn serve(genesis: &Genesis, reply: impl Fn(&str) -> Reply + Send + 'static) -> String {
    let (listener, genesis) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), genesis.to_canonical());
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((socket, _)) = listener.accept().await {
            let (mut socket, mut head) = (BufReader::new(socket), String::new());
            while socket.read_line(&mut head).await.unwrap() > "\r\n".len() {}
            let value = |name: &str| head.lines().find_map(|it| it.strip_prefix(name)?.strip_prefix(": ")).map(str::to_owned);
            let (signature, length) = (value(SIGNATURE_HEADER), value("content-length"));
            let mut request = vec![0; length.map_or(0, |length| length.parse().unwrap())];
            socket.read_exact(&mut request).await.unwrap();
            let (status, body) = signature.map_or_else(|| ("200 OK".to_owned(), genesis.clone()), |signature| reply(&signature));
            let head = format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n", body.len());
            let _ = socket.write_all(&[head.into_bytes(), body].concat()).await; // the client may have had enough
        }
    });
    url
}

async fn ask(url: &str, home: &Genesis, allows_private: bool) -> Result<u8, String> {
    let remote = Remote::new(url, home.clone(), SigningKey::from_seed([9; 32]), allows_private);
    remote.ask(wire::WATCH, &0_u8).await.map_err(|error| error.to_string())
}

fn signed(key: &SigningKey, header: &str) -> Reply {
    (format!("200 OK\r\n{SIGNATURE_HEADER}: {}", key.sign(&wire::answer_digest(header, b"7").0)), b"7".to_vec())
}

#[tokio::test]
async fn only_homes_own_answer_to_this_request_is_believed() {
    let chain = TestChain::new(1);
    let (home, [officer, earlier]) = (&chain.genesis, [chain.officer.clone(), chain.officer.clone()]);
    let honest = serve(home, move |header| signed(&officer, header)).await;
    assert_eq!(ask(&honest, home, true).await, Ok(7));
    assert!(ask(&honest, home, false).await.unwrap_err().contains("private_partners"));

    let repeating = serve(home, move |_| signed(&earlier, "an earlier request")).await;
    assert_eq!(ask(&repeating, home, true).await, Err(RemoteError::Unsigned.to_string()));
    let redirecting = serve(home, move |_| (format!("307 Temporary Redirect\r\nlocation: {honest}"), Vec::new())).await;
    assert!(ask(&redirecting, home, true).await.unwrap_err().contains("redirects"));
    let endless = serve(home, |_| ("200 OK".to_owned(), vec![b' '; SMALL.bytes + 1])).await;
    assert!(ask(&endless, home, true).await.unwrap_err().contains("too large"));
}

#[tokio::test]
async fn a_forgotten_pairing_is_told_from_another_server() {
    let home = TestChain::new(1).genesis;
    let other = Genesis { network: "another".to_owned(), ..home.clone() };
    let unknown = |_: &str| ("404 Not Found".to_owned(), br#"{"code": "unknown_pairing"}"#.to_vec());
    assert_eq!(ask(&serve(&home, unknown).await, &home, true).await, Err(RemoteError::UnknownPairing.to_string()));
    assert_eq!(ask(&serve(&other, unknown).await, &home, true).await, Err(RemoteError::OtherServer.to_string()));
}

#[tokio::test]
async fn a_name_is_checked_for_each_connection() {
    let names = CheckedNames(Rule { is_https: true, allows_private: false, setting: "private_partners" });
    let refusal = names.resolve("localhost".parse::<Name>().ok().unwrap()).await.err().unwrap();
    assert!(refusal.to_string().contains("private_partners"));
}
