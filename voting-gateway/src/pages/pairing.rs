//! The routes that this server's partner calls: `/pairing/…`. Their signatures are their only authority.
//!
//! A request is held until there is news, and a partner keeps one open for each running election. So no rate limit applies, and its
//! connections leave the pool that voters need for casting.

use std::time::Duration;

use bytes::Bytes;
use poem::http::StatusCode;
use poem::web::Data;
use poem::{Request, Response, handler};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;
use voting_gateway_partner::wire;

use crate::server::slots::Seat;
use crate::state::GatewayState;

/// The beginning of their paths.
pub(crate) const PREFIX: &str = "/pairing/";
/// How long a request goes on after the partner has hung up. It can finish its writes, but is not held to the end: that would show
/// a partner as present that is gone.
const HANG_UP_GRACE: Duration = Duration::from_secs(1);

/// Answers any of the three requests.
#[handler]
pub(crate) async fn answer(state: Data<&GatewayState>, request: &Request, body: Bytes) -> Result<Response, Problem> {
    state.check_can_pair()?;
    let signature = request.header(wire::SIGNATURE_HEADER).ok_or(Code::UnknownPairing)?;
    let (path, seat) = (request.uri().path(), request.extensions().get::<Seat>());
    let is_held = path != wire::JOIN;
    let answered = tokio::select! {
        biased;
        answered = Box::pin(state.home.answer(path, signature, &body)) => answered?,
        () = state.live.stopping(), if is_held => return Err(Problem::new(Code::Timeout, "the server is stopping")),
        // A partner hangs up whenever it has news of its own. That is no refusal for the audit log.
        () = abandoned(seat), if is_held => return Ok(StatusCode::NO_CONTENT.into()),
    };
    if let Some(seat) = seat {
        seat.move_to_hall();
    }
    let response = Response::builder().content_type("application/json").header(wire::SIGNATURE_HEADER, answered.signature);
    Ok(response.body(answered.body))
}

async fn abandoned(seat: Option<&Seat>) {
    Seat::abandoned(seat).await;
    tokio::time::sleep(HANG_UP_GRACE).await;
}
