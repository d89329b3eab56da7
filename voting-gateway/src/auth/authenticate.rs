//! Turns a bearer token into a [`Caller`], and checks roles.

use std::collections::BTreeSet;

use poem::http::HeaderMap;
use poem::http::header::AUTHORIZATION;
use voting_core::time::Timestamp;

use super::caller::{Caller, Credential, Owner};
use super::policy::PROTECTED_ROLES;
use super::proofs::KeyProof;
use super::scopes::as_reader;
use super::sessions::Holder;
use super::{links, office, sessions};
use crate::accounts::{Account, Role};
use crate::audit;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Returns the bearer token of a request.
pub(crate) fn bearer_token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then_some(token)
}

impl GatewayState {
    /// Authenticates a request. Returns `None` if it has no `Authorization` header.
    pub(crate) async fn caller(&self, headers: &HeaderMap) -> Result<Option<Caller>, Problem> {
        if !headers.contains_key(AUTHORIZATION) {
            return Ok(None);
        }
        let caller = self.authenticate_token(bearer_token(headers).ok_or(Code::SessionEnded)?).await?.ok_or(Code::SessionEnded)?;
        audit::note_caller(caller.audit_id());
        Ok(Some(caller))
    }

    /// Authenticates a bearer token of any kind: office token, voting link, key proof, program token or session.
    pub(crate) async fn authenticate_token(&self, token: &str) -> Result<Option<Caller>, Problem> {
        let now = self.backend.clock.now();
        if office::is_valid(token, &self.backend.genesis, &self.backend.officer.public(), now) {
            let expires_at = now.saturating_add(sessions::ACCESS_TTL);
            return Ok(Some(Caller::stateless(Account::of_office(), expires_at)));
        }
        if let Some((election, code)) = links::parse_token(token) {
            return match self.authenticate_code(Some(election), code, 1).await {
                Err(Problem::Unauthorized(_)) => Ok(None),
                entered => entered.map(Some),
            };
        }
        if let Some(proof) = KeyProof::parse(token) {
            return Ok(self.authenticate_key(&proof).ok());
        }
        if let Some(token) = self.use_token(token).await? {
            let Some(account) = self.account_of(&token.holder).await? else { return Ok(None) };
            token.check_scope()?;
            return Ok(Some(self.account_caller(account, token.has_factor, token.expires_at, Credential::ProgramToken)));
        }
        let Some(session) = sessions::signed_in(self.backend.store.as_ref(), token, now).await? else { return Ok(None) };
        if !self.sign_in.honours(&session.grant, now) {
            return Ok(None);
        }
        let Some(account) = self.account_of(&session.holder).await?.filter(|account| session.is_valid_for(account)) else {
            return Ok(None);
        };
        Ok(Some(self.account_caller(account, session.grant.has_factor, session.expires_at, Credential::Session(Box::new(session)))))
    }

    /// Authenticates a token for live updates, which only read.
    pub(crate) async fn authenticate_reader(&self, token: &str) -> Result<Option<Caller>, Problem> {
        as_reader(self.authenticate_token(token)).await
    }

    /// Returns a holder's account, unless it was removed or has another password.
    pub(crate) async fn account_of(&self, holder: &Holder) -> Result<Option<Account>, Problem> {
        Ok(self.accounts.find(self.backend.store.as_ref(), &holder.email).await?.filter(|account| holder.is(account)))
    }

    /// Adds the roles that the person's groups at providers give now. Never store the result.
    pub(crate) fn with_group_roles(&self, mut account: Account) -> Account {
        let identities = self.sign_in.current_identities(&account, self.backend.clock.now());
        account.roles = identities.flat_map(|identity| &identity.roles).chain(&account.roles).copied().collect();
        account
    }

    /// Withholds the roles that lack their required second factor. No later check can then forget the rule.
    fn account_caller(&self, account: Account, has_factor: bool, expires_at: Timestamp, credential: Credential) -> Caller {
        let mut account = self.with_group_roles(account);
        let mut withheld_roles = BTreeSet::new();
        if self.sign_in.requires_factor(&account) && (!has_factor || account.factors.is_empty()) {
            withheld_roles.extend(PROTECTED_ROLES.iter().filter_map(|role| account.roles.take(role)));
        }
        Caller { account, withheld_roles, credential, expires_at }
    }

    /// Authenticates a request, and refuses anonymous callers.
    pub(crate) async fn signed_in(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        self.caller(headers).await?.ok_or_else(|| Code::NotSignedIn.into())
    }

    /// Requires a person's session in their own account.
    pub(crate) async fn owner(&self, headers: &HeaderMap) -> Result<Owner, Problem> {
        let caller = self.signed_in(headers).await?;
        let account = caller.full_account();
        let Credential::Session(session) = caller.credential else { return Err(Code::NoAccount.into()) };
        Ok(Owner { account, session: *session })
    }

    /// Like [`Self::owner`], and requires a confirmation even without a second factor. Guards all that gives lasting access.
    pub(crate) async fn confirmed_owner(&self, headers: &HeaderMap) -> Result<Owner, Problem> {
        let owner = self.owner(headers).await?;
        if owner.session.is_confirmed { Ok(owner) } else { Err(Code::ConfirmationRequired.into()) }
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
        if roles.iter().any(|role| caller.withheld_roles.contains(role)) {
            return Err(Code::SecondFactorMissing.into());
        }
        let named: Vec<_> = roles.iter().map(|role| format!("`{}`", role.as_str())).collect();
        Err(Problem::new(Code::RoleRequired, format!("this needs the role {}", named.join(" or "))))
    }
}
