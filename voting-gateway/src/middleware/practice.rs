//! Hands the requests below `/practice/ID` to the gateway of that practice, before the real gateway has looked at them.

use std::sync::Arc;

use poem::endpoint::BoxEndpoint;
use poem::http::header::LOCATION;
use poem::http::{Method, StatusCode, Uri};
use poem::{IntoResponse as _, Request, Response};
use voting_api::codes::Code;
use voting_gateway_base::problem::{self, Problem};

use crate::practice::{MOUNT, Practices};

/// The length of a practice's id. It tells a practice from the routes that begin like one.
const ID_DIGITS: usize = 32;
/// The first segments of the web application's paths.
const APPLICATION: [&str; 4] = ["", "app", "vote", "count"];

/// Whom a request is for.
pub(super) enum Addressee {
    ThisGateway,
    Practice(Arc<BoxEndpoint<'static>>),
    EndedPractice,
}

/// Finds a request's addressee. If that is a practice, it leaves only the path within it.
pub(super) fn addressee(practices: &Practices, request: &mut Request) -> Addressee {
    let Some((id, rest)) = split(request.uri().path()) else { return Addressee::ThisGateway };
    let addressee = practices.endpoint(id).map_or(Addressee::EndedPractice, Addressee::Practice);
    let rest = request.uri().query().map_or_else(|| format!("/{rest}"), |query| format!("/{rest}?{query}"));
    // The rest of a valid path always parses.
    if let Ok(uri) = rest.parse::<Uri>() {
        *request.uri_mut() = uri;
    }
    addressee
}

/// Returns the id of the practice that a path is in, and what follows its slash.
fn split(path: &str) -> Option<(&str, &str)> {
    let below = path.strip_prefix(MOUNT)?;
    Some(below.split_once('/').unwrap_or((below, ""))).filter(|(id, _)| id.len() == ID_DIGITS)
}

pub(super) async fn forward(endpoint: Arc<BoxEndpoint<'static>>, request: Box<Request>) -> Response {
    match endpoint.call(*request).await {
        Ok(response) => response,
        Err(error) => problem::error_response(error).await,
    }
}

/// Responds in place of a practice that is gone. A browser is sent to the page that says so, on the gateway at `home`.
pub(super) fn ended(home: &str, method: &Method, path: &str) -> Response {
    if !(method.is_safe() && APPLICATION.contains(&path.split('/').nth(1).unwrap_or_default())) {
        return Problem::from(Code::NoPractice).into_response();
    }
    // Without a fragment of its own, the address would keep that of the link.
    Response::builder().status(StatusCode::SEE_OTHER).header(LOCATION, format!("{home}/app/practice#ended")).finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_id_leads_into_a_practice() {
        let id = "0123456789abcdef0123456789abcdef";
        for (rest, expected) in [("", ""), ("/", ""), ("/ws", "ws"), ("/practice/sign-in", "practice/sign-in")] {
            assert_eq!(split(&format!("/practice/{id}{rest}")), Some((id, expected)));
        }
        for path in ["/practice", "/practice/", "/practice/sign-in", "/app/practice"] {
            assert_eq!(split(path), None, "{path}");
        }
    }
}
