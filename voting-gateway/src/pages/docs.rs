//! Serves the API reference and the OpenAPI description.

use poem::web::Data;
use poem::{Response, handler};

use super::{reference, uncached};

const STYLE: &str = include_str!("style.css");

/// The API reference as HTML and as JSON, rendered once.
#[derive(Clone)]
pub(crate) struct Reference {
    page: String,
    spec: String,
}

impl Reference {
    pub(crate) fn new(spec: &str) -> Self {
        Self { page: reference::page(spec), spec: spec.to_owned() }
    }
}

#[handler]
pub(crate) fn page(reference: Data<&Reference>) -> Response {
    uncached("text/html; charset=utf-8", reference.page.clone())
}

#[handler]
pub(crate) fn openapi(reference: Data<&Reference>) -> Response {
    uncached("application/json", reference.spec.clone())
}

#[handler]
pub(crate) fn style() -> Response {
    uncached("text/css; charset=utf-8", STYLE)
}
