//! Supports a gateway that is mounted under a path, such as `https://example.org/voting`.
//!
//! Some proxies strip the prefix before they forward a request, and others do not. Both work.

use std::collections::BTreeSet;

use poem::Request;
use poem::http::Uri;

/// The path prefix that the gateway is mounted under.
pub(crate) struct Prefix {
    /// For example `/voting`. Empty at the root of a host.
    path: String,
    /// The first segments of all routes. The prefix is stripped only if one of them follows it, so `/vote` can be both the prefix
    /// and a route.
    served: BTreeSet<String>,
}

impl Prefix {
    /// `paths` are the paths of all routes.
    pub(crate) fn new(path: &str, paths: impl IntoIterator<Item = String>) -> Self {
        Self { path: path.to_owned(), served: paths.into_iter().map(|path| first_segment(&path).to_owned()).collect() }
    }

    /// Removes the prefix from a request's path, if present.
    pub(crate) fn strip(&self, request: &mut Request) {
        let uri = request.uri();
        let rest = self.without_prefix(uri.path());
        if rest == uri.path() {
            return;
        }
        let rest = uri.query().map_or_else(|| rest.to_owned(), |query| format!("{rest}?{query}"));
        // The rest of a valid path always parses.
        if let Ok(uri) = rest.parse::<Uri>() {
            *request.uri_mut() = uri;
        }
    }

    fn without_prefix<'a>(&self, asked: &'a str) -> &'a str {
        match asked.strip_prefix(&self.path) {
            Some("") if !self.serves(asked) => "/",
            Some(rest) if rest.starts_with('/') && self.serves(rest) => rest,
            _ => asked,
        }
    }

    fn serves(&self, path: &str) -> bool {
        self.served.contains(first_segment(path))
    }
}

fn first_segment(path: &str) -> &str {
    path.split('/').nth(1).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found<'a>(prefix: &str, asked: &'a str) -> &'a str {
        let paths = ["/", "/app/*path", "/vote/*path", "/ws", "/elections/:id", "/network"];
        Prefix::new(prefix, paths.map(str::to_owned)).without_prefix(asked)
    }

    #[test]
    fn a_path_is_found_with_its_prefix_and_without() {
        let cases = [
            ("/voting", "/voting", "/"),
            ("/voting", "/voting/", "/"),
            ("/voting", "/voting/app/elections", "/app/elections"),
            ("/voting", "/app/elections", "/app/elections"),
            ("/voting", "/votingapp/elections", "/votingapp/elections"),
            ("/voting", "/voting/elsewhere", "/voting/elsewhere"),
            ("/a/b", "/a/b/ws", "/ws"),
            ("/a/b", "/a/ws", "/a/ws"),
            ("", "/", "/"),
            ("", "/app", "/app"),
            ("", "*", "*"),
        ];
        for (prefix, asked, wanted) in cases {
            assert_eq!(found(prefix, asked), wanted, "{asked} below {prefix}");
        }
    }

    #[test]
    fn a_prefix_may_be_called_as_what_is_served() {
        let cases = [
            ("/vote", "/vote/1", "/vote/1"),
            ("/vote", "/vote/vote/1", "/vote/1"),
            ("/vote", "/vote/app/elections", "/app/elections"),
            ("/vote", "/vote/", "/"),
            ("/elections", "/elections", "/elections"),
            ("/elections", "/elections/1/events", "/elections/1/events"),
            ("/elections", "/elections/elections", "/elections"),
        ];
        for (prefix, asked, wanted) in cases {
            assert_eq!(found(prefix, asked), wanted, "{asked} below {prefix}");
        }
    }
}
