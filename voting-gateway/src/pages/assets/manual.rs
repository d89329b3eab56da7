//! Serves the manual under `/manual/`, at the same paths as the book has.
//!
//! The crate's folder `manual` is a link to the repository's `docs`, and `cargo package` copies what it leads to. The binary holds
//! the Markdown, so no generated page is committed and no build needs mdBook. All links are relative, so they work below any path.
//!
//! The address of a page that has moved redirects to its successor.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use poem::http::{HeaderMap, Uri};
use poem::web::Redirect;
use poem::{IntoResponse as _, Response, handler};
use tracing::error;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use super::asset::Asset;
use super::folders::Folder;
use super::markdown::{self, Page};

/// The pages and pictures by path, rendered on the first request.
static FILES: LazyLock<BTreeMap<String, Asset>> =
    LazyLock::new(|| Folder::Manual.paths().iter().filter_map(|source| built(source)).collect());

/// The list of pages that have moved. It has the form of mdBook's `output.html.redirect`, because `make book` reads it too.
const MOVED_LIST: &str = "moved.json";

/// The new address of each page that has moved, by its old path with a leading slash. The new address is relative to the old one.
static MOVED: LazyLock<BTreeMap<String, String>> = LazyLock::new(moved);

/// Serves a page or a picture.
#[handler]
pub(crate) fn file(uri: &Uri, headers: &HeaderMap) -> Result<Response, Problem> {
    let path = match uri.path().strip_prefix("/manual/") {
        // Relative links need the slash.
        None => return Ok(Redirect::permanent("manual/").into_response()),
        Some("") => markdown::INDEX,
        Some(path) => path,
    };
    if let Some(successor) = MOVED.get(&format!("/{path}")) {
        return Ok(Redirect::permanent(successor).into_response());
    }
    let found = FILES.get(path).ok_or_else(|| Problem::new(Code::NoSuchRoute, "the manual has no such page; see /manual/"))?;
    Ok(found.response("no-cache", headers))
}

fn moved() -> BTreeMap<String, String> {
    let list = Folder::Manual.read(MOVED_LIST).unwrap_or_default();
    serde_json::from_slice(&list).unwrap_or_else(|error| {
        error!(%error, "the manual's {MOVED_LIST} cannot be read, so its old addresses do not redirect");
        BTreeMap::new()
    })
}

/// Returns the path and the content that a source file is served with.
fn built(source: &str) -> Option<(String, Asset)> {
    let bytes = Folder::Manual.read(source)?;
    let (path, content) = match markdown::html_path(source) {
        Some(path) => {
            let depth = source.matches('/').count();
            (path, framed(&Page::render(&String::from_utf8_lossy(&bytes), depth), depth).into_bytes())
        }
        None if source.ends_with(".png") => (source.to_owned(), bytes),
        None => return None,
    };
    let asset = Asset::new(&path, content);
    Some((path, asset))
}

/// Returns the whole document for a page that is `depth` folders below the manual's root.
fn framed(Page { title, body }: &Page, depth: usize) -> String {
    let root = "../".repeat(depth);
    format!(
        "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{title}</title><link rel=\"stylesheet\" href=\"{root}../style.css\"></head><body class=\"manual\">\
         <nav aria-label=\"Manual\"><a href=\"{root}../\">Elections</a> <a href=\"{root}index.html\">Manual</a> \
         <a href=\"{root}SUMMARY.html\">All pages</a></nav><main>{body}</main></body></html>"
    )
}
