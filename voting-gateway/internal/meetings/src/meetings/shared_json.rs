//! A JSON object that is written once for a whole hall, and compressed at most once.

use std::sync::{Arc, OnceLock};

use bytes::Bytes;

use super::gzip::Deflated;

/// Its clones share their bytes. It must hold nothing that is one caller's own, because compression lets the length of a response
/// tell of its contents.
#[derive(Clone)]
pub struct SharedJson {
    text: Bytes,
    deflated: Arc<OnceLock<Deflated>>,
}

impl SharedJson {
    pub fn new(object: String) -> Self {
        Self { text: object.into(), deflated: Arc::default() }
    }

    pub fn whole(&self) -> Bytes {
        self.text.clone()
    }

    /// Returns it without its closing brace, so that a response can add fields.
    pub fn unclosed(&self) -> Bytes {
        self.text.slice(..self.text.len().saturating_sub(1))
    }

    /// Like [`Self::unclosed`], but compressed.
    pub fn unclosed_deflated(&self) -> &Deflated {
        self.deflated.get_or_init(|| Deflated::new(&self.unclosed()))
    }
}
