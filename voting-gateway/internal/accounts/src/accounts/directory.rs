//! Lists, invites and updates accounts.

use std::collections::BTreeSet;

use voting_core::seams::{KeyClass, StoreError};
use voting_gateway_base::store::{BUCKETS, RecordKind, Stored, from_json};

use super::service::People;
use super::{Account, AccountError, PATH_PREFIX, Role, UpdateOutcome, account_id, check_name, key_of, normalize_email, tag};

/// Digits of an account's id.
const ID_DIGITS: usize = 16;

impl People {
    /// Returns all accounts.
    pub async fn all(&self) -> Result<Vec<Account>, StoreError> {
        RecordKind::Account.list(self.store.as_ref(), &[], |_| true).await
    }

    /// Returns the account with this id.
    pub async fn with_id(&self, id: &str) -> Result<Option<Account>, StoreError> {
        let Some(digit) = id.chars().next().filter(|_| id.len() == ID_DIGITS && id.chars().all(|digit| BUCKETS.contains(digit)))
        else {
            return Ok(None);
        };
        // An id is a prefix of the hash in the account's path.
        let found = self.store.list(&tag(digit), KeyClass::Account, &format!("{PATH_PREFIX}{id}"), None, 1).await?;
        found.first().map(|(_, found)| from_json(&found.value)).transpose()
    }

    /// Creates an account without a password. Returns `None` if it exists.
    pub async fn invite(&self, email: &str, name: &str, roles: BTreeSet<Role>) -> Result<Option<Account>, AccountError> {
        let email = normalize_email(email)?;
        check_name(name)?;
        let account = Account { id: account_id(&email), email, name: name.to_owned(), roles, ..Account::empty() };
        let is_new = Stored::at(self.store.as_ref(), key_of(&account.email)?).insert(&account).await?;
        Ok(is_new.then_some(account))
    }

    /// Updates an account and returns it. Returns `None` if it does not exist, or if `change` returns false.
    pub async fn change(
        &self,
        email: &str,
        mut change: impl FnMut(&mut Account) -> bool + Send,
    ) -> Result<Option<Account>, StoreError> {
        self.apply(email, &mut change).await
    }

    /// Not generic, so that it is compiled once and not for every caller.
    async fn apply(
        &self,
        email: &str,
        change: &mut (dyn FnMut(&mut Account) -> bool + Send),
    ) -> Result<Option<Account>, StoreError> {
        let apply = |stored: &mut Option<Account>| {
            let Some(mut account) = stored.clone() else { return Ok(None) };
            if !change(&mut account) {
                return Ok(None);
            }
            *stored = Some(account.clone());
            Ok(Some(account))
        };
        Stored::at(self.store.as_ref(), key_of(email)?).update(apply).await
    }

    /// Sets an account's name and roles, where given. The last administrator keeps that role unless `may_be_last`.
    pub async fn set_name_and_roles(
        &self,
        email: &str,
        name: Option<&str>,
        roles: Option<&BTreeSet<Role>>,
        may_be_last: bool,
    ) -> Result<UpdateOutcome, AccountError> {
        name.map_or(Ok(()), check_name)?;
        let change = |account: &mut Account| {
            account.name = name.map_or_else(|| account.name.clone(), str::to_owned);
            account.roles = roles.unwrap_or(&account.roles).clone();
            true
        };
        if may_be_last || roles.is_none_or(|roles| roles.contains(&Role::Admin)) {
            return Ok(self
                .change(email, change)
                .await?
                .map_or(UpdateOutcome::Unknown, |account| UpdateOutcome::Applied(Box::new(account))));
        }
        let changed = |account: &Account| {
            let mut account = account.clone();
            change(&mut account);
            Some(account)
        };
        Ok(self.dismiss(email, changed).await?)
    }
}
