//! Serves the API reference and the OpenAPI description.

use std::sync::{Arc, LazyLock, OnceLock};

use poem::web::Data;
use poem::{Response, handler};
use serde_json::Value;

use super::{reference, uncached};

const STYLE: &str = include_str!("style.css");

/// The API reference as HTML and as JSON. Most servers are never asked for either, so each is rendered at the first request.
pub(crate) struct Reference {
    spec: &'static LazyLock<Value>,
    html: OnceLock<String>,
    json: OnceLock<String>,
}

impl Reference {
    pub(crate) fn new(spec: &'static LazyLock<Value>) -> Self {
        Self { spec, html: OnceLock::new(), json: OnceLock::new() }
    }

    fn html(&self) -> &str {
        self.html.get_or_init(|| reference::page(self.spec))
    }

    pub(crate) fn json(&self) -> &str {
        self.json.get_or_init(|| format!("{:#}\n", **self.spec))
    }
}

#[handler]
pub(crate) fn page(reference: Data<&Arc<Reference>>) -> Response {
    uncached("text/html; charset=utf-8", reference.html().to_owned())
}

#[handler]
pub(crate) fn openapi(reference: Data<&Arc<Reference>>) -> Response {
    uncached("application/json", reference.json().to_owned())
}

#[handler]
pub(crate) fn style() -> Response {
    uncached("text/css; charset=utf-8", STYLE)
}
