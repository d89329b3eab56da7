//! The body of a response with a meeting, put together from what a hall shares and what is the caller's own.
//!
//! It is sent in pieces. Joining them would give each slow connection a copy of them all.

use bytes::Bytes;
use futures_util::stream;
use poem::http::header::{CONTENT_ENCODING, CONTENT_LENGTH, VARY};
use poem::{Body, IntoResponse, Response, ResponseBuilder};
use poem_openapi::payload::{Json, Payload};
use poem_openapi::registry::{MetaSchemaRef, Registry};
use poem_openapi::types::Type as _;
use voting_api::full::Meeting;
use voting_gateway_meetings::meetings::{Gzip, SharedJson};

use super::called_vote::QuestionJson;

/// The one content coding in which parts can be compressed apart, and that browsers accept without HTTPS too.
pub(super) const GZIP: &str = "gzip";
const QUESTION_KEY: &[u8] = br#","question":"#;
const CLOSING_BRACE: &[u8] = b"}";

/// The JSON of a [`Meeting`].
pub(super) struct MeetingJson {
    /// All but the question.
    pub(super) meeting: SharedJson,
    pub(super) question: Option<QuestionJson>,
    pub(super) is_compressed: bool,
}

impl Payload for MeetingJson {
    const CONTENT_TYPE: &'static str = <Json<Meeting> as Payload>::CONTENT_TYPE;

    fn schema_ref() -> MetaSchemaRef {
        Meeting::schema_ref()
    }

    fn register(registry: &mut Registry) {
        Meeting::register(registry);
    }
}

impl IntoResponse for MeetingJson {
    fn into_response(self) -> Response {
        let response = Response::builder().content_type(<Self as Payload>::CONTENT_TYPE);
        if self.is_compressed {
            return with_pieces(response.header(CONTENT_ENCODING, GZIP).header(VARY, "accept-encoding"), self.compressed());
        }
        let Some(question) = self.question else { return response.body(self.meeting.whole()) };
        let key = Bytes::from_static(QUESTION_KEY);
        let brace = Bytes::from_static(CLOSING_BRACE);
        with_pieces(response, vec![self.meeting.unclosed(), key, question.shared.unclosed(), question.own, brace])
    }
}

impl MeetingJson {
    fn compressed(&self) -> Vec<Bytes> {
        let mut gzip = Gzip::default();
        gzip.add_deflated(self.meeting.unclosed_deflated());
        if let Some(question) = &self.question {
            gzip.add_uncompressed(QUESTION_KEY);
            gzip.add_deflated(question.shared.unclosed_deflated());
            gzip.add_uncompressed(&question.own);
        }
        gzip.add_uncompressed(CLOSING_BRACE);
        gzip.finish()
    }
}

fn with_pieces(response: ResponseBuilder, pieces: Vec<Bytes>) -> Response {
    let length: usize = pieces.iter().map(Bytes::len).sum();
    let body = Body::from_bytes_stream(stream::iter(pieces.into_iter().map(Ok::<_, std::io::Error>)));
    response.header(CONTENT_LENGTH, length).body(body)
}
