//! One embedded file, with compression and conditional requests.

use std::io::{self, Write as _};
use std::sync::OnceLock;

use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;
use hyper::body::Bytes;
use poem::Response;
use poem::http::header::{CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE, ETAG, IF_NONE_MATCH, VARY};
use poem::http::{HeaderMap, StatusCode};
use sha2::{Digest as _, Sha256};

use crate::content_coding::accepts;

/// On a scale of 0 to 11. Level 11 takes three times as long to save 2%. The first request waits for the compression, which takes
/// seconds in a debug build.
const BROTLI_QUALITY: i32 = if cfg!(debug_assertions) { 5 } else { 10 };

/// The supported content codings, best compression first.
#[derive(Clone, Copy)]
enum Coding {
    Brotli,
    Gzip,
}

impl Coding {
    const ALL: [Self; 2] = [Self::Brotli, Self::Gzip];

    const fn name(self) -> &'static str {
        match self {
            Self::Brotli => "br",
            Self::Gzip => "gzip",
        }
    }

    fn compress(self, mut bytes: &[u8]) -> io::Result<Vec<u8>> {
        match self {
            Self::Brotli => {
                let mut compressed = Vec::new();
                let params = BrotliEncoderParams { quality: BROTLI_QUALITY, size_hint: bytes.len(), ..Default::default() };
                brotli::BrotliCompress(&mut bytes, &mut compressed, &params)?;
                Ok(compressed)
            }
            Self::Gzip => {
                let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
                encoder.write_all(bytes)?;
                encoder.finish()
            }
        }
    }
}

pub(super) struct Asset {
    bytes: Bytes,
    /// Compressed on first use, per coding. `None` if compression does not shrink the file.
    compressed: [OnceLock<Option<Bytes>>; Coding::ALL.len()],
    content_type: &'static str,
    etag: String,
}

impl Asset {
    pub(super) fn new(path: &str, bytes: Vec<u8>) -> Self {
        let etag = format!("\"{}\"", data_encoding::HEXLOWER.encode(&Sha256::digest(&bytes)[..16]));
        Self { bytes: bytes.into(), compressed: Default::default(), content_type: content_type(path), etag }
    }

    /// Responds with the file, or with 304 if the client's copy is current.
    pub(super) fn response(&self, cache: &'static str, headers: &HeaderMap) -> Response {
        let known = headers.get(IF_NONE_MATCH).and_then(|value| value.to_str().ok()).unwrap_or_default();
        // The ETag is weak because all codings share it (RFC 9110, 8.8.1).
        let response = Response::builder()
            .header(CACHE_CONTROL, cache)
            .header(ETAG, format!("W/{}", self.etag))
            .header(VARY, "accept-encoding");
        if known.split(',').any(|tag| tag.trim().trim_start_matches("W/") == self.etag) {
            return response.status(StatusCode::NOT_MODIFIED).finish();
        }
        let response = response.header(CONTENT_TYPE, self.content_type);
        let compressed = Coding::ALL.into_iter().filter(|coding| accepts(headers, coding.name()));
        match compressed.filter_map(|coding| Some((coding, self.compressed(coding)?))).next() {
            Some((coding, compressed)) => response.header(CONTENT_ENCODING, coding.name()).body(compressed.clone()),
            None => response.body(self.bytes.clone()),
        }
    }

    fn compressed(&self, coding: Coding) -> Option<&Bytes> {
        let compress =
            || coding.compress(&self.bytes).ok().filter(|compressed| compressed.len() < self.bytes.len()).map(Bytes::from);
        if is_compressed(self.content_type) { None } else { self.compressed[coding as usize].get_or_init(compress).as_ref() }
    }
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("woff2") => "font/woff2",
        Some("wasm") => "application/wasm",
        Some("json" | "webmanifest") => "application/json",
        _ => "application/octet-stream",
    }
}

fn is_compressed(content_type: &str) -> bool {
    matches!(content_type, "image/png" | "font/woff2")
}
