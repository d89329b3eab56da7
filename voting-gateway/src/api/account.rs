//! Routes for one's own account: confirmation, password, sessions and program tokens.

use poem::http::HeaderMap;
use poem::web::cookie::CookieJar;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_gateway_accounts::accounts::{NamedPasskey, checked_name};
use voting_gateway_accounts::auth::caller::Owner;
use voting_gateway_accounts::auth::sessions::ListedSession;
use voting_gateway_accounts::auth::tokens::ProgramToken;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::SecurityEvent;

use super::models::{AccountSecurity, IdentityProof, NewToken, PasskeyInfo, PasswordChange, Session, SessionInfo, TokenInfo};
use super::sender::Sender;
use super::session::{Delivery, EmptyResponse, proof_methods, provider_name, session_model};
use crate::state::GatewayState;

pub(crate) struct AccountApi(pub(super) GatewayState);

#[OpenApi]
impl AccountApi {
    /// Get your account's protection
    #[oai(path = "/account", method = "get", operation_id = "getAccount")]
    async fn get(&self, headers: &HeaderMap) -> Result<Json<AccountSecurity>, Problem> {
        let Owner { account, session } = self.0.access.owner(headers).await?;
        let mut identities = self.0.auth.policy().current_identities(&account, self.0.clock.now());
        Ok(Json(AccountSecurity {
            has_password: account.has_password(),
            has_authenticator: account.factors.authenticator.is_some(),
            passkeys: account.factors.passkeys.iter().map(passkey_model).collect(),
            recovery_codes: account.factors.recovery_codes.len() as u32,
            factor_required: self.0.auth.policy().requires_factor(&account),
            confirm_with: proof_methods(&account),
            provider: session
                .grant
                .provider
                .and_then(|session| self.0.auth.policy().provider_of(&session.identity))
                .map(provider_name),
            member_number: identities.find_map(|identity| identity.member_number.clone()),
        }))
    }

    /// Confirm that it is you
    ///
    /// Call it after `confirmation_required`, then repeat the request. A confirmation lasts five minutes, and only for this access
    /// token. Signing in confirms too; refreshing does not.
    #[oai(path = "/account/confirm", method = "post", operation_id = "confirm")]
    async fn confirm(&self, headers: &HeaderMap, device: Sender, body: Json<IdentityProof>) -> Result<EmptyResponse, Problem> {
        let Owner { account, session } = self.0.access.owner(headers).await?;
        self.0.auth.verify_proof(&account, &body, &device).await?;
        self.0.auth.confirm(&session).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Change your password
    ///
    /// Needs a confirmation. Ends all sessions and program tokens, and returns a new session.
    #[oai(path = "/account/password", method = "post", operation_id = "changePassword")]
    async fn password(
        &self,
        headers: &HeaderMap,
        device: Sender,
        cookies: &CookieJar,
        body: Json<PasswordChange>,
    ) -> Result<Json<Session>, Problem> {
        let (account, tokens) =
            self.0.auth.change_password(self.0.access.confirmed_owner(headers).await?, &body.password, &device).await?;
        Ok(Json(session_model(&self.0, &account, tokens, Delivery::to(body.client.as_deref(), cookies))))
    }

    /// List your sessions
    ///
    /// The most recently used comes first.
    #[oai(path = "/account/sessions", method = "get", operation_id = "listSessions")]
    async fn sessions(&self, headers: &HeaderMap) -> Result<Json<Vec<SessionInfo>>, Problem> {
        let Owner { account, session } = self.0.access.owner(headers).await?;
        let mut all = self.0.auth.sessions_of(&account).await?;
        all.sort_by_key(|listed| std::cmp::Reverse(listed.details.refreshed_at));
        let current = session.id();
        Ok(Json(all.into_iter().map(|listed| session_info(listed, &current)).collect()))
    }

    /// End one of your sessions
    #[oai(path = "/account/sessions/:id", method = "delete", operation_id = "endSession")]
    async fn end_session(&self, headers: &HeaderMap, id: Path<String>) -> Result<EmptyResponse, Problem> {
        self.0.auth.end_session(&self.0.access.owner(headers).await?.account, &id).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// List your program tokens
    #[oai(path = "/account/tokens", method = "get", operation_id = "listTokens")]
    async fn tokens(&self, headers: &HeaderMap) -> Result<Json<Vec<TokenInfo>>, Problem> {
        let Owner { account, .. } = self.0.access.owner(headers).await?;
        Ok(Json(self.0.auth.tokens_of(&account.id).await?.into_iter().map(|token| token_model(token, None)).collect()))
    }

    /// Create a program token
    ///
    /// Needs a confirmation. The token acts in your name, within its scopes, and is never asked for a second factor.
    #[oai(path = "/account/tokens", method = "post", operation_id = "createToken")]
    async fn create_token(&self, headers: &HeaderMap, device: Sender, body: Json<NewToken>) -> Result<Json<TokenInfo>, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        let (token, value) = self.0.auth.create_token(&owner, checked_name(&body.name)?, &body.scopes, body.days).await?;
        self.0.auth.send_alert(&owner.account.email, SecurityEvent::TokenCreated, &device).await?;
        Ok(Json(token_model(token, Some(value))))
    }

    /// Revoke a program token
    #[oai(path = "/account/tokens/:id", method = "delete", operation_id = "revokeToken")]
    async fn revoke_token(&self, headers: &HeaderMap, id: Path<String>) -> Result<EmptyResponse, Problem> {
        self.0.auth.revoke_token(&self.0.access.owner(headers).await?.account.id, &id).await?;
        Ok(EmptyResponse::NoContent)
    }
}

fn passkey_model(passkey: &NamedPasskey) -> PasskeyInfo {
    PasskeyInfo {
        id: passkey.id(),
        name: passkey.name.clone(),
        created_at: passkey.created_at.to_string(),
        used_at: passkey.used_at.map(|at| at.to_string()),
    }
}

fn session_info(ListedSession { id, details, .. }: ListedSession, current: &str) -> SessionInfo {
    SessionInfo {
        current: id == current,
        id,
        method: details.grant.method,
        device: details.device,
        address: details.address,
        created_at: details.created_at.map(|at| at.to_string()),
        refreshed_at: details.refreshed_at.map(|at| at.to_string()),
    }
}

fn token_model(token: ProgramToken, value: Option<String>) -> TokenInfo {
    TokenInfo {
        id: token.id,
        name: token.name,
        scopes: token.scopes.into_iter().collect(),
        created_at: token.created_at.to_string(),
        expires_at: token.expires_at.to_string(),
        used_at: token.used_at.map(|at| at.to_string()),
        token: value,
    }
}
