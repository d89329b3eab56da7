//! The handlers outside the JSON API: the web application, the boards, a partner's requests, the API reference, health and metrics.

#[cfg_attr(not(feature = "web"), path = "../absent/assets.rs")]
pub(crate) mod assets;
pub(crate) mod board;
pub(crate) mod docs;
pub(crate) mod health;
mod outline;
pub(crate) mod pairing;
mod reference;

use poem::Response;

/// Returns a response that caches must revalidate.
fn uncached(content_type: &'static str, body: impl Into<poem::Body>) -> Response {
    Response::builder().content_type(content_type).header("cache-control", "no-cache").body(body)
}
