//! Routes that change many voters of a roll at once, without an import.

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::{Binary, Json};
use poem_openapi::{ApiRequest, OpenApi};
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::{LineError, Problem};
use voting_gateway_lists::columns::one_line;
use voting_gateway_rolls::roll::{Difference, List, Unlisted, or_too_late};

use super::models::full::{Fields, RollFilled, VotersRemoved};
use super::models::{Ignored, ListFinding, ListProblem, ListUpload, RollSource, VoterLabels};
use super::upload::{VoterList, blocking, read_list};
use crate::state::GatewayState;

/// Maximum number of errors or labels in a response.
const MAX_REPORTED: usize = 1_000;
/// The findings that matter to a removal: whoever is in such a part stays on the roll.
const UNREAD_PARTS: [&str; 3] = ["sheets_unread", "hidden_rows", "struck_rows"];

pub(crate) struct FillApi(pub(super) GatewayState);

/// The voters to remove.
#[derive(ApiRequest)]
enum Removal {
    /// Any file that an import reads, or a text with one label on each line.
    #[oai(content_type = "application/octet-stream")]
    File(Binary<Vec<u8>>),
    /// The same, declared as CSV.
    #[oai(content_type = "text/csv")]
    Csv(Binary<Vec<u8>>),
    /// The same, declared as text.
    #[oai(content_type = "text/plain")]
    Text(Binary<Vec<u8>>),
    /// A file, with choices on how to read it.
    #[oai(content_type = "application/vnd.voting.list+json")]
    Upload(Json<Box<ListUpload>>),
    // Last, because the framework would give it every type that ends in `+json`.
    /// Their labels.
    Labels(Json<VoterLabels>),
}

/// The voters of a [`RollSource`].
struct Source {
    list: List,
    /// Voters who cannot be copied.
    skipped: u64,
    unlisted: Unlisted,
    /// Its name in the audit log.
    name: String,
}

#[OpenApi]
impl FillApi {
    /// Fill a roll
    ///
    /// For those who run the election, until it is published. Copies the voters from the member list or from another election's
    /// roll, as atomically as an import. Later changes to the source do not change this roll. A request that changes nothing is
    /// also accepted after publication, so that a program can be run again.
    #[oai(path = "/elections/:id/roll/fill", method = "post", operation_id = "fillRoll")]
    async fn fill(&self, headers: &HeaderMap, id: Path<String>, body: Json<RollSource>) -> Result<Json<RollFilled>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let refusal = |problem| or_too_late(&election, problem);
        self.0.ledgers.check_not_erased(election.id()).map_err(refusal)?;
        let source = self.source(headers, election.id(), body.0).await.map_err(refusal)?;
        if source.list.voters.is_empty() {
            return Err(refusal(Problem::new(Code::InvalidVoters, "nobody matches this choice; the roll stays as it is")));
        }
        let (difference, total) = self.0.rolls.fill(election.id(), &source.list, source.unlisted).await.map_err(refusal)?;
        let Difference { added, corrected, removed, .. } = difference;
        note_about(&format!("from {}: {added} added, {corrected} corrected, {removed} removed", source.name));
        Ok(Json(filled(&source, &difference, total)))
    }

    /// Preview filling a roll
    ///
    /// For those who run the election. Changes nothing.
    #[oai(path = "/elections/:id/roll/fill/preview", method = "post", operation_id = "previewFill")]
    async fn preview(&self, headers: &HeaderMap, id: Path<String>, body: Json<RollSource>) -> Result<Json<RollFilled>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let source = self.source(headers, election.id(), body.0).await?;
        let (difference, total) = self.0.rolls.preview_fill(&election, &source.list, source.unlisted).await?;
        Ok(Json(filled(&source, &difference, total)))
    }

    /// Remove several voters
    ///
    /// For those who run the election, until the roll is fixed. If one of the voters has a certified key, nobody is removed. Labels
    /// that are not on the roll are reported, and are no error.
    #[oai(path = "/elections/:id/roll/remove", method = "post", operation_id = "removeVoters")]
    async fn remove(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The field of each column of a file, in order, such as `number,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        body: Removal,
    ) -> Result<Json<VotersRemoved>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let (labels, findings, ignored) = self.labels(election.id(), body, headers, columns.0.as_deref()).await?;
        let (Difference { removed, mut absent, .. }, total) = self.0.rolls.remove(&election, &labels).await?;
        note_about(&format!("{removed} removed"));
        let all_absent = absent.len() as u64;
        absent.truncate(MAX_REPORTED);
        let done = Fields::<VotersRemoved> { removed, absent: all_absent, absent_labels: absent, total, findings, ignored };
        Ok(Json(done.build()))
    }
}

impl FillApi {
    /// Returns the labels to remove, and a response that names the parts of a file that were not read.
    async fn labels(
        &self,
        election: ElectionId,
        body: Removal,
        headers: &HeaderMap,
        columns: Option<&str>,
    ) -> Result<(Vec<String>, Vec<ListFinding>, Option<Ignored>), Problem> {
        let file = match body {
            Removal::Labels(Json(VoterLabels { labels })) => return Ok((labels, Vec::new(), None)),
            Removal::Upload(upload) => VoterList::Upload(upload),
            Removal::File(bytes) | Removal::Csv(bytes) | Removal::Text(bytes) => match one_per_line(&bytes) {
                Some(labels) if columns.is_none() => return Ok((labels, Vec::new(), None)),
                _ => VoterList::File(bytes),
            },
        };
        let (file, _) = read_list(&self.0, file, headers, columns).await?;
        if !file.issues.is_empty() {
            let refusal = Problem::new(Code::InvalidVoters, "the list has invalid lines; nobody was removed");
            return Err(refusal.with_lines(file.issues.iter().map(LineError::from).collect()));
        }
        let findings = file.findings().filter(|finding| UNREAD_PARTS.contains(&finding.code.as_str())).collect();
        let (ignored, file) = blocking(move || (file.ignored(), file)).await?;
        Ok((self.0.rolls.labels_on_roll(election, file.list).await?, findings, ignored))
    }

    async fn source(&self, headers: &HeaderMap, filled: ElectionId, source: RollSource) -> Result<Source, Problem> {
        let RollSource { members, election, replace } = source;
        let unlisted = if replace == Some(true) { Unlisted::Removed } else { Unlisted::Kept };
        match (members, election) {
            (Some(groups), None) => {
                let list = match unlisted {
                    Unlisted::Kept => self.0.helpdesk.voters_for(filled, groups).await?,
                    // A member's former label goes with all other unlisted ones.
                    Unlisted::Removed => self.0.members.voters(groups).await?,
                };
                Ok(Source { list, skipped: 0, unlisted, name: "the member list".to_owned() })
            }
            (None, Some(id)) => {
                let id = self.0.access.require_roll_manager(headers, &id).await?.1.id();
                self.0.ledgers.check_not_erased(id)?;
                let (list, skipped) = self.0.rolls.as_list(id).await?;
                Ok(Source { list, skipped, unlisted, name: format!("election {id}") })
            }
            _ => Err(Problem::new(Code::InvalidRequest, "give either `members` or `election`")),
        }
    }
}

/// Returns the lines of a text that has one column. It needs no heading, and may mix numbers and addresses.
fn one_per_line(bytes: &[u8]) -> Option<Vec<String>> {
    let text = std::str::from_utf8(bytes).ok().filter(|text| !text.contains([',', ';', '\t', '"', '<', '\0']))?;
    Some(text.split(['\r', '\n']).map(one_line).filter(|label| !label.is_empty()).collect())
}

fn filled(source: &Source, difference: &Difference, total: u64) -> RollFilled {
    let Difference { added, corrected, renewed, removed, unlisted, ref issues, .. } = *difference;
    let filled = Fields::<RollFilled> {
        added,
        corrected,
        already: (source.list.voters.len() as u64).saturating_sub(added + corrected + issues.len() as u64),
        others: unlisted,
        removed,
        skipped: source.skipped,
        total,
        errors: issues.iter().take(MAX_REPORTED).map(ListProblem::from).collect(),
        renewed: (renewed > 0).then_some(renewed),
    };
    filled.build()
}
