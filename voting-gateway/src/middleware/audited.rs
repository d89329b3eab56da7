//! Logs requests that change something or show voting links: administrative ones individually, and others only if refused, as
//! totals per minute.

use poem::Response;
use poem::http::Method;
use voting_gateway_base::audit::AuditLog;
use voting_gateway_base::audit::notes::{self, Notes};
use voting_gateway_base::audit::refusals::Refusal;

use crate::audit::Record;

/// Maximum number of path segments in a record.
const MAX_SEGMENTS: usize = 5;
/// Maximum length of a logged path segment: that of the longest id.
const MAX_SEGMENT_BYTES: usize = 64;
/// The endings of the paths that preview a list or rules.
const PREVIEWS: [&str; 6] =
    ["/voters/preview", "/polls/preview", "/fill/preview", "/members/preview", "/paper/ballot-file", "/rules/reading"];

/// Runs a request, and logs it before the response is sent.
pub(crate) async fn audited(log: &AuditLog, method: &Method, path: &str, request: impl Future<Output = Response>) -> Response {
    let (response, Notes { officer, about, refused, shows_links }) = notes::collect(request).await;
    let only_reads = !matches!(*method, Method::POST | Method::PUT | Method::DELETE);
    if only_reads && !shows_links {
        return response;
    }
    let what = || request_line(method, path);
    let refused = refused.filter(|_| response.status().is_client_error() || response.status().is_server_error());
    match (officer.filter(|_| !is_voter_action(path)), refused) {
        // Skip noise: browsers refresh every few minutes, and a preview changes nothing.
        (Some(_), None) if path == "/auth/refresh" || PREVIEWS.iter().any(|preview| path.ends_with(preview)) => {}
        (officer @ Some(_), refused) => {
            let outcome = refused.unwrap_or_else(|| "done".to_owned());
            log.record(vec![Record { who: officer, about, ..Record::new(log.clock.now(), what(), outcome) }]).await;
        }
        (None, Some(code)) => log.refusals.add(Refusal { what: what(), about, code }),
        (None, None) => {}
    }
    response
}

/// Whether the path is a voter's action. These are never logged with an account, whatever its roles.
fn is_voter_action(path: &str) -> bool {
    let is_about_oneself = path.starts_with("/elections/") && path.split('/').nth(3) == Some("me");
    path.starts_with("/votes/") || is_about_oneself || ["/key", "/challenges", "/attendance"].iter().any(|end| path.ends_with(end))
}

/// Returns the method and the path, with the labels of voters and members, and unusual or overlong segments masked.
fn request_line(method: &Method, path: &str) -> String {
    let is_plain =
        |part: &&str| part.len() <= MAX_SEGMENT_BYTES && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let mut parts: Vec<&str> =
        path.split('/').skip(1).map(|part| Some(part).filter(is_plain).unwrap_or("…")).take(MAX_SEGMENTS).collect();
    if let ["elections", _, "voters", label, rest @ ..] = parts.as_mut_slice()
        && !(*method == Method::POST && *label == "preview" && rest.is_empty())
    {
        *label = "…";
    }
    if let ["members", label, rest @ ..] = parts.as_mut_slice()
        && !(*method == Method::POST && ["preview", "export", "erase"].contains(&*label) && rest.is_empty())
    {
        *label = "…";
    }
    format!("{method} /{}", parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_recorded_without_what_callers_make_up() {
        let request_line = |path: &str| request_line(&Method::POST, path);
        assert_eq!(request_line("/elections/0a1b/publish-result"), "POST /elections/0a1b/publish-result");
        assert_eq!(request_line("/elections/0a1b/voters/ada-lovelace/link"), "POST /elections/0a1b/voters/…/link");
        assert_eq!(["/members/1042", "/members/erase"].map(request_line), ["POST /members/…", "POST /members/erase"]);
        assert_eq!(request_line("/votes/<script>\n/x"), "POST /votes/…/x");
        assert_eq!(request_line(&format!("/{}/a/b/c/d/e/f", "x".repeat(65))), "POST /…/a/b/c/d");
    }
}
