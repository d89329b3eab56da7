//! Routes for ballots and receipts. A ballot signed by a certified key needs no session.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_cluster::EntryStatus;
use voting_core::ballot::{Selection, SignedBallot};
use voting_core::codec::Canonical;
use voting_core::crypto::PublicKey;
use voting_core::ids::{BallotHash, ElectionId};
use voting_core::state::{ElectionState, Position};

use super::models::{BallotNotes, BallotStatus, CastBallot, Noted, NotedReceipt, NotedStatus, PendingBallot, ReceiptModel};
use super::voters::{Enrolled, enrolled};
use crate::auth::caller::Caller;
use crate::codes::Code;
use crate::elections::Cast;
use crate::ledger::visibility::unknown_election;
use crate::problem::Problem;
use crate::state::GatewayState;

pub(crate) struct VotesApi(pub(super) GatewayState);

/// The response to a cast ballot.
#[derive(ApiResponse)]
enum CastResponse {
    /// The same ballot was recorded before.
    #[oai(status = 200)]
    AlreadyRecorded(Json<NotedReceipt>),
    /// The ballot is recorded.
    #[oai(status = 201)]
    Recorded(Json<NotedReceipt>),
    /// The ballot is pending. Poll the status URL, or send the same bytes again.
    #[oai(status = 202)]
    Pending(Json<PendingBallot>, #[oai(header = "Location")] String),
}

#[OpenApi]
impl VotesApi {
    /// Cast a ballot
    ///
    /// Answers 201 with a receipt once a quorum of authorities has the ballot on disk, or 202 if that
    /// takes longer. A server that waits for its continuous copy answers 201 only once the ballot is there too. Sending the same bytes again is harmless.
    ///
    /// A ballot needs no session. With `certify=true` it does: if the voter has no key yet, the ballot's key is certified in the same
    /// step. A key is never replaced this way, so after `key_not_certified`, have it certified and send the ballot again.
    #[oai(path = "/votes/:election_id", method = "put", operation_id = "castBallot")]
    async fn cast(
        &self,
        headers: &HeaderMap,
        election_id: Path<String>,
        /// Certifies the ballot's key for the signed-in voter, if they have none.
        certify: Query<Option<bool>>,
        body: Json<CastBallot>,
    ) -> Result<CastResponse, Problem> {
        // Hundreds of these futures wait for a block at a time, so what not every ballot needs is boxed.
        let caller = if certify.0 == Some(true) { Some(Box::new(Box::pin(self.0.access.signed_in(headers)).await?)) } else { None };
        let bytes = STANDARD
            .decode(&body.ballot)
            .map_err(|error| Problem::new(Code::MalformedBallot, format!("ballot: not base64: {error}")))?;
        let signed = SignedBallot::from_canonical(&bytes)
            .map_err(|error| Problem::new(Code::MalformedBallot, format!("ballot: {error}")))?;
        let election = self.0.ledgers.election(&election_id, false)?;
        let key = signed.ballot.voter;
        match self.record(&election, &body, &signed, caller.as_deref()).await {
            Err(_) if Box::pin(self.is_outsider(&election_id, &key, caller.as_deref())).await? => {
                Err(unknown_election(&election_id))
            }
            outcome => outcome,
        }
    }

    /// Get a ballot's status
    ///
    /// Works on any gateway. Identify the ballot by its hash or, once it is recorded, by its code. If `pending` turns into
    /// `unknown`, the ballot was lost in a crash: send it again.
    #[oai(path = "/ballots/:hash", method = "get", operation_id = "getBallot")]
    async fn status(&self, hash: Path<String>) -> Result<Json<NotedStatus>, Problem> {
        let hash = self.0.ledgers.resolve_ballot(&hash)?;
        let unknown = BallotStatus {
            ballot_hash: hash.to_string(),
            code: hash.code(),
            status: "unknown".to_owned(),
            height: None,
            index: None,
            reason_code: None,
            reason: None,
            receipt_url: None,
        };
        let status = match self.0.ledgers.review_ballot(hash).await {
            EntryStatus::Final(position) => BallotStatus {
                status: "final".to_owned(),
                height: Some(position.height.0),
                index: Some(position.index),
                receipt_url: Some(format!("{}/ballots/{hash}/receipt", self.0.path)),
                ..unknown
            },
            EntryStatus::Refused { code, reason } => {
                BallotStatus { status: "refused".to_owned(), reason_code: Some(code.into_owned()), reason: Some(reason), ..unknown }
            }
            EntryStatus::Pending => BallotStatus { status: "pending".to_owned(), ..unknown },
            EntryStatus::Unknown => unknown,
        };
        let notes = match self.0.ledgers.chains().find_ballot(hash) {
            Some((election, position)) => self.notes(election, position).await?,
            None => BallotNotes::default(),
        };
        Ok(Json(Noted(status, notes)))
    }

    /// Get a recorded ballot's receipt
    ///
    /// Identify the ballot by its hash or its code.
    #[oai(path = "/ballots/:hash/receipt", method = "get", operation_id = "getReceipt")]
    async fn receipt(&self, hash: Path<String>) -> Result<Json<NotedReceipt>, Problem> {
        let hash = self.0.ledgers.resolve_ballot(&hash)?;
        let found = self.0.ledgers.chains().find_ballot(hash);
        let (election, position) =
            found.ok_or_else(|| Problem::new(Code::UnknownBallot, format!("no ballot {hash} is recorded")))?;
        self.0.ledgers.require_safe(election, position.height).await?;
        self.receipt_of(election, hash, position).await
    }
}

impl VotesApi {
    async fn record(
        &self,
        election: &Arc<ElectionState>,
        request: &CastBallot,
        signed: &SignedBallot,
        caller: Option<&Caller>,
    ) -> Result<CastResponse, Problem> {
        if signed.ballot.election != election.id() {
            return Err(Problem::new(Code::WrongElection, format!("the ballot is for election {}", signed.ballot.election)));
        }
        check_readable(request, &signed.ballot.selections)?;
        let (id, hash) = (election.id(), signed.hash());
        let (roll, mut voter) = (self.0.ledgers.meeting_of(election), None);
        if let Some(caller) = caller.filter(|_| roll.voter_of_key(&signed.ballot.voter).is_none()) {
            let Enrolled { label, pseudonym, entitlement } = Box::pin(enrolled(&self.0, caller.account.clone(), &roll)).await?;
            // Before the cast, because the ballot may be recorded after this request has ended.
            self.0.mail.note_certified(roll.id(), &label, pseudonym).await?;
            voter = Some((pseudonym, entitlement));
        }
        Ok(match self.0.elections.cast(election, (hash, signed), voter).await? {
            Cast::Recorded(position) => CastResponse::Recorded(self.receipt_of(id, hash, position).await?),
            Cast::AlreadyRecorded(position) => CastResponse::AlreadyRecorded(self.receipt_of(id, hash, position).await?),
            Cast::Pending => self.pending(hash),
        })
    }

    /// In a members-only election, a ballot that comes without a session must show by its key that the sender is a member.
    async fn is_outsider(&self, id: &str, key: &PublicKey, caller: Option<&Caller>) -> Result<bool, Problem> {
        let meeting = self.0.ledgers.meeting_of(&self.0.ledgers.election(id, false)?);
        Ok(meeting.voter_of_key(key).is_none() && !self.0.access.admits(caller, &meeting).await?)
    }

    fn pending(&self, hash: BallotHash) -> CastResponse {
        let status_url = format!("{}/ballots/{hash}", self.0.path);
        let pending = PendingBallot { ballot_hash: hash.to_string(), status: "pending".to_owned(), status_url: status_url.clone() };
        CastResponse::Pending(Json(pending), status_url)
    }

    async fn receipt_of(&self, election: ElectionId, hash: BallotHash, position: Position) -> Result<Json<NotedReceipt>, Problem> {
        let (receipt, recorded_at) = self.0.ledgers.receipt(election, position).await?;
        let model = ReceiptModel {
            election_id: receipt.election.to_string(),
            ballot_hash: hash.to_string(),
            code: hash.code(),
            height: position.height.0,
            index: position.index,
            recorded_at: recorded_at.to_string(),
            proof: STANDARD.encode(receipt.to_canonical()),
        };
        Ok(Json(Noted(model, self.notes(election, position).await?)))
    }

    async fn notes(&self, election: ElectionId, position: Position) -> Result<BallotNotes, Problem> {
        let replaced = self.0.ledgers.replaced_by_paper(election, &[position]).await?;
        Ok(BallotNotes { replaced_by_paper: replaced.contains(&position).then_some(true) })
    }
}

/// Checks that the readable selections match the signed ones, so that nobody sees one choice and signs another.
fn check_readable(request: &CastBallot, signed: &[Selection]) -> Result<(), Problem> {
    match request.selections().map_err(|_| Code::InvalidSelections)? {
        Some(readable) if readable != signed => Err(Code::SelectionsDiffer.into()),
        _ => Ok(()),
    }
}
