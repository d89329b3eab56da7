//! Routes for the minutes of elections and meetings, and for the secretary's text in them.

use std::collections::BTreeMap;
use std::sync::Arc;

use poem::http::HeaderMap;
use poem_openapi::param::{Header, Path, Query};
use poem_openapi::payload::{Binary, Json};
use poem_openapi::{ApiResponse, OpenApi, ResponseContent};
use voting_core::election::{Phase, Secrecy};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::scopes::{REQUIRED_SCOPE, TokenScope};
use voting_gateway_base::limits::MAX_UNCONFIRMED_VOTERS;
use voting_gateway_base::problem::Problem;
use voting_gateway_meetings::meetings::NamedVote;

use super::models::MinutesText;
use super::results::ResultsApi;
use crate::access::viewer::Viewer;
use crate::state::GatewayState;

pub(crate) struct MinutesApi(pub(super) GatewayState);

#[derive(ResponseContent)]
enum Contents {
    #[oai(content_type = "application/pdf")]
    Pdf(Binary<Vec<u8>>),
}

#[derive(ApiResponse)]
enum MinutesResponse {
    /// The minutes.
    #[oai(status = 200)]
    Made(Contents, #[oai(header = "Content-Disposition")] String),
}

#[derive(ResponseContent)]
enum EditableContents {
    #[oai(content_type = "application/vnd.openxmlformats-officedocument.wordprocessingml.document")]
    Docx(Binary<Vec<u8>>),
}

#[derive(ApiResponse)]
enum EditableResponse {
    /// The minutes.
    #[oai(status = 200)]
    Made(EditableContents, #[oai(header = "Content-Disposition")] String),
}

/// How a request wants its minutes.
struct Wishes<'a> {
    headers: &'a HeaderMap,
    language: Option<&'a str>,
    time_zone: Option<&'a str>,
    is_editable: bool,
}

#[OpenApi]
impl MinutesApi {
    /// Download the minutes
    ///
    /// Returns a PDF to sign. An election has minutes once it is counted, for everybody who may see its result. The minutes of a
    /// meeting have its items, decisions and votes so far and their published results, for everybody who may see the meeting. They
    /// name no voter. Those who run the meeting also get the secretary's text, and others do once that is `shared`.
    #[oai(path = "/elections/:id/minutes.pdf", method = "get", operation_id = "getMinutes")]
    async fn minutes(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A language such as `de`. Default: that of the server's mails.
        language: Query<Option<String>>,
        /// A time zone such as `Europe/Vienna`. Default: that of the server's mails.
        time_zone: Query<Option<String>>,
    ) -> Result<MinutesResponse, Problem> {
        let wishes = Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref(), is_editable: false };
        let (id, file) = self.without_names(&id, wishes).await?;
        Ok(MinutesResponse::Made(Contents::Pdf(Binary(file)), attachment(id, "pdf")))
    }

    /// Download the minutes to edit
    ///
    /// Returns the same minutes as `minutes.pdf`, as a file for word processors.
    #[oai(path = "/elections/:id/minutes.docx", method = "get", operation_id = "getEditableMinutes")]
    async fn editable_minutes(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A language such as `de`. Default: that of the server's mails.
        language: Query<Option<String>>,
        /// A time zone such as `Europe/Vienna`. Default: that of the server's mails.
        time_zone: Query<Option<String>>,
    ) -> Result<EditableResponse, Problem> {
        let wishes = Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref(), is_editable: true };
        let (id, file) = self.without_names(&id, wishes).await?;
        Ok(EditableResponse::Made(EditableContents::Docx(Binary(file)), attachment(id, "docx")))
    }

    /// Download a meeting's minutes with names
    ///
    /// For those who run the meeting. These minutes also list how each member voted in each published vote by name.
    #[oai(path = "/meetings/:id/named-minutes.pdf", method = "get", operation_id = "getNamedMinutes")]
    async fn named_minutes(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A language such as `de`. Default: that of the server's mails.
        language: Query<Option<String>>,
        /// A time zone such as `Europe/Vienna`. Default: that of the server's mails.
        time_zone: Query<Option<String>>,
    ) -> Result<MinutesResponse, Problem> {
        let wishes = Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref(), is_editable: false };
        let (id, file) = self.with_names(&id, wishes).await?;
        Ok(MinutesResponse::Made(Contents::Pdf(Binary(file)), attachment(id, "pdf")))
    }

    /// Download a meeting's minutes with names, to edit
    ///
    /// For those who run the meeting. Returns the same minutes as `named-minutes.pdf`, as a file for word processors.
    #[oai(path = "/meetings/:id/named-minutes.docx", method = "get", operation_id = "getEditableNamedMinutes")]
    async fn editable_named_minutes(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A language such as `de`. Default: that of the server's mails.
        language: Query<Option<String>>,
        /// A time zone such as `Europe/Vienna`. Default: that of the server's mails.
        time_zone: Query<Option<String>>,
    ) -> Result<EditableResponse, Problem> {
        let wishes = Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref(), is_editable: true };
        let (id, file) = self.with_names(&id, wishes).await?;
        Ok(EditableResponse::Made(EditableContents::Docx(Binary(file)), attachment(id, "docx")))
    }

    /// Get the secretary's text
    ///
    /// For those who run the meeting. This is what the secretary adds to its minutes. It is empty until somebody writes it.
    #[oai(path = "/meetings/:id/minutes-text", method = "get", operation_id = "getMinutesText")]
    async fn text(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<MinutesText>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        self.0.minutes_texts.get(meeting.id()).await.map(Json)
    }

    /// Replace the secretary's text
    ///
    /// For those who run the meeting, at any time until its personal data is erased. Replaces the whole text, and returns it as it is
    /// stored. Send back the `version` that you have read, in the body or in quotes as `If-Match`. The response is 412 if somebody
    /// else has changed the text since.
    #[oai(path = "/meetings/:id/minutes-text", method = "put", operation_id = "setMinutesText")]
    async fn set_text(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        #[oai(name = "If-Match")] if_match: Header<Option<String>>,
        body: Json<MinutesText>,
    ) -> Result<Json<MinutesText>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let given = body.0;
        let in_body = (!given.version.is_empty()).then_some(given.version.as_str());
        let expected = if_match.0.as_deref().map(|version| version.trim().trim_matches('"')).or(in_body);
        self.0.minutes_texts.replace(&meeting, &given, expected).await.map(Json)
    }
}

impl MinutesApi {
    /// Returns the id of an election or a meeting, and its minutes.
    async fn without_names(&self, id: &str, wishes: Wishes<'_>) -> Result<(ElectionId, Vec<u8>), Problem> {
        if !self.0.ledgers.election(id, false)?.is_meeting() {
            let election = ResultsApi(self.0.clone()).visible(wishes.headers, id, Viewer::sees_results).await?;
            return Ok((election.id(), self.write(&election, BTreeMap::new(), MinutesText::default(), wishes).await?));
        }
        let (caller, meeting) = self.0.access.reader(wishes.headers, id).await?;
        let runs_it = match &caller {
            Some(caller) => self.0.access.runs(caller, meeting.id()).await?,
            None => false,
        };
        let text = self.0.minutes_texts.get(meeting.id()).await?;
        // The text has names, so a program token needs the scope of the named minutes.
        let with_names = REQUIRED_SCOPE.scope(Some(TokenScope::Rolls), Box::pin(self.0.access.caller(wishes.headers)));
        let text = if text.shared || (runs_it && with_names.await.is_ok_and(|caller| caller.is_some())) {
            text
        } else {
            MinutesText::default()
        };
        Ok((meeting.id(), self.write(&meeting, BTreeMap::new(), text, wishes).await?))
    }

    /// Returns the id of a meeting, and its minutes with each roll call.
    async fn with_names(&self, id: &str, wishes: Wishes<'_>) -> Result<(ElectionId, Vec<u8>), Problem> {
        let (caller, meeting) = self.0.access.require_meeting_manager(wishes.headers, id).await?;
        let mut names = BTreeMap::new();
        for vote in self.0.ledgers.votes_of(&meeting) {
            if vote.definition().secrecy == Secrecy::Open && vote.phase() == Phase::Published {
                names.insert(vote.id(), self.0.meetings.names(&meeting, &vote).await?);
            }
        }
        if names.values().any(|members| members.len() > MAX_UNCONFIRMED_VOTERS) {
            caller.check_confirmed()?;
        }
        let text = self.0.minutes_texts.get(meeting.id()).await?;
        Ok((meeting.id(), self.write(&meeting, names, text, wishes).await?))
    }

    #[cfg(feature = "minutes")]
    async fn write(
        &self,
        election: &Arc<ElectionState>,
        names: BTreeMap<ElectionId, Vec<NamedVote>>,
        text: MinutesText,
        Wishes { headers, language, time_zone, is_editable }: Wishes<'_>,
    ) -> Result<Vec<u8>, Problem> {
        use voting_gateway_meetings::minutes::{Format, Issuer, Personal, Reader};

        let post = self.0.mail.current().await?;
        let reader = Reader::new(language, time_zone, (post.language().as_str(), post.zone()))?;
        // Without a public address, the one that the caller used is the best that is known.
        let host = || headers.get(poem::http::header::HOST).and_then(|host| host.to_str().ok()).unwrap_or_default().to_owned();
        let home = self.0.public_url.clone().unwrap_or_else(host);
        let units = self.0.rolls.units(election).await;
        let roll = voting_gateway_ledger::ledger::members::roll_id(election);
        let issuer = Issuer {
            ledgers: &self.0.ledgers,
            organisation: &self.0.organisation,
            office: &self.0.config.office,
            home,
            units,
            is_single_server: self.0.backend().network.is_one_process(),
            replaces: self.0.access.replaced_election(None, election).await?,
            partner: self.0.partners.of_election(election).await?,
            repairs: self.0.rolls.repairs(roll).await?,
            is_roll_outdated: self.0.rolls.is_outdated(roll).await?,
            outcomes: super::results::outcomes_now(&self.0, election),
            posts_without_vote: self.0.elections.run_offs().posts_without_vote(election),
            now: self.0.clock.now(),
        };
        issuer.minutes(election, Personal { names, text }, reader, if is_editable { Format::Docx } else { Format::Pdf }).await
    }

    #[cfg(not(feature = "minutes"))]
    async fn write(
        &self,
        _: &Arc<ElectionState>,
        _: BTreeMap<ElectionId, Vec<NamedVote>>,
        _: MinutesText,
        _: Wishes<'_>,
    ) -> Result<Vec<u8>, Problem> {
        Err(Problem::new(voting_api::codes::Code::UnknownFile, "this gateway was built without support for minutes"))
    }
}

fn attachment(id: ElectionId, extension: &str) -> String {
    format!("attachment; filename=\"minutes-{id}.{extension}\"")
}
