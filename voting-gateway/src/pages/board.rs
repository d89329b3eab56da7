//! The public board of an election, in the formats of transparency log tools: `/board/{election_id}/…`.
//!
//! A quorum of authorities signs the checkpoints. Tiles and proofs come from this gateway's replica, so readers compare their
//! hashes with the checkpoint's root. Everyone who may see the election can read the hashes; reading ballots needs permission to
//! see the result. Witnesses post their cosignatures, and post them again if the store loses them.

use poem::http::{HeaderMap, StatusCode};
use poem::web::{Data, Path};
use poem::{IntoResponse as _, Response, handler};
use voting_api::codes::Code;
use voting_core::board::{LogProof, TileId, TileLevel};
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::scopes::as_reader;
use voting_gateway_base::problem::Problem;

use crate::access::viewer::Viewer;
use crate::api::CosignRequest;
use crate::state::GatewayState;

/// The `Cache-Control` value for immutable content.
const CACHE_FOREVER: &str = "public, max-age=31536000, immutable";
const TEXT: &str = "text/plain; charset=utf-8";

fn response(content_type: &'static str, cached: &'static str, body: impl Into<poem::Body>) -> Response {
    Response::builder().content_type(content_type).header("cache-control", cached).body(body)
}

/// Serves the newest checkpoint: the size and root of the log, signed by a quorum.
#[handler]
pub(crate) async fn checkpoint(state: Data<&GatewayState>, Path(id): Path<String>) -> Result<Response, Problem> {
    let election = state.ledgers.election(&id, false)?;
    Ok(response(TEXT, "no-cache", state.boards.checkpoint(election.id()).await?.to_string()))
}

/// Serves the newest checkpoint that a witness has cosigned.
#[handler]
pub(crate) async fn witnessed(state: Data<&GatewayState>, Path(id): Path<String>) -> Result<Response, Problem> {
    let election = state.ledgers.election(&id, false)?;
    let (known, _) = state.boards.witnessed(election.id()).await?.ok_or(Code::NotWitnessed)?;
    Ok(response(TEXT, "no-cache", known.to_string()))
}

/// Accepts a witness's cosignature.
#[handler]
pub(crate) async fn cosign(state: Data<&GatewayState>, Path(id): Path<String>, body: Vec<u8>) -> Result<Response, Problem> {
    let election = state.ledgers.election(&id, false)?.id();
    let request: CosignRequest = serde_json::from_slice(&body)
        .map_err(|error| Problem::new(Code::InvalidRequest, format!("send {{\"checkpoint\": TEXT}}: {error}")))?;
    state.boards.accept_cosigned(election, &request.checkpoint).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// Serves a tile of hashes or of ballots.
#[handler]
pub(crate) async fn tile(
    state: Data<&GatewayState>,
    Path((id, path)): Path<(String, String)>,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let election = state.ledgers.election(&id, false)?;
    let chain = state.ledgers.chains().of(election.id());
    let unknown = |detail: String| Problem::new(Code::UnknownTile, detail);
    let path = format!("tile/{path}");
    let id: TileId = path.parse().map_err(|error: voting_core::board::TileError| unknown(error.to_string()))?;
    let (bytes, cached) = match id.level() {
        TileLevel::Entries => (entries_tile(&state, headers, &election, id).await?, "private, no-cache"),
        TileLevel::Hashes(_) => {
            // A restore can give a running election's tiles other contents under the same names.
            let cached = if election.phase().is_finished() { CACHE_FOREVER } else { "no-cache" };
            (chain.replica.boards().get(election.id()).and_then(|board| board.tile(id)), cached)
        }
    };
    let bytes = bytes.ok_or_else(|| unknown(format!("the log has not grown to `{path}`")))?;
    Ok(response("application/octet-stream", cached, bytes))
}

/// Serves the proof that a ballot is in the log: <https://c2sp.org/tlog-proof>.
#[handler]
pub(crate) async fn proof(state: Data<&GatewayState>, Path((id, ballot)): Path<(String, String)>) -> Result<Response, Problem> {
    let election = state.ledgers.election(&id, false)?;
    let chain = state.ledgers.chains().of(election.id());
    let unknown = || Problem::new(Code::UnknownBallot, "no such ballot is recorded in this election");
    let position = election.ballot_position(state.ledgers.resolve_ballot(&ballot)?).ok_or_else(unknown)?;
    let index_of = |position| chain.replica.boards().get(election.id()).and_then(|board| board.index_of(position));
    let index = index_of(position).ok_or_else(unknown)?;
    let signed = state.boards.checkpoint(election.id()).await?;
    let size = signed.checkpoint().size;
    let inclusion = chain.replica.boards().get(election.id()).and_then(|board| board.prove(index, size));
    let proof = inclusion.and_then(|inclusion| LogProof::new(inclusion, signed));
    let proof = proof.ok_or_else(|| Problem::internal("the log does not reach its own checkpoint"))?;
    Ok(response(TEXT, "no-cache", proof.to_string()))
}

/// Returns a tile of ballots to a caller who may see them.
async fn entries_tile(
    state: &GatewayState,
    headers: &HeaderMap,
    election: &ElectionState,
    id: TileId,
) -> Result<Option<Vec<u8>>, Problem> {
    let caller = as_reader(state.access.caller(headers)).await?;
    if state.access.shows(caller, election, Viewer::sees_ballots).await? {
        return state.boards.entries_tile(election, id).await;
    }
    if election.phase() == Phase::Cancelled {
        return Err(Problem::cancelled(election.cancel_reason()));
    }
    Err(Problem::new(
        Code::ResultsHidden,
        "ballots are shown to those who have voted, and to everyone once the result is published",
    ))
}
