//! Error responses: `application/problem+json` (RFC 9457) with a stable [`Code`].

mod field;

use std::time::Duration;

use poem::http::StatusCode;
use poem::{IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::error::ParseRequestPayloadError;
use poem_openapi::payload::Json;
pub use voting_api::{LineError, ProblemBody};
use voting_core::entry::EntryError;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{QueueError, StoreError};
use voting_core::state::Refusal;

pub(crate) use self::field::{describe_fields, with_fields};
use crate::audit;
use crate::codes::Code;

tokio::task_local! {
    /// The id of the current request.
    pub(crate) static REQUEST_ID: String;
}

/// An error response of the API, with one variant per HTTP status.
#[derive(Debug, Clone, ApiResponse)]
pub enum Problem {
    /// The request is not understood.
    #[oai(status = 400, content_type = "application/problem+json")]
    BadRequest(Json<ProblemBody>),
    /// Not signed in, or a signature that does not verify.
    #[oai(status = 401, content_type = "application/problem+json")]
    Unauthorized(Json<ProblemBody>),
    /// Not allowed.
    #[oai(status = 403, content_type = "application/problem+json")]
    Forbidden(Json<ProblemBody>),
    /// The resource does not exist.
    #[oai(status = 404, content_type = "application/problem+json")]
    NotFound(Json<ProblemBody>),
    /// The path does not support this method.
    #[oai(status = 405, content_type = "application/problem+json")]
    MethodNotAllowed(Json<ProblemBody>),
    /// The request was not complete in time.
    #[oai(status = 408, content_type = "application/problem+json")]
    TooSlow(Json<ProblemBody>),
    /// The request conflicts with the current state.
    #[oai(status = 409, content_type = "application/problem+json")]
    Conflict(Json<ProblemBody>),
    /// The resource has changed since the caller read it.
    #[oai(status = 412, content_type = "application/problem+json")]
    PreconditionFailed(Json<ProblemBody>),
    /// The body is too large.
    #[oai(status = 413, content_type = "application/problem+json")]
    TooLarge(Json<ProblemBody>),
    /// The content type is not accepted.
    #[oai(status = 415, content_type = "application/problem+json")]
    UnsupportedMedia(Json<ProblemBody>),
    /// The request is well-formed but invalid.
    #[oai(status = 422, content_type = "application/problem+json")]
    Unprocessable(Json<ProblemBody>),
    /// The caller has exceeded a rate limit.
    #[oai(status = 429, content_type = "application/problem+json")]
    TooMany(Json<ProblemBody>, #[oai(header = "Retry-After")] u64),
    /// A fault of this server.
    #[oai(status = 500, content_type = "application/problem+json")]
    Internal(Json<ProblemBody>),
    /// The service is temporarily unavailable.
    #[oai(status = 503, content_type = "application/problem+json")]
    Unavailable(Json<ProblemBody>, #[oai(header = "Retry-After")] u64),
}

/// Seconds for `Retry-After`, at least 1.
fn seconds(after: Duration) -> u64 {
    after.as_secs() + u64::from(after.subsec_nanos() > 0).max(u64::from(after.is_zero()))
}

/// Borrows the body of any variant, mutably or not.
macro_rules! body_of {
    ($problem:expr) => {
        match $problem {
            Self::BadRequest(Json(body))
            | Self::Unauthorized(Json(body))
            | Self::Forbidden(Json(body))
            | Self::NotFound(Json(body))
            | Self::MethodNotAllowed(Json(body))
            | Self::TooSlow(Json(body))
            | Self::Conflict(Json(body))
            | Self::PreconditionFailed(Json(body))
            | Self::TooLarge(Json(body))
            | Self::UnsupportedMedia(Json(body))
            | Self::Unprocessable(Json(body))
            | Self::TooMany(Json(body), _)
            | Self::Internal(Json(body))
            | Self::Unavailable(Json(body), _) => body,
        }
    };
}

impl Problem {
    /// Returns the problem for `code` with a specific explanation. For a code with a fixed text, use `code.into()`.
    pub(crate) fn new(code: Code, detail: impl Into<String>) -> Self {
        Self::build(code.status(), code.as_str(), detail.into()).retry_after(code.retry_after())
    }

    /// Like [`Self::new`], with the second status of a code that has two.
    pub(crate) fn with_second_status(code: Code, detail: impl Into<String>) -> Self {
        Self::build(code.second_status(), code.as_str(), detail.into())
    }

    /// Returns the problem for a refusal by the authorities, whose code arrives as text. An unknown code gives 422.
    pub(crate) fn refused(code: &str, reason: String) -> Self {
        let known = Code::parse(code);
        debug_assert!(known.is_some(), "`{code}` is missing in codes.rs");
        Self::build(known.map_or(422, Code::status), code, reason)
    }

    /// Returns the problem for a fault of this server. The reason goes to the log, never to the caller.
    pub(crate) fn internal(reason: impl std::fmt::Display) -> Self {
        tracing::error!(reason = %crate::log_text::without_addresses(&reason.to_string()), "a request failed by a fault of this server");
        Code::Internal.into()
    }

    /// Returns the problem for a request that needs the result of a cancelled election.
    pub(crate) fn cancelled(reason: Option<&str>) -> Self {
        let reason = reason.unwrap_or_default();
        Self::new(Code::Cancelled, format!("the election was cancelled, so it has no result: {reason}"))
    }

    /// Returns the problem for a draft that was replaced after the caller read it.
    pub(crate) fn draft_changed(context: Digest) -> Self {
        let detail = format!("somebody else has replaced this draft meanwhile; its context is now \"{context}\"");
        Self::with_second_status(Code::ChangedMeanwhile, detail)
    }

    /// Returns the problem for an election that is not in the replica.
    pub(crate) fn no_election(id: ElectionId) -> Self {
        Self::new(Code::UnknownElection, format!("there is no election {id}"))
    }

    /// Returns the problem for a body of more than `max` bytes.
    pub(crate) fn too_large(max: usize) -> Self {
        Self::new(Code::BodyTooLarge, format!("the body may take at most {max} bytes"))
    }

    /// Returns the problem for an exceeded rate limit.
    pub(crate) fn too_many(detail: impl Into<String>, after: Duration) -> Self {
        Self::new(Code::TooManyRequests, detail).retry_after(after)
    }

    /// Adds the errors in individual lines of an uploaded list.
    pub(crate) fn with_lines(mut self, errors: Vec<LineError>) -> Self {
        self.body_mut().errors = Some(errors);
        self
    }

    /// Replaces the explanation.
    pub(crate) fn reworded(mut self, detail: String) -> Self {
        self.body_mut().detail = detail;
        self
    }

    /// Returns the stable code as text.
    pub(crate) fn code(&self) -> &str {
        &body_of!(self).code
    }

    /// Returns the explanation.
    pub(crate) fn detail(&self) -> &str {
        &body_of!(self).detail
    }

    /// Whether this problem has `code`.
    pub(crate) fn is(&self, code: Code) -> bool {
        self.code() == code.as_str()
    }

    /// Sets `Retry-After`, if the status has that header.
    fn retry_after(mut self, after: Duration) -> Self {
        if let Self::TooMany(_, header) | Self::Unavailable(_, header) = &mut self {
            *header = seconds(after);
        }
        self
    }

    /// Selects the variant and the title for `status`, and notes the refusal for the audit log.
    fn build(status: u16, code: &str, detail: String) -> Self {
        audit::note_refusal(code);
        let body = |title: &str| {
            Json(ProblemBody {
                kind: "about:blank".to_owned(),
                title: title.to_owned(),
                status,
                code: code.to_owned(),
                detail,
                recorded_at: None,
                ballot_hash: None,
                errors: None,
                request_id: REQUEST_ID.try_with(Clone::clone).ok(),
            })
        };
        match status {
            400 => Self::BadRequest(body("The request is not understood")),
            401 => Self::Unauthorized(body("Not signed in")),
            403 => Self::Forbidden(body("Not allowed")),
            404 => Self::NotFound(body("Not found")),
            405 => Self::MethodNotAllowed(body("Method not allowed")),
            408 => Self::TooSlow(body("Too slow")),
            409 => Self::Conflict(body("Conflicts with what is there")),
            412 => Self::PreconditionFailed(body("Changed meanwhile")),
            413 => Self::TooLarge(body("Too large")),
            415 => Self::UnsupportedMedia(body("Unsupported content")),
            422 => Self::Unprocessable(body("Not acceptable")),
            429 => Self::TooMany(body("Too many requests"), 1),
            503 => Self::Unavailable(body("Not available now"), 1),
            _ => Self::Internal(body("Server fault")),
        }
    }

    /// Returns the problem for a status that the framework's router or an extractor chose.
    fn from_status(status: StatusCode, detail: String) -> Self {
        match status.as_u16() {
            400 if detail.contains("unknown field `") => Self::new(Code::UnknownField, detail),
            400 => Self::new(Code::InvalidRequest, detail),
            401 => Code::NotSignedIn.into(),
            403 => Self::new(Code::Forbidden, detail),
            404 => Code::NoSuchRoute.into(),
            405 => Code::MethodNotAllowed.into(),
            413 => Self::new(Code::BodyTooLarge, detail),
            415 => Self::new(Code::UnsupportedMediaType, detail),
            422 => Self::with_second_status(Code::InvalidRequest, detail),
            _ => Self::internal(detail),
        }
    }

    fn body_mut(&mut self) -> &mut ProblemBody {
        body_of!(self)
    }
}

impl From<Code> for Problem {
    fn from(code: Code) -> Self {
        Self::new(code, code.detail())
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        let (code, detail) = (refusal.code(), refusal.to_string());
        let mut problem = Self::refused(code, detail);
        if let Refusal::AlreadyVoted { ballot, at, .. } = refusal {
            let body = problem.body_mut();
            (body.recorded_at, body.ballot_hash) = (Some(at.to_string()), Some(ballot.to_string()));
        }
        problem
    }
}

impl From<EntryError> for Problem {
    fn from(error: EntryError) -> Self {
        Self::refused(error.code(), error.to_string())
    }
}

impl From<QueueError> for Problem {
    fn from(error: QueueError) -> Self {
        match error {
            QueueError::Full { retry_after, .. } => Self::from(Code::QueueFull).retry_after(retry_after),
            _ => Code::QueueUnavailable.into(),
        }
    }
}

impl From<StoreError> for Problem {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Unavailable(_) => Code::StoreUnavailable.into(),
            StoreError::Conflict { .. } => Code::ChangedMeanwhile.into(),
            other => Self::internal(other),
        }
    }
}

/// Whether a request body did not match its operation's schema.
pub(crate) fn is_schema_mismatch(error: &poem::Error) -> bool {
    error.is::<ParseRequestPayloadError>() && !error.to_string().contains("unknown field `")
}

/// Converts any error of a router, extractor or handler into a response.
pub(crate) async fn error_response(error: poem::Error) -> Response {
    if error.is_from_response() {
        return error.into_response();
    }
    let text = error.to_string();
    let detail: String = text.trim_start_matches("parse request payload error: ").chars().take(500).collect();
    Problem::from_status(error.status(), detail).into_response()
}

#[cfg(test)]
mod tests {
    use poem::http::header::RETRY_AFTER;

    use super::*;
    use crate::codes::CODES;

    #[test]
    fn every_code_responds_with_its_documented_status() {
        for (name, statuses, _) in CODES {
            let code = Code::parse(name).unwrap();
            let problems = [Problem::from(code), Problem::with_second_status(code, "")];
            for (problem, status) in problems.into_iter().zip(statuses.split(", ")) {
                assert_eq!(problem.code(), *name);
                let response = problem.into_response();
                assert_eq!(response.status().as_str(), status, "{name}");
                assert_eq!(response.headers().contains_key(RETRY_AFTER), matches!(status, "429" | "503"), "{name}");
            }
        }
    }
}
