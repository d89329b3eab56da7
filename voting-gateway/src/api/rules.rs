//! Routes for an organisation's own rules.

use std::sync::Arc;

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::full::RulesToRead;
use voting_api::{ElectionRules, RulesReading, RulesToSave, SavedRules, SavedRulesList};
use voting_core::election::Phase;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::namesakes::check_spellings;
use voting_gateway_elections::rulebook::rules_of;

use super::rules_reading;
use crate::access::viewer::Viewer;
use crate::accounts::Role;
use crate::state::GatewayState;

/// Whoever may set up an election may also keep rules for the next.
const ORGANISERS: &[Role] = &[Role::Admin, Role::Organiser];

pub(crate) struct RulesApi(pub(super) GatewayState);

#[derive(ApiResponse)]
enum RulesDeleted {
    /// No rules have this name any more.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl RulesApi {
    /// Read an election's rules
    ///
    /// For whoever may see the election. Puts each question's own rules into sentences. Those who may see the certified figures also
    /// learn how the rules decided the result. Those who run it should check `counting_warning` before they announce it, or open a
    /// meeting's vote. With the id of a meeting, that covers all its votes.
    #[oai(path = "/elections/:id/rules", method = "get", operation_id = "getElectionRules")]
    async fn of_election(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A language such as `de`. English stands in for one that the server lacks, and is the default.
        language: Query<Option<String>>,
    ) -> Result<Json<ElectionRules>, Problem> {
        let (caller, election) = self.0.access.reader(headers, &id).await?;
        let mut sees_figures = false;
        let mut counting_warning = None;
        if election.report().is_some() {
            sees_figures = self.0.access.shows(caller, &election, Viewer::sees_results).await?;
        } else if self.0.access.shows(caller, &election, |viewer, _, election| viewer.runs(election)).await? {
            counting_warning = self.0.elections.counting_warning(&election).await?;
        }
        let scale = if sees_figures { Some(self.0.rolls.units(&election).await.scale()) } else { None };
        let shown = Arc::clone(&election);
        // Explaining an archived result counts it again.
        let worded = tokio::task::spawn_blocking(move || rules_of(&shown, scale, language.as_deref()));
        let mut rules = worded.await.map_err(Problem::internal)?;
        rules.counting_warning = counting_warning;
        if election.phase() <= Phase::Ready {
            rules.problem = check_spellings(&election.charter()).err().map(|problem| problem.detail().to_owned());
        }
        Ok(Json(rules))
    }

    /// Read rules back
    ///
    /// For organisers and administrators. Stores nothing. Converts rules between a file and an object, and puts them into sentences.
    /// If they do not fit the `contest`, or contradict each other, the response says so in `problem`. A file or table that cannot be
    /// read at all is refused with `invalid_rules`. What depends on the roll or on the rest of the election is checked only there.
    #[oai(path = "/rules/reading", method = "post", operation_id = "readRules")]
    async fn read(&self, headers: &HeaderMap, body: Json<RulesToRead>) -> Result<Json<RulesReading>, Problem> {
        self.0.access.require_any(headers, ORGANISERS).await?;
        let request = body.0;
        tokio::task::spawn_blocking(move || rules_reading::read(request)).await.map_err(Problem::internal)?.map(Json)
    }

    /// List the saved rules
    ///
    /// For organisers and administrators. The whole organisation shares them.
    #[oai(path = "/rules", method = "get", operation_id = "listSavedRules")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<SavedRulesList>, Problem> {
        self.0.access.require_any(headers, ORGANISERS).await?;
        self.0.rulebook.list().await.map(Json)
    }

    /// Save rules
    ///
    /// For organisers and administrators. Replaces any rules of this name. An election has its own copy, so none changes. The
    /// organisation can keep 50 sets of rules, of 16 KiB each.
    #[oai(path = "/rules/:name", method = "put", operation_id = "saveRules")]
    async fn save(&self, headers: &HeaderMap, name: Path<String>, body: Json<RulesToSave>) -> Result<Json<SavedRules>, Problem> {
        self.0.access.require_any(headers, ORGANISERS).await?;
        self.0.rulebook.save(&name, &body.document).await.map(Json)
    }

    /// Delete saved rules
    ///
    /// For organisers and administrators. It is no error if none have this name.
    #[oai(path = "/rules/:name", method = "delete", operation_id = "deleteSavedRules")]
    async fn delete(&self, headers: &HeaderMap, name: Path<String>) -> Result<RulesDeleted, Problem> {
        self.0.access.require_any(headers, ORGANISERS).await?;
        self.0.rulebook.delete(&name).await?;
        Ok(RulesDeleted::NoContent)
    }
}
