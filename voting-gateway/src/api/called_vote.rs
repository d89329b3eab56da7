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
use voting_gateway_meetings::meetings::{QuestionForm, SharedJson};
use voting_gateway_rolls::roll::Participant;

use super::attendance::participant_in;
use super::elections::ElectionsApi;
use crate::state::GatewayState;

/// How long a hall waits for a block with a certificate of its own. Phones can show a question without the proof.
const PROOF_WAIT: Duration = Duration::from_secs(1);

/// The two pieces of the JSON. `own` takes the place of the closing brace of `shared`.
pub(super) struct QuestionJson {
    pub(super) shared: SharedJson,
    pub(super) own: Bytes,
}

/// Returns the question, if the caller is a member or a representative in the meeting.
pub(super) async fn pieces(
    state: &GatewayState,
    headers: &HeaderMap,
    meeting: &ElectionState,
    vote: ElectionId,
    units: RollUnits,
    form: QuestionForm,
) -> Option<QuestionJson> {
    let own = own_piece(state, headers, meeting).await?;
    let shared = state.meetings.feeds.question(meeting.id(), vote, units, form, || shared_piece(state, vote, form).boxed()).await?;
    Some(QuestionJson { shared, own })
}

/// Writes the fields that are the same for everybody.
async fn shared_piece(state: &GatewayState, vote: ElectionId, form: QuestionForm) -> Option<SharedJson> {
    let proof = match form {
        // The API's description requires the field, and generated clients refuse a response without it.
        QuestionForm::Lean => String::new(),
        QuestionForm::Proven => {
            let proof = tokio::time::timeout(PROOF_WAIT, state.ledgers.election_proof(vote)).await.ok()?.ok()?;
            STANDARD.encode(proof.to_canonical())
        }
    };
    let election = ElectionsApi(state.clone()).show(vote, None).await.ok()?.0;
    let mut json = format!(r#"{{"election":{},"proof":"{proof}""#, election.to_json_string());
    if form == QuestionForm::Proven && election.sealing.is_some() {
        let charter = state.meetings.current(vote).ok()?.charter();
        json += &format!(r#","charter":"{}""#, STANDARD.encode(charter.to_canonical()));
    }
    json.push('}');
    Some(SharedJson::new(json))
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
