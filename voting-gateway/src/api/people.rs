//! Routes that manage accounts and roles.

use std::collections::BTreeSet;

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_gateway_accounts::accounts::{UpdateOutcome, is_placeholder};
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_accounts::auth::mail::AccountMail as _;
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::search::{Search, Searchable, plain_spelling};

use super::models::{NewPerson, Person, PersonChange, PersonPage, SetupLink};
use super::paging::Paging;
use super::sender::Sender;
use crate::accounts::{Account, AccountError, Role};
use crate::mail::PersonMail;
use crate::state::GatewayState;

pub(crate) struct PeopleApi(pub(super) GatewayState);

/// The response to an invitation.
#[derive(ApiResponse)]
enum InviteResponse {
    /// The account was created. It has no password yet.
    #[oai(status = 201)]
    Created(Json<SetupLink>),
}

/// An empty response.
#[derive(ApiResponse)]
enum RemoveResponse {
    /// Removed.
    #[oai(status = 204)]
    NoContent,
}

fn person(account: Account) -> Person {
    let invited = !account.can_sign_in();
    Person { id: account.id, email: account.email, name: account.name, roles: account.roles.into_iter().collect(), invited }
}

/// Returns the sort key of an account. The address makes it unique.
fn sort_key(account: &Account) -> String {
    format!("{}\n{}", plain_spelling(&account.name), account.email)
}

#[OpenApi]
impl PeopleApi {
    /// List accounts
    ///
    /// For administrators. Sorted by name and paged. Every word of `search` must occur in the name or the address.
    #[oai(path = "/people", method = "get", operation_id = "listPeople")]
    async fn list(
        &self,
        headers: &HeaderMap,
        search: Query<Option<String>>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
    ) -> Result<Json<PersonPage>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let wanted = Search::of(&search.0.unwrap_or_default());
        let paging = Paging::new(after.as_deref(), limit.0)?;
        let mut found = self.0.people.all().await?;
        found.retain(|account| wanted.finds(&[&Searchable::of(&[account.name.as_str(), account.email.as_str()])]));
        let total = found.len() as u64;
        let (people, next) = paging.cut(found, sort_key);
        Ok(Json(PersonPage { total, people: people.into_iter().map(person).collect(), next }))
    }

    /// Invite a person
    ///
    /// For administrators. Creates an account and a link for setting its password. The link is mailed if this service sends mail.
    #[oai(path = "/people", method = "post", operation_id = "addPerson")]
    async fn add(&self, headers: &HeaderMap, body: Json<NewPerson>) -> Result<InviteResponse, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        let name = body.name.as_deref().map_or_else(|| body.email.trim().split('@').next().unwrap_or_default(), str::trim);
        let roles = role_set(&body.roles)?;
        let invited = self.0.people.invite(&body.email, name, roles).await.map_err(AccountError::into_problem)?;
        let account = invited.ok_or(Code::AccountExists)?;
        audit::note_about(&account.id);
        Ok(InviteResponse::Created(self.issue_link(&caller, account, PersonMail::Invitation).await?))
    }

    /// Change an account's name and roles
    ///
    /// For administrators. The change applies to all sessions at once.
    #[oai(path = "/people/:id", method = "put", operation_id = "changePerson")]
    async fn change(&self, headers: &HeaderMap, id: Path<String>, body: Json<PersonChange>) -> Result<Json<Person>, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        let account = self.find(&id).await?;
        let roles = body.roles.as_deref().map(role_set).transpose()?;
        let name = body.name.as_deref().map(str::trim);
        let updated = self.0.people.set_name_and_roles(&account.email, name, roles.as_ref(), caller.account.is_office());
        Ok(Json(person(updated_account(updated.await.map_err(AccountError::into_problem)?)?)))
    }

    /// Issue a new password link
    ///
    /// For administrators. Earlier links stop working. The current password stays valid until a new one is set.
    #[oai(path = "/people/:id/link", method = "post", operation_id = "sendSetupLink")]
    async fn link(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<SetupLink>, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        let account = self.find(&id).await?;
        let mail = if account.has_password() { PersonMail::Reset } else { PersonMail::Invitation };
        self.issue_link(&caller, account, mail).await
    }

    /// Remove an account's second factors
    ///
    /// For administrators, when someone has lost their factors and recovery codes. Check who asks: afterwards the password is
    /// enough. Ends the account's sessions and program tokens, and tells its owner by mail.
    #[oai(path = "/people/:id/reset-factors", method = "post", operation_id = "resetFactors")]
    async fn reset_factors(&self, headers: &HeaderMap, device: Sender, id: Path<String>) -> Result<RemoveResponse, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.auth.reset_factors(&self.find(&id).await?.email, &device).await?;
        Ok(RemoveResponse::NoContent)
    }

    /// Remove an account
    ///
    /// For administrators. Its sessions end at once. Its elections and its records in the audit log remain.
    #[oai(path = "/people/:id/remove", method = "post", operation_id = "removePerson")]
    async fn remove(&self, headers: &HeaderMap, id: Path<String>) -> Result<RemoveResponse, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        let account = self.find(&id).await?;
        let account = updated_account(self.0.people.remove(&account.email, caller.account.is_office()).await?)?;
        self.0.auth.revoke_access(&account.email).await?;
        Ok(RemoveResponse::NoContent)
    }
}

impl PeopleApi {
    async fn find(&self, id: &str) -> Result<Account, Problem> {
        self.0.people.with_id(id).await?.ok_or_else(|| Code::UnknownPerson.into())
    }

    /// Mails a password link, or returns it to the caller.
    ///
    /// The office always gets the link. Administrators get it only if there is no mail, so that they cannot secretly take over an
    /// account.
    async fn issue_link(&self, caller: &Caller, account: Account, mail: PersonMail) -> Result<Json<SetupLink>, Problem> {
        if is_placeholder(&account.email) {
            return Err(Problem::new(Code::InvalidPerson, "this person has no address, and signs in at their provider"));
        }
        let mailed = self.0.mail.can_send().await? && !caller.account.is_office();
        let link = if mailed {
            self.0.mail.send_to_person(&account.email, mail).await?;
            None
        } else {
            self.0.mail.setup_link(&account.email).await?
        };
        Ok(Json(SetupLink { person: person(account), mailed, link }))
    }
}

/// Converts the outcome of an account change into the account or a problem.
fn updated_account(outcome: UpdateOutcome) -> Result<Account, Problem> {
    match outcome {
        UpdateOutcome::Applied(account) => Ok(*account),
        UpdateOutcome::Unknown => Err(Code::UnknownPerson.into()),
        UpdateOutcome::LastAdministrator => Err(Code::LastAdministrator.into()),
    }
}

fn role_set(roles: &[Role]) -> Result<BTreeSet<Role>, Problem> {
    let roles: BTreeSet<_> = roles.iter().copied().collect();
    if roles.is_empty() { Err(Problem::new(Code::InvalidPerson, "an account has at least one role")) } else { Ok(roles) }
}
