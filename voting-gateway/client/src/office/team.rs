//! Who runs an election, apart from the administrators: its organiser and their helpers.

use http::Method;
use voting_api::{Helpers, Team};

use super::Election;
use crate::error::Result;

impl Election {
    /// Fetches the organiser and the helpers.
    pub async fn team(&self) -> Result<Team> {
        self.client().get_private(self.path("/helpers")).await
    }

    /// Adds and removes helpers, by the e-mail addresses of their organisers' accounts. Helpers have the organiser's rights.
    ///
    /// It is safe to repeat. If somebody else changes the helpers at the same moment, it is refused with `changed_meanwhile`.
    pub async fn change_helpers(&self, add: &[String], remove: &[String]) -> Result<Team> {
        let team = self.team().await?;
        let stays = |email: &String| !remove.iter().any(|removed| removed.trim().to_lowercase() == email.to_lowercase());
        let staying = team.helpers.into_iter().map(|helper| helper.email).filter(stays);
        let helpers = Helpers { helpers: staying.chain(add.iter().cloned()).collect() };
        let request = self.client().request(Method::PUT, self.path("/helpers"));
        request.header("if-match", format!("\"{}\"", team.version)).json(&helpers).fetch().await
    }
}
