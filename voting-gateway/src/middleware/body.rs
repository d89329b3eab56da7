//! Reads a request body within its size and time limits, and checks its content type.

use bytes::Bytes;
use poem::error::ReadBodyError;
use poem::http::header::{CONTENT_ENCODING, CONTENT_LENGTH, CONTENT_TYPE};
use poem::http::{HeaderName, HeaderValue, Method};
use poem::{Body, Request};
use voting_api::codes::Code;
use voting_api::{FileKind, LIST_UPLOAD_TYPE};
use voting_gateway_base::limits::{Limits, VOTER_LIST_BYTES};
use voting_gateway_base::problem::Problem;
use voting_gateway_partner::wire;

use super::strict_json;

/// Passes a voter list's original `Content-Type`, including its parameters, to the handler.
pub(crate) const ORIGINAL_CONTENT_TYPE: HeaderName = HeaderName::from_static("x-said-content-type");

/// The paths that take pictures, statements and PDFs.
const FILE_PATHS: [&str; 2] = ["/files", "/organisation/logo"];

/// The content types accepted for a voter list. The parser detects the actual format from the bytes.
const VOTER_LIST_TYPES: [&str; 7] = [
    "text/csv",
    "text/tab-separated-values",
    "text/plain",
    "application/octet-stream",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "application/vnd.ms-excel",
    "application/vnd.oasis.opendocument.spreadsheet",
];

/// Reads the body within its limits, and validates it against its content type. The request keeps a copy.
pub(crate) async fn read(request: &mut Request, limits: Limits) -> Result<Bytes, Problem> {
    if request.headers().contains_key(CONTENT_ENCODING) {
        return Err(Problem::new(Code::UnsupportedMediaType, "send the body as it is: no Content-Encoding is accepted"));
    }
    let content_type = request.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let kind = content_type.map(|value| value.split(';').next().unwrap_or_default().trim().to_ascii_lowercase());
    let is_upload = kind.as_deref() == Some(LIST_UPLOAD_TYPE) && accepts_voter_list(request.uri().path());
    let max = max_body(request.uri().path(), limits);
    // Base64 adds a third to a file, and the choices need room too.
    let max = if is_upload { max.saturating_add(max / 2) } else { max };
    let claimed = request.headers().get(CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
    if claimed.is_some_and(|bytes| bytes > max as u64) {
        return Err(Problem::too_large(max));
    }
    let body = request.take_body().into_bytes_limit(max);
    let mut bytes = match tokio::time::timeout(limits.body_timeout, body).await {
        Ok(Ok(bytes)) => bytes,
        Ok(Err(ReadBodyError::PayloadTooLarge)) => return Err(Problem::too_large(max)),
        Ok(Err(_)) => return Err(Code::IncompleteBody.into()),
        Err(_) => {
            return Err(Problem::new(Code::SlowBody, format!("the body was not complete after {:?}", limits.body_timeout)));
        }
    };
    match kind.as_deref() {
        // A file is recognised by its bytes.
        _ if accepts_file(request.uri().path()) => {
            request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
        }
        // Treat an empty body as an empty object.
        None | Some("application/json") if bytes.is_empty() && request.method() == Method::POST => {
            request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
            bytes = Bytes::from_static(b"{}");
        }
        _ if bytes.is_empty() => {}
        Some("application/json") => {
            strict_json::check(&bytes).map_err(|detail| Problem::new(Code::InvalidJson, detail))?;
        }
        _ if is_upload => {
            strict_json::check(&bytes).map_err(|detail| Problem::new(Code::InvalidJson, detail))?;
            request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(LIST_UPLOAD_TYPE));
        }
        Some(kind) if accepts_voter_list(request.uri().path()) && VOTER_LIST_TYPES.contains(&kind) => {
            // The framework needs the content type without parameters.
            let original =
                request.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_str(kind).unwrap_or(HeaderValue::from_static("")));
            request.headers_mut().remove(ORIGINAL_CONTENT_TYPE);
            original.and_then(|original| request.headers_mut().insert(ORIGINAL_CONTENT_TYPE, original));
        }
        // Any site can make a browser post a form, so only the route that needs one accepts it.
        Some("application/x-www-form-urlencoded") if is_back_channel(request.uri().path()) => {}
        Some("text/csv") => {
            std::str::from_utf8(&bytes).map_err(|error| Problem::new(Code::InvalidText, format!("not UTF-8: {error}")))?;
        }
        _ => {
            return Err(Problem::new(
                Code::UnsupportedMediaType,
                "send application/json; a list of voters may be a file, such as text/csv",
            ));
        }
    }
    request.set_body(Body::from(bytes.clone()));
    Ok(bytes)
}

/// Whether this path accepts a picture, a statement or a PDF.
fn accepts_file(path: &str) -> bool {
    let is_about_nominee = path.starts_with("/elections/") && path.split('/').nth(3) == Some("nominations");
    FILE_PATHS.contains(&path) || (is_about_nominee && path.ends_with("/photo"))
}

/// Whether this path accepts a voter list.
fn accepts_voter_list(path: &str) -> bool {
    let path = path.strip_suffix("/preview").unwrap_or(path);
    let endings = ["/voters", "/late-voters", "/roll/remove", "/roll/repairs"];
    path == "/members" || (path.starts_with("/elections/") && endings.iter().any(|ending| path.ends_with(ending)))
}

/// Whether providers send logout tokens to this path.
fn is_back_channel(path: &str) -> bool {
    path.starts_with("/auth/providers/") && path.ends_with("/logout")
}

fn max_body(path: &str, limits: Limits) -> usize {
    if accepts_voter_list(path) {
        limits.list_body_bytes.max(VOTER_LIST_BYTES)
    } else if accepts_file(path) {
        FileKind::Photo.max_bytes()
    } else if path == wire::WATCH || path == wire::FOLLOW {
        wire::MAX_REQUEST_BYTES
    } else if path.starts_with("/votes/") {
        limits.ballot_body_bytes
    } else if ["/elections", "/meetings", "/polls", "/rules"].iter().any(|start| path.starts_with(start)) || path == "/bounces" {
        limits.list_body_bytes
    } else {
        limits.body_bytes
    }
}
