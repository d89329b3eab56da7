//! Serves the web application, which is built from `web/` and embedded in the binary, and the manual that it links to.
//!
//! Files under `/assets/` have a hash or version in their names, so browsers cache them for ever. Everything else is revalidated
//! on each use. The application routes paths under `/app` itself. If the gateway is mounted under a path prefix, the URLs in the
//! index page get that prefix; scripts and styles use relative URLs.

mod asset;
mod banner;
#[cfg_attr(all(feature = "pages-from-disk", debug_assertions), path = "assets/folders_on_disk.rs")]
mod folders;
mod index;
mod link;
mod manual;
mod markdown;

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use poem::http::header::{CONTENT_SECURITY_POLICY, VARY};
use poem::http::{HeaderMap, HeaderValue, Uri};
use poem::web::{Data, Path};
use poem::{Response, handler};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use crate::state::GatewayState;
use asset::Asset;
use folders::Folder;
use index::IndexPage;
pub(crate) use manual::file as manual_file;

/// The folder of files whose content never changes.
const IMMUTABLE: &str = "assets/";
/// The workers that count ballot files, mix ballots and verify elections. Only they may run WebAssembly. They may open no
/// connection, so none can send a file or a trustee's key anywhere.
const WASM_WORKERS: [&str; 3] = ["assets/counter-", "assets/mixer-", "assets/verifier-"];
const WASM_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";

/// The application's index pages, adjusted to the gateway's path prefix and its organisation.
#[derive(Clone)]
pub(crate) struct Index {
    general: Arc<IndexPage>,
    /// Those for voting links, by language.
    for_links: Arc<BTreeMap<String, IndexPage>>,
}

impl Index {
    pub(crate) fn of(state: &GatewayState) -> Self {
        let names = Folder::Application.paths();
        let for_links = names.iter().filter_map(|name| Some((link::language_of(name)?.to_owned(), adjusted(name, state))));
        Self { general: Arc::new(adjusted(index::PATH, state)), for_links: Arc::new(for_links.collect()) }
    }
}

/// Adjusts the built page of this name to a gateway.
fn adjusted(name: &str, state: &GatewayState) -> IndexPage {
    let built = Folder::Application.read(name).unwrap_or_default();
    let built = String::from_utf8_lossy(&built).into_owned();
    let built = if state.practice.is_some() { banner::added_to(&built, &state.path) } else { built };
    IndexPage::new(&built, &state.path, Arc::clone(&state.organisation))
}

/// Returns all embedded files by path.
fn assets() -> &'static BTreeMap<String, Asset> {
    static ASSETS: OnceLock<BTreeMap<String, Asset>> = OnceLock::new();
    ASSETS.get_or_init(|| {
        let files = Folder::Application.paths().into_iter().filter_map(|path| {
            let asset = Asset::new(&path, Folder::Application.read(&path)?);
            Some((path, asset))
        });
        files.collect()
    })
}

/// Serves an index page.
#[handler]
pub(crate) async fn page(index: Data<&Index>, uri: &Uri, headers: &HeaderMap) -> Response {
    let for_link = link::preferred(&index.0.for_links, headers).filter(|_| link::is_link(uri.path()));
    let Some(for_link) = for_link else { return index.0.general.response(headers).await };
    let mut response = for_link.response(headers).await;
    response.headers_mut().insert(VARY, HeaderValue::from_static("accept-encoding, accept-language"));
    response
}

/// Serves an asset. A missing file gives 404, not the index page.
#[handler]
pub(crate) fn file(headers: &HeaderMap, Path(path): Path<String>) -> Result<Response, Problem> {
    let path = format!("{IMMUTABLE}{path}");
    let asset = assets().get(&path);
    let asset = asset.ok_or_else(|| Problem::new(Code::NoSuchRoute, "there is no such file; reload the page"))?;
    let mut response = asset.response("public, max-age=31536000, immutable", headers);
    if WASM_WORKERS.iter().any(|worker| path.starts_with(worker)) {
        response.headers_mut().insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static(WASM_POLICY));
    }
    Ok(response)
}
