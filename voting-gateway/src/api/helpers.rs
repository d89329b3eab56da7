//! Routes for an election's team: its organiser and helpers.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Header, Path};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{Fields, Helpers, Team};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::search::plain_spelling;

use super::models::{HelperDuty, TeamMember};
use crate::access::{NewHelpers, teams};
use crate::accounts::{Account, Role, normalize_email};
use crate::state::GatewayState;

/// Maximum number of helpers per election.
const MAX_HELPERS: usize = 100;

pub(crate) struct HelpersApi(pub(super) GatewayState);

#[OpenApi]
impl HelpersApi {
    /// Get an election's team
    ///
    /// For those who run the election. Administrators run every election and are not listed.
    #[oai(path = "/elections/:id/helpers", method = "get", operation_id = "getHelpers")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Team>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        self.show(self.0.access.team(election.id()).await?).await
    }

    /// Set an election's helpers
    ///
    /// For those who run the election. Replaces each list that the request has. `helpers` have the same permissions as the
    /// organiser. Those in `door` and `tellers` see what a member sees, from the announcement on, and may call the operations
    /// whose `x-helper-duty` is theirs. Other operations for organisers refuse them with `outside_duty`. To detect a concurrent
    /// edit, send the team's `version` in quotes as `If-Match`.
    #[oai(path = "/elections/:id/helpers", method = "put", operation_id = "setHelpers")]
    async fn set(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        #[oai(name = "If-Match")] if_match: Header<Option<String>>,
        body: Json<Helpers>,
    ) -> Result<Json<Team>, Problem> {
        let (_, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let new = self.checked(&election, &body).await?;
        let expected = if_match.0.as_deref().map(|version| version.trim().trim_matches('"'));
        self.show(self.0.access.set_helpers(election.id(), expected, &new).await?).await
    }
}

impl HelpersApi {
    /// Looks up the people of a request. It refuses a limit that would not hold.
    async fn checked(&self, election: &ElectionState, request: &Helpers) -> Result<NewHelpers, Problem> {
        let count = request.helpers.len() + request.door.iter().chain(&request.tellers).map(Vec::len).sum::<usize>();
        if count > MAX_HELPERS {
            let detail = format!("at most {MAX_HELPERS} people help with an election, not {count}");
            return Err(Problem::new(Code::TooManyHelpers, detail));
        }
        let has_door = election.is_meeting() || election.meeting_id().is_some();
        if !has_door && request.door.as_ref().is_some_and(|door| !door.is_empty()) {
            return Err(Problem::about_field(Code::InvalidDuty, "door", "only a meeting has a door"));
        }
        let mut new = NewHelpers::default();
        for email in &request.helpers {
            new.helpers.insert(self.organiser(email).await?.email);
        }
        let team = self.0.access.team(election.id()).await?;
        for (field, duty, emails) in [("door", HelperDuty::Door, &request.door), ("tellers", HelperDuty::Teller, &request.tellers)]
        {
            let Some(emails) = emails else {
                new.kept.push(duty);
                continue;
            };
            for email in emails {
                let account = self.organiser(email).await?;
                let email = &account.email;
                // Clients send whole lists, so somebody who has since become an administrator must not block other changes.
                let is_new = team.duties.get(email) != Some(&duty);
                if is_new && (team.organiser.as_ref() == Some(email) || account.is_known_as(Role::Admin)) {
                    let reason = format!("`{email}` set this up or is an administrator, and so keeps all rights");
                    return Err(Problem::about_field(Code::InvalidDuty, field, reason));
                }
                let before = new.duties.insert(email.clone(), duty);
                if new.helpers.contains(email) || before.is_some_and(|before| before != duty) {
                    return Err(Problem::about_field(Code::InvalidDuty, field, format!("`{email}` is in another list too")));
                }
            }
        }
        Ok(new)
    }

    /// Returns the account with this address, if it belongs to an organiser.
    async fn organiser(&self, email: &str) -> Result<Account, Problem> {
        let account = match normalize_email(email) {
            Ok(email) => self.0.people.find(&email).await?,
            Err(_) => None,
        };
        account.filter(|account| account.is_known_as(Role::Organiser)).ok_or_else(|| {
            let email: String = email.chars().take(80).collect();
            let detail = format!("`{email}` has no account with the role `organiser`: ask an administrator for one");
            Problem::new(Code::NotAnOrganiser, detail)
        })
    }

    async fn show(&self, team: teams::Team) -> Result<Json<Team>, Problem> {
        let version = team.version();
        let door = self.members(team.on_duty(HelperDuty::Door)).await?;
        let tellers = self.members(team.on_duty(HelperDuty::Teller)).await?;
        let helpers = self.members(Vec::from_iter(team.helpers)).await?;
        let organiser = self.members(Vec::from_iter(team.organiser)).await?.pop();
        Ok(Json(Fields::<Team> { organiser, helpers, door, tellers, version }.build()))
    }

    /// Describes people in the order of their names, omitting those whose accounts were removed.
    async fn members(&self, emails: Vec<String>) -> Result<Vec<TeamMember>, Problem> {
        let mut members = Vec::new();
        for email in emails {
            if let Some(account) = self.0.people.find(&email).await? {
                members.push(TeamMember { email: account.email, name: account.name });
            }
        }
        members.sort_by_key(|member| (plain_spelling(&member.name), member.email.clone()));
        Ok(members)
    }
}
