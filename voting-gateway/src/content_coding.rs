//! Which kinds of compression a client accepts.

use poem::http::HeaderMap;
use poem::http::header::ACCEPT_ENCODING;

/// Whether a request's `Accept-Encoding` allows the coding `name`.
pub(crate) fn accepts(headers: &HeaderMap, name: &str) -> bool {
    let accepted = headers.get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok()).unwrap_or_default();
    accepted.split(',').any(|coding| {
        let mut parts = coding.split(';').map(str::trim);
        let is_zero = |weight: &str| weight.split_once('=').is_some_and(|(_, value)| value.parse() == Ok(0.0));
        parts.next().is_some_and(|named| named.eq_ignore_ascii_case(name)) && !parts.any(is_zero)
    })
}
