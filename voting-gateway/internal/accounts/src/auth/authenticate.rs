//! Turns the token of an account into a [`Caller`].

use std::collections::BTreeSet;

use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::Subject;

use super::caller::{Caller, Credential};
use super::policy::PROTECTED_ROLES;
use super::service::Auth;
use super::sessions::{self, Holder};
use crate::accounts::{Account, Role};

impl Auth {
    /// Authenticates a program token or the access token of a session.
    pub async fn authenticate_token(&self, token: &str) -> Result<Option<Caller>, Problem> {
        let now = self.clock.now();
        if let Some(token) = self.use_token(token).await? {
            let Some(account) = self.account_of(&token.holder).await? else { return Ok(None) };
            if account.revoked_tokens.contains_key(&token.id) {
                return Ok(None);
            }
            token.check_scope()?;
            let caller = self.account_caller(account, token.has_factor, token.expires_at, Credential::ProgramToken);
            return self.withhold_outdated_roles(caller).await.map(Some);
        }
        let Some(session) = sessions::signed_in(self.store.as_ref(), token, now).await? else { return Ok(None) };
        if !self.sign_in.honours(&session.grant, now) {
            return Ok(None);
        }
        let Some(account) = self.account_of(&session.holder).await?.filter(|account| session.is_valid_for(account)) else {
            return Ok(None);
        };
        let caller =
            self.account_caller(account, session.grant.has_factor, session.expires_at, Credential::Session(Box::new(session)));
        self.withhold_outdated_roles(caller).await.map(Some)
    }

    /// Returns a holder's account, unless it was removed or has another password.
    pub(crate) async fn account_of(&self, holder: &Holder) -> Result<Option<Account>, Problem> {
        Ok(self.people.find(&holder.email).await?.filter(|account| holder.is(account)))
    }

    /// Adds the roles that the person's groups at providers give now. Never store the result.
    pub fn with_group_roles(&self, mut account: Account) -> Account {
        let identities = self.sign_in.current_identities(&account, self.clock.now());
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
        Caller { account, withheld_roles, outdated_roles: BTreeSet::new(), credential, expires_at }
    }

    /// Withholds all roles but a voter's if the store may have lost their removal, or a change of the password.
    async fn withhold_outdated_roles(&self, mut caller: Caller) -> Result<Caller, Problem> {
        // Voters' requests must not pay for the read.
        if caller.account.roles.iter().all(|role| *role == Role::Voter) {
            return Ok(caller);
        }
        let subjects = [Subject::of_account(&caller.account.email)];
        if !self.revisions.outdated(&subjects).await?.is_empty() {
            caller.outdated_roles = caller.account.roles.iter().copied().filter(|role| *role != Role::Voter).collect();
            caller.account.roles.retain(|role| *role == Role::Voter);
        }
        Ok(caller)
    }
}
