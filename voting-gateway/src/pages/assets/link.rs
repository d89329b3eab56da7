//! The index pages for voting links. The build makes one for each language: it holds the texts, and names the ballot's scripts.
//! They are the same for every election, so they show nothing about any.

use std::collections::BTreeMap;

use poem::http::HeaderMap;
use poem::http::header::ACCEPT_LANGUAGE;

const FALLBACK: &str = "en";

/// Returns the language of a built file such as `vote.de.html`, or `None` for any other file.
pub(super) fn language_of(file: &str) -> Option<&str> {
    file.strip_prefix("vote.")?.strip_suffix(".html")
}

/// Whether this is the path of a voting link, `/vote/ELECTION`.
pub(super) fn is_link(path: &str) -> bool {
    path.rsplit('/').nth(1) == Some("vote")
}

/// Returns the page in the first of the browser's languages that has one, as the application chooses. If the voter has chosen
/// another, the application fetches its texts.
pub(super) fn preferred<'a, Page>(pages: &'a BTreeMap<String, Page>, headers: &HeaderMap) -> Option<&'a Page> {
    let accepted = headers.get(ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let languages = accepted.split(',').filter_map(|range| range.split(['-', ';']).next());
    languages.chain([FALLBACK]).find_map(|language| pages.get(&language.trim().to_ascii_lowercase()))
}
