//! The service that keeps the accounts of one store.

use std::sync::Arc;

use data_encoding::HEXLOWER;
use voting_api::codes::Code;
use voting_core::seams::{Store, StoreError};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;

use super::{Account, AccountError, Accounts, HashPermit, PasswordRule, Role, check_password, normalize};

/// The people who have an account. It knows nothing of sessions, elections or mail.
pub struct People {
    pub(super) store: Arc<dyn Store>,
    accounts: Accounts,
}

impl People {
    pub fn new(store: Arc<dyn Store>) -> Self {
        Self { store, accounts: Accounts::default() }
    }

    /// Creates an account unless it exists. Returns whether it was created.
    pub async fn create(
        &self,
        email: &str,
        name: &str,
        password: &str,
        roles: &[Role],
        rule: PasswordRule,
    ) -> Result<bool, AccountError> {
        self.accounts.create(self.store.as_ref(), email, name, password, roles, rule).await
    }

    /// Returns the account with this address.
    pub async fn find(&self, email: &str) -> Result<Option<Account>, StoreError> {
        self.accounts.find(self.store.as_ref(), email).await
    }

    /// Waits until a password can be hashed.
    pub(crate) async fn hash_permit(&self) -> HashPermit<'_> {
        self.accounts.hash_permit().await
    }

    /// Returns the account if the password is correct. Takes the same time whether or not the account exists.
    pub async fn authenticate(&self, permit: HashPermit<'_>, email: &str, password: &str) -> Result<Option<Account>, StoreError> {
        self.accounts.authenticate_in(permit, self.store.as_ref(), email, password).await
    }

    /// Sets a password that its owner chose. Returns `None` unless the account exists and `is_allowed` agrees.
    pub(crate) async fn replace_password(
        &self,
        email: &str,
        password: &str,
        is_allowed: impl Fn(&Account) -> bool + Send + Sync,
    ) -> Result<Option<Account>, AccountError> {
        check_password(password, PasswordRule::Strong)?;
        if [password, &password.to_lowercase()].iter().any(passwords::analyzer::is_common_password) {
            return Err(AccountError::CommonPassword);
        }
        let salt = random_bytes::<16>()?;
        let hash = self.hash_permit().await.hash(normalize(password), salt).await;
        let replaced = self.change(email, |account| {
            let is_allowed = is_allowed(account);
            (account.setup, account.salt, account.hash) = (None, HEXLOWER.encode(&salt), HEXLOWER.encode(&hash));
            is_allowed
        });
        Ok(replaced.await?)
    }

    /// Updates an account atomically. It stays as it is if `update` fails.
    pub async fn update<T: Send>(
        &self,
        email: &str,
        update: impl Fn(&mut Account) -> Result<T, Problem> + Send + Sync,
    ) -> Result<T, Problem> {
        let mut outcome = None;
        let change = |account: &mut Account| outcome.insert(update(account)).is_ok();
        let stored = self.change(email, change).await?;
        outcome.transpose()?.filter(|_| stored.is_some()).ok_or_else(|| Code::SessionEnded.into())
    }
}
