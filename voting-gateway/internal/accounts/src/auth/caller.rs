//! The identity behind an authenticated request.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::sessions::ActiveSession;
use crate::accounts::{Account, Role};

/// An authenticated caller.
pub struct Caller {
    /// The account, with only the roles that this request may use.
    pub account: Account,
    /// The roles that wait for a required second factor.
    pub withheld_roles: BTreeSet<Role>,
    /// The roles that wait until the accounts are checked, because the store has lost changes to them.
    pub outdated_roles: BTreeSet<Role>,
    pub credential: Credential,
    /// When the token expires.
    pub expires_at: Timestamp,
}

/// The kind of bearer token that a caller sent.
pub enum Credential {
    Session(Box<ActiveSession>),
    ProgramToken,
    /// A voting link, key proof or office token. These have no stored account.
    Stateless,
}

impl Caller {
    /// Returns the caller behind a voting link, key proof or office token.
    pub const fn stateless(account: Account, expires_at: Timestamp) -> Self {
        Self {
            account,
            withheld_roles: BTreeSet::new(),
            outdated_roles: BTreeSet::new(),
            credential: Credential::Stateless,
            expires_at,
        }
    }

    pub fn is(&self, role: Role) -> bool {
        self.account.roles.contains(&role)
    }

    pub const fn is_program(&self) -> bool {
        matches!(self.credential, Credential::ProgramToken)
    }

    pub fn session(&self) -> Option<&ActiveSession> {
        match &self.credential {
            Credential::Session(session) => Some(session),
            Credential::ProgramToken | Credential::Stateless => None,
        }
    }

    /// Returns the id under which the caller's requests are logged, if they are.
    pub fn audit_id(&self) -> Option<&str> {
        let has_all_roles = self.withheld_roles.is_empty() && self.outdated_roles.is_empty();
        if has_all_roles { self.account.audit_id() } else { Some(&self.account.id) }
    }

    /// Returns the account with all its roles.
    pub fn full_account(&self) -> Account {
        let mut account = self.account.clone();
        account.roles.extend(&self.withheld_roles);
        account.roles.extend(&self.outdated_roles);
        account
    }

    /// Explains a refusal: it fails if one of `roles` waits until the accounts are checked.
    pub fn check_not_outdated(&self, roles: &[Role]) -> Result<(), Problem> {
        if roles.iter().any(|role| self.outdated_roles.contains(role)) {
            let detail = "the store has lost recent changes to the accounts; whoever runs the server must check them first";
            return Err(Problem::new(Code::StoreOutdated, detail));
        }
        Ok(())
    }

    /// Guards an action that cannot be undone: a person who has a second factor must have just proved it.
    ///
    /// A program token passes, because its owner confirmed its scopes.
    pub fn check_confirmed(&self) -> Result<(), Problem> {
        match self.session() {
            Some(session) if !self.account.factors.is_empty() && !session.is_confirmed => Err(Code::ConfirmationRequired.into()),
            _ => Ok(()),
        }
    }
}

/// A person who is signed in to their own account.
pub struct Owner {
    /// The account, with all its roles.
    pub account: Account,
    pub session: ActiveSession,
}
