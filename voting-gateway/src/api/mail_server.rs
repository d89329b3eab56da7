//! Routes for the server's way to send mail.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::Pause;

use super::mail::address_of;
use super::models::{
    MailConsentAnswer, MailConsentRequest, MailPause, MailSetupState, MailStatus, MailTrial, NewMailSetup, NewMailTrial,
};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct MailServerApi(pub(super) GatewayState);

#[OpenApi]
impl MailServerApi {
    /// Get the state of mail
    ///
    /// For organisers and administrators. Says whether sending is paused, why and until when. A pause is the sender's trouble, such as a limit or a
    /// failed SPF check. It holds for all elections, and ends by itself.
    #[oai(path = "/mail/status", method = "get", operation_id = "getMailStatus")]
    async fn status(&self, headers: &HeaderMap) -> Result<Json<MailStatus>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        self.show_status().await
    }

    /// End a pause in sending
    ///
    /// For organisers and administrators. The next mail is tried at once. If the trouble is not over, another pause begins.
    #[oai(path = "/mail/resume", method = "post", operation_id = "resumeMail")]
    async fn resume(&self, headers: &HeaderMap) -> Result<Json<MailStatus>, Problem> {
        self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        self.0.mail.resume().await?;
        self.show_status().await
    }

    /// Get the mail set-up
    ///
    /// For administrators. Returns the stored settings without their secrets, and presets for well-known providers.
    #[oai(path = "/mail/setup", method = "get", operation_id = "getMailSetup")]
    async fn setup(&self, headers: &HeaderMap) -> Result<Json<MailSetupState>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.mail.setup().await.map(Json)
    }

    /// Set up mail
    ///
    /// For administrators, unless the server's configuration has a mail server. It takes effect at once on all gateways; with
    /// `oauth`, once the mailbox's owner has given consent.
    #[oai(path = "/mail/setup", method = "put", operation_id = "setMailSetup")]
    async fn save(&self, headers: &HeaderMap, body: Json<NewMailSetup>) -> Result<Json<MailSetupState>, Problem> {
        // Whoever chooses the mail server can read every link.
        self.0.access.require_confirmed_admin(headers).await?;
        let NewMailSetup { settings, secret } = body.0;
        self.0.mail.save_setup(settings, secret).await?;
        self.0.mail.setup().await.map(Json)
    }

    /// Remove the mail set-up
    ///
    /// For administrators. Deletes the settings and their secrets. Queued mail waits for the next set-up.
    #[oai(path = "/mail/setup", method = "delete", operation_id = "removeMailSetup")]
    async fn remove(&self, headers: &HeaderMap) -> Result<Json<MailSetupState>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.mail.remove_setup().await?;
        self.0.mail.setup().await.map(Json)
    }

    /// Ask for consent at the mail provider
    ///
    /// For administrators. Open `url` in a browser. The provider returns to the set-up's `redirect_uri`.
    #[oai(path = "/mail/setup/consent", method = "post", operation_id = "askMailConsent")]
    async fn ask(&self, headers: &HeaderMap) -> Result<Json<MailConsentRequest>, Problem> {
        let caller = self.0.access.require_confirmed_admin(headers).await?;
        Ok(Json(MailConsentRequest { url: self.0.mail.ask_for_consent(&caller.account.email).await? }))
    }

    /// Hand in the mail provider's consent
    ///
    /// For the administrator who asked for it, within 30 minutes.
    #[oai(path = "/mail/setup/consent", method = "put", operation_id = "takeMailConsent")]
    async fn take(&self, headers: &HeaderMap, body: Json<MailConsentAnswer>) -> Result<Json<MailSetupState>, Problem> {
        let caller = self.0.access.require(headers, Role::Admin).await?;
        self.0.mail.take_consent(&caller.account.email, &body.state, &body.code).await?;
        self.0.mail.setup().await.map(Json)
    }

    /// Test the mail account
    ///
    /// For administrators. Sends a mail at once, and opens the mailbox with the bounces. The response says what failed.
    #[oai(path = "/mail/test", method = "post", operation_id = "tryMail")]
    async fn test(&self, headers: &HeaderMap, body: Json<NewMailTrial>) -> Result<Json<MailTrial>, Problem> {
        let caller = self.0.access.require(headers, Role::Admin).await?;
        let own = || address_of(&caller).filter(|_| !caller.account.is_office());
        self.0.mail.try_out(body.0.to.or_else(own).ok_or(Code::NoAddress)?).await.map(Json)
    }
}

impl MailServerApi {
    async fn show_status(&self) -> Result<Json<MailStatus>, Problem> {
        let mail = &self.0.mail;
        let pause = |Pause { trouble, reason, until }| MailPause { trouble, reason, until: until.to_string() };
        Ok(Json(MailStatus {
            can_send: mail.can_send().await?,
            pause: mail.pause().await?.map(pause),
            quota: mail.quota().await?,
            mailbox_error: mail.mailbox_error().await?,
        }))
    }
}
