//! Turns a problem into a response, and the framework's errors into problems.

use poem::http::StatusCode;
use poem::http::header::RETRY_AFTER;
use poem::{IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::error::ParseRequestPayloadError;
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::types::ToJSON as _;
use voting_api::codes::Code;

use super::{Details, Problem};

impl Problem {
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
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        // The editor shows these beside its fields, where a text for a terminal would be out of place.
        let is_for_editor = self.is(Code::InvalidDefinition) || self.is(Code::InvalidRules) || self.is(Code::LabelNotAgreed);
        let translations = if is_for_editor { self.sentences() } else { self.0.translations.clone() };
        let Details { mut body, field, lines, election, retry_after_seconds, .. } = *self.0;
        // A problem that arose on a blocking thread could not know its request.
        body.request_id = body.request_id.or_else(|| super::REQUEST_ID.try_with(Clone::clone).ok());
        let mut json = body.to_json().unwrap_or_default();
        if let Some(field) = field {
            field.add_to(&mut json);
        }
        if !lines.is_empty() {
            json["errors"] = serde_json::json!(lines);
        }
        if let Some(id) = election {
            json["election_id"] = serde_json::json!(id.to_string());
        }
        if !translations.is_empty() {
            json["translations"] = serde_json::json!(translations);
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

/// Whether a request body did not match its operation's schema.
pub fn is_schema_mismatch(error: &poem::Error) -> bool {
    error.is::<ParseRequestPayloadError>() && !error.to_string().contains("unknown field `")
}

/// Returns the name of the unknown field for which a request body was refused.
pub fn unknown_field(error: &poem::Error) -> Option<String> {
    let text = error.downcast_ref::<ParseRequestPayloadError>()?.to_string();
    let (_, rest) = text.split_once("unknown field `")?;
    Some(rest.split('`').next()?.chars().take(100).collect())
}

/// Converts any error of a router, extractor or handler into a response.
pub async fn error_response(error: poem::Error) -> Response {
    if error.is_from_response() {
        return error.into_response();
    }
    let text = error.to_string();
    // The framework goes on to name its own types.
    let text = text.split(" (occurred while parsing ").next().unwrap_or_default();
    let detail: String = text.trim_start_matches("parse request payload error: ").chars().take(500).collect();
    Problem::from_status(error.status(), detail).into_response()
}

#[cfg(test)]
mod tests {
    use voting_api::codes::CODES;

    use super::*;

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
    async fn an_unfinished_poll_names_its_election_and_the_cause() {
        let id = "ab".repeat(16);
        let cause = Problem::from(Code::TooManyMailings);
        let response = Problem::poll_unfinished(id.parse().unwrap(), &cause).into_response();
        let body: serde_json::Value = serde_json::from_str(&response.into_body().into_string().await.unwrap()).unwrap();
        assert_eq!(body["code"], "poll_unfinished");
        assert_eq!(body["election_id"], id.as_str());
        let detail = body["detail"].as_str().unwrap();
        assert!(detail.contains(&id) && detail.contains(cause.detail()), "{detail}");
    }

    #[tokio::test]
    async fn the_editor_gets_a_missing_consent_as_a_sentence() {
        let problem = Problem::worded(Code::LabelNotAgreed, "refusal-label-not-agreed", &[("candidates", "Ada (woman)")]);
        let text = problem.into_response().into_body().into_string().await.unwrap();
        let body: serde_json::Value = serde_json::from_str(&text).unwrap();
        let english = body["translations"]["en"].as_str().unwrap();
        assert!(english.starts_with("The meeting is announced") && english.ends_with("Ada (woman)."), "{english}");
        assert!(body["translations"]["de"].is_string());
    }

    #[test]
    fn what_a_voter_can_be_refused_has_all_four_languages() {
        let amended = Problem::worded(Code::OutOfOrder, "refusal-ballot-on-old-wording", &[]);
        let codes = [Code::OptionWithdrawn, Code::StepSequence, Code::TooManyChallenges, Code::UnknownVoter, Code::NotCopiedYet];
        for problem in codes.map(Problem::from).into_iter().chain([amended]) {
            let sentences = problem.sentences();
            assert!(["de", "en", "es", "fr"].iter().all(|tag| sentences.contains_key(*tag)), "{}", problem.code());
        }
    }

    #[tokio::test]
    async fn the_lines_of_a_list_keep_their_codes_and_values() {
        let line = serde_json::json!({"line": 3, "code": "address", "value": "ada@", "other": "", "message": "not an address"});
        let problem = Problem::from(Code::InvalidVoters).with_list_problems(vec![serde_json::from_value(line.clone()).unwrap()]);
        assert_eq!(problem.clone().into_body().errors.unwrap()[0].message, "not an address");
        let body: serde_json::Value =
            serde_json::from_str(&problem.into_response().into_body().into_string().await.unwrap()).unwrap();
        assert_eq!(body["errors"][0], line);
    }

    #[tokio::test]
    async fn a_field_stays_with_its_problem() {
        let kept = tokio::spawn(async { Problem::invalid_field("title", "is empty") }).await.unwrap();
        drop(Problem::invalid_field("end_date", "has passed"));
        let text = kept.reworded("give it a title".to_owned()).into_response().into_body().into_string().await.unwrap();
        let body: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!((body["field"].as_str(), body["detail"].as_str()), (Some("title"), Some("give it a title")));
        assert_eq!(body["translations"], serde_json::json!({"en": "Give it a title."}));
    }
}
