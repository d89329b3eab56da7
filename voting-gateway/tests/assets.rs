//! Serving the web application, and the freshness of its committed build.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use flate2::read::GzDecoder;
use serde_json::json;
use sha2::{Digest as _, Sha256};
use std::io::Read as _;
use voting_gateway::mail::Post;

use crate::support::{Gateway, roomy};

/// The budget for compressed scripts before the first render.
const MAX_SCRIPT_BYTES: usize = 120_000;
/// The same for styles.
const MAX_STYLE_BYTES: usize = 12_000;

fn web() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("web")
}

fn files_below(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() { files_below(&path, found) } else { found.push(path) }
    }
}

/// Hashes the sources in the same way as web/scripts/source-hash.mjs.
#[test]
fn what_is_built_is_built_from_these_sources() {
    let mut found = Vec::new();
    for folder in ["src", "sdk/src", "public", "../locales"] {
        files_below(&web().join(folder), &mut found);
    }
    for single in [
        "index.html",
        "package.json",
        "package-lock.json",
        "vite.config.ts",
        "tsconfig.json",
        "sdk/package.json",
        "sdk/tsconfig.json",
    ] {
        found.push(web().join(single));
    }
    let named: BTreeMap<String, PathBuf> =
        found.into_iter().map(|path| (path.strip_prefix(web()).unwrap().to_str().unwrap().to_owned(), path)).collect();
    let mut all = String::new();
    for (name, path) in named {
        let hash = HEXLOWER.encode(&Sha256::digest(std::fs::read(path).unwrap()));
        writeln!(all, "{name}\n{hash}").unwrap();
    }
    let hash = HEXLOWER.encode(&Sha256::digest(all));
    let built = std::fs::read_to_string(web().join("dist/source.sha256")).unwrap();
    assert_eq!(built.trim(), hash, "web/dist is stale: run `npm ci && npm run build` in voting-gateway/web");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_application_is_served_at_its_paths_and_nowhere_else() {
    let gateway = Gateway::start().await;
    let get = |path: &str| gateway.http.get(gateway.url(path)).send();
    let index = get("/").await.unwrap();
    assert_eq!(index.headers()["cache-control"], "no-cache");
    let (etag, index) = (index.headers()["etag"].to_str().unwrap().to_owned(), index.text().await.unwrap());
    assert!(index.starts_with("<!doctype html>"), "{index}");
    for path in ["/app", "/app/elections", "/app/elections/1/vote", "/count"] {
        assert_eq!(get(path).await.unwrap().text().await.unwrap(), index, "{path}");
    }
    let unchanged = gateway.http.get(gateway.url("/app")).header("if-none-match", format!("\"x\", {etag}")).send().await.unwrap();
    assert_eq!((unchanged.status().as_u16(), unchanged.text().await.unwrap()), (304, String::new()));
    for path in ["/assets/nothing.js", "/assets/../index.html", "/assets/%2e%2e/index.html", "/application", "/source.sha256"] {
        let answer = get(path).await.unwrap();
        assert_eq!(answer.status(), 404, "{path}");
        assert_eq!(answer.headers()["content-type"], "application/problem+json", "{path}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_application_is_served_below_a_path_whether_its_proxy_passes_that_on_or_not() {
    let post = Post::new(Some("https://example.org/voting".to_owned()), None, 0);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let get = |path: &str| gateway.http.get(gateway.url(path)).send();
    let index = get("/app/elections").await.unwrap().text().await.unwrap();
    let files = references(&index, "/voting/assets/");
    assert!(files.len() > 2, "{index}");
    assert_eq!(references(&index, "/assets/").len(), files.len(), "every address has the path");
    for path in ["/", "/voting", "/voting/", "/voting/app/elections?x=1"] {
        assert_eq!(get(path).await.unwrap().text().await.unwrap(), index, "{path}");
    }
    for path in [files[0], "/voting/elections", "/voting/elections?limit=1", "/elections", "/voting/docs", "/voting/openapi.json"] {
        assert_eq!(get(path).await.unwrap().status(), 200, "{path}");
    }
    for path in ["/voting/nothing", "/votingapp", "/voting/voting/elections"] {
        assert_eq!(get(path).await.unwrap().status(), 404, "{path}");
    }
    let docs = get("/docs").await.unwrap().text().await.unwrap();
    assert!(docs.contains("href=\"style.css\"") && !docs.contains("=\"/"), "addresses there are relative");
    let login = json!({"email": "alice@example.com", "password": "alicepass"});
    let answer = gateway.http.post(gateway.url("/voting/auth/login")).json(&login).send().await.unwrap();
    let cookie = answer.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap().to_owned();
    assert!(cookie.starts_with("refresh+voting="), "other gateways of the host have another: {cookie}");
    let answer = gateway.http.post(gateway.url("/auth/refresh")).header("cookie", cookie).send().await.unwrap();
    assert_eq!(answer.status(), 200);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_page_of_a_voting_link_names_the_ballots_script_and_holds_the_readers_texts() {
    let post = Post::new(Some("https://example.org/voting".to_owned()), None, 0);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let get = |path: &str, languages: &str| gateway.http.get(gateway.url(path)).header("accept-language", languages).send();
    for (languages, language) in [("de-CH,de;q=0.9,en;q=0.8", "de"), ("xx, FR;q=0.5", "fr"), ("../index", "en"), ("*", "en")] {
        let built = std::fs::read_to_string(web().join(format!("dist/vote.{language}.html"))).unwrap();
        assert!(built.contains("/assets/ballot-") && built.contains(&format!("id=\"texts-{language}\"")));
        // It is the built file, whichever election the path names.
        for path in ["/vote/01", "/voting/vote/02"] {
            let answer = get(path, languages).await.unwrap();
            assert_eq!(answer.headers()["vary"], "accept-encoding, accept-language");
            assert_eq!(answer.text().await.unwrap(), built.replace("\"./assets/", "\"/voting/assets/"), "{languages}");
        }
    }
    for path in ["/vote", "/vote/01/nominations", "/app/elections"] {
        assert!(!get(path, "de").await.unwrap().text().await.unwrap().contains("/assets/ballot-"), "{path}");
    }
    gateway.stop().await;
}

/// Returns the quoted URLs in `text` that start with `prefix`.
fn references<'a>(text: &'a str, prefix: &str) -> Vec<&'a str> {
    text.match_indices(prefix).map(|(at, _)| text[at..].split(['"', '\'', '`', ')']).next().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_load_is_small_and_kept() {
    let gateway = Gateway::start().await;
    let index = gateway.http.get(gateway.url("/")).send().await.unwrap().text().await.unwrap();
    let mut sizes = BTreeMap::from([("js", 0), ("css", 0)]);
    for path in references(&index, "/assets/") {
        let get = |accepted: &'static str| gateway.http.get(gateway.url(path)).header("accept-encoding", accepted).send();
        let plain = get("identity").await.unwrap();
        assert_eq!(plain.status(), 200, "{path}");
        assert_eq!(plain.headers()["cache-control"], "public, max-age=31536000, immutable", "{path}");
        assert!(!plain.headers().contains_key("content-encoding"));
        let plain = plain.bytes().await.unwrap();
        let mut bytes = plain.clone();
        for (accepted, coding) in [("gzip, br;q=0", "gzip"), ("gzip, deflate, br", "br")] {
            let answer = get(accepted).await.unwrap();
            assert_eq!(answer.headers()["vary"], "accept-encoding");
            let Some(named) = answer.headers().get("content-encoding").cloned() else { continue }; // compression would not shrink it
            assert_eq!(named, coding, "{path}");
            let packed = answer.bytes().await.unwrap();
            assert!(packed.len() < bytes.len(), "{path} in {coding}");
            let mut unpacked = Vec::new();
            match coding {
                "br" => brotli::BrotliDecompress(&mut packed.as_ref(), &mut unpacked).unwrap(),
                _ => GzDecoder::new(packed.as_ref()).read_to_end(&mut unpacked).map(|_| ()).unwrap(),
            }
            assert_eq!(unpacked, plain, "{path} in {coding}");
            bytes = packed;
        }
        if let Some(size) = sizes.get_mut(path.rsplit('.').next().unwrap()) {
            *size += bytes.len();
        }
    }
    println!("first load: {sizes:?}");
    assert!((1..=MAX_SCRIPT_BYTES).contains(&sizes["js"]), "{sizes:?}");
    assert!((1..=MAX_STYLE_BYTES).contains(&sizes["css"]), "{sizes:?}");
    gateway.stop().await;
}
