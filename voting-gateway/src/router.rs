//! The HTTP router: the JSON API, the pages beside it, and the middleware around both.
//!
//! An API route is declared on its handler in [`api`]. All other routes are in [`PAGES`].

use std::sync::{Arc, OnceLock};

use poem::endpoint::BoxEndpoint;
use poem::middleware::CookieJarManager;
use poem::{EndpointExt as _, IntoEndpoint as _, Route, RouteMethod, get, post};
use poem_openapi::OpenApiService;

use crate::api::{self, spec};
use crate::live;
use crate::middleware::pipeline::{Pipeline, Routes};
use crate::middleware::prefix::Prefix;
use crate::middleware::schemas::Schemas;
use crate::pages::{assets, board, docs, health};
use crate::state::GatewayState;

/// The routes outside the API: each one's path pattern and handler.
const PAGES: &[(&str, MakeHandler)] = &[
    ("/", application),
    ("/app", application),
    ("/app/*path", application),
    ("/vote", application),
    ("/count", application),
    ("/vote/*path", application),
    ("/assets/*path", |_| get(assets::file)),
    ("/manual", |_| get(assets::manual_file)),
    ("/manual/*path", |_| get(assets::manual_file)),
    ("/ws", |data| get(live::upgrade.data(data.state.clone()))),
    ("/style.css", |_| get(docs::style)),
    ("/docs", |data| get(docs::page.data(data.reference.clone()))),
    ("/openapi.json", |data| get(docs::openapi.data(data.reference.clone()))),
    ("/healthz", |_| get(health::healthz)),
    ("/readyz", |data| get(health::readyz.data(data.state.clone()))),
    ("/metrics", |data| get(health::prometheus.data(data.state.clone()))),
    ("/version", |data| get(health::version.data(data.state.clone()))),
    ("/board/:id/checkpoint", |data| get(board::checkpoint.data(data.state.clone()))),
    ("/board/:id/tile/*path", |data| get(board::tile.data(data.state.clone()))),
    ("/board/:id/witnessed", |data| get(board::witnessed.data(data.state.clone()))),
    ("/board/:id/cosignatures", |data| post(board::cosign.data(data.state.clone()))),
    ("/board/:id/proof/:ballot", |data| get(board::proof.data(data.state.clone()))),
];

type MakeHandler = fn(&PageData) -> RouteMethod;

/// The data that the handlers of pages need.
struct PageData {
    state: GatewayState,
    index: assets::Index,
    reference: Arc<docs::Reference>,
}

/// What is derived from the OpenAPI description.
struct Description {
    paths: Vec<String>,
    schemas: Schemas,
    reference: Arc<docs::Reference>,
}

impl Description {
    /// The description depends only on the handlers' types, so all gateways of a process share it.
    fn of(service: &OpenApiService<api::Api, ()>) -> &'static Self {
        static DESCRIPTION: OnceLock<Description> = OnceLock::new();
        DESCRIPTION.get_or_init(|| {
            let spec = spec::complete(&service.spec(), &live::schemas());
            Self { paths: spec::paths(&spec), schemas: Schemas::of(&spec), reference: Arc::new(docs::Reference::new(spec)) }
        })
    }
}

/// Builds the whole service as a poem endpoint, for embedding and tests.
#[must_use]
pub fn build(state: &GatewayState) -> BoxEndpoint<'static> {
    let service = api_service(state);
    let description = Description::of(&service);
    let api = service.into_endpoint().with(CookieJarManager::new()).boxed();
    let routes = Routes { pages: page_routes(state, description).boxed(), page_methods, api };
    let paths = PAGES.iter().map(|(pattern, _)| (*pattern).to_owned()).chain(description.paths.iter().cloned());
    Pipeline::new(state, Prefix::new(&state.path, paths), &description.schemas, routes).into_endpoint()
}

fn api_service(state: &GatewayState) -> OpenApiService<api::Api, ()> {
    OpenApiService::new(api::all(state), "Voting gateway", env!("CARGO_PKG_VERSION")).description(spec::INTRODUCTION)
}

/// Returns the OpenAPI description as JSON.
#[cfg(feature = "testing")]
pub(crate) fn description(state: &GatewayState) -> &'static str {
    Description::of(&api_service(state)).reference.json()
}

/// Returns the routes outside the API.
fn page_routes(state: &GatewayState, description: &Description) -> Route {
    let data = PageData { state: state.clone(), index: assets::Index::of(state), reference: Arc::clone(&description.reference) };
    PAGES.iter().fold(Route::new(), |routes, (pattern, handler)| routes.at(pattern, handler(&data)))
}

/// Whether `path` belongs to a page rather than to the API. A pattern claims every path that matches up to its first parameter.
fn is_page(path: &str) -> bool {
    PAGES.iter().any(|(pattern, _)| match pattern.split_once([':', '*']) {
        Some((prefix, _)) => path.starts_with(prefix),
        None => path == *pattern,
    })
}

/// Serves the web application, which does its own routing.
fn application(data: &PageData) -> RouteMethod {
    get(assets::page.data(data.index.clone()))
}

/// Returns the `Allow` header for the path of a page.
fn page_methods(path: &str) -> Option<&'static str> {
    is_page(path).then(|| if path.starts_with("/board/") && path.ends_with("/cosignatures") { "POST" } else { "GET, HEAD" })
}
