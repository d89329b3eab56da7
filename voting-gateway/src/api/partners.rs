//! Routes for pairings, and for the partner of this server's own elections.

use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{
    ElectionPartner, NewPairing, Pairing, PairingChange, PairingList, PartnerConfirmation, PartnerInvitation, PartnerName,
    PartnerOffer,
};
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::BallotName;

use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct PartnersApi(pub(super) GatewayState);

#[derive(ApiResponse)]
enum PairingRemoved {
    /// Removed.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl PartnersApi {
    /// List the pairings
    ///
    /// For administrators. The list has the partner that guards this server's elections, and the servers that this one guards.
    #[oai(path = "/partners", method = "get", operation_id = "listPairings")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<PairingList>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let mut pairings = self.0.home.list().await?;
        pairings.extend(self.0.guard.list().await?);
        pairings.sort_by(|one, other| one.created_at.cmp(&other.created_at));
        let list = Fields::<PairingList> {
            pairings,
            invitation_expires_at: self.0.home.invitation_expires_at().await?,
            can_pair: self.0.check_can_pair().is_ok(),
            has_copy: self.0.guard.has_copy(),
            can_mail: self.0.guard.can_mail().await,
        };
        Ok(Json(list.build()))
    }

    /// Invite a partner
    ///
    /// For administrators. Send the link to the other organisation's administrator, who pastes it into their own server. It works
    /// once, within seven days, and replaces any earlier link. A server has one partner at a time. A gateway of a network cannot
    /// have one, and responds with `cannot_pair`.
    #[oai(path = "/partners/invitations", method = "post", operation_id = "invitePartner")]
    async fn invite(&self, headers: &HeaderMap) -> Result<Json<PartnerInvitation>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.check_can_pair()?;
        self.0.home.invite().await.map(Json)
    }

    /// Accept an invitation to be a partner
    ///
    /// For administrators. This server contacts the one in the link, and pins its genesis. It guards nothing until both
    /// administrators have confirmed the pairing. The other server gets the caller's e-mail address, so that it can write when this
    /// one is away. A private address or plain HTTP needs the server's setting `private_partners`.
    #[oai(path = "/partners", method = "post", operation_id = "acceptPartnerLink")]
    async fn accept(&self, headers: &HeaderMap, body: Json<NewPairing>) -> Result<Json<Pairing>, Problem> {
        let administrator =
            Some(self.0.access.require_confirmed_admin(headers).await?.account.email).filter(|email| !email.is_empty());
        self.0.check_can_pair()?;
        let pairing = Box::pin(self.0.guard.accept_link(&body.0.link, administrator)).await?;
        audit::note_about(&pairing.id);
        Ok(Json(pairing))
    }

    /// Confirm a pairing
    ///
    /// For administrators. First compare the pairing's `words` with the other administrator, by telephone or in person. If they
    /// differ, end the pairing instead. It is active once both have confirmed it.
    #[oai(path = "/partners/:id/confirm", method = "post", operation_id = "confirmPairing")]
    async fn confirm(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Pairing>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.check_can_pair()?;
        on_either_side(self.0.home.confirm(&id), self.0.guard.confirm(&id)).await.map(Json)
    }

    /// End a pairing
    ///
    /// For the administrators of either server. No new election is guarded from now on. Those that are announced stay guarded until
    /// they are over, and the pairing is `ending` for that long.
    #[oai(path = "/partners/:id/end", method = "post", operation_id = "endPairing")]
    async fn end(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Pairing>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        on_either_side(self.0.home.end(&id), self.0.guard.end(&id)).await.map(Json)
    }

    /// Change a pairing
    ///
    /// For administrators. Members are told what is recorded in their name once the server that holds the elections shares their
    /// addresses, and the partner has named a scrutineer. A field that belongs to the other server gets `invalid_pairing`.
    #[oai(path = "/partners/:id", method = "put", operation_id = "changePairing")]
    async fn change(&self, headers: &HeaderMap, id: Path<String>, body: Json<PairingChange>) -> Result<Json<Pairing>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        on_either_side(self.0.home.change(&id, &body.0), self.0.guard.change(&id, &body.0)).await.map(Json)
    }

    /// Remove a pairing that has ended
    ///
    /// For administrators. At the partner, this also deletes the histories of the elections that it has guarded, and its public
    /// pages about them.
    #[oai(path = "/partners/:id", method = "delete", operation_id = "removePairing")]
    async fn remove(&self, headers: &HeaderMap, id: Path<String>) -> Result<PairingRemoved, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        on_either_side(self.0.home.remove(&id), self.0.guard.remove(&id)).await?;
        Ok(PairingRemoved::NoContent)
    }

    /// Get the partner that would guard a new election
    ///
    /// For organisers. `partner` is omitted unless this server has an active pairing. To use it, create an election or a meeting
    /// with `partner: true`.
    #[oai(path = "/partner", method = "get", operation_id = "getPartnerOffer")]
    async fn offer(&self, headers: &HeaderMap) -> Result<Json<PartnerOffer>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        self.0.partners.offer().await.map(Json)
    }

    /// Get an election's partner
    ///
    /// For whoever may see the election or meeting. A vote has the partner of its meeting. Without one, the response is
    /// `no_partner`. This is only this server's word: the partner's own is on its `page`.
    #[oai(path = "/elections/:id/partner", method = "get", operation_id = "getElectionPartner")]
    async fn of_election(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ElectionPartner>, Problem> {
        let (_, election) = self.0.access.reader(headers, &id).await?;
        self.0.partners.of_election(&election).await?.map(Json).ok_or_else(no_partner)
    }

    /// Get the partner's confirmation of a ballot
    ///
    /// Identify the ballot by its hash or its code. The response proves that the partner has it in its own history: verify it with
    /// the partner's key among the election's trustees. Casting never waits for the partner, so the response is
    /// `not_confirmed_yet` at first, and for as long as the partner is away. A meeting's id finds the ballots of all its votes.
    #[oai(path = "/elections/:id/partner/ballots/:ballot", method = "get", operation_id = "getPartnerConfirmation")]
    async fn confirmation(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        ballot: Path<String>,
    ) -> Result<Json<PartnerConfirmation>, Problem> {
        let (_, election) = self.0.access.reader(headers, &id).await?;
        let root = self.0.ledgers.meeting_of(&election);
        if PartnerName::of(root.definition()).is_none() {
            return Err(no_partner());
        }
        let name: BallotName = ballot.parse()?;
        let counts = if election.is_meeting() { self.0.ledgers.votes_of(&election) } else { vec![election] };
        let found = counts.iter().find_map(|one| name.find_in(one).map(|(hash, _)| (one.id(), hash)));
        let (count, hash) =
            found.ok_or_else(|| Problem::new(Code::UnknownBallot, "no such ballot is recorded in this election"))?;
        let guarding = self.0.partners.guarding(root.id()).await?;
        let note = guarding.and_then(|mut guarding| guarding.statements.remove(&count)).ok_or(Code::NotConfirmedYet)?;
        self.0.boards.confirmation(count, hash, &note).await.map(Json)
    }
}

fn no_partner() -> Problem {
    Problem::new(Code::NoPartner, "no partner guards this election")
}

/// A pairing belongs to one half of this server. The other half does not know its id.
async fn on_either_side<T>(
    as_home: impl Future<Output = Result<T, Problem>>,
    as_partner: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    match as_home.await {
        Err(problem) if problem.is(Code::UnknownPairing) => {}
        outcome => return outcome,
    }
    as_partner.await
}
