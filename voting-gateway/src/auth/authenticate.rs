//! Turns a bearer token into a [`Caller`], and checks roles.

use poem::http::HeaderMap;
use poem::http::header::AUTHORIZATION;

use super::caller::Caller;
use super::proofs::KeyProof;
use super::{links, office, sessions};
use crate::accounts::{Account, Role};
use crate::audit;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

impl GatewayState {
    /// Authenticates a request. Returns `None` if it has no `Authorization` header.
    pub(crate) async fn caller(&self, headers: &HeaderMap) -> Result<Option<Caller>, Problem> {
        let Some(value) = headers.get(AUTHORIZATION) else { return Ok(None) };
        let token = value.to_str().ok().and_then(|text| text.split_once(' '));
        let token = token.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")).map(|(_, token)| token);
        let caller = self.authenticate_token(token.ok_or(Code::SessionEnded)?).await?.ok_or(Code::SessionEnded)?;
        audit::note_caller(caller.account.audit_id());
        Ok(Some(caller))
    }

    /// Authenticates a bearer token of any kind: office token, voting link, key proof or session.
    pub(crate) async fn authenticate_token(&self, token: &str) -> Result<Option<Caller>, Problem> {
        let now = self.backend.clock.now();
        if office::is_valid(token, &self.backend.genesis, &self.backend.officer.public(), now) {
            let expires_at = now.saturating_add(sessions::ACCESS_TTL);
            return Ok(Some(Caller { account: Account::of_office(), session: None, expires_at }));
        }
        if let Some((election, code)) = links::parse_token(token) {
            return match self.authenticate_code(Some(election), code).await {
                Err(Problem::Unauthorized(_)) => Ok(None),
                entered => entered.map(Some),
            };
        }
        if let Some(proof) = KeyProof::parse(token) {
            return Ok(self.authenticate_key(&proof).ok());
        }
        let store = self.backend.store.as_ref();
        let Some(session) = sessions::signed_in(store, token).await? else { return Ok(None) };
        let account = self.accounts.find(store, &session.holder.email).await?.filter(|account| session.holder.is(account));
        let expires_at = session.expires_at;
        Ok(account.map(|account| Caller { account, session: Some(session), expires_at }))
    }

    /// Authenticates a request, and refuses anonymous callers.
    pub(crate) async fn signed_in(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        self.caller(headers).await?.ok_or_else(|| Code::NotSignedIn.into())
    }

    /// Authenticates a request, and requires `role`.
    pub(crate) async fn require(&self, headers: &HeaderMap, role: Role) -> Result<Caller, Problem> {
        self.require_any(headers, &[role]).await
    }

    /// Authenticates a request, and requires one of `roles`.
    pub(crate) async fn require_any(&self, headers: &HeaderMap, roles: &[Role]) -> Result<Caller, Problem> {
        let caller = self.signed_in(headers).await?;
        if roles.iter().any(|role| caller.is(*role)) {
            return Ok(caller);
        }
        let named: Vec<_> = roles.iter().map(|role| format!("`{}`", role.as_str())).collect();
        Err(Problem::new(Code::RoleRequired, format!("this needs the role {}", named.join(" or "))))
    }
}
