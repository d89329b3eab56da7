//! Routes for the elections of other servers that this one guards. They answer from its own history.

use poem::Body;
use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::{Attachment, AttachmentType, Json};
use voting_api::full::Election;
use voting_api::{
    GuardCode, GuardStanding, GuardedBallot, GuardedElection, MemberNotice, MemberObjection, PASS_HEADER, ScrutinyApproval,
    ScrutinyList,
};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::corrections::corrections_in;
use voting_gateway_elections::elections::posts_without_vote;
use voting_gateway_elections::review;
use voting_gateway_ledger::ledger::visibility::unknown_election;
use voting_gateway_partner::guard::{PublicElection, Visitor};

use super::elections::public_model;
use super::models::{RollPlace, VoterStanding, word};
use super::results::result_model;
use super::sealing::sealing_model;
use super::sender::Sender;
use crate::access::bearer_token;
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct GuardedApi(pub(super) GatewayState);

#[OpenApi]
impl GuardedApi {
    /// Get an election that this server guards
    ///
    /// The id is that of another server's election or meeting. It is public from its announcement on, and has this server's own
    /// recount of each published result. If it is for members only, send the pass from the link to this server's page in
    /// `x-election-pass`; this server's administrators need none.
    #[oai(path = "/guarded/:id", method = "get", operation_id = "getGuarded")]
    async fn get(&self, headers: &HeaderMap, sender: Sender, id: Path<String>) -> Result<Json<GuardedElection>, Problem> {
        let public = self.public(headers, &sender, &id).await?;
        let mut shown = self.0.guard.describe(&public).await?;
        for (count, warning) in shown.counts.iter_mut().zip(public.warnings().await?) {
            count.warning = warning;
        }
        let published = public.counts().filter(|election| election.phase() == Phase::Published).cloned().collect();
        review::prepare_each(published).await;
        for (count, election) in shown.counts.iter_mut().zip(public.counts()) {
            if election.phase() == Phase::Published {
                let mut result = result_model(election, &public.replayed().election, public.units().scale());
                result.units = public.units();
                result.replaced_elsewhere = Some(public.replaced_elsewhere(election).await?).filter(|voters| *voters > 0);
                // A replacement may have lost the term for nominations, and only home knows what it replaces.
                result.posts_without_vote = posts_without_vote(election);
                count.result = Some(result);
            }
        }
        Ok(Json(shown))
    }

    /// Download this server's bundle of an election that it guards
    ///
    /// The file has the history that this server has verified, and `voting verify` checks it like any bundle. It is held back
    /// whenever the election's own server would keep its bundle from the public.
    #[oai(path = "/guarded/:id/bundle", method = "get", operation_id = "getGuardedBundle")]
    async fn bundle(&self, headers: &HeaderMap, sender: Sender, id: Path<String>) -> Result<Attachment<Body>, Problem> {
        let public = self.public(headers, &sender, &id).await?;
        let body = Body::from_bytes_stream(self.0.guard.bundle(&public)?);
        let name = format!("election-{}.bundle", public.replayed().election.id());
        Ok(Attachment::new(body).attachment_type(AttachmentType::Attachment).filename(name))
    }

    /// Find a ballot in an election that this server guards
    ///
    /// Identify the ballot by its hash or its code. A meeting's id finds the ballots of all its votes. A ballot that this server has
    /// not seen, or not yet, gets `unknown_ballot`.
    #[oai(path = "/guarded/:id/ballots/:ballot", method = "get", operation_id = "getGuardedBallot")]
    async fn ballot(
        &self,
        headers: &HeaderMap,
        sender: Sender,
        id: Path<String>,
        ballot: Path<String>,
    ) -> Result<Json<GuardedBallot>, Problem> {
        let public = self.public(headers, &sender, &id).await?;
        public.ballot(&ballot).await.map(Json)
    }

    /// Get the rules and the key of an election that this server guards
    ///
    /// `election` is the election or meeting itself, or one of its votes. The response is what a visitor without a session gets
    /// from the election's own server, as far as the ledger says it. A test of the seal can thus be checked without that server.
    #[oai(path = "/guarded/:id/elections/:election", method = "get", operation_id = "getGuardedRules")]
    async fn rules(
        &self,
        headers: &HeaderMap,
        sender: Sender,
        id: Path<String>,
        election: Path<String>,
    ) -> Result<Json<Election>, Problem> {
        let public = self.public(headers, &sender, &id).await?;
        let (replayed, election) = (public.replayed(), public.find(&election)?);
        let standing = VoterStanding::of_voter(election, &replayed.election, None, RollPlace::SignedOut, &|_| true);
        let (trustees, invitations) = (election.definition().secrecy.trustees(), self.0.elections.invitations(election.id()));
        let mut shown = public_model(election);
        shown.sealing = trustees.map(|trustees| sealing_model(trustees, election, invitations, |_| None));
        shown.chain = replayed.last.chain.to_string();
        shown.reason = standing.reason(election.phase()).map(word);
        shown.standing = (!election.is_meeting()).then_some(standing);
        shown.units = public.units();
        shown.corrections = corrections_in(election, replayed.votes.iter().filter(|_| election.is_meeting()));
        Ok(Json(shown))
    }

    /// Accept an alarm
    ///
    /// For this server's administrators. It goes on guarding the election, and the alarm stays public, with the time of this
    /// request. An alarm without `can_accept` gets `alarm_is_final`.
    #[oai(path = "/guarded/:id/alarms/:alarm/accept", method = "post", operation_id = "acceptAlarm")]
    async fn accept_alarm(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        alarm: Path<String>,
    ) -> Result<Json<GuardStanding>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let known = id.parse::<ElectionId>().map_err(|_| unknown_election(&id))?;
        self.0.guard.accept_alarm(known, &alarm).await.map(Json)
    }

    /// Read what is recorded in a member's name
    ///
    /// The code from the member's mail is the only authority. It is in the body so that no log has it. A wrong one gets
    /// `unknown_notice`, as does any code once this server has erased the election's addresses.
    #[oai(path = "/guarded/:id/notice", method = "post", operation_id = "getMemberNotice")]
    async fn notice(&self, sender: Sender, id: Path<String>, body: Json<GuardCode>) -> Result<Json<MemberNotice>, Problem> {
        let id = self.0.guard.admit_code(&id, &sender.address).await?;
        self.0.guard.notice(id, &body.0.code).await.map(Json)
    }

    /// Say "That was not me", or take it back
    ///
    /// The code from the member's mail is the only authority. The scrutineer learns the member's name, and the public only the
    /// number of objections. No objection removes a ballot. After the agreed period, a new one gets `objections_closed`.
    #[oai(path = "/guarded/:id/objection", method = "put", operation_id = "setObjection")]
    async fn object(&self, sender: Sender, id: Path<String>, body: Json<MemberObjection>) -> Result<Json<MemberNotice>, Problem> {
        let id = self.0.guard.admit_code(&id, &sender.address).await?;
        self.0.guard.object(id, &body.0.code, body.0.objects).await.map(Json)
    }

    /// Read the members' addresses and objections
    ///
    /// The code from the scrutineer's mail is the only authority. After the first approved list, only the changes are shown.
    #[oai(path = "/guarded/:id/list", method = "post", operation_id = "getScrutinyList")]
    async fn list(&self, sender: Sender, id: Path<String>, body: Json<GuardCode>) -> Result<Json<ScrutinyList>, Problem> {
        let id = self.0.guard.admit_code(&id, &sender.address).await?;
        self.0.guard.scrutiny(id, &body.0.code).await.map(Json)
    }

    /// Approve the members' addresses
    ///
    /// The code from the scrutineer's mail is the only authority. Nobody is told anything before. The request is refused if the
    /// list has changed since `version` was read.
    #[oai(path = "/guarded/:id/list/approval", method = "post", operation_id = "approveList")]
    async fn approve(&self, sender: Sender, id: Path<String>, body: Json<ScrutinyApproval>) -> Result<Json<ScrutinyList>, Problem> {
        let id = self.0.guard.admit_code(&id, &sender.address).await?;
        self.0.guard.approve(id, &body.0.code, &body.0.version).await.map(Json)
    }
}

impl GuardedApi {
    /// Returns the election if the caller may see it. A token that is not valid makes its sender an ordinary visitor.
    async fn public(&self, headers: &HeaderMap, sender: &Sender, id: &str) -> Result<PublicElection, Problem> {
        let caller = match bearer_token(headers) {
            Some(token) => self.0.access.authenticate_reader(token).await?,
            None => None,
        };
        let visitor = Visitor {
            address: sender.address.clone(),
            pass: headers.get(PASS_HEADER).and_then(|pass| pass.to_str().ok()).map(str::to_owned),
            is_administrator: caller.is_some_and(|caller| caller.is(Role::Admin)),
        };
        Box::pin(self.0.guard.public(id, &visitor)).await
    }
}
