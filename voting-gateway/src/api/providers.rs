//! Routes for signing in and out at OpenID Connect providers.

use poem::http::HeaderMap;
use poem::web::cookie::CookieJar;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::{Form, Json};
use voting_gateway_accounts::auth::grant::SignInMethod;
use voting_gateway_base::problem::Problem;

use super::models::{GroupStatus, ProviderFinish, ProviderLogout, ProviderRedirect, ProviderStart, SignInStep, SignOut, SignedOut};
use super::sender::Sender;
use super::session::{Delivery, sign_out, step_model};
use crate::state::GatewayState;

pub(crate) struct ProvidersApi(pub(super) GatewayState);

#[OpenApi]
impl ProvidersApi {
    /// Begin to sign in at a provider
    ///
    /// The provider sends the browser back to `/app/signed-in`.
    #[oai(path = "/auth/providers/:id/start", method = "post", operation_id = "startProviderSignIn")]
    async fn start(&self, id: Path<String>, body: Json<ProviderStart>) -> Result<Json<ProviderRedirect>, Problem> {
        let (url, state, ticket) = self.0.auth.start_at_provider(&id, body.reauthenticate.unwrap_or_default()).await?;
        Ok(Json(ProviderRedirect { url, state, ticket }))
    }

    /// Finish signing in at a provider
    ///
    /// The first sign-in links the account that has the verified address, or creates a voter's account. An account's second
    /// factor is still needed. The session ends after twelve hours at the latest.
    ///
    /// The provider's clock may differ by two minutes. Its new keys are fetched when needed, and a withdrawn one is trusted for up
    /// to ten minutes.
    #[oai(path = "/auth/providers/finish", method = "post", operation_id = "finishProviderSignIn")]
    async fn finish(&self, device: Sender, cookies: &CookieJar, body: Json<ProviderFinish>) -> Result<Json<SignInStep>, Problem> {
        let (account, admission) = self.0.auth.finish_at_provider(&body.ticket, &body.query, &device).await?;
        Ok(Json(step_model(&self.0, &account, admission, Delivery::Cookie(cookies))))
    }

    /// Find out whether your groups are known
    ///
    /// A provider that leaves out your groups gives you no role.
    #[oai(path = "/account/groups", method = "get", operation_id = "getGroupStatus")]
    async fn groups(&self, headers: &HeaderMap) -> Result<Json<GroupStatus>, Problem> {
        let (owner, policy) = (self.0.access.owner(headers).await?, self.0.auth.policy());
        let lacking = policy.current_identities(&owner.account, self.0.clock.now()).filter(|identity| identity.lacks_groups);
        let providers = lacking.filter_map(|identity| policy.provider_of(identity));
        Ok(Json(GroupStatus { withheld_by: providers.map(|provider| provider.settings.name.clone()).collect() }))
    }

    /// Sign out here and at the provider
    ///
    /// Like `POST /auth/logout`. If the session began at a provider, the response leads to its page for signing out.
    #[oai(path = "/auth/sign-out", method = "post", operation_id = "signOut")]
    async fn sign_out(&self, headers: &HeaderMap, cookies: &CookieJar, body: Json<SignOut>) -> Result<Json<SignedOut>, Problem> {
        let grant = sign_out(&self.0, headers, cookies, body.everywhere.unwrap_or_default()).await?;
        // An approved device must not get the ID token of the browser that approved it.
        let provider_url = match grant.filter(|grant| grant.method == SignInMethod::Provider).and_then(|grant| grant.provider) {
            Some(session) => self.0.auth.provider_logout_url(&session).await,
            None => None,
        };
        Ok(Json(SignedOut { provider_url }))
    }

    /// End sessions at a provider's request
    ///
    /// Register this URL with the provider for back-channel logout. It ends only sessions that began there.
    #[oai(path = "/auth/providers/:id/logout", method = "post", operation_id = "acceptProviderLogout")]
    async fn logout(&self, id: Path<String>, body: Form<ProviderLogout>) -> Result<(), Problem> {
        self.0.auth.accept_logout_token(&id, &body.logout_token).await
    }
}
