//! Routes for the minutes of elections and meetings.

use std::collections::BTreeMap;

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Binary;
use poem_openapi::{ApiResponse, OpenApi, ResponseContent};
use voting_core::election::{Phase, Secrecy};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

use super::meetings::as_meeting;
use super::results::ResultsApi;
use crate::access::viewer::Viewer;
use crate::limits::MAX_UNCONFIRMED_VOTERS;
use crate::meetings::NamedVote;
use crate::problem::Problem;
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

/// How a request wants its minutes.
struct Wishes<'a> {
    headers: &'a HeaderMap,
    language: Option<&'a str>,
    time_zone: Option<&'a str>,
}

#[OpenApi]
impl MinutesApi {
    /// Download the minutes
    ///
    /// Returns a PDF to sign. An election has minutes once it is counted, for everybody who may see its result. The minutes of a
    /// meeting list its votes so far and their published results, for everybody who may see the meeting. They name no voter.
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
        let election = if self.0.ledgers.election(&id, false)?.is_meeting() {
            self.0.access.election_for(self.0.access.caller(headers).await?.as_ref(), &id).await?
        } else {
            ResultsApi(self.0.clone()).visible(headers, &id, Viewer::sees_results).await?
        };
        self.respond(&election, BTreeMap::new(), Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref() })
            .await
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
        let (caller, meeting) = self.0.access.require_manager(headers, &id).await?;
        let meeting = as_meeting(meeting)?;
        let mut names = BTreeMap::new();
        for vote in self.0.ledgers.votes_of(&meeting) {
            if vote.definition().secrecy == Secrecy::Open && vote.phase() == Phase::Published {
                names.insert(vote.id(), self.0.meetings.names(&meeting, &vote).await?);
            }
        }
        if names.values().any(|members| members.len() > MAX_UNCONFIRMED_VOTERS) {
            caller.check_confirmed()?;
        }
        self.respond(&meeting, names, Wishes { headers, language: language.as_deref(), time_zone: time_zone.as_deref() }).await
    }
}

impl MinutesApi {
    #[cfg(feature = "minutes")]
    async fn respond(
        &self,
        election: &ElectionState,
        names: BTreeMap<ElectionId, Vec<NamedVote>>,
        Wishes { headers, language, time_zone }: Wishes<'_>,
    ) -> Result<MinutesResponse, Problem> {
        use crate::minutes::{Issuer, Reader};

        let post = self.0.mail.current().await?;
        let reader = Reader::new(language, time_zone, (post.language().as_str(), post.zone()))?;
        // Without a public address, the one that the caller used is the best that is known.
        let host = || headers.get(poem::http::header::HOST).and_then(|host| host.to_str().ok()).unwrap_or_default().to_owned();
        let home = self.0.public_url.clone().unwrap_or_else(host);
        let units = self.0.rolls.units(election).await;
        let issuer = Issuer {
            ledgers: &self.0.ledgers,
            organisation: &self.0.organisation,
            office: &self.0.config.office,
            home,
            units,
            is_single_server: self.0.backend().network.is_one_process(),
        };
        let pdf = issuer.minutes(election, names, reader).await?;
        Ok(MinutesResponse::Made(Contents::Pdf(Binary(pdf)), format!("attachment; filename=\"minutes-{}.pdf\"", election.id())))
    }

    #[cfg(not(feature = "minutes"))]
    async fn respond(
        &self,
        _: &ElectionState,
        _: BTreeMap<ElectionId, Vec<NamedVote>>,
        _: Wishes<'_>,
    ) -> Result<MinutesResponse, Problem> {
        Err(Problem::new(crate::codes::Code::UnknownFile, "this gateway was built without support for minutes"))
    }
}
