//! Routes for trustees, and for earlier clients that challenge a sealed ballot. Their entries are signed, so they need no session.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_core::block::EntryBytes;
use voting_core::codec::Canonical;
use voting_core::crypto::PublicKey;
use voting_core::entry::{Entry, EntryError, VerifiedEntry};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::ceremony::sealed;
use voting_gateway_elections::elections::forget::shared_keys;
use voting_gateway_elections::elections::trustees::Invitee;

use super::models::{CeremonyModel, EntryPlace, SignedEntry, TrusteeAnswer, TrusteeInvitation, TrusteeKeyUse, TrusteeLink};
use crate::state::GatewayState;

pub(crate) struct TrusteesApi(pub(super) GatewayState);

/// An entry is recorded.
#[derive(ApiResponse)]
enum EntryResponse {
    /// It is recorded.
    #[oai(status = 201)]
    Recorded(Json<EntryPlace>),
}

/// A challenge is valid.
#[derive(ApiResponse)]
enum ChallengeResponse {
    /// It is valid. It is not recorded, so `height` and `index` are 0.
    #[oai(status = 201)]
    Dropped(Json<EntryPlace>),
}

#[OpenApi]
impl TrusteesApi {
    /// Get a sealed election's key ceremony
    ///
    /// Returns all messages so far, for anyone to replay. Trustees have no accounts, so this needs only the election's id, even
    /// before publication.
    #[oai(path = "/elections/:id/ceremony", method = "get", operation_id = "getCeremony")]
    async fn ceremony(&self, id: Path<String>) -> Result<Json<CeremonyModel>, Problem> {
        let election = self.0.ledgers.election(&id, true)?;
        let sealed = sealed(&election)?;
        let ceremony = sealed.ceremony();
        Ok(Json(CeremonyModel {
            definition: STANDARD.encode(election.charter().to_canonical()),
            record: STANDARD.encode(ceremony.record().to_canonical()),
            phase: ceremony.phase().to_string(),
            waits_for: ceremony.missing().into_iter().collect(),
        }))
    }

    /// Ask whether the trustees should delete their keys
    ///
    /// Together, their keys can decrypt single ballots for as long as they exist. Whoever may read the ceremony may ask.
    #[oai(path = "/elections/:id/trustees/key-use", method = "get", operation_id = "getTrusteeKeyUse")]
    async fn key_use(&self, id: Path<String>) -> Result<Json<TrusteeKeyUse>, Problem> {
        let (election, chains) = (self.0.ledgers.election(&id, true)?, self.0.ledgers.chains().snapshot());
        sealed(&election)?;
        Ok(Json(TrusteeKeyUse {
            erased_at: chains.state_of(election.id()).and_then(|state| state.erased_at(election.id())).map(|at| at.to_string()),
            shared_keys: shared_keys(&chains, &election).iter().map(ToString::to_string).collect(),
        }))
    }

    /// End a ceremony phase without the missing trustees
    ///
    /// For those who run the election. Excludes the trustees who have not done their part.
    #[oai(path = "/elections/:id/ceremony/close", method = "post", operation_id = "closeCeremonyPhase")]
    async fn close(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<CeremonyModel>, Problem> {
        let (_, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        self.0.elections.end_ceremony_phase(&election).await?;
        self.ceremony(id).await
    }

    /// Get a trustee's invitation
    ///
    /// For invited trustees. The code is the part of the link after the `#`.
    #[oai(path = "/elections/:id/trustees/invitation", method = "post", operation_id = "getTrusteeInvitation")]
    async fn invitation(&self, id: Path<String>, body: Json<TrusteeLink>) -> Result<Json<TrusteeInvitation>, Problem> {
        self.invitee(&id, &body.code)
    }

    /// Submit a trustee's key
    ///
    /// For invited trustees, while the election is a draft. Each link accepts one key.
    #[oai(path = "/elections/:id/trustees/key", method = "put", operation_id = "putTrusteeKey")]
    async fn key(&self, id: Path<String>, body: Json<TrusteeAnswer>) -> Result<Json<TrusteeInvitation>, Problem> {
        let key = body
            .key
            .parse::<PublicKey>()
            .map_err(|error| Problem::with_second_status(Code::InvalidRequest, format!("key: {error}")))?;
        self.0.elections.set_trustee_key(&id, &body.code, key).await?;
        self.invitee(&id, &body.code)
    }

    /// Submit a trustee's step
    ///
    /// A step of the ceremony, of a mix or of the decryption, signed with the key that the election names.
    #[oai(path = "/elections/:id/trustees", method = "post", operation_id = "postTrusteeStep")]
    async fn step(&self, id: Path<String>, body: Json<SignedEntry>) -> Result<EntryResponse, Problem> {
        let act = self.verified(&id, &body.entry, "trustee's act", |entry| matches!(entry, Entry::Trustee(_)))?;
        let position = self.0.elections.record(act).await?;
        Ok(EntryResponse::Recorded(Json(EntryPlace { height: position.height.0, index: position.index })))
    }

    /// Challenge a sealed ballot
    ///
    /// Only for earlier clients. **Do not call this: it shows the ballot's choices to the gateway.** The gateway checks the
    /// opening, and neither records nor keeps it. Test a seal on a second device instead, as docs/SPEC.md describes.
    #[oai(path = "/elections/:id/challenges", method = "post", operation_id = "postChallenge", deprecated)]
    async fn challenge(&self, id: Path<String>, body: Json<SignedEntry>) -> Result<ChallengeResponse, Problem> {
        let challenge = Arc::new(self.verified(&id, &body.entry, "challenge", |entry| matches!(entry, Entry::Challenge(_)))?);
        if let Entry::Challenge(signed) = challenge.entry() {
            self.0.elections.drop_challenge(&signed.content.ballot, &challenge).await?;
        }
        Ok(ChallengeResponse::Dropped(Json(EntryPlace { height: 0, index: 0 })))
    }
}

impl TrusteesApi {
    fn invitee(&self, id: &str, code: &str) -> Result<Json<TrusteeInvitation>, Problem> {
        let election = self.0.ledgers.election(id, true)?;
        let Invitee { definition, trustees, trustee, is_awaited } = self.0.elections.invitee(&election, code)?;
        Ok(Json(TrusteeInvitation {
            name: trustee.name.clone(),
            title: definition.title.clone(),
            created_by: definition.created_by.clone(),
            trustees: trustees.trustees.iter().map(|trustee| trustee.name.clone()).collect(),
            threshold: trustees.threshold,
            key: (!is_awaited).then(|| trustee.key.to_string()),
        }))
    }

    /// Verifies a signed entry of the expected kind and election.
    fn verified(&self, id: &str, entry: &str, what: &str, is_kind: fn(&Entry) -> bool) -> Result<VerifiedEntry, Problem> {
        let malformed = |reason: String| Problem::new(Code::MalformedEntry, format!("entry: {reason}"));
        let bytes = STANDARD.decode(entry).map_err(|error| malformed(format!("not base64: {error}")))?;
        let chain = id
            .parse()
            .map_or_else(|_| self.0.ledgers.chains().main().clone(), |id| self.0.ledgers.chains().of(id))
            .replica
            .state()
            .chain();
        let verified = VerifiedEntry::verify(EntryBytes::new(bytes), chain).map_err(|error| match error {
            EntryError::Decode(_) => malformed(error.to_string()),
            error => error.into(),
        })?;
        let entry = verified.entry();
        let election = self.0.ledgers.election(id, true)?;
        if !is_kind(entry) {
            return Err(malformed(format!("this is not a valid {what}")));
        }
        if entry.election() != Some(election.id()) {
            return Err(Problem::new(Code::WrongElection, format!("the {what} is for another election")));
        }
        Ok(verified)
    }
}
