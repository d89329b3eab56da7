//! The habits of providers, played by a server on loopback.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

use super::*;

const CHECKSUM: &str = "x-amz-checksum-sha256:";
const STORED: (u16, &str) = (200, "");

/// Returns a bucket whose provider answers each request by its head, and those heads. The endpoint ends in `path`.
async fn bucket(path: &str, answer: fn(&str) -> (u16, &'static str)) -> (Bucket, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut settings = CopySettings::to("s3://club/voting");
    settings.endpoint = Some(format!("http://{}{path}", listener.local_addr().unwrap()));
    settings.access_key_id = Some("key".to_owned());
    let heads = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&heads);
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            // The objects of these tests are empty, so a request ends with its head.
            let mut head = String::new();
            while !head.ends_with("\r\n\r\n") {
                head.push(char::from(stream.read_u8().await.unwrap()));
            }
            let (status, body) = answer(&head);
            seen.lock().push(head);
            let length = body.len();
            let response =
                format!("HTTP/1.1 {status} X\r\netag: \"1\"\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n{body}");
            stream.write_all(response.as_bytes()).await.unwrap();
        }
    });
    (Bucket::new(&settings, Some("secret"), settings.bucket().unwrap(), "own").unwrap(), heads)
}

#[tokio::test]
async fn a_bucket_with_object_lock_gets_checksums_from_its_first_refusal_on() {
    const REFUSAL: &str = "<Error><Code>InvalidRequest</Code><Message>Content-MD5 OR x-amz-checksum- HTTP header is required \
        for Put Object requests with Object Lock parameters</Message></Error>";
    let (locked, heads) = bucket("", |head| if head.contains(CHECKSUM) { STORED } else { (400, REFUSAL) }).await;
    for name in ["a", "b"] {
        locked.put(name, Vec::new()).await.unwrap();
    }
    assert_eq!(heads.lock().iter().map(|head| head.contains(CHECKSUM)).collect::<Vec<_>>(), [false, true, true]);
}

#[tokio::test]
async fn an_endpoint_may_end_in_the_name_of_its_bucket() {
    for (path, expected) in [("", "/club"), ("/club", "/club"), ("/club/", "/club"), ("/storage", "/storage/club")] {
        let (place, heads) = bucket(path, |_| STORED).await;
        place.put("a", Vec::new()).await.unwrap();
        let head = heads.lock().remove(0);
        assert!(head.starts_with(&format!("PUT {expected}/voting/own/a ")), "{head}");
    }
}

#[tokio::test]
async fn a_wrong_region_is_named_as_the_cause() {
    let (elsewhere, _) = bucket("", |_| (301, "")).await;
    let PlaceError { reason, .. } = elsewhere.put("a", Vec::new()).await.unwrap_err();
    assert!(reason.starts_with("the bucket is in another region"), "{reason}");
    let hosts = ["s3.eu-central-1.amazonaws.com", "s3.amazonaws.com", "s3.example.org"];
    assert_eq!(hosts.map(amazon_region), [Some("eu-central-1"), None, None]);
}
