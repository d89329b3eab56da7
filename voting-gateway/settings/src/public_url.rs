//! Validates the `public_url` setting.

use std::net::IpAddr;

/// Checks that `url` has a host, at most a plain path, and uses HTTPS unless the host is loopback.
///
/// # Errors
/// The reason, worded to follow the name of the setting.
pub fn check_public_url(url: &str) -> Result<(), String> {
    let example = "as https://vote.example.org";
    let place = match (url.strip_prefix("https://"), url.strip_prefix("http://")) {
        (Some(place), _) => place,
        (_, Some(place)) if is_loopback(place) => place,
        (_, Some(_)) => {
            return Err(format!(
                "begins with http://, and browsers make ballots on secure pages only: give one with https://, {example}. \
                 For a hall without internet, see docs/operating/https.md"
            ));
        }
        _ => return Err(format!("is `{url}`; give the complete address, {example}")),
    };
    let place = place.strip_suffix('/').unwrap_or(place);
    let (host, path) = place.split_once('/').map_or((place, None), |(host, path)| (host, Some(path)));
    let is_host = |byte: u8| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte);
    let is_segment = |segment: &str| {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
        !segment.is_empty() && segment.bytes().all(is_plain) && !matches!(segment, "." | "..")
    };
    if host.is_empty() || !host.bytes().all(is_host) || path.is_some_and(|path| !path.split('/').all(is_segment)) {
        return Err(format!("is `{url}`; give scheme, host and at most a plain path, {example} or https://example.org/voting"));
    }
    if path == Some("app") {
        return Err(format!("is `{url}`, and /app has pages of its own; choose another path, as https://example.org/voting"));
    }
    Ok(())
}

/// Whether `HOST[:PORT][/PATH]` names a loopback host.
fn is_loopback(place: &str) -> bool {
    let host = place.split('/').next().unwrap_or_default();
    let name = host
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'))
        .map_or_else(|| host.split(':').next().unwrap_or_default(), |(address, _)| address);
    name == "localhost" || name.ends_with(".localhost") || name.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_reach_a_server_over_tls_except_on_its_own_machine() {
        for url in [
            "https://vote.example.org",
            "https://vote.example.org:8443",
            "http://localhost:8000",
            "http://127.0.0.1",
            "http://[::1]:80/",
            "https://example.org/voting",
            "https://example.org/vote/",
            "https://example.org/~club/elections-2026",
            "http://localhost:8000/voting",
        ] {
            assert_eq!(check_public_url(url), Ok(()), "{url}");
        }
        let cases = [
            ("http://vote.example.org", "secure pages only"),
            ("http://localhost.example.org", "secure pages only"),
            ("vote.example.org", "complete address"),
            ("http://example.org/localhost", "secure pages only"),
            ("https://vote.example.org?x", "plain path"),
            ("https://example.org/voting?x", "plain path"),
            ("https://example.org/a//b", "plain path"),
            ("https://example.org/a/../b", "plain path"),
            ("https://example.org/app", "pages of its own"),
            ("https://", "plain path"),
            ("https:///voting", "plain path"),
        ];
        for (url, reason) in cases {
            assert!(check_public_url(url).unwrap_err().contains(reason), "{url}");
        }
    }
}
