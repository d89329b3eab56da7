//! Says that a token is wrong where the response would be 404.
//!
//! Some routes that visitors may read look for the election before they look at the token, or never look at it. To them, a member
//! with a wrong token is an outsider. Every 404 of these routes is checked, so a hidden election still looks like an unknown one.
//! Their other responses stay: released clients follow a meeting, or show a pass, with a session that has ended.

use poem::http::header::AUTHORIZATION;
use poem::http::{HeaderMap, HeaderValue, Method};
use poem::{IntoResponse as _, Response};
use voting_api::codes::Code;
use voting_gateway_accounts::auth::scopes::as_reader;

use crate::access::Access;
use crate::api::spec::is_session_optional;

/// Whether a request's 404 may be due to a wrong token.
pub(super) fn may_hide(method: &Method, operation: Option<&str>) -> bool {
    method.is_safe() && operation.is_some_and(is_session_optional)
}

/// Returns the refusal of a token that is wrong, or else `not_found`.
pub(super) async fn instead_of(not_found: Response, access: &Access, authorization: HeaderValue) -> Response {
    let mut headers = HeaderMap::new();
    headers.insert(AUTHORIZATION, authorization);
    match as_reader(access.caller(&headers)).await {
        Err(problem) if problem.is(Code::SessionEnded) => problem.into_response(),
        _ => not_found,
    }
}
