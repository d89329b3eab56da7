//! The HTTP router: the JSON API, the pages beside it, and the middleware around both.
//!
//! An API route is declared on its handler in [`api`]. All other routes are in [`PAGES`].

use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

use poem::endpoint::BoxEndpoint;
use poem::http::Method;
use poem::middleware::CookieJarManager;
use poem::{EndpointExt as _, IntoEndpoint as _, Route, RouteMethod, get, post};
use poem_openapi::registry::{MetaApi, Registry};
use poem_openapi::{OpenApi, OpenApiService};
use serde_json::Value;
use voting_gateway_partner::wire;

use crate::api::{self, spec};
use crate::live;
use crate::middleware::pipeline::{Pipeline, Routes};
use crate::middleware::prefix::Prefix;
use crate::middleware::schemas::Schemas;
use crate::pages::{assets, board, docs, health, pairing};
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
    ("/docs", |_| get(docs::page.data(Arc::clone(&*REFERENCE)))),
    ("/openapi.json", |_| get(docs::openapi.data(Arc::clone(&*REFERENCE)))),
    ("/healthz", |_| get(health::healthz)),
    ("/readyz", |data| get(health::readyz.data(data.state.clone()))),
    ("/metrics", |data| get(health::prometheus.data(data.state.clone()))),
    ("/version", |data| get(health::version.data(data.state.clone()))),
    ("/board/:id/checkpoint", |data| get(board::checkpoint.data(data.state.clone()))),
    ("/board/:id/tile/*path", |data| get(board::tile.data(data.state.clone()))),
    ("/board/:id/witnessed", |data| get(board::witnessed.data(data.state.clone()))),
    ("/board/:id/cosignatures", |data| post(board::cosign.data(data.state.clone()))),
    ("/board/:id/proof/:ballot", |data| get(board::proof.data(data.state.clone()))),
    (wire::JOIN, for_partner),
    (wire::WATCH, for_partner),
    (wire::FOLLOW, for_partner),
];

type MakeHandler = fn(&PageData) -> RouteMethod;

/// The data that the handlers of pages need.
struct PageData {
    state: GatewayState,
    index: assets::Index,
}

/// The OpenAPI description. It depends only on the handlers' types, so all gateways of a process share it. It is large, and only
/// the reference and a malformed request need it.
static DESCRIPTION: LazyLock<Value> = LazyLock::new(|| spec::complete(&api_service(WithoutHandlers).spec(), &live::schemas()));
static REFERENCE: LazyLock<Arc<docs::Reference>> = LazyLock::new(|| Arc::new(docs::Reference::new(&DESCRIPTION)));
static SCHEMAS: LazyLock<Schemas> = LazyLock::new(|| Schemas::new(WithoutHandlers::meta(), &DESCRIPTION));

/// Describes the API without a gateway's state, which a static would keep alive.
struct WithoutHandlers;

impl OpenApi for WithoutHandlers {
    fn meta() -> Vec<MetaApi> {
        <api::Api as OpenApi>::meta()
    }

    fn register(registry: &mut Registry) {
        <api::Api as OpenApi>::register(registry);
    }

    fn add_routes(self, _routes: &mut HashMap<String, HashMap<Method, BoxEndpoint<'static>>>) {}
}

/// Builds the whole service as a poem endpoint, for embedding and tests.
#[must_use]
pub fn build(state: &GatewayState) -> BoxEndpoint<'static> {
    let api = api_service(api::all(state)).into_endpoint().with(CookieJarManager::new()).boxed();
    let routes = Routes { pages: page_routes(state).boxed(), page_methods, api };
    let paths = PAGES.iter().map(|(pattern, _)| (*pattern).to_owned()).chain(SCHEMAS.paths());
    Pipeline::new(state, Prefix::new(&state.path, paths), &SCHEMAS, routes).into_endpoint()
}

fn api_service<T: OpenApi>(api: T) -> OpenApiService<T, ()> {
    OpenApiService::new(api, "Voting gateway", env!("CARGO_PKG_VERSION")).description(spec::INTRODUCTION)
}

/// Returns the OpenAPI description as JSON.
#[cfg(feature = "testing")]
pub(crate) fn description() -> &'static str {
    REFERENCE.json()
}

/// Returns the routes outside the API.
fn page_routes(state: &GatewayState) -> Route {
    let data = PageData { state: state.clone(), index: assets::Index::of(state) };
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

fn for_partner(data: &PageData) -> RouteMethod {
    post(pairing::answer.data(data.state.clone()))
}

/// Returns the `Allow` header for the path of a page.
fn page_methods(path: &str) -> Option<&'static str> {
    let takes_posts = || path.starts_with(pairing::PREFIX) || (path.starts_with("/board/") && path.ends_with("/cosignatures"));
    is_page(path).then(|| if takes_posts() { "POST" } else { "GET, HEAD" })
}
