//! Error responses: `application/problem+json` (RFC 9457) with a stable [`Code`].

mod field;
mod phases;
#[cfg(feature = "openapi")]
mod response;
mod words;

use std::collections::BTreeMap;
use std::time::Duration;

use voting_api::ListProblem;
use voting_api::codes::Code;
pub use voting_api::{LineError, ProblemBody};
use voting_core::entry::EntryError;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{QueueError, StoreError};
use voting_core::state::Refusal;

use self::field::Field;
pub use self::field::describe_fields;
pub use self::phases::{explanation, standing};
#[cfg(feature = "openapi")]
pub use self::response::{error_response, is_schema_mismatch, unknown_field};
pub use self::words::cause_in;
use crate::audit;

tokio::task_local! {
    /// The id of the current request.
    pub static REQUEST_ID: String;
}

/// An error response of the API.
#[derive(Debug, Clone)]
pub struct Problem(Box<Details>);

/// Everything that the response to a problem says. [`ProblemBody`] cannot grow, so new data goes beside it.
#[derive(Debug, Clone)]
struct Details {
    body: ProblemBody,
    /// The part of the request that is at fault.
    field: Option<Field>,
    /// The explanation without the path of the field, if the `detail` has that.
    reason: Option<String>,
    /// The `errors` of the body with their codes and values, from which a page words them.
    lines: Vec<ListProblem>,
    /// The election that the request has created, although it failed.
    election: Option<ElectionId>,
    /// The explanation in each language into which it has been translated.
    translations: BTreeMap<String, String>,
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
        409 => "Conflicts with the current state",
        412 => "Changed meanwhile",
        413 => "Too large",
        415 => "Unsupported content",
        422 => "The request is not valid",
        429 => "Too many requests",
        503 => "Not available now",
        _ => "Server fault",
    }
}

impl Problem {
    /// Returns the problem for `code` with a specific explanation. For a code with a fixed text, use `code.into()`.
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        Self::build(code.status(), code.as_str(), detail.into()).retry_after(code.retry_after())
    }

    /// Like [`Self::new`], with the second status of a code that has two.
    pub fn with_second_status(code: Code, detail: impl Into<String>) -> Self {
        Self::build(code.second_status(), code.as_str(), detail.into())
    }

    /// Returns the problem for a refusal by the authorities, whose code arrives as text. An unknown code gives 422.
    pub fn refused(code: &str, reason: String) -> Self {
        let known = Code::parse(code);
        debug_assert!(known.is_some(), "`{code}` is missing in codes.rs");
        Self::build(known.map_or(422, Code::status), code, reason)
    }

    /// Returns a problem with the same code, for one refusal that sums up several.
    pub fn summed_up(&self, detail: String) -> Self {
        Self::build(self.status(), self.code(), detail)
    }

    /// Returns the problem for a fault of this server. The reason goes to the log, never to the caller.
    pub fn internal(reason: impl std::fmt::Display) -> Self {
        tracing::error!(reason = %crate::log_text::without_addresses(&reason.to_string()), "a request failed by a fault of this server");
        Code::Internal.into()
    }

    /// Returns the problem for a request that needs the result of a cancelled election.
    pub fn cancelled(reason: Option<&str>) -> Self {
        let reason = reason.unwrap_or_default();
        Self::new(Code::Cancelled, format!("the election was cancelled, so it has no result: {reason}"))
    }

    /// Returns the problem for a draft that was replaced after the caller read it.
    pub fn draft_changed(context: Digest) -> Self {
        let detail = format!("somebody else has replaced this draft meanwhile; its context is now \"{context}\"");
        Self::with_second_status(Code::ChangedMeanwhile, detail)
    }

    /// Returns the problem for an election that is not in the replica.
    pub fn no_election(id: ElectionId) -> Self {
        Self::new(Code::UnknownElection, format!("there is no election {id}"))
    }

    /// A quick vote failed when its election could no longer be deleted. The cause's own code would invite a fresh attempt.
    pub fn poll_unfinished(id: ElectionId, cause: &Self) -> Self {
        let detail =
            format!("the vote was set up as election {id}, but opening it or mailing its links failed: {}", cause.detail());
        let mut problem = Self::new(Code::PollUnfinished, detail);
        problem.0.election = Some(id);
        problem
    }

    /// Returns the problem for a body of more than `max` bytes.
    pub fn too_large(max: usize) -> Self {
        Self::new(Code::BodyTooLarge, format!("the body may take at most {max} bytes"))
    }

    /// Returns the problem for an exceeded rate limit.
    pub fn too_many(detail: impl Into<String>, after: Duration) -> Self {
        Self::new(Code::TooManyRequests, detail).retry_after(after)
    }

    /// Adds the errors in individual lines of an uploaded list.
    pub fn with_lines(mut self, errors: Vec<LineError>) -> Self {
        self.0.body.errors = Some(errors);
        self
    }

    /// Like [`Self::with_lines`], for errors that have a code.
    pub fn with_list_problems(mut self, lines: Vec<ListProblem>) -> Self {
        let errors = lines.iter().map(|problem| LineError { line: problem.line, message: problem.message.clone() }).collect();
        self.0.lines = lines;
        self.with_lines(errors)
    }

    /// Adds the explanation in whole sentences, by language.
    pub fn with_translations(mut self, translations: BTreeMap<String, String>) -> Self {
        self.0.translations = translations;
        self
    }

    /// Replaces the explanation, and drops the translations of the old one.
    pub fn reworded(mut self, detail: String) -> Self {
        self.0.body.detail = detail;
        self.0.reason = None;
        self.0.translations.clear();
        self
    }

    /// Returns the stable code as text.
    pub fn code(&self) -> &str {
        &self.0.body.code
    }

    /// Returns the status, which tells apart the kinds of error that callers react to as a whole.
    pub fn status(&self) -> u16 {
        self.0.body.status
    }

    pub fn retry_after_seconds(&self) -> u64 {
        self.0.retry_after_seconds
    }

    pub fn into_body(self) -> ProblemBody {
        self.0.body
    }

    /// Returns the explanation.
    pub fn detail(&self) -> &str {
        &self.0.body.detail
    }

    /// Whether this problem has `code`.
    pub fn is(&self, code: Code) -> bool {
        self.code() == code.as_str()
    }

    /// Sets `Retry-After`, if the status has that header.
    fn retry_after(mut self, after: Duration) -> Self {
        self.0.retry_after_seconds = seconds(after);
        self
    }

    /// Selects the title for `status`, and notes the refusal for the audit log.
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
        let details = Details {
            body,
            field: None,
            reason: None,
            lines: Vec::new(),
            election: None,
            translations: BTreeMap::new(),
            retry_after_seconds: 1,
        };
        Self(Box::new(details)).translated(&format!("reason-{code}"), &[])
    }
}

impl From<Code> for Problem {
    fn from(code: Code) -> Self {
        Self::new(code, code.detail())
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        let mut problem = Self::refused(refusal.code(), explanation(&refusal));
        if let Refusal::Definition(error) = &refusal {
            problem.0.translations = Self::from(error.clone()).0.translations;
        }
        if let Refusal::AlreadyVoted { ballot, at, .. } = refusal {
            let body = &mut problem.0.body;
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
