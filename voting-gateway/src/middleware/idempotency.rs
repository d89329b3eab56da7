//! Honours the [`Idempotency-Key`](crate::idempotency) of a request, around its handler.

use bytes::Bytes;
use poem::http::StatusCode;
use poem::http::header::IF_MATCH;
use poem::{Request, Response};
use serde_json::Value;
use voting_api::codes::Code;
use voting_core::ids::Digest;
use voting_gateway_accounts::auth::caller::{Caller, Credential};
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;

use crate::access::bearer_token;
use crate::idempotency::operations::{Handling, handling, remembers_refusals};
use crate::idempotency::{Admission, Answer, Attempt, Claim, Key, Outcome, mark_resumed};
use crate::state::GatewayState;

/// The only faults of the server after which a request has certainly not taken effect.
const WITHOUT_EFFECT: [Code; 2] = [Code::QueueFull, Code::MailUnavailable];

/// Decides on a `POST` with a key. Returns `None` if the handler is to run without a record.
pub(super) async fn admit(
    state: &GatewayState,
    request: &mut Request,
    operation: &str,
    body: Bytes,
) -> Result<Option<Admission>, Problem> {
    let may_resume = match handling(operation) {
        Handling::Resumed => true,
        Handling::AtMostOnce => false,
        Handling::NamesId => return Key::of(request.headers()).map(|_| None),
        Handling::Ignored(_) => return Ok(None),
    };
    let Some(key) = Key::of(request.headers())? else { return Ok(None) };
    let caller = state.access.signed_in(request.headers()).await?;
    let credential = credential(&caller, bearer_token(request.headers()).unwrap_or_default());
    let head = format!("{}\n{:?}\n", request.uri(), request.headers().get(IF_MATCH));
    // A list may have 128 MiB.
    let content = tokio::task::spawn_blocking(move || Digest::of_parts("voting/request-content/v1", &[head.as_bytes(), &body[..]]));
    let content = content.await.map_err(Problem::internal)?;
    let attempt = Attempt { key: &key, account: &caller.account.id, credential: &credential, content, may_resume };
    let admission = state.repetitions.admit(attempt).await?;
    match &admission {
        Admission::Run(claim) if claim.is_resumed => mark_resumed(request.headers_mut()),
        Admission::Run(_) => {}
        Admission::Replay(_) => audit::note_caller(None), // the log has the first attempt, and nothing was done twice
    }
    Ok(Some(admission))
}

/// Runs the handler under a claim, and records how it ended.
pub(super) async fn run(claim: Box<Claim>, operation: &str, handler: impl Future<Output = Response>) -> Response {
    let mut response = tokio::select! {
        response = handler => response,
        never = claim.hold() => match never {},
    };
    let (status, body) = (response.status(), response.take_body());
    let body = body.into_bytes().await.unwrap_or_default();
    response.set_body(body.clone());
    claim.settle(outcome(operation, status, body)).await;
    response
}

/// Returns the response of an earlier attempt.
pub(super) fn replay(Answer { status, body }: Answer) -> Response {
    let status = StatusCode::from_u16(status).unwrap_or(StatusCode::OK);
    let response = Response::builder().status(status).header("idempotent-replayed", "true");
    if body.is_empty() { response.finish() } else { response.content_type("application/json; charset=utf-8").body(body) }
}

fn outcome(operation: &str, status: StatusCode, body: Bytes) -> Outcome {
    if status.is_success() {
        return Outcome::Done(Answer { status: status.as_u16(), body });
    }
    let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
    let is_refused = status.is_client_error() || WITHOUT_EFFECT.iter().any(|code| problem["code"] == code.as_str());
    if is_refused && !remembers_refusals(operation) { Outcome::Refused } else { Outcome::Unknown }
}

/// Names the caller's session or program token, and their roles. A session's own token changes whenever it is refreshed.
fn credential(caller: &Caller, token: &str) -> String {
    let holder = match &caller.credential {
        Credential::Session(session) => session.id(),
        Credential::ProgramToken => token.to_owned(),
        Credential::Stateless => String::new(),
    };
    let roles: Vec<_> = caller.account.roles.iter().map(|role| role.as_str()).collect();
    format!("{holder} {}", roles.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_close_that_was_refused_may_have_taken_effect() {
        let full = Bytes::from_static(br#"{"code": "queue_full"}"#);
        for (status, body) in [(StatusCode::SERVICE_UNAVAILABLE, full), (StatusCode::CONFLICT, Bytes::new())] {
            assert!(matches!(outcome("closeElection", status, body.clone()), Outcome::Unknown));
            assert!(matches!(outcome("openElection", status, body), Outcome::Refused));
        }
    }
}
