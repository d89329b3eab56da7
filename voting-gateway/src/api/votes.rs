//! Routes for ballots and receipts. A ballot signed by a certified key needs no session.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::{BallotStatus, Fields, ReceiptModel};
use voting_cluster::EntryStatus;
use voting_core::ballot::{Ballot, Selection, SignedBallot};
use voting_core::codec::Canonical;
use voting_core::election::RevoteRule;
use voting_core::ids::{BallotHash, ElectionId};
use voting_core::state::{ElectionState, Fate, Position};
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Instructions, ballot_fate};
use voting_gateway_elections::elections::Cast;
use voting_gateway_ledger::ledger::members::signer_of;
use voting_gateway_ledger::ledger::visibility::unknown_election;

use super::models::{BallotFate, CastBallot, PendingBallot};
use super::voters::{Enrolled, enrolled, revoke_key_if_signed_out};
use crate::state::GatewayState;

pub(crate) struct VotesApi(pub(super) GatewayState);

/// The response to a cast ballot.
#[derive(ApiResponse)]
enum CastResponse {
    /// The same ballot was recorded before.
    #[oai(status = 200)]
    AlreadyRecorded(Json<ReceiptModel>),
    /// The ballot is recorded.
    #[oai(status = 201)]
    Recorded(Json<ReceiptModel>),
    /// The ballot is pending. Poll the status URL, or send the same bytes again.
    #[oai(status = 202)]
    Pending(Json<PendingBallot>, #[oai(header = "Location")] String),
}

/// A ballot for an election that its sender may know of.
struct Admitted {
    election: Arc<ElectionState>,
    signed: SignedBallot,
    /// Who wants the ballot's key certified.
    caller: Option<Box<Caller>>,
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
        let admit = || Box::pin(self.admit(headers, &election_id.0, certify.0 == Some(true), &body.0));
        let mut admitted = admit().await;
        // The election or the key may be in a block that has not arrived. A hidden election waits like an unknown one.
        if admitted.is_err()
            && let Ok(id) = election_id.0.parse::<ElectionId>()
        {
            Box::pin(self.0.ledgers.catch_up(id)).await?;
            admitted = admit().await;
        }
        let Admitted { election, signed, caller } = admitted?;
        self.record(headers, &election, &body, &signed, caller.as_deref()).await
    }

    /// Get a ballot's status
    ///
    /// Works on any gateway. Identify the ballot by its hash or, once it is recorded, by its code. If `pending` turns into
    /// `unknown`, the ballot was lost in a crash: send it again.
    ///
    /// `final` means that the ballot is recorded. Only `fate` says whether it counts: a later one may have replaced it, for example.
    #[oai(path = "/ballots/:hash", method = "get", operation_id = "getBallot")]
    async fn status(&self, hash: Path<String>) -> Result<Json<BallotStatus>, Problem> {
        let hash = self.0.ledgers.resolve_ballot(&hash)?;
        let mut position: Option<Position> = None;
        let mut reason_code = None;
        let mut reason = None;
        let mut translations = None;
        let stage = match self.0.ledgers.review_ballot(hash).await {
            EntryStatus::Final(recorded) => {
                position = Some(recorded);
                "final"
            }
            EntryStatus::Refused { code, reason: why } => {
                translations = Some(Problem::refused(&code, why.clone()).sentences());
                reason_code = Some(code.into_owned());
                reason = Some(why);
                "refused"
            }
            EntryStatus::Pending => "pending",
            EntryStatus::Unknown => "unknown",
        };
        let mut replaced_by_paper = None;
        let mut struck = None;
        let mut fate = None;
        if let Some((election, position)) = self.0.ledgers.chains().find_ballot(hash) {
            (replaced_by_paper, struck) = self.paper_and_strike(election, position).await?;
            // A ballot that still waits for the continuous copy must not look like a success.
            if stage == "final" {
                fate = Some(self.fate(election, position).await?);
            }
        }
        let status = Fields::<BallotStatus> {
            ballot_hash: hash.to_string(),
            code: hash.code(),
            status: stage.to_owned(),
            height: position.map(|position| position.height.0),
            index: position.map(|position| position.index),
            reason_code,
            reason,
            translations,
            receipt_url: position.map(|_| format!("{}/ballots/{hash}/receipt", self.0.path)),
            fate,
            replaced_by_paper,
            struck,
        };
        Ok(Json(status.build()))
    }

    /// Get a recorded ballot's receipt
    ///
    /// Identify the ballot by its hash or its code.
    #[oai(path = "/ballots/:hash/receipt", method = "get", operation_id = "getReceipt")]
    async fn receipt(&self, hash: Path<String>) -> Result<Json<ReceiptModel>, Problem> {
        let hash = self.0.ledgers.resolve_ballot(&hash)?;
        let found = self.0.ledgers.chains().find_ballot(hash);
        let (election, position) =
            found.ok_or_else(|| Problem::new(Code::UnknownBallot, format!("no ballot {hash} is recorded")))?;
        self.0.ledgers.require_safe(election, position.height).await?;
        self.receipt_of(election, hash, position).await
    }
}

impl VotesApi {
    /// Reads a ballot and finds its election. An outsider gets the same problems as for an election that does not exist.
    async fn admit(&self, headers: &HeaderMap, id: &str, certify: bool, request: &CastBallot) -> Result<Admitted, Problem> {
        let caller = if certify { Some(Box::new(Box::pin(self.0.access.signed_in(headers)).await?)) } else { None };
        let bytes = STANDARD
            .decode(&request.ballot)
            .map_err(|error| Problem::new(Code::MalformedBallot, format!("ballot: not base64: {error}")))?;
        let signed = SignedBallot::from_canonical(&bytes)
            .map_err(|error| Problem::new(Code::MalformedBallot, format!("ballot: {error}")))?;
        let election = self.0.ledgers.election(id, false)?;
        if self.is_outsider(&election, &signed, caller.as_deref()).await? {
            return Err(unknown_election(id));
        }
        Ok(Admitted { election, signed, caller })
    }

    async fn record(
        &self,
        headers: &HeaderMap,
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
        // A ballot that was recorded before the amendment still gets its receipt.
        if voting_gateway_elections::agenda::is_outdated(&self.0.ledgers.chains().of(id).replica.state(), election)
            && election.ballot_position(hash).is_none()
        {
            return Err(Problem::worded(Code::OutOfOrder, "refusal-ballot-on-old-wording", &[]));
        }
        let roll = self.0.ledgers.meeting_of(election);
        if election.ballot_position(hash).is_none() {
            self.check_not_instructed(election, &roll, &signed.ballot)?;
        }
        let mut voter = None;
        let mut lasting_key_of = None;
        if let Some(caller) = caller.filter(|_| signer_of(&roll, &signed.ballot.voter).is_none()) {
            let Enrolled { label, pseudonym, entitlement } =
                Box::pin(enrolled(&self.0, caller.account.clone(), &roll, signed.ballot.voter)).await?;
            // Before the cast, because the ballot may be recorded after this request has ended.
            self.0.mail.note_certified(roll.id(), &label, pseudonym).await?;
            voter = Some((pseudonym, entitlement));
            if roll.terms().have_attendance() || roll.definition().revote == RevoteRule::LastCounts {
                lasting_key_of = Some(label);
            }
        }
        let cast = self.0.elections.cast(election, (hash, signed), voter).await?;
        // The ballot is cast, so its sender must get the receipt in any case.
        if let Some(label) = lasting_key_of
            && let Err(problem) = Box::pin(revoke_key_if_signed_out(&self.0, headers, roll.id(), &label)).await
        {
            tracing::warn!(election = %id, code = problem.code(), "a voter's session did not outlast their first ballot");
        }
        Ok(match cast {
            Cast::Recorded(position) => CastResponse::Recorded(self.receipt_of(id, hash, position).await?),
            Cast::AlreadyRecorded(position) => CastResponse::AlreadyRecorded(self.receipt_of(id, hash, position).await?),
            Cast::Pending => self.pending(hash),
        })
    }

    /// Refuses a holder's ballot for a member who voted early on the same question. The authorities would accept it.
    fn check_not_instructed(&self, vote: &ElectionState, meeting: &ElectionState, ballot: &Ballot) -> Result<(), Problem> {
        let Some(member) = meeting.attendance().grantor(vote.proxy_number(ballot.sequence)) else { return Ok(()) };
        let state = self.0.ledgers.chains().of(vote.id()).replica.state();
        if Instructions::in_vote(&state, vote).is_some_and(|instructions| instructions.bind(&member)) {
            return Err(Code::Instructed.into());
        }
        Ok(())
    }

    /// In a members-only election, a ballot that comes without a session must show that the sender is a member: by its key, or by
    /// being recorded already.
    async fn is_outsider(
        &self,
        election: &Arc<ElectionState>,
        signed: &SignedBallot,
        caller: Option<&Caller>,
    ) -> Result<bool, Problem> {
        let meeting = self.0.ledgers.meeting_of(election);
        if signer_of(&meeting, &signed.ballot.voter).is_some() || election.ballot_position(signed.hash()).is_some() {
            return Ok(false);
        }
        Ok(!Box::pin(self.0.access.admits(caller, &meeting)).await?)
    }

    fn pending(&self, hash: BallotHash) -> CastResponse {
        let status_url = format!("{}/ballots/{hash}", self.0.path);
        let pending = PendingBallot { ballot_hash: hash.to_string(), status: "pending".to_owned(), status_url: status_url.clone() };
        CastResponse::Pending(Json(pending), status_url)
    }

    async fn receipt_of(&self, election: ElectionId, hash: BallotHash, position: Position) -> Result<Json<ReceiptModel>, Problem> {
        let (receipt, recorded_at) = self.0.ledgers.receipt(election, position).await?;
        let (replaced_by_paper, struck) = self.paper_and_strike(election, position).await?;
        let model = Fields::<ReceiptModel> {
            election_id: receipt.election.to_string(),
            ballot_hash: hash.to_string(),
            code: hash.code(),
            height: position.height.0,
            index: position.index,
            recorded_at: recorded_at.to_string(),
            proof: STANDARD.encode(receipt.to_canonical()),
            replaced_by_paper,
            struck,
        };
        Ok(Json(model.build()))
    }

    async fn fate(&self, id: ElectionId, ballot: Position) -> Result<BallotFate, Problem> {
        let state = self.0.ledgers.chains().of(id).replica.state();
        let election = state.election(id).ok_or_else(|| Problem::no_election(id))?;
        let origins = self.0.ledgers.ballot_origins(election, &[ballot]).await?;
        ballot_fate(&state, election, ballot, &origins).map_err(Problem::internal)
    }

    /// Returns a ballot's fields `replaced_by_paper` and `struck`.
    async fn paper_and_strike(&self, election: ElectionId, ballot: Position) -> Result<(Option<bool>, Option<bool>), Problem> {
        let fates = self.0.ledgers.taken_out(election, &[ballot]).await?;
        let is = |fate: Fate| fates.contains(&Some(fate)).then_some(true);
        Ok((is(Fate::ReplacedByPaper), is(Fate::Struck)))
    }
}

/// Checks that the readable selections match the signed ones, so that nobody sees one choice and signs another.
fn check_readable(request: &CastBallot, signed: &[Selection]) -> Result<(), Problem> {
    match request.selections().map_err(|_| Code::InvalidSelections)? {
        Some(readable) if readable != signed => Err(Code::SelectionsDiffer.into()),
        _ => Ok(()),
    }
}
