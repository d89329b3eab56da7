//! Photos, statements and PDFs: what is stored, what is refused, and for how long it is kept.
//!
//! Most pictures in `photos/` were made with Pillow. Upright, their quarters are red, green, blue and white.

use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use reqwest::Method;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use voting_client::api::FileKind;
use voting_client::{Client, Error};
use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass, StoreKey};
use voting_gateway::backup::schedule::{Plan, Schedule};
use voting_gateway::backup::{Options, restore};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;

use crate::support::{Another, Gateway, answer_to, expect_status, new_election};

const COLOURS: [[u8; 3]; 4] = [[255, 0, 0], [0, 255, 0], [0, 0, 255], [255; 3]];
const GREYS: [[u8; 3]; 4] = [[76; 3], [150; 3], [29; 3], [255; 3]];

pub(crate) fn photo(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/photos/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// A file of this size that passes for a PDF. No two of its parts are the same.
pub(crate) fn pdf(bytes: usize) -> Vec<u8> {
    b"%PDF-1.4\n".iter().copied().chain((0..bytes - 16).map(|at| (at % 251) as u8)).chain(*b"\n%%EOF\n").collect()
}

fn hash_of(file: &[u8]) -> String {
    HEXLOWER.encode(&Sha256::digest(file))
}

async fn upload(gateway: &Gateway, token: &str, kind: &str, file: &[u8]) -> (u16, Value) {
    answer_to(gateway.http.post(gateway.url(&format!("/files?kind={kind}"))).bearer_auth(token).body(file.to_vec())).await
}

/// Returns the hash of what was stored.
pub(crate) async fn store_file(gateway: &Gateway, token: &str, kind: &str, file: &[u8]) -> String {
    let stored = expect_status(200, upload(gateway, token, kind, file).await);
    stored["sha256"].as_str().unwrap().to_owned()
}

async fn download(gateway: &Gateway, hash: &str) -> Result<Vec<u8>, Error> {
    gateway.client().download_file(hash.parse().unwrap()).await
}

pub(crate) async fn serves(gateway: &Another, file: &[u8]) -> bool {
    let client = Client::new(format!("http://{}", gateway.address)).unwrap();
    client.download_file(hash_of(file).parse().unwrap()).await.is_ok_and(|served| served == file)
}

fn key_of(hash: &str, path: String) -> StoreKey {
    StoreKey::new(format!("files:{}", &hash[..1]), KeyClass::Account, path).unwrap()
}

/// An election whose one contest has these further fields.
fn with_contest(mut contest: Value) -> Value {
    let mut new = new_election();
    (contest["title"], contest["method"]) = (json!("Chair"), json!("plurality"));
    contest["options"] = json!([{"name": "Ada"}, {"name": "Grace"}]);
    new.as_object_mut().unwrap().remove("candidates");
    new["contests"] = json!([contest]);
    new
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_photo_is_turned_upright_scaled_down_and_stripped() {
    let (gateway, admin) = Gateway::with_admin().await;
    let has = |file: &[u8], text: &str| file.windows(text.len()).any(|window| window == text.as_bytes());
    let private = ["Exif", "GPS-FIX", "Example Camera", "Example Comment"];
    assert!(private.iter().all(|text| has(&photo("sideways-gps.jpg"), text)));
    for (name, (width, height), quarters) in [
        ("sideways-gps.jpg", (384, 512), COLOURS),
        ("sideways.png", (48, 64), COLOURS),
        ("sideways.webp", (48, 64), COLOURS),
        ("progressive.jpg", (48, 64), COLOURS),
        ("cmyk.jpg", (48, 64), COLOURS),
        ("palette.png", (48, 64), COLOURS),
        ("transparent.png", (48, 64), COLOURS),
        ("transparent.webp", (48, 64), COLOURS),
        ("grey.jpg", (48, 64), GREYS),
        ("grey-16-bit.png", (48, 64), GREYS),
    ] {
        let (status, answer) = upload(&gateway, &admin, "photo", &photo(name)).await;
        assert_eq!((status, &answer["media_type"]), (200, &json!("image/jpeg")), "{name}: {answer}");
        let stored = download(&gateway, answer["sha256"].as_str().unwrap()).await.unwrap();
        assert!(!private.iter().any(|text| has(&stored, text)), "{name}");
        let mut decoder = JpegDecoder::new(ZCursor::new(&stored[..]));
        let pixels = decoder.decode().unwrap();
        assert_eq!(decoder.dimensions(), Some((width, height)), "{name}");
        for ((x, y), expected) in [(1, 1), (3, 1), (1, 3), (3, 3)].into_iter().zip(quarters) {
            let pixel = &pixels[(y * height / 4 * width + x * width / 4) * 3..][..3];
            assert!(
                pixel.iter().zip(expected).all(|(got, wanted)| got.abs_diff(wanted) < 20),
                "{name}: {pixel:?}, not {expected:?}"
            );
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_jpeg_with_spare_bytes_or_without_its_end_marker_gives_the_same_photo() {
    let (gateway, admin) = Gateway::with_admin().await;
    let whole = photo("grey.jpg");
    let (before, after) = whole.split_at(whole.windows(2).position(|marker| marker == [0xff, 0xdb]).unwrap());
    let padded = [before, &[0; 4][..], after].concat();
    let expected = store_file(&gateway, &admin, "photo", &whole).await;
    for sloppy in [&padded[..], &whole[..whole.len() - 2]] {
        assert_eq!(store_file(&gateway, &admin, "photo", sloppy).await, expected);
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_that_is_not_what_it_claims_is_refused_with_advice() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (jpeg, png, webp) = (photo("sideways-gps.jpg"), photo("palette.png"), photo("sideways.webp"));
    let mut jpeg_bomb = jpeg.clone();
    let frame = jpeg.windows(4).position(|window| window == [0xff, 0xc0, 0, 17]).unwrap();
    jpeg_bomb[frame + 5..frame + 9].fill(0xf0);
    let cases: [(&str, &[u8], &str, &str); 17] = [
        ("photo", &photo("all-transparent.png"), "blank_picture", "nothing to see"),
        ("photo", &photo("bomb.png"), "too_many_pixels", "8000 by 8000 pixels: scale it down to 16 megapixels"),
        ("photo", &jpeg_bomb, "too_many_pixels", "50 megapixels"),
        ("photo", b"\0\0\0\x18ftypheic\0\0\0\0mif1heic", "unsupported_file", "HEIC"),
        ("photo", b"<svg xmlns='http://www.w3.org/2000/svg'><script>1</script></svg>", "unsupported_file", "export it as a PNG"),
        ("photo", b"", "unsupported_file", "export it as a JPEG"),
        ("photo", &jpeg[..jpeg.len() * 2 / 3], "damaged_file", "incomplete"),
        ("photo", &png[..png.len() - 20], "damaged_file", "incomplete"),
        ("photo", &webp[..24], "damaged_file", "incomplete"),
        ("pdf", b"<html><script>1</script>%PDF-1.4 %%EOF", "unsupported_file", "export it as a PDF"),
        ("pdf", &pdf(9_000)[..8_000], "damaged_file", "incomplete"),
        ("pdf", &pdf(10_000_001), "body_too_large", "at most 10000000"),
        ("statement", b"Gr\xfc\xdfe", "unsupported_file", "UTF-8"),
        ("statement", b"H\0i\0", "unsupported_file", "UTF-8"),
        ("statement", b"%PDF-1.4\n%%EOF", "unsupported_file", "plain text"),
        ("statement", b" \r\n", "unsupported_file", "empty"),
        ("statement", &[b'a'; 20_001], "body_too_large", "at most 20000"),
    ];
    for (kind, file, code, advice) in cases {
        let (_, problem) = upload(&gateway, &admin, kind, file).await;
        assert!(problem["code"] == code && problem["detail"].as_str().unwrap().contains(advice), "{code}, {advice}: {problem}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_comes_back_whole_and_never_as_a_page() {
    let (gateway, admin) = Gateway::with_admin().await;
    let client = gateway.client().with_token(&admin);
    let file = pdf(2_500_000);
    let stored = client.upload_file(FileKind::Pdf, file.clone()).await.unwrap();
    assert_eq!((&stored.sha256, stored.bytes), (&hash_of(&file), 2_500_000));
    assert!(download(&gateway, &stored.sha256).await.unwrap() == file);

    let typed = "\u{feff}<script>1</script>\r\n\r\nZoe\u{308}\t\u{202e}votes. \r\n";
    let statement = store_file(&gateway, &admin, "statement", typed.as_bytes()).await;
    let response = gateway.send(Method::GET, &format!("/files/{statement}"), None, None).await;
    for (name, value) in [
        ("content-type", "text/plain; charset=utf-8"),
        ("content-disposition", "attachment"),
        ("content-security-policy", "sandbox"),
        ("x-content-type-options", "nosniff"),
        ("cache-control", "immutable"),
    ] {
        assert!(response.headers()[name].to_str().unwrap().contains(value), "{name}");
    }
    assert_eq!(response.text().await.unwrap(), "<script>1</script>\n\nZo\u{eb} votes.");
    let missing = gateway.send(Method::GET, &format!("/files/{}", hash_of(b"")), None, None).await;
    assert_eq!((missing.status().as_u16(), missing.headers()["cache-control"].to_str().unwrap()), (404, "no-store"));

    let part = key_of(&stored.sha256, format!("part:{}:001", stored.sha256));
    gateway.state.backend().store.put(part, vec![0; 256 * 1024], Condition::Any, None).await.unwrap();
    assert!(matches!(download(&gateway, &stored.sha256).await, Err(Error::Malformed { .. })), "the client checks the hash");
    assert_eq!(client.upload_file(FileKind::Pdf, file).await.unwrap(), stored);
    assert!(download(&gateway, &stored.sha256).await.is_ok(), "uploading it again repairs it");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_names_only_stored_files_of_the_right_kind() {
    let (gateway, admin) = Gateway::with_admin().await;
    let document = store_file(&gateway, &admin, "pdf", &pdf(100)).await;
    let picture = store_file(&gateway, &admin, "photo", &photo("grey.jpg")).await;
    let attached = |hash: &str, bytes: u32| json!({"attachments": [{"name": "Minutes", "sha256": hash, "bytes": bytes}]});
    let presented = |kind: &str, hash: &str| json!({"presentations": [{"option": 1, kind: hash}]});
    let id = gateway.draft(&admin, |new| *new = with_contest(presented("photo", &picture))).await;
    gateway.draft(&admin, |new| *new = with_contest(attached(&document, 100))).await;
    for (contest, field) in [
        (attached(&hash_of(b""), 0), "contests[0].attachments[0]"),
        (attached(&document, 99), "contests[0].attachments[0]"),
        (presented("photo", &document), "contests[0].presentations[0].photo"),
        (presented("statement", &picture), "contests[0].presentations[0].statement"),
    ] {
        for (method, path) in [(Method::POST, "/elections".to_owned()), (Method::PUT, format!("/elections/{id}"))] {
            let (status, problem) = gateway.ask(method, &path, Some(&admin), Some(with_contest(contest.clone()))).await;
            assert_eq!((status, &problem["field"]), (422, &json!(field)), "{problem}");
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unused_files_go_after_a_week_and_the_total_is_bounded() {
    let (gateway, clock) = Gateway::at_time("2026-05-01T08:00:00Z").await;
    let admin = gateway.login("admin").await;
    let attach = async |bytes: usize| {
        let hash = store_file(&gateway, &admin, "pdf", &pdf(bytes)).await;
        with_contest(json!({"attachments": [{"name": "Minutes", "sha256": hash, "bytes": bytes}]}))
    };
    let (_unused, drafted, published, deleted) = (attach(100).await, attach(101).await, attach(102).await, attach(103).await);
    gateway.draft(&admin, |new| *new = drafted).await;
    gateway.announce(&admin, |new| *new = published).await;
    let id = gateway.draft(&admin, |new| *new = deleted).await;
    assert_eq!(gateway.send(Method::DELETE, &format!("/elections/{id}"), Some(&admin), None).await.status(), 204);
    // A meeting that is over keeps the paper that its topic has now, but not the one that it had before.
    let step = async |method: Method, path: String, body: Value| {
        let answer = gateway.ok(method, &path, &admin, body).await;
        answer["id"].as_str().unwrap_or_default().to_owned()
    };
    let topic = async |bytes: usize| json!({"title": "Report", "attachments": attach(bytes).await["contests"][0]["attachments"]});
    let meeting = step(Method::POST, "/meetings".to_owned(), json!({"title": "Spring", "secrecy": "open"})).await;
    let item = step(Method::POST, format!("/meetings/{meeting}/topics"), topic(104).await).await;
    step(Method::PUT, format!("/meetings/{meeting}/topics/{item}"), topic(105).await).await;
    step(Method::POST, format!("/elections/{meeting}/voters"), json!({"voters": [{"email": "alice@example.com"}]})).await;
    for route in ["open", "close"] {
        step(Method::POST, format!("/meetings/{meeting}/{route}"), json!({})).await;
    }
    let kept_after = async |days: u64| {
        clock.advance(Duration::from_hours(24 * days));
        store_file(&gateway, &gateway.login("admin").await, "statement", b"Vote for me.").await;
        let mut kept = Vec::new();
        for bytes in 100..106 {
            kept.push(download(&gateway, &hash_of(&pdf(bytes))).await.is_ok());
        }
        kept
    };
    assert_eq!(kept_after(6).await, [true; 6]);
    assert_eq!(kept_after(2).await, [false, true, true, false, false, true]);
    let (store, hash) = (&gateway.state.backend().store, hash_of(&pdf(100)));
    assert_eq!(store.get(&key_of(&hash, format!("part:{hash}:000"))).await.unwrap(), None);

    // The record of a file that is never deleted, because the ledger does not show what its election names.
    let (admin, elections) = (gateway.login("admin").await, ["01".repeat(16)]);
    let large = json!({"kind": "pdf", "bytes": 999_000_000, "is_complete": true, "uploaded_at": "2020-01-01T00:00:00Z", "elections": elections});
    store.put(key_of(&hash, format!("file:{hash}")), large.to_string().into(), Condition::Absent, None).await.unwrap();
    assert_eq!(upload(&gateway, &admin, "pdf", &pdf(900_000)).await.1["code"], "files_full");
    for _ in 0..2 {
        store_file(&gateway, &admin, "pdf", &pdf(750_000)).await;
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_restores_files() {
    let gateway = Gateway::start().await;
    let (admin, file, folder) = (gateway.login("admin").await, pdf(2_500_000), tempfile::tempdir().unwrap());
    store_file(&gateway, &admin, "pdf", &file).await;
    let plan = Plan { folder: folder.path().to_owned(), every: Duration::from_hours(1), keep: 1 };
    Schedule::new(plan).run_if_due(&gateway.state).await.unwrap().unwrap();
    let backup = std::fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();

    let store = Arc::new(MemoryStore::new(Arc::clone(gateway.network.clock())));
    let other = gateway.another(|backend| backend.store = Arc::clone(&store) as _).await;
    assert!(!serves(&other, &file).await);
    restore(&*store, &backup, gateway.network.identity().genesis.digest(), Options::default()).await.unwrap();
    assert!(serves(&other, &file).await);
    other.stop().await;
    gateway.stop().await;
}
