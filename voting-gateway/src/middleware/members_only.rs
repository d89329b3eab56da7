//! Hides members-only elections from outsiders, on every route whose path names one.
//!
//! For an outsider, the id in the path is replaced by one that no election has. The handler thus gives exactly its answer for an
//! unknown election, and a new route is covered without doing anything.

use poem::http::header::CACHE_CONTROL;
use poem::http::{HeaderValue, Uri};
use poem::{Request, Response};
use url::form_urlencoded;
use voting_core::ids::{ElectionId, PartitionId};
use voting_gateway_base::problem::Problem;

use crate::access::Access;
use crate::access::viewer::Admission;

/// Operations that voters call without a session. Their handlers hide the election themselves.
const SELF_GUARDED: [&str; 2] = ["castBallot", "resendLink"];
/// The paths of the web application. Its page is the same for every id.
const APPLICATION: [&str; 2] = ["/app/", "/vote/"];

/// Replaces the ids that the caller may not know of. Returns whether the response concerns a hidden election.
pub(super) async fn conceal(access: &Access, request: &mut Request, operation: Option<&str>) -> Result<bool, Problem> {
    let uri = request.uri().clone();
    let is_application = APPLICATION.iter().any(|prefix| uri.path().starts_with(prefix));
    if is_application || operation.is_some_and(|operation| SELF_GUARDED.contains(&operation)) {
        return Ok(false);
    }
    let (mut is_private, mut path) = (false, None::<String>);
    let is_about_nominations = uri.path().split('/').nth(3) == Some("nominations");
    for segment in uri.path().split('/') {
        let Some(id) = id_in(segment) else { continue };
        match Box::pin(access.admission_to(request.headers(), id)).await? {
            Admission::Public => {}
            Admission::Member => is_private = true,
            Admission::Outsider if proved_ballot(uri.path()).is_some_and(|ballot| access.is_ballot_of(id, ballot)) => {
                is_private = true
            }
            // A nominee who is no member gets to their nomination, and to nothing else.
            Admission::Outsider if is_about_nominations && Box::pin(access.nominee(request.headers(), id)).await?.is_some() => {
                is_private = true
            }
            Admission::Outsider => {
                let unknown = ElectionId::on_chain(PartitionId::of_election(id), [0; 16]);
                path = Some(path.as_deref().unwrap_or(uri.path()).replace(segment, &unknown.to_string()));
            }
        }
    }
    if let Some(path) = path {
        let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
        *request.uri_mut() = format!("{path}{query}").parse::<Uri>().map_err(Problem::internal)?;
    }
    Ok(is_private)
}

/// Parses a segment of a path as a handler would: after the router has decoded it.
pub(super) fn id_in(segment: &str) -> Option<ElectionId> {
    let (decoded, _) = form_urlencoded::parse(segment.as_bytes()).next().filter(|_| !segment.contains(['=', '&']))?;
    decoded.parse().ok()
}

/// Returns the ballot whose proof a path asks for. Like the receipt, it is for whoever knows the ballot.
fn proved_ballot(path: &str) -> Option<&str> {
    let below = |start: &str, middle: &str| path.strip_prefix(start)?.split_once('/')?.1.strip_prefix(middle);
    below("/board/", "proof/").or_else(|| below("/elections/", "partner/ballots/"))
}

/// Keeps a response that may be cached out of shared caches.
pub(super) fn keep_private(response: &mut Response) {
    if let Some(caching) = response.headers_mut().get_mut(CACHE_CONTROL).filter(|caching| **caching != "no-store") {
        *caching = HeaderValue::from_static("private, no-cache");
    }
}
