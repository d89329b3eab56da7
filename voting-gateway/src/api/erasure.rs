//! Routes that erase personal data, put it on hold, and export that of one member.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{ErasureStatus, Fields, MemberErased, MemberExport};
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_office::erasure::{Dossier, Listing};
use voting_gateway_rolls::members::member_item;

use super::mail::mailed_voter;
use super::models::{MailRecord, MailedVoter, MemberLookup, NewHold, Retention, RollEntry};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct ErasureApi(pub(super) GatewayState);

#[OpenApi]
impl ErasureApi {
    /// Get whether an election's personal data is erased
    ///
    /// Those who run the election also see its hold, when the retention period ends, and what was erased.
    #[oai(path = "/elections/:id/erasure", method = "get", operation_id = "getErasure")]
    async fn status(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ErasureStatus>, Problem> {
        let (caller, election) = self.0.access.reader(headers, &id).await?;
        match caller {
            Some(caller) if self.0.access.runs(&caller, election.id()).await? => {
                let mut status = self.0.erasures.status(&election).await?;
                let owner = self.0.ledgers.meeting_of(&election);
                (status.former_copies, status.buckets) = self.0.erasures.places(Some(&owner)).await?;
                Ok(Json(status))
            }
            _ => Ok(Json(self.0.erasures.public_status(election.id()))),
        }
    }

    /// Erase an election's personal data
    ///
    /// For those who run a finished election or meeting. Erases the roll, the mail records, the link from people to pseudonyms
    /// and the server's decryption key, for good. A meeting also loses the secretary's text in its minutes, so save those first.
    /// The result and the bundle stay. It is safe to repeat. If the request times out,
    /// the server finishes the erasure by itself.
    #[oai(path = "/elections/:id/erasure", method = "post", operation_id = "eraseElection")]
    async fn erase(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ErasureStatus>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let report = self.0.erasures.erase(&election).await?;
        let mut status = self.0.erasures.public_status(election.id());
        status.report = Some(report);
        status.awaited_partner = self.0.erasures.awaited_partner(&election).await?;
        (status.former_copies, status.buckets) = self.0.erasures.places(Some(&election)).await?;
        Ok(Json(status))
    }

    /// Put an election's personal data on hold
    ///
    /// For those who run the election. Until an administrator lifts the hold, neither a request nor the retention period erases it.
    #[oai(path = "/elections/:id/erasure/hold", method = "put", operation_id = "placeHold")]
    async fn hold(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewHold>) -> Result<Json<ErasureStatus>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let by = Some(&caller.account.name).filter(|name| !name.is_empty()).unwrap_or(&caller.account.email);
        self.0.erasures.hold(election.id(), &body.reason, by).await?;
        Ok(Json(self.0.erasures.status(&election).await?))
    }

    /// Lift the hold on an election's personal data
    ///
    /// For administrators, because the dispute may be about an organiser. If the retention period has ended, the data is erased
    /// at once.
    #[oai(path = "/elections/:id/erasure/hold", method = "delete", operation_id = "liftHold")]
    async fn release(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ErasureStatus>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        self.0.erasures.release(election.id()).await?;
        Ok(Json(self.0.erasures.status(&election).await?))
    }

    /// Get the retention period
    ///
    /// For organisers and administrators.
    #[oai(path = "/retention", method = "get", operation_id = "getRetention")]
    async fn retention(&self, headers: &HeaderMap) -> Result<Json<Retention>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        Ok(Json(Retention { days: self.0.erasures.retention().await? }))
    }

    /// Set the retention period
    ///
    /// For administrators. It also applies to elections that have already finished, but erases none in the first 24 hours.
    #[oai(path = "/retention", method = "put", operation_id = "setRetention")]
    async fn set_retention(&self, headers: &HeaderMap, body: Json<Retention>) -> Result<Json<Retention>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        note_about(&body.days.map_or_else(|| "off".to_owned(), |days| format!("{days} days")));
        self.0.erasures.set_retention(body.days).await?;
        Ok(body)
    }

    /// Export one member's data
    ///
    /// For administrators. Returns their entry in the member list and on every roll, the records of mails to them, and their part
    /// in nominations.
    #[oai(path = "/members/export", method = "post", operation_id = "exportMember")]
    async fn export(&self, headers: &HeaderMap, body: Json<MemberLookup>) -> Result<Json<MemberExport>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let Dossier { member, listings, left_out, to_check, nominations } = self.0.erasures.dossier(&body.member).await?;
        let exported_at = self.0.clock.now().to_string();
        let mut rolls = Vec::new();
        let mut struck_from = Vec::new();
        for listing in listings {
            let (election, label) = (listing.election.clone(), listing.voter.label.clone());
            let entry = self.roll_entry(listing).await?;
            // Without the election's secret, nothing links them to a strike.
            if entry.audit_id.is_some() && self.0.rolls.is_struck(&election, &label).await? {
                struck_from.push(entry.election.clone());
            }
            rolls.push(entry);
        }
        let left_out = left_out.iter().map(ToString::to_string).collect();
        let to_check = to_check.iter().map(ToString::to_string).collect();
        let export =
            Fields::<MemberExport> { exported_at, member_list: member, rolls, nominations, struck_from, left_out, to_check };
        Ok(Json(export.build()))
    }

    /// Erase one member from the member list
    ///
    /// For administrators. Rolls keep their copies until their elections are erased.
    #[oai(path = "/members/erase", method = "post", operation_id = "eraseMember")]
    async fn erase_member(&self, headers: &HeaderMap, body: Json<MemberLookup>) -> Result<Json<MemberErased>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let mut erased = self.0.erasures.erase_member(&body.member).await?;
        (erased.former_copies, erased.buckets) = self.0.erasures.places(None).await?;
        Ok(Json(erased))
    }
}

impl ErasureApi {
    async fn roll_entry(&self, Listing { election, voter, mails }: Listing) -> Result<RollEntry, Problem> {
        let mails = mails.into_iter().map(|(kind, delivery)| {
            let MailedVoter { email, state, reason, at, .. } = mailed_voter(delivery);
            MailRecord { kind: kind.into(), email, state, reason, at }
        });
        let audit_id = match self.0.rolls.audit_id(election.id(), &voter.label).await {
            Err(problem) if problem.is(Code::Erased) || problem.is(Code::ElectionSecretMissing) => None,
            found => Some(found?),
        };
        Ok(RollEntry {
            election: election.id().to_string(),
            title: election.definition().title.clone(),
            audit_id,
            undeliverable: voter.undeliverable.clone(),
            voter: member_item(voter, Vec::new()),
            mails: mails.collect(),
        })
    }
}
