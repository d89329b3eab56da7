//! Who runs an election or helps with it, apart from the administrators: its organiser and their helpers.

use http::Method;
use voting_api::{HelperDuty, Team, TeamMember, full};

use super::Election;
use crate::error::Result;

impl Election {
    /// Fetches the organiser, and the helpers who have all rights. [`Self::team_full`] also has those with one duty.
    pub async fn team(&self) -> Result<Team> {
        self.team_full().await.map(Into::into)
    }

    /// Fetches the organiser and all helpers.
    pub async fn team_full(&self) -> Result<full::Team> {
        self.client().get_private(self.path("/helpers")).await
    }

    /// Like [`Self::change_helpers_full`], for helpers who get the organiser's rights.
    pub async fn change_helpers(&self, add: &[String], remove: &[String]) -> Result<Team> {
        self.change_helpers_full(add, None, remove).await.map(Into::into)
    }

    /// Adds and removes helpers, by the e-mail addresses of their organisers' accounts. Those in `add` are limited to `duty`, or
    /// else get the organiser's rights. That replaces whatever rights they had as helpers before.
    ///
    /// It is safe to repeat. If somebody else changes the helpers at the same moment, it is refused with `changed_meanwhile`.
    pub async fn change_helpers_full(&self, add: &[String], duty: Option<HelperDuty>, remove: &[String]) -> Result<full::Team> {
        let team = self.team_full().await?;
        let is_named = |email: &str| add.iter().chain(remove).any(|named| named.trim().to_lowercase() == email.to_lowercase());
        let changed = |before: &[TeamMember], list: Option<HelperDuty>| {
            let mut emails: Vec<String> = before.iter().map(|helper| helper.email.clone()).collect();
            emails.retain(|email| !is_named(email));
            if list == duty {
                emails.extend_from_slice(add);
            }
            emails
        };
        let mut helpers = full::Helpers::default();
        helpers.helpers = changed(&team.helpers, None);
        // An older gateway refuses these fields.
        if duty.is_some() || !team.door.is_empty() || !team.tellers.is_empty() {
            helpers.door = Some(changed(&team.door, Some(HelperDuty::Door)));
            helpers.tellers = Some(changed(&team.tellers, Some(HelperDuty::Teller)));
        }
        let request = self.client().request(Method::PUT, self.path("/helpers"));
        request.header("if-match", format!("\"{}\"", team.version)).json(&helpers).fetch().await
    }
}
