//! Routes that preview an import and correct individual voters.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_gateway_base::audit::note_voter;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::ParsedList;
use voting_gateway_rolls::roll::{Correction, Difference, Progress};

use super::links::link_model;
use super::models::full::{Fields, ListReview};
use super::models::{
    AddressCheck, FactCorrection, ImportProgress, ListColumn, ListFinding, ListNote, ListPreview, RowWindow, Scale,
    VoterCorrection, VoterFacts, VoterItem, VoterStruckOut, VotingLink,
};
use super::upload::{VoterList, describe_list, read_list};
use super::voters::voter_model;
use crate::state::GatewayState;

pub(crate) struct RollApi(pub(super) GatewayState);

#[OpenApi]
impl RollApi {
    /// Preview an import
    ///
    /// For those who run the election. Reports the detected columns, the new and corrected voters, the invalid lines, and
    /// what else to know before importing. Changes nothing.
    #[oai(path = "/elections/:id/voters/preview", method = "post", operation_id = "previewVoters")]
    async fn preview(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        body: VoterList,
    ) -> Result<Json<ListReview>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let (list, window) = read_list(&self.0, body, headers, columns.0.as_deref()).await?;
        let difference = self.0.rolls.preview_import(election.id(), &list.list, &Progress::default()).await?;
        // Only late voters take groups from their rows.
        let groups = if election.was_announced() { self.0.rolls.group_columns(&election).await? } else { Vec::new() };
        Ok(Json(review(list, window, difference, groups).await?))
    }

    /// Get an import's progress
    ///
    /// For those who run the election. Works on any gateway.
    #[oai(path = "/elections/:id/voters/progress", method = "get", operation_id = "getImportProgress")]
    async fn progress(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ImportProgress>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let (done, of) = self.0.rolls.import_progress(election.id()).await?.unwrap_or_default();
        Ok(Json(ImportProgress { done, of }))
    }

    /// Check a roll's addresses
    ///
    /// For those who run the election. Names the voters for whom the member list has another address, and those whose link was
    /// mailed to an earlier address or handed out under another name. Ask before announcing, and after an import. It finds nobody
    /// once voting is over.
    #[oai(path = "/elections/:id/addresses", method = "get", operation_id = "checkAddresses")]
    async fn addresses(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<AddressCheck>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        Ok(Json(self.0.helpdesk.check_addresses(&election).await?))
    }

    /// Correct a voter
    ///
    /// For those who run the election. The weight can change until the roll is fixed; the other fields can change at any time.
    /// Once the name and the address have both changed, in one request or in several, the entry is another person's: its link is
    /// replaced. After a change of the address alone, a link that went to the old one still works.
    #[oai(path = "/elections/:id/voters/:label", method = "put", operation_id = "correctVoter")]
    async fn correct(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        label: Path<String>,
        /// The decimal places of `weight`, from 0 to 4: with 2, a weight of 1275 means 12.75 votes. If the roll has fewer, all its
        /// weights are converted. Default: those of the roll.
        decimals: Query<Option<u8>>,
        body: Json<VoterFacts>,
    ) -> Result<Json<VoterItem>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        note_voter(&self.0.rolls.audit_id(election.id(), &label).await?);
        let VoterFacts { name, weight, email, language, postal, undeliverable } = body.0;
        let too_fine = || Problem::new(Code::InvalidWeight, "a weight can have at most four decimals");
        let scale = decimals.0.map(|decimals| Scale::new(decimals).ok_or_else(too_fine)).transpose()?;
        let correction = Correction { name, weight, scale, email, language, postal, undeliverable, has_new_link: false };
        let voter = self.0.helpdesk.correct(&election, &label, &correction, &caller.account).await?;
        Ok(Json(voter_model(&self.0, &election, voter)?))
    }

    /// Remove a voter from the roll
    ///
    /// For those who run the election, until the roll is fixed.
    #[oai(path = "/elections/:id/voters/:label", method = "delete", operation_id = "strikeOutVoter")]
    async fn strike_out(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        label: Path<String>,
    ) -> Result<Json<VoterStruckOut>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        note_voter(&self.0.rolls.audit_id(election.id(), &label).await?);
        let total = self.0.rolls.strike_out(election.id(), &label).await?;
        Ok(Json(VoterStruckOut { total }))
    }

    /// Replace a voting link
    ///
    /// For those who run the election. The voter's earlier links stop working, and their key casts no further ballot. Ballots and
    /// proxies stay: `link_use` on the voter's card tells of them, and of the remedy.
    #[oai(path = "/elections/:id/voters/:label/link", method = "post", operation_id = "replaceLink")]
    async fn link(&self, headers: &HeaderMap, id: Path<String>, label: Path<String>) -> Result<Json<VotingLink>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        note_voter(&self.0.rolls.audit_id(election.id(), &label).await?);
        let home = self.0.organisation.profile().await?.country;
        let voter = self.0.helpdesk.replace_link(&election, &label, &caller.account).await?;
        Ok(Json(link_model(&self.0, election.id(), voter, &home)?))
    }
}

async fn review(
    mut list: ParsedList,
    window: Option<RowWindow>,
    difference: Difference,
    groups: Vec<String>,
) -> Result<ListReview, Problem> {
    let taken = list.list.voters.len().saturating_sub(difference.issues.len()) as u64;
    let has_weights = list.list.voters.iter().any(|voter| voter.weight.is_some());
    let headings = list.headings();
    list.add_issues(difference.issues);
    let (mut reading, ignored) = describe_list(list, window, groups).await?;
    if difference.decimals > 0 && has_weights {
        let at = reading.findings.partition_point(|finding| finding.is_warning);
        reading.findings.insert(at, weights_in_parts(difference.decimals));
    }
    if difference.renewed > 0 {
        reading.findings.insert(0, links_renewed(difference.renewed));
    }
    let columns = reading.columns.iter().cloned();
    let notes = reading.findings.iter().cloned();
    let fact = |(fact, old, new): (&str, String, String)| FactCorrection { fact: fact.to_owned(), old, new };
    let corrections = difference.corrections.into_iter().map(|voter| VoterCorrection {
        line: voter.line,
        label: voter.label,
        name: voter.name,
        facts: voter.facts.into_iter().map(fact).collect(),
    });
    let preview = ListPreview {
        columns: columns
            .map(|column| ListColumn { heading: column.heading, field: column.field, samples: column.samples })
            .collect(),
        headings,
        added: difference.added,
        corrected: difference.corrected,
        already: taken.saturating_sub(difference.added + difference.corrected),
        corrections: corrections.collect(),
        problems: reading.problems,
        errors: reading.errors.clone(),
        notes: notes.map(|ListFinding { code, value, message, .. }| ListNote { code, value, message }).collect(),
    };
    Ok(Fields::<ListReview> { preview, reading, ignored }.build())
}

fn weights_in_parts(decimals: u8) -> ListFinding {
    let scale = Scale::new(decimals).unwrap_or_default();
    ListFinding {
        code: "weights_in_parts".to_owned(),
        is_warning: false,
        value: scale.one().to_string(),
        other: String::new(),
        count: decimals.into(),
        message: format!("weights have decimals, so votes are counted exactly, in steps of {}", scale.format(1_u64)),
        remedy: None,
    }
}

fn links_renewed(count: u64) -> ListFinding {
    let who = if count == 1 { "1 voter gets".to_owned() } else { format!("{count} voters get") };
    ListFinding {
        code: "links_renewed".to_owned(),
        is_warning: true,
        value: String::new(),
        other: String::new(),
        count,
        message: format!(
            "{who} a new link, because both their name and their address have changed; any earlier link stops working"
        ),
        remedy: None,
    }
}
