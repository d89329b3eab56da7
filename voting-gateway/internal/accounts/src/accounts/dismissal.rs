//! Removes or demotes administrators, and ensures that one who can sign in always remains.
//!
//! Another gateway may demote the remaining administrator at the same time. So this first rewrites the remaining administrator's
//! record unchanged, and then changes the target's record. Both writes are conditional on the versions read. If two
//! administrators dismiss each other, each invalidates a version that the other needs. At most one succeeds, and the other
//! retries.

use voting_core::seams::{Condition, Store, StoreError};
use voting_gateway_base::store::{RecordKind, from_json, to_json};

use super::service::People;
use super::{Account, Role, key_of};

/// Attempts during concurrent writes.
const MAX_ATTEMPTS: usize = 8;

/// The outcome of updating or removing an account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UpdateOutcome {
    /// The account as it is now, or as it was when it was removed.
    Applied(Box<Account>),
    /// Nobody else can sign in as administrator.
    LastAdministrator,
    Unknown,
}

impl People {
    /// Removes an account. The last administrator stays, unless `may_be_last`: the office itself can always make a new one.
    pub async fn remove(&self, email: &str, may_be_last: bool) -> Result<UpdateOutcome, StoreError> {
        if !may_be_last {
            return self.dismiss(email, |_| None).await;
        }
        let Some(account) = self.find(email).await? else { return Ok(UpdateOutcome::Unknown) };
        self.store.delete(key_of(email)?, Condition::Any).await?;
        Ok(UpdateOutcome::Applied(Box::new(account)))
    }

    /// Updates an account, or removes it if `change` returns `None`. Does nothing to the last administrator.
    pub(super) async fn dismiss(
        &self,
        email: &str,
        change: impl Fn(&Account) -> Option<Account> + Send + Sync,
    ) -> Result<UpdateOutcome, StoreError> {
        for attempt in 1.. {
            // Read the target first, so that any later write to it causes a conflict.
            let Some(found) = self.store.get(&key_of(email)?).await? else { return Ok(UpdateOutcome::Unknown) };
            let account: Account = from_json(&found.value)?;
            let done = async {
                if account.roles.contains(&Role::Admin) {
                    let Some((other, version)) = another_administrator(self.store.as_ref(), &account).await? else {
                        return Ok(None);
                    };
                    self.store.put(key_of(&other.email)?, to_json(&other)?, Condition::Version(version), None).await?;
                }
                let (key, condition) = (key_of(email)?, Condition::Version(found.version));
                let changed = change(&account);
                match &changed {
                    Some(changed) => self.store.put(key, to_json(changed)?, condition, None).await?,
                    None => self.store.delete(key, condition).await?,
                }
                Ok(Some(changed))
            };
            let done = done.await;
            match done {
                Err(StoreError::Conflict { .. }) if attempt < MAX_ATTEMPTS => {} // others changed one of the two
                done => {
                    return Ok(done?.map_or(UpdateOutcome::LastAdministrator, |changed| {
                        UpdateOutcome::Applied(Box::new(changed.unwrap_or(account)))
                    }));
                }
            }
        }
        unreachable!("the last attempt returns")
    }
}

/// Returns another administrator who can sign in, and the version of their record. A role from a group can lapse, so
/// it does not count.
async fn another_administrator(store: &dyn Store, account: &Account) -> Result<Option<(Account, u64)>, StoreError> {
    for mut pager in RecordKind::Account.pagers(store, &[]) {
        while let Some(page) = pager.page().await? {
            for (_, found) in &page {
                let other: Account = from_json(&found.value)?;
                if other.id != account.id && other.roles.contains(&Role::Admin) && other.can_sign_in() {
                    return Ok(Some((other, found.version)));
                }
            }
        }
    }
    Ok(None)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::sync::Arc;
    use std::time::Duration;

    use tokio::time::timeout;
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;
    use voting_gateway_base::store::faulty::{Fault, FaultyStore};

    use super::*;
    use crate::accounts::PasswordRule;

    const PEOPLE: [&str; 3] = ["ann@example.com", "ben@example.com", "cyd@example.com"];

    fn demoted(account: &Account) -> Option<Account> {
        Some(Account { roles: [Role::Voter].into(), ..account.clone() })
    }

    #[tokio::test]
    async fn administrators_who_dismiss_each_other_at_once_leave_somebody() {
        let [ann, ben, cyd] = PEOPLE;
        let mut lasts = 0;
        for (administrators, meanwhile) in
            [(2, vec![ann]), (2, vec![ben]), (3, vec![ann, cyd]), (3, vec![cyd, ann]), (3, vec![ann]), (3, vec![ben, ann])]
        {
            for writes_before in 0..2 {
                let store = Arc::new(MemoryStore::new(Arc::new(ManualClock::default())));
                let accounts = People::new(store.clone());
                for email in &PEOPLE[..administrators] {
                    accounts.create(email, "Somebody", "demo", &[Role::Admin], PasswordRule::Demo).await.unwrap();
                }
                let slow = FaultyStore::new(store);
                slow.plan(Fault::Held, "", writes_before);
                let others = async {
                    slow.reached.notified().await;
                    for email in &meanwhile {
                        accounts.dismiss(email, demoted).await.unwrap();
                    }
                    slow.released.notify_one();
                };
                let gateway = People::new(slow.clone());
                let both = async { tokio::join!(gateway.dismiss(ben, |_| None), others) };
                let (outcome, ()) = timeout(Duration::from_secs(30), both).await.expect("the held write is reached");
                lasts += usize::from(outcome.unwrap() == UpdateOutcome::LastAdministrator);
                let left = accounts.all().await.unwrap();
                let left = left.iter().filter(|account| account.roles.contains(&Role::Admin)).count();
                assert!(left > 0, "{administrators} administrators, and {meanwhile:?} dismissed before write {writes_before}");
            }
        }
        assert!(lasts > 0, "some were told that they are the last");
    }
}
