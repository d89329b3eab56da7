//! Routes for one member: their entry in the member list, their card, and what an organiser does from it.

use poem::http::HeaderMap;
use poem_openapi::param::{Header, Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_gateway_base::audit::{note_about, note_voter};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::members::MemberEdit;
use voting_gateway_rolls::roll::check_changeable;

use super::members::{READERS, unquoted};
use super::models::{CardElection, CardEvent, MemberCard, MemberDetails, MemberRecord, MemberSaved, RollAddition};
use crate::state::GatewayState;

pub(crate) struct MemberApi(pub(super) GatewayState);

/// A member was removed.
#[derive(ApiResponse)]
enum MemberRemoved {
    /// The list does not have the member now.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl MemberApi {
    /// Get one member
    ///
    /// For organisers and administrators. The label is the member number, or the e-mail address of a member who has none.
    #[oai(path = "/members/:label", method = "get", operation_id = "getMember")]
    async fn get(&self, headers: &HeaderMap, label: Path<String>) -> Result<Json<MemberRecord>, Problem> {
        self.0.access.require_any(headers, READERS).await?;
        Ok(Json(self.0.members.get(&label).await?))
    }

    /// Add or replace one member
    ///
    /// For administrators. The label is the member number, or the e-mail address of a member who has none.
    /// The details are checked like a line of an import, and replace all that the list says about the member.
    /// A request that changes nothing writes nothing, so it is safe to repeat. Changes to different members never undo each other.
    /// Another `number` renumbers the member, and rolls go on knowing them by the old one. No roll changes. The next import
    /// replaces the whole list, this member included.
    #[oai(path = "/members/:label", method = "put", operation_id = "putMember")]
    async fn put(
        &self,
        headers: &HeaderMap,
        label: Path<String>,
        /// The member's `version`, in quotes: the request fails with 412 if they have changed since. With `"none"`, it only adds a
        /// member, and fails with 409 `member_exists` if the label is taken.
        #[oai(name = "If-Match")]
        if_match: Header<Option<String>>,
        body: Json<MemberDetails>,
    ) -> Result<Json<MemberSaved>, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        let edit = MemberEdit::new(&label, body.0, if_match.0.as_deref().map(unquoted))?;
        let managed = self.0.access.run_by(Some(&caller)).await?;
        let saved = self.0.helpdesk.save(edit, &|election| managed.has(election)).await?;
        note_about(match (saved.is_new, saved.has_changed) {
            (true, _) => "a member was added",
            (false, true) => "a member was changed",
            (false, false) => "nothing changed",
        });
        Ok(Json(saved))
    }

    /// Remove one member
    ///
    /// For administrators. The label is the member number, or the e-mail address of a member who has none. If the list lacks it,
    /// the response is 404 `unknown_member`. Rolls keep their copies. To clear the server's files of the member too, erase them
    /// instead.
    #[oai(path = "/members/:label", method = "delete", operation_id = "removeMember")]
    async fn remove(
        &self,
        headers: &HeaderMap,
        label: Path<String>,
        /// The member's `version`, in quotes. The request fails with 412 if they have changed since.
        #[oai(name = "If-Match")]
        if_match: Header<Option<String>>,
    ) -> Result<MemberRemoved, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let member = self.0.members.get(&label).await?;
        self.0.members.remove(&member.label, if_match.0.as_deref().map(unquoted)).await?;
        Ok(MemberRemoved::NoContent)
    }

    /// Get a member's card
    ///
    /// For organisers and administrators. For each current election and meeting that the caller runs, it says whether the person
    /// is on its roll, what was sent to them, and who has seen their code. It also takes a former member number, an address that
    /// only one member has, or the label of a voter who is in no member list.
    #[oai(path = "/members/:label/card", method = "get", operation_id = "getMemberCard")]
    async fn card(
        &self,
        headers: &HeaderMap,
        label: Path<String>,
        /// Only the election or meeting with this id, in whatever phase it is.
        election: Query<Option<String>>,
    ) -> Result<Json<MemberCard>, Problem> {
        if let Some(id) = election.0 {
            let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
            return Ok(Json(self.0.helpdesk.card_in(&label, election).await?));
        }
        let caller = self.0.access.require_any(headers, READERS).await?;
        let managed = self.0.access.run_by(Some(&caller)).await?;
        Ok(Json(self.0.helpdesk.card(&label, &|election| managed.has(election)).await?))
    }

    /// Add one member to a roll
    ///
    /// For those who run the election. Copies the member from the member list. Once the election is announced, it makes a request
    /// for late voters instead, which a second person must approve. If invitations were mailed, the approval also mails this
    /// member's. A member who is on the roll, or in a request that waits, is not added again.
    #[oai(path = "/elections/:id/roll/add", method = "post", operation_id = "addMemberToRoll")]
    async fn add(&self, headers: &HeaderMap, id: Path<String>, body: Json<RollAddition>) -> Result<Json<CardElection>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        if check_changeable(&election).is_ok() {
            caller.check_confirmed()?; // later on, whoever approves confirms
        }
        note_voter(&self.0.rolls.audit_id(election.id(), &body.member).await?);
        Ok(Json(self.0.helpdesk.add_to_roll(&election, &body.0, &caller.account).await?))
    }

    /// Mail one voter their link
    ///
    /// For those who run the election, from its announcement to its end. Queues the invitation for this voter alone, even if
    /// their address has failed before. Their card shows what becomes of it. One voter gets at most five such mails an hour.
    #[oai(path = "/elections/:id/voters/:label/mail", method = "post", operation_id = "mailLink")]
    async fn mail(&self, headers: &HeaderMap, id: Path<String>, label: Path<String>) -> Result<Json<CardEvent>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        note_voter(&self.0.rolls.audit_id(election.id(), &label).await?);
        Ok(Json(self.0.helpdesk.send_link(&election, &label, &caller.account).await?))
    }
}
