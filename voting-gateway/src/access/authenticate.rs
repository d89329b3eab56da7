//! Turns a bearer token of any kind into a [`Caller`], and checks roles.

use poem::http::HeaderMap;
use poem::http::header::AUTHORIZATION;
use voting_api::codes::Code;
use voting_api::proofs::KeyProof;
use voting_gateway_accounts::auth::caller::{Caller, Credential, Owner};
use voting_gateway_accounts::auth::office;
use voting_gateway_accounts::auth::scopes::as_reader;
use voting_gateway_accounts::auth::sessions::{ACCESS_TTL, REFRESH_TTL};
use voting_gateway_accounts::auth::tokens;
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::ShortCode;

use super::boxed;
use super::links;
use super::service::Access;
use crate::accounts::{Account, Role};

/// Returns the bearer token of a request.
pub(crate) fn bearer_token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then_some(token)
}

impl Access {
    /// Authenticates a request. Returns `None` if it has no `Authorization` header.
    #[boxed]
    pub(crate) async fn caller(&self, headers: &HeaderMap) -> Result<Option<Caller>, Problem> {
        if !headers.contains_key(AUTHORIZATION) {
            return Ok(None);
        }
        let Some(token) = bearer_token(headers) else {
            return Err(Problem::new(Code::SessionEnded, "the header is wrong: it must read `Authorization: Bearer TOKEN`"));
        };
        let caller = self.authenticate_token(token).await?.ok_or_else(|| wrong_token(token))?;
        audit::note_caller(caller.audit_id());
        Ok(Some(caller))
    }

    /// Authenticates a bearer token of any kind: office token, voting link, short link, key proof, program token or session.
    async fn authenticate_token(&self, token: &str) -> Result<Option<Caller>, Problem> {
        let now = self.clock.now();
        // A command on this machine signs the machine's date, even while the server doubts it.
        let is_office_at = |time| office::is_valid(token, self.ledgers.genesis(), &self.ledgers.officer(), time);
        if is_office_at(now) || is_office_at(self.ledgers.machine_now()) {
            let expires_at = now.saturating_add(ACCESS_TTL);
            return Ok(Some(Caller::stateless(Account::of_office(), expires_at)));
        }
        if let Some((election, code)) = links::parse_token(token) {
            return match self.authenticate_code(Some(election), code, 1).await {
                Err(problem) if problem.status() == 401 => Ok(None),
                entered => entered.map(Some),
            };
        }
        if let Some(token) = ShortCode::parse(token).filter(|code| code.is_session()) {
            return Box::pin(self.authenticate_visit(token)).await;
        }
        if let Some(proof) = KeyProof::parse(token) {
            return match Box::pin(self.authenticate_key(&proof)).await {
                Err(problem) if problem.is(Code::StoreOutdated) => Err(problem),
                entered => Ok(entered.ok()),
            };
        }
        // Boxed, because this future is large, and would be part of every handler's.
        Box::pin(self.auth.authenticate_token(token)).await
    }

    /// Authenticates a voter by a proof of their current key.
    pub(crate) async fn authenticate_key(&self, proof: &KeyProof) -> Result<Caller, Problem> {
        let KeyProof { election, key, .. } = proof;
        let known = self.ledgers.meeting_of(&self.ledgers.election(&election.to_string(), false)?);
        // Look up the key first, so that unknown keys cost no signature verification.
        let (pseudonym, record) = known.voter_of_key(key).ok_or(Code::UnknownVoterKey)?;
        if !proof.verify() {
            return Err(Code::UnknownVoterKey.into());
        }
        // Whoever had a replaced link still has its key, and could otherwise grant, revoke and decline proxies.
        if record.key != *key || self.elections.is_key_revoked(known.id(), key).await? {
            return Err(Problem::new(Code::UnknownVoterKey, "this key has been replaced: sign in with your newest link"));
        }
        let expires_at = self.clock.now().saturating_add(REFRESH_TTL);
        Ok(Caller::stateless(Account::of_key(known.id(), key, pseudonym), expires_at))
    }

    /// Authenticates a token for live updates, which only read.
    pub(crate) async fn authenticate_reader(&self, token: &str) -> Result<Option<Caller>, Problem> {
        as_reader(self.authenticate_token(token)).await
    }

    /// Authenticates a request, and refuses anonymous callers.
    #[boxed]
    pub(crate) async fn signed_in(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        self.caller(headers).await?.ok_or_else(|| Code::NotSignedIn.into())
    }

    /// Requires a person's session in their own account.
    #[boxed]
    pub(crate) async fn owner(&self, headers: &HeaderMap) -> Result<Owner, Problem> {
        let caller = self.signed_in(headers).await?;
        let account = caller.full_account();
        let Credential::Session(session) = caller.credential else { return Err(Code::NoAccount.into()) };
        Ok(Owner { account, session: *session })
    }

    /// Like [`Self::owner`], and requires a confirmation even without a second factor. Guards all that gives lasting access.
    #[boxed]
    pub(crate) async fn confirmed_owner(&self, headers: &HeaderMap) -> Result<Owner, Problem> {
        let owner = self.owner(headers).await?;
        if owner.session.is_confirmed { Ok(owner) } else { Err(Code::ConfirmationRequired.into()) }
    }

    /// Authenticates a request, and requires `role`.
    #[boxed]
    pub(crate) async fn require(&self, headers: &HeaderMap, role: Role) -> Result<Caller, Problem> {
        self.require_any(headers, &[role]).await
    }

    /// Requires an administrator who has confirmed their session.
    #[boxed]
    pub(crate) async fn require_confirmed_admin(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        let caller = self.require(headers, Role::Admin).await?;
        caller.check_confirmed()?;
        Ok(caller)
    }

    /// Authenticates a request, and requires one of `roles`.
    #[boxed]
    pub(crate) async fn require_any(&self, headers: &HeaderMap, roles: &[Role]) -> Result<Caller, Problem> {
        with_any_role(self.signed_in(headers).await?, roles)
    }

    /// Like [`Self::require_any`], for the routes that say what the store has lost. It gives the caller their outdated roles back.
    #[boxed]
    pub(crate) async fn require_even_if_outdated(&self, headers: &HeaderMap, roles: &[Role]) -> Result<Caller, Problem> {
        let mut caller = self.signed_in(headers).await?;
        caller.account.roles.append(&mut caller.outdated_roles);
        with_any_role(caller, roles)
    }
}

/// The words depend only on what was sent, so they do not tell whether a token or its account has ever existed.
fn wrong_token(token: &str) -> Problem {
    let detail = if token.starts_with(tokens::PREFIX) {
        "the program token is wrong, has expired or was revoked; check that it is complete, or make a new one"
    } else {
        "the token is wrong or no longer valid; sign in again, or give the program a new token"
    };
    Problem::new(Code::SessionEnded, detail)
}

fn with_any_role(caller: Caller, roles: &[Role]) -> Result<Caller, Problem> {
    if roles.iter().any(|role| caller.is(*role)) {
        return Ok(caller);
    }
    caller.check_not_outdated(roles)?;
    if roles.iter().any(|role| caller.withheld_roles.contains(role)) {
        return Err(Code::SecondFactorMissing.into());
    }
    let named: Vec<_> = roles.iter().map(|role| format!("`{}`", role.as_str())).collect();
    Err(Problem::new(Code::RoleRequired, format!("this needs the role {}", named.join(" or "))))
}
