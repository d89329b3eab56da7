//! The HTTP router: the JSON API, the pages beside it, and the middleware around both.
//!
//! An API route is declared on its handler in [`api`]. All other routes are in [`page_routes`].

use std::sync::Arc;

use poem::endpoint::BoxEndpoint;
use poem::{Endpoint as _, EndpointExt as _, Request, Route, get, post};
use poem_openapi::OpenApiService;

use crate::api::{self, spec};
use crate::live;
use crate::middleware::pipeline::Pipeline;
use crate::middleware::prefix::Prefix;
use crate::middleware::schemas::Schemas;
use crate::pages::{assets, board, docs, health};
use crate::state::GatewayState;

/// The introduction of the API reference.
const DESCRIPTION: &str =
    "Verifiable elections that need no trusted server. Errors are application/problem+json with a stable code.";

/// The exact paths of the pages. See also [`PAGE_PREFIXES`].
const PAGE_PATHS: [&str; 12] =
    ["/", "/app", "/vote", "/count", "/ws", "/style.css", "/docs", "/openapi.json", "/healthz", "/readyz", "/metrics", "/version"];

/// Every path under these prefixes is a page too.
const PAGE_PREFIXES: [&str; 4] = ["/app/", "/vote/", "/assets/", "/board/"];

/// Builds the whole service as a poem endpoint, for embedding and tests.
#[must_use]
pub fn build(state: &GatewayState) -> BoxEndpoint<'static> {
    let service = OpenApiService::new(api::all(state), "Voting gateway", env!("CARGO_PKG_VERSION")).description(DESCRIPTION);
    let spec = spec::complete(&service.spec());
    // The API is nested at the root, where it would hide the pages. So each has its own router.
    let routers = Arc::new((page_routes(state, &spec).boxed(), Route::new().nest("/", service).boxed()));
    let routes = poem::endpoint::make(move |request: Request| {
        let routers = Arc::clone(&routers);
        async move {
            let (pages, api) = routers.as_ref();
            if is_page(request.uri().path()) { pages.call(request).await } else { api.call(request).await }
        }
    });
    let paths = PAGE_PATHS.into_iter().chain(PAGE_PREFIXES).map(str::to_owned).chain(spec::paths(&spec));
    Pipeline::new(state, Prefix::new(state.post.path(), paths), Schemas::of(&spec), page_methods).wrap(routes)
}

/// Returns the routes outside the API.
fn page_routes(state: &GatewayState, spec: &str) -> Route {
    let reference = docs::Reference::new(spec);
    let index = assets::Index::below(state.post.path());
    Route::new()
        .at("/", get(assets::page).data(index.clone()))
        .at("/app", get(assets::page).data(index.clone()))
        .at("/app/*path", get(assets::page).data(index.clone()))
        .at("/vote", get(assets::page).data(index.clone()))
        .at("/count", get(assets::page).data(index.clone()))
        .at("/vote/*path", get(assets::page).data(index))
        .at("/assets/*path", get(assets::file))
        .at("/ws", get(live::upgrade).data(state.clone()))
        .at("/style.css", get(docs::style))
        .at("/docs", get(docs::page).data(reference.clone()))
        .at("/openapi.json", get(docs::openapi).data(reference))
        .at("/healthz", get(health::healthz))
        .at("/readyz", get(health::readyz).data(state.clone()))
        .at("/metrics", get(health::prometheus).data(state.clone()))
        .at("/version", get(health::version).data(state.clone()))
        .at("/board/:id/checkpoint", get(board::checkpoint).data(state.clone()))
        .at("/board/:id/tile/*path", get(board::tile).data(state.clone()))
        .at("/board/:id/witnessed", get(board::witnessed).data(state.clone()))
        .at("/board/:id/cosignatures", post(board::cosign).data(state.clone()))
        .at("/board/:id/proof/:ballot", get(board::proof).data(state.clone()))
}

/// Whether `path` belongs to a page rather than to the API.
fn is_page(path: &str) -> bool {
    PAGE_PATHS.contains(&path) || PAGE_PREFIXES.iter().any(|tree| path.starts_with(tree))
}

/// Returns the `Allow` header for the path of a page.
fn page_methods(path: &str) -> Option<&'static str> {
    is_page(path).then(|| if path.starts_with("/board/") && path.ends_with("/cosignatures") { "POST" } else { "GET, HEAD" })
}
