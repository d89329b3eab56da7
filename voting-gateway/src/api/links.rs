//! Routes for distributing voting links by letter, in person or with another program, and for sending one again.

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_core::ids::ElectionId;
use voting_gateway_base::audit::{note_links, note_voter};
use voting_gateway_base::limits::page_len;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::visibility::unknown_election;
use voting_gateway_rolls::roll::envelope::for_envelope;
use voting_gateway_rolls::roll::{Reach, Voter};

use super::models::{HandOutLink, LettersOut, ResendLink, VoterReach, VotingLink, VotingLinkPage};
use super::representatives::link_of_representative;
use super::sender::Sender;
use crate::accounts::{AccountError, normalize_email};
use crate::state::GatewayState;

pub(crate) struct LinksApi(pub(super) GatewayState);

/// A request for a link was taken.
#[derive(ApiResponse)]
enum ResendResponse {
    /// The link is on its way, if the address is on the roll.
    #[oai(status = 204)]
    Taken,
}

#[OpenApi]
impl LinksApi {
    /// List voting links
    ///
    /// For those who run the election. Paged. Keep the links secret: anyone with a link can vote in that voter's place. Voters
    /// whose keys were generated offline have no link, nor do those who have been struck from the roll. Each call is in the audit log.
    #[oai(path = "/elections/:id/links", method = "get", operation_id = "listLinks")]
    async fn list(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
    ) -> Result<Json<VotingLinkPage>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let limit = page_len(limit.0);
        let page = self.0.rolls.page(election.id(), after.as_deref(), limit).await?;
        let next = if page.len() == limit { page.last().map(|(cursor, _)| cursor.clone()) } else { None };
        let home = self.0.organisation.profile().await?.country;
        let mut links = Vec::new();
        for (_, voter) in page {
            if voter.key.is_none() && !self.0.rolls.is_struck(&election, &voter.label).await? {
                links.push(link_model(&self.0, election.id(), voter, &home)?);
            }
        }
        note_links(&format!("links shown: {}", links.len()));
        Ok(Json(VotingLinkPage { links, next }))
    }

    /// Hand out one voter's link
    ///
    /// For those who run the election or meeting, such as at its door. Returns the access code and the link that the voter already
    /// has, to show or to print. Whoever sees them can vote in that voter's place, so each call is in the audit log, under
    /// an id that does not name the voter, and on the voter's card. It is refused with `own_key` if their key was made offline, and
    /// with `roll_frozen` once the roll is frozen. It also takes the label of a meeting's representative.
    #[oai(path = "/elections/:id/links/hand-out", method = "post", operation_id = "handOutLink")]
    async fn hand_out(&self, headers: &HeaderMap, id: Path<String>, body: Json<HandOutLink>) -> Result<Json<VotingLink>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        if let Some(representative) = self.0.rolls.representative_with_id(&election, &body.label).await? {
            note_voter(&self.0.rolls.audit_id(election.id(), &representative.id).await?);
            return Ok(Json(link_of_representative(&self.0, election.id(), representative)?));
        }
        let is_for_letter = body.for_letter == Some(true);
        let voter = self.0.helpdesk.hand_out(&election, &body.label, &caller.account, is_for_letter).await?;
        let audit_id = self.0.rolls.audit_id(election.id(), &voter.label).await?;
        note_voter(&if is_for_letter { format!("{audit_id}, for a letter") } else { audit_id });
        let home = self.0.organisation.profile().await?.country;
        Ok(Json(link_model(&self.0, election.id(), voter, &home)?))
    }

    /// Send a voting link again
    ///
    /// Mails the invitation to the voters who have this address on the roll. The response is the same if there are none. It works
    /// once the organiser has mailed invitations: three times for an address, and then once in four hours. A members-only
    /// election sends the mail too, but always responds with `unknown_election`. So does a draft, whose mail is its call for
    /// nominations.
    #[oai(path = "/elections/:id/links/resend", method = "post", operation_id = "resendLink")]
    async fn resend(&self, device: Sender, id: Path<String>, body: Json<ResendLink>) -> Result<ResendResponse, Problem> {
        let election = self.0.ledgers.election(&id, true)?;
        let is_public = self.0.access.election_for(None, &id).await.is_ok() && self.0.access.admits(None, &election).await?;
        let taken = async {
            let email = normalize_email(&body.email).map_err(AccountError::into_problem)?;
            self.0.mail.check_can_resend(&election).await?;
            self.0.auth.check_resend(&device, election.id(), &email)?;
            self.0.mail.resend_links(election, email);
            Ok(ResendResponse::Taken)
        };
        let taken = taken.await;
        if is_public { taken } else { Err(unknown_election(&id)) }
    }

    /// Send all of a voter's links again
    ///
    /// For somebody who has lost their code, and need not know the election. Mails the invitation of each current election and
    /// meeting that has this address on its roll, and whose invitations were mailed. For a draft, it mails the open call for
    /// nominations. The response is the same if there is none. It works three times for an address, and then once in four hours.
    #[oai(path = "/auth/lost-code", method = "post", operation_id = "resendAllLinks")]
    async fn resend_all(&self, device: Sender, body: Json<ResendLink>) -> Result<ResendResponse, Problem> {
        let email = normalize_email(&body.email).map_err(AccountError::into_problem)?;
        self.0.mail.current().await?.check_can_send()?;
        self.0.auth.check_resend_all(&device, &email)?;
        self.0.mail.resend_all_links(email);
        Ok(ResendResponse::Taken)
    }

    /// Get delivery totals for voting links
    ///
    /// For those who run the election. Reports how many voters get their link by mail, and how many need a letter.
    #[oai(path = "/elections/:id/reach", method = "get", operation_id = "getReach")]
    async fn reach(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<VoterReach>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        Ok(Json(reach_model(self.0.rolls.reach(election.id(), self.0.mail.can_send().await?).await?)))
    }

    /// Mark letters as sent
    ///
    /// For those who run the election. Marks all currently needed letters as sent, or clears all marks. A voter whose mail
    /// bounces or whose link is replaced afterwards needs a new letter.
    #[oai(path = "/elections/:id/letters", method = "put", operation_id = "noteLetters")]
    async fn letters(&self, headers: &HeaderMap, id: Path<String>, body: Json<LettersOut>) -> Result<Json<VoterReach>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        Ok(Json(reach_model(self.0.rolls.mark_letters(election.id(), body.out, self.0.mail.can_send().await?).await?)))
    }
}

const fn reach_model(reach: Reach) -> VoterReach {
    let Reach { by_mail, by_letter, letters_out, own_key } = reach;
    VoterReach { by_mail, by_letter, letters_out, own_key }
}

/// Describes a voter's link for distribution from the country `home`.
pub(super) fn link_model(state: &GatewayState, election: ElectionId, voter: Voter, home: &str) -> Result<VotingLink, Problem> {
    let secret = state.rolls.keyring().loaded(election)?;
    Ok(VotingLink {
        code: voter.code(&secret).to_string(),
        url: state.rolls.link_of(&secret, &voter),
        email: voter.mail_address().map(str::to_owned),
        undeliverable: voter.undeliverable.is_some().then_some(true),
        postal: voter.postal.map(|postal| for_envelope(&postal, home)),
        label: voter.label,
        name: voter.name,
    })
}
