//! Routes for the standing list of members.

use poem::http::HeaderMap;
use poem_openapi::param::{Header, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::limits::{MAX_UNCONFIRMED_VOTERS, page_len};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::members::Filter;

use super::models::full::{MemberChanges, MemberReview};
use super::models::{MemberPage, MemberSummary};
use super::upload::{VoterList, read_list};
use crate::accounts::Role;
use crate::state::GatewayState;

/// Whoever can fill a roll from the list can read it there, so hiding it from organisers would protect nothing.
pub(super) const READERS: &[Role] = &[Role::Admin, Role::Organiser];

pub(crate) struct MembersApi(pub(super) GatewayState);

/// The member list was deleted.
#[derive(ApiResponse)]
enum MembersDeleted {
    /// There is no member list now.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl MembersApi {
    /// Get the member list's size and groups
    ///
    /// For organisers and administrators.
    #[oai(path = "/members/summary", method = "get", operation_id = "getMemberSummary")]
    async fn summary(&self, headers: &HeaderMap) -> Result<Json<MemberSummary>, Problem> {
        self.0.access.require_any(headers, READERS).await?;
        Ok(Json(self.0.members.summary().await?))
    }

    /// List the members
    ///
    /// For organisers and administrators. Sorted by name and paged. A page has at most 1,000 members.
    #[oai(path = "/members", method = "get", operation_id = "listMembers")]
    async fn list(
        &self,
        headers: &HeaderMap,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
        /// Words that must all occur in the label, the name or the e-mail address.
        search: Query<Option<String>>,
        /// Only the members in these groups, each written as `COLUMN=VALUE`.
        #[oai(default)]
        group: Query<Vec<String>>,
    ) -> Result<Json<MemberPage>, Problem> {
        let (caller, limit) = (self.0.access.require_any(headers, READERS).await?, page_len(limit.0));
        if after.is_some() || limit > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        let groups = group.iter().map(|group| group.parse()).collect::<Result<_, voting_api::InvalidGroup>>();
        let groups = groups.map_err(|error| Problem::new(Code::InvalidRequest, error.to_string()))?;
        Ok(Json(self.0.members.page(Filter { search: search.0.unwrap_or_default(), groups }, after.as_deref(), limit).await?))
    }

    /// Preview an import of the member list
    ///
    /// For administrators. Reports how the file was read, and who would join, change and leave. Changes nothing.
    #[oai(path = "/members/preview", method = "post", operation_id = "previewMembers")]
    async fn preview(
        &self,
        headers: &HeaderMap,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        /// The headings of the columns that make groups. Default: those of the current list, or all that `members` name. One
        /// empty value means none.
        #[oai(default)]
        group_by: Query<Vec<String>>,
        body: VoterList,
    ) -> Result<Json<MemberReview>, Problem> {
        // It names those who would leave, so it can export the list.
        self.0.access.require_confirmed_admin(headers).await?;
        let (file, window) = read_list(&self.0, body, headers, columns.0.as_deref()).await?;
        Ok(Json(self.0.members.review(file, chosen(group_by.0), window).await?))
    }

    /// Import the member list
    ///
    /// For administrators. The file replaces the whole list, atomically, including members who were added or changed on their own.
    /// If any line is invalid, or the list is empty, nothing changes. No roll changes. `ignored` names the rows and columns that
    /// were not used.
    ///
    /// A program sends all its `members` as JSON, as often as it likes: if nothing differs, nothing is written. Their groups become
    /// those of the list. If more than half of the list would leave, and more than ten members, the request fails with
    /// `too_many_leave` unless it has `If-Match`.
    #[oai(path = "/members", method = "post", operation_id = "importMembers")]
    async fn import(
        &self,
        headers: &HeaderMap,
        /// The `replaces` of a preview, in quotes. The import fails with 412 if the list has changed since.
        #[oai(name = "If-Match")]
        if_match: Header<Option<String>>,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        /// The headings of the columns that make groups. Default: those of the current list, or all that `members` name. One
        /// empty value means none.
        #[oai(default)]
        group_by: Query<Vec<String>>,
        body: VoterList,
    ) -> Result<Json<MemberChanges>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let (file, _) = read_list(&self.0, body, headers, columns.0.as_deref()).await?;
        let changes = self.0.members.import(file, chosen(group_by.0), if_match.0.as_deref().map(unquoted)).await?;
        let MemberChanges { total, joined, changed, left, .. } = &changes;
        note_about(&format!("{total} members: {} joined, {} changed, {} left", joined.count, changed.count, left.count));
        Ok(Json(changes))
    }

    /// Delete the member list
    ///
    /// For administrators. Elections keep their rolls.
    #[oai(path = "/members", method = "delete", operation_id = "deleteMembers")]
    async fn delete(&self, headers: &HeaderMap) -> Result<MembersDeleted, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.members.delete().await?;
        Ok(MembersDeleted::NoContent)
    }
}

/// Reads the version in `If-Match`.
pub(super) fn unquoted(version: &str) -> &str {
    version.trim().trim_matches('"')
}

/// Reads the parameter `group_by`.
fn chosen(group_by: Vec<String>) -> Option<Vec<String>> {
    (!group_by.is_empty()).then(|| group_by.into_iter().filter(|heading| !heading.is_empty()).collect())
}
