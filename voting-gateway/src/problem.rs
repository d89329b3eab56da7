//! Error responses: `application/problem+json` (RFC 9457) with a stable [`Code`].

mod field;
pub(crate) mod released;

use std::time::Duration;

use poem::http::StatusCode;
use poem::http::header::RETRY_AFTER;
use poem::{IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::error::ParseRequestPayloadError;
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::types::ToJSON as _;
pub use voting_api::{LineError, ProblemBody};
use voting_core::entry::EntryError;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{QueueError, StoreError};
use voting_core::state::Refusal;

use self::field::Field;
pub(crate) use self::field::describe_fields;
use crate::audit;
use crate::codes::Code;

tokio::task_local! {
    /// The id of the current request.
    pub(crate) static REQUEST_ID: String;
}

/// An error response of the API. The variants are the kinds of error that callers react to as a whole.
#[derive(Debug, Clone)]
pub(crate) enum Problem {
    /// Status 401.
    Unauthorized(Box<Details>),
    /// Status 409.
    Conflict(Box<Details>),
    /// Status 503.
    Unavailable(Box<Details>),
    /// Any other status.
    Other(Box<Details>),
}

/// Everything that the response to a problem says. [`ProblemBody`] cannot grow, so new data goes beside it.
#[derive(Debug, Clone)]
pub(crate) struct Details {
    body: ProblemBody,
    /// The part of the request that is at fault.
    field: Option<Field>,
    /// Sent only with 429 and 503.
    retry_after_seconds: u64,
}

/// Seconds for `Retry-After`, at least 1.
fn seconds(after: Duration) -> u64 {
    after.as_secs() + u64::from(after.subsec_nanos() > 0).max(u64::from(after.is_zero()))
}

/// Returns the short description of a status.
fn title(status: u16) -> &'static str {
    match status {
        400 => "The request is not understood",
        401 => "Not signed in",
        403 => "Not allowed",
        404 => "Not found",
        405 => "Method not allowed",
        408 => "Too slow",
        409 => "Conflicts with what is there",
        412 => "Changed meanwhile",
        413 => "Too large",
        415 => "Unsupported content",
        422 => "Not acceptable",
        429 => "Too many requests",
        503 => "Not available now",
        _ => "Server fault",
    }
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
        self.details_mut().body.errors = Some(errors);
        self
    }

    /// Replaces the explanation.
    pub(crate) fn reworded(mut self, detail: String) -> Self {
        self.details_mut().body.detail = detail;
        self
    }

    /// Returns the stable code as text.
    pub(crate) fn code(&self) -> &str {
        &self.details().body.code
    }

    /// Returns the explanation.
    pub(crate) fn detail(&self) -> &str {
        &self.details().body.detail
    }

    /// Whether this problem has `code`.
    pub(crate) fn is(&self, code: Code) -> bool {
        self.code() == code.as_str()
    }

    /// Sets `Retry-After`, if the status has that header.
    fn retry_after(mut self, after: Duration) -> Self {
        self.details_mut().retry_after_seconds = seconds(after);
        self
    }

    /// Selects the variant and the title for `status`, and notes the refusal for the audit log.
    fn build(status: u16, code: &str, detail: String) -> Self {
        audit::note_refusal(code);
        let body = ProblemBody {
            kind: "about:blank".to_owned(),
            title: title(status).to_owned(),
            status,
            code: code.to_owned(),
            detail,
            request_id: REQUEST_ID.try_with(Clone::clone).ok(),
            ..ProblemBody::default()
        };
        let details = Box::new(Details { body, field: None, retry_after_seconds: 1 });
        match status {
            401 => Self::Unauthorized(details),
            409 => Self::Conflict(details),
            503 => Self::Unavailable(details),
            _ => Self::Other(details),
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

    fn details(&self) -> &Details {
        let (Self::Unauthorized(details) | Self::Conflict(details) | Self::Unavailable(details) | Self::Other(details)) = self;
        details
    }

    fn details_mut(&mut self) -> &mut Details {
        let (Self::Unauthorized(details) | Self::Conflict(details) | Self::Unavailable(details) | Self::Other(details)) = self;
        details
    }

    fn into_details(self) -> Details {
        let (Self::Unauthorized(details) | Self::Conflict(details) | Self::Unavailable(details) | Self::Other(details)) = self;
        *details
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let Details { body, field, retry_after_seconds } = self.into_details();
        let mut json = body.to_json().unwrap_or_default();
        if let Some(field) = field {
            field.add_to(&mut json);
        }
        let status = StatusCode::from_u16(body.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let mut response = Response::builder().status(status).content_type("application/problem+json").body(json.to_string());
        if matches!(body.status, 429 | 503) {
            response.headers_mut().insert(RETRY_AFTER, retry_after_seconds.into());
        }
        response
    }
}

impl From<Problem> for poem::Error {
    fn from(problem: Problem) -> Self {
        Self::from_response(problem.into_response())
    }
}

/// Any operation can give any error response, so they are described once, in `api/errors.rs`, and not by each handler.
impl ApiResponse for Problem {
    fn meta() -> MetaResponses {
        MetaResponses { responses: Vec::new() }
    }

    fn register(_registry: &mut Registry) {}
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
            let body = &mut problem.details_mut().body;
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

    #[tokio::test]
    async fn the_public_form_gives_the_same_response() {
        let parts = async |response: Response| {
            (response.status(), response.headers().clone(), response.into_body().into_string().await.unwrap())
        };
        for (name, ..) in CODES {
            let code = Code::parse(name).unwrap();
            let (own, public) = (Problem::from(code).into_response(), released::Problem::from(code).into_response());
            assert_eq!(parts(own).await, parts(public).await, "{name}");
        }
    }

    #[tokio::test]
    async fn a_field_stays_with_its_problem() {
        let kept = tokio::spawn(async { Problem::invalid_field("title", "is empty") }).await.unwrap();
        drop(Problem::invalid_field("end_date", "has passed"));
        let text = kept.reworded("give it a title".to_owned()).into_response().into_body().into_string().await.unwrap();
        let body: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!((body["field"].as_str(), body["detail"].as_str()), (Some("title"), Some("give it a title")));
    }
}
