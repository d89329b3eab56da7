//! The public form of a problem. Programs match its variants and construct its body, so neither can grow.
//!
//! The gateway itself works with [`problem::Problem`], and converts it where a public function returns one.

use poem_openapi::ApiResponse;
use poem_openapi::payload::Json;
use voting_api::ProblemBody;
use voting_api::codes::Code;
use voting_core::election::DefinitionError;
use voting_core::entry::EntryError;
use voting_core::seams::{QueueError, StoreError};
use voting_core::state::Refusal;
use voting_gateway_base::problem;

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

impl From<problem::Problem> for Problem {
    fn from(problem: problem::Problem) -> Self {
        let (retry_after_seconds, body) = (problem.retry_after_seconds(), problem.into_body());
        match body.status {
            400 => Self::BadRequest(Json(body)),
            401 => Self::Unauthorized(Json(body)),
            403 => Self::Forbidden(Json(body)),
            404 => Self::NotFound(Json(body)),
            405 => Self::MethodNotAllowed(Json(body)),
            408 => Self::TooSlow(Json(body)),
            409 => Self::Conflict(Json(body)),
            412 => Self::PreconditionFailed(Json(body)),
            413 => Self::TooLarge(Json(body)),
            415 => Self::UnsupportedMedia(Json(body)),
            422 => Self::Unprocessable(Json(body)),
            429 => Self::TooMany(Json(body), retry_after_seconds),
            503 => Self::Unavailable(Json(body), retry_after_seconds),
            _ => Self::Internal(Json(body)),
        }
    }
}

/// Converts each of these errors as the gateway's own problem does.
macro_rules! convert {
    ($($error:ty),*) => {$(
        impl From<$error> for Problem {
            fn from(error: $error) -> Self {
                problem::Problem::from(error).into()
            }
        }
    )*};
}

convert!(Code, DefinitionError, EntryError, QueueError, Refusal, StoreError);

#[cfg(test)]
mod tests {
    use poem::{IntoResponse as _, Response};
    use voting_api::codes::CODES;

    use super::*;

    #[tokio::test]
    async fn the_public_form_gives_the_same_response() {
        let parts = async |response: Response| {
            let status = response.status();
            let headers = response.headers().clone();
            let body: serde_json::Value = response.into_body().into_json().await.unwrap();
            (status, headers, body)
        };
        for (name, ..) in CODES {
            let code = Code::parse(name).unwrap();
            let (status, headers, mut body) = parts(problem::Problem::from(code).into_response()).await;
            // The released body has no room for these.
            body.as_object_mut().unwrap().remove("translations");
            assert_eq!((status, headers, body), parts(Problem::from(code).into_response()).await, "{name}");
        }
    }
}
