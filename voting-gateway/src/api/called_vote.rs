//! The `question` of a meeting: all that a phone needs when a vote is called, in the response that it is waiting for.
//!
//! The JSON of a [`CalledVote`](voting_api::full::CalledVote) is written in two pieces. The first is the same for everybody, so a hall
//! shares one copy. The second is the caller's own.
//!
//! It only saves requests. Whatever goes wrong, the field is left out, and the client learns why from the routes that it stands for.

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use futures_util::FutureExt as _;
use poem::http::HeaderMap;
use poem_openapi::types::ToJSON as _;
use voting_api::RollUnits;
use voting_core::codec::Canonical as _;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_rolls::roll::Participant;

use super::attendance::participant_in;
use super::elections::ElectionsApi;
use crate::state::GatewayState;

/// How long a hall waits for a block with a certificate of its own. Phones can show a question without the proof.
const PROOF_WAIT: Duration = Duration::from_secs(1);

/// Returns the two pieces of the JSON, if the caller is a member or a representative in the meeting.
pub(super) async fn pieces(
    state: &GatewayState,
    headers: &HeaderMap,
    meeting: &ElectionState,
    vote: ElectionId,
    units: RollUnits,
) -> Option<[Bytes; 2]> {
    let own = own_piece(state, headers, meeting).await?;
    let shared = state.meetings.feeds.question(meeting.id(), vote, units, || shared_piece(state, vote).boxed()).await?;
    Some([shared, own])
}

/// Writes the opening brace, and the fields that are the same for everybody.
async fn shared_piece(state: &GatewayState, vote: ElectionId) -> Option<Bytes> {
    let proof = tokio::time::timeout(PROOF_WAIT, state.ledgers.election_proof(vote)).await.ok()?.ok()?;
    let election = ElectionsApi(state.clone()).show(vote, None).await.ok()?.0;
    let mut json = format!(r#"{{"election":{},"proof":"{}""#, election.to_json_string(), STANDARD.encode(proof.to_canonical()));
    if election.sealing.is_some() {
        let charter = state.meetings.current(vote).ok()?.charter();
        json += &format!(r#","charter":"{}""#, STANDARD.encode(charter.to_canonical()));
    }
    Some(json.into())
}

/// Writes the caller's own fields, and the closing brace.
///
/// The caller is authenticated only now, because their link or session may have been revoked while they waited.
async fn own_piece(state: &GatewayState, headers: &HeaderMap, meeting: &ElectionState) -> Option<Bytes> {
    // No scope lets a program read a standing.
    let caller = state.access.caller(headers).await.ok()?.filter(|caller| !caller.is_program())?;
    let (pseudonym, person) = participant_in(state, meeting, caller.account).await.ok()?;
    let standing = state.door.standing(meeting.id(), &person).await.ok()?;
    let standing = serde_json::to_string(&standing).ok()?;
    let json = match &person {
        Participant::Member(voter) => {
            let weight = meeting.voter(&pseudonym).map_or(voter.weight, |record| record.weight);
            format!(r#","standing":{standing},"my_weight":{weight}}}"#)
        }
        Participant::Representative(_) => format!(r#","standing":{standing}}}"#),
    };
    Some(json.into())
}
