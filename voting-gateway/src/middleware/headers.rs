//! The security, caching and CORS headers of responses.

use poem::Response;
use poem::http::header::{
    ACCESS_CONTROL_ALLOW_CREDENTIALS, ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, ORIGIN, STRICT_TRANSPORT_SECURITY, VARY,
    WWW_AUTHENTICATE,
};
use poem::http::{HeaderMap, HeaderName, HeaderValue, StatusCode};

use crate::config::Config;
use crate::sites::Sites;

/// Headers of every response. They forbid framing, content sniffing and loading from other origins.
static SECURITY_HEADERS: [(HeaderName, HeaderValue); 5] = [
    header(
        "content-security-policy",
        "default-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'",
    ),
    header("x-content-type-options", "nosniff"),
    header("referrer-policy", "no-referrer"),
    header("cross-origin-opener-policy", "same-origin"),
    header("cross-origin-resource-policy", "same-origin"),
];

/// Additional headers for allowed origins.
const CORS_HEADERS: [(&str, &str); 4] = [
    ("access-control-allow-headers", "authorization, content-type, idempotency-key, if-match, prefer, x-device, x-election-pass"),
    ("access-control-allow-methods", "GET, POST, PUT, DELETE"),
    ("access-control-expose-headers", "idempotent-replayed, location, retry-after, x-next, x-request-id"),
    ("access-control-max-age", "600"),
];

const fn header(name: &'static str, value: &'static str) -> (HeaderName, HeaderValue) {
    (HeaderName::from_static(name), HeaderValue::from_static(value))
}

/// Returns the request's origin if the configuration allows it to call the API.
pub(crate) fn allowed_origin(headers: &HeaderMap, config: &Config) -> Option<HeaderValue> {
    let origin = headers.get(ORIGIN)?;
    config.allowed_origins.iter().any(|allowed| allowed.as_bytes() == origin.as_bytes()).then(|| origin.clone())
}

/// Adds the common headers, unless the handler has set them. `origin` is the result of [`allowed_origin`].
pub(super) fn add_common(
    response: &mut Response,
    config: &Config,
    sites: Option<&Sites>,
    request_id: &str,
    origin: Option<HeaderValue>,
) {
    let status = response.status();
    let headers = response.headers_mut();
    headers.reserve(SECURITY_HEADERS.len() + 3);
    let mut add = |name: HeaderName, value: HeaderValue| {
        headers.entry(name).or_insert(value);
    };
    for (name, value) in &SECURITY_HEADERS {
        add(name.clone(), value.clone());
    }
    add(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    if let Ok(id) = HeaderValue::from_str(request_id) {
        add(HeaderName::from_static("x-request-id"), id);
    }
    if config.secure_cookies {
        add(STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000"));
    }
    if status == StatusCode::UNAUTHORIZED {
        add(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    if let Some(origin) = origin {
        for (name, value) in CORS_HEADERS {
            add(HeaderName::from_static(name), HeaderValue::from_static(value));
        }
        if !sites.is_some_and(|sites| sites.without_cookies.iter().any(|listed| listed.as_bytes() == origin.as_bytes())) {
            add(ACCESS_CONTROL_ALLOW_CREDENTIALS, HeaderValue::from_static("true"));
        }
        add(ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    }
    if !config.allowed_origins.is_empty() {
        headers.append(VARY, HeaderValue::from_static("origin"));
    }
}
