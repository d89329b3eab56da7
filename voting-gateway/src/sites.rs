//! Checks the addresses of other web sites: those whose pages may call the API, and those to which short links may lead back.

use url::Url;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

/// A short link and its session carry the address. The session's token must fit into one WebSocket frame.
const MAX_RETURN_BYTES: usize = 512;

/// Checks that `text` is an origin as browsers send it. Any other spelling would never match.
pub(crate) fn check_origin(text: &str) -> Result<(), String> {
    if text.contains('*') {
        return Err(format!("`{text}` has a wildcard; list each site, such as https://club.example"));
    }
    let origin = Url::parse(text).ok().and_then(|url| {
        let port = url.port().map(|port| format!(":{port}")).unwrap_or_default();
        Some(format!("{}://{}{port}", url.scheme(), url.host_str()?))
    });
    match origin {
        Some(origin) if origin == text => Ok(()),
        Some(origin) => Err(format!("write `{text}` as browsers send it, without a path or a slash at the end: {origin}")),
        None => Err(format!("`{text}` is not an origin; give scheme and host, such as https://club.example")),
    }
}

/// What a server's builder was told about other sites. The released [`Config`](crate::Config) has no room for it.
#[derive(Debug, Clone, Default)]
pub(crate) struct Sites {
    /// The allowed origins whose pages may not use the server's cookies. An application often shares its domain with the server,
    /// and a script on it could then take an organiser's session.
    pub(crate) without_cookies: Vec<String>,
    pub(crate) return_urls: ReturnUrls,
}

/// The addresses at or below which a short link may lead back.
#[derive(Debug, Clone, Default)]
pub(crate) struct ReturnUrls(Vec<Url>);

impl ReturnUrls {
    /// Parses the setting `return_urls`.
    pub(crate) fn parse(listed: &[String]) -> Result<Self, String> {
        let parse = |text: &String| match plain_url(text) {
            _ if text.contains('*') => Err(format!("`{text}` has a wildcard; an address already allows everything below it")),
            Ok(url) if url.query().is_none() && url.fragment().is_none() => Ok(url),
            Ok(_) => Err(format!("`{text}` must end with its path; leave out the `?` or `#` and what follows")),
            Err(reason) => Err(format!("`{text}` {reason}")),
        };
        listed.iter().map(parse).collect::<Result<_, _>>().map(Self)
    }

    /// Returns an allowed address in the spelling that was checked, so that a browser cannot read it in another way.
    pub(crate) fn admit(&self, text: &str) -> Result<String, Problem> {
        let refuse = |reason: &str| Problem::about_field(Code::ReturnUrlNotAllowed, "return_to", format!("this address {reason}"));
        let url = plain_url(text).map_err(refuse)?;
        if url.as_str().len() > MAX_RETURN_BYTES {
            return Err(refuse(&format!("has more than {MAX_RETURN_BYTES} bytes")));
        }
        if self.0.iter().any(|listed| is_within(&url, listed)) {
            return Ok(url.into());
        }
        let reason = if self.0.iter().any(|listed| listed.origin() == url.origin()) {
            format!("is on an allowed site, but the server's setting `return_urls` does not cover the path {}", url.path())
        } else {
            format!("is on the site {}, which is not in the server's setting `return_urls`", url.origin().ascii_serialization())
        };
        Err(refuse(&reason))
    }
}

/// Parses a web address, and refuses what different programs read differently.
fn plain_url(text: &str) -> Result<Url, &'static str> {
    let url = Url::parse(text).ok().filter(|url| matches!(url.scheme(), "https" | "http"));
    let url = url.ok_or("must be a complete address, such as https://club.example/members")?;
    if text.contains(|letter: char| letter == '\\' || letter.is_whitespace() || letter.is_control()) {
        return Err("must not have spaces or backslashes");
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err("must not have a user name or a password");
    }
    // The parser has resolved the dots, so look at the text. Some servers decode a path first, or cut a segment at `;`.
    let path = text.split(['?', '#']).next().unwrap_or_default().to_ascii_lowercase().replace("%2e", ".").replace("%3b", ";");
    let has_dots = path.split('/').any(|segment| matches!(segment.split(';').next(), Some("." | "..")));
    if has_dots || ["%2f", "%5c", "%25"].iter().any(|escape| path.contains(escape)) {
        return Err("must have a plain path, without `.` or `..` and without an encoded slash or per cent sign");
    }
    Ok(url)
}

fn is_within(url: &Url, listed: &Url) -> bool {
    let below = url.path().strip_prefix(listed.path().trim_end_matches('/'));
    url.origin() == listed.origin() && below.is_some_and(|below| below.is_empty() || below.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listed(urls: &[&str]) -> Result<ReturnUrls, String> {
        ReturnUrls::parse(&urls.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn a_return_address_must_be_at_or_below_a_listed_one() {
        let urls = listed(&["https://club.example/members/", "http://localhost:3000"]).unwrap();
        for allowed in ["https://club.example/members", "https://club.example/members/a?next=..%2Fb#c", "http://localhost:3000/x"] {
            assert_eq!(urls.admit(allowed).unwrap(), allowed);
        }
        assert_eq!(urls.admit("HTTPS://Club.Example:443/members/a").unwrap(), "https://club.example/members/a");
        let too_long = format!("https://club.example/members/{}", "ä".repeat(100));
        for refused in [
            "https://club.example/",
            "https://club.example/members-only",
            "http://club.example/members",
            "https://club.example:8443/members",
            "https://club.example.other.example/members",
            "https://club.example@other.example/members",
            "https://ann@club.example/members",
            "https://club.example\\members",
            "https://club.example/members/\n",
            "https://club.example/members/a/../b",
            "https://club.example/members/%2E%2e/admin",
            "https://club.example/members/..;/admin",
            "https://club.example/members/..%2Fadmin",
            "https://club.example/members/%252e%252e/admin",
            "//club.example/members",
            "/members",
            "javascript:alert(1)",
            "",
            too_long.as_str(),
        ] {
            assert!(urls.admit(refused).unwrap_err().is(Code::ReturnUrlNotAllowed), "{refused}");
        }
        assert!(ReturnUrls::default().admit("https://club.example/").unwrap_err().detail().contains("`return_urls`"));
        assert!(urls.admit("https://club.example/members-only").unwrap_err().detail().ends_with("the path /members-only"));
    }

    #[test]
    fn a_setting_that_could_never_match_is_explained() {
        for origin in ["https://club.example", "http://localhost:3000", "http://[::1]:3000", "capacitor://localhost"] {
            assert_eq!(check_origin(origin), Ok(()));
        }
        for origin in ["https://club.example/", "https://club.example/members", "https://Club.example:443"] {
            assert!(check_origin(origin).unwrap_err().ends_with(": https://club.example"), "{origin}");
        }
        for (text, reason) in [("*", "wildcard"), ("https://*.club.example", "wildcard"), ("club.example", "such as")] {
            assert!(check_origin(text).unwrap_err().contains(reason), "{text}");
            assert!(listed(&[text]).unwrap_err().contains(reason), "{text}");
        }
        assert!(listed(&["https://club.example/?page=1"]).unwrap_err().contains("must end with its path"));
    }
}
