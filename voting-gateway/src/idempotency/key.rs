//! The header `Idempotency-Key`, and what a handler may learn about earlier attempts.

use poem::http::{HeaderMap, HeaderValue};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

/// Maximum length of a key.
pub(crate) const MAX_KEY_BYTES: usize = 255;
const HEADER: &str = "idempotency-key";
/// Set by the middleware. A caller who sends it only makes the handler more cautious.
const RESUMED_HEADER: &str = "x-resumed";

/// A valid key.
pub(crate) struct Key(Vec<u8>);

impl Key {
    /// Whether a request has a key, valid or not.
    pub(crate) fn is_in(headers: &HeaderMap) -> bool {
        headers.contains_key(HEADER)
    }

    /// Returns a request's key, if it has one.
    pub(crate) fn of(headers: &HeaderMap) -> Result<Option<Self>, Problem> {
        let Some(key) = headers.get(HEADER).map(HeaderValue::as_bytes) else { return Ok(None) };
        if key.is_empty() || key.len() > MAX_KEY_BYTES || !key.iter().all(u8::is_ascii_graphic) {
            let detail = format!("Idempotency-Key must have 1 to {MAX_KEY_BYTES} visible ASCII characters");
            return Err(Problem::new(Code::InvalidRequest, detail));
        }
        Ok(Some(Self(key.to_vec())))
    }

    /// Returns the key for starting afresh, after what this one made was deleted. No caller can send it, because it has a space.
    pub(crate) fn successor(mut self) -> Self {
        self.0.push(b' ');
        self
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

/// Tells the handler that an earlier attempt at this request may have taken effect.
pub(crate) fn mark_resumed(headers: &mut HeaderMap) {
    headers.insert(RESUMED_HEADER, HeaderValue::from_static("true"));
}

/// Whether an earlier attempt at this request may have taken effect.
pub(crate) fn is_resumed(headers: &HeaderMap) -> bool {
    headers.contains_key(RESUMED_HEADER)
}
