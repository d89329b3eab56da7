//! The route that reads the audit log.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Query;
use poem_openapi::payload::Json;
use voting_gateway_base::limits::page_len;
use voting_gateway_base::problem::Problem;

use super::models::AuditPage;
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct AuditApi(pub(super) GatewayState);

#[OpenApi]
impl AuditApi {
    /// Read this gateway's audit log
    ///
    /// For auditors and administrators. Each gateway has its own log. `after` is the number of lines to skip.
    #[oai(path = "/audit", method = "get", operation_id = "readAuditLog")]
    async fn read(
        &self,
        headers: &HeaderMap,
        after: Query<Option<u64>>,
        limit: Query<Option<usize>>,
    ) -> Result<Json<AuditPage>, Problem> {
        self.0.access.require_any(headers, &[Role::Auditor, Role::Admin]).await?;
        let page = self.0.audit.page(after.unwrap_or(0), page_len(limit.0)).await?;
        Ok(Json(AuditPage { lines: page.lines, size: page.size, head: page.head }))
    }
}
