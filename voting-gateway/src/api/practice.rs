//! Routes for practices: those of the real gateway, which start them, and those that only a practice's own gateway answers.

use std::sync::Arc;

use poem::http::HeaderMap;
use poem::http::header::HOST;
use poem::http::uri::Authority;
use poem::web::cookie::CookieJar;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_gateway_accounts::auth::grant::Grant;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Language;
use voting_gateway_office::practice_copy::{DEFAULT_VOTERS, VOTERS};

use super::models::{NewPractice, PracticeModel, PracticeSignIn, Session};
use super::sender::Sender;
use super::session::{Delivery, EmptyResponse, clear_cookie, session_model};
use crate::accounts::Role;
use crate::practice::{Order, Practice};
use crate::state::GatewayState;

pub(crate) struct PracticeApi(pub(super) GatewayState);

/// A practice was started.
#[derive(ApiResponse)]
enum PracticeResponse {
    /// Its copy is open.
    #[oai(status = 201)]
    Started(Json<PracticeModel>),
}

#[OpenApi]
impl PracticeApi {
    /// Start a practice
    ///
    /// For those who run the election or meeting, in any phase. Starts a second gateway in memory, at `/practice/ID` below this
    /// one, and opens a marked copy with invented voters there. That gateway has this API, but its own genesis, accounts and
    /// outbox. It takes only the changes that run its elections and meetings. Nothing is written to the real ledger.
    ///
    /// The practice replaces the caller's earlier one of this election. It ends after four hours, or when this gateway stops. A
    /// gateway holds four at a time, and no other gateway of its network knows them.
    #[oai(path = "/elections/:id/practice", method = "post", operation_id = "startPractice")]
    async fn start(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewPractice>) -> Result<PracticeResponse, Problem> {
        let (caller, original) = self.0.access.require_roll_manager(headers, &id).await?;
        let voters = body.voters.unwrap_or(DEFAULT_VOTERS);
        if !VOTERS.contains(&voters) {
            return Err(Problem::invalid_field("voters", format!("a practice has {} to {} voters", VOTERS.start(), VOTERS.end())));
        }
        let language = body.language.as_deref().and_then(Language::of);
        let order = Order { owner: caller.account.id, original, voters, language, home: self.home(headers) };
        Ok(PracticeResponse::Started(Json(self.0.practices.start(order).await?.describe())))
    }

    /// Get one's own practice of an election
    ///
    /// For those who run the election or meeting. Responds with `no_practice` if the caller has none.
    #[oai(path = "/elections/:id/practice", method = "get", operation_id = "findPractice")]
    async fn find(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<PracticeModel>, Problem> {
        Ok(Json(self.own(headers, &id).await?.ok_or(Code::NoPractice)?.describe()))
    }

    /// End one's own practice of an election
    ///
    /// For those who run the election or meeting. It also succeeds if the caller has none.
    #[oai(path = "/elections/:id/practice", method = "delete", operation_id = "endPractice")]
    async fn end(&self, headers: &HeaderMap, id: Path<String>) -> Result<EmptyResponse, Problem> {
        if let Some(practice) = self.own(headers, &id).await? {
            practice.end();
        }
        Ok(EmptyResponse::NoContent)
    }

    /// Sign in to this practice
    ///
    /// Only within a practice. Its key signs in as either of two invented administrators. A real gateway responds with
    /// `no_practice`.
    #[oai(path = "/practice/sign-in", method = "post", operation_id = "enterPractice")]
    async fn enter(&self, device: Sender, cookies: &CookieJar, body: Json<PracticeSignIn>) -> Result<Json<Session>, Problem> {
        let email = self.this()?.organiser(&body.key, body.second == Some(true))?;
        let account = self.0.people.find(email).await?.ok_or(Code::NoPractice)?;
        let tokens = self.0.auth.open_session(&account, Grant::default(), &device).await?;
        Ok(Json(session_model(&self.0, &account, tokens, Delivery::to(body.client.as_deref(), cookies))))
    }

    /// Describe this practice
    ///
    /// Only within a practice, for its organisers.
    #[oai(path = "/practice", method = "get", operation_id = "getPractice")]
    async fn describe(&self, headers: &HeaderMap) -> Result<Json<PracticeModel>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        Ok(Json(self.this()?.describe()))
    }

    /// Let the simulated voters take part
    ///
    /// Only within a practice, for its organisers. All invented voters but one check in to the meeting, and vote in whatever is
    /// open, now or later. The response comes once they have done so, or after 25 seconds. Nobody votes twice.
    #[oai(path = "/practice/simulation", method = "post", operation_id = "simulateVoters")]
    async fn simulate(&self, headers: &HeaderMap) -> Result<Json<PracticeModel>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let practice = self.this()?;
        practice.simulate().await;
        Ok(Json(practice.describe()))
    }

    /// End this practice
    ///
    /// Only within a practice, for its organisers. Everything in it is gone.
    #[oai(path = "/practice", method = "delete", operation_id = "leavePractice")]
    async fn leave(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.this()?.end();
        clear_cookie(&self.0, cookies);
        Ok(EmptyResponse::NoContent)
    }
}

impl PracticeApi {
    /// Returns the practice whose gateway this is.
    fn this(&self) -> Result<&Practice, Problem> {
        self.0.practice.as_deref().ok_or_else(|| Code::NoPractice.into())
    }

    async fn own(&self, headers: &HeaderMap, id: &str) -> Result<Option<Arc<Practice>>, Problem> {
        let (caller, original) = self.0.access.require_roll_manager(headers, id).await?;
        Ok(self.0.practices.find(&caller.account.id, original.id()))
    }

    /// Returns this gateway's URL. Without a public one, the caller's word will do: the links in a practice go to nobody else.
    fn home(&self, headers: &HeaderMap) -> String {
        self.0.public_url.clone().unwrap_or_else(|| {
            let host = headers.get(HOST).and_then(|host| host.to_str().ok()?.parse::<Authority>().ok());
            let scheme = if self.0.config.secure_cookies { "https" } else { "http" };
            format!("{scheme}://{}", host.as_ref().map_or("localhost", Authority::as_str))
        })
    }
}
