//! Routes that store and serve photos, statements and PDFs.

use poem::Body;
use poem::http::HeaderMap;
use poem::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_SECURITY_POLICY};
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::{Binary, Json, Response};
use poem_openapi::{ApiResponse, OpenApi, ResponseContent};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use super::models::{FileKind, StoredFile};
use crate::access::viewer::Admission;
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct FilesApi(pub(super) GatewayState);

#[derive(ResponseContent)]
enum Contents {
    #[oai(content_type = "image/jpeg")]
    Photo(Binary<Body>),
    #[oai(content_type = "application/pdf")]
    Pdf(Binary<Body>),
    #[oai(content_type = "text/plain; charset=utf-8")]
    Statement(Binary<Body>),
}

#[derive(ApiResponse)]
enum FileResponse {
    /// The file.
    #[oai(status = 200)]
    Found(Contents),
}

#[OpenApi]
impl FilesApi {
    /// Store a file
    ///
    /// For organisers and administrators. The body is the file itself, whatever its content type. A draft can then name it by the
    /// hash in the response. A file that no election names is deleted after a week or more.
    #[oai(path = "/files", method = "post", operation_id = "uploadFile")]
    async fn upload(&self, headers: &HeaderMap, kind: Query<FileKind>, body: Binary<Vec<u8>>) -> Result<Json<StoredFile>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        Ok(Json(self.0.files.add(kind.0, body.0).await?))
    }

    /// Get a file
    ///
    /// For anybody who knows its hash, unless only members-only elections name it. Check the hash before you show the file. It may be
    /// cached for ever.
    #[oai(path = "/files/:sha256", method = "get", operation_id = "getFile")]
    async fn get(&self, headers: &HeaderMap, sha256: Path<String>) -> Result<Response<FileResponse>, Problem> {
        let hash = sha256.parse().map_err(|_| Code::UnknownFile)?;
        let file = self.0.files.download(hash).await?;
        let caching = match self.0.access.admission_to_any(headers, &file.elections).await? {
            Admission::Public => "public, max-age=31536000, immutable",
            Admission::Member => "private, max-age=31536000, immutable",
            Admission::Outsider => return Err(Code::UnknownFile.into()),
        };
        let body = Body::from_bytes_stream(file.body);
        let (contents, extension) = match file.kind {
            FileKind::Photo => (Contents::Photo(Binary(body)), "jpg"),
            FileKind::Pdf => (Contents::Pdf(Binary(body)), "pdf"),
            FileKind::Statement => (Contents::Statement(Binary(body)), "txt"),
        };
        Ok(Response::new(FileResponse::Found(contents))
            .header(CONTENT_LENGTH, file.bytes)
            .header(CACHE_CONTROL, caching)
            // Browsers save the file instead of opening it. One that opens it anyway gives it neither scripts nor our origin.
            .header(CONTENT_DISPOSITION, format!("attachment; filename=\"{hash}.{extension}\""))
            .header(CONTENT_SECURITY_POLICY, "default-src 'none'; frame-ancestors 'none'; sandbox"))
    }
}
